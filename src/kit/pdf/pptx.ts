// A deck for PowerPoint or Impress, in French. Its titles are placeholders, and its texts and charts can be edited.
import type library from 'pptxgenjs';
import type { FileStore } from '../files/file-store.ts';
import { xmlCharacters } from '../formats/xml.ts';
import { decorationNames, repairedPptx } from './pptx-repairs.ts';
import { barColours } from './slide-charts.ts';
import { drawSlides, numberArea } from './slide-layout.ts';
import {
  type Area,
  type ChartShape,
  type DrawnSlide,
  type ImageShape,
  inks,
  type Shape,
  type TextShape,
} from './slide-shapes.ts';
import type { SlideDeck } from './slides.ts';

/** Every computer has it, or one of the same widths. It is wider than the site's typeface, so it is set smaller. */
const [fontFace, fontScale] = ['Arial', 0.92];

const hex = (colour: string): string => colour.slice(1).toUpperCase();
const inches = ({ x, y, w, h }: Area): Area => ({ x: x / 72, y: y / 72, w: w / 72, h: h / 72 });

function textStyle({ size, colour, isBold, align, valign }: TextShape): library.default.TextPropsOptions {
  const fontSize = Math.round(2 * size * fontScale) / 2;
  return { fontSize, color: hex(colour), bold: isBold, align, valign, margin: 0, lang: 'fr-FR' };
}

function addChart(slide: library.default.Slide, chart: ChartShape): void {
  const values = chart.items.map(({ value }) => value ?? Number.NaN);
  // The workbook would leave out a blank label, and shift the others.
  const labels = chart.items.map(({ label }) => xmlCharacters(label).trim() || '?');
  slide.addChart('bar', [{ name: chart.unit ? `Valeur (${chart.unit})` : 'Valeur', labels, values }], {
    ...inches(chart),
    altText: xmlCharacters(chart.items.map(({ label, text }) => `${label}\u00a0: ${text}`).join('\u00a0; ')),
    barDir: chart.isUpright ? 'col' : 'bar',
    barGapWidthPct: 45,
    chartColors: barColours(chart).map(hex),
    // The first bar goes at the top. The library's types lack this value, which it writes as it is given.
    catAxisOrientation: (chart.isUpright ? 'minMax' : 'maxMin') as 'minMax',
    catAxisLabelFontSize: 16,
    catAxisLabelColor: hex(inks.text),
    catAxisLineShow: false,
    valAxisHidden: true,
    valAxisMinVal: 0,
    valGridLine: { style: 'none' },
    showValue: true,
    dataLabelPosition: 'outEnd',
    dataLabelFontSize: 18,
    dataLabelColor: hex(inks.text),
  });
}

function addImage(slide: library.default.Slide, image: ImageShape): void {
  const { w, h, ...corner } = inches(image);
  slide.addImage({
    ...corner,
    // With `sizing`, these give the picture's own proportions.
    w,
    h: (w * image.pixels.height) / image.pixels.width,
    sizing: { type: 'cover', w, h },
    data: `image/${image.format};base64,${image.bytes.toString('base64')}`,
    altText: xmlCharacters(image.alt) || ' ',
    ...(image.alt === '' && { objectName: decorationNames.other }),
  });
}

function addShape(slide: library.default.Slide, shape: Shape): void {
  if (shape.kind === 'chart') addChart(slide, shape);
  else if (shape.kind === 'image') addImage(slide, shape);
  else if (shape.kind === 'box') {
    const options = { ...inches(shape), fill: { color: hex(shape.fill) }, rectRadius: shape.radius / 72 };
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

function defineLayout(pptx: library.default, name: string, { fill, shapes }: DrawnSlide): void {
  const titles = shapes.filter((shape) => shape.kind === 'text').filter(({ role }) => role === 'title');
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
  const layouts = new Set<string>();
  const slides = await drawSlides(deck, store);
  for (const [at, drawn] of slides.entries()) {
    const masterName = drawn.fill === inks.white ? 'Titre et image' : 'Couverture';
    if (!layouts.has(masterName)) defineLayout(pptx, masterName, drawn);
    layouts.add(masterName);
    const slide = pptx.addSlide({ masterName });
    for (const shape of drawn.shapes) addShape(slide, shape);
    slide.addNotes(xmlCharacters(notes[at] ?? ''));
  }
  const charts = slides.flatMap(({ shapes }) => shapes.filter((shape) => shape.kind === 'chart'));
  return repairedPptx((await pptx.write({ outputType: 'uint8array' })) as Uint8Array, charts);
}
