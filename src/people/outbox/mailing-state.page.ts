// What the form of a message to a selection shows and sends, worked out again for each request.

import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { eventParameter, isInvitation, type MergeField, type Recipient } from '#kit/lists/list.ts';
import type { Audience, MailedList } from '#kit/lists/routes.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { type DraftValues, draftFields } from './draft.component.tsx';
import { findPause, type Pause } from './failures.queries.ts';
import {
  type EventSource,
  type InvitedEvent,
  linkFieldNames,
  type OfferedEvent,
} from './invitation.rules.ts';
import type { MailingRequest } from './mailing.actions.ts';
import { invitationWords } from './mailing.messages.ts';
import { isReminder, withoutAddresses } from './mailing.rules.ts';
import {
  type Composed,
  compose,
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
import type { TemplateStore } from './templates.rules.ts';

/** What a mailing needs of higher modules. */
export interface MailingSources extends Pick<MailingRequest, 'recordMailing'> {
  readonly closedAmong: ClosedAmong;
  /** From the contacts of the request's territory. */
  firstNames(ctx: Ctx, recipients: readonly Recipient[]): Promise<FirstNameOf>;
  readonly templates: TemplateStore;
  readonly events: EventSource;
}

interface Invitation {
  /** Null until one is chosen among `offered`. */
  readonly event: InvitedEvent | null;
  readonly offered: readonly OfferedEvent[];
}

export interface MailingState extends Chosen {
  readonly audience: Audience;
  readonly form: FormField<DraftValues>;
  readonly templates: Templates;
  readonly invitation: Invitation | null;
  readonly query: string;
  readonly pause: Pause | null;
  /** What was posted without a fault, and the messages that it gives. */
  readonly typed: {
    readonly values: DraftValues;
    readonly merged: Composed;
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
): Promise<readonly Recipient[]> {
  if (!event)
    return isBulkList(list) && !isReminder(recipients) ? withoutUnsubscribed(visit, recipients) : recipients;
  const reason = invitationWords.registered[visit.lang];
  return withoutUnsubscribed(visit, withoutAddresses(recipients, event.registered, reason));
}

export async function readMailing(
  visit: Visit,
  list: MailedList,
  sources: MailingSources,
): Promise<MailingState> {
  const { ctx, lang, viewer } = visit;
  const selection = await withSelection(visit);
  const audience = await list.audience(selection);
  const isBulk = isBulkList(list);
  const invitation =
    isBulk && isInvitation(selection.url.searchParams)
      ? await readInvitation(selection, sources.events)
      : null;
  const event = invitation?.event ?? null;
  const link = event && (await linkField(visit, event));
  const payment = invitation ? null : paymentLinkField(audience.recipients, lang);
  const fields = [
    ...(isBulk ? [firstNameField(await sources.firstNames(ctx, audience.recipients), lang)] : []),
    ...recipientFields(audience.recipients, lang),
    ...(event && link ? [...event.fields, link] : []),
    ...audience.fields,
    ...(payment ? [payment] : []),
  ];
  const chosen = await chooseRecipients(
    visit,
    await reachable(visit, list, audience, event),
    sources.closedAmong,
  );
  const { mailing, closedNames } = chosen;
  const obstacle = invitation && !event?.isOpen ? 'NO_EVENT' : chosen.obstacle;
  const known = await languagesOf(ctx, obstacle ? [] : mailing.addresses);
  const addressees = obstacle
    ? []
    : mailing.addressees.map((one) => ({ ...one, lang: known.get(one.address) ?? one.lang }));
  const others = new Set(addressees.filter((one) => one.lang === otherLang(lang)).map((one) => one.address))
    .size;
  const readers = [mailing.addresses.length - others, others] as const;
  const options = { fields, link, payment, hasFirstNames: isBulk, gaps: [], closedNames, readers };
  const state = {
    ...chosen,
    obstacle,
    audience,
    form: draftFields(options, lang),
    templates: await readTemplates(selection, sources.templates),
    invitation,
    query: selection.url.search,
    pause: await findPause(ctx),
  };
  const form = await postedForm(visit);
  const read = form && (await readValues(state.form, { form, lang, today: civilDay(ctx.now()) }));
  if (!read?.ok) return { ...state, typed: null };
  const draft = withReadyTranslation(linkingTo(visit.site.publicUrl, draftOf(read.value, lang)), event, lang);
  const ending = link ?? (read.value.paymentLink ? payment : null);
  const merged = compose(
    ending ? endingWith(draft, ending, fields) : draft,
    addressees,
    fields,
    await signatureOf(visit),
  );
  const ownId = viewer.personId ?? '';
  const ownAddress = (await addressesOf(ctx, [ownId])).get(ownId) ?? null;
  return {
    ...state,
    form: draftFields({ ...options, gaps: merged.gaps }, lang),
    typed: { values: read.value, merged, ownAddress },
  };
}
