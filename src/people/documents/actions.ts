// Serves an issued document from its stored file, which is made on first need: see docs/reference/issued-documents.md.
import { buffer } from 'node:stream/consumers';
import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { assert } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import type { DocumentSource, IssuedFormat } from '#kit/context/issued-shape.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { isStored } from '#kit/files/file-store.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { oneLargeDocumentAtATime } from '#kit/pdf/large-documents.ts';
import { discardErasedDocuments } from './erasure.actions.ts';
import { replacementWords } from './messages.ts';
import { currentKey, type FileRow, findFile, findIssue, lastDiscard, type StoredKind } from './queries.ts';
import { renderSource } from './render.queries.ts';
import { writeUnjournalled } from './rows.actions.ts';
import { type AskedFile, type FileKey, type IssuedFile, replacementKey } from './rules.ts';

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
  return bytesOf(await issuedFile(ctx, kind, asked));
}

async function bytesOf(file: IssuedFile): Promise<Uint8Array> {
  const content = found(await file.content());
  return content instanceof Uint8Array ? content : buffer(content);
}

/** The hashes of the files that downloads have given or would give. It stores nothing, and may be called in a transaction. */
export async function issuedChecksums(ctx: Ctx, kind: IssuedKind, asked: AskedFile): Promise<string[]> {
  const key = await keyOf(ctx, kind, asked);
  const row = await findFile(ctx, kind, key);
  if (!row) return [sha256(found(await render(ctx, kind, key)).bytes)];
  const replacement = await findFile(ctx, kind, replacementKey(key));
  return replacement ? [row.sha256, replacement.sha256] : [row.sha256];
}

/** A document that its own feature stores, and whose file was never stored or is lost. */
export interface MissingOriginal extends Pick<FileKey, 'record' | 'format'> {
  /** Stored, like the name of a declared kind. */
  readonly kind: string;
  readonly lang: Lang;
  readonly issuedAt: Date;
  /** Renders the document from its stored content, with this note before its text. */
  render(note: string): Promise<Uint8Array>;
}

/** The stored replacement of such a document. The caller has checked the reader's right, and is outside any transaction. */
export async function replacementBytes(ctx: Ctx, original: MissingOriginal): Promise<Uint8Array> {
  const { record, lang, format } = original;
  const storing = await storeReplacement(
    ctx,
    { name: original.kind },
    { record, variant: '', lang, format },
    async () => ({
      bytes: await original.render(missingNote(original.issuedAt, lang)),
      nameIds: [],
      isIncomplete: false,
    }),
  );
  return bytesOf(found(storing).file);
}

function missingNote(issuedAt: Date, lang: Lang): string {
  return replacementWords.missing[lang](formatDay(issuedAt, lang));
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
  // The record was corrected meanwhile, so these bytes may be another variant's.
  if (!(await currentKey(ctx, kind, { ...key, lang: key.lang || 'fr' })))
    return { file: fromBytes(made.bytes) };
  return storeRendered(ctx, kind, key, made, () => render(ctx, kind, key));
}

type Render = () => Promise<Rendered | null>;

async function storeRendered(
  ctx: Ctx,
  kind: StoredKind,
  key: FileKey,
  made: Rendered,
  renderAgain: Render,
): Promise<Storing | null> {
  const unstored = fromBytes(made.bytes);
  if (made.isIncomplete)
    return { file: unstored, failure: new Error('a picture or the signing key is missing') };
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
  const replacement = await renderAgain();
  return replacement && { file: fromBytes(replacement.bytes) };
}

/** A lost file is put back if rendering gives the same bytes, and replaced otherwise. */
async function withBytes(ctx: Ctx, kind: IssuedKind, key: FileKey, row: FileRow): Promise<Storing | null> {
  if (await isStored(ctx.files, row.sha256)) return { file: fromStore(ctx, row) };
  const isReplaced = (await findFile(ctx, kind, replacementKey(key))) !== null;
  const again = isReplaced ? null : await render(ctx, kind, key);
  if (again && sha256(again.bytes) === row.sha256) {
    const file = fromBytes(again.bytes);
    return ctx.files.put(row.sha256, again.bytes, types[key.format]).then(
      () => ({ file }),
      (failure: unknown) => ({ file, failure }),
    );
  }
  return storeReplacement(ctx, kind, key, () => render(ctx, kind, key, { isLost: true }));
}

async function storeReplacement(
  ctx: Ctx,
  kind: StoredKind,
  original: FileKey,
  renderCopy: Render,
): Promise<Storing | null> {
  const key = replacementKey(original);
  const row = await findFile(ctx, kind, key);
  if (row && (await isStored(ctx.files, row.sha256))) return { file: fromStore(ctx, row) };
  // A replacement that is lost too is made again.
  if (row)
    await writeUnjournalled(
      ctx,
      sql`delete from people.issued_document where sha256 = ${row.sha256} and variant = ${key.variant}`,
    );
  const made = await renderCopy();
  return made && storeRendered(ctx, kind, key, made, renderCopy);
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
  const { lang } = document;
  const issue = await findIssue(ctx, kind, key);
  const issuedAt = issue?.at && issue.at > document.at ? issue.at : document.at;
  const wasNeverStored =
    !kind.isNewIn09 && !issue?.followsStoredFile && (await issuedBefore09(ctx, issuedAt));
  const discardedAt = source.erasedAt ?? (await lastDiscard(ctx, kind, key));
  const notes = [
    ...(isLost || wasNeverStored ? [missingNote(issuedAt, lang)] : []),
    ...(discardedAt ? [replacementWords.erased[lang](formatDay(discardedAt, lang))] : []),
  ];
  const bytes = await renderSource(ctx, source, key.format, notes.join('\n\n') || undefined);
  return { bytes, nameIds, isIncomplete };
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
