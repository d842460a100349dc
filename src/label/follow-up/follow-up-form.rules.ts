import { z } from 'zod';
import { addMonths, lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import { dateFields, dateOf } from '../commitments/commitment-form.rules.ts';
import type { CandidatureState } from '../model/candidature-states.rules.ts';
import { type Outcome, outcomes } from '../model/commitment-standing.rules.ts';
import { labelStates } from '../model/label-on.rules.ts';

/** Is there a follow-up to write? While the label lasts, suspended or not; the past is told by its sources, not by us. */
export function isFollowed(file: {
  readonly state: CandidatureState;
  readonly standing: 'historical' | 'rehearsal' | 'real';
  readonly isExternal?: boolean;
}): boolean {
  if (file.isExternal) return true;
  return file.standing !== 'historical' && labelStates.includes(file.state);
}

const text = (most: number) => z.string().trim().max(most, 'TOO_LONG').prefault('');
const isDay = (day: string): boolean => day.length === 10 && isPartialDate(day);

export interface Meeting {
  /** YYYY-MM-DD. */
  readonly heldOn: string;
  readonly present: string;
  readonly said: string;
}

/** Reads a meeting. `today` is the civil day of whoever reads: a meeting to come is not a meeting yet. */
export function meetingForm(today: string) {
  return z
    .object({
      held_on: text(10),
      present: text(1000).refine((words) => words !== '', 'PRESENT_REQUIRED'),
      said: text(5000).refine((words) => words !== '', 'SAID_REQUIRED'),
    })
    .superRefine(({ held_on }, check) => {
      const fault = !isDay(held_on) ? 'HELD_ON_REQUIRED' : held_on > today ? 'HELD_ON_FUTURE' : null;
      if (fault !== null) check.addIssue({ code: 'custom', path: ['held_on'], message: fault });
    })
    .transform(({ held_on, present, said }): Meeting => ({ heldOn: held_on, present, said }));
}

/** What can be said of a commitment: how it ended, or another date. */
export const followUps = [...outcomes, 'due_changed'] as const;

export type FollowUp =
  | {
      readonly what: Outcome;
      readonly happened: PartialDate;
      readonly said: string;
      readonly address: { readonly url: string; readonly seenOn: string } | null;
    }
  | { readonly what: 'due_changed'; readonly due: PartialDate; readonly said: string };

function knownDate(typed: Readonly<Record<string, unknown>>, name: string): PartialDate | null {
  const read = dateOf(typed, name);
  return read.ok ? read.value : null;
}

/**
 * Reads what followed a commitment. Kept, wholly or in part, is shown by a piece or an address and never by both; `piece` says whether a
 * file came with the form. A new date is not one that has passed. Every fault at once.
 */
export function followUpForm(today: string, piece: 'given' | 'none') {
  return z
    .object({
      what: z.enum(['', ...followUps], { error: 'WHAT_REQUIRED' }).prefault(''),
      said: text(2000).refine((words) => words !== '', 'SAID_REQUIRED'),
      url: text(1000),
      seen_on: text(10),
      ...dateFields('happened'),
      ...dateFields('due'),
    })
    .superRefine((typed, check) => {
      for (const [field, message] of followUpFaults(typed, today, piece))
        check.addIssue({ code: 'custom', path: [field], message });
    })
    .transform((typed): FollowUp => {
      const { what, said, url, seen_on: seenOn } = typed;
      if (what === 'due_changed') return { what, due: knownDate(typed, 'due') ?? '', said };
      const happened = knownDate(typed, 'happened') ?? '';
      return {
        what: what === '' ? 'kept' : what,
        happened,
        said,
        address: url === '' ? null : { url, seenOn },
      };
    });
}

type Typed = Readonly<Record<string, unknown>> & {
  readonly what: '' | (typeof followUps)[number];
  readonly url: string;
  readonly seen_on: string;
};

function followUpFaults(typed: Typed, today: string, piece: 'given' | 'none'): [string, string][] {
  const { what, url, seen_on: seenOn } = typed;
  if (what === '') return [['what', 'WHAT_REQUIRED']];
  const faults: [string, string][] = [];
  if (what === 'due_changed') {
    const due = knownDate(typed, 'due');
    if (due === null) faults.push(['due', 'DUE_REQUIRED']);
    else if (lastDay(due) < today) faults.push(['due', 'DUE_PAST']);
    return faults;
  }
  const happened = knownDate(typed, 'happened');
  if (happened === null) faults.push(['happened', 'HAPPENED_REQUIRED']);
  else if (earliestDay(happened) > today) faults.push(['happened', 'HAPPENED_FUTURE']);
  const isShown = what === 'kept' || what === 'partly_kept';
  if (isShown && url === '' && piece === 'none') faults.push(['url', 'EVIDENCE_REQUIRED']);
  if (url !== '' && piece === 'given') faults.push(['url', 'EVIDENCE_TWICE']);
  if (url === '') return faults;
  if (!/^https?:\/\//.test(url) || !URL.canParse(url)) faults.push(['url', 'URL_INVALID']);
  if (!isDay(seenOn)) faults.push(['seen_on', 'SEEN_REQUIRED']);
  else if (seenOn > today) faults.push(['seen_on', 'SEEN_FUTURE']);
  return faults;
}

/** The territory and the office meet each month (F1.16): the day by which they should have since the last of these days, once it has passed. */
export function meetingOverdue(days: readonly string[], today: string): string | null {
  const last = days.toSorted().at(-1);
  const due = last === undefined ? null : addMonths(last, 1);
  return due !== null && due < today ? due : null;
}
