// Reads the decision page's state and form, then previews or decides.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { RuleFault } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { typedSoFar } from '#kit/fields/typed-so-far.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CallKind } from '../model/call.rules.ts';
import type { Chosen, Deciding, Round, RoundPreview, RowCheck } from '../model/deciding.rules.ts';
import { type Managed, managedCall } from '../panels/access.page.ts';
import { decideRound } from './actions.ts';
import { allocationAfter, leftToAllocate } from './allocation.rules.ts';
import { shortfallOf } from './balance.rules.ts';
import { sheetFields } from './fields.component.tsx';
import { totalOf } from './line.rules.ts';
import { decidingWords } from './messages.ts';
import { readCallState } from './queries.ts';
import {
  type CallState,
  exclusionOf,
  openRows,
  type PlannedRow,
  planOf,
  rowField,
  type SheetAnswers,
  stateHash,
  type Waiting,
  waitingListOf,
} from './rules.ts';

export interface Preview extends RoundPreview {
  /** Of the answers that it shows. */
  readonly hash: string;
  readonly waiting: readonly Waiting[];
  /** The manager confirmed after changing an answer. */
  readonly isOutdated: boolean;
}

export interface Sheet extends Managed {
  readonly deciding: Deciding;
  readonly state: CallState;
  /** Changes with a score, an application, a decision or the waiting list. */
  readonly seen: string;
  /** What the form shows: the suggestions, then whatever could be read of a post. */
  readonly answers: SheetAnswers;
  readonly rows: readonly PlannedRow[];
  readonly checks: ReadonlyMap<string, RowCheck>;
  readonly preview: Preview | null;
}

type Refusal = FormRefusal<string>;

const fieldOf = (refusal: Refusal): string | null =>
  typeof refusal === 'string' ? null : (refusal.field ?? null);

function chosenOf({ limit }: Deciding, { id, size }: PlannedRow): Chosen {
  return { id, cents: limit?.unit === 'cents' ? size : null };
}

export async function loadSheet(kinds: readonly CallKind[], visit: Visit): Promise<Sheet> {
  const { call, jury } = await managedCall(kinds, visit);
  if (call.firstRound) throw new Stop('NOT_FOUND');
  const deciding = found(await kinds.find((one) => one.key === call.kind)?.deciding?.(visit, call));
  const state = await readCallState(visit.ctx, call, jury);
  const open = openRows(state, deciding);
  const typed = await typedSoFar(ask.group(sheetFields(visit.lang, { deciding, state, rows: open })), visit);
  const isFirstVisit = visit.request.method !== 'POST';
  const settings = isFirstVisit
    ? { ...typed.settings, target: leftToAllocate(state, open, deciding) }
    : typed.settings;
  const rows = planOf(open, typed.rows, deciding.limit, settings, isFirstVisit || typed.step === 'redraw');
  const answers = {
    ...typed,
    settings,
    ...(isFirstVisit && { citesMeeting: true, own: deciding.values }),
    rows: rows.map((row) => ({
      ...row.typed,
      choice: row.choice,
      cents: row.typed.cents ?? row.suggestedCents,
    })),
  };
  const checks = await deciding.check?.(
    rows.map((row) => ({ ...chosenOf(deciding, row), isChosen: row.choice === 'chosen' })),
  );
  const seen = sha256(JSON.stringify([stateHash(state), open.map((row) => row.standing.version)]));
  return { call, jury, deciding, state, seen, answers, rows, checks: checks ?? new Map(), preview: null };
}

/** The faults that no single field has, whatever the button. */
export function sheetFaults({ seen, answers, rows }: Sheet): RuleFault[] {
  if (answers.seen !== seen && answers.step !== 'redraw') return ['RANKING_CHANGED'];
  // Zero is a fault only where the amount would be given or kept.
  return rows
    .filter(({ choice, typed }) => typed.cents === 0n && (choice === 'chosen' || choice === 'waiting'))
    .map(({ id }) => ({ field: rowField('amount', id), code: 'AMOUNT_ZERO' }));
}

function citationOf({ meeting }: CallState): Said | null {
  if (!meeting) return null;
  const { citation } = decidingWords;
  return {
    fr: citation.fr(formatPartialDate(meeting.heldOn, 'fr'), meeting.version),
    en: citation.en(formatPartialDate(meeting.heldOn, 'en'), meeting.version),
  };
}

function roundOf({ rows, deciding, state }: Sheet, sent: Submitted<SheetAnswers>): Round {
  const { refusalReasons, citesMeeting, own } = sent.values;
  return {
    chosen: rows.filter((row) => row.choice === 'chosen').map((row) => chosenOf(deciding, row)),
    refused: rows
      .filter((row) => row.choice === 'refused')
      .map(({ id, typed }) => ({ id, reasons: typed.reasons || refusalReasons })),
    waitlisted: rows.filter((row) => row.choice === 'waiting' && row.position === null).map((row) => row.id),
    advice: citesMeeting ? citationOf(state) : null,
    sent: { ...sent, values: own },
  };
}

/** What keeps the round from being decided, besides the kind's own questions. */
function obstaclesOf(
  { rows, checks, answers, deciding: { limit, stillOpen } }: Sheet,
  round: Round,
): Refusal[] {
  const refusals = rows.flatMap((row): Refusal[] => {
    const { id, choice } = row;
    const [field, sentence] = [rowField('choice', id), checks.get(id)?.obstacle];
    if (choice === null) return [{ field, code: 'UNSETTLED' }];
    const exclusion = exclusionOf(row);
    if (exclusion && (choice === 'chosen' || choice === 'waiting')) return [{ field, code: exclusion }];
    return choice === 'chosen' && sentence ? [{ field, code: 'BLOCKED', sentence }] : [];
  });
  const short = shortfallOf(rows, limit);
  if (limit?.unit === 'cents' && short > 0n)
    refusals.unshift({ field: null, code: 'SHORT_OF_CENTS', amount: short, limit: limit.left });
  else if (short > 0n) refusals.unshift({ field: null, code: 'SHORT_OF_PLACES', text: String(short) });
  if (round.refused.some((one) => one.reasons === ''))
    refusals.push({ field: 'refusalReasons', code: 'REQUIRED' });
  if (rows.every((row) => row.choice === 'later' && row.position === null))
    refusals.push('NOTHING_TO_DECIDE');
  if (stillOpen && answers.acceptsOpenCall === false)
    refusals.push({ field: 'lineOpen', code: 'CALL_STILL_OPEN' });
  return refusals;
}

/** A kind's refusal, with its sentence: the form only knows the page's own. */
function withSentence({ lang }: Visit, { refusals = {} }: Deciding, given: Refusal): Refusal {
  const refusal = typeof given === 'string' ? { code: given, field: null } : given;
  const sentence = refusal.code === 'ALREADY_DONE' ? undefined : refusals[refusal.code];
  if (!sentence || 'sentence' in refusal) return refusal;
  return { code: refusal.code, field: refusal.field, sentence: worded(sentence, refusal, lang) };
}

/** Of all that a preview shows. */
function previewHash(
  { seen, deciding }: Sheet,
  { sent, ...round }: Round,
  shown: readonly unknown[],
  lang: Lang,
): string {
  const own = Object.entries(asTexts(deciding.fields?.parts.texts('', sent.values, lang)));
  const all = [seen, round, own.filter(([, text]) => text.trim() !== '').sort(), shown];
  return sha256(JSON.stringify(all, (_, one) => (typeof one === 'bigint' ? `${one}` : one)));
}

/** Answers the page to draw again, or null once the round is decided. */
export async function submitSheet(
  visit: Visit,
  sheet: Sheet,
  sent: Submitted<SheetAnswers>,
): Promise<Result<Sheet | null, Refusal>> {
  const { call, deciding, rows } = sheet;
  const { step, confirmed } = sent.values;
  if (step === 'recompute' || step === 'redraw') return ok(sheet);
  const round = roundOf(sheet, sent);
  const obstacles = obstaclesOf(sheet, round);
  const previewed = (await deciding.preview?.(round)) ?? ok<RoundPreview>({});
  const faulty = new Set(obstacles.map(fieldOf));
  const others = previewed.ok
    ? []
    : previewed.refusals.filter((one) => !fieldOf(one) || !faulty.has(fieldOf(one)));
  obstacles.push(...others.map((one) => withSentence(visit, deciding, one)));
  if (!previewed.ok || obstacles.length > 0) return refuse(...obstacles);
  const waiting = waitingListOf(rows, deciding.limit, totalOf(rows));
  const hash = previewHash(sheet, round, [waiting, previewed.value.version], visit.lang);
  if (confirmed !== hash)
    return ok({ ...sheet, preview: { ...previewed.value, hash, waiting, isOutdated: confirmed !== '' } });
  const given = { target: sheet.answers.settings.target, chosen: totalOf(rows) };
  const allocation = allocationAfter(sheet.state, rows, deciding, given);
  const done = await decideRound(visit, {
    call,
    deciding,
    round,
    waiting,
    allocation,
    seen: stateHash(sheet.state),
  });
  return done.ok ? ok(null) : refuse(...done.refusals.map((one) => withSentence(visit, deciding, one)));
}
