// What the form of a message to a selection shows and sends, worked out again for each request.

import type { Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { loneAddresses, type MailCard, withCardMarks } from '#kit/formats/mail-cards.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  eventParameter,
  isInvitation,
  type MergeField,
  newsTemplate,
  type Recipient,
  reminderParameter,
} from '#kit/lists/list.ts';
import type { Audience, MailedList } from '#kit/lists/routes.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { type DraftOptions, type DraftValues, draftFields } from './draft.component.tsx';
import { findPause, type Pause } from './failures.queries.ts';
import {
  againParameter,
  type EventSource,
  type InvitedEvent,
  linkFieldNames,
  type OfferedEvent,
} from './invitation.rules.ts';
import type { MailingRequest } from './mailing.actions.ts';
import { invitationWords, mailingWords, reminderWords } from './mailing.messages.ts';
import { type Addressee, isReminder, withoutAddresses, withoutSettled } from './mailing.rules.ts';
import { audienceIfReadable, emptyAudience } from './mailings/audience.page.ts';
import { type DoubtfulLink, linksTo } from './mailings/checks.rules.ts';
import { findMailing, listOutcomes } from './mailings/queries.ts';
import {
  copyParameter,
  draftParameter,
  isUnsent,
  restParameter,
  type StoredMailing,
  withoutDraft,
} from './mailings/rules.ts';
import { startingValues, uncheckedValues } from './mailings/values.component.ts';
import {
  type Composed,
  compose,
  type Draft,
  draftOf,
  endingWith,
  type FirstNameOf,
  firstNameField,
  linkingTo,
  otherLang,
  recipientFields,
  usedFields,
} from './merge.rules.ts';
import { paymentLinkField } from './payment-link.rules.ts';
import { languagesOf } from './queries.ts';
import { withReadyTranslation } from './ready-translation.rules.ts';
import {
  type Chosen,
  chooseRecipients,
  type OrganisationSources,
  withoutUnsubscribed,
} from './recipients.page.ts';
import { signatureOf } from './signature.component.ts';
import { readTemplates, type Templates } from './templates.page.tsx';
import { type NewsSource, type TemplateStore, templateParameter } from './templates.rules.ts';

/** What a mailing needs of higher modules. */
export interface MailingSources extends Pick<MailingRequest, 'recordMailing'>, OrganisationSources {
  /** From the contacts of the request's territory. */
  firstNames(ctx: Ctx, recipients: readonly Recipient[]): Promise<FirstNameOf>;
  /** Whether a list's query keeps only unpaid dues. */
  filtersOnUnpaid(query: URLSearchParams): boolean;
  readonly templates: TemplateStore;
  readonly events: EventSource;
  readonly news: NewsSource;
}

interface Invitation {
  /** Null until one is chosen among `offered`. */
  readonly event: InvitedEvent | null;
  readonly offered: readonly OfferedEvent[];
}

interface Selected extends Chosen, Pick<MailingRequest, 'reminderChoice'> {
  readonly audience: Audience;
}

export interface MailingState extends Selected {
  readonly options: DraftOptions;
  readonly templates: Templates;
  /** The month's news, if there is any. Its second version is for those who read the other language. */
  readonly news: Omit<Draft, 'missing'> | null;
  readonly invitation: Invitation | null;
  readonly query: string;
  readonly pause: Pause | null;
  /** The stored mailing that the form continues. */
  readonly draft: StoredMailing | null;
  /** That draft, or else the mailing whose text the form starts from. */
  readonly origin: StoredMailing | null;
  /** The id that the posted form names, even if that draft has been sent or deleted since. */
  readonly draftId: string | null;
  /** What was posted, or else what the form starts from. With a fault, only its texts, for the preview. */
  readonly values: DraftValues;
  readonly isValid: boolean;
  /** The messages that these values give. */
  readonly merged: Composed;
  /** The same without personal links, for the preview and the test. */
  readonly trial: Composed;
  readonly cards: readonly MailCard[];
  readonly links: readonly DoubtfulLink[];
  readonly ownAddress: string | null;
}

/** A territory's lists hold its contacts. The others hold people who must be told about their own role or application. */
export function isBulkList({ path }: MailedList): boolean {
  return path.startsWith('/territoire/');
}

async function readInvitation(selection: Visit, events: EventSource): Promise<Invitation> {
  const event = await events.find(selection, selection.url.searchParams.get(eventParameter) ?? '');
  return { event, offered: event?.isOpen ? [] : await events.offered(selection) };
}

function linkField(lang: Lang, event: InvitedEvent): MergeField {
  return {
    id: linkFieldNames[otherLang(lang)],
    head: linkFieldNames[lang],
    value: (_rank, written, address) => event.personalUrl(address, written),
  };
}

async function reachable(
  visit: Visit,
  list: MailedList,
  { recipients }: Audience,
  event: InvitedEvent | null,
  reminderChoice: boolean,
): Promise<readonly Recipient[]> {
  if (!isBulkList(list)) return recipients;
  if (!event)
    return isReminder(recipients, reminderChoice)
      ? withoutSettled(recipients, reminderWords.owesNothing[visit.lang])
      : withoutUnsubscribed(visit, recipients);
  const reason = invitationWords.registered[visit.lang];
  const unregistered = withoutAddresses(recipients, event.registered, reason);
  const skipsInvited = list.invitesOnce && !(await withSelection(visit)).url.searchParams.has(againParameter);
  const skipped = skipsInvited ? event.invited : new Set<string>();
  return withoutUnsubscribed(
    visit,
    withoutAddresses(unregistered, skipped, invitationWords.invited[visit.lang]),
  );
}

/** The recipients depend on whether the mailing is a dues reminder, which the page proposes under a filter on unpaid dues. */
async function readSelected(
  visit: Visit,
  list: MailedList,
  sources: MailingSources,
  event: InvitedEvent | null,
  origin: StoredMailing | null,
): Promise<Selected> {
  const selection = await withSelection(visit);
  const saved = origin?.content ?? null;
  const earlier = await listOutcomes(
    visit.ctx,
    visit.viewer.acting,
    selection.url.searchParams.getAll(restParameter),
  );
  const reached = new Set(earlier.flatMap((one) => (one.outcome === 'dropped' ? [] : one.recipient)));
  const select = async (reminderChoice: boolean): Promise<Selected> => {
    const url = new URL(selection.url);
    url.searchParams.set(reminderParameter, reminderChoice ? 'oui' : 'non');
    const read = await (origin
      ? audienceIfReadable(list, { ...selection, url })
      : list.audience({ ...selection, url }));
    const audience = read ?? emptyAudience(found(origin));
    const all = await reachable(visit, list, audience, event, reminderChoice);
    const recipients = withoutAddresses(all, reached, mailingWords.alreadyGot[visit.lang]);
    const chosen = await chooseRecipients(visit, recipients, sources, saved);
    return { ...chosen, obstacle: read ? chosen.obstacle : 'SELECTION_GONE', audience, reminderChoice };
  };
  if (await postedForm(visit)) return select((await hiddenField(visit, 'reminder')) !== '');
  const query = selection.url.searchParams;
  const proposed = sources.filtersOnUnpaid(query) && query.get(templateParameter) !== newsTemplate;
  const shown = await select(saved?.reminder ?? proposed);
  // If all have unsubscribed, the form still opens, so that a reminder can be chosen.
  const canRemind =
    !event && shown.audience.recipients.some((one) => one.owesDues && one.addresses.length > 0);
  return canRemind && shown.obstacle === 'NO_ADDRESS' ? { ...shown, obstacle: null } : shown;
}

async function readNews(
  visit: Visit,
  source: NewsSource,
  otherReaders: number,
): Promise<MailingState['news']> {
  const { lang } = visit;
  const texts = await source.draft(visit);
  return texts && { lang, main: texts[lang], other: otherReaders > 0 ? texts[otherLang(lang)] : null };
}

/** With marks on the addresses that become cards. */
async function readText(
  visit: Visit,
  source: NewsSource,
  values: DraftValues,
  event: InvitedEvent | null,
): Promise<{ text: Draft; cards: MailCard[]; links: DoubtfulLink[] }> {
  const { lang, site } = visit;
  const text = withReadyTranslation(linkingTo(site.publicUrl, draftOf(values, lang)), event, lang);
  const { main, other } = text;
  const bodies = other ? [main.body, other.body] : [main.body];
  const cards = await source.cards(visit, bodies.flatMap(loneAddresses));
  const links = await source.doubtfulLinks(visit, linksTo(site.publicUrl, bodies.join('\n')));
  const mark = ({ subject, body }: MailText): MailText => ({ subject, body: withCardMarks(body, cards) });
  return { text: { ...text, main: mark(main), other: other && mark(other) }, cards, links };
}

/** Another organisation's draft is not found. One that has gone since the form was opened is refused later, with what was typed. */
async function readOpenDraft({
  ctx,
  viewer,
  url,
  path,
  request,
}: Visit): Promise<Pick<MailingState, 'draft' | 'draftId' | 'origin'>> {
  const draftId = url.searchParams.get(draftParameter);
  const stored = await findMailing(ctx, viewer.acting, draftId ?? url.searchParams.get(copyParameter) ?? '');
  if (draftId === null) return { draft: null, draftId, origin: stored?.path === path ? stored : null };
  const draft = stored && isUnsent(stored) && stored.path === path ? stored : null;
  return { draft: request.method === 'POST' ? draft : found(draft), draftId, origin: draft };
}

async function ownAddressOf({ ctx, viewer }: Visit): Promise<string | null> {
  const ownId = viewer.personId ?? '';
  return (await addressesOf(ctx, [ownId])).get(ownId) ?? null;
}

export async function readMailing(
  visit: Visit,
  list: MailedList,
  sources: MailingSources,
): Promise<MailingState> {
  const { ctx, lang } = visit;
  const selection = await withSelection(visit);
  const isBulk = isBulkList(list);
  const invitation =
    isBulk && isInvitation(selection.url.searchParams)
      ? await readInvitation(selection, sources.events)
      : null;
  const event = invitation?.event ?? null;
  const open = await readOpenDraft(selection);
  const chosen = await readSelected(visit, list, sources, event, open.origin);
  const { audience, mailing, closedNames, groups } = chosen;
  const link = event && linkField(lang, event);
  const payment = invitation ? null : paymentLinkField(audience.recipients, lang);
  const fields = [
    ...(isBulk ? [firstNameField(await sources.firstNames(ctx, audience.recipients), lang)] : []),
    ...recipientFields(audience.recipients, lang),
    ...(event && link ? [...event.fields, link] : []),
    ...audience.fields,
    ...(payment ? [payment] : []),
  ];
  const obstacle = invitation && !event?.isOpen ? 'NO_EVENT' : chosen.obstacle;
  const known = await languagesOf(ctx, obstacle ? [] : mailing.addresses);
  const addressees = obstacle
    ? []
    : mailing.addressees.map((one) => ({ ...one, lang: known.get(one.address) ?? one.lang }));
  const others = new Set(addressees.filter((one) => one.lang === otherLang(lang)).map((one) => one.address))
    .size;
  const readers = [mailing.addresses.length - others, others] as const;
  const offersReminder = !invitation && audience.recipients.some((one) => one.owesDues);
  const options = {
    fields,
    link,
    payment,
    offersReminder,
    hasFirstNames: isBulk,
    gaps: [],
    closedNames,
    groups,
    readers,
  };
  const state = {
    ...chosen,
    ...open,
    obstacle,
    options,
    templates: {
      ...(await readTemplates(selection, sources.templates)),
      query: withoutDraft(selection.url.search),
    },
    news: isBulk && !invitation ? await readNews(visit, sources.news, others) : null,
    invitation,
    query: open.draft ? selection.url.search : withoutDraft(selection.url.search),
    pause: await findPause(ctx),
  };
  return withMessages(visit, state, addressees, isBulk ? sources.news : deadLinksOnly(sources.news));
}

/** Mail to applicants or attendees has no cards, and may well speak of a past event. */
function deadLinksOnly(source: NewsSource): NewsSource {
  return {
    ...source,
    cards: async () => [],
    doubtfulLinks: async (visit, urls) =>
      (await source.doubtfulLinks(visit, urls)).filter(({ kind }) => kind === 'unpublished'),
  };
}

type Composing = 'values' | 'isValid' | 'merged' | 'trial' | 'cards' | 'links' | 'ownAddress';

async function withMessages(
  visit: Visit,
  state: Omit<MailingState, Composing>,
  addressees: readonly Addressee[],
  source: NewsSource,
): Promise<MailingState> {
  const { ctx, lang } = visit;
  const { options, audience, reminderChoice } = state;
  const { fields, link, payment } = options;
  const event = state.invitation?.event ?? null;
  const form = await postedForm(visit);
  const read =
    form && (await readValues(draftFields(options, lang), { form, lang, today: civilDay(ctx.now()) }));
  const starting = startingValues(visit, {
    ...state,
    event,
    template: state.templates.open,
    news: startsFromNews(state) ? state.news : null,
  });
  const values = read?.ok ? read.value : { ...starting, ...(form && (await uncheckedValues(visit))) };
  const ending =
    link ?? (values.paymentLink && isReminder(audience.recipients, reminderChoice) ? payment : null);
  const { text, cards, links } = await readText(visit, source, values, event);
  const [whole, signature] = [ending ? endingWith(text, ending, fields) : text, await signatureOf(visit)];
  const typed = [whole.main, whole.other].flatMap((one) => (one ? [one.subject, one.body] : []));
  if (addressees.length > 0) await audience.readValues?.(typed.flatMap((one) => usedFields(one, fields)));
  const merged = compose(whole, addressees, fields, signature);
  const publicLink = (field: MergeField): MergeField =>
    event && field === link ? { ...field, value: (_rank, written) => event.publicUrl(written) } : field;
  const trial = event ? compose(whole, addressees, fields.map(publicLink), signature) : merged;
  const isValid = read?.ok === true;
  // A draft's author is asked about the values that have gone missing since.
  const gaps = isValid || state.origin ? merged.gaps : [];
  const ownAddress = await ownAddressOf(visit);
  return {
    ...state,
    options: { ...options, gaps },
    values,
    isValid,
    merged,
    trial,
    cards,
    links,
    ownAddress,
  };
}

export function startsFromNews({ query, invitation }: Pick<MailingState, 'query' | 'invitation'>): boolean {
  return !invitation && new URLSearchParams(query).get(templateParameter) === newsTemplate;
}
