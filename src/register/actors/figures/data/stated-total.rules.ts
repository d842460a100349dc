// What every page and document says beside funds raised that rest on a source's stated total.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import type { FactTotal } from './summary.rules.ts';

export const statedWords = {
  label: { fr: 'Fonds levés déclarés', en: 'Stated funds raised' },
  total: { fr: 'total déclaré', en: 'stated total' },
  some: { fr: 'avec des totaux déclarés', en: 'with stated totals' },
  andLater: {
    fr: (amount: string) => `total déclaré de ${amount} et levées ultérieures`,
    en: (amount: string) => `stated total of ${amount} plus later rounds`,
  },
  aid: {
    fr: (amount: string) => `peut inclure ${amount} de subventions ou de prêts`,
    en: (amount: string) => `may include ${amount} of grants or loans`,
  },
} as const;

export const statedTotalCaveat: Said = {
  fr: 'Les totaux déclarés peuvent inclure des prêts et des subventions.',
  en: 'Stated totals may include loans and grants.',
};

/** Empty unless a grant or a loan is known that the stated total may include. */
export function aidNote({ aidCents }: Pick<FactTotal, 'aidCents'>, lang: Lang): string {
  return aidCents ? statedWords.aid[lang](formatShortAmount(aidCents, lang)) : '';
}

/** Empty for a sum of rounds. */
export function statedNote(total: Pick<FactTotal, 'euroCents' | 'stated' | 'aidCents'>, lang: Lang): string {
  const content = total.stated?.content;
  if (content?.is !== 'money') return '';
  const basis =
    content.cents < (total.euroCents ?? 0n)
      ? statedWords.andLater[lang](formatShortAmount(content.cents, lang))
      : statedWords.total[lang];
  return [basis, aidNote(total, lang)].filter(Boolean).join(', ');
}
