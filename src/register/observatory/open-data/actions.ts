import type { CorrectionRequest } from '#evidence/public.ts';
import { addPiece, type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { reportProgress, takeTurn } from '#kit/jobs/progress.ts';
import { publicationPermissions } from '#register/actors/core/permissions.ts';
import { territoryOf } from '#register/actors/core/territory.queries.ts';
import type { PublicationTables } from '#register/actors/model/tables.ts';
import { lastVersion } from './queries.ts';
import { type DrawnFile, type DrawnRegister, printOf, versionSubject } from './versions.rules.ts';

export type PublishRefusal = Fault<
  'NOT_ALLOWED' | 'NOTHING_NEW' | 'EMPTY_REGISTER' | 'REGISTER_CHANGING' | 'ALREADY_DONE'
>;

/**
 * Publishes the register as a new dated version: its files are kept byte for byte under their prints, in the file store, and
 * named in the journal. Versions are only added; one that says the same as the last is refused.
 */
export async function publishRegister(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
  draw: () => Promise<DrawnRegister | null>,
): Promise<Result<number, PublishRefusal>> {
  if (!may(viewer, publicationPermissions, 'register.publish'))
    return refuse({ field: null, code: 'NOT_ALLOWED' });
  await takeTurn(ctx, 'large');
  reportProgress(ctx, 'exporting');
  const drawn = await draw();
  if (!drawn) return refuse({ field: null, code: 'REGISTER_CHANGING' });
  return addVersion(ctx, viewer, once, drawn).finally(drawn.close);
}

async function addVersion(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
  drawn: DrawnRegister,
): Promise<Result<number, PublishRefusal>> {
  const last = await lastVersion(ctx);
  const print = printOf(drawn.files);
  if (drawn.actors === 0) return refuse({ field: null, code: 'EMPTY_REGISTER' });
  if (last?.print === print && !last.isWithdrawn) return refuse({ field: null, code: 'NOTHING_NEW' });
  const at = ctx.now();
  const id = newId(at);
  const number = (last?.number ?? 0) + 1;
  const files = [...drawn.files, await drawn.describe(number, at)];
  // The bytes are kept before the rows are written, so that no row ever lacks its file.
  for (const [rank, file] of files.entries()) {
    reportProgress(ctx, 'writing', rank, files.length);
    await ctx.files.put(file.sha256, file.open(), file.mediaType);
  }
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

/** Withdraws a version, or restores it. */
export function withdrawVersion(ctx: Ctx, request: CorrectionRequest<object>): CorrectionResult {
  return correctRecord(ctx, request, {
    allowed: those(publicationPermissions, 'register.publish'),
    subject: versionSubject(request.record.id),
  });
}

function addFile(
  tx: Tx,
  id: string,
  file: DrawnFile,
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
