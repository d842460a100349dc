import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Brochure, Chart, KeyFigure, Picture, Profile, Story } from '#kit/pdf/brochure.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { Letterhead, PdfBar } from '#kit/pdf/pdf-document.ts';
import { letterheadOf } from '#people/public.ts';
import { logoBytes, monogramOf, summaryIn, withDefaultLogo } from '#register/public.ts';
import { headlines } from '../content/headlines.rules.ts';
import { reportTitle, reportWords, sectionTitles } from '../core/messages.ts';
import {
  type Bar,
  type Champion,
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
  previousBarText,
  readOnText,
  textLanguage,
  valueText,
} from './wording.component.ts';

type Block = Brochure['blocks'][number];

interface Printing {
  readonly year: number;
  readonly lang: Lang;
  readonly site: Visit['site'];
  /** The champions' logos and the photographs, by hash. Null for a lost file. */
  readonly images: ReadonlyMap<string, Buffer | null>;
}

const heading = (text: string): Block => ({ kind: 'heading', level: 1, text });

function captionOf(entry: Entry, { year, lang }: Printing): Omit<Chart, 'bars'> {
  return { label: entry.label[lang], number: entry.number, details: detailsOf(entry, year, lang) };
}

function figureOf(entry: Entry, printing: Printing): KeyFigure {
  return { ...captionOf(entry, printing), value: valueText(entry, printing.lang) };
}

function barsOf(entry: Entry, bars: readonly Bar[], { year, lang }: Printing): PdfBar[] {
  return bars.map((bar) => ({
    label: bar.label[lang],
    value: bar.value,
    text: bar.text[lang],
    note: previousBarText(entry, bar, year, lang),
  }));
}

function profileOf(champion: Champion, { lang, images }: Printing): Profile {
  const { name, logo, isNew, detail } = champion;
  return {
    name,
    logo: images.get(logo ?? '') ?? null,
    initials: monogramOf(name).letters,
    badge: isNew ? readingWords.isNew[lang] : '',
    detail: detail[lang],
    ...(summaryIn(champion, lang) ?? { text: '', lang }),
  };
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

/** A list, a map or a table. */
function panelOf(entry: Entry, printing: Printing): Block | null {
  const { display } = entry;
  const { lang } = printing;
  switch (display.kind) {
    case 'champions':
      return { kind: 'profiles', items: display.champions.map((one) => profileOf(one, printing)) };
    case 'timeline': {
      const items = display.items.map(({ when, title, details }) => ({
        when: when[lang],
        title: title[lang],
        details: details.map((one) => one[lang]),
      }));
      return { kind: 'timeline', items };
    }
    case 'map': {
      const { svg, credit, towns } = display;
      return {
        kind: 'map',
        svg,
        credit,
        alt: readingWords.mapAlt[lang],
        places: barsOf(entry, towns, printing),
      };
    }
    case 'table': {
      const rows = display.rows.map((cells) => cells.map((cell) => cell[lang]));
      return { kind: 'table', caption: '', head: display.head.map((cell) => cell[lang]), rows };
    }
    default:
      return null;
  }
}

function sectionBlocks(section: Section, printing: Printing): Block[] {
  const { key, title, text, signedBy = '', entries, highlights } = section;
  const { lang } = printing;
  if (highlights)
    return [
      heading(title[lang]),
      { kind: 'stories', items: highlights.map((one) => storyOf(one, printing)) },
    ];
  const written = { text: text[lang], lang: textLanguage(text, lang) };
  const items = entries.filter((one) => one.display.kind === 'figure').map((one) => figureOf(one, printing));
  const charts = entries.flatMap((one) =>
    one.display.kind === 'chart'
      ? { ...captionOf(one, printing), bars: barsOf(one, one.display.bars, printing) }
      : [],
  );
  const panels = entries.flatMap((one): Block[] => {
    const panel = panelOf(one, printing);
    return panel ? [{ kind: 'caption', ...captionOf(one, printing) }, panel] : [];
  });
  return [
    heading(title[lang]),
    key === 'introduction'
      ? { kind: 'foreword', ...written, by: signedBy }
      : { kind: 'markdown', ...written },
    ...(items.length > 0 ? [{ kind: 'keyFigures', large: false, items } as const] : []),
    ...(charts.length > 0 ? [{ kind: 'charts', charts } as const] : []),
    ...panels,
  ];
}

const [briefFindings, briefChampions, briefTextMax] = [3, 12, 600];

/** A foreword of one short paragraph, and the targets, are not printed again after the brief. */
function isWhollyInBrief({ key, text }: Section, { hasBrief }: Content): boolean {
  const isShort = (one: string): boolean => openingOf(one) === one.trim();
  return (
    Boolean(hasBrief) && (key === 'targets' || (key === 'introduction' && Object.values(text).every(isShort)))
  );
}

/** The first paragraph of a foreword, unless it is long. */
function openingOf(text: string): string {
  const first = paragraphsOf(text).find((one) => !one.startsWith('#')) ?? '';
  return first.length > briefTextMax ? '' : first;
}

/** The first page: the foreword's opening, the headline figures, the targets, the first findings and the champions. */
function briefBlocks(content: Content, items: readonly KeyFigure[], printing: Printing): Block[] {
  const { lang } = printing;
  const section = (key: SectionKey): Section | undefined => content.sections.find((one) => one.key === key);
  const titled = (title: string, blocks: readonly Block[]): Block[] =>
    blocks.length > 0 ? [heading(title), ...blocks] : [];
  const [foreword, findings] = [section('introduction'), section('findings')?.entries ?? []];
  const text = openingOf(foreword?.text[lang] ?? '');
  const names = championsOf(content)
    .sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
    .map((one) => one.name);
  const listed = [...names.slice(0, briefChampions), ...(names.length > briefChampions ? ['…'] : [])];
  const statements = findings
    .slice(0, briefFindings)
    .map((one): Block => ({ kind: 'caption', ...captionOf(one, printing) }));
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
    ...titled(
      headlinesTitle(content, lang),
      items.length > 0 ? [{ kind: 'keyFigures', large: false, items }] : [],
    ),
    ...(section('targets')?.entries ?? []).flatMap((one): Block[] => [
      heading(sectionTitles.targets[lang]),
      { kind: 'caption', ...captionOf(one, printing) },
      ...[panelOf(one, printing) ?? []].flat(),
    ]),
    ...titled(sectionTitles.findings[lang], statements),
    ...titled(
      readingWords.champions[lang],
      names.length > 0 ? [{ kind: 'paragraph', text: listed.join(' · ') }] : [],
    ),
    { kind: 'endOfBrief' },
  ];
}

function reportBlocks(content: Content, printing: Printing): Block[] {
  const { year, lang } = printing;
  const w = inLang(readingWords, lang);
  const items = headlines(content).map((one) => ({
    ...figureOf(one, printing),
    details: headlineDetails(one, year, lang),
  }));
  const annex: Block = {
    kind: 'notes',
    title: w.annex,
    lead: annexLead(content, lang),
    groups: noteGroups(content, lang),
  };
  const contact = contactOf(content, printing.site, lang);
  const opening: Block[] = [heading(w.headlines), { kind: 'keyFigures', large: true, items }];
  const sections = content.sections.filter((one) => !isWhollyInBrief(one, content));
  return [
    ...(content.hasBrief ? briefBlocks(content, items, printing) : items.length > 0 ? opening : []),
    ...sections.flatMap((section) => sectionBlocks(section, printing)),
    ...(entriesOf(content).length > 0 ? [annex] : []),
    ...(contact ? [contact] : []),
  ];
}

/** Release d53429cc did not store its DOCX files, so its editions must still be drawn the same: see `issued.test.ts`. */
export function reportDocument(printed: Printed, printing: Printing, now: Date): Brochure {
  const { content, reason, publishedAt } = printed;
  const { lang } = printing;
  const w = inLang(readingWords, lang);
  return {
    layout: 'brochure',
    standard: 'ua-1',
    lang,
    title: reportTitle(content, lang),
    subtitle: content.territory,
    cover: true,
    coverPicture: pictureOf(content.cover, printing),
    colour: content.colour,
    status: publishedAt ? undefined : reportWords.draft[lang],
    meta: [
      ...(publishedAt ? [{ label: w.publication, value: editionText(printed, lang) }] : []),
      ...(content.label ? [{ label: 'Label', value: content.label.text[lang] }] : []),
      { label: w.figures, value: readOnText(content, lang) },
      ...(reason ? [{ label: w.correction, value: reason }] : []),
    ],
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
): Promise<Uint8Array> {
  const { content } = printed;
  const hashes = [
    ...championsOf(content).flatMap((one) => one.logo ?? []),
    ...printedPhotos(content).map((one) => one.sha256),
  ];
  const images = new Map<string, Buffer | null>();
  for (const hash of hashes) images.set(hash, await logoBytes(ctx, hash));
  const document = reportDocument(printed, { year: content.year, lang, site, images }, ctx.now());
  return (format === 'pdf' ? renderPdf : renderDocx)(document, await coverHead(ctx, printed));
}

export function fileName({ content, number, publishedAt }: Printed, format: Format, lang: Lang): string {
  const version = publishedAt ? `edition-${number}` : reportWords.draft[lang].toLowerCase();
  const { year, period } = content;
  const name = period
    ? [reportWords.periodFileName[lang], period.from, period.to]
    : [reportWords.fileName[lang], year];
  return `${name.join('-')}-${version}.${format}`;
}
