import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { SheetFault, sheetLimits } from '#kit/tables/sheet.ts';
import { isZip, openZip } from '#kit/tables/zip.ts';
import { registerPermissions } from '../core/permissions.ts';
import { territoryOf } from '../core/territory.queries.ts';
import { storedActors } from '../fields/queries.ts';
import { insertLogo, storeLogoBytes } from './actions.ts';
import { type BatchFile, isDownloaded, type LogoBatch } from './batch.queries.ts';
import { isIgnored } from './file-names.rules.ts';
import { batchRefusals, logoRefusals } from './messages.ts';
import { actorLogos } from './queries.ts';
import { batchFilesMax, logoLimits, type StoredLogo } from './rules.ts';

type Refusal = keyof typeof batchRefusals;
const allowed = those(registerPermissions, 'actor.edit');

async function readFiles(ctx: Ctx, uploads: readonly IncomingFile[]): Promise<Result<BatchFile[], Refusal>> {
  const allowance = { bytes: sheetLimits.expandedBytes };
  const files: BatchFile[] = [];
  const add = async (path: string, bytes: Buffer): Promise<void> => {
    const logo = bytes.length > logoLimits.maxBytes ? null : await storeLogoBytes(ctx, bytes);
    if (logo?.ok) files.push({ path, logo: logo.value });
    else
      files.push({
        path,
        fault: logo ? logoRefusals[logo.refusals[0]?.code ?? 'IMAGE_BROKEN'] : batchRefusals.TOO_HEAVY,
      });
  };
  try {
    for (const upload of uploads) {
      const bytes = await readFile(upload.path);
      const zip = isZip(bytes) ? await openZip(bytes, allowance) : null;
      const paths = (zip?.names ?? [upload.name]).filter((path) => !isIgnored(path));
      if (files.length + paths.length > batchFilesMax) return refuse('TOO_MANY');
      for (const path of paths) await add(path, zip ? await buffer(zip.read(path)) : bytes);
    }
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse(/DAMAGED|ENCRYPTED/.test(error.code) ? 'ZIP_UNREADABLE' : 'ZIP_TOO_LARGE');
  }
  return files.length === 0 ? refuse('NO_IMAGE') : ok(files);
}

/** Reads and stores the images, which no profile shows yet. Answers the batch's id. */
export async function startBatch(
  ctx: Ctx,
  uploads: readonly IncomingFile[],
  once: string,
): Promise<Result<string, Refusal | Repeated>> {
  const files = await readFiles(ctx, uploads);
  return files.ok ? storeBatch(ctx, 'logos.uploaded', files.value, once) : files;
}

export function storeBatch(
  ctx: Ctx,
  event: 'logos.uploaded' | 'logos.downloaded',
  files: readonly BatchFile[],
  once: string,
): Promise<Result<string, Repeated>> {
  const id = newId(ctx.now());
  return runAction(ctx, {
    allowed,
    once,
    events: { event, subject: `register/logos/${id}` },
    work: async (tx) => {
      await sql`insert into register.logo_batch (id, territory_id, state, files, changes)
        values (${id}, ${territoryOf(ctx)}, 'draft', ${JSON.stringify(files)}::jsonb, '[]')`.execute(tx);
      return ok(id);
    },
  });
}

/** Publishes the chosen logos, by actor id. With null, undoes the batch, except where a logo was changed since. */
export function moveBatch(
  ctx: Ctx,
  batch: LogoBatch,
  chosen: ReadonlyMap<string, StoredLogo> | null,
): Promise<Result<null, Repeated | 'ALREADY_DONE'>> {
  const [from, to] = chosen ? ['draft', 'applied'] : ['applied', 'undone'];
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed,
    once: null,
    events: { event: `logos.${to}`, subject: `register/logos/${batch.id}` },
    work: async (tx) => {
      const locked =
        await sql`select from register.logo_batch where id = ${batch.id} and state = ${from} for update`.execute(
          tx,
        );
      if (locked.rows.length === 0) return refuse('ALREADY_DONE');
      const reader = { db: readOnly(tx), territory: ctx.territory };
      const ids = chosen ? [...chosen.keys()] : batch.changes.map((one) => one.actorId);
      const slugs = new Map((await storedActors(reader, { ids })).map((one) => [one.id, one.slug]));
      const logos = await actorLogos(reader, [...slugs.values()], { withArchived: true });
      const shown = (id: string): StoredLogo | null => logos.get(slugs.get(id) ?? '') ?? null;
      const changes = chosen
        ? [...chosen]
            .map(([actorId, { sha256 }]) => ({ actorId, sha256, before: shown(actorId) }))
            .filter(({ actorId, before }) => !isDownloaded(batch) || (slugs.has(actorId) && before === null))
        : batch.changes;
      for (const { actorId, sha256, before } of changes)
        if (chosen || shown(actorId)?.sha256 === sha256)
          await insertLogo(tx, actorId, chosen?.get(actorId) ?? before, ctx.now());
      await sql`update register.logo_batch set state = ${to}, changes = ${JSON.stringify(changes)}::jsonb where id = ${batch.id}`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
