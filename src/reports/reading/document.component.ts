import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { letterheadOf } from '#people/public.ts';
import { headlines } from '../content/assembly.rules.ts';
import { reportWords } from '../core/messages.ts';
import { type Entry, entriesOf, type Format, type Printed } from '../core/rules.ts';
import { readingWords } from './messages.ts';
import {
  basisText,
  editionText,
  noteParagraphs,
  previousBarText,
  previousText,
  readOnText,
  remarksOf,
  valueText,
} from './wording.component.ts';

const heading = (text: string): PdfBlock => ({ kind: 'heading', level: 1, text });
const muted = (text: string): PdfBlock => ({ kind: 'paragraph', muted: true, text });
const labelOf = (entry: Entry, lang: Lang): string => `${entry.label[lang]}\u00a0[${entry.number}]`;

function entryBlocks(entries: readonly Entry[], year: number, lang: Lang): PdfBlock[] {
  const w = inLang(readingWords, lang);
  const figures = entries.filter((one) => one.display.kind === 'figure');
  const remarks = (some: readonly Entry[]): PdfBlock[] =>
    some.flatMap((entry) => remarksOf(entry, lang).map((text) => muted(`[${entry.number}] ${text}`)));
  const items = figures.map((entry) => ({
    value: valueText(entry, lang) ?? w.unknown,
    label: labelOf(entry, lang),
    note: [entry.basis?.[lang], previousText(entry, year, lang)].filter(Boolean).join('\n'),
  }));
  const others = entries.flatMap((entry): PdfBlock[] => {
    const { display } = entry;
    const caption = [labelOf(entry, lang), basisText(entry, year, lang)].filter(Boolean).join(' · ');
    if (display.kind === 'figure') return [];
    if (display.kind === 'table') {
      const rows = display.rows.map((cells) => cells.map((cell) => cell[lang]));
      return [{ kind: 'table', caption, head: display.head.map((cell) => cell[lang]), rows }];
    }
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

function reportDocument(printed: Printed, lang: Lang, now: Date): PdfDocument {
  const { content, reason, publishedAt } = printed;
  const { year } = content;
  const w = inLang(readingWords, lang);
  const [first, entries] = [headlines(content), entriesOf(content)];
  const method: PdfBlock[] = [
    heading(w.notes),
    muted(readOnText(content, lang)),
    ...noteParagraphs(content, lang).map(muted),
    heading(w.method),
    muted(w.methodText.join('\n')),
  ];
  return {
    standard: 'ua-1',
    lang,
    title: reportWords.title[lang](year),
    subtitle: content.territory,
    cover: true,
    colour: content.colour,
    status: publishedAt ? undefined : reportWords.draft[lang],
    meta: [
      { label: w.publication, value: editionText(printed, lang) },
      { label: w.figures, value: readOnText(content, lang) },
      ...(reason ? [{ label: w.correction, value: reason }] : []),
    ],
    contents: w.contents,
    blocks: [
      ...(first.length > 0
        ? [heading(w.headlines), ...entryBlocks(first, year, lang), muted(w.noteHint)]
        : []),
      ...content.sections.flatMap((section): PdfBlock[] => [
        heading(section.title[lang]),
        { kind: 'markdown', text: section.text[lang] },
        ...entryBlocks(section.entries, year, lang),
      ]),
      ...(entries.length > 0 ? method : []),
    ],
    footer: editionText(printed, lang),
    at: publishedAt ?? now,
  };
}

export async function renderReport(
  ctx: Ctx,
  printed: Printed,
  format: Format,
  lang: Lang,
): Promise<Uint8Array> {
  const head = await letterheadOf(ctx, found(ctx.territory).id, printed.publishedAt ?? undefined);
  return (format === 'pdf' ? renderPdf : renderDocx)(reportDocument(printed, lang, ctx.now()), head);
}

export function fileName({ content, number, publishedAt }: Printed, format: Format, lang: Lang): string {
  const version = publishedAt ? `edition-${number}` : reportWords.draft[lang].toLowerCase();
  return `${reportWords.fileName[lang]}-${content.year}-${version}.${format}`;
}
