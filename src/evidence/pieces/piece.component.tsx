import { inLang } from '#kit/base/i18n.ts';
import { formatBytes } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { evidenceWords } from '../core/messages.ts';
import type { Piece } from './queries.ts';

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly piece: Piece;
  /** Where the owning module serves this piece to this reader; null when the reader may only know that it exists. */
  readonly path: string | null;
}

/** A piece as a list item (`<ul class="pieces">` around): kind, name, size, date, fingerprint. */
export function PieceRow({ visit, piece, path }: Props) {
  const w = inLang(evidenceWords, visit.lang);
  const extension = /\.([a-z0-9]{1,5})$/i.exec(piece.filename)?.[1]?.toUpperCase() ?? '?';
  return (
    <li class="piece">
      <span class="piece-kind">{extension}</span>
      <div class="piece-body">
        <p>
          {path === null || piece.withdrawal ? (
            <span class="piece-name">{piece.filename}</span>
          ) : (
            <a class="piece-name" href={visit.href(path)} download={piece.filename} data-turbo="false">
              {piece.filename}
            </a>
          )}
        </p>
        <p class="piece-meta">
          {w.pieceMeta(
            formatBytes(Number(piece.bytes), visit.lang),
            formatInstant(piece.addedAt, visit.lang),
          )}
        </p>
        {piece.withdrawal && (
          <p class="piece-meta">
            {w.pieceWithdrawn(formatInstant(piece.withdrawal.at, visit.lang))}
            {piece.withdrawal.reason && `. ${piece.withdrawal.reason}`}
          </p>
        )}
        <Fingerprint lang={visit.lang} sha256={piece.sha256} />
      </div>
    </li>
  );
}
