import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { importWords } from './messages.ts';
import type { GivenSource } from './rules.ts';

/** The source that a form of the team gives. */
export function givenSource(form: Form): GivenSource {
  return {
    title: form.text('title'),
    publisher: form.text('publisher'),
    url: form.text('url'),
    published: form.text('published'),
    readOn: form.text('readOn'),
    licence: form.text('licence'),
    mark: form.text('mark'),
  };
}

/** Asks where an imported list comes from. `givenSource` reads the answers. */
export function listSourceQuestions(lang: Lang): Question[] {
  const w = inLang(importWords, lang);
  const marks = choicesOf({ S: w.markS, P: w.markP, I: w.markI, '?': w.markUnknown });
  return [
    { kind: 'text', name: 'title', label: w.sTitle, hint: w.sTitleHint, maxlength: 300 },
    { kind: 'text', name: 'publisher', label: w.sPublisher, maxlength: 200 },
    { kind: 'url', name: 'url', label: w.sUrl, hint: w.sUrlHint, optional: true, maxlength: 1000 },
    { kind: 'date', name: 'published', label: w.sPublished, hint: w.sPublishedHint, optional: true },
    { kind: 'day', name: 'readOn', label: w.sReadOn, hint: w.sReadOnHint },
    { kind: 'text', name: 'licence', label: w.sLicence, optional: true, maxlength: 500 },
    { kind: 'choice', name: 'mark', label: w.sMark, prompt: false, choices: marks },
  ];
}
