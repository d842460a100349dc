import { closingText, laterClosing, lateUntil } from '#intake/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { callKey } from '../../call/calls/late-filing.queries.ts';
import { lastEdition } from '../../call/calls/queries.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { externalCall } from './external.queries.ts';
import type { Candidature } from './queries.ts';
import { renewalDeadline } from './renewal.queries.ts';

type Reading = Pick<Ctx, 'db' | 'now'>;

export interface Deadline {
  readonly closesOn: string;
  readonly closesAt: string | undefined;
  readonly text: Said;
}

/** When a draft must be filed. Null once it is, or if its call has no closing day. */
export async function draftDeadline(ctx: Reading, candidature: Candidature): Promise<Deadline | null> {
  const { call, renews, state, organisationId } = candidature;
  if (state !== 'draft') return null;
  if (candidature.isExternal) return externalDeadline(ctx, candidature);
  const renewalEnd = renews === null ? null : await renewalDeadline(ctx, renews);
  if (renewalEnd !== null) return deadlineOf(renewalEnd);
  if (call.closes === null) return null;
  const last = (await lastEdition(ctx, call.slug)) ?? call;
  if (last.closes === null) return null;
  const late = await lateUntil(ctx, callKey(call.slug), organisationId, civilDay(ctx.now()));
  return [
    deadlineOf(call.closes, call.content.closesAt),
    deadlineOf(last.closes, last.content.closesAt),
    ...(late === null ? [] : [deadlineOf(late)]),
  ].reduce(laterClosing);
}

async function externalDeadline(
  ctx: Reading,
  { id, call: { closes, content } }: Candidature,
): Promise<Deadline | null> {
  if (closes === null) return null;
  const record = await externalCall(ctx, id);
  if (record.filed_on !== null || record.decision !== null || isFiledAtOffice(record)) return null;
  const deadline = deadlineOf(closes, content.closesAt);
  if (content.closesAt || record.call_slug !== null) return deadline;
  // Only a call that comes from Totem is known to close at the end of its day.
  return { ...deadline, text: { fr: formatPartialDate(closes, 'fr'), en: formatPartialDate(closes, 'en') } };
}

function deadlineOf(closes: string, closesAt?: string): Deadline {
  const closing = { closesOn: lastDay(closes), closesAt };
  const text = (lang: Lang): string => closingText(closing, lang);
  return { ...closing, text: { fr: text('fr'), en: text('en') } };
}
