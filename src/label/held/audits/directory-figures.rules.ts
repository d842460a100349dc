// What an audit takes from the territory's directory when it opens.
import type { Said } from '#kit/base/i18n.ts';
import type { CountInDirectory, DirectoryFigure, DirectoryFigures } from '#kit/http/label-results.ts';
import type { AuditCopy, AuditFigure } from '../../model/audit-copy.rules.ts';
import {
  directoryIndicators,
  directoryPrefix,
  type FollowedCount,
  followedCount,
} from '../../model/definitions.rules.ts';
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
function sidesOf(
  { code, places, filedAs }: FollowedCount,
  filed: AuditFigure | null,
  countIn: CountInDirectory,
): Sides {
  const followed = countIn(code, places);
  if (filed === null || (filedAs && followed.isFrozen && followed.baseline?.definition)) return followed;
  return {
    baseline: null,
    present: (filedAs ? countIn(filedAs, places) : followed).present,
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
  // The whole directory's companies are added only for a target.
  const shown = new Set<string>(['company_jobs', 'companies']);
  for (const { key, unit, count } of indicators) {
    const [filed, given] = [figureIn(before, key), figureIn(after, key)];
    if (count === null || (given !== null && given.id !== filed?.id)) continue;
    const targets = after.commitments.flatMap(({ target }) => (target?.indicator === key ? target : []));
    const followed = followedCount(count, filed, targets);
    add(key, sidesOf(followed, filed, countIn), unit);
    if (filed === null || followed.filedAs) shown.add(followed.code);
  }
  for (const code of Object.keys(directoryIndicators)) {
    const key = directoryPrefix + code;
    const hasTarget = after.commitments.some((one) => one.target?.indicator === key);
    if (hasTarget) figures.set(key, { blank: '' });
    if (hasTarget || !shown.has(code)) add(key, countIn(code, []), { fr: '', en: '' });
  }
  return { ...after, baselines, figures: [...figures].map(([indicator, figure]) => ({ indicator, figure })) };
}
