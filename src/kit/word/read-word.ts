// Reads a Word file, in the browser's worker or on the server. It requests nothing, and takes no `await`.
import { schema } from '../editor/schema.ts';
import { writeInline } from '../editor/write-inline.ts';
import { refuseIf, type WordBlock, type WordReading, WordRefused } from './model.ts';
import { openPackage } from './package.ts';
import { child, childrenNamed, descendants, valueAt } from './xml.ts';

export function readWord(bytes: Uint8Array): WordReading {
  try {
    const body = child(openPackage(bytes).main.root, 'w:body');
    const blocks = descendants(body, 'w:p').flatMap((paragraph): WordBlock[] => {
      const runs = descendants(paragraph, 'w:r').flatMap((run) => childrenNamed(run, 'w:t'));
      const text = runs.map((run) => run.text).join('');
      if (text.trim() === '') return [];
      const style = valueAt(paragraph, 'w:pPr', 'w:pStyle') ?? '';
      const level = Number(/^(?:Heading|Titre)(\d)$/.exec(style)?.[1]) || null;
      const source = writeInline([[schema.text(text)]]);
      const bookmarks = childrenNamed(paragraph, 'w:bookmarkStart').map(
        (one) => one.attributes['name'] ?? '',
      );
      const kind = level ? 'heading' : 'paragraph';
      return [{ kind, level, text, number: '', source, pictures: [], notes: [], style, bookmarks, tags: [] }];
    });
    refuseIf(blocks.length === 0, 'empty');
    return { document: { blocks, notices: ['unknown'] } };
  } catch (error) {
    if (error instanceof WordRefused) return { refusal: error.reason };
    if (error instanceof RangeError) return { refusal: 'damaged' };
    throw error;
  }
}
