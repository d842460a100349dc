import { sql } from 'kysely';
import { type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type CallFault, type ReadEdition, readCallFile } from './call-file.rules.ts';

export interface PublishFault {
  readonly code: CallFault['code'] | 'NOT_ALLOWED' | 'NOT_JSON' | 'VERSION_NOT_NEXT' | 'ALREADY_DONE';
  readonly at: string;
  readonly obtained?: CallFault['obtained'];
}

/**
 * What a file says of a call, held to what publishes it, whether it is whole or a draft: every fault at once, `VERSION_NOT_NEXT` with the
 * version wanted.
 */
export async function checkCallFile(
  ctx: Pick<Ctx, 'db'>,
  file: unknown,
): Promise<Result<ReadEdition, PublishFault>> {
  const read = readCallFile(file);
  const { slug, version } = (file ?? {}) as { readonly slug?: unknown; readonly version?: unknown };
  const next = typeof slug === 'string' ? await nextVersion(ctx.db, slug) : version;
  if (version === next) return read;
  return refuse<PublishFault>(...(read.ok ? [] : read.refusals), {
    code: 'VERSION_NOT_NEXT',
    at: String(next),
  });
}

/** The version that follows the last one published. */
export async function nextVersion(db: Tx | Ctx['db'], slug: string): Promise<number> {
  const { rows } = await sql<{ last: number | null }>`
    select max(version)::int as last from label.edition where slug = ${slug}`.execute(db);
  return (rows[0]?.last ?? 0) + 1;
}
