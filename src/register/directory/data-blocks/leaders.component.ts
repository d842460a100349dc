// The landscape in short, and the companies that lead it, as the public sees them.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import {
  bestFunded,
  championSlugs,
  type Landscape,
  leadingFirst,
  readLandscape,
} from '#register/observatory/charts/landscape.queries.ts';
import { type Group, groupNames } from '#register/observatory/charts/landscape.rules.ts';
import { landscapeWords } from '#register/observatory/charts/messages.ts';
import { bandColours, landscapeTitle } from '#register/observatory/charts/posters/landscape.component.tsx';
import type { FindingNote } from '#register/observatory/findings/model/finding.rules.ts';
import { blockWords } from './messages.ts';

interface Row {
  readonly label: Said;
  readonly count: number;
  readonly colour?: string;
  readonly names: readonly ActorName[];
}

export interface Leaders {
  /** Of the landscape, in French. */
  readonly title: string;
  readonly note: FindingNote;
  readonly hasLayers: boolean;
  /** What must be read with the rows, in French. It may be blank. */
  readonly remark: string;
  /** Each organisation counts in one. Their names are the leading ones. */
  readonly rows: readonly Row[];
  /** The count of each of the landscape's boxes, in French. */
  readonly boxes: readonly string[];
  readonly hasChampions: boolean;
  /** The active champions, or else the best-funded companies, by public funds raised and then by headcount. */
  readonly companies: readonly string[];
}

const namesInRow = 3;
const sectorsMax = 4;

function merged(label: Said, boxes: readonly Group<ActorName>[]): Row {
  return {
    label,
    count: boxes.reduce((sum, box) => sum + box.count, 0),
    names: boxes.flatMap((box) => box.rows),
  };
}

/** A row for each band. Where companies have no layers, their largest sectors take one each. */
function rowsOf({ bands }: Landscape, hasLayers: boolean): Row[] {
  return bands.flatMap(({ key, label, boxes }) => {
    if (hasLayers || key === 'support') return { ...merged(label, boxes), colour: bandColours[key] };
    const rest = boxes.slice(sectorsMax);
    const sectors = boxes.slice(0, sectorsMax).map((box) => merged(box.label, [box]));
    return rest.length > 0 ? [...sectors, merged(groupNames.others, rest)] : sectors;
  });
}

function titleOf(landscape: Landscape, hasLayers: boolean): string {
  const [band] = landscape.bands;
  const [largest, next] = band?.boxes ?? [];
  if (hasLayers || band?.key === 'support' || !largest || !next) return landscapeTitle(landscape, 'fr');
  return `${counted(landscape.total, 'fr', 'organisation')}, dont ${largest.count} dans le secteur «\u00a0${largest.label.fr}\u00a0»`;
}

/** `ranked` are all the active organisations, the leading ones first. */
export async function readRanking(
  reader: Ctx,
): Promise<Pick<Leaders, 'hasChampions' | 'companies'> & { ranked: ActorName[]; perimeter: Said }> {
  const ctx = publicReader(reader);
  const day = civilDay(ctx.now());
  const champions = await championSlugs(ctx);
  const [selected, local] = [new Set(champions), new Set((await localRows(ctx)).map((row) => row.slug))];
  const rows = (await listedRows(ctx)).filter(
    ({ slug, activeUntil }) => (selected.has(slug) || local.has(slug)) && !isClosedOn(activeUntil, day),
  );
  const ranked = await leadingFirst(ctx, rows, champions, day);
  const companies =
    selected.size > 0 ? ranked.filter((row) => selected.has(row.slug)) : await bestFunded(ctx, ranked, day);
  const perimeter = perimeterName((await measureTerritory(ctx, day)).perimeter);
  return { ranked, perimeter, hasChampions: selected.size > 0, companies: companies.map((row) => row.slug) };
}

export async function readLeaders(reader: Ctx): Promise<Leaders> {
  const ctx = publicReader(reader);
  const day = civilDay(ctx.now());
  const landscape = await readLandscape(ctx, localActors);
  const { ranked, perimeter, hasChampions, companies } = await readRanking(ctx);
  const hasLayers = landscape.bands.some(({ key }) => key !== 'support' && key !== unknownValue);
  return {
    title: titleOf(landscape, hasLayers),
    note: { definition: blockWords.organisationsDefinition, perimeter, source: blockWords.directory, day },
    hasLayers,
    remark: [landscape.hasClosed && landscapeWords.withClosed.fr, !hasLayers && landscapeWords.once.fr]
      .filter(Boolean)
      .join(' '),
    rows: rowsOf(landscape, hasLayers).map((row) => {
      const held = new Set(row.names.map(({ slug }) => slug));
      return { ...row, names: ranked.filter(({ slug }) => held.has(slug)).slice(0, namesInRow) };
    }),
    boxes: landscape.bands.map(
      ({ label, boxes }) =>
        `${label.fr}\u00a0: ${boxes.map((box) => `${box.label.fr} (${box.count})`).join(', ')}`,
    ),
    hasChampions,
    companies,
  };
}
