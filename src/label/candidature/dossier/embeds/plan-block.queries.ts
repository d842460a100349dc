// The plan's blocks that an answer can show.
import type { Lang } from '#kit/base/i18n.ts';
import type { Block } from '#kit/blocks/block.ts';
import { blockTable, joined } from '#kit/blocks/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { BlockChoice } from '#register/public.ts';
import type { Plan } from '../../../model/plan.rules.ts';
import { type AnswerBlock, planPrefix } from '../../../model/rich-answer.rules.ts';
import { planBlockChoiceNames, planBlockWords } from '../../plan/block-words.rules.ts';
import { dossierBlockNames, planBlock } from '../../plan/blocks.rules.ts';
import { filedPlan } from '../../plan/filed.rules.ts';
import { readPlan } from '../../plan/queries.ts';

export async function dossierPlan(ctx: Ctx, candidatureId: string): Promise<Plan | null> {
  return filedPlan(await readPlan(ctx, candidatureId));
}

/** Their captions are blank, so that a title follows the plan's values. */
export async function planBlockChoices(ctx: Ctx, candidatureId: string, lang: Lang): Promise<BlockChoice[]> {
  const plan = await dossierPlan(ctx, candidatureId);
  if (!plan) return [];
  return dossierBlockNames
    .filter((name) => planBlock(name, plan, lang))
    .map((name) => ({ id: planPrefix + name, label: planBlockChoiceNames[name][lang], caption: '' }));
}

/** For the readers of plain text. */
function textsOf(block: Block, lang: Lang): AnswerBlock[Lang] {
  const { head, rows } = blockTable(block, lang);
  const items = rows.map(({ cells: [label = '', ...cells] }) => ({
    label,
    text: joined(...cells.map((text, rank) => text && `${head[rank + 1] ?? ''} ${text}`.trim())),
    value: null,
    note: '',
  }));
  return {
    title: block.title,
    items,
    caveat: joined(block.caption, block.caveat),
    definition: planBlockWords.definition[lang],
    perimeter: planBlockWords.perimeter[lang],
    source: planBlockWords.source[lang],
  };
}

export function planAnswerBlock(plan: Plan | null, id: string, at: Date): AnswerBlock | null {
  const name = dossierBlockNames.find((one) => planPrefix + one === id);
  const fr = name && plan && planBlock(name, plan, 'fr');
  const en = name && plan && planBlock(name, plan, 'en');
  if (!fr || !en) return null;
  const day = civilDay(at);
  return { id, kind: 'figures', day, fr: textsOf(fr, 'fr'), en: textsOf(en, 'en'), described: { fr, en } };
}
