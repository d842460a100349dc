// The table of territories. With « elsewhere », its money adds up to the ledger's.

import { type Award, type Position, sumAmounts } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { LabelRow, PublicCommitment } from '#label/public.ts';
import type { Network, NetworkProgress } from '#network/public.ts';
import { amountFigures, type Figure, knownFigure } from '../core/figure.rules.ts';
import { isInForce, type LabelStatus, labelStatus, mayPredateLedger } from '../core/label.rules.ts';
import { awardsPath, inPeriod, labelResultsPath, type Period, programmePath } from '../core/period.rules.ts';
import {
  championsFigure,
  indicatorFigures,
  keptFigure,
  levelFigure,
  splitFigures,
} from '../core/progress.rules.ts';
import { fictitiousFigures } from './fictitious.rules.ts';

export interface TerritoryRecords {
  readonly period: Period;
  readonly labels: readonly LabelRow[];
  /** By label, the day of its first decision. */
  readonly starts: ReadonlyMap<string, string | null>;
  readonly network: Network;
  readonly progress: NetworkProgress;
  readonly commitments: ReadonlyMap<string, readonly PublicCommitment[]>;
  readonly ledger: Position & { readonly byLabel: ReadonlyMap<string | null, readonly Award[]> };
}

export interface TerritoryRow {
  readonly key: string;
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
    ...indicatorFigures('jobs', progress?.jobs, `${href}#indicateurs`),
    ...splitFigures(
      progress?.jobs.split,
      (part) => `${inPeriod(path, period, { part: part ?? 'all' })}#ecarts`,
    ),
    ...indicatorFigures('companies', progress?.companies, `${href}#indicateurs`),
  ];
  return {
    key: slug,
    name: territory?.name ?? label.title,
    label: status && { ...status, since: records.starts.get(slug) ?? status.since },
    href,
    figures: [
      ...(progress || isInForce(status) ? measured : []),
      keptFigure(commitments.get(slug) ?? [], `${href}#engagements`),
      championsFigure(territory?.figures.champions, territory?.member?.url ?? null, period.day),
      ...moneyOf(records, ledger.byLabel.get(slug) ?? (mayPredateLedger(label) ? null : []), { label: slug }),
    ],
  };
}

/** Without a label, it has no baseline, no commitment and no award. */
function memberRow(territory: Territory, period: Period): TerritoryRow {
  const { key, name, member } = territory;
  const { jobs, champions } = territory.directoryFigures;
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
    championsFigure(champions, url, period.day),
    ...fictitiousFigures(territory, href),
  ];
  const isFictitious = member?.kind === 'example';
  return { key, name, label: null, href: url, figures: figures.map((one) => ({ ...one, isFictitious })) };
}

const collator = new Intl.Collator('fr', { numeric: true });

/** Labels in force, then any other that has a directory, an award or a commitment, then the network's members without a label. */
export function territoryRows(records: TerritoryRecords): TerritoryRow[] {
  const { network, ledger, commitments, period } = records;
  const territories = new Map(network.territories.map((one) => [one.key, one]));
  const isShown = (label: LabelRow): boolean =>
    territories.has(label.slug) ||
    ledger.byLabel.has(label.slug) ||
    (labelStatus(label) !== null && Boolean(commitments.get(label.slug)?.length));
  const labelled = records.labels
    .filter(isShown)
    .map((label) => labelRow(records, label, territories.get(label.slug)))
    .sort(
      (a, b) =>
        Number(isInForce(b.label)) - Number(isInForce(a.label)) || collator.compare(a.name.fr, b.name.fr),
    );
  return [
    ...labelled,
    ...network.territories.filter((one) => !one.label).map((one) => memberRow(one, period)),
  ];
}

export function elsewhereFigures(records: TerritoryRecords): Figure[] {
  return moneyOf(records, records.ledger.byLabel.get(null) ?? [], { ailleurs: 'oui' });
}

export function totalFigures(records: TerritoryRecords, rows: readonly TerritoryRow[]): Figure[] {
  const { period, ledger, commitments } = records;
  const { jobs, companies } = records.progress;
  const href = `${inPeriod(programmePath, period)}#territoires`;
  return [
    {
      ...levelFigure('jobsBaseline', jobs.before, href),
      isRestated: rows.some((row) => knownFigure(row.figures, 'jobsBaseline')?.isRestated),
    },
    levelFigure('jobsPresent', jobs.isMeasured ? jobs.after : null, href),
    ...splitFigures(jobs, () => href),
    levelFigure('companiesPresent', companies.after, href),
    keptFigure(
      rows.flatMap((row) => commitments.get(row.key) ?? []),
      href,
    ),
    ...moneyOf(records, ledger.awards, {}),
  ];
}
