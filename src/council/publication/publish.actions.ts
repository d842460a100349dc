import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { type Lang, languages, type Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { recordPermissions } from '../core/permissions.ts';
import { giveNextNumber } from '../deliberations/numbering.actions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { type RecordRefused, recordConstraints } from '../minutes/checks.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { readText } from './extract.queries.ts';
import type { ExtractContent, ExtractDetails } from './extract.rules.ts';
import {
  type ActPublicity,
  extractFilename,
  extractSlot,
  extractSubject,
  publishedUnder,
} from './publicity.rules.ts';
import { readPublicity } from './queries.ts';

/** Reads what the extract of an act shows, and draws it, as it is published, into the bytes of a file. */
export type PrepareExtract = (act: Deliberation) => Promise<PreparedExtract>;

export interface PreparedExtract {
  readonly details: ExtractDetails | null;
  readonly content: Said<ExtractContent>;
  draw(lang: Lang, publicity: ActPublicity): Promise<Uint8Array>;
}

export type PublicationRefusal = RecordRefused | Fault<'EXTRACT_CHANGED'>;

interface Publication {
  readonly slug: string;
  readonly author: string;
  readonly capacity: string;
  /** The version of the text that the clerk compared with the adopted amendments; null if they were not asked. */
  readonly textVersion: number | null;
  readonly once: string;
}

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
  given: Publication,
  prepare: PrepareExtract,
): Promise<Result<null, PublicationRefusal>> {
  const asked = await readDeliberation(ctx, given.slug);
  if (!asked || asked.standing === 'historical') throw new Stop('NOT_FOUND');
  if (!may(viewer, recordPermissions, 'act.transmit', asked.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const act = asked.number ? asked : await withNextNumber(ctx, asked);
  const { details, content, draw } = await prepare(act);
  if (given.textVersion !== null && given.textVersion !== (details?.text?.version ?? 0))
    return refuse({ field: null, code: 'EXTRACT_CHANGED' });
  const known = (await readPublicity(ctx.db, [act.id]))(act.id);
  const at = ctx.now();
  const author = { name: given.author, capacity: given.capacity };
  const files = await keepFiles(ctx, publishedUnder(known, author, at), draw);
  return runAction<null, PublicationRefusal>(ctx, {
    allowed: those(recordPermissions, 'act.transmit'),
    once: given.once,
    work: async (tx) => {
      // The files were drawn before this transaction: they must still say what is stored.
      await lockRegister(tx, act.assembly.id);
      const { number, corrections = [] } = (await readDeliberation({ db: tx }, act.slug)) ?? act;
      const text = details && (await readText(tx, details.itemId));
      const isCorrected = corrections.length !== (details?.corrections ?? 0);
      if (isCorrected || number?.text !== act.number?.text || text?.version !== details?.text?.version)
        return refuse({ field: null, code: 'EXTRACT_CHANGED' });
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
      await storeContent(tx, act, content);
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

/** For a deliberation proclaimed before numbers were automatic. */
async function withNextNumber(ctx: Ctx, act: Deliberation): Promise<Deliberation> {
  await runAction<JournalEvent[]>(ctx, {
    allowed: those(recordPermissions, 'act.transmit'),
    once: null,
    work: async (tx) => ok(await giveNextNumber(tx, act.id, ctx.now())),
    events: (events) => events,
  });
  return (await readDeliberation(ctx, act.slug)) ?? act;
}

// The bytes are kept before the rows are written, so that no row ever lacks its file.
export async function keepFiles(
  ctx: Ctx,
  publicity: ActPublicity,
  draw: PreparedExtract['draw'],
): Promise<KeptFile[]> {
  const kept: KeptFile[] = [];
  for (const lang of languages) {
    const bytes = await draw(lang, publicity);
    const file = { lang, sha256: sha256(bytes), bytes: bytes.byteLength };
    await ctx.files.put(file.sha256, bytes, mediaTypes.pdf);
    kept.push(file);
  }
  return kept;
}

export async function storeContent(tx: Tx, act: Deliberation, content: Said<ExtractContent>): Promise<void> {
  const corrections = act.corrections?.length ?? 0;
  await tx
    .withTables<RecordTables>()
    .insertInto('council.extract_content')
    .values({ deliberation_id: act.id, corrections, content: JSON.stringify(content) })
    .execute();
}

export function addFile(
  tx: Tx,
  act: Deliberation,
  file: KeptFile,
  signed: { readonly at: Date; readonly addedBy: string },
  correction = 0,
): Promise<void> {
  return addPiece(tx, {
    ...signed,
    id: newId(signed.at),
    subject: extractSubject(act.id),
    slot: extractSlot(file.lang, correction),
    filename: extractFilename(act.slug, file.lang, correction),
    mediaType: mediaTypes.pdf,
    bytes: file.bytes,
    sha256: file.sha256,
  });
}
