import { sha256 } from '#kit/base/ids.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Meeting } from '../meetings/rules.ts';
import type { JuryApplication } from '../model/call.rules.ts';
import type { Deciding, Limit, Standing } from '../model/deciding.rules.ts';
import type { FinalPlacing, Ranking } from '../ranking/ranking.rules.ts';
import { type Choice, type LineRow, lineLimit, type Side, sidesOf } from './line.rules.ts';

export interface Waiting {
  readonly applicationId: string;
  readonly position: number;
  readonly cents: Cents | null;
  /** What was left when the list was last confirmed. */
  readonly remainder: bigint | null;
}

export interface Scored
  extends Partial<Pick<FinalPlacing, 'abstained' | 'lacksReader' | 'missed' | 'leftOut'>> {
  readonly application: JuryApplication;
  readonly rank: number | null;
  readonly mean: number | null;
  readonly reviews: number;
  readonly assigned: number;
  /** It was corrected after one of its reviews. */
  readonly isChanged?: boolean;
}

/** What the jury's tables say of a call. */
export interface CallState {
  /** The best first. */
  readonly scored: readonly Scored[];
  readonly waiting: readonly Waiting[];
  /** The cents or places that the manager chose to give in all. */
  readonly allocation?: bigint | null;
  readonly meeting: Meeting | null;
  /** Null without a jury. */
  readonly ranking?: Pick<Ranking, 'round' | 'isClosed'> | null;
}

export interface OpenRow extends Scored {
  readonly id: string;
  readonly standing: Standing;
  readonly order: number | null;
  /** Its place among those who still wait. */
  readonly position: number | null;
  readonly suggestedCents: Cents | null;
  readonly advice: string | null;
}

/** What the form holds for one application. */
export interface RowAnswer {
  /** Undefined if the form did not have this row. */
  readonly choice: Choice | null | undefined;
  readonly cents: Cents | null;
  readonly reasons: string;
  readonly position: number | null;
}

const noAnswer: RowAnswer = { choice: undefined, cents: null, reasons: '', position: null };

export interface PlannedRow extends OpenRow, LineRow {
  readonly typed: RowAnswer;
  readonly side: Side;
}

export const rowField = (name: 'choice' | 'amount' | 'reasons' | 'position', id: string): string =>
  `${name}-${id}`;

/** Why the jury's rules keep it from being chosen or put on the waiting list. */
export function exclusionOf({
  missed,
  leftOut,
}: Pick<Scored, 'missed' | 'leftOut'>): 'NOT_SHORTLISTED' | 'BELOW_PASS_MARK' | null {
  if (leftOut) return 'NOT_SHORTLISTED';
  return missed?.length ? 'BELOW_PASS_MARK' : null;
}

export function stateHash({ scored, waiting, meeting }: CallState): string {
  const rows = scored.map((row) => {
    const exclusion = exclusionOf(row);
    return [row.application.id, row.application.isOpen, row.mean, ...(exclusion ? [exclusion] : [])];
  });
  const list = waiting.map((one) => [one.applicationId, one.position]);
  return sha256(JSON.stringify([rows, list, meeting?.version]));
}

/** 1, 2, 2, 4 for items that are already in order. */
function sharedPositions<T>(items: readonly T[], keyOf: (item: T) => unknown): Map<T, number> {
  const positions = new Map<T, number>();
  let [position, key]: [number, unknown] = [0, undefined];
  for (const [index, item] of items.entries()) {
    if (index === 0 || keyOf(item) !== key) [position, key] = [index + 1, keyOf(item)];
    positions.set(item, position);
  }
  return positions;
}

const last = Number.MAX_SAFE_INTEGER;

/** The applicant may have lowered their request since the amount was kept. */
function cappedAt(kept: Cents | null, asked: Cents | undefined): Cents | null {
  return kept !== null && asked !== undefined && asked < kept ? asked : kept;
}

/** By application, the position of those who still wait. */
export function waitingPositions(
  waiting: readonly Waiting[],
  isOpen: (applicationId: string) => boolean,
): Map<string, number> {
  const listed = waiting.filter((one) => isOpen(one.applicationId));
  const positions = sharedPositions(listed, (one) => one.position);
  return new Map([...positions].map(([one, position]) => [one.applicationId, position]));
}

/** In the order of the ranking. The waiting list stays together, in its own order, where its best rank is. An excluded application comes last. */
export function openRows({ scored, waiting, meeting }: CallState, deciding: Deciding): OpenRow[] {
  const open = scored.filter((one) => one.application.isOpen);
  const ranks = new Map(open.map((one) => [one.application.id, exclusionOf(one) ? null : one.rank]));
  const listed = waiting.filter((one) => ranks.has(one.applicationId));
  const positions = waitingPositions(waiting, (id) => ranks.has(id));
  const entries = new Map(listed.map((one) => [one.applicationId, one]));
  const best = listed.reduce(
    (rank, one) => Math.min(rank, ranks.get(one.applicationId) ?? rank),
    scored.length + 1,
  );
  const advice = new Map(meeting?.items.map((one) => [one.applicationId, one.advice]));
  return open
    .map((row): OpenRow => {
      const { id } = row.application;
      const [entry, standing] = [entries.get(id), deciding.standing(id)];
      const position = positions.get(id) ?? null;
      const order = position === null ? row.rank : best - 1 + position / (listed.length + 1);
      return {
        ...row,
        id,
        standing,
        position,
        order: exclusionOf(row) ? null : order,
        suggestedCents:
          cappedAt(entry?.cents ?? null, standing.askedCents) ??
          standing.cents ??
          standing.askedCents ??
          null,
        advice: advice.get(id) ?? null,
      };
    })
    .sort((a, b) => (a.order ?? last) - (b.order ?? last));
}

/** The settings of the line. They only suggest choices. */
export interface LineSettings {
  readonly target: bigint | null;
  readonly waitingCount: number | null;
  readonly below: Choice;
  readonly unranked: Choice;
}

/** The whole form. */
export interface SheetAnswers {
  readonly settings: LineSettings;
  /** In the order of the open rows. */
  readonly rows: readonly RowAnswer[];
  readonly refusalReasons: string;
  readonly citesMeeting: boolean;
  /** To the kind's own fields. */
  readonly own: unknown;
  /** The button: `recompute` or `redraw`; otherwise the preview, or with `confirmed` the hash of the preview that is confirmed. */
  readonly step: string;
  readonly confirmed: string;
  readonly seen: string;
  /** Whether to decide although the call is still open. Null if the page did not ask. */
  readonly acceptsOpenCall: boolean | null;
}

const advisedChoices: Readonly<Record<string, Choice>> = { unfavourable: 'refused', waiting_list: 'waiting' };

/** What the jury's meeting advised instead of choosing it. One that already waits is offered in its turn. */
export function advisedChoice({ advice, position }: OpenRow): Choice | null {
  return position === null ? (advisedChoices[advice ?? ''] ?? null) : null;
}

/** Never a place, or a place on the waiting list. One that no juror has scored is not refused unread. */
function excludedChoice(row: OpenRow, { below }: LineSettings): Choice {
  const isUnread = row.leftOut?.mean === null;
  return (below === 'refused' && !isUnread) || advisedChoice(row) === 'refused' ? 'refused' : 'later';
}

/** A tie across the line gets no choice. The waiting list takes equals together, even beyond its size. */
function suggested(rows: readonly PlannedRow[], settings: LineSettings): PlannedRow[] {
  const below = rows.filter((row) => row.side === 'below').slice(0, settings.waitingCount ?? 0);
  const lastWaiting = below.at(-1)?.order ?? 0;
  const choiceOf = (row: PlannedRow): Choice | null => {
    if (row.side === 'above') return 'chosen';
    if (row.side === 'tied') return null;
    if (row.side !== 'below') return row.choice;
    return row.position !== null || (row.order ?? last) <= lastWaiting ? 'waiting' : settings.below;
  };
  return rows.map((row) => ({ ...row, choice: choiceOf(row) }));
}

/** The rows with what the form holds for them. With `draws`, the line sets the choices, except for the rows that were taken out. */
export function planOf(
  open: readonly OpenRow[],
  answers: readonly RowAnswer[],
  limit: Limit | null,
  settings: LineSettings,
  draws: boolean,
): PlannedRow[] {
  const end = lineLimit(limit?.left ?? null, settings.target);
  const withSides = (rows: readonly Omit<PlannedRow, 'side'>[], sides: readonly Side[]): PlannedRow[] =>
    rows.map((row, index) => ({ ...row, side: sides[index] ?? 'unranked' }));
  const typed = open.map((row, index) => {
    const answer = answers[index] ?? noAnswer;
    // A row that the form did not have, because it was submitted since, is not decided unseen.
    const unseen = row.position === null ? 'later' : 'waiting';
    const choice = answer.choice !== undefined ? answer.choice : draws ? advisedChoice(row) : unseen;
    const follows = draws && row.order === null && (choice === null || choice === 'later');
    const size = limit?.unit === 'cents' ? (answer.cents ?? row.suggestedCents ?? 0n) : 1n;
    if (draws && exclusionOf(row))
      return { ...row, typed: answer, size, choice: excludedChoice(row, settings) };
    return { ...row, typed: answer, size, choice: follows ? settings.unranked : choice };
  });
  const sides = sidesOf(typed, end);
  if (!draws) return withSides(typed, sides);
  const isAside = (index: number): boolean => {
    const row = typed[index];
    return sides[index] === 'aside' || (!!row?.choice && row.choice === advisedChoice(row));
  };
  return suggested(withSides(typed, sidesOf(typed, end, isAside)), settings);
}

/** The waiting list that the form asks for. A typed position is taken; the others keep the page's order, and its ties. */
export function waitingListOf(rows: readonly PlannedRow[], limit: Limit | null, total: bigint): Waiting[] {
  const all = rows
    .filter((row) => row.choice === 'waiting')
    .map((row) => ({ row, typed: row.typed.position }));
  const list = all.filter((one) => one.typed === null);
  const placed = all.filter((one) => one.typed !== null).sort((a, b) => (a.typed ?? 0) - (b.typed ?? 0));
  let index = -1;
  for (const one of placed) {
    index = Math.max(index + 1, (one.typed ?? 1) - 1);
    list.splice(index, 0, one);
  }
  const positions = sharedPositions(list, (one) => (one.typed === null ? one.row.order : `${one.typed}`));
  return list.map((one) => ({
    applicationId: one.row.id,
    position: positions.get(one) ?? 1,
    cents: limit?.unit === 'cents' && one.row.size > 0n ? one.row.size : null,
    remainder: limit && limit.left - total,
  }));
}

/** Whether money or a place was freed since the list was last confirmed, while somebody still waits. */
export function hasFreedRoom(
  waiting: readonly Waiting[],
  left: bigint | null,
  isOpen: (applicationId: string) => boolean,
): boolean {
  return waiting.some(
    ({ applicationId, remainder }) =>
      isOpen(applicationId) && remainder !== null && (left === null || (left > remainder && left > 0n)),
  );
}
