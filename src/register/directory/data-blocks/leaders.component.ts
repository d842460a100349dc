// The companies that lead the territory, as the public sees them.
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import { bestFunded, championSlugs, leadingFirst } from '#register/observatory/charts/landscape.queries.ts';

interface Leaders {
  readonly hasChampions: boolean;
  /** The active champions, or else the best-funded companies, by public funds raised and then by headcount. */
  readonly companies: readonly string[];
}

/** `ranked` are all the active organisations, the leading ones first. */
export async function readRanking(reader: Ctx): Promise<Leaders & { ranked: ActorName[]; perimeter: Said }> {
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
