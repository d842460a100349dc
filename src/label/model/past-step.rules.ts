import type { Said } from '#kit/base/i18n.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { SourceRef } from './call-content.rules.ts';
import type {
  Actor,
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from './candidature-states.rules.ts';
import { candidatureSteps } from './candidature-steps.rules.ts';
import { shortestWay } from './known-history.rules.ts';
/** A step taken before the instance existed, as its sources tell it. */
export interface PastStep {
  readonly from: CandidatureState | null;
  readonly event: CandidatureEvent;
  readonly to: CandidatureState;
  readonly actor: Actor;
  readonly knownDate: PartialDate | null;
  readonly dateWords: Said | null;
  readonly basis: Said;
  readonly sources: readonly SourceRef[];
  readonly details: TransitionDetails;
}

type Move = Pick<PastStep, 'from' | 'event' | 'to' | 'actor'>;
export type PastFault =
  | 'DATE_INVALID'
  | 'DATE_ORDER'
  | 'DATE_AFTER_NEXT'
  | 'NOT_LAST_STEP'
  | 'ONLY_STEP'
  | 'ENDS_BEFORE'
  | 'URL_INVALID'
  | 'DEPARTMENT_INVALID'
  | 'TITLE_TAKEN'
  | 'WAIVED_TWICE'
  | 'AMOUNT_NOT_FOR_KIND';
type Reader = FormReader<PastFault>;
export const sourceMarks = ['S', 'P', 'I', '?'] as const;

/** What may have happened after this state, directly or through steps that no source dates: one move per event, the nearest. */
export function pastMoves(state: CandidatureState | null): Move[] {
  const moves = new Map<CandidatureEvent, Move & { gap: number }>();
  for (const { event, from: origins, to, actors } of candidatureSteps) {
    if (to === 'before' || event === 'suspended' || event === 'closed') continue;
    for (const from of origins) {
      const gap = shortestWay(state, from).length;
      if ((gap === 0 && from !== state) || gap >= (moves.get(event)?.gap ?? Infinity)) continue;
      moves.set(event, {
        from,
        event,
        gap,
        to: to === 'same' ? (from ?? 'draft') : to,
        actor: actors[0] ?? 'state',
      });
    }
  }
  return [...moves.values()];
}

export function optionalSaid(read: Reader, field: string): Said | null {
  return read.has(`${field}Fr`) || read.has(`${field}En`) ? read.said(field, 2000) : null;
}

export function optionalDate(read: Reader, field: string): PartialDate | null {
  const date = read.optional('text', field);
  if (date === null || isPartialDate(date)) return date;
  read.object(field, 'DATE_INVALID');
  return null;
}

export function readSource(read: Reader, row: string): SourceRef {
  const url = read.has(`${row}url`) ? read.text(`${row}url`, 2000) : null;
  if (url !== null && !(/^https?:\/\//.test(url) && URL.canParse(url)))
    read.object(`${row}url`, 'URL_INVALID');
  return { name: read.text(`${row}name`), url, mark: read.choice(`${row}mark`, sourceMarks) };
}

/** Reads the step that follows `state`; null when its event is refused, a fault that the reader keeps. */
export function readPastStep(
  read: Reader,
  state: CandidatureState | null,
  today: string,
  items: readonly string[],
): PastStep | null {
  const moves = pastMoves(state);
  const event = read.choice(
    'event',
    moves.map((one) => one.event),
  );
  const facts = readStepFacts(read, today);
  const waiver = event === 'item_waived' && { waiver: read.choice('item', items) };
  const move = moves.find((one) => one.event === event);
  return move ? { ...move, ...facts, details: { ...facts.details, ...waiver } } : null;
}

/** What the sources say of a step, whichever step it is. */
export function readStepFacts(read: Reader, today: string): Omit<PastStep, keyof Move> {
  const knownDate = optionalDate(read, 'date');
  const until = optionalDate(read, 'until');
  if (knownDate !== null && knownDate > today) read.object('date', 'DAY_TO_COME');
  if (knownDate !== null && until !== null && lastDay(until) < knownDate) read.object('until', 'ENDS_BEFORE');
  const sources = read.rows('source', 1).map((row) => readSource(read, row));
  const by = optionalSaid(read, 'by');
  const details: TransitionDetails = {
    ...(by && { by }),
    ...(until && { until }),
    ...(read.has('outsideCall') && { outsideCall: true }),
    ...(read.has('thematic') && { thematic: true }),
    participants: read.rows('participant').map((row) => read.said(`${row}role`)),
    notes: read.rows('note').map((row) => ({ said: read.said(`${row}text`, 2000), sources })),
    quotes: read.rows('quote').map((row) => ({
      text: read.text(`${row}text`, 2000),
      by: read.said(`${row}by`),
      source: readSource(read, row),
    })),
    rivalDates: read.rows('rival').map((row) => ({
      date: optionalDate(read, `${row}date`) ?? read.text(`${row}date`),
      source: readSource(read, row),
    })),
  };
  return {
    knownDate,
    dateWords: optionalSaid(read, 'dateWords'),
    basis: read.said('basis', 2000),
    sources,
    details,
  };
}

/** The department numbers of a text; null if one is not valid. */
export function departmentsIn(text: string): string[] | null {
  const numbers = [...new Set(text.toUpperCase().match(/[^\s,;]+/g))];
  return numbers.every((one) => /^(\d\d|2[AB]|9[78]\d)$/.test(one)) ? numbers : null;
}
