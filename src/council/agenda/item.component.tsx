import type { VNode } from 'preact';
import { formatBytes } from '#kit/base/numbers.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';

interface PieceLineProps {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly piece: { readonly filename: string; readonly bytes: bigint; readonly sha256: string };
  /** Where this reader saves it. */
  readonly path: string;
}

/** A piece of an item as a list item (`<ul class="pieces">` around): kind, name, size, fingerprint. */
export function PieceLine({ visit, piece, path }: PieceLineProps) {
  const extension = /\.([a-z0-9]{1,5})$/i.exec(piece.filename)?.[1]?.toUpperCase() ?? '?';
  return (
    <li class="piece">
      <span class="piece-kind">{extension}</span>
      <div class="piece-body">
        <p>
          <a class="piece-name" href={visit.href(path)} download={piece.filename} data-turbo="false">
            {piece.filename}
          </a>
        </p>
        <p class="piece-meta">{formatBytes(Number(piece.bytes), visit.lang)}</p>
        <Fingerprint lang={visit.lang} sha256={piece.sha256} />
      </div>
    </li>
  );
}

/** An explanatory note is Markdown, as in the PDF of the meeting notice. */
export function NoteText({ text, topHeading }: { text: string; topHeading: number }): VNode {
  return <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(text, { topHeading }) }} />;
}
