import type { Lang, Said } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formWords } from '#kit/forms/messages.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Fault, Form } from '#kit/http/form.ts';
import { reasonFaults } from '../jury/declaration-form.rules.ts';
import { conflictWords } from './messages.ts';

export interface PairChoices {
  readonly dossiers: readonly { readonly id: string; readonly title: Said }[];
  readonly experts: readonly { readonly id: string; readonly name: string }[];
}

/** An expert, then an application. */
export function pairQuestions(lang: Lang, { dossiers, experts }: PairChoices): Question[] {
  const w = inLang(conflictWords, lang);
  const prompt = formWords.choose[lang];
  const names = experts.map((one) => ({ value: one.id, label: one.name }));
  const titles = dossiers.map((one) => ({ value: one.id, label: one.title[lang] }));
  return [
    { kind: 'picker', name: 'expert', label: w.expert, prompt, choices: names },
    { kind: 'choice', name: 'dossier', label: w.dossier, prompt, choices: titles },
  ];
}

export function pairFaults({ text }: Form): Fault[] {
  const missing = ['expert', 'dossier'].find((field) => text(field) === '');
  return [...(missing ? [{ field: missing, code: 'PAIR_REQUIRED' }] : []), ...reasonFaults(text('reason'))];
}
