// Serves an issued document from its stored file, which is made on first need: see docs/reference/issued-documents.md.
import { buffer } from 'node:stream/consumers';
import { sql } from 'kysely';
import { newId, sha256 } from '#kit/base/ids.ts';
import { assert } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import type { DocumentSource, IssuedFormat } from '#kit/context/issued-shape.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { isStored } from '#kit/files/file-store.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { oneLargeDocumentAtATime } from '#kit/pdf/large-documents.ts';
import { discardErasedDocuments } from './erasure.actions.ts';
import { replacementWords } from './messages.ts';
import { currentKey, type FileRow, findFile, lastDiscard } from './queries.ts';
import { renderSource } from './render.queries.ts';
import { writeUnjournalled } from './rows.actions.ts';
import type { AskedFile, FileKey, IssuedFile } from './rules.ts';

const types: Readonly<Record<IssuedFormat, string>> = {
  pdf: mediaTypes.pdf,
  docx: mediaTypes.docx,
  rtf: 'application/rtf',
};

/**
 * The stored file of an issued document. If there is none yet, it is rendered and stored. The caller has checked the reader's
 * right, and is outside any transaction. Stops with "not found" if the record has no such document.
 */
export async function issuedFile(ctx: Ctx, kind: IssuedKind, asked: AskedFile): Promise<IssuedFile> {
  const key = await keyOf(ctx, kind, asked);
  const row = await findFile(ctx, kind, key);
  if (row && !row.printsErasedName && (await isStored(ctx.files, row.sha256))) return fromStore(ctx, row);
  // A full disk must not keep a reader from a document. The task reports it.
  return found(await storeFile(ctx, kind, key)).file;
}

/** `name` has no extension. */
export async function issuedDownload(
  ctx: Ctx,
  kind: IssuedKind,
  asked: AskedFile,
  name: string,
): Promise<Response> {
  const content = await (await issuedFile(ctx, kind, asked)).content();
  return download(found(content), `${name}.${asked.format}`, types[asked.format]);
}

export async function issuedBytes(ctx: Ctx, kind: IssuedKind, asked: AskedFile): Promise<Uint8Array> {
  const content = found(await (await issuedFile(ctx, kind, asked)).content());
  return content instanceof Uint8Array ? content : buffer(content);
}

/** The hash of the file that a download would give. It stores nothing, and may be called in a transaction. */
export async function issuedChecksum(ctx: Ctx, kind: IssuedKind, asked: AskedFile): Promise<string> {
  const key = await keyOf(ctx, kind, asked);
  const row = await findFile(ctx, kind, key);
  return row?.sha256 ?? sha256(found(await render(ctx, kind, key)).bytes);
}

async function keyOf(ctx: Ctx, kind: IssuedKind, asked: AskedFile): Promise<FileKey> {
  const isDeclared = declaredDocuments(ctx.data).some(({ name }) => name === kind.name);
  assert(isDeclared, `a feature's data.ts lists the document ${kind.name}`);
  assert(kind.formats.includes(asked.format), `the document ${kind.name} has the format ${asked.format}`);
  return found(await currentKey(ctx, kind, asked));
}

export interface Storing {
  readonly file: IssuedFile;
  /** Why the file is not stored. */
  readonly failure?: unknown;
}

/** Null if the record has no such document any more. Rejects if it cannot be rendered. */
export function storeFile(ctx: Ctx, kind: IssuedKind, key: FileKey): Promise<Storing | null> {
  const work = (): Promise<Storing | null> => storeUnlessStored(ctx, kind, key);
  return kind.isLarge ? oneLargeDocumentAtATime(work) : work();
}

async function storeUnlessStored(ctx: Ctx, kind: IssuedKind, key: FileKey): Promise<Storing | null> {
  const before = await findFile(ctx, kind, key);
  if (before?.printsErasedName) await discardErasedDocuments(ctx);
  else if (before) return withBytes(ctx, kind, key, before);
  const made = await render(ctx, kind, key);
  if (!made) return null;
  const unstored = fromBytes(made.bytes);
  if (made.isIncomplete)
    return { file: unstored, failure: new Error('a picture or the signing key is missing') };
  // The record was corrected meanwhile, so these bytes may be another variant's.
  if (!(await currentKey(ctx, kind, { ...key, lang: key.lang || 'fr' }))) return { file: unstored };
  try {
    await ctx.files.put(unstored.sha256, made.bytes, types[key.format]);
    await writeUnjournalled(
      ctx,
      sql`insert into people.issued_document (id, kind, record, variant, lang, format, sha256, bytes, name_ids, stored_at)
        values (${newId(ctx.now())}, ${kind.name}, ${key.record}, ${key.variant}, ${key.lang}, ${key.format},
          ${unstored.sha256}, ${unstored.size}, ${[...made.nameIds]}::uuid[], ${ctx.now()})
        on conflict do nothing`,
    );
  } catch (failure) {
    return { file: unstored, failure };
  }
  // Another first download may have been quicker, or a name may have been erased meanwhile.
  const row = await findFile(ctx, kind, key);
  if (row && row.sha256 !== unstored.sha256 && (await siteMay(ctx, 'delete')))
    await ctx.files.remove(unstored.sha256);
  if (row && !row.printsErasedName) return { file: fromStore(ctx, row) };
  await discardErasedDocuments(ctx);
  const replacement = await render(ctx, kind, key);
  return replacement && { file: fromBytes(replacement.bytes) };
}

/** A lost file is put back if rendering gives the same bytes. Otherwise the row keeps its hash, since the file may be found again. */
async function withBytes(ctx: Ctx, kind: IssuedKind, key: FileKey, row: FileRow): Promise<Storing | null> {
  if (await isStored(ctx.files, row.sha256)) return { file: fromStore(ctx, row) };
  const again = await render(ctx, kind, key);
  if (again && sha256(again.bytes) === row.sha256) {
    const file = fromBytes(again.bytes);
    return ctx.files.put(row.sha256, again.bytes, types[key.format]).then(
      () => ({ file }),
      (failure: unknown) => ({ file, failure }),
    );
  }
  const copy = await render(ctx, kind, key, { isLost: true });
  return copy && { file: fromBytes(copy.bytes), failure: new Error('the stored file is lost') };
}

interface Rendered extends Required<Pick<DocumentSource, 'nameIds' | 'isIncomplete'>> {
  readonly bytes: Uint8Array;
}

async function render(
  ctx: Ctx,
  kind: IssuedKind,
  key: FileKey,
  { isLost = false } = {},
): Promise<Rendered | null> {
  const source = await kind.describe(ctx, {
    record: key.record,
    variant: key.variant,
    lang: key.lang || 'fr',
  });
  if (!source) return null;
  const { nameIds = [], isIncomplete = false, document } = source;
  assert(
    nameIds.length === 0 || kind.stillNamed !== undefined,
    `the document ${kind.name} has \`stillNamed\``,
  );
  const discardedAt = source.erasedAt ?? (await lastDiscard(ctx, kind, key));
  const erased = discardedAt && replacementWords.erased[document.lang](formatDay(discardedAt, document.lang));
  const note = isLost ? replacementWords.lost[document.lang] : (erased ?? undefined);
  return { bytes: await renderSource(ctx, source, key.format, note), nameIds, isIncomplete };
}

/** A smaller file is read whole, so that its answer has a length. */
const streamedBytes = 1_000_000;

function fromStore({ files }: Ctx, { sha256: hash, size }: FileRow): IssuedFile {
  return {
    sha256: hash,
    size,
    content: async () => {
      const stream = await files.get(hash);
      return stream && size < streamedBytes ? buffer(stream) : stream;
    },
  };
}

function fromBytes(bytes: Uint8Array): IssuedFile {
  return { sha256: sha256(bytes), size: bytes.length, content: async () => bytes };
}
