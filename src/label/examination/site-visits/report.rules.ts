import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import {
  type FinalReport,
  type Observation,
  type VisitGap,
  type VisitNotes,
  type VisitPhoto,
  type VisitPlan,
  type VisitReport,
  type VisitSide,
  visitSides,
} from '../../model/site-visit.rules.ts';
import { attendeesOf } from './planning.rules.ts';

export const noNotes: VisitNotes = { texts: {}, gaps: [] };

export const presentField = (side: VisitSide) => `present-${side}`;
export const observedField = (criterion: string) => `observed-${criterion}`;
/** What was observed beside the criteria of the plan. */
export const otherField = 'observed-other';

/** The fields of a report: who was there, then each criterion of the plan, then the rest. */
export function noteFields(plan: VisitPlan): string[] {
  return [...visitSides.map(presentField), ...plan.criteria.map(observedField), otherField];
}

/** The notes as a form of so many rows of gaps sends them. */
export function notesTyped(plan: VisitPlan, text: (field: string) => string): VisitNotes {
  const gaps: VisitGap[] = [];
  for (let row = 1; row <= gapsMax; row += 1)
    gaps.push({ says: text(`gap-says-${row}`), seen: text(`gap-seen-${row}`) });
  return {
    texts: Object.fromEntries(noteFields(plan).map((field) => [field, text(field)])),
    gaps: gaps.slice(0, gaps.findLastIndex((gap) => !isEmpty(gap)) + 1),
  };
}

/** The longest list of gaps of one report. */
export const gapsMax = 40;

export function isEmpty({ says, seen }: VisitGap): boolean {
  return says === '' && seen === '';
}

/** The same as the values of a form. */
export function notesAsTyped({ texts, gaps }: VisitNotes): Record<string, string> {
  const rows = gaps.flatMap(({ says, seen }, rank) => [
    [`gap-says-${rank + 1}`, says],
    [`gap-seen-${rank + 1}`, seen],
  ]);
  return { ...texts, ...Object.fromEntries(rows) };
}

/** A field that two people changed differently, with what the other one wrote. */
export interface NoteClash {
  readonly field: string;
  readonly theirs: string;
}

/**
 * Two people write one report: `mine` was typed over `base` while `theirs` was saved. Each field keeps whichever changed it; what
 * both added is kept after one another. Where both changed one field, it is a clash: mine stays in place, theirs is told.
 */
export function mergeNotes(
  base: VisitNotes,
  mine: VisitNotes,
  theirs: VisitNotes,
): { readonly notes: VisitNotes; readonly clashes: readonly NoteClash[] } {
  const clashes: NoteClash[] = [];
  const pick = (field: string, before = '', my = '', their = '') => {
    if (my === before || my === their) return their;
    if (their !== before) clashes.push({ field, theirs: their });
    return my;
  };
  const fields = new Set([...Object.keys(theirs.texts), ...Object.keys(mine.texts)]);
  const texts = [...fields].map((field) => [
    field,
    pick(field, base.texts[field], mine.texts[field], theirs.texts[field]),
  ]);
  const known = base.gaps.map((gap, rank) => ({
    says: pick(`gap-says-${rank + 1}`, gap.says, mine.gaps[rank]?.says, theirs.gaps[rank]?.says),
    seen: pick(`gap-seen-${rank + 1}`, gap.seen, mine.gaps[rank]?.seen, theirs.gaps[rank]?.seen),
  }));
  const theirNew = theirs.gaps.slice(base.gaps.length);
  const myNew = mine.gaps
    .slice(base.gaps.length)
    .filter((gap) => !theirNew.some((one) => one.says === gap.says && one.seen === gap.seen));
  return { notes: { texts: Object.fromEntries(texts), gaps: [...known, ...theirNew, ...myNew] }, clashes };
}

export type ReportRefusal = 'NOTHING_OBSERVED' | 'NOBODY_PRESENT' | 'GAP_HALF_SAID';

/** Why a report cannot be sent to the team yet, all at once: who was there, what was observed (T9). */
export function reportRefusals(report: VisitReport): ReportRefusal[] {
  const refusals: ReportRefusal[] = [];
  if (report.attendees.length === 0) refusals.push('NOBODY_PRESENT');
  if (report.observations.length === 0) refusals.push('NOTHING_OBSERVED');
  if (report.gaps.some(({ says, seen }) => says === '' || seen === '')) refusals.push('GAP_HALF_SAID');
  return refusals;
}

/** The report that these notes make, in the order of the call. */
export function reportOf(
  plan: VisitPlan & { readonly startsAt: Date },
  notes: VisitNotes,
  photos: readonly VisitPhoto[],
  call: Pick<CallContent, 'criteria'>,
): VisitReport {
  const text = (field: string) => notes.texts[field]?.trim() ?? '';
  const looked = call.criteria.filter((one) => plan.criteria.includes(one.key));
  const observations: Observation[] = [
    ...looked.map(({ key, name }) => ({
      field: observedField(key),
      criterion: { fr: `${key}. ${name.fr}`, en: `${key}. ${name.en}` },
      said: text(observedField(key)),
    })),
    { field: otherField, criterion: null, said: text(otherField) },
  ];
  return {
    startsAt: plan.startsAt.toISOString(),
    places: plan.places,
    attendees: attendeesOf({
      mission: text('present-mission'),
      team: text('present-team'),
      others: text('present-others'),
    }),
    observations: observations.filter((one) => one.said !== ''),
    gaps: notes.gaps.filter((gap) => !isEmpty(gap)),
    photos,
  };
}

/** What anybody who holds the report computes again to check that it did not change. */
export function reportHash(report: VisitReport | FinalReport): string {
  return sha256(canonicalJson(report as unknown as Json));
}
