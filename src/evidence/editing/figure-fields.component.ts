// The fields of a figure, with its indicator and its source.

import { typedNumber } from '#kit/base/numbers.ts';
import { present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { Answers, FormField } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { Indicator, Source } from '../core/figure.rules.ts';
import { entryWords as w } from '../core/forms.messages.ts';
import { type FigureEntry, type IndicatorEntry, parseFigureValue } from '../core/forms.rules.ts';
import { evidenceWords } from '../core/messages.ts';
import { isPercentage, type Measured, percentageFault } from '../core/percentage.rules.ts';
import { withEnglishLast } from './english-last.component.ts';
import {
  blankFor,
  dateField,
  describesSource,
  folded,
  indicatorFields,
  knownSourceField,
  longText,
  markField,
  sourceFields,
  sourceMissing,
} from './fields.component.ts';

/** One of these indicators, or a new one. */
export function indicatorField(
  known: readonly Indicator[],
  isListed: boolean,
): FormField<Indicator | IndicatorEntry> {
  const described = indicatorFields('figure').onlyWith('indicator', ['']);
  return ask
    .group({
      indicator: ask
        .one(w.knownIndicator, known, ({ id, name }, lang) => ({ value: id, label: name[lang] }))
        .optional()
        .askedIf(isListed),
      ...ask.section(
        isListed ? w.newIndicator : w.indicator,
        { described },
        { kind: 'group', folded: isListed },
      ),
      nameFr: ask.hidden(),
    })
    .check(({ indicator, nameFr }) => indicator && nameFr && { field: 'indicator', code: 'CHOSEN_AND_NEW' })
    .map<Indicator | IndicatorEntry>(
      (answers) => present(answers.indicator ?? answers.described, 'an indicator is chosen or described'),
      (entry) => ({ indicator: null, described: entry, nameFr: '' }),
    );
}

interface Options {
  /** Those that may be chosen. */
  readonly sources: readonly Source[];
  /** A dossier has its own way to say that a figure is not known. */
  readonly isPrivate?: boolean;
  /** Of the source that a correction's form describes. Left as it is, that description gives way to a chosen source. */
  readonly formerTitle?: string | undefined;
}

interface Details
  extends Pick<FigureEntry, 'precision' | 'text' | 'unknownReason' | 'unit' | 'mark' | 'standing' | 'note'> {
  readonly dateUnknown: boolean;
  readonly aboveHundred: boolean;
}

function detailFields(isPrivate: boolean): FormFields<Details> {
  const standings = { most_sources: evidenceWords.mostSources, minority: evidenceWords.minority };
  return {
    precision: blankFor('exact', ask.choice(w.precision, { about: w.about, more_than: w.more_than })),
    text: ask.said(w.valueText, { max: 500 }).named('valueText').optional(),
    unknownReason: ask.said(w.unknownReason, { max: longText.max }).optional().askedIf(!isPrivate),
    dateUnknown: ask.tick(w.dateUnknown),
    aboveHundred: ask.tick(w.aboveHundred),
    unit: ask.said(w.ownUnit).named('ownUnit').optional(),
    mark: markField,
    standing: blankFor('equal', ask.choice(w.standing, standings)),
    note: ask.said(w.note, longText).optional(),
  };
}

export function figureFields<Of extends Measured>(
  indicator: FormField<Of>,
  { sources, isPrivate = false, formerTitle }: Options,
): FormField<FigureEntry<Of>> {
  const isNew = (answers: Answers): boolean => describesSource(answers) && answers('source') === '';
  const isRetyped = (answers: Answers): boolean =>
    describesSource(answers) && answers('sourceTitleFr') !== formerTitle;
  const fields = ask
    .group({
      indicator,
      value: ask
        .text(w.value, { hint: w.valueHint, width: 'short', hasDecimals: true })
        .resolve(parseFigureValue, typedNumber)
        .ifBlank(null),
      asOf: dateField(w.asOf).ifBlank(null),
      perimeter: ask.said(w.perimeter, { hint: w.perimeterHint, max: 500 }),
      source: knownSourceField(sources).askedIf(sources.length > 0),
      ...ask.section(w.newSource, { newSource: sourceFields('other').onlyIf(isNew) }, { kind: 'group' }),
      ...ask.section(w.more, detailFields(isPrivate), folded),
      // For the rules below.
      sent: ask.group({
        value: ask.hidden(),
        describesSource: ask.fixed(true).onlyIf(isRetyped),
      }),
    })
    .check(({ value, text, unknownReason }) => {
      const isOne = [value, text, unknownReason].filter((one) => one !== null).length === 1;
      return (!isOne || (isPrivate && unknownReason !== null)) && { field: 'value', code: 'ONE_VALUE' };
    })
    .check(({ indicator: measured, value, unit, aboveHundred, sent }) => {
      if (sent.value.endsWith('%') && !isPercentage(measured, unit))
        return { field: 'value', code: 'NUMBER_INVALID' };
      const code = value === null ? null : percentageFault(measured, value, unit);
      const isConfirmed = code === 'PERCENTAGE_UNCONFIRMED' && aboveHundred;
      return code && !isConfirmed && { field: 'value', code };
    })
    .check(({ asOf, dateUnknown }) => asOf === null && !dateUnknown && { field: 'asOf', code: 'REQUIRED' })
    .check(
      ({ source, sent }) => source && sent.describesSource && { field: 'source', code: 'CHOSEN_AND_NEW' },
    )
    .check(({ source, newSource, mark }) => !source && !newSource && mark !== '?' && sourceMissing)
    .map<FigureEntry<Of>>(
      ({ dateUnknown, aboveHundred, sent, ...figure }) => ({
        ...figure,
        precision: figure.value === null ? 'exact' : figure.precision,
      }),
      (figure) => ({
        ...figure,
        dateUnknown: figure.asOf === null,
        aboveHundred: false,
        sent: { value: '', describesSource: null },
      }),
    );
  return withEnglishLast(fields);
}
