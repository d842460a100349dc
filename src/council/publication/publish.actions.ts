import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { type Lang, languages } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { recordPermissions } from '../core/permissions.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { type RecordRefused, recordConstraints } from '../minutes/checks.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import {
  type ActPublicity,
  extractFilename,
  extractSlot,
  extractSubject,
  publishedUnder,
} from './publicity.rules.ts';
import { readPublicity } from './queries.ts';

/** Draws the extract of an act, as it is published, into the bytes of a file. */
export type DrawExtract = (lang: Lang, act: Deliberation, publicity: ActPublicity) => Promise<Uint8Array>;

interface KeptFile {
  readonly lang: Lang;
  readonly sha256: string;
  readonly bytes: number;
}

/**
 * Publishes a deliberation: dates its putting online, now, under the first name, name and capacity of its author
 * (L2131-1, R2131-1 CGCT). Once: a publication has one date, and no other can be claimed. The extract drawn at that moment
 * is kept, byte for byte, with its print in the journal: what was published is what is served for ever.
 */
export async function publishAct(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly author: string; readonly capacity: string; readonly once: string },
  draw: DrawExtract,
): Promise<Result<null, RecordRefused>> {
  const act = await readDeliberation(ctx, given.slug);
  if (!act || act.standing === 'historical') throw new Stop('NOT_FOUND');
  if (!may(viewer, recordPermissions, 'act.transmit', act.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const refusals: RecordRefused[] = [];
  if (given.author === '') refusals.push({ field: 'author', code: 'AUTHOR_REQUIRED' });
  if (given.capacity === '') refusals.push({ field: 'capacity', code: 'CAPACITY_REQUIRED' });
  if (refusals.length > 0) return refuse(...refusals);
  const known = (await readPublicity(ctx.db, [act.id]))(act.id);
  const at = ctx.now();
  const author = { name: given.author, capacity: given.capacity };
  const files = await keepFiles(ctx, act, publishedUnder(known, author, at), draw);
  return runAction<null, RecordRefused>(ctx, {
    allowed: those(recordPermissions, 'act.transmit'),
    once: given.once,
    work: async (tx) => {
      await tx
        .withTables<RecordTables>()
        .insertInto('council.act_publication')
        .values({
          deliberation_id: act.id,
          published_at: at,
          author: given.author,
          capacity: given.capacity,
        })
        .execute();
      for (const file of files) await addFile(tx, act, file, { at, addedBy: `person/${viewer.personId}` });
      return ok(null);
    },
    events: {
      event: 'deliberation.published',
      subject: extractSubject(act.id),
      data: { sha256: Object.fromEntries(files.map((file) => [file.lang, file.sha256])) },
    },
    constraints: recordConstraints,
  });
}

// The bytes are kept before the rows are written, so that no row ever lacks its file.
async function keepFiles(
  ctx: Ctx,
  act: Deliberation,
  publicity: ActPublicity,
  draw: DrawExtract,
): Promise<KeptFile[]> {
  const kept: KeptFile[] = [];
  for (const lang of languages) {
    const bytes = await draw(lang, act, publicity);
    const file = { lang, sha256: sha256(bytes), bytes: bytes.byteLength };
    await ctx.files.put(file.sha256, bytes, mediaTypes.pdf);
    kept.push(file);
  }
  return kept;
}

function addFile(
  tx: Tx,
  act: Deliberation,
  file: KeptFile,
  signed: { readonly at: Date; readonly addedBy: string },
): Promise<void> {
  return addPiece(tx, {
    ...signed,
    id: newId(signed.at),
    subject: extractSubject(act.id),
    slot: extractSlot(file.lang),
    filename: extractFilename(act.slug, file.lang),
    mediaType: mediaTypes.pdf,
    bytes: file.bytes,
    sha256: file.sha256,
  });
}
