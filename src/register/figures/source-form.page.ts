import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { givenSource } from '../sources/form.page.ts';
import { importWords } from '../sources/messages.ts';
import type { ListedSource } from '../sources/queries.ts';
import type { GivenFigureSource } from './forms.rules.ts';
import { figureFormWords } from './messages.ts';

/** Asks for the source of a figure or a definition: an existing one, or a new one. `extra` ends the group. */
export function sourceQuestions(
  lang: Lang,
  sources: readonly ListedSource[],
  ...extra: Question[]
): Question {
  const w = inLang(figureFormWords, lang);
  const choices = sources.map((one) => ({ value: one.slug, label: `${one.title} (${one.publisher})` }));
  const urlHint = importWords.sUrlHint[lang];
  return {
    kind: 'group',
    name: 'source',
    label: w.sourceLegend,
    questions: [
      { kind: 'choice', name: 'known', label: w.known, hint: w.knownHint, prompt: w.another, choices },
      { kind: 'text', name: 'title', label: w.sTitle, maxlength: 300 },
      { kind: 'text', name: 'publisher', label: w.sPublisher, maxlength: 200 },
      { kind: 'url', name: 'url', label: w.sUrl, hint: urlHint, optional: true, maxlength: 1000 },
      { kind: 'date', name: 'published', label: w.sPublished, hint: w.sPublishedHint, optional: true },
      { kind: 'text', name: 'licence', label: w.sLicence, optional: true, maxlength: 500 },
      { kind: 'day', name: 'readOn', label: w.readOn },
      ...extra,
    ],
  };
}

/** The answers to `sourceQuestions`. */
export function sourceGiven(form: Form): GivenFigureSource {
  return { known: form.text('known'), ...givenSource(form) };
}
