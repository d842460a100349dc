// Which bold lines stand for headings, in a file that has none.
import type { UploadedBlock } from '#kit/word/read-child.ts';

export const isBoldLine = ({ kind, source }: UploadedBlock): boolean =>
  kind === 'paragraph' && /^\*\*[^*\n]{3,150}\*\*\s?[:?.]?$/.test(source);

const chapterNumber =
  /^(?:\d{1,2}(?:\.\d{1,2})*\s?[.)/–-]\s|\d{1,2}(?:\.\d{1,2})+\s\p{Lu}|[IVX]{1,5}\s?[.)/–-]\s|[A-Z][.)]\s|(?:partie|part|chapitre|chapter|section|axe|annexe|phase|étape|article) \w{1,4}\b)/u;

function isNumbered({ number, text }: UploadedBlock): boolean {
  return number !== '' || chapterNumber.test(text) || chapterNumber.test(text.toLowerCase());
}

/** It starts with a number, or gives an amount or a share, or is a label with its value. */
function isFigure({ text }: UploadedBlock): boolean {
  return /^(?:(?:plus|près|moins) de |over |[\s+−~≈<>€$×x-]*)\d|\d\s?[kM]?[€%$]|[:=]\s*\+?\d/i.test(text);
}

/**
 * Not figures, exclamations, or bold lines that follow each other, unless they are numbered. In a file that names no question,
 * two in a row may be a chapter and its first subheading.
 */
export function boldHeadings(
  blocks: readonly UploadedBlock[],
  isQuestion: (block: UploadedBlock) => boolean,
): Set<UploadedBlock> {
  const runs: UploadedBlock[][] = [[]];
  for (const block of blocks) {
    if (isBoldLine(block) && !isQuestion(block) && !isNumbered(block)) runs.at(-1)?.push(block);
    else if (runs.at(-1)?.length !== 0) runs.push([]);
  }
  const longest = blocks.some(isQuestion) ? 1 : 2;
  const titles = runs.filter(
    (run) => run.length <= longest && !run.some((line) => isFigure(line) || /[!»]$/.test(line.text)),
  );
  return new Set([...titles.flat(), ...blocks.filter((block) => isBoldLine(block) && isNumbered(block))]);
}
