import { readdir, readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { recordLogo } from './actions.ts';

const folder = new URL('../../../../example/logos/', import.meta.url);

/**
 * The logos drawn for the fictitious companies, each named after its actor. They are small enough to serve as their own icon, so a
 * start does not load the image library. Answers how many were added.
 */
export async function loadLogosExample(ctx: Ctx): Promise<number> {
  const { rows } = await sql<{ id: string }>`select distinct actor_id as id from register.logo`.execute(
    ctx.db,
  );
  const loaded = new Set(rows.map((row) => row.id));
  let added = 0;
  for (const name of (await readdir(folder)).filter((one) => one.endsWith('.png')).sort()) {
    const actorId = exampleId(`actor/${name.slice(0, -'.png'.length)}`);
    if (loaded.has(actorId)) continue;
    const actor = await sql`select from register.actor where id = ${actorId}`.execute(ctx.db);
    if (actor.rows.length === 0) continue;
    const bytes = await readFile(new URL(name, folder));
    const logo = { sha256: sha256(bytes), icon: bytes.toString('base64') };
    await ctx.files.put(logo.sha256, bytes, 'image/png');
    if ((await recordLogo(ctx, { actorId, logo, once: `example/logos/${name}` })).ok) added += 1;
  }
  return added;
}
