// The fields of an indicator, a source and an event, and those that a figure shares with them.
import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { readDate } from '#kit/fields/cells.ts';
import type { Answers, FormField } from '#kit/fields/form-field.ts';
import { type Mark, marks, type Reading, type Source } from '../core/figure.rules.ts';
import { entryWords as w } from '../core/forms.messages.ts';
import {
  type IndicatorEntry,
  isBefore,
  isSourceAddress,
  type SourcedEvent,
  type SourceEntry,
} from '../core/forms.rules.ts';
import { evidenceWords } from '../core/messages.ts';

export const longText = { lines: 3, max: 2000 } as const;
export const folded = { kind: 'group', folded: true } as const;

export function dateField(label: Said): FormField<PartialDate> {
  return ask
    .text(label)
    .parse((text) => readDate(text).date, 'DATE_INVALID', String)
    .askedAs(ask.date(label, { hint: w.dateHint }));
}

/** A blank gives `usual`, which is shown as a blank, so that its folded group stays closed. */
export function blankFor<const Usual extends string, Code extends string>(
  usual: Usual,
  choice: FormField<Code>,
): FormField<Code | Usual> {
  return choice.optional().map<Code | Usual>(
    (code) => code ?? usual,
    (code) => (code === usual ? null : (code as Code)),
  );
}

export const markField: FormField<Mark> = blankFor(
  'S',
  ask.choice<Mark>(w.mark, evidenceWords, { among: marks, hint: w.markHint }),
);

/** A figure's form asks less of its new indicator than the indicator's own form does. */
export function indicatorFields(form: 'own' | 'figure'): FormField<IndicatorEntry> {
  return ask.group<IndicatorEntry>({
    name: ask.said(w.name),
    definition: ask.said(w.definition, { ...longText, hint: w.definitionHint }),
    unit: ask.said(w.unit, { hint: w.unitHint }).or({ fr: '', en: '' }),
    reading: ask
      .tick(w.rivals)
      .map<Reading>(
        (isTicked) => (isTicked ? 'rivals' : 'series'),
        (reading) => reading === 'rivals',
      )
      .named('rivals')
      .askedIf(form === 'own'),
    note: ask
      .said(w.indicatorNote, longText)
      .named('indicatorNote')
      .optional()
      .askedIf(form === 'own'),
  });
}

/** Without a URL the source is an internal document, unless its page is said not to have been recorded. */
export function sourceFields(form: 'own' | 'other'): FormField<SourceEntry> {
  return ask
    .group({
      title: ask.said(w.sourceTitle, { max: 500 }).named('sourceTitle'),
      publisher: ask.text(w.sourcePublisher).named('sourcePublisher'),
      url: ask
        .text(w.sourceUrl, { hint: w.sourceUrlHint, max: longText.max })
        .check((url) => !isSourceAddress(url) && 'URL_INVALID')
        .named('sourceUrl')
        .optional(),
      published: dateField(w.sourcePublished).named('sourcePublished').optional(),
      sourcePageUnknown: ask.tick(w.sourcePageUnknown).askedIf(form === 'own'),
      note: ask
        .said(w.sourceNote, longText)
        .named('sourceNote')
        .optional()
        .askedIf(form === 'own'),
    })
    .map<SourceEntry>(
      ({ sourcePageUnknown, ...source }) => ({
        ...source,
        internal: source.url === null && !sourcePageUnknown,
      }),
      ({ note = null, ...source }) => ({
        ...source,
        note,
        sourcePageUnknown: source.url === null && !source.internal,
      }),
    );
}

/** What a form suggests for a new source. */
export function sourceBy(publisher: string): SourceEntry {
  return { publisher, title: { fr: '', en: '' }, url: null, published: null, internal: true };
}

/** The publisher does not count, as forms suggest one. */
export function describesSource(answers: Answers): boolean {
  return ['sourceTitleFr', 'sourceTitleEn', 'sourceUrl', 'sourcePublished', 'sourceNoteFr'].some(answers);
}

/** The fault of a figure or an event that has no source. Only one marked as not established may go without. */
export const sourceMissing = { field: 'sourceTitleFr', code: 'REQUIRED' } as const;

export function knownSourceField(sources: readonly Source[]): FormField<Source | null> {
  return ask
    .one(w.knownSource, sources, (one, lang) => ({
      value: one.id,
      label: `${one.publisher}, ${one.title[lang]}`,
    }))
    .optional();
}

export function eventFields(known: readonly Source[]): FormField<SourcedEvent> {
  const details = {
    notBefore: dateField(w.notBefore).optional(),
    notAfter: dateField(w.notAfter).optional(),
    dateWords: ask.said(w.dateWords).optional(),
    dateMark: ask.choice<Mark>(w.dateMark, evidenceWords, { among: marks }).optional(),
    mark: markField,
  };
  return ask
    .group<SourcedEvent>({
      title: ask.said(w.title),
      at: dateField(w.at).optional(),
      text: ask.said(w.text, longText).optional(),
      sources: ask
        .rows(w.source, { source: knownSourceField(known) }, { more: w.anotherSource })
        .named('cited')
        .ifBlank([])
        .map<readonly Source[]>(
          (rows) => rows.flatMap(({ source }) => source ?? []),
          (sources) => sources.map((source) => ({ source })),
        )
        .askedIf(known.length > 0),
      ...ask.section(
        w.newSource,
        { newSource: sourceFields('other').onlyIf(describesSource) },
        { kind: 'group' },
      ),
      ...ask.section(w.more, details, folded),
    })
    .check(
      ({ at, notBefore, notAfter }) =>
        at && (notBefore ?? notAfter) && { field: 'at', code: 'DATE_OR_BOUNDS' },
    )
    .check(
      ({ notBefore, notAfter }) =>
        isBefore(notAfter, notBefore) && { field: 'notAfter', code: 'BOUNDS_REVERSED' },
    )
    .check(
      ({ sources, newSource, mark }) => sources.length === 0 && !newSource && mark !== '?' && sourceMissing,
    );
}
