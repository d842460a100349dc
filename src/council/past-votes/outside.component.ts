import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { blockWords, outcomeWords } from '../deliberations/messages.ts';
import { outsideWords, pastRefusals, pastWords } from './messages.ts';
import { outsideCounts } from './outside.rules.ts';

export const outsideVoteRefusals = pastRefusals;

/** What `readOutsideVote` reads. */
export function outsideVoteQuestions(lang: Lang): Question[] {
  const w = inLang(outsideWords, lang);
  const outcomes = choicesOf(inLang(outcomeWords, lang), ['adopted', 'rejected', 'not_adopted']);
  return [
    { kind: 'text', name: 'assembly', label: w.assembly, hint: w.assemblyHint, maxlength: 200 },
    { kind: 'day', name: 'date', label: pastWords.date[lang] },
    { kind: 'text', name: 'number', label: w.number, width: 'medium', maxlength: 60 },
    { kind: 'text', name: 'object', label: w.object, maxlength: 300 },
    { kind: 'radio', name: 'outcome', label: w.outcome, choices: outcomes },
    {
      kind: 'group',
      name: 'counts',
      label: w.counts,
      folded: true,
      questions: outsideCounts.map((name) => ({
        kind: 'number',
        name,
        label: blockWords[name][lang],
        optional: true,
      })),
    },
  ];
}
