import { readBlocks } from '../editor/read-text.ts';
import { nodes, paragraphOf, schema } from '../editor/schema.ts';
import { writeText } from '../editor/write-text.ts';
import { embedSource } from '../formats/rich-text.ts';
import type { WordBlock, WordPicture } from './model.ts';

/**
 * The stored text, in syntax 2, of some blocks of a document. A title and their highest heading become `##`, the others
 * `###`, and the notes that they call come last. `idOf` gives a stored picture's id, or null to leave the picture out.
 */
export function wordText(
  blocks: readonly WordBlock[],
  idOf: (picture: WordPicture) => string | null,
): string {
  const highest = blocks.reduce((least, { level }) => Math.min(least, level || 9), 9);
  const sources: string[] = [];
  let lists: string[] = [];
  for (const { kind, level, source, pictures } of blocks) {
    if (kind === 'list') {
      lists.push(source);
      continue;
    }
    sources.push(listsSource(lists));
    lists = [];
    if (kind === 'pictures') sources.push(rowSource(pictures, idOf), source);
    else sources.push(level === null ? source : `${level <= highest ? '##' : '###'} ${source}`);
  }
  return [...sources, listsSource(lists), ...blocks.flatMap(({ notes }) => notes)]
    .filter(Boolean)
    .join('\n\n');
}

/** Lists that follow each other are written together, or they would read as one and be numbered anew. */
function listsSource(lists: readonly string[]): string {
  if (lists.length <= 1) return lists.join('');
  const content = lists.flatMap((source) => readBlocks(source, 2));
  return writeText(nodes.doc.create(null, content), 2);
}

/** The caption of a picture that is left out stays as a paragraph. */
function rowSource(pictures: readonly WordPicture[], idOf: (picture: WordPicture) => string | null): string {
  const found = pictures.map((picture) => ({
    id: idOf(picture),
    label: picture.label,
    width: picture.widthMm,
  }));
  const row = found
    .flatMap(({ id, ...picture }) => (id === null ? [] : { id, ...picture }))
    .map((picture, rank) => embedSource({ kind: 'image', ...picture, isBeside: rank > 0 }));
  const captions = found
    .filter(({ id, label }) => id === null && label !== '')
    .map(({ label }) => writeText(nodes.doc.create(null, paragraphOf([schema.text(label)])), 2));
  return [...row, ...captions].join('\n\n');
}
