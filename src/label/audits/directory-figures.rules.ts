// What an audit takes from the territory's directory when it opens.
import type { Said } from '#kit/base/i18n.ts';
import type { CountInDirectory, DirectoryFigure, DirectoryFigures } from '#kit/http/label-results.ts';
import type { AuditCopy, AuditFigure } from '../model/audit-copy.rules.ts';
import {
  type Count,
  countDefinitions,
  countedPlaces,
  definitionOf,
  directoryIndicators,
  directoryPrefix,
  followedDefinitions,
} from '../model/definitions.rules.ts';
import { type AuditIndicator, figureIn } from './figures.rules.ts';

type Sides = Pick<DirectoryFigures, 'baseline' | 'present'>;

function auditFigure(
  { definition, isPartial, ...figure }: DirectoryFigure,
  side: keyof Sides,
  unit: Said,
): AuditFigure {
  return {
    ...figure,
    ...(definition && { definition }),
    id: `directory/${side}`,
    precision: isPartial || figure.hasBrackets ? 'more_than' : 'exact',
    text: null,
    unit,
    mark: 'S',
  };
}

/** Without a baseline of the directory's, the filed figure is the baseline. */
function sidesOf(count: Count, filed: AuditFigure | null, countIn: CountInDirectory): Sides {
  const isCounted = filed !== null && definitionOf(filed, count) === countDefinitions[count];
  const places = isCounted ? countedPlaces(filed) : [];
  const followed = countIn(followedDefinitions[count], places);
  if (filed === null || (isCounted && followed.isFrozen && followed.baseline?.definition)) return followed;
  return {
    baseline: null,
    present: (isCounted ? countIn(countDefinitions[count], places) : followed).present,
  };
}

/** Today's copy with the directory's figures, except where the team has given a new one since the label. */
export function withDirectoryFigures(
  after: AuditCopy,
  before: AuditCopy | null,
  indicators: readonly AuditIndicator[],
  countIn: CountInDirectory,
): AuditCopy {
  const figures = new Map(after.figures.map((one) => [one.indicator, one.figure]));
  const baselines: { indicator: string; figure: AuditFigure }[] = [];
  const add = (indicator: string, { baseline, present }: Sides, unit: Said): void => {
    if (present) figures.set(indicator, { given: auditFigure(present, 'present', unit) });
    if (present && baseline) baselines.push({ indicator, figure: auditFigure(baseline, 'baseline', unit) });
  };
  const shown = new Set<string>();
  for (const { key, unit, count } of indicators) {
    const [filed, given] = [figureIn(before, key), figureIn(after, key)];
    if (count === null || (given !== null && given.id !== filed?.id)) continue;
    const sides = sidesOf(count, filed, countIn);
    add(key, sides, unit);
    if (filed === null || definitionOf(filed, count) === countDefinitions[count])
      shown.add(followedDefinitions[count]);
  }
  for (const code of Object.keys(directoryIndicators)) {
    const key = directoryPrefix + code;
    const hasTarget = after.commitments.some((one) => one.target?.indicator === key);
    if (hasTarget) figures.set(key, { blank: '' });
    if (hasTarget || !shown.has(code)) add(key, countIn(code, []), { fr: '', en: '' });
  }
  return { ...after, baselines, figures: [...figures].map(([indicator, figure]) => ({ indicator, figure })) };
}
