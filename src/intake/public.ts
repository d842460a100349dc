export type { CallKindPages, CallLink, CallStarts, CallUnderWay, ManagedCalls } from './calls/kind.rules.ts';
export { lastChangeOf } from './calls/last-change.rules.ts';
export { listOpenCalls, listPublishedCalls } from './calls/queries.ts';
export {
  allCallsPath,
  type CallListing,
  type CallPhase,
  type CallTabPaths,
  callOrigin,
  isOnThisSite,
  type ListedCall,
  newCallPath,
  nextStepOf,
  phaseNames,
  sortCalls,
  stepTabs,
} from './calls/rules.ts';
export {
  closingHourFault,
  closingRefusals,
  closingSentence,
  closingText,
  closingWords,
  hasClosed,
  isMovedToPast,
  laterClosing,
} from './closing/rules.ts';
export { answeredByColleagues, companyApplications, contactNeeds } from './colleagues/queries.ts';
export {
  type ApplicationSummary,
  type AskedParty,
  accessEvent,
  accessMails,
  accessSubject,
  askedParties,
  type CompanyApplication,
  type ContactAnswer,
  type ExaminedApplication,
  type SummarySource,
} from './colleagues/rules.ts';
export { ofSameCompany } from './colleagues/same-company.queries.ts';
export { storedCompleteness } from './completeness/queries.ts';
export {
  type Check,
  type Completeness,
  type Missing,
  missingRequests,
  missingText,
} from './completeness/rules.ts';
export { withApplicantDetails } from './core/applicant-details.rules.ts';
export { callMailSubject } from './core/subjects.rules.ts';
export type {
  AnsweredCall,
  ArchiveFile,
  Desk,
  DeskKind,
  DeskList,
  JuryResult,
  RequestDraft,
} from './desk/rules.ts';
export { documentFiles, type Upload } from './documents/rules.ts';
export { type ClosingDraft, closesSoon, draftKey } from './drafts/rules.ts';
export { latePermissions, lateUntil, permissionsToRemind } from './late-filing/queries.ts';
export type { LateFiling, LateFilingCall } from './late-filing/rules.ts';
export { actingSignatory, findTemplate, offeredTemplates, savedTemplates } from './letters/queries.ts';
export {
  type LetterKind,
  type LetterTemplate,
  type LetterValues,
  letterAsMail,
  letterKinds,
  mergedLetter,
  placeholders,
  standardTemplates,
  templatesPath,
  unknownPlaceholders,
  usesField,
  withoutSignatureLine,
} from './letters/rules.ts';
export type { TemplateTables } from './letters/tables.ts';
export { letterWords } from './letters/words.rules.ts';
export { listNotes } from './notes/queries.ts';
export { type NotedApplication, type NoteStore, noteMax } from './notes/rules.ts';
export { messageMails } from './requests/mail.rules.ts';
export { listRequests, requestRows } from './requests/queries.ts';
export {
  type AnswerRefusal,
  type AskedRequest,
  answerRefusals,
  correctionReasons,
  isMessage,
  isOpenMessage,
  type RequestClosing,
  type RequestMessage,
  type RequestReason,
  type RequestState,
  type RequestStore,
  type Resolution,
  resolutionRefusal,
  resolutionsOf,
  saidMax,
  sharedRequests,
  type TeamAnswer,
  type TurnKind,
  waitsForTeam,
} from './requests/rules.ts';
export { type KnownIdentity, knownIdentity } from './sign-up/known.queries.ts';
export {
  contactOf,
  pendingSignUps,
  signedUpOrganisations,
  undeliveredInvitations,
} from './sign-up/queries.ts';
export type { Unclaimed } from './sign-up/rules.ts';
export {
  type Applicant,
  type Invitee,
  type MailSite,
  mandateConstraints,
  type SignUpAnswer,
  type SignUpCall,
  type SignUpKind,
} from './sign-up/rules.ts';
export { type Difference, versionMail } from './versions/rules.ts';
