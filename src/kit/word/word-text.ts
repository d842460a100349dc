import { embedSource } from '../formats/rich-text.ts';
import type { WordBlock, WordPicture } from './model.ts';

/**
 * The stored text, in syntax 2, of some blocks of a document. Their highest heading becomes `##` and the others `###`,
 * and the notes that they call come last. `idOf` gives a stored picture's id, or null to leave the picture out.
 */
export function wordText(
  blocks: readonly WordBlock[],
  idOf: (picture: WordPicture) => string | null,
): string {
  const highest = Math.min(...blocks.map(({ level }) => level ?? 9));
  const sources = blocks.flatMap(({ level, source, pictures }) => {
    if (level !== null) return `${level === highest ? '##' : '###'} ${source}`;
    if (pictures.length === 0) return source;
    return pictures.flatMap((picture) => {
      const id = idOf(picture);
      return id === null ? [] : embedSource({ kind: 'image', id, label: picture.label });
    });
  });
  return [...sources, ...blocks.flatMap(({ notes }) => notes)].join('\n\n');
}
