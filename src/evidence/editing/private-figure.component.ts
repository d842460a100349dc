// The figure form, for a module that keeps the figure itself and does not publish it.

import type { Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Figure } from '../core/figure.rules.ts';
import { entryRefusals, entryWords } from '../core/forms.messages.ts';
import {
  describesSource,
  type EntryRefusal,
  formValues,
  readFigure,
  readSource,
} from '../core/forms.rules.ts';
import { figureQuestions, withEnglish } from './questions.component.ts';

/** A figure of a dossier is a number or a text: the dossier has its own way to say that one is not known. */
export function privateFigureQuestions(lang: Lang): Question[] {
  const asked = figureQuestions(lang, []).map((one) =>
    one.kind === 'group'
      ? { ...one, questions: one.questions.filter(({ name }) => name !== 'unknownReasonFr') }
      : one,
  );
  return withEnglish(lang, asked);
}

export function figureValues(figure: Figure): Record<string, string> {
  const { value, asOf, perimeter, unknownReason, note, precision, mark, standing } = figure;
  return formValues({
    value,
    asOf,
    perimeter,
    unknownReason,
    note,
    valueText: figure.text,
    ownUnit: figure.unit,
    dateUnknown: asOf === null,
    precision: precision !== 'exact' && precision,
    mark: mark !== 'S' && mark,
    standing: standing !== 'equal' && standing,
  });
}

export function privateFigureValues(figure: Figure): Record<string, string> {
  const { source } = figure;
  return {
    ...figureValues(figure),
    ...formValues({
      sourceTitle: source?.title,
      sourcePublisher: source?.publisher,
      sourceUrl: source?.url,
      sourcePublished: source?.published,
    }),
  };
}

export function readPrivateFigure(
  form: Form,
  ids: Pick<Figure, 'id' | 'indicatorId' | 'replaces'>,
): Result<Figure, Objection> {
  const read = new FormReader<EntryRefusal>(form);
  const { says, ...entry } = readFigure(read);
  if ('unknownReason' in says) read.object('value', 'ONE_VALUE');
  const source = entry.mark === '?' && !describesSource(read) ? null : readSource(read);
  return read.result<Figure>({
    ...ids,
    ...entry,
    value: null,
    precision: 'exact',
    text: null,
    unknownReason: null,
    ...says,
    replacedBy: null,
    source: source && {
      id: ids.id,
      key: ids.id,
      publisher: source.publisher,
      title: source.title,
      url: source.url,
      published: source.published,
      note: source.note ?? null,
    },
  });
}

export const privateFigureRefusals = entryRefusals;
export const privateFigureWords = {
  correctFigure: entryWords.correctFigure,
  saveFigure: entryWords.saveFigure,
};
