// A deck for PowerPoint or Impress. Its titles are placeholders, and its texts, tables and charts can be edited.
import type library from 'pptxgenjs';
import type { Lang } from '../base/i18n.ts';
import {
  type Area,
  type ChartGroup,
  type Element,
  type ImageShape,
  inks,
  type TableGroup,
  type TextShape,
} from '../blocks/shapes.ts';
import { joined } from '../blocks/text.ts';
import type { FileStore } from '../files/file-store.ts';
import { xmlCharacters } from '../formats/xml.ts';
import { decorationNames, headedTableName, repairedPptx } from './pptx-repairs.ts';
import { type DrawnSlide, drawSlides, numberArea } from './slide-layout.ts';
import type { SlideDeck } from './slides.ts';

/** Every computer has it, or one of the same widths. It is wider than the site's typeface, so it is set smaller. */
const fontFace = 'Arial';
const fontScale = 0.92;

const hex = (colour: string): string => colour.slice(1).toUpperCase();
const inches = ({ x, y, w, h }: Area): Area => ({ x: x / 72, y: y / 72, w: w / 72, h: h / 72 });

const fontSizeOf = (size: number): number => Math.round(2 * size * fontScale) / 2;

function textStyle({ size, colour, isBold, align, valign }: TextShape) {
  return { fontSize: fontSizeOf(size), color: hex(colour), bold: isBold, align, valign, margin: 0 };
}

/** A workbook holds euros, and a share as a fraction. */
const unitFormats = {
  cents: { divisor: 100, format: '#,##0\\ \\€', suffix: ' (€)' },
  share: { divisor: 1, format: '0%', suffix: '' },
  number: { divisor: 1, format: 'General', suffix: '' },
} as const;

function addChart(slide: library.default.Slide, chart: ChartGroup, alt: string, lang: Lang): void {
  const { divisor, format, suffix } = unitFormats[chart.items[0]?.value.unit ?? 'number'];
  const name = `${lang === 'fr' ? 'Valeur' : 'Value'}${suffix}`;
  const isStacked = chart.shape === 'parts';
  const values = chart.items.map(({ value: { amount } }) =>
    amount === null || (isStacked && amount < 0) ? Number.NaN : amount / divisor,
  );
  // An empty cell has no label on its bar. The workbook would leave out a blank name, and shift the others.
  const labels = chart.items.map(
    ({ label, note, value, text }) =>
      xmlCharacters(joined(label, note, value.amount === null ? text : '')).trim() || '?',
  );
  const { min, max } = chart.scale;
  // The axis follows edited values, unless it is shared with other slides.
  const isShared = chart.items.every(({ value }) => (value.amount ?? 0) < max);
  const series = isStacked
    ? labels.map((label, at) => ({ name: label, labels: [name], values: values.slice(at, at + 1) }))
    : [{ name, labels, values }];
  slide.addChart('bar', series, {
    ...inches(chart),
    altText: xmlCharacters(alt.replaceAll('\n', lang === 'fr' ? '\u00a0; ' : '; ')),
    barDir: chart.shape === 'columns' ? 'col' : 'bar',
    barGapWidthPct: 45,
    chartColors: chart.items.map(({ colour }) => hex(colour)),
    // The first bar goes at the top. The library's types lack this value, which it writes as it is given.
    catAxisOrientation: (chart.shape === 'columns' ? 'minMax' : 'maxMin') as 'minMax',
    catAxisLabelFontSize: Math.floor(0.85 * chart.size),
    catAxisLabelColor: hex(inks.text),
    catAxisLabelPos: 'low',
    catAxisLineShow: false,
    valAxisHidden: true,
    valAxisMinVal: min < 0 ? (min - 0.25 * (max - min)) / divisor : 0,
    ...(isShared && !isStacked && { valAxisMaxVal: (1.2 * max) / divisor }),
    valGridLine: { style: 'none' },
    showValue: true,
    dataLabelFormatCode: format,
    dataLabelFontSize: Math.floor(0.85 * chart.size),
    dataLabelColor: hex(isStacked ? inks.white : inks.text),
    ...(isStacked && {
      barGrouping: 'percentStacked',
      barGapWidthPct: 1,
      catAxisHidden: true,
      layout: { x: 0.001, y: 0.001, w: 0.998, h: 0.998 },
    }),
  });
}

function addTable(slide: library.default.Slide, table: TableGroup): void {
  const none = { type: 'none' } as const;
  const rows = table.rows.map(({ cells, rule }, rank) =>
    cells.map((cell): library.default.TableCell => {
      const above = table.rows[rank - 1]?.rule;
      const side = (0.35 * cell.size) / 72;
      return {
        text: xmlCharacters(cell.text),
        options: {
          ...textStyle(cell),
          margin: [0, side, 0, side],
          border: [above ? { pt: 1, color: hex(above) } : none, none, { pt: 1, color: hex(rule) }, none],
        },
      };
    }),
  );
  slide.addTable(rows, {
    ...inches(table),
    colW: table.widths.map((w) => w / 72),
    rowH: table.rows.map(({ h }) => h / 72),
    objectName: table.hasHead ? headedTableName : 'Tableau',
  });
}

function addImage(slide: library.default.Slide, image: ImageShape): void {
  const { w, h, ...corner } = inches(image);
  slide.addImage({
    ...corner,
    // With `sizing`, these give the picture's own proportions.
    w,
    h: (w * image.pixels.height) / image.pixels.width,
    sizing: { type: image.format === 'jpeg' ? 'cover' : 'contain', w, h },
    data: `image/${image.format};base64,${image.bytes.toString('base64')}`,
    altText: xmlCharacters(image.alt) || ' ',
    ...(image.alt === '' && { objectName: decorationNames.other }),
  });
}

function addShape(slide: library.default.Slide, shape: Element, alt: string, lang: Lang): void {
  if (shape.kind === 'chart') addChart(slide, shape, alt, lang);
  else if (shape.kind === 'table') addTable(slide, shape);
  else if (shape.kind === 'image') addImage(slide, shape);
  else if (shape.kind === 'box') {
    const color = hex(shape.fill);
    const paint = shape.isDashed
      ? { line: { color, width: 1, dashType: 'dash' as const } }
      : { fill: { color } };
    const options = { ...inches(shape), ...paint, rectRadius: shape.radius / 72 };
    const isDot = shape.w === shape.h && 2 * shape.radius >= shape.w;
    const objectName = decorationNames[isDot ? 'dot' : 'other'];
    slide.addShape(shape.radius > 0 ? 'roundRect' : 'rect', { ...options, objectName });
  } else if (shape.role === 'title')
    slide.addText([{ text: xmlCharacters(shape.text), options: textStyle(shape) }], { placeholder: 'title' });
  // The layout numbers the slides, so that the numbers follow when they are moved.
  else if (shape.role !== 'number')
    slide.addText(xmlCharacters(shape.text), {
      ...inches(shape),
      ...textStyle(shape),
      ...(shape.role === 'decoration' && { objectName: decorationNames.other }),
    });
}

function defineLayout(pptx: library.default, name: string, { fill, parts }: DrawnSlide): void {
  const titles = parts
    .flatMap(({ shapes }) => shapes)
    .filter((shape) => shape.kind === 'text')
    .filter(({ role }) => role === 'title');
  pptx.defineSlideMaster({
    title: name,
    background: { color: hex(fill) },
    objects: titles.map((title) => ({
      placeholder: {
        options: {
          name: 'title',
          type: 'title',
          ...inches(title),
          ...textStyle(title),
          fontSize: Math.max(32, title.size * fontScale),
        } as library.default.PlaceholderProps,
        text: '',
      },
    })),
    ...(fill === inks.white && {
      slideNumber: { ...inches(numberArea), fontSize: 12, color: hex(inks.soft), align: 'right', margin: 0 },
    }),
  });
}

/** `notes` has the speaker's text for each slide. */
export async function renderPptx(
  deck: SlideDeck,
  notes: readonly string[],
  store: FileStore,
): Promise<Uint8Array> {
  // Its types describe a CommonJS module, but an ES module is loaded.
  const pptx = new ((await import('pptxgenjs')) as unknown as typeof library).default();
  Object.assign(pptx, {
    layout: 'LAYOUT_WIDE',
    title: xmlCharacters(deck.title),
    subject: '',
    author: '',
    company: '',
  });
  pptx.theme = { headFontFace: fontFace, bodyFontFace: fontFace };
  const lang = deck.lang ?? 'fr';
  const layouts = new Set<string>();
  const slides = await drawSlides(deck, store);
  for (const [at, drawn] of slides.entries()) {
    const masterName = drawn.fill === inks.white ? 'Titre et image' : 'Couverture';
    if (!layouts.has(masterName)) defineLayout(pptx, masterName, drawn);
    layouts.add(masterName);
    const slide = pptx.addSlide({ masterName });
    for (const { shapes, alt } of drawn.parts) for (const shape of shapes) addShape(slide, shape, alt, lang);
    slide.addNotes(xmlCharacters(notes[at] ?? ''));
  }
  const charts = slides.flatMap(({ parts }) =>
    parts.flatMap(({ shapes }) => shapes.filter((one) => one.kind === 'chart')),
  );
  return repairedPptx((await pptx.write({ outputType: 'uint8array' })) as Uint8Array, charts, lang);
}
