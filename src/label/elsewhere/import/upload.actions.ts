// Checks an uploaded dossier.zip, and keeps it for its preview. No draft changes yet.

import { addPiece, type NewPiece, withdrawPiece } from '#evidence/writes.ts';
import { storeFiles } from '#intake/writes.ts';
import { runAction } from '#journal/action.ts';
import { madePrivate } from '#journal/public.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { temporaryCopy } from '#kit/files/temporary-file.ts';
import { those } from '#kit/http/route-line.ts';
import type { ApplicantSite, Visit } from '#kit/http/visit.ts';
import { isLoopbackUrl } from '#people/public.ts';
import { findCall, lastEdition, openEditions } from '../../call/calls/queries.ts';
import { type DossierFile, dossierFileName } from '../../candidature/downloads/dossier-file.rules.ts';
import { labelPermissions, signature } from '../../core/permissions.ts';
import { type DossierArchive, readArchive } from './archive.queries.ts';
import { unreadablePicture } from './illustrations.actions.ts';
import { appliedImports, type DossierImport, uploadSubject } from './queries.ts';
import type { FileFault } from './signed-file.rules.ts';
import type { ImportTables } from './tables.ts';

/** Answers the import's id. `askedCall` is the slug of the call that the person came from, or is empty. */
export async function uploadDossier(
  visit: Visit,
  upload: IncomingFile,
  askedCall: string,
): Promise<Result<string, FileFault>> {
  const { ctx, site, viewer } = visit;
  const { organisationId } = present(viewer.acting, 'the gate asks for a mandate');
  const declared = (await site.applicantSite?.(ctx, organisationId)) ?? null;
  // Until the office pins a key, a territory's files must all have the same one.
  const [last] = await appliedImports(ctx, 'organisation_id', organisationId);
  const copy = await temporaryCopy(await upload.open());
  const read = await readArchive(copy, declared?.publicKey ?? last?.public_key ?? null).finally(() =>
    copy.close(),
  );
  if (!read.ok) return read;
  const { file, isTrusted, attachments } = read.value;
  try {
    if (file.site.example && !site.example) return refuse({ code: 'EXAMPLE' });
    if (declared && !isFromSite(file, declared)) return refuse({ code: 'OTHER_SITE', text: file.site.url });
    if (!isTrusted) return refuse({ code: 'OTHER_KEY' });
    const call = await answeredSlug(visit, file, askedCall);
    if (!call.ok) return call;
    const broken = await unreadablePicture(read.value);
    if (broken) return refuse({ code: 'ATTACHMENT_REFUSED', text: broken.filename });
    return await keepUpload(visit, read.value, {
      organisation_id: organisationId,
      call_slug: call.value,
      site_url: declared?.url ?? file.site.url,
      is_confirmed: Boolean(declared?.publicKey),
    });
  } finally {
    for (const attachment of attachments.values()) await attachment.discard();
  }
}

function isFromSite({ site }: DossierFile, { url, remoteId }: ApplicantSite): boolean {
  if (remoteId !== null) return remoteId === site.territoryId;
  const [declared, claimed] = [new URL(url), new URL(site.url)];
  if (isLoopbackUrl(url) && isLoopbackUrl(site.url)) return declared.port === claimed.port;
  return declared.host === claimed.host;
}

async function answeredSlug(
  { ctx, lang }: Visit,
  { call }: DossierFile,
  asked: string,
): Promise<Result<string, FileFault>> {
  if (call.slug === null) {
    const [only, other] = asked ? [await lastEdition(ctx, asked)] : await openEditions(ctx);
    return only && !other ? ok(only.slug) : refuse({ code: 'CALL_UNKNOWN' });
  }
  const known = (await findCall(ctx, call.slug, call.version ?? undefined))?.call;
  const isThisCall = known && known.id === (call.id ?? known.id) && known.slug === (asked || known.slug);
  return isThisCall ? ok(known.slug) : refuse({ code: 'OTHER_CALL', text: call.name[lang] });
}

async function keepUpload(
  { ctx, viewer }: Visit,
  { file, json, publicKey, attachments }: DossierArchive,
  checked: Pick<DossierImport, 'organisation_id' | 'call_slug' | 'site_url' | 'is_confirmed'>,
): Promise<Result<string, FileFault>> {
  const at = ctx.now();
  const id = newId(at);
  const [subject, by] = [uploadSubject(id), `person/${viewer.personId}`];
  await ctx.files.put(sha256(json), json, mediaTypes.json);
  await storeFiles(ctx, [...attachments.values()]);
  const files: Omit<NewPiece, 'id' | 'subject' | 'at' | 'addedBy'>[] = [
    {
      slot: dossierFileName,
      filename: dossierFileName,
      mediaType: mediaTypes.json,
      bytes: json.length,
      sha256: sha256(json),
    },
    ...[...attachments].map(([slot, one]) => ({
      slot,
      filename: one.name,
      mediaType: mediaTypes[one.type],
      bytes: one.size,
      sha256: one.sha256,
    })),
  ];
  return runAction<string, FileFault>(ctx, {
    allowed: those(labelPermissions, 'candidature.open'),
    once: null,
    events: [
      { event: madePrivate, subject },
      { event: 'dossier.uploaded', subject },
    ],
    work: async (tx) => {
      await tx
        .withTables<ImportTables>()
        .insertInto('label.dossier_import')
        .values({
          ...checked,
          ...signature(viewer, at),
          id,
          state: 'uploaded',
          home_id: file.id,
          territory_id: file.site.territoryId,
          public_key: publicKey,
          exported_at: new Date(file.exportedAt),
        })
        .execute();
      // Withdrawn at once, so that retention deletes whatever no draft takes.
      for (const piece of files) {
        const pieceId = newId(at);
        await addPiece(tx, { ...piece, id: pieceId, subject, at, addedBy: by });
        await withdrawPiece(tx, { pieceId, at, by });
      }
      return ok(id);
    },
  });
}
