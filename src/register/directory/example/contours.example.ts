import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { assert } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { importContours } from '#register/observatory/settings/contours.actions.ts';

const file = new URL('../../../../example/communes.geojson', import.meta.url);

/** Where the communes of the example's actors are: one point each, so that the map has something to show before any contour. */
export async function loadContoursExample(ctx: Ctx): Promise<number> {
  const source =
    'IGN, ADMIN EXPRESS COG 2018, INSEE ; simplification G. David ; un point dans chaque commune';
  const before = await sql`select from register.contour_set where source = ${source}`.execute(ctx.db);
  if (before.rows.length > 0) return 0;
  const done = await importContours(ctx, {
    text: await readFile(file, 'utf8'),
    source,
    licence: 'Licence Ouverte',
    published: '2018',
  });
  if (done.ok) return done.value.communes;
  assert(
    done.refusals[0]?.code === 'SAME_FILE',
    'the points of the example are refused only when already there',
  );
  return 0;
}
