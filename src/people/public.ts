export { isEmail } from '#kit/base/email.ts';
export { formerNames } from './account/former-names.queries.ts';
export type { StoredChange as AddressQuestion } from './addresses/plan.rules.ts';
export {
  isMovedPerson,
  type LaterAddress,
  readAddressQuestions,
  readLaterAddresses,
} from './addresses/queries.ts';
export { compareNames } from './addresses/same-person.rules.ts';
export { addressesHiddenFromDemo, hiddenFromDemo, mayInvite, uninvitableAmong } from './core/demo.queries.ts';
export { isDemoAddress, isLoopbackUrl, storySubject } from './core/demo.rules.ts';
export {
  findOrganisation,
  findScope,
  findScopeBySlug,
  listOrganisations,
  mainOrganisation,
  type Organisation,
} from './core/organisations.queries.ts';
export { ownSites } from './core/own-sites.queries.ts';
export { mayKeepMandate, peoplePermissions } from './core/permissions.ts';
export { addressesOf, type PersonCard, personCards, personName } from './core/persons.queries.ts';
export {
  functionNames,
  type InstitutionalFunction,
  type OrganisationKind,
  organisationKinds,
  roleFits,
} from './core/roles.rules.ts';
export { localPath, openingCookie } from './core/session.rules.ts';
export type { FactSource } from './core/tables.ts';
export { hasUnconfirmedAddress } from './core/unconfirmed.queries.ts';
export { renderSource } from './documents/render.queries.ts';
export type { IssuedFile } from './documents/rules.ts';
export {
  type FunctionHeld,
  listFunctions,
  listPublicRoles,
  type NamedOrganisation,
  type PublicRole,
} from './functions/queries.ts';
export type { HandoverSource } from './handover/queries.ts';
export {
  letterheadOf,
  organisationNameAt,
  programmeIssuerId,
  programmeLetterhead,
  savedLetterhead,
} from './letterhead/queries.ts';
export { letterheadPath } from './letterhead/rules.ts';
export { signInLinkKind, unsubscribeLinkKind } from './links/kinds.rules.ts';
export { hasSecret, isClosedLink, readLink } from './links/queries.ts';
export { isLinkSecret, lifetimeMs, linkState, linkTopicName } from './links/rules.ts';
export { mailboxOf } from './mail-status/mailbox.rules.ts';
export {
  deadAmong,
  mailStatusesOf,
  readMailRefusals,
  refusalsVersion,
  unrecordedRefusals,
  unsubscribedAmong,
  withFormerAddresses,
  withMailStatus,
} from './mail-status/queries.ts';
export {
  type HashedAddress,
  type HashedRefusal,
  hashedAddress,
  type MailStatus,
  mailStatusExportName,
  mailStatuses,
  mailStatusSources,
} from './mail-status/rules.ts';
export type { HandoverFile } from './mandates/handover.rules.ts';
export { countHolders } from './mandates/holder-count.queries.ts';
export {
  addressesByOrganisation,
  addressesOfHolders,
  addressesOfRole,
  holdersOf,
  type InvitedMember,
  invitedTeam,
  type Served,
  servedBy,
  type TeamMember,
  teamBetween,
  teamOf,
} from './mandates/holders.queries.ts';
export { aboutRole } from './mandates/mail-topic.queries.ts';
export { findMandate, hasAdministrator, type MandateHeld } from './mandates/mandates.queries.ts';
export { isSlugOfName, organisationSlug } from './mandates/rules.ts';
export { countMail } from './outbox/failures.queries.ts';
export type { EventSource, InvitedEvent, OfferedEvent } from './outbox/invitation.rules.ts';
export { hiddenLink } from './outbox/kept-text.rules.ts';
export type { MailingDetails, SenderLook } from './outbox/look.queries.ts';
export type { SentMailing } from './outbox/mailing.rules.ts';
export type { DoubtfulLink } from './outbox/mailings/checks.rules.ts';
export { languagesOf, type MessageState, messageStates } from './outbox/queries.ts';
export type {
  MessageTemplate,
  NewsSource,
  TemplateRefusal,
  TemplateStore,
} from './outbox/templates.rules.ts';
export { listPasskeys } from './passkeys/queries.ts';
export { passkeysPath } from './passkeys/rules.ts';
export { readErasedAddresses, readErasedPeople } from './privacy/addresses.queries.ts';
export { takenAddresses, withCorrectableAddress } from './privacy/correction.queries.ts';
export { namesListedAt } from './privacy/erased-person.queries.ts';
export { findRetention } from './privacy/retention.queries.ts';
export {
  contactRetentionYears,
  expiredBefore,
  followedSearchRetention,
  introductionRetention,
  type Retention,
  undoDays,
} from './privacy/retention.rules.ts';
export { requireFreshSignIn } from './sign-in/fresh.queries.ts';
export { stopUnlessRecentSignIn } from './sign-in/landing.queries.ts';
export { findViewers, mandatesInForce } from './sign-in/queries.ts';
export {
  aboutLatest,
  announcementTopic,
  retractedAmong,
} from './waiting-mail/announcements.queries.ts';
export { heldMailNotice } from './waiting-mail/held.queries.ts';
export { lastSentMailing } from './waiting-mail/mailings.queries.ts';
export { dropReasons, wasDropped } from './waiting-mail/rules.ts';
export { neverArrives, undeliveredAbout } from './waiting-mail/undelivered.queries.ts';
