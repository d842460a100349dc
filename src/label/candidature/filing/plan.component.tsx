import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import type { Plan } from '../../model/plan.rules.ts';
import { fileId } from '../../model/rich-answer.rules.ts';
import { planBlock } from '../plan/blocks.component.ts';
import { planBlockWords } from '../plan/blocks.messages.ts';

const shownBlocks = [
  'targets',
  'timeline',
  'funders',
  'actions',
  'budget',
  'team',
  'board',
  'place',
] as const;

interface Props {
  readonly visit: Visit;
  readonly content: { readonly plan?: Plan };
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
}

/** The plan that filing freezes, or froze. */
export function FrozenPlan({ visit, content: { plan }, images }: Props): VNode | null {
  if (!plan) return null;
  const { lang } = visit;
  const imageAddress = (image: { readonly sha256: string }): string =>
    visit.href(`${images}/${fileId(image)}`);
  return (
    <section class="stack" aria-labelledby="frozen-plan">
      <h2 id="frozen-plan">{planBlockWords.plan[lang]}</h2>
      {plan.ambition && <p class="lead">{plan.ambition}</p>}
      {shownBlocks.map((name) => {
        const block = planBlock(name, plan, lang);
        // The plan is the source of all its blocks, so their common note is given once.
        return (
          block && (
            <BlockView
              key={name}
              block={{ ...block, note: undefined }}
              lang={lang}
              imageAddress={imageAddress}
            />
          )
        );
      })}
      <p class="field-hint">{planBlockWords.note[lang]}</p>
    </section>
  );
}
