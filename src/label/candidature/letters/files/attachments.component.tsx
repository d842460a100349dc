// What the team must know of a dossier's files while it gathers them: a PDF that may not open, and a zip that grows too large.

import type { VNode } from 'preact';
import { piecesOf } from '#evidence/public.ts';
import { formatBytes } from '#kit/base/numbers.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type PdfFault, readPdfFault } from '#kit/files/pdf-fault.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { archiveBytesMax } from '../../../model/completeness.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { pairWords } from '../pairs/messages.ts';
import { isOpenQuestion, likelyCopies, pairsOf } from '../pairs/rules.ts';
import { lettersPath } from '../paths.rules.ts';
import { lettersInForce } from '../queries.ts';
import { storedRequests } from '../requests/queries.ts';
import { attachmentWords, fileWords } from './messages.ts';
import { letterFile } from './rules.ts';

interface FileState {
  readonly size: number;
  readonly fault: PdfFault | null;
}

/** By hash, so each file is read once. */
const states = createCache<FileState>(20_000);

function stateOf({ files }: Ctx, sha256: string): Promise<FileState> {
  return states.get(sha256, '', async () => {
    const bytes = await files.get(sha256);
    return bytes ? readPdfFault(bytes) : { size: 0, fault: null };
  });
}

/** The zip also holds the PDF, the DOCX and the pictures, which take up to about 100 MB. */
const attachedBytesMax = archiveBytesMax - 100_000_000;

export async function attachmentWarnings(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  const { ctx, lang } = visit;
  if (!mayStillChange(candidature.state)) return null;
  const pieces = (await piecesOf(ctx, `label/candidature/${candidature.id}`)).filter(
    (one) => !one.withdrawal,
  );
  const letters = (await lettersInForce(ctx, candidature.id)).flatMap((letter) => {
    const file = letterFile(letter);
    return file
      ? [{ sha256: file.sha256, filename: `${fileWords.file[lang]}, ${letter.structureName}` }]
      : [];
  });
  const { pdfs = [], others = [] } = Object.groupBy(pieces, (one) =>
    one.mediaType === mediaTypes.pdf ? 'pdfs' : 'others',
  );
  let total = others.reduce((sum, one) => sum + Number(one.bytes), 0);
  const lines: string[] = [];
  for (const { sha256, filename } of [...pdfs, ...letters]) {
    const { size, fault } = await stateOf(ctx, sha256);
    total += size;
    if (fault) lines.push(attachmentWords[fault][lang](filename));
  }
  if (candidature.isExternal && total > attachedBytesMax)
    lines.push(attachmentWords.tooLarge[lang](formatBytes(total, lang), formatBytes(archiveBytesMax, lang)));
  const path = lettersPath(candidature.slug);
  // The letters' own page asks the question.
  const requests = visit.path.startsWith(path) ? [] : await storedRequests(ctx, candidature.id);
  const hasDuplicate = pairsOf(requests).some((one) => isOpenQuestion(one) && one.first.state === 'signed');
  if (lines.length === 0 && !hasDuplicate) return null;
  return (
    <Notice kind="warning" title={attachmentWords.title[lang]}>
      <ul>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
        {hasDuplicate && (
          <li>
            {pairWords[likelyCopies(requests).size > 0 ? 'warning' : 'bothPrinted'][lang]}{' '}
            <a href={visit.href(`${path}#doublons`)}>{pairWords.title[lang]}</a>
          </li>
        )}
      </ul>
    </Notice>
  );
}
