// Reads the decision page's state and form, then previews or decides.
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { type Form, formOf } from '#kit/http/form.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CallKind } from '../model/call.rules.ts';
import type { Chosen, Deciding, Round, RoundPreview, RowCheck } from '../model/deciding.rules.ts';
import { type Managed, managedCall } from '../panels/access.page.ts';
import { decideRound } from './actions.ts';
import { shortfallOf } from './balance.rules.ts';
import { totalOf } from './line.rules.ts';
import { decidingWords } from './messages.ts';
import { readCallState } from './queries.ts';
import {
  type CallState,
  checkRows,
  type LineSettings,
  openRows,
  type PlannedRow,
  planOf,
  readSettings,
  reasonsMax,
  rowField,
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
  /** Empty on a first visit. */
  readonly form: Form;
  readonly settings: LineSettings;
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
  const deciding = found(await kinds.find((one) => one.key === call.kind)?.deciding?.(visit, call));
  const state = await readCallState(visit.ctx, call, jury);
  const isPosted = visit.request.method === 'POST';
  const form = isPosted ? await visit.form() : formOf(new URLSearchParams());
  const open = openRows(state, deciding);
  const isFirstRound = state.waiting.length === 0 && !state.scored.some((one) => isChosen(deciding, one));
  const settings = readSettings(new FormReader(form), form, deciding.limit, isFirstRound);
  const rows = planOf(open, form, deciding.limit, settings, !isPosted || form.text('lineStep') === 'redraw');
  const checks = await deciding.check?.(
    rows.map((row) => ({ ...chosenOf(deciding, row), isChosen: row.choice === 'chosen' })),
  );
  const seen = sha256(JSON.stringify([stateHash(state), open.map((row) => row.standing.version)]));
  return {
    call,
    jury,
    deciding,
    state,
    seen,
    form,
    settings,
    rows,
    checks: checks ?? new Map(),
    preview: null,
  };
}

function isChosen(deciding: Deciding, { application }: CallState['scored'][number]): boolean {
  return !application.isOpen && deciding.standing(application.id).outcome !== 'refused';
}

function citationOf({ state: { meeting }, form }: Sheet): Said | null {
  if (!meeting || form.text('lineAdvice') === '') return null;
  const { citation } = decidingWords;
  return {
    fr: citation.fr(formatPartialDate(meeting.heldOn, 'fr'), meeting.version),
    en: citation.en(formatPartialDate(meeting.heldOn, 'en'), meeting.version),
  };
}

function roundOf(sheet: Sheet, sent: Sent): Round {
  const { rows, deciding, form } = sheet;
  return {
    chosen: rows.filter((row) => row.choice === 'chosen').map((row) => chosenOf(deciding, row)),
    refused: rows
      .filter((row) => row.choice === 'refused')
      .map(({ id }) => ({ id, reasons: form.text(rowField('reasons', id)) || form.text('refusalReasons') })),
    waitlisted: rows.filter((row) => row.choice === 'waiting' && row.position === null).map((row) => row.id),
    advice: citationOf(sheet),
    sent,
  };
}

/** What keeps the round from being decided, besides the kind's own questions. */
function obstaclesOf({ rows, checks, deciding: { limit } }: Sheet, round: Round): Refusal[] {
  const refusals = rows.flatMap(({ id, choice }): Refusal[] => {
    const [field, sentence] = [rowField('choice', id), checks.get(id)?.obstacle];
    if (choice === null) return [{ field, code: 'UNSETTLED' }];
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
  return refusals;
}

/** A kind's refusal, with its sentence: the form only knows the page's own. */
function withSentence({ lang }: Visit, { refusals = {} }: Deciding, given: Refusal): Refusal {
  const refusal = typeof given === 'string' ? { code: given, field: null } : given;
  const sentence = refusal.code === 'ALREADY_DONE' ? undefined : refusals[refusal.code];
  if (!sentence || 'sentence' in refusal) return refusal;
  return { code: refusal.code, field: refusal.field, sentence: worded(sentence, refusal, lang) };
}

function answersHash({ form }: Sent, preview: RoundPreview): string {
  const names = Object.keys(form.values).filter(
    (name) => !['once', 'lineStep', 'lineConfirm'].includes(name) && form.text(name) !== '',
  );
  return sha256(JSON.stringify([names.sort().map((name) => [name, form.all(name)]), preview.version]));
}

/** Answers the page to draw again, or null once the round is decided. */
export async function submitSheet(
  visit: Visit,
  sheet: Sheet,
  sent: Sent,
): Promise<Result<Sheet | null, Refusal>> {
  const { call, deciding, rows, form } = sheet;
  const round = roundOf(sheet, sent);
  const decide = async (waiting: readonly Waiting[], seen: string | null): Promise<Result<null, Refusal>> => {
    const done = await decideRound(visit, { call, deciding, round, waiting, seen });
    return done.ok ? ok(null) : refuse(...done.refusals.map((one) => withSentence(visit, deciding, one)));
  };
  const step = form.text('lineStep');
  // The action tells a second click, which is already done, from a page that is out of date.
  if (form.text('seen') !== sheet.seen && step !== 'redraw')
    return form.text('lineConfirm') === '' ? refuse('RANKING_CHANGED') : decide([], null);
  const read = new FormReader<string>(form);
  readSettings(read, form, deciding.limit, true);
  checkRows(read, rows);
  if (read.has('refusalReasons')) read.text('refusalReasons', reasonsMax);
  const typed = read.result(sheet);
  if (step === 'recompute' || step === 'redraw' || !typed.ok) return typed;
  const obstacles = obstaclesOf(sheet, round);
  const previewed = (await deciding.preview?.(round)) ?? ok({});
  const faulty = new Set(obstacles.map(fieldOf));
  const others = previewed.ok
    ? []
    : previewed.refusals.filter((one) => !fieldOf(one) || !faulty.has(fieldOf(one)));
  obstacles.push(...others.map((one) => withSentence(visit, deciding, one)));
  if (!previewed.ok || obstacles.length > 0) return refuse(...obstacles);
  const hash = answersHash(sent, previewed.value);
  const waiting = waitingListOf(rows, form, deciding.limit, totalOf(rows));
  if (form.text('lineConfirm') === hash) return decide(waiting, stateHash(sheet.state));
  return ok({
    ...sheet,
    preview: { ...previewed.value, hash, waiting, isOutdated: read.has('lineConfirm') },
  });
}
