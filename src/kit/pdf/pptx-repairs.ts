// Corrects what pptxgenjs writes against ECMA-376, or what Google Slides and Keynote do not read, and adds what it has no option for.
// The notes' master stays listed after the slides: the library reports that PowerPoint warns about the order of the standard.
import { strFromU8, strToU8, type Unzipped, unzipSync, zipSync } from 'fflate';
import { xml as element } from '../formats/xml.ts';
import { type ChartShape, inks } from './slide-shapes.ts';

/** The names of the shapes that a screen reader skips. Those of `dot` that follow each other become one group. */
export const decorationNames = { other: 'Décor', dot: 'Point' } as const;

function edit(parts: Unzipped, names: RegExp, change: (xml: string, name: string) => string): void {
  for (const [name, bytes] of Object.entries(parts))
    if (names.test(name)) parts[name] = strToU8(change(strFromU8(bytes), name));
}

function withoutFolders(file: Uint8Array): Unzipped {
  return unzipSync(file, { filter: ({ name }) => !name.endsWith('/') });
}

/** The library writes a slide's notes as one paragraph, in English. */
function frenchNotes(xml: string): string {
  const nextParagraph = '</a:t></a:r></a:p><a:p><a:r><a:rPr lang="fr-FR"/><a:t>';
  return xml
    .replace(/(?<=<a:t>)[^<]*/g, (text) => text.replaceAll('\r\n', nextParagraph))
    .replaceAll(' lang="en-US"', ' lang="fr-FR"');
}

const decorative =
  '<a:extLst><a:ext uri="{C183D7F6-B498-43B3-948B-1728B52AA6E4}"><adec:decorative xmlns:adec="http://schemas.microsoft.com/office/drawing/2017/decorative" val="1"/></a:ext></a:extLst>';

/** The group covers its shapes, and keeps their coordinates. */
function grouped(shapes: string): string {
  const frames = [...shapes.matchAll(/<a:off x="(\d+)" y="(\d+)"\/><a:ext cx="(\d+)" cy="(\d+)"/g)];
  const [x, y] = [1, 2].map((at) => Math.min(...frames.map((one) => Number(one[at]))));
  const [right, bottom] = [1, 2].map((at) =>
    Math.max(...frames.map((one) => Number(one[at]) + Number(one[at + 2]))),
  );
  const corner = `x="${x}" y="${y}"`;
  const size = `cx="${Number(right) - Number(x)}" cy="${Number(bottom) - Number(y)}"`;
  const name = `<p:cNvPr id="0" name="${decorationNames.other}"></p:cNvPr>`;
  const frame = `<a:off ${corner}/><a:ext ${size}/><a:chOff ${corner}/><a:chExt ${size}/>`;
  return `<p:grpSp><p:nvGrpSpPr>${name}<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr><a:xfrm>${frame}</a:xfrm></p:grpSpPr>${shapes}</p:grpSp>`;
}

const dots = new RegExp(
  `(?:<p:sp><p:nvSpPr><p:cNvPr id="\\d+" name="${decorationNames.dot}">.*?</p:sp>)+`,
  'gs',
);
const decoration = new RegExp(
  `( name="(?:${Object.values(decorationNames).join('|')})")[^>]*>\\s*(?=</p:cNvPr>)`,
  'g',
);

/** The library gives the slide's number an id that another shape may have. */
function repairedSlide(xml: string): string {
  let id = 0;
  return xml
    .replace(dots, grouped)
    .replace(decoration, `$1>${decorative}`)
    .replace(/(?<=<p:cNvPr id=")\d+/g, () => String(++id));
}

/** One number format cannot print « 1,26 Md€ » beside « 850 k€ », so each bar has its own text. */
function barLabels({ items }: ChartShape): string {
  const style = `<a:rPr lang="fr-FR" sz="1800"><a:solidFill><a:srgbClr val="${inks.text.slice(1)}"/></a:solidFill></a:rPr>`;
  const shown = ['LegendKey', 'Val', 'CatName', 'SerName', 'Percent', 'BubbleSize']
    .map((part) => `<c:show${part} val="${Number(part === 'Val')}"/>`)
    .join('');
  return items
    .map(({ text }, at) => {
      const run = `<a:r>${style}${element('a:t', {}, text).xml}</a:r>`;
      const rich = `<c:tx><c:rich><a:bodyPr wrap="none"/><a:p>${run}</a:p></c:rich></c:tx>`;
      return `<c:dLbl><c:idx val="${at}"/>${rich}<c:dLblPos val="outEnd"/>${shown}</c:dLbl>`;
    })
    .join('');
}

function repairedChart(xml: string, chart: ChartShape | undefined): string {
  return xml
    .replace(
      /<c:dLbls>(.*?<\/c:dLbls>)(.*?)(?=<c:cat>)/s,
      (_, labels: string, points: string) => `${points}<c:dLbls>${chart ? barLabels(chart) : ''}${labels}`,
    )
    .replace(/((?:<c:axId [^>]*>\s*){2})<c:axId [^>]*>/, '$1')
    .replace(/(?<=<\/?c:)multiLvlStr/g, 'str')
    .replace(/<\/?c:lvl>/g, '');
}

function repairedWorkbook(file: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = withoutFolders(file);
  edit(parts, /tables\/table1\.xml$/, (xml) => xml.replace(/( ref="[\w:]+)'/, '$1'));
  return zipSync(parts);
}

/** `charts` are in the order in which they were added. */
export function repairedPptx(file: Uint8Array, charts: readonly ChartShape[]): Uint8Array {
  const parts = withoutFolders(file);
  const chartPart = /^ppt\/charts\/chart\d+\.xml$/;
  // The library numbers its charts from the start of the process.
  const chartNames = Object.keys(parts)
    .filter((name) => chartPart.test(name))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  edit(parts, chartPart, (xml, name) => repairedChart(xml, charts[chartNames.indexOf(name)]));
  edit(parts, /notesSlide\d+\.xml$/, frenchNotes);
  edit(parts, /^ppt\/slides\/slide\d+\.xml$/, repairedSlide);
  edit(parts, /^\[Content_Types]/, (xml) =>
    xml.replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (declared, name: string) =>
      parts[name] ? declared : '',
    ),
  );
  for (const [name, bytes] of Object.entries(parts))
    if (name.endsWith('.xlsx')) parts[name] = repairedWorkbook(bytes);
  return zipSync(parts);
}
