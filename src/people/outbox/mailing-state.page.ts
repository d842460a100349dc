// What the form of a message to a selection shows and sends, worked out again for each request.

import type { MailText } from '#kit/base/mail-text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { loneAddresses, type MailCard, withCardMarks } from '#kit/formats/mail-cards.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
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
import { invitationWords, reminderWords } from './mailing.messages.ts';
import { isReminder, withoutAddresses, withoutSettled } from './mailing.rules.ts';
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
} from './merge.rules.ts';
import { paymentLinkField } from './payment-link.rules.ts';
import { languagesOf } from './queries.ts';
import { withReadyTranslation } from './ready-translation.rules.ts';
import { type Chosen, type ClosedAmong, chooseRecipients, withoutUnsubscribed } from './recipients.page.ts';
import { signatureOf } from './signature.component.ts';
import { readTemplates, type Templates } from './templates.page.tsx';
import { type NewsSource, type TemplateStore, templateParameter } from './templates.rules.ts';

/** What a mailing needs of higher modules. */
export interface MailingSources extends Pick<MailingRequest, 'recordMailing'> {
  readonly closedAmong: ClosedAmong;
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
  /** What was posted without a fault, and the messages that it gives. */
  readonly typed: {
    readonly values: DraftValues;
    readonly merged: Composed;
    readonly cards: readonly MailCard[];
    readonly ownAddress: string | null;
  } | null;
}

/** A territory's lists hold its contacts. The others hold people who must be told about their own role or application. */
export function isBulkList({ path }: MailedList): boolean {
  return path.startsWith('/territoire/');
}

async function readInvitation(selection: Visit, events: EventSource): Promise<Invitation> {
  const event = await events.find(selection, selection.url.searchParams.get(eventParameter) ?? '');
  return { event, offered: event?.isOpen ? [] : await events.offered(selection) };
}

async function linkField(visit: Visit, event: InvitedEvent): Promise<MergeField> {
  const isTrial = ['preview', 'test'].includes(await hiddenField(visit, 'act'));
  return {
    id: linkFieldNames[otherLang(visit.lang)],
    head: linkFieldNames[visit.lang],
    value: (_rank, lang, address) => (isTrial ? event.publicUrl(lang) : event.personalUrl(address, lang)),
  };
}

async function reachable(
  visit: Visit,
  list: MailedList,
  { recipients }: Audience,
  event: InvitedEvent | null,
  reminderChoice: boolean | null,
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
): Promise<Selected> {
  const selection = await withSelection(visit);
  const select = async (reminderChoice: boolean | null): Promise<Selected> => {
    const url = new URL(selection.url);
    if (reminderChoice === null) url.searchParams.delete(reminderParameter);
    else url.searchParams.set(reminderParameter, reminderChoice ? 'oui' : 'non');
    const audience = await list.audience({ ...selection, url });
    const recipients = await reachable(visit, list, audience, event, reminderChoice);
    return { ...(await chooseRecipients(visit, recipients, sources.closedAmong)), audience, reminderChoice };
  };
  const query = selection.url.searchParams;
  const proposed = sources.filtersOnUnpaid(query) && query.get(templateParameter) !== newsTemplate;
  if (!(await postedForm(visit))) {
    const shown = await select(proposed);
    // If all have unsubscribed, the form still opens, so that a reminder can be chosen.
    const canRemind =
      !event && shown.audience.recipients.some((one) => one.owesDues && one.addresses.length > 0);
    return canRemind && shown.obstacle === 'NO_ADDRESS' ? { ...shown, obstacle: null } : shown;
  }
  const isTicked = (await hiddenField(visit, 'reminder')) !== '';
  if (isTicked || (await hiddenField(visit, 'reminderAsked')) !== '') return select(isTicked);
  const inferred = await select(null);
  const seen = await hiddenField(visit, 'seen');
  // A program of an earlier release sends the version of the page, which proposed another choice.
  const isCurrent = seen === inferred.mailing.version || seen === (await select(proposed)).mailing.version;
  return isCurrent ? { ...inferred, mailing: { ...inferred.mailing, version: seen } } : inferred;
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

/** With marks on the addresses that become cards. The plain text of an earlier release's post has none. */
async function readDraft(
  visit: Visit,
  source: NewsSource | null,
  values: DraftValues,
  event: InvitedEvent | null,
): Promise<{ draft: Draft; cards: MailCard[] }> {
  const { lang, site } = visit;
  const draft = withReadyTranslation(linkingTo(site.publicUrl, draftOf(values, lang)), event, lang);
  if (!source || values.format !== 'markdown') return { draft, cards: [] };
  const { main, other } = draft;
  const cards = await source.cards(
    visit,
    [main, other].flatMap((one) => (one ? loneAddresses(one.body) : [])),
  );
  const mark = ({ subject, body }: MailText): MailText => ({ subject, body: withCardMarks(body, cards) });
  return { draft: { ...draft, main: mark(main), other: other && mark(other) }, cards };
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
  const chosen = await readSelected(visit, list, sources, event);
  const { audience, mailing, closedNames, reminderChoice } = chosen;
  const link = event && (await linkField(visit, event));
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
    readers,
  };
  const state = {
    ...chosen,
    obstacle,
    options,
    templates: await readTemplates(selection, sources.templates),
    news: isBulk && !invitation ? await readNews(visit, sources.news, others) : null,
    invitation,
    query: selection.url.search,
    pause: await findPause(ctx),
  };
  const form = await postedForm(visit);
  const read =
    form && (await readValues(draftFields(options, lang), { form, lang, today: civilDay(ctx.now()) }));
  if (!read?.ok) return { ...state, typed: null };
  const ending =
    link ?? (read.value.paymentLink && isReminder(audience.recipients, reminderChoice) ? payment : null);
  const { draft, cards } = await readDraft(visit, isBulk ? sources.news : null, read.value, event);
  const merged = compose(
    ending ? endingWith(draft, ending, fields) : draft,
    addressees,
    fields,
    await signatureOf(visit),
  );
  return {
    ...state,
    options: { ...options, gaps: merged.gaps },
    typed: { values: read.value, merged, cards, ownAddress: await ownAddressOf(visit) },
  };
}
