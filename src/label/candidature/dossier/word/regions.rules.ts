// Finds, in a DOCX that Totem exported, what its bookmarks surround and whether that was changed.
import { type ReadMark, readMark, wordsHash } from '#kit/pdf/docx-marks.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';

export interface Region {
  /** Null for what people wrote. */
  readonly mark: ReadMark | null;
  readonly blocks: readonly UploadedBlock[];
  readonly isChanged: boolean;
}

/** How many paragraphs are tried at each end of a bookmark, which grows when somebody types there. */
const edgeMax = 12;

/**
 * The mark that starts in this block. That of a deleted passage may stay on the next paragraph, beside that paragraph's own.
 * LibreOffice loses the end of some bookmarks, so one that was `seen` never starts again.
 */
function startingMark({ bookmarks, text }: UploadedBlock, seen: ReadonlySet<string>): ReadMark | undefined {
  const marks = bookmarks
    .flatMap((name) => (seen.has(name) ? [] : (readMark(name) ?? [])))
    .sort((a, b) => b.rank - a.rank);
  return marks.find(({ hash }) => marks.length > 1 && hash === wordsHash(text)) ?? marks[0];
}

export function regionsOf(blocks: readonly UploadedBlock[]): Region[] {
  const groups: { mark: ReadMark | null; blocks: UploadedBlock[] }[] = [];
  const seen = new Set<string>();
  for (const block of blocks) {
    // LibreOffice may also leave only a bookmark's two ends.
    const [marked, between] = groups.slice(-2);
    if (marked?.mark && between?.mark === null && block.bookmarks.includes(marked.mark.name))
      marked.blocks = marked.blocks.concat(groups.pop()?.blocks ?? []);
    const last = groups.at(-1);
    const mark =
      startingMark(block, seen) ??
      (last?.mark && block.bookmarks.includes(last.mark.name) ? last.mark : null);
    for (const name of block.bookmarks) seen.add(name);
    if (last && last.mark?.name === mark?.name) last.blocks.push(block);
    else groups.push({ mark, blocks: [block] });
  }
  return groups
    .flatMap((group) => (group.mark ? trimmed(group.mark, group.blocks) : written(group.blocks)))
    .filter((region) => region.blocks.length > 0);
}

function written(blocks: readonly UploadedBlock[]): Region {
  return { mark: null, blocks, isChanged: false };
}

/** Sets apart what was typed at either end of the bookmark. */
function trimmed(mark: ReadMark, blocks: readonly UploadedBlock[]): Region[] {
  const around = (from: number, to: number, isChanged: boolean): Region[] => [
    written(blocks.slice(0, from)),
    { mark, blocks: blocks.slice(from, to), isChanged },
    written(blocks.slice(to)),
  ];
  if (mark.kind === 'generated' || mark.kind === 'data') {
    // A picture's label is either its alternative text, which is not printed, or the text that stood beside it.
    const readings = [false, true].map((hasLabels) =>
      blocks.map(({ kind, text }) => (hasLabels || kind !== 'pictures' ? text : '')),
    );
    for (let from = 0; from < Math.min(blocks.length, edgeMax); from += 1)
      for (let to = blocks.length; to > Math.max(from, blocks.length - edgeMax); to -= 1)
        if (readings.some((texts) => wordsHash(texts.slice(from, to).join('')) === mark.hash))
          return around(from, to, false);
    const wasReplaced =
      mark.kind === 'data' && blocks.every(({ kind }) => kind === 'paragraph' || kind === 'list');
    return wasReplaced ? [written(blocks)] : around(0, blocks.length, true);
  }
  // The others surround one paragraph.
  const same = blocks.findIndex(({ kind, text }) => kind !== 'pictures' && wordsHash(text) === mark.hash);
  if (same >= 0) return around(same, same + 1, false);
  const kind = { question: 'heading', title: 'paragraph', blank: null, written: null }[mark.kind];
  const changed = blocks.findIndex((block) => block.kind === kind);
  return changed < 0 ? [written(blocks)] : around(changed, changed + 1, true);
}
