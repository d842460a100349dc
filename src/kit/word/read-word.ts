// Reads a Word file, in the browser's worker or on the server. It requests nothing, and never waits.
import { PasteRefused } from '../editor/paste-limits.ts';
import { blocksOf } from './blocks.ts';
import { readBody } from './body.ts';
import { type WordNotice, wordNotices } from './messages.ts';
import { refuseIf, type WordBlock, type WordDocument, type WordReading, WordRefused } from './model.ts';
import { openPackage } from './package.ts';
import { type Reading, startReading } from './reading.ts';
import { descendants } from './xml.ts';

const contentsTitle = /^(sommaire|table des matières|(table of )?contents)\s*:?$/i;

export function readWord(bytes: Uint8Array): WordReading {
  try {
    return { document: readDocument(startReading(openPackage(bytes))) };
  } catch (error) {
    if (error instanceof WordRefused) return { refusal: error.reason };
    if (error instanceof PasteRefused) return { refusal: 'tableTooLarge' };
    if (error instanceof RangeError) return { refusal: 'damaged' };
    throw error;
  }
}

function readDocument(reading: Reading): WordDocument {
  const { notices } = reading;
  const blocks = blocksOf(readBody(reading))
    .filter((block) => !isContentsTitle(block))
    .map((block) => withDescriptionNotice(block, reading));
  refuseIf(blocks.length === 0, 'empty');
  if (hasHeaderOrFooter(reading)) notices.add('headers');
  if (new Set(blocks.flatMap(({ level }) => level || [])).size > 2) notices.add('headingLevels');
  return {
    blocks,
    notices: (Object.keys(wordNotices) as WordNotice[]).filter((notice) => notices.has(notice)),
  };
}

/** The block just before a table of contents has its notice. */
function isContentsTitle({ notices, text }: WordBlock): boolean {
  return notices.includes('contents') && contentsTitle.test(text);
}

/** What Totem exported has its own descriptions: its pictures have its name, or stand in its bookmarks. */
function withDescriptionNotice(block: WordBlock, { described, notices }: Reading): WordBlock {
  const isOwn = block.bookmarks.some((name) => name.startsWith('_Tm'));
  if (isOwn || !block.pictures.some((one) => described.has(one) && !one.name.startsWith('Totem ')))
    return block;
  notices.add('descriptions');
  return { ...block, notices: [...block.notices, 'descriptions'] };
}

function hasHeaderOrFooter({ file }: Reading): boolean {
  const references = ['w:headerReference', 'w:footerReference'].flatMap((name) =>
    descendants(file.main.root, name),
  );
  const targets = references.map(
    ({ attributes }) => file.main.relationships.get(attributes['r:id'] ?? '')?.target,
  );
  return [...new Set(targets)].some((target) => {
    const root = target ? file.part(target)?.root : undefined;
    const hasText = descendants(root, 'w:t').some(({ text }) => text.trim() !== '');
    return (
      hasText ||
      ['w:drawing', 'w:pict', 'w:instrText', 'w:fldSimple'].some((name) => descendants(root, name).length > 0)
    );
  });
}
