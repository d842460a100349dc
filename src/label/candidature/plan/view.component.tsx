// A plan for those who only read it.
import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { BlockView } from '#kit/ui/block.tsx';
import type { Plan } from '../../model/plan.rules.ts';
import { fileId } from '../../model/rich-answer.rules.ts';
import { planBlockWords } from './block-words.rules.ts';
import { type PlanBlockName, planBlock } from './blocks.rules.ts';

interface Props {
  readonly plan: Plan;
  readonly lang: Lang;
  readonly names: readonly PlanBlockName[];
  /** A picture's address, up to its id. Without it, pictures are left out. */
  readonly images?: string;
}

/** The plan is the source of all its blocks, so their note is given once. */
export function PlanView({ plan, lang, names, images }: Props): VNode {
  const imageAddress = (image: { readonly sha256: string }): string => images + fileId(image);
  const blocks = names.flatMap((name) => planBlock(name, plan, lang) ?? []);
  return (
    <div class="stack">
      {plan.ambition && <p class="lead">{plan.ambition}</p>}
      {blocks.map((block) => (
        <BlockView
          key={block.title}
          block={{ ...block, note: undefined }}
          lang={lang}
          imageAddress={images ? imageAddress : undefined}
        />
      ))}
      {blocks.length > 0 && <p class="block-note">{planBlockWords.note[lang]}</p>}
    </div>
  );
}
