import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { publicationPermissions } from '../core/permissions.ts';
import { territoryOf } from '../core/territory.queries.ts';
import type { PublicationTables } from '../model/tables.ts';
import { lastVersion } from './queries.ts';
import { type DrawnFile, type DrawnRegister, printOf, versionSubject } from './versions.rules.ts';

export type PublishRefusal = Fault<'NOT_ALLOWED' | 'NOTHING_NEW' | 'EMPTY_REGISTER' | 'ALREADY_DONE'>;

/**
 * Publishes the register as a new dated version: its files are kept byte for byte under their prints, in the file store, and
 * named in the journal. Versions are only added; one that says the same as the last is refused.
 */
export async function publishRegister(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
  draw: () => Promise<DrawnRegister>,
): Promise<Result<number, PublishRefusal>> {
  if (!may(viewer, publicationPermissions, 'register.publish'))
    return refuse({ field: null, code: 'NOT_ALLOWED' });
  const drawn = await draw();
  const last = await lastVersion(ctx);
  const print = printOf(drawn.files);
  if (drawn.actors === 0) return refuse({ field: null, code: 'EMPTY_REGISTER' });
  if (last?.print === print) return refuse({ field: null, code: 'NOTHING_NEW' });
  const at = ctx.now();
  const id = newId(at);
  const number = (last?.number ?? 0) + 1;
  const files = await keepFiles(ctx, [...drawn.files, drawn.describe(number, at)]);
  return runAction<number, PublishRefusal>(ctx, {
    allowed: those(publicationPermissions, 'register.publish'),
    once,
    events: {
      event: 'register.published',
      subject: versionSubject(id),
      data: { number, print, sha256: Object.fromEntries(files.map((file) => [file.name, file.sha256])) },
    },
    work: async (tx) => {
      await tx
        .withTables<PublicationTables>()
        .insertInto('register.publication')
        .values({
          id,
          number,
          published_at: at,
          territory_id: territoryOf(ctx),
          person_id: present(viewer.personId, 'who publishes is signed in'),
          mandate_id: present(viewer.acting, 'who publishes acts under a mandate').id,
          actors: drawn.actors,
          relations: drawn.relations,
          print,
        })
        .execute();
      for (const file of files) await addFile(tx, id, file, { at, addedBy: `person/${viewer.personId}` });
      return ok(number);
    },
    constraints: {
      // Somebody else published at the same moment.
      publication_number: { field: null, code: 'ALREADY_DONE' },
    },
  });
}

type KeptFile = Omit<DrawnFile, 'bytes'> & { readonly size: number; readonly sha256: string };

// The bytes are kept before the rows are written, so that no row ever lacks its file.
async function keepFiles(ctx: Ctx, files: readonly DrawnFile[]): Promise<KeptFile[]> {
  const kept: KeptFile[] = [];
  for (const { name, mediaType, bytes } of files) {
    const print = sha256(bytes);
    await ctx.files.put(print, bytes, mediaType);
    kept.push({ name, mediaType, size: bytes.byteLength, sha256: print });
  }
  return kept;
}

function addFile(
  tx: Tx,
  id: string,
  file: KeptFile,
  signed: { readonly at: Date; readonly addedBy: string },
): Promise<void> {
  return addPiece(tx, {
    ...signed,
    id: newId(signed.at),
    subject: versionSubject(id),
    slot: file.name,
    filename: file.name,
    mediaType: file.mediaType,
    bytes: file.size,
    sha256: file.sha256,
  });
}
