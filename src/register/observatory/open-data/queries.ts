import { type RawBuilder, sql } from 'kysely';
import { isWithdrawn, type Piece, piecesOf } from '#evidence/public.ts';
import { ownKinds } from '#register/actors/actors/own-kinds.queries.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { ownFields } from '#register/actors/fields/queries.ts';
import { actorColumnsWith, type Column } from '#register/actors/model/export-columns.rules.ts';
import { type PublishedVersion, versionKind, versionSubject } from './versions.rules.ts';

/** The columns of the territory's public files. */
export async function actorColumnsOf(ctx: Reader): Promise<readonly Column<Actor>[]> {
  const columns = (await ownFields(ctx)).filter((field) => field.public);
  return actorColumnsWith({ hasKinds: (await ownKinds(ctx)).length > 0, columns });
}

/** The version published last; null before the first. */
export async function lastVersion(ctx: Reader): Promise<PublishedVersion | null> {
  return (await readVersions(ctx, sql`true`, 1))[0] ?? null;
}

/** The versions that fit, newest first. */
export async function readVersions(
  ctx: Reader,
  condition: RawBuilder<boolean>,
  most: number,
): Promise<PublishedVersion[]> {
  const { rows } = await sql<PublishedVersion>`
    select id, number, published_at as at, actors, relations, print, ${isWithdrawn(versionKind, 'publication.id')} as "isWithdrawn"
    from register.publication where ${condition} and ${owned(ctx)} order by number desc limit ${most}`.execute(
    ctx.db,
  );
  return rows;
}

/** How many a page shows; older ones keep their addresses. */
const shownMax = 200;

/** The published versions, newest first. */
export function listVersions(ctx: Reader): Promise<PublishedVersion[]> {
  return readVersions(ctx, sql`true`, shownMax);
}

/** Those whose files can still be downloaded. */
export async function servedVersions(ctx: Reader): Promise<PublishedVersion[]> {
  return (await listVersions(ctx)).filter((one) => !one.isWithdrawn);
}

/** One version with its files in the order of their names, by the number of its address; null when there is none. */
export async function findVersion(
  ctx: Reader,
  number: string | undefined,
): Promise<{ version: PublishedVersion; files: readonly Piece[] } | null> {
  if (!/^[1-9]\d{0,8}$/.test(number ?? '')) return null;
  const [version] = await readVersions(ctx, sql`number = ${Number(number)}`, 1);
  if (!version) return null;
  const files = await piecesOf(ctx, versionSubject(version.id));
  return { version, files: files.sort((a, b) => (a.filename < b.filename ? -1 : 1)) };
}
