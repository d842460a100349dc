import { inLang, type Lang } from '#kit/base/i18n.ts';
import { blockFiles } from '#kit/blocks/layout.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type BlockPart,
  blockPart,
  type DesignedDocument,
  type DocumentPart,
  inRows,
  type Picture,
  printedFigure,
  type Story,
} from '#kit/pdf/designed-document.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { Letterhead } from '#kit/pdf/pdf-document.ts';
import { letterheadOf } from '#people/public.ts';
import { withDefaultLogo } from '#register/public.ts';
import { headlines } from '../content/headlines.rules.ts';
import { reportTitle, reportWords, sectionTitles } from '../core/messages.ts';
import {
  type Content,
  championsOf,
  type Entry,
  entriesOf,
  type Format,
  type Highlight,
  type Photo,
  type Printed,
  printedPhotos,
  type Section,
  type SectionKey,
} from '../core/rules.ts';
import { entryBlock } from './entry-block.component.ts';
import { readingWords } from './messages.ts';
import {
  annexLead,
  contactOf,
  detailsOf,
  editionText,
  headlineDetails,
  headlinesTitle,
  noteGroups,
  paragraphsOf,
  readOnText,
  textLanguage,
  valueText,
} from './wording.component.ts';

interface Printing {
  readonly year: number;
  readonly lang: Lang;
  readonly site: Visit['site'];
  /** The champions' logos and the photographs, by hash. A lost file is absent. */
  readonly images: ReadonlyMap<string, Buffer>;
}

const heading = (text: string): DocumentPart => ({ kind: 'heading', level: 1, text });

function entryPart(entry: Entry, { year, lang }: Printing): BlockPart {
  return blockPart(entryBlock(entry, year, lang), entry.number);
}

function figureCards(
  entries: readonly Entry[],
  detailsFor: typeof detailsOf,
  { year, lang }: Printing,
): BlockPart[] {
  const items = entries.map((entry) =>
    printedFigure({
      label: entry.label[lang],
      value: valueText(entry, lang),
      note: detailsFor(entry, year, lang).join('\n'),
    }),
  );
  const itemNotes = entries.map((entry) => entry.number);
  return items.length === 0
    ? []
    : [{ kind: 'block', block: { kind: 'figures', title: '', items }, itemNotes }];
}

function pictureOf(photo: Photo | null | undefined, { lang, images }: Printing): Picture | null {
  const jpeg = photo && images.get(photo.sha256);
  if (!photo || !jpeg) return null;
  return { jpeg, width: photo.width, height: photo.height, alt: photo.alt[lang], credit: photo.credit };
}

function storyOf({ title, text, photo }: Highlight, printing: Printing): Story {
  const { lang } = printing;
  return {
    title: title[lang],
    titleLang: textLanguage(title, lang),
    paragraphs: paragraphsOf(text[lang]),
    lang: textLanguage(text, lang),
    picture: pictureOf(photo, printing),
  };
}

function sectionBlocks(section: Section, printing: Printing): DocumentPart[] {
  const { key, title, text, signedBy = '', entries, highlights } = section;
  const { lang } = printing;
  if (highlights)
    return [
      heading(title[lang]),
      { kind: 'stories', items: highlights.map((one) => storyOf(one, printing)) },
    ];
  const written = { text: text[lang], lang: textLanguage(text, lang) };
  const figures = entries.filter((one) => one.display.kind === 'figure');
  const charts = entries.filter((one) => one.display.kind === 'chart');
  const others = entries.filter((one) => !figures.includes(one) && !charts.includes(one));
  return [
    heading(title[lang]),
    key === 'introduction'
      ? { kind: 'foreword', ...written, by: signedBy }
      : { kind: 'markdown', ...written },
    ...figureCards(figures, detailsOf, printing),
    ...inRows(
      [...charts, ...others].map((one) => entryPart(one, printing)),
      2,
    ),
  ];
}

const [briefFindings, briefChampions, briefTextMax] = [3, 12, 600];

/** A foreword of one short paragraph, and an earlier release's table of targets, are not printed again after the brief. */
function isWhollyInBrief({ key, text, entries }: Section): boolean {
  const isShort = (one: string): boolean => openingOf(one) === one.trim();
  return (
    (key === 'targets' && entries.length > 0) ||
    (key === 'introduction' && Object.values(text).every(isShort))
  );
}

/** The first paragraph of a foreword, unless it is long. */
function openingOf(text: string): string {
  const first = paragraphsOf(text).find((one) => !one.startsWith('#')) ?? '';
  return first.length > briefTextMax ? '' : first;
}

/** The first page: the foreword's opening, the headline figures, the targets, the first findings and the champions. */
function briefBlocks(content: Content, printing: Printing): DocumentPart[] {
  const { lang } = printing;
  const section = (key: SectionKey): Section | undefined => content.sections.find((one) => one.key === key);
  const titled = (title: string, blocks: readonly DocumentPart[]): DocumentPart[] =>
    blocks.length > 0 ? [heading(title), ...blocks] : [];
  const [foreword, findings] = [section('introduction'), section('findings')?.entries ?? []];
  const text = openingOf(foreword?.text[lang] ?? '');
  const names = championsOf(content)
    .sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
    .map((one) => one.name);
  const listed = [...names.slice(0, briefChampions), ...(names.length > briefChampions ? ['…'] : [])];
  const statements = findings.slice(0, briefFindings).map((entry) => {
    const { title, caption } = entryBlock(entry, printing.year, lang);
    return blockPart({ kind: 'figures', title, caption, items: [] }, entry.number);
  });
  return [
    ...(foreword && text
      ? [
          {
            kind: 'foreword',
            text,
            lang: textLanguage(foreword.text, lang),
            by: foreword.signedBy ?? '',
          } as const,
        ]
      : []),
    ...titled(headlinesTitle(content, lang), figureCards(headlines(content), headlineDetails, printing)),
    ...(section('targets')?.entries ?? []).flatMap((one): DocumentPart[] => [
      heading(sectionTitles.targets[lang]),
      entryPart(one, printing),
    ]),
    ...titled(sectionTitles.findings[lang], statements),
    ...titled(
      readingWords.champions[lang],
      names.length > 0 ? [{ kind: 'paragraph', text: listed.join(' · ') }] : [],
    ),
  ];
}

function reportBlocks(content: Content, printing: Printing): DocumentPart[] {
  const { lang } = printing;
  const annex: DocumentPart[] = [
    heading(readingWords.annex[lang]),
    { kind: 'paragraph', muted: true, keepWithNext: true, text: annexLead(content, lang) },
    { kind: 'notes', groups: noteGroups(content, lang) },
  ];
  const contact = contactOf(content, printing.site, lang);
  return [
    ...content.sections.flatMap((section) =>
      isWhollyInBrief(section) ? [] : sectionBlocks(section, printing),
    ),
    ...(entriesOf(content).length > 0 ? annex : []),
    ...(contact ? [contact] : []),
  ];
}

function reportDocument(printed: Printed, printing: Printing, now: Date): DesignedDocument {
  const { content, reason, publishedAt } = printed;
  const { lang } = printing;
  const w = inLang(readingWords, lang);
  return {
    layout: 'designed',
    standard: 'ua-1',
    lang,
    title: reportTitle(content, lang),
    subtitle: content.territory,
    coverPicture: pictureOf(content.cover, printing),
    colour: content.colour,
    status: publishedAt ? undefined : reportWords.draft[lang],
    meta: [
      ...(publishedAt ? [{ label: w.publication, value: editionText(printed, lang) }] : []),
      ...(content.label ? [{ label: 'Label', value: content.label.text[lang] }] : []),
      { label: w.figures, value: readOnText(content, lang) },
      ...(reason ? [{ label: w.correction, value: reason }] : []),
    ],
    images: printing.images,
    opening: briefBlocks(content, printing),
    contents: w.contents,
    blocks: reportBlocks(content, printing),
    footer: editionText(printed, lang),
    at: publishedAt ?? now,
  };
}

/** The territory's letterhead, with the site's logo if it has none of its own. */
async function coverHead(ctx: Ctx, { content, publishedAt }: Printed): Promise<Letterhead> {
  const head = await letterheadOf(ctx, found(ctx.territory).id, publishedAt ?? undefined);
  return withDefaultLogo(ctx, head, content.logo);
}

export async function renderReport(
  { ctx, site }: Visit,
  printed: Printed,
  format: Format,
  lang: Lang,
  note?: string,
): Promise<Uint8Array> {
  const { content } = printed;
  const hashes = [
    ...championsOf(content).flatMap((one) => one.logo ?? []),
    ...printedPhotos(content).map((one) => one.sha256),
  ];
  const images = await blockFiles([], ctx.files, hashes);
  const document = reportDocument(printed, { year: content.year, lang, site, images }, ctx.now());
  const opening = [...(note ? [{ kind: 'note', text: note } as const] : []), ...(document.opening ?? [])];
  return (format === 'pdf' ? renderPdf : renderDocx)({ ...document, opening }, await coverHead(ctx, printed));
}

export function fileName({ content, number, publishedAt }: Printed, format: Format, lang: Lang): string {
  const version = publishedAt ? `edition-${number}` : reportWords.draft[lang].toLowerCase();
  const { year, period } = content;
  const name = period
    ? [reportWords.periodFileName[lang], period.from, period.to]
    : [reportWords.fileName[lang], year];
  return `${name.join('-')}-${version}.${format}`;
}
