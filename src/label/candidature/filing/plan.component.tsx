import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { dossierBlockNames } from '../plan/blocks.rules.ts';
import { PlanView } from '../plan/view.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly content: { readonly plan?: Plan };
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
}

/** The plan that filing freezes, or froze. */
export function FrozenPlan({ visit: { lang, href }, content: { plan }, images }: Props): VNode | null {
  if (!plan) return null;
  return (
    <section aria-labelledby="frozen-plan">
      <h2 id="frozen-plan">{planBlockWords.plan[lang]}</h2>
      <PlanView plan={plan} lang={lang} names={dossierBlockNames} images={href(`${images}/`)} />
    </section>
  );
}
