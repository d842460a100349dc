// An audit's figures: baseline, present value and target, compared by definition and unit.
import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { type Verdict, verdictOn } from '#register/public.ts';
import type { AuditCopy, AuditFigure, AuditMeasure } from '../../model/audit-copy.rules.ts';
import {
  type Count,
  definitionOf,
  directoryIndicators,
  directoryPrefix,
  givenFigure,
} from '../../model/definitions.rules.ts';

/** `apart`: both are known and cannot be subtracted, for these reasons. */
export type FigureChange =
  | { readonly kind: 'given' | 'gone' | 'unknown' | 'reworded' }
  | { readonly kind: 'not_measured'; readonly since: PartialDate | null }
  | { readonly kind: 'changed'; readonly by: number }
  | { readonly kind: 'apart'; readonly why: readonly ('UNIT' | 'PERIMETER' | 'DEFINITION')[] };

export interface AuditIndicator {
  readonly key: string;
  readonly name: Said;
  readonly unit: Said;
  /** What the directory counts for it. */
  readonly count: Count | null;
}

interface ComparedTarget extends Verdict {
  readonly value: number;
  readonly due: PartialDate | null;
}

export interface ComparedFigure {
  readonly indicator: string;
  readonly name: Said;
  readonly before: AuditFigure | null;
  readonly after: AuditFigure | null;
  /** The dossier's figure, where the baseline is another. */
  readonly filed: AuditFigure | null;
  readonly change: FigureChange;
  /** Why a person declared the two comparable. */
  readonly reason: string | null;
  readonly targets: readonly ComparedTarget[];
}

export function figureIn(copy: AuditCopy | null, key: string): AuditFigure | null {
  return givenFigure(copy?.figures.find((one) => one.indicator === key)?.figure);
}

function isAlike(first: Said, second: Said): boolean {
  const key = ({ fr }: Said): string => plainWords(fr) + fr.replace(/[^\p{Sc}%‰²³]/gu, '');
  return key(first) === key(second);
}

/** Two counts are comparable under one code. A typed figure has none: it needs the other's perimeter, or a declaration. */
export function changeOf(
  before: AuditFigure | null,
  after: AuditFigure | null,
  count: Count | null,
  isDeclared = false,
): FigureChange {
  if (before === null || after === null)
    return { kind: before !== null ? 'gone' : after !== null ? 'given' : 'unknown' };
  if (before.id === after.id) return { kind: 'not_measured', since: before.asOf };
  const [first, second] = [definitionOf(before, count), definitionOf(after, count)];
  const areCounts = first !== null && second !== null;
  if (areCounts && first !== second) return { kind: 'apart', why: ['DEFINITION'] };
  const why = [
    ...(isAlike(before.unit, after.unit) ? [] : (['UNIT'] as const)),
    ...(areCounts || isAlike(before.perimeter, after.perimeter) ? [] : (['PERIMETER'] as const)),
  ];
  if (why.length > 0 && !isDeclared) return { kind: 'apart', why };
  if (before.value === null || after.value === null) return { kind: 'reworded' };
  if (before.value === after.value && (after.asOf ?? '') <= (before.asOf ?? ''))
    return { kind: 'not_measured', since: after.asOf };
  return { kind: 'changed', by: Number((after.value - before.value).toFixed(6)) };
}

function auditVerdict(
  target: number,
  { before, after, change }: Pick<ComparedFigure, 'before' | 'after' | 'change'>,
): Verdict {
  const [first, last] = [before, change.kind === 'changed' ? after : null].map(
    (one) => one && { value: one.value, isFloor: one.hasBrackets ?? one.precision === 'more_than' },
  );
  // Only a figure that the directory counted says whether it has brackets.
  return verdictOn(target, first, last, { mayBeMaximum: after?.hasBrackets === undefined });
}

const directoryNames = new Map(
  Object.entries(directoryIndicators).map(([code, name]) => [directoryPrefix + code, name]),
);

/** Each indicator of either copy, once, in the order of the later one. A figure left blank is unknown, never zero. */
export function compareFigures(
  filedCopy: AuditCopy | null,
  copy: AuditCopy,
  indicators: readonly AuditIndicator[] = [],
  measures: readonly AuditMeasure[] = [],
): ComparedFigure[] {
  const keys = [...copy.figures, ...(filedCopy?.figures ?? [])].map((one) => one.indicator);
  return [...new Set(keys)].map((key) => {
    const asked = indicators.find((one) => one.key === key);
    const { figure = null, reason = null } = measures.findLast((one) => one.indicator === key) ?? {};
    const filed = figureIn(filedCopy, key);
    const before = copy.baselines?.find((one) => one.indicator === key)?.figure ?? filed;
    const after = figure ?? figureIn(copy, key);
    const sides = { before, after, change: changeOf(before, after, asked?.count ?? null, reason !== null) };
    return {
      ...sides,
      indicator: key,
      name: asked?.name ?? directoryNames.get(key) ?? { fr: key, en: key },
      filed: filed?.value === before?.value ? null : filed,
      reason,
      targets: copy.commitments.flatMap(({ target, due }) =>
        target?.indicator === key ? { value: target.value, due, ...auditVerdict(target.value, sides) } : [],
      ),
    };
  });
}
