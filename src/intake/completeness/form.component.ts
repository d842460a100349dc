import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { saidMax } from '../requests/rules.ts';
import { completenessRefusals, completenessWords } from './messages.ts';

export { completenessRefusals, completenessWords };

/** The fields that `readMissing` reads. `items` are the parts of the call that can be ticked. */
export function missingQuestions(lang: Lang, items: readonly Choice[] = []): Question[] {
  const w = inLang(completenessWords, lang);
  const ticks: Question = { kind: 'ticks', name: 'item', label: w.missingItems, choices: items };
  const label = items.length > 0 ? w.otherMissing : w.missingItems;
  return [
    ...(items.length > 0 ? [ticks] : []),
    { kind: 'long', name: 'others', label, hint: w.onePerLine, maxlength: saidMax },
    { kind: 'long', name: 'said', label: w.said, optional: true, lines: 4, maxlength: saidMax },
    { kind: 'day', name: 'due', label: w.due, optional: true },
  ];
}
