// Asks whether a company's stated total to date includes a round.
import type { Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { FactContent } from '../figures/data/fact.rules.ts';
import { factText } from './display.rules.ts';
import { statedTotalWords } from './messages.ts';

export function roundBesideTotal(round: FactContent, total: Cents, lang: Lang): string {
  return statedTotalWords.beside[lang](factText(round, lang), formatAmount(total, lang));
}

export function inTotalQuestion(label: string, hint: string, lang: Lang): Question {
  const choices = (['yes', 'no'] as const).map((value) => ({ value, label: statedTotalWords[value][lang] }));
  return { kind: 'radio', name: 'inTotal', label, hint, choices, optional: true };
}
