// Data blocks for another document, with notes as in a dossier.
import type { Lang } from '#kit/base/i18n.ts';
import { type BlockPart, blockPart } from '#kit/pdf/designed-document.ts';
import { blockNotes } from '../../model/block-notes.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import { storedBlock } from '../dossier/embeds/stored-block.rules.ts';

/** The notes are numbered from 1. */
export function notedBlocks(
  overview: readonly AnswerBlock[],
  lang: Lang,
  colour: string | null,
): { blocks: BlockPart[]; notes: readonly string[] } {
  const notes = blockNotes({ answers: [], overview }, lang);
  const blocks = overview.map((one) => blockPart(storedBlock(one, lang, { colour }), notes?.numberOf(one)));
  return { blocks, notes: notes?.texts ?? [] };
}
