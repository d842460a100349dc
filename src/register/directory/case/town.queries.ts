import { memoize } from '#kit/base/memoize.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { frenchCommunes, largeTown } from '#register/actors/places/communes.rules.ts';
import { type CountedPerimeter, inhabitantsOf } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';

const mainTownOf = memoize(({ codes, communes }: CountedPerimeter): string | null => {
  const towns = [...communes].flatMap((code) => frenchCommunes().byCode.get(code) ?? []);
  const [first, second] = towns.sort((a, b) => b.population - a.population);
  const least = Math.max(largeTown, inhabitantsOf(codes) / 6, 2 * (second?.population ?? 0));
  return first && first.population >= least ? first.name : null;
});

/** The town after which people would name the territory: a large one, with a sixth of its inhabitants and twice those of the next. */
export async function mainTown(ctx: Reader): Promise<string | null> {
  return mainTownOf(await countedPerimeter(ctx));
}
