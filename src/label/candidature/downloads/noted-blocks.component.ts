// Data blocks for another document, drawn and annotated as in a dossier.
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DataBlock } from '#kit/pdf/dossier.ts';
import { logoBytes } from '#register/public.ts';
import { blockNotes } from '../../model/block-notes.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import { dataBlock } from './answer-blocks.component.ts';

/** The notes are numbered from 1. */
export async function notedBlocks(
  ctx: Ctx,
  overview: readonly AnswerBlock[],
  lang: Lang,
  colour: string | null,
): Promise<{ blocks: DataBlock[]; notes: readonly string[] }> {
  const files = new Map<string, Buffer>();
  for (const logo of overview.flatMap((one) => one.logos ?? [])) {
    const bytes = logo && (await logoBytes(ctx, logo.sha256));
    if (bytes) files.set(logo.sha256, bytes);
  }
  const notes = blockNotes({ answers: [], overview }, lang);
  const printing = { lang, files, notes, look: { colour, logo: null, maps: [] } };
  return { blocks: overview.map((one) => dataBlock(one, '', printing)), notes: notes?.texts ?? [] };
}
