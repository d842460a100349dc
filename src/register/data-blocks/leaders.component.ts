// The landscape in short, and the companies that lead it, as the public sees them.
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { championSlugs, leadingFirst, readLandscape } from '../charts/landscape.queries.ts';
import { isSupport } from '../charts/landscape.rules.ts';
import { bandColours, landscapeTitle } from '../charts/posters/landscape.component.tsx';
import type { ActorName } from '../core/actor.rules.ts';
import { isClosedOn } from '../core/closure.rules.ts';
import { listedRows } from '../core/listed.queries.ts';
import { publicReader } from '../core/visibility.queries.ts';
import { measureTerritory } from '../figures/measure.queries.ts';
import { perimeterName } from '../figures/territory-totals.rules.ts';
import { type FindingNote, inBoth } from '../finding-model/finding.rules.ts';
import { localActors } from '../model/local-filter.rules.ts';
import { localRows } from '../places/local-rows.queries.ts';
import { sortableFigures } from '../search/figure-filters.queries.ts';
import { blockWords } from './messages.ts';

export interface Leaders {
  /** Of the landscape. */
  readonly title: Said;
  readonly note: FindingNote;
  readonly bands: readonly {
    readonly label: Said;
    readonly count: number;
    readonly colour: string;
    readonly first: readonly ActorName[];
    readonly boxes: readonly { readonly label: Said; readonly count: number }[];
  }[];
  readonly hasChampions: boolean;
  /** The active champions, or else the best-funded companies, by public funds raised and then by headcount. */
  readonly companies: readonly string[];
}

const [namesInBand, fundedMax] = [3, 10];

export async function readLeaders(reader: Ctx): Promise<Leaders> {
  const ctx = publicReader(reader);
  const day = civilDay(ctx.now());
  const champions = await championSlugs(ctx);
  const landscape = await readLandscape(ctx, localActors);
  const { raised } = await sortableFigures(ctx);
  const [selected, local] = [new Set(champions), new Set((await localRows(ctx)).map((row) => row.slug))];
  const rows = (await listedRows(ctx)).filter(
    ({ slug, activeUntil }) => (selected.has(slug) || local.has(slug)) && !isClosedOn(activeUntil, day),
  );
  const ranked = await leadingFirst(ctx, rows, champions, day);
  const companies =
    selected.size > 0
      ? ranked.filter((row) => selected.has(row.slug))
      : ranked.filter((row) => !isSupport(row.kind) && raised.get(row.rank)).slice(0, fundedMax);
  const perimeter = perimeterName((await measureTerritory(ctx, day)).perimeter);
  return {
    title: inBoth((lang) => landscapeTitle(landscape, lang)),
    note: { definition: blockWords.organisationsDefinition, perimeter, source: blockWords.directory, day },
    bands: landscape.bands.map(({ key, label, count, boxes }) => {
      const held = new Set(boxes.flatMap((box) => box.rows.map((row) => row.slug)));
      const first = ranked.filter((row) => held.has(row.slug)).slice(0, namesInBand);
      return { label, count, colour: bandColours[key], first, boxes };
    }),
    hasChampions: selected.size > 0,
    companies: companies.map((row) => row.slug),
  };
}
