// The DOCX of an edition published by release 27228120 or b8768ae6, which did not store it. It must not change.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { type Content, type Edition, type Entry, entriesOf } from '../core/rules.ts';
import { legacyWords } from './legacy.messages.ts';
import {
  noteFacts,
  noteParagraphs,
  previousBarText,
  previousText,
  readOnText,
  remarksOf,
  valueText,
} from './legacy-wording.component.ts';

type Release = '27228120' | 'b8768ae6';

const headlineKeys = ['companies', 'headcount', 'round', 'members', 'events', 'cohort'];

const heading = (text: string): PdfBlock => ({ kind: 'heading', level: 1, text });
const muted = (text: string): PdfBlock => ({ kind: 'paragraph', muted: true, text });
const labelOf = (entry: Entry, lang: Lang): string => `${entry.label[lang]}\u00a0[${entry.number}]`;

function entryBlocks(entries: readonly Entry[], year: number, release: Release, lang: Lang): PdfBlock[] {
  const w = inLang(legacyWords, lang);
  const lastYear = (entry: Entry): string =>
    release === '27228120' && !entry.previous && entry.display.kind !== 'table'
      ? `${year - 1}${w.colon}${w.unknown}`
      : previousText(entry, year, lang);
  const figures = entries.filter((one) => one.display.kind === 'figure');
  const remarks = (some: readonly Entry[]): PdfBlock[] =>
    some.flatMap((entry) => remarksOf(entry, lang).map((text) => muted(`[${entry.number}] ${text}`)));
  const items = figures.map((entry) => ({
    value: valueText(entry, lang) ?? w.unknown,
    label: labelOf(entry, lang),
    note: [entry.basis?.[lang], lastYear(entry)].filter(Boolean).join('\n'),
  }));
  const others = entries.flatMap((entry): PdfBlock[] => {
    const { display } = entry;
    const caption = [labelOf(entry, lang), entry.basis?.[lang], lastYear(entry)].filter(Boolean).join(' · ');
    if (display.kind === 'table') {
      const rows = display.rows.map((cells) => cells.map((cell) => cell[lang]));
      return [{ kind: 'table', caption, head: display.head.map((cell) => cell[lang]), rows }];
    }
    if (display.kind !== 'chart') return [];
    const bars = display.bars.map((bar) => ({
      label: bar.label[lang],
      value: bar.value,
      text: bar.text[lang],
      note: previousBarText(entry, bar, year, lang),
    }));
    return [{ kind: 'chart', caption, bars }, ...remarks([entry])];
  });
  return [...(items.length > 0 ? [{ kind: 'figures', items } as const] : []), ...remarks(figures), ...others];
}

function annexBlocks(content: Content, release: Release, lang: Lang): PdfBlock[] {
  const w = inLang(legacyWords, lang);
  if (release === 'b8768ae6')
    return [
      heading(w.notes),
      muted(readOnText(content, lang)),
      ...noteParagraphs(content, lang).map(muted),
      heading(w.method),
      muted(w.methodText.join('\n')),
    ];
  const rows = entriesOf(content).map((entry) => [
    `[${entry.number}] ${entry.label[lang]}`,
    noteFacts(entry, content.year, lang)
      .map(({ label, value }) => label + w.colon + value)
      .join('\n'),
  ]);
  return [
    heading(w.method),
    ...[w.unknownIsNotZero, ...w.methodText.slice(1)].map((text): PdfBlock => ({ kind: 'paragraph', text })),
    heading(w.notes),
    { kind: 'table', caption: w.byNumber, head: [w.figure, w.openNote], rows },
  ];
}

export function legacyDocument(
  { content, number, reason, publishedAt }: Pick<Edition, 'content' | 'number' | 'reason' | 'publishedAt'>,
  release: Release,
  lang: Lang,
): PdfDocument {
  const { year } = content;
  const w = inLang(legacyWords, lang);
  const entries = entriesOf(content);
  const headlines = entries.filter((one) => headlineKeys.includes(one.key) && valueText(one, lang) !== null);
  const edition = w.edition(number, formatDay(publishedAt, lang));
  return {
    issuedBefore09: true,
    standard: 'ua-1',
    lang,
    title: w.title(year),
    subtitle: content.territory,
    cover: true,
    colour: content.colour,
    meta: [
      { label: w.publication, value: edition },
      { label: w.figures, value: readOnText(content, lang) },
      ...(reason ? [{ label: w.correction, value: reason }] : []),
    ],
    contents: w.contents,
    blocks: [
      ...(headlines.length >= 3
        ? [heading(w.headlines), ...entryBlocks(headlines, year, release, lang), muted(w.noteHint)]
        : []),
      ...content.sections.flatMap((section): PdfBlock[] => [
        heading(section.title[lang]),
        { kind: 'markdown', text: section.text[lang], reading: { renumbersLists: true } },
        ...entryBlocks(section.entries, year, release, lang),
      ]),
      ...(entries.length > 0 ? annexBlocks(content, release, lang) : []),
    ],
    footer: edition,
    at: publishedAt,
  };
}
