import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { givenSource } from '../sources/form.page.ts';
import { importWords } from '../sources/messages.ts';
import type { ListedSource } from '../sources/queries.ts';
import { optionalSource } from '../sources/questions.page.ts';
import type { GivenFigureSource } from './forms.rules.ts';
import { figureFormWords } from './messages.ts';

/** Asks for the source of a definition or a list: an existing one, or a new one. `extra` ends the group. */
export function sourceQuestions(
  lang: Lang,
  sources: readonly ListedSource[],
  ...extra: Question[]
): Question {
  const questions = [...sourceFields(lang, sources, false), ...extra];
  return { kind: 'group', name: 'source', label: figureFormWords.sourceLegend[lang], questions };
}

/** The same for a fact or a figure, where it is optional. A correction shows the source that it keeps. */
export function optionalSourceQuestions(
  lang: Lang,
  sources: readonly ListedSource[],
  isCorrection: boolean,
): Question {
  const group = optionalSource(lang, [...sourceFields(lang, sources, true), markQuestion(lang)]);
  return isCorrection ? { ...group, folded: true } : group;
}

export function markQuestion(lang: Lang): Question {
  const w = inLang(importWords, lang);
  const choices = choicesOf({ S: w.markS, P: w.markP, I: w.markI, '?': w.markUnknown });
  return { kind: 'choice', name: 'mark', label: figureFormWords.worth[lang], choices, prompt: false };
}

function sourceFields(lang: Lang, sources: readonly ListedSource[], optional: boolean): Question[] {
  const w = inLang(figureFormWords, lang);
  const choices = sources.map((one) => ({ value: one.slug, label: `${one.title} (${one.publisher})` }));
  const urlHint = importWords.sUrlHint[lang];
  return [
    {
      kind: 'choice',
      name: 'known',
      label: w.known,
      hint: w.knownHint,
      prompt: w.another,
      choices,
      optional,
    },
    { kind: 'text', name: 'title', label: w.sTitle, optional, maxlength: 300 },
    { kind: 'text', name: 'publisher', label: w.sPublisher, optional, maxlength: 200 },
    { kind: 'url', name: 'url', label: w.sUrl, hint: urlHint, optional: true, maxlength: 1000 },
    { kind: 'date', name: 'published', label: w.sPublished, hint: w.sPublishedHint, optional: true },
    { kind: 'text', name: 'licence', label: w.sLicence, optional: true, maxlength: 500 },
    { kind: 'day', name: 'readOn', label: w.readOn, optional },
  ];
}

/** The answers to `sourceQuestions`. */
export function sourceGiven(form: Form): GivenFigureSource {
  return { known: form.text('known'), ...givenSource(form) };
}
