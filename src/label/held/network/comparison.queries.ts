import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { copyBefore } from '../audits/queries.ts';
import { readFollowUp } from '../follow-up/queries.ts';
import { type ComparedCell, type Unlike, unlikeness } from './compare-territories.rules.ts';
import type { NetworkRow } from './labels.queries.ts';

/** One thing that is counted, territory by territory, and why the numbers cannot be read against each other. */
export interface ComparedRow {
  readonly what: 'population' | 'communes' | 'promised' | 'kept' | 'late' | { readonly figure: Said };
  readonly cells: readonly ComparedCell[];
  readonly unlike: readonly Unlike[];
}

/**
 * What the labels' files count, with one cell for each entry of `network`; those of a territory without a label are unknown. The figures
 * of a file are for those who examine it, so the public is not told which ones a territory chose.
 */
export async function compareLabels(
  ctx: Ctx,
  network: readonly (NetworkRow | null)[],
  reader: 'examiner' | 'public',
): Promise<ComparedRow[]> {
  const sides: Side[] = [];
  for (const row of network) {
    const candidature = row && (await findCandidature(ctx, row.slug));
    sides.push(row && candidature ? await sideOf(ctx, row, candidature, reader) : withoutLabel);
  }
  const keys = [...new Set(sides.flatMap((one) => [...one.figures.keys()]))];
  const rows = [
    ...(['population', 'communes', 'promised', 'kept', 'late'] as const).map((what) => ({
      what,
      cells: sides.map((one) => one[what]),
    })),
    ...keys.map((key) => ({
      what: { figure: sides.find((one) => one.names.has(key))?.names.get(key) ?? { fr: key, en: key } },
      cells: sides.map((one) => one.figures.get(key) ?? { ...one.promised, value: null }),
    })),
  ];
  return rows.map((row) => ({ ...row, unlike: unlikeness(row.cells) }));
}

type Counted = Readonly<Record<'population' | 'communes' | 'promised' | 'kept' | 'late', ComparedCell>>;
type Side = Counted & {
  readonly figures: ReadonlyMap<string, ComparedCell>;
  readonly names: ReadonlyMap<string, Said>;
};

const unknown: ComparedCell = { value: null, unit: '', perimeter: 'label', asOf: null, edition: null };
const withoutLabel: Side = {
  ...{ population: unknown, communes: unknown, promised: unknown, kept: unknown, late: unknown },
  figures: new Map(),
  names: new Map(),
};

async function sideOf(
  ctx: Ctx,
  { epci }: NetworkRow,
  candidature: Candidature,
  reader: 'examiner' | 'public',
): Promise<Side> {
  const { id, call } = candidature;
  const followed = await readFollowUp(ctx, id);
  const edition = `${call.slug} ${call.version}`;
  const place = { unit: '', perimeter: 'epci', asOf: null, edition: null };
  const label = { unit: '', perimeter: 'label', asOf: civilDay(ctx.now()), edition };
  // Without a published commitment, none is known: that is not « none was kept ».
  const count = (standing?: string) =>
    followed.length === 0
      ? null
      : followed.filter((one) => standing === undefined || one.standing === standing).length;
  return {
    population: { ...place, value: epci?.population ?? null },
    communes: { ...place, value: epci?.communes ?? null },
    promised: { ...label, value: count() },
    kept: { ...label, value: count('kept') },
    late: { ...label, value: count('late') },
    figures: reader === 'examiner' ? await filedFigures(ctx, candidature, edition) : new Map(),
    names: new Map(call.content.indicators.map((one) => [one.key, one.name])),
  };
}

/** The figures of the version filed when the label was given. Two counts are alike under one code, as in an audit, and so are two figures typed for the carrier itself. */
async function filedFigures(
  ctx: Ctx,
  { id, carrier }: Candidature,
  edition: string,
): Promise<ReadonlyMap<string, ComparedCell>> {
  const copy = await copyBefore(ctx, id);
  return new Map(
    (copy?.figures ?? []).flatMap(({ indicator, figure }) => {
      if (!('given' in figure)) return [];
      const { value, unit, perimeter, definition, asOf } = figure.given;
      const own = definition ?? (perimeter.fr === carrier ? 'carrier' : perimeter.fr);
      return [[indicator, { value, unit: unit.fr, perimeter: own, asOf, edition }] as const];
    }),
  );
}
