// The figure form, for a module that keeps the figure itself and does not publish it.

import type { Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Figure, Source } from '../core/figure.rules.ts';
import { entryRefusals, entryWords } from '../core/forms.messages.ts';
import {
  describesSource,
  type EntryReader,
  type EntryRefusal,
  formValues,
  readFigure,
  readSource,
} from '../core/forms.rules.ts';
import type { Measured } from '../core/percentage.rules.ts';
import { figureQuestions, withEnglish } from './questions.component.ts';

/** A figure of a dossier is a number or a text: the dossier has its own way to say that one is not known. */
export function privateFigureQuestions(lang: Lang, sources: readonly Source[]): Question[] {
  const asked = figureQuestions(lang, sources).map((one) =>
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

function sourceValues(source: Source | null | undefined): Record<string, string> {
  return formValues({
    sourceTitle: source?.title,
    sourcePublisher: source?.publisher,
    sourceUrl: source?.url,
    sourcePublished: source?.published,
  });
}

export function privateFigureValues(figure: Figure): Record<string, string> {
  return { ...figureValues(figure), ...sourceValues(figure.source) };
}

export interface PrivateFigureTarget {
  readonly id: string;
  readonly indicator: Measured & { readonly id: string };
  /** Those that may be chosen. */
  readonly sources: readonly Source[];
  readonly corrected: Figure | undefined;
}

function readPrivateSource(read: EntryReader, form: Form, target: PrivateFigureTarget): Source | null {
  const { id, sources, corrected } = target;
  if (!read.has('source')) {
    const { publisher, title, url, published, note = null } = readSource(read);
    return { id, key: id, publisher, title, url, published, note };
  }
  // A correction's form describes the former source. Left as it is, that description gives way to the choice.
  const former = sourceValues(corrected?.source);
  const isUnchanged = corrected && form.text('sourceTitleFr') === former['sourceTitleFr'];
  if (describesSource(read) && !isUnchanged) read.object('source', 'CHOSEN_AND_NEW');
  const chosen = read.choice(
    'source',
    sources.map((one) => one.id),
  );
  return sources.find((one) => one.id === chosen) ?? null;
}

export function readPrivateFigure(form: Form, target: PrivateFigureTarget): Result<Figure, Objection> {
  const read = new FormReader<EntryRefusal>(form);
  const { says, ...entry } = readFigure(read, target.indicator);
  if ('unknownReason' in says) read.object('value', 'ONE_VALUE');
  const isUnsourced = entry.mark === '?' && !describesSource(read) && !read.has('source');
  return read.result<Figure>({
    id: target.id,
    indicatorId: target.indicator.id,
    replaces: target.corrected?.id ?? null,
    ...entry,
    value: null,
    precision: 'exact',
    text: null,
    unknownReason: null,
    ...says,
    replacedBy: null,
    source: isUnsourced ? null : readPrivateSource(read, form, target),
  });
}

export const privateFigureRefusals = entryRefusals;
export const privateFigureWords = {
  correctFigure: entryWords.correctFigure,
  saveFigure: entryWords.saveFigure,
};
