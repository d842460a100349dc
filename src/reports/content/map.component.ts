import type { Ctx } from '#kit/context/ctx.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { mapPicture } from '#register/parts.tsx';
import { type Bar, both, type Measure } from '../core/rules.ts';
import { barsOf, measuresFrom } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';
import { companyPerimeter } from './register.component.ts';

const townsListed = 8;

/** The first towns, then one line for all the others. */
export function townBars(towns: readonly { readonly name: string; readonly count: number }[]): Bar[] {
  const others = towns.slice(townsListed);
  return barsOf([
    ...towns.slice(0, townsListed).map(({ name, count }) => ({ label: both(() => name), value: count })),
    {
      label: both((lang) => w.otherTowns[lang](others.length)),
      value: others.reduce((sum, one) => sum + one.count, 0),
    },
  ]);
}

/** The year's companies by town. The edition stores the picture, so that it never changes. */
export async function mapMeasures(
  ctx: Ctx,
  { register, today }: YearData,
  colour: string | undefined,
): Promise<Measure[]> {
  const { total, byCommune } = register.companies;
  const picture = await mapPicture(ctx, byCommune, documentColours(colour));
  if (!picture) return [];
  const { svg, credit, shown } = picture;
  const share = both((lang) => w.outOf[lang](shown, total));
  const measure = measuresFrom('map', {
    perimeter: companyPerimeter(register),
    source: w.directory,
    coverage: both((lang) => w.onMap[lang](share[lang])),
    day: today,
  });
  const towns = townBars(picture.towns);
  return [
    {
      ...measure('map', { kind: 'map', svg, credit, towns }),
      basis: shown < total ? both((lang) => w.mapShare[lang](share[lang])) : undefined,
    },
  ];
}
