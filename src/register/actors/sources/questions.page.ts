import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { importWords } from './messages.ts';

export const sourceQuestionWords = {
  citeSource: { fr: 'Citer une source (facultatif)', en: 'Cite a source (optional)' },
  sourceHint: {
    fr: 'Sans source, la page de l’organisation indique « Saisie de l’équipe » et la date du jour.',
    en: 'Without a source, the organisation’s page credits your team, with today’s date.',
  },
  sourceTitle: { fr: 'Titre de la source', en: 'Title of the source' },
  sourceDate: { fr: 'Date de la source', en: 'Date of the source' },
} as const;

/** The folded group of a source that may be left blank. The action fills the blanks with `orTeamSource`. */
export function optionalSource(lang: Lang, questions: readonly Question[]): Question {
  const w = inLang(sourceQuestionWords, lang);
  return {
    kind: 'group',
    name: 'source',
    label: w.citeSource,
    hint: w.sourceHint,
    folded: 'always',
    questions,
  };
}

/** Asks where the information comes from, if not from the team. `givenSource` reads the answers. */
export function sourceQuestions(lang: Lang): Question {
  const w = inLang(sourceQuestionWords, lang);
  const i = inLang(importWords, lang);
  const marks = choicesOf({ S: i.markS, P: i.markP, I: i.markI, '?': i.markUnknown });
  return optionalSource(lang, [
    { kind: 'text', name: 'title', label: w.sourceTitle, optional: true },
    { kind: 'text', name: 'publisher', label: i.sPublisher, optional: true },
    { kind: 'text', name: 'url', label: i.sUrl, hint: i.sUrlHint, optional: true },
    { kind: 'date', name: 'published', label: w.sourceDate, hint: i.sPublishedHint, optional: true },
    { kind: 'day', name: 'readOn', label: i.sReadOn, optional: true },
    { kind: 'text', name: 'licence', label: i.sLicence, optional: true },
    { kind: 'choice', name: 'mark', label: i.sMark, choices: marks, prompt: false },
  ]);
}
