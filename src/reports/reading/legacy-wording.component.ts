// The sentences of the DOCX files that releases 27228120 and b8768ae6 issued. They must not change.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { type Bar, type Content, type Entry, entriesOf, type Measure } from '../core/rules.ts';
import { legacyWords } from './legacy.messages.ts';

export function readOnText({ day, year }: Content, lang: Lang): string {
  const text = legacyWords.readOn[lang](formatPartialDate(day, lang));
  return day > `${year}-12-31` ? text : `${text} ${legacyWords.notOver[lang]}`;
}

/** Null for an unknown value, a chart or a table. */
export function valueText({ display }: Measure, lang: Lang): string | null {
  return display.kind === 'figure' ? (display.text?.[lang] ?? null) : null;
}

/** Last year's value of a figure, if it is known. For a chart, what last year's bars rest on. */
export function previousText({ previous }: Entry, year: number, lang: Lang): string {
  const w = inLang(legacyWords, lang);
  const start = `${year - 1}${w.colon}`;
  if (!previous) return '';
  const details = [previous.basis?.[lang], previous.isComputed && w.computed].filter(Boolean).join(', ');
  const value = valueText(previous, lang);
  if (value === null) return details && start + details;
  return start + value + (details && ` (${details})`);
}

/** The sentences shown under a figure or a chart. */
export function remarksOf({ previous, comparison, remark }: Entry, lang: Lang): string[] {
  return [previous && comparison, remark].flatMap((one) => one?.[lang] ?? []);
}

export function previousBarText({ previous }: Entry, bar: Bar, year: number, lang: Lang): string {
  const bars = previous?.display.kind === 'chart' ? previous.display.bars : [];
  const before = bars.find((one) => one.label.fr === bar.label.fr);
  return before ? `${year - 1}${legacyWords.colon[lang]}${before.text[lang]}` : '';
}

export function noteFacts({ note, previous }: Entry, year: number, lang: Lang): PdfFact[] {
  const w = inLang(legacyWords, lang);
  const facts = [
    { label: w.definition, value: note.definition[lang] },
    { label: w.perimeter, value: note.perimeter[lang] },
    { label: w.source, value: note.source[lang] },
    { label: w.day, value: formatPartialDate(note.day, lang) },
    { label: w.coverage, value: note.coverage[lang] },
  ];
  if (!previous) return facts;
  const { coverage, source, day } = previous.note;
  const sentences = [
    previous.isComputed ? w.fromData(formatPartialDate(day, lang)) : w.fromReport(year - 1),
    source[lang] !== note.source[lang] && `${w.source}${w.colon}${source[lang]}.`,
    coverage[lang] !== note.coverage[lang] && coverage[lang],
    previous.remark?.[lang],
  ];
  return [...facts, { label: w.valueOf(year - 1), value: sentences.filter(Boolean).join(' ') }];
}

/**
 * The notes of a document: one paragraph for the figures that share a perimeter and a source, which ends with what they have in common.
 * The report's own day is left out, since the document gives it once.
 */
export function noteParagraphs(content: Content, lang: Lang): string[] {
  const w = inLang(legacyWords, lang);
  const sentence = ({ label, value }: PdfFact): string =>
    `${label}${w.colon}${value}${/[.!?]$/.test(value) ? '' : '.'}`;
  const details = (entry: Entry): string[] =>
    noteFacts(entry, content.year, lang)
      .filter(({ label }) => label !== w.definition && (label !== w.day || entry.note.day !== content.day))
      .map(sentence);
  const groups = Map.groupBy(entriesOf(content), ({ note }) => `${note.perimeter.fr}\n${note.source.fr}`);
  return [...groups.values()].map((entries) => {
    const shared = entries.map(details).reduce((common, own) => common.filter((one) => own.includes(one)));
    const definitions = entries.flatMap((entry) => [
      sentence({ label: `[${entry.number}]\u00a0${entry.label[lang]}`, value: entry.note.definition[lang] }),
      ...details(entry).filter((one) => !shared.includes(one)),
    ]);
    const numbers = entries.map(({ number }) => `[${number}]`).join(', ');
    const start = entries.length > 1 ? `\n${w.forNotes(numbers)} ` : ' ';
    return definitions.join(' ') + start + shared.join(' ');
  });
}
