import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { importWords } from './messages.ts';

export const sourceQuestionWords = {
  source: { fr: 'Source de ces informations', en: 'Source of this information' },
  sourceTitle: { fr: 'Titre de la source', en: 'Title of the source' },
  sourceDate: { fr: 'Date de la source', en: 'Date of the source' },
} as const;

/** Asks where the information comes from. `givenSource` reads the answers. */
export function sourceQuestions(lang: Lang, optional = false): Question {
  const w = inLang(sourceQuestionWords, lang);
  const i = inLang(importWords, lang);
  const marks = choicesOf({ S: i.markS, P: i.markP, I: i.markI, '?': i.markUnknown });
  return {
    kind: 'group',
    name: 'source',
    label: w.source,
    questions: [
      { kind: 'text', name: 'title', label: w.sourceTitle, optional },
      { kind: 'text', name: 'publisher', label: i.sPublisher, optional },
      { kind: 'text', name: 'url', label: i.sUrl, hint: i.sUrlHint, optional: true },
      { kind: 'date', name: 'published', label: w.sourceDate, hint: i.sPublishedHint, optional: true },
      { kind: 'day', name: 'readOn', label: i.sReadOn, optional },
      { kind: 'text', name: 'licence', label: i.sLicence, optional: true },
      { kind: 'choice', name: 'mark', label: i.sMark, choices: marks, prompt: false },
    ],
  };
}
