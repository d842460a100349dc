// What `designed-blocks.typ` reads. Texts and tables are set by the template, so that they flow over pages. The rest is drawn from shapes.
import type { Block, BlockOf, Item, Profile } from '../blocks/block.ts';
import { blockDrawing, splitBlock } from '../blocks/layout.ts';
import { type Drawing, type Shape, toneColour } from '../blocks/shapes.ts';
import { blockLines, blockTable, itemText, labelled, profileFacts } from '../blocks/text.ts';
import { type BlockPart, type DesignedDocument, imageFileName, storedPicture } from './designed-document.ts';
import { documentColours } from './document-colours.ts';
import type { SetText } from './pdf-text.ts';
import { ruledTables } from './rich-text-blocks.ts';
import { linkedPicture, writtenTableData } from './written-data.ts';

export interface Setting extends Pick<DesignedDocument, 'lang' | 'colour' | 'images'> {
  readonly set: SetText;
}

// In points.
const textWidth = 481;
const rowGap = 6;
const rowInset = 10;
const pictureGap = 20;
/** A longer timeline is split, and a taller picture floats, so that neither leaves half a page blank. */
const unbrokenHeightMax = 270;
/** Bars are cut into strips of about this height, between which a page may end. */
const stripHeight = 90;
const pictureHeightMax = 620;
const widthBesideItems = 270;

/** The narrowest columns hold about this many letters. */
const wordMax = 22;
/** A profile with more characters may be split between two pages. */
const unbrokenTextMax = 1000;

/** What `shapes.typ` reads. */
export function shapeData(shape: Shape, set: SetText): object {
  if (shape.kind === 'box') return shape;
  if (shape.kind === 'text')
    return { ...shape, text: set(shape.text, Math.max(3, Math.min(wordMax, shape.w / shape.size / 0.5))) };
  const { bytes, format, pixels, alt, ...area } = shape;
  const size = `width="${pixels.width}" height="${pixels.height}"`;
  // In JSON, base64 is much shorter than a list of bytes.
  const image = (): string =>
    `<image ${size} href="data:image/${format};base64,${bytes.toString('base64')}"/>`;
  const svg =
    format === 'svg+xml'
      ? bytes.toString()
      : `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${image()}</svg>`;
  return { ...area, svg, isCropped: format === 'jpeg', alt: set(alt, Infinity).trim() };
}

/** Cuts a drawing only where no shape is in the way. */
function strips({ height, shapes }: Drawing<Shape>): Drawing<Shape>[] {
  const cuts = [0];
  for (const { y } of shapes) {
    const isFree = shapes.every((one) => one.y >= y || one.y + one.h < y);
    if (isFree && y - (cuts.at(-1) ?? 0) > stripHeight && height - y > stripHeight) cuts.push(y);
  }
  return cuts.map((top, rank) => {
    const bottom = cuts[rank + 1] ?? height;
    const own = shapes.filter(({ y }) => (rank === 0 || y >= top) && (bottom === height || y < bottom));
    return { height: bottom - top, shapes: own.map((shape) => ({ ...shape, y: shape.y - top })) };
  });
}

/** Labels and values are text. A timeline does not print its dates, so it has an alternative text. */
function drawingData(block: Block, width: number, { lang, colour, set }: Setting): object {
  const { deep, bar } = documentColours(colour);
  const hasContrast =
    block.kind === 'chart' && (block.shape === 'dots' || block.items.some((one) => one.isHighlighted));
  const options = { lang, deep, highlight: hasContrast ? deep : bar, size: width < 250 ? 8.5 : 10 };
  const isTimeline = block.kind === 'timeline';
  const parts = isTimeline ? splitBlock(block, { w: width, h: unbrokenHeightMax }, options) : [block];
  const pieces = parts.flatMap((part) => {
    const alt = isTimeline ? set(blockLines(part, lang).join('. '), Infinity).trim() : '';
    return strips(blockDrawing(part, width, options)).map(({ height, shapes }) => ({
      alt,
      height,
      shapes: shapes.map((shape) => shapeData(shape, set)),
    }));
  });
  return { kind: 'drawing', pieces };
}

function figuresData(items: readonly Item[], notes: readonly number[], { lang, set }: Setting): object {
  const figure = (item: Item, rank: number): object => ({
    value: set(itemText(item, lang), 16),
    label: set(item.label, wordMax),
    note: set(item.note ?? '', wordMax),
    number: notes[rank] ?? null,
  });
  return { kind: 'figures', items: items.map(figure) };
}

function profileData(profile: Profile, rank: number | null, { lang, images, set }: Setting): object {
  const { name, initials = '', image, tone, detail = '', badge = '', text = '' } = profile;
  const facts = profileFacts(profile, lang).map((fact, at) => ({
    label: set(fact.label, wordMax),
    text: set(fact.text, wordMax),
    line: set(labelled(fact.label, fact.text, lang), 36),
    isWide: fact.text.length > 70,
    isFigure: rank !== null || typeof profile.facts?.[at]?.value === 'object',
  }));
  const figures = facts.filter((fact) => fact.isFigure).slice(0, 3);
  const isShown = image && images?.has(image.sha256);
  return {
    name: set(name, wordMax).trim() || '…',
    detail: set(detail, wordMax),
    badge: set(badge, wordMax),
    text: set(text, wordMax),
    lang: profile.textLang ?? lang,
    initials: set(initials),
    image: isShown ? { file: imageFileName(image), isCropped: image.format === 'jpeg' } : null,
    hasTile: Boolean(isShown || initials),
    colour: toneColour(tone ?? (initials ? 1 : 0)),
    // Without any figure there is no rank to print.
    rank: figures.length > 0 ? rank : null,
    figures,
    facts: facts.filter((fact) => !figures.includes(fact)),
    isLong:
      [text, ...facts.map((fact) => fact.text)].join('').length > unbrokenTextMax ||
      text.split('\n').length > 8,
  };
}

function profilesLayout(
  { items, isRanked }: BlockOf<'profiles'>,
  hasHeadings: boolean,
): 'rows' | 'cards' | 'portraits' {
  const hasFigure = items.some((one) => one.facts?.some(({ value }) => typeof value === 'object'));
  if (isRanked || hasHeadings || hasFigure) return 'rows';
  // People have initials, and no tone.
  const arePeople = items.every(
    (one) => one.initials && one.tone === undefined && (one.text ?? '').length < 200,
  );
  return arePeople ? 'portraits' : 'cards';
}

function pictureData(block: BlockOf<'picture'>, setting: Setting): object {
  const { image, items, values = [], title } = block;
  const { lang, set } = setting;
  const bars = (all: readonly Item[]): Block => ({ kind: 'chart', shape: 'bars', items: all, title });
  const listed = (all: readonly Item[], width: number): object =>
    all.length > 1 ? drawingData(bars(all), width, setting) : figuresData(all, [], setting);
  const stored = storedPicture(block, setting.images);
  const alt = set([block.alt, ...blockLines(bars(values), lang)].join('. '), Infinity).trim();
  const picture = 'svg' in image ? { svg: image.svg, alt } : stored && { ...linkedPicture(stored, set), alt };
  if (!picture) return listed([...items, ...values], textWidth);
  const [, svgWidth = 4, svgHeight = 3] =
    /viewBox="\S+ \S+ ([\d.]+) ([\d.]+)"/.exec('svg' in image ? image.svg : '')?.map(Number) ?? [];
  const ratio = stored ? stored.width / stored.height : svgWidth / svgHeight;
  const width =
    items.length > 0
      ? Math.min(widthBesideItems, ratio * unbrokenHeightMax)
      : Math.min(textWidth, ratio * pictureHeightMax);
  return {
    kind: 'picture',
    picture,
    width,
    gap: pictureGap,
    credit: set(block.credit ?? '', 40),
    isTall: width / ratio > unbrokenHeightMax + 1,
    beside: items.length > 0 ? listed(items, textWidth - width - pictureGap) : null,
  };
}

function contentData(
  { block, itemNotes = [], hasHeadings = false }: BlockPart,
  width: number,
  setting: Setting,
): object {
  switch (block.kind) {
    case 'figures':
      return figuresData(block.items, itemNotes, setting);
    case 'profiles': {
      const items = block.items.map((one, at) => profileData(one, block.isRanked ? at + 1 : null, setting));
      return { kind: 'profiles', layout: profilesLayout(block, hasHeadings), hasHeadings, items };
    }
    case 'table': {
      const tables = ruledTables(blockTable(block, setting.lang));
      return { kind: 'tables', tables: tables.map((table) => writtenTableData(table, setting.set)) };
    }
    case 'picture':
      return pictureData(block, setting);
    default:
      return drawingData(block, width, setting);
  }
}

export function blockData(part: BlockPart, setting: Setting, width = textWidth): object {
  const { block, noteNumber } = part;
  const set = (text = ''): string => setting.set(text, width < textWidth ? wordMax : 60);
  return {
    kind: 'block',
    title: set(block.title),
    caption: set(block.caption),
    caveat: set(block.caveat),
    note: noteNumber ? '' : setting.set(block.note ?? '', 120),
    number: noteNumber ?? null,
    content: contentData(part, width, setting),
    isBare: block.kind === 'figures' && block.items.length === 0,
  };
}

export function rowData(parts: readonly BlockPart[], setting: Setting): object {
  const width = (textWidth + rowGap) / parts.length - rowGap - 2 * rowInset;
  return {
    kind: 'row',
    width,
    gap: rowGap,
    inset: rowInset,
    parts: parts.map((part) => blockData(part, setting, width)),
  };
}
