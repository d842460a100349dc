// The forms of one item, and the undo. Each carries the list's query, to come back to the same place.

import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Button, FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { introductionWords } from '#register/for-companies/introductions/messages.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import type { Done } from './actions.ts';
import { decide, earlierOutcome, noLongerWaiting, type Outcome, undo } from './decide.page.ts';
import { inboxPath, type Verdict } from './decision.rules.ts';
import { toRequesters } from './mailed.page.ts';
import { inboxRefusals, inboxWords } from './messages.ts';
import { type Entry, findEntry } from './origins.page.ts';
import { findDecisions, lastRank } from './queries.ts';

export const refusals: Readonly<Record<string, Said>> = inboxRefusals;

const passing = ['fiche', 'decision', 'restes', 'reste', 'echecs', 'selection', 'ligne'];

/** The list's filters, order and page, without its open item, selection or notice. */
export function placeOf(query: string): string {
  const parameters = new URLSearchParams(query);
  for (const name of passing) parameters.delete(name);
  return String(parameters);
}

type Parameter = readonly [string, string | number | null];

export function inboxAddress(place: string, ...parameters: readonly Parameter[]): string {
  const query = new URLSearchParams(placeOf(place));
  for (const [name, value] of parameters) if (value) query.append(name, String(value));
  return query.size === 0 ? inboxPath : `${inboxPath}?${query}`;
}

export function addressAfter({ batch, left }: Outcome, place: string, next: string | null): string {
  const named = left.slice(0, 5).map((one): Parameter => ['reste', one.key]);
  return inboxAddress(place, ['fiche', next], ['decision', batch], ['restes', left.length], ...named);
}

export function reasonQuestions(visit: Visit, entries: readonly Entry[]): Question[] {
  const w = inLang(inboxWords, visit.lang);
  const mailed = visit.site.mail === 'none' ? [] : entries.filter((one) => one.origin.mails);
  const forSome = mailed.length < entries.length ? w.reasonMailedForSome : w.reasonMailed;
  const hint = mailed.length === 0 ? w.reasonPrivate : forSome;
  const silent: Question = {
    kind: 'tick',
    name: 'silent',
    label: introductionWords.silent[visit.lang],
    optional: true,
  };
  return [
    { kind: 'long', name: 'reason', label: w.reason, hint, lines: 2, maxlength: 2000, optional: true },
    ...(mailed.length > 0 && mailed.every((one) => one.origin.maySkipMail) ? [silent] : []),
  ];
}

export function verdictButtons(lang: Lang): Button[] {
  return [
    { label: inboxWords.accept[lang], name: 'act', value: 'accept' },
    { label: inboxWords.refuse[lang], name: 'act', value: 'refuse', kind: 'secondary' },
  ];
}

export async function decideAsSent(
  visit: Visit,
  entries: readonly Entry[],
  seenRank: number,
  { form, once }: Sent,
): Done<Outcome> {
  const reader = new FormReader(form);
  const act = reader.choice('act', ['accept', 'amend', 'refuse'] as const);
  const reason = reader.result(reader.has('reason') ? reader.text('reason', 2000) : '');
  if (!reason.ok) return reason;
  const verdict: Verdict =
    act === 'refuse' ? 'refused' : act === 'amend' && entries.length === 1 ? 'amended' : 'accepted';
  return decide(visit, entries, {
    verdict,
    reason: reason.value,
    isSilent: reader.has('silent'),
    form,
    once,
    seenRank,
  });
}

export interface OpenItem {
  /** `next` is the key of the item to open afterwards. */
  readonly hidden: Readonly<Record<'item' | 'seen' | 'list' | 'next', string>>;
  /** Null once it no longer waits. */
  readonly entry: Entry | null;
  readonly amend: FormContent | null;
  readonly asked: FormContent | null;
  readonly seenRank?: number;
}

async function loadItem(visit: Visit): Promise<OpenItem> {
  actingOf(visit);
  const { text } = await visit.form();
  const seenRank = await lastRank(visit.ctx);
  const entry = await findEntry(visit.ctx, visit.lang, text('item'));
  const amend = entry && text('act') === 'amend' ? await entry.origin.amend?.(visit, entry.row) : null;
  const hidden = { item: text('item'), seen: text('seen'), list: text('list'), next: text('next') };
  const asked = await entry?.origin.ask?.(visit, entry.row);
  return { hidden, entry, amend: amend ?? null, asked: asked ?? null, seenRank };
}

async function decideItem(
  visit: Visit,
  { hidden, entry, seenRank = 0 }: OpenItem,
  sent: Sent,
): Done<Outcome> {
  const earlier = await earlierOutcome(visit, sent.once);
  if (earlier) return ok(earlier);
  // A refused duplicate or finding is still on offer, among those set aside.
  const wasSetAside = entry?.isAside && !new URLSearchParams(hidden.list).has('vue');
  if (!entry || wasSetAside) return refuse(await noLongerWaiting(visit, hidden.item));
  if (entry.origin.version(entry.row) !== hidden.seen) return refuse('ITEM_CHANGED');
  return decideAsSent(visit, [entry], seenRank, sent);
}

const handling = {
  load: loadItem,
  act: decideItem,
  refusals,
  statuses: { NO_LONGER_WAITING: 409, ITEM_CHANGED: 409 },
  next: (outcome: Outcome, _: Visit, { hidden }: OpenItem) => addressAfter(outcome, hidden.list, hidden.next),
  back: (_: Visit, { hidden }: OpenItem) => inboxAddress(hidden.list),
};

export const verdictForm: DeclaredForm<OpenItem> = declareForm({
  ...handling,
  mails: (visit, { entry }) => toRequesters(visit, entry ? [entry] : []),
  form: (visit, { hidden, entry, asked }) => ({
    path: inboxPath,
    hidden,
    values: asked?.values,
    questions: [
      ...(asked?.questions ?? []),
      {
        kind: 'group',
        name: 'why',
        label: inboxWords.addReason[visit.lang],
        folded: true,
        questions: reasonQuestions(visit, entry ? [entry] : []),
      },
    ],
    button: verdictButtons(visit.lang),
    data: { inbox: 'verdict' },
  }),
});

export const amendForm: DeclaredForm<OpenItem> = declareForm({
  ...handling,
  mails: (visit, { entry }) => toRequesters(visit, entry ? [entry] : []),
  form: (visit, { hidden, entry, amend }) => ({
    path: inboxPath,
    hidden,
    folded: inboxWords.amend[visit.lang],
    questions: [...(amend?.questions ?? []), ...(entry?.origin.mails ? reasonQuestions(visit, [entry]) : [])],
    values: amend?.values,
    button: { label: inboxWords.acceptAmended[visit.lang], name: 'act', value: 'amend', kind: 'secondary' },
    data: { inbox: 'amend' },
  }),
});

/** `decision`: a batch, or one decision's id. */
type Undoing = Readonly<Record<'decision' | 'list', string>>;

export const undoForm: DeclaredForm<Undoing> = declareForm({
  load: async (visit: Visit): Promise<Undoing> => {
    actingOf(visit);
    const { text } = await visit.form();
    return { decision: text('decision'), list: text('list') };
  },
  form: ({ lang }, hidden) => ({
    path: inboxPath,
    hidden,
    button: { label: inboxWords.undo[lang], name: 'act', value: 'undo', kind: 'secondary' },
    data: { inbox: 'undo' },
  }),
  act: async (visit, { decision }, { once }) => undo(visit, await findDecisions(visit.ctx, decision), once),
  refusals,
  next: ({ key, refusedCount }, _, { decision, list }) =>
    inboxAddress(
      list,
      ['fiche', list.includes('vue=') ? null : key],
      ['decision', decision],
      ['echecs', refusedCount],
    ),
  back: (_, { list }) => inboxAddress(list),
});
