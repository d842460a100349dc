// The programme's results on one day. The page, the PDF, the CSV and the JSON all show this.

import type { FactSheet } from '#funding/public.ts';
import { plainWords } from '#kit/base/text.ts';
import { hasEnded, hasSuccessor, succeededLabels } from '#label/public.ts';
import type { Network } from '#network/public.ts';
import type { StartedMission } from '#outreach/public.ts';
import { type AxesWording, type ProgrammeAxis, programmeAxes } from '#site/public.ts';
import type { Card, Figure, FigureKey } from '../core/figure.rules.ts';
import { isInForce, labelStatus } from '../core/label.rules.ts';
import { firstYearOf, inPeriod, type Period, programmePath } from '../core/period.rules.ts';
import { changeHeadlines, keptFigure } from '../core/progress.rules.ts';
import type { GovernanceStep } from './governance.rules.ts';
import { missionFigures } from './missions.rules.ts';
import { axisMoney, ledgerFigures } from './money.rules.ts';
import {
  elsewhereFigures,
  fictitiousLabels,
  rowsByTerritory,
  type TerritoryRecords,
  type TerritoryRow,
  territoryRows,
  totalFigures,
} from './territories.rules.ts';

interface Records extends TerritoryRecords {
  readonly wording: AxesWording;
  readonly sheets: readonly FactSheet[];
  readonly missions: readonly StartedMission[];
  readonly governance: GovernanceStep[];
}

export interface ProgrammeResults {
  readonly period: Period;
  readonly firstYear: number;
  readonly axes: readonly Card[];
  readonly outsideAxes: readonly Figure[];
  /** One for each territory, as pages show them. */
  readonly territories: readonly TerritoryRow[];
  /** One for each label, as files give them. */
  readonly labelRows: readonly TerritoryRow[];
  readonly elsewhere: readonly Figure[];
  readonly total: readonly Figure[];
  /** How many territories the total of jobs covers. */
  readonly covered: number;
  readonly governance: GovernanceStep[];
  /** For the map. */
  readonly network: Network;
  readonly isRehearsal: boolean;
  readonly hasOtherBooks: boolean;
}

/** Where only past labels are recorded, some may have outlived their term: the number in force is a minimum, or unknown. */
function labelFigures({ labels, period, starts }: Records): Figure[] {
  const given = labels.filter((one) => !one.isFictitious && labelStatus(one));
  const href = `/labels?au=${period.day}`;
  const inForce = given
    .map((label) => ({ label, start: starts.get(label.slug) }))
    .filter(({ label, start }) => isInForce(labelStatus(label)) && !hasSuccessor(start ?? {}, period.day))
    .sort((a, b) => (a.start?.since ?? '').localeCompare(b.start?.since ?? ''));
  const holders = [...Map.groupBy(inForce, ({ label, start }) => start?.territoryId ?? label.slug).values()];
  const latestKinds = holders.flatMap((own) => own.findLast(({ label }) => label.kind)?.label ?? []);
  const kinds = [...Map.groupBy(latestKinds, ({ kind = '' }) => plainWords(kind)).values()]
    .map((same) => ({
      kind: same[0]?.kind ?? '',
      kindEn: same.find((one) => one.kindEn)?.kindEn,
      count: same.length,
    }))
    .sort((a, b) => b.count - a.count || a.kind.localeCompare(b.kind));
  const held: Figure = { key: 'labelled', value: holders.length, href, kinds };
  const all: Figure = { key: 'labelsGiven', value: given.length, href };
  if (held.value === all.value) return [held];
  const succeeded = succeededLabels([...starts.values()], period.day);
  if (
    given.some((one) => !one.historical) ||
    given.every((one) => one.ended || isInForce(labelStatus(one)) || succeeded.has(one.slug))
  )
    return [held, all];
  return held.value === 0 ? [all, { ...held, value: null }] : [{ ...held, isFloor: true }, all];
}

/** The network counts today's directories only. A total that would add fictitious territories to real ones is left out. */
function networkFigures({ network, period, progress, starts }: Records): Figure[] {
  const { territories } = network;
  const kinds = new Set(territories.map((one) => one.member?.kind === 'example'));

  const table = `${inPeriod(programmePath, period)}#territoires`;
  if (!period.isCurrent && !kinds.has(true))
    return [{ key: 'champions', value: progress.champions, href: table }];
  if (kinds.size !== 1) return [];
  const totals = network.directoryTotals;
  // The network's pages leave out a territory whose label has ended.
  const hasFormer = territories.some(({ label }) => label && hasEnded(label));
  const about = { href: hasFormer ? table : '/reseau', isFictitious: kinds.has(true) };
  const champions: Figure = {
    ...about,
    key: 'champions',
    value: totals.champions.value,
    href: hasFormer ? table : '/reseau/champions',
  };
  if (!period.isCurrent) {
    // Only each territory's latest cohort is read, so one later cohort makes that year's total unknown.
    const hasLater = territories.some(({ figures }) => (figures.champions?.date ?? '') > period.day);
    return hasLater ? [] : [{ ...champions, href: table }];
  }
  if (territories.every((one) => one.label)) return [champions];
  return [
    {
      ...about,
      key: 'members',
      value: new Set(territories.map(({ key }) => starts.get(key)?.territoryId ?? key)).size,
    },
    {
      ...about,
      key: 'listedCompanies',
      value: totals.companies.value,
      isOnlyInFiles: !about.isFictitious || progress.counted.companies !== null,
    },
    champions,
  ];
}

/** With fictitious labels, the real commitments are counted on their own. */
function withFictitiousApart(records: Records, results: Figure[]): Figure[] {
  const fictitious = fictitiousLabels(records);
  if (fictitious.length === 0) return results;
  const { labels, commitments, period } = records;
  const href = `${inPeriod(programmePath, period)}#territoires`;
  const keptOf = (own: Records['labels']): Figure =>
    keptFigure(
      own.flatMap(({ slug }) => commitments.get(slug) ?? []),
      href,
    );
  const listed = new Set([
    ...fictitious.map(({ slug }) => slug),
    ...records.network.territories.map(({ key }) => key),
  ]);
  const held = labels.filter(
    (one) => one.isFictitious && listed.has(one.slug) && isInForce(labelStatus(one)),
  );
  return [
    keptOf(labels.filter((one) => !one.isFictitious && labelStatus(one))),
    { key: 'labelled', value: held.length, href, isFictitious: true },
    ...results.filter((one) => one.key !== 'commitmentsKept'),
    { ...keptOf(fictitious), isFictitious: true },
  ];
}

function axisFigures(axis: ProgrammeAxis, records: Records, total: readonly Figure[]): Figure[] {
  const { ledger, sheets, wording, period } = records;
  const sheet = sheets.find((one) => one.kind === 'envelope' && one.slug === wording[axis].sheet);
  const money = axisMoney(axis, ledger, sheet, period);
  if (axis === 'acceleration') return money;
  if (axis === 'attractiveness') {
    // Files gave the missions' figures before these two existed.
    const later = money.filter(({ key }) => key === 'saleCost' || key === 'saleLoss');
    return [
      ...money.filter((one) => !later.includes(one)),
      ...missionFigures(records.missions, ledger),
      ...later,
    ];
  }
  const keys: readonly FigureKey[] = [
    ...changeHeadlines(total),
    'jobsTotal',
    'companiesTotal',
    'jobsPresent',
    'companiesPresent',
    'commitmentsKept',
  ];
  const results = keys
    .flatMap((key) => total.filter((one) => one.key === key))
    .map((one) => ({ ...one, isOnlyInFiles: one.key.endsWith('Present') }));
  const figures = labelFigures(records).toSpliced(1, 0, ...withFictitiousApart(records, results));
  const { real = [], fictitious = [] } = Object.groupBy(figures, (one) =>
    one.isFictitious ? 'fictitious' : 'real',
  );
  return [...real, ...fictitious, ...networkFigures(records), ...money];
}

export function programmeResults(records: Records): ProgrammeResults {
  const { period, ledger, wording, starts } = records;
  const territories = territoryRows(records);
  const total = totalFigures(records, territories);
  return {
    period,
    firstYear: firstYearOf(
      [...[...starts.values()].map((one) => one.since), ...ledger.awards.map((one) => one.decision.day)],
      period,
    ),
    axes: programmeAxes.map((key) => ({
      key,
      name: wording[key].name,
      aim: wording[key].aim,
      figures: axisFigures(key, records, total),
    })),
    outsideAxes: ledgerFigures('other', ledger, period),
    territories: rowsByTerritory(records, territories),
    labelRows: territories,
    elsewhere: elsewhereFigures(records),
    total,
    covered: [...records.progress.territories.values()].filter((one) => one.jobs.present).length,
    governance: records.governance,
    network: records.network,
    isRehearsal: ledger.standing === 'rehearsal',
    hasOtherBooks: ledger.hasOtherBooks,
  };
}

export function allFigures({ axes, outsideAxes, total, labelRows }: ProgrammeResults): Figure[] {
  return [
    ...axes.flatMap((one) => one.figures),
    ...outsideAxes,
    ...total,
    ...labelRows.flatMap((one) => one.figures),
  ];
}
