// The table of territories. With « elsewhere », its money adds up to the ledger's.

import { type Award, type Position, sumAmounts } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { LabelRow, LabelStart, PlanOutcome, PublicCommitment } from '#label/public.ts';
import { hasSuccessor } from '#label/public.ts';
import type { Network, NetworkProgress } from '#network/public.ts';
import { changeYears, contributedFigures, nationalFigures } from '../core/declared.rules.ts';
import { amountFigures, type Figure, fictitiousIf, knownFigure } from '../core/figure.rules.ts';
import { isInForce, type LabelStatus, labelStatus, mayPredateLedger } from '../core/label.rules.ts';
import { awardsPath, inPeriod, labelResultsPath, type Period, programmePath } from '../core/period.rules.ts';
import {
  championsFigure,
  indicatorFigures,
  keptFigure,
  levelFigure,
  planFigures,
  splitFigures,
} from '../core/progress.rules.ts';
import { fictitiousFigures } from './fictitious.rules.ts';

export interface TerritoryRecords {
  readonly period: Period;
  readonly labels: readonly LabelRow[];
  /** By label's slug, oldest first. */
  readonly starts: ReadonlyMap<string, LabelStart>;
  readonly network: Network;
  readonly progress: NetworkProgress;
  readonly commitments: ReadonlyMap<string, readonly PublicCommitment[]>;
  /** By label's slug: those in force whose team publishes its progress. */
  readonly plans: ReadonlyMap<string, PlanOutcome>;
  readonly ledger: Position & {
    readonly byLabel: ReadonlyMap<string | null, readonly Award[]>;
    readonly awaiting?: ReadonlySet<string>;
    readonly mergers?: ReadonlyMap<string | null, readonly string[]>;
  };
}

export interface TerritoryRow {
  readonly key: string;
  readonly territoryId: string | null;
  /** For a territory that had several labels. */
  readonly labelYears?: readonly string[];
  readonly name: Said;
  readonly label: LabelStatus | null;
  readonly href: string | null;
  readonly figures: readonly Figure[];
}

type Territory = Network['territories'][number];

function moneyOf(
  { ledger, period }: TerritoryRecords,
  awards: readonly Award[] | null,
  query: Record<string, string>,
): Figure[] {
  return amountFigures(awards && ledger.envelopes.length > 0 ? sumAmounts(awards) : null, {
    href: inPeriod(awardsPath, period, query),
    isFictitious: ledger.standing === 'rehearsal',
  });
}

/** None until a territory publishes its plan's progress. */
function plansOf({ plans }: TerritoryRecords, slugs: readonly string[]): Figure[] {
  return plans.size === 0 ? [] : planFigures(slugs.flatMap((slug) => plans.get(slug) ?? []));
}

function labelRow(
  records: TerritoryRecords,
  label: LabelRow,
  territory: Territory | undefined,
): TerritoryRow {
  const { period, ledger, commitments } = records;
  const { slug } = label;
  const progress = records.progress.territories.get(slug);
  const path = labelResultsPath(slug);
  const href = inPeriod(path, period);
  const status = labelStatus(label);
  const measured = [
    ...indicatorFigures('jobs', progress?.jobs, `${href}#indicateurs`, period.day),
    ...splitFigures(
      progress?.jobs.split,
      (part) => `${inPeriod(path, period, { part: part ?? 'all' })}#ecarts`,
    ),
    ...indicatorFigures('companies', progress?.companies, `${href}#indicateurs`, period.day),
  ];
  return {
    key: slug,
    territoryId: records.starts.get(slug)?.territoryId ?? null,
    name: progress?.name ? { fr: progress.name, en: progress.name } : (territory?.name ?? label.title),
    label: status && { ...status, since: records.starts.get(slug)?.since ?? status.since },
    href,
    figures: fictitiousIf(label.isFictitious, [
      ...(progress || isInForce(status) ? measured : []),
      keptFigure(commitments.get(slug) ?? [], `${href}#engagements`),
      championsFigure(progress?.champions, progress?.url ?? null, period.day),
      ...moneyOf(
        records,
        ledger.byLabel.get(slug) ?? (mayPredateLedger(label) || ledger.awaiting?.has(slug) ? null : []),
        { label: slug },
      ),
      ...contributedFigures(progress, `${href}#indicateurs`),
      ...plansOf(records, [slug]),
    ]),
  };
}

/** Without a label, it has no baseline, no commitment and no award. */
function memberRow({ period, progress, network }: TerritoryRecords, key: string): TerritoryRow {
  const own = progress.territories.get(key);
  const territory = network.territories.find((one) => one.key === key);
  const { member, name = { fr: own?.name ?? '', en: own?.name ?? '' } } = territory ?? {};
  const { jobs, champions } = territory?.directoryFigures ?? {};
  const href = `${inPeriod('/reseau', period)}#liste`;
  const url = member?.url ?? null;
  const figures: Figure[] = [
    {
      key: 'listedJobs',
      value: jobs?.value ?? null,
      isFloor: Boolean(jobs?.inBrackets),
      date: jobs?.figureYears ? String(jobs.figureYears.last) : null,
      href,
    },
    championsFigure(own ? own.champions : champions, url, period.day),
    ...(territory && !own ? fictitiousFigures(territory, href) : []),
    ...contributedFigures(own, href),
  ];
  const isFictitious = member?.kind === 'example';
  return {
    key,
    name,
    label: null,
    territoryId: member?.territoryId ?? null,
    href: url,
    figures: figures.map((one) => ({ ...one, isFictitious })),
  };
}

const collator = new Intl.Collator('fr', { numeric: true });

/** Labels in force, then any other that has a directory, an award or a commitment, then the network's members without a label. */
export function territoryRows(records: TerritoryRecords): TerritoryRow[] {
  const { network, ledger, commitments } = records;
  const territories = new Map(network.territories.map((one) => [one.key, one]));
  const isShown = (label: LabelRow): boolean =>
    territories.has(label.slug) ||
    records.progress.territories.has(label.slug) ||
    ledger.byLabel.has(label.slug) ||
    records.plans.has(label.slug) ||
    (!label.isFictitious && labelStatus(label) !== null && Boolean(commitments.get(label.slug)?.length));
  const labelled = records.labels
    .filter(isShown)
    .map((label) => labelRow(records, label, territories.get(label.slug)))
    .sort(
      (a, b) =>
        Number(isInForce(b.label)) - Number(isInForce(a.label)) || collator.compare(a.name.fr, b.name.fr),
    );
  const slugs = new Set(labelled.map((one) => one.key));
  const others = [
    ...network.territories
      .filter(
        (one) => !one.label && one.member?.kind === 'example' && !records.progress.territories.has(one.key),
      )
      .map((one) => one.key),
    ...[...records.progress.territories.keys()].filter((key) => !slugs.has(key)),
  ];
  return [
    ...labelled,
    ...others.map((key) => memberRow(records, key)).sort((a, b) => collator.compare(a.name.fr, b.name.fr)),
  ];
}

function hasDirectory({ figures }: TerritoryRow): boolean {
  return figures.some(({ key }) => key === 'jobsCounted' || key === 'jobsDeclared');
}

/** By territory. The rows of a predecessor that no longer has figures follow those of the territory it merged into. */
function groupRows({ ledger }: TerritoryRecords, rows: readonly TerritoryRow[]): Map<string, TerritoryRow[]> {
  const groups = Map.groupBy(rows, (row) => row.territoryId ?? row.key);
  for (const [id, own] of groups) {
    const successor = ledger.mergers?.get(id)?.findLast((next) => groups.get(next)?.some((row) => row.label));
    if (!successor || own.some(hasDirectory)) continue;
    groups.get(successor)?.push(...own);
    groups.delete(id);
  }
  return groups;
}

/** For pages: the row of the label that has the territory's figures, with the money and the commitments of all its labels. */
export function rowsByTerritory(records: TerritoryRecords, rows: readonly TerritoryRow[]): TerritoryRow[] {
  const { labels, starts, ledger, commitments } = records;
  const given = new Set(labels.filter(labelStatus).map((one) => one.slug));
  const labelsOf = Map.groupBy(
    [...starts.values()].filter((one) => given.has(one.slug)),
    (one) => one.territoryId ?? one.slug,
  );
  return [...groupRows(records, rows)].flatMap(([id, own]): TerritoryRow[] => {
    const [main = own[0], ...otherDirectories] = own.filter(hasDirectory);
    const all = labelsOf.get(id) ?? [];
    if (!main || all.length + own.length <= 2) return own;
    const slugs = own.filter((row) => !otherDirectories.includes(row)).map((row) => row.key);
    const awards = slugs.flatMap((slug) => ledger.byLabel.get(slug) ?? []);
    const added = [
      keptFigure(
        slugs.flatMap((slug) => commitments.get(slug) ?? []),
        `${main.href}#engagements`,
      ),
      ...(awards.length > 0 ? moneyOf(records, awards, { territoire: main.key }) : []),
    ];
    const figures = [...main.figures.filter((one) => !added.some(({ key }) => key === one.key)), ...added];
    return [
      { ...main, figures, labelYears: all.flatMap((one) => one.since?.slice(0, 4) ?? []) },
      ...otherDirectories,
    ];
  });
}

export function elsewhereFigures(records: TerritoryRecords): Figure[] {
  return moneyOf(records, records.ledger.byLabel.get(null) ?? [], { ailleurs: 'oui' });
}

/** Those that the results count on that day. No real directory is counted beside them. */
export function fictitiousLabels({ labels, progress }: TerritoryRecords): LabelRow[] {
  return labels.filter((one) => one.isFictitious && progress.territories.has(one.slug));
}

export function totalFigures(records: TerritoryRecords, rows: readonly TerritoryRow[]): Figure[] {
  const { period, ledger, commitments } = records;
  const { jobs, companies } = records.progress;
  const href = `${inPeriod(programmePath, period)}#territoires`;
  const isFictitious = fictitiousLabels(records).length > 0;
  const years = changeYears([...records.progress.territories.values()].filter((one) => one.jobs.split));
  const measured = [
    {
      ...levelFigure('jobsBaseline', jobs.before, href),
      isRestated: rows.some((row) => knownFigure(row.figures, 'jobsBaseline')?.isRestated),
    },
    levelFigure('jobsPresent', jobs.isMeasured ? jobs.after : null, href),
    ...splitFigures(jobs, () => href).map((one) => (one.years ? { ...one, years } : one)),
    levelFigure('companiesPresent', companies.after, href),
    keptFigure(
      rows.flatMap((row) => commitments.get(row.key) ?? []),
      href,
    ),
  ];
  const national = nationalFigures(
    records.progress,
    rows.flatMap(({ key, label }) =>
      label?.state === 'ended' && !hasSuccessor(records.starts.get(key) ?? {}, period.day) ? key : [],
    ),
    href,
  );
  return [
    ...fictitiousIf(isFictitious, measured),
    ...moneyOf(records, ledger.awards, {}),
    ...fictitiousIf(isFictitious, national),
    ...plansOf(records, [...records.plans.keys()]),
  ];
}
