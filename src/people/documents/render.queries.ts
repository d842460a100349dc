import { assert } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DocumentSource, IssuedFormat } from '#kit/context/issued-shape.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { type DocumentPart, isDesigned } from '#kit/pdf/designed-document.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { renderRtf } from '#kit/pdf/rtf.ts';

/** Renders an issued document. `note` comes before its text. */
export async function renderSource(
  ctx: Pick<Ctx, 'db'>,
  source: DocumentSource,
  format: IssuedFormat,
  note?: string,
): Promise<Uint8Array> {
  const given = note === undefined ? source.document : withNote(source.document, note);
  const document = (await issuedBefore09(ctx, given.at)) ? withEarlierReading(given) : given;
  if (format === 'pdf') return renderPdf(document, source.head);
  if (format === 'docx') return renderDocx(document, source.head);
  assert(!isDesigned(document), 'a dossier has no RTF file');
  return Buffer.from(renderRtf(document, source.head));
}

/** Its typed lists are read as they were when it was issued, so that an item keeps its number. */
function withEarlierReading(document: DocumentSource['document']): DocumentSource['document'] {
  const cut = <Block extends DocumentPart>(block: Block): Block =>
    block.kind === 'markdown' || block.kind === 'writtenText'
      ? { ...block, reading: { ...block.reading, cutsDeepLists: true, renumbersLists: true } }
      : block;
  if (isDesigned(document)) return { ...document, blocks: document.blocks.map(cut) };
  return { ...document, blocks: document.blocks.map(cut) };
}

function withNote(document: DocumentSource['document'], text: string): DocumentSource['document'] {
  const note = { kind: 'note', text } as const;
  if (isDesigned(document)) return { ...document, opening: [note, ...(document.opening ?? [])] };
  return { ...document, blocks: [note, ...document.blocks] };
}
