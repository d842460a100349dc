import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import type { Application, Partner } from '../model/application.rules.ts';

export function partnersQuestion({ call }: Application, lang: Lang): Question {
  const w = inLang(stepWords, lang);
  return {
    kind: 'rows',
    name: 'partner',
    label: applicationWords.partner[lang],
    more: w.morePartners,
    optional: call.rules.privateShareMin === null,
    questions: [
      { kind: 'text', name: 'name', label: w.name },
      { kind: 'amount', name: 'amount', label: w.brings, optional: true },
    ],
  };
}

export function partnerValues(partners: readonly Partner[], lang: Lang): Record<string, string> {
  return Object.fromEntries(
    partners.flatMap(({ name, cents }, index) => [
      [`partner-${index + 1}-name`, name],
      [`partner-${index + 1}-amount`, typedAmount(cents, lang)],
    ]),
  );
}
