import { text } from 'node:stream/consumers';
import { sql } from 'kysely';
import { piecesOf } from '#evidence/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { servedVersions } from './queries.ts';
import { type PublishedVersion, versionSubject } from './versions.rules.ts';

/** By version, the team-only actors that it lists. Its files never change, so it is read again only when those actors do. */
const listedTeamOnly = createCache<ReadonlySet<string>>(400);

async function readListed(
  ctx: Ctx,
  version: PublishedVersion,
  among: ReadonlySet<string>,
): Promise<Set<string>> {
  const file = (await piecesOf(ctx, versionSubject(version.id))).find(
    (one) => one.filename === 'acteurs.csv',
  );
  const content = file && (await ctx.files.get(file.sha256));
  // The slug is the first column, and is never quoted.
  const slugs = (content ? await text(content) : '').match(/^[a-z0-9-]+(?=,)/gm) ?? [];
  return new Set(slugs.filter((slug) => among.has(slug)));
}

/** The published versions of the directory that list one of these team-only actors, newest first. */
export async function versionsNaming(ctx: Ctx, slugs: readonly string[]): Promise<PublishedVersion[]> {
  const { rows } = await sql<{ slug: string }>`
    select slug from register.actor where visibility = 'team' and ${owned(ctx)} order by slug`.execute(
    ctx.db,
  );
  const teamOnly = new Set(rows.map((row) => row.slug));
  const state = sha256([...teamOnly].join());
  const naming: PublishedVersion[] = [];
  for (const version of await servedVersions(ctx)) {
    const listed = await listedTeamOnly.get(version.id, state, () => readListed(ctx, version, teamOnly));
    if (slugs.some((slug) => listed.has(slug))) naming.push(version);
  }
  return naming;
}

/** The ids of the actors that this change made team-only. */
export async function hiddenBy(ctx: Ctx, changeId: string): Promise<string[]> {
  const { rows } = await sql<{
    id: string;
  }>`select cell ->> 'actorId' as id from register.change, jsonb_array_elements(cells) as cell
    where (id = ${changeId}::uuid or part_of = ${changeId}::uuid) and ${owned(ctx)} and cell @> '{"key": "visibility", "value": "team"}'`.execute(
    ctx.db,
  );
  return rows.map((row) => row.id);
}
