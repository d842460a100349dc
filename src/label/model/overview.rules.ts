import type { Lang } from '#kit/base/i18n.ts';
import type { AnswerBlock } from './rich-answer.rules.ts';

/** What a first page says, one line for each block. Dates are left out: they change each day while it says the same. */
export function overviewLines(overview: readonly Pick<AnswerBlock, Lang>[], lang: Lang): string[] {
  return overview.map((block) => {
    const { title, claim = title, items, caveat = '' } = block[lang];
    const values = items.map(({ label, text, figures = [] }) =>
      [label, text, ...figures.map((one) => `${one.label} ${one.value}`)].filter(Boolean).join(' · '),
    );
    return `${claim} (${values.join(', ')}). ${caveat}`.trim();
  });
}
