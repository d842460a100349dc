import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { observatoryAnswers } from '#register/parts.tsx';
import { readObservatory } from '#register/public.ts';
import { both, type Measure } from '../core/rules.ts';
import { measureWords } from './messages.ts';
import type { YearData } from './queries.ts';
import { companyPerimeter } from './register.component.ts';

const head: readonly Said[] = [
  { fr: 'Indicateur', en: 'Indicator' },
  { fr: 'Valeur', en: 'Value' },
  { fr: 'Détail', en: 'Detail' },
];

/** The dashboard's origins, outcomes and funding of companies at the end of the year, each as a table. */
export async function observatoryMeasures(
  ctx: Ctx,
  { until, today, register }: YearData,
): Promise<Measure[]> {
  const observatory = await readObservatory(ctx, until);
  const answers = { fr: observatoryAnswers(observatory, 'fr'), en: observatoryAnswers(observatory, 'en') };
  // The number of companies founded says nothing of their outcomes.
  const known = (['origins', 'outcomes', 'funding'] as const).filter((topic) =>
    answers.fr[topic].figures.some(({ key }) => key !== 'creees'),
  );
  return known.map((topic): Measure => {
    const text = (part: 'title' | 'definition' | 'coverage'): Said =>
      both((lang) => answers[lang][topic][part]);
    const rows = answers.fr[topic].figures.map((_, at) =>
      (['label', 'text', 'note'] as const).map((part) =>
        both((lang) => answers[lang][topic].figures[at]?.[part] ?? ''),
      ),
    );
    return {
      key: `company-${topic}`,
      section: topic === 'funding' ? 'funding' : 'companies',
      label: text('title'),
      display: { kind: 'table', head, rows },
      note: {
        definition: text('definition'),
        coverage: text('coverage'),
        perimeter: companyPerimeter(register),
        source: measureWords.directory,
        day: today,
      },
    };
  });
}
