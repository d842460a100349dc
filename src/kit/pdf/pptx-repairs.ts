// Corrects what pptxgenjs writes against ECMA-376, or what Google Slides and Keynote do not read, and adds what it has no option for.
// The notes' master stays listed after the slides: the library reports that PowerPoint warns about the order of the standard.
import { strFromU8, strToU8, type Unzipped, unzipSync, zipSync } from 'fflate';
import type { Lang } from '../base/i18n.ts';
import { type ChartGroup, inks } from '../blocks/shapes.ts';
import { xml as element } from '../formats/xml.ts';

/** The names of the shapes that a screen reader skips. Those of `dot` that follow each other become one group. */
export const decorationNames = { other: 'Décor', dot: 'Point' } as const;
export const headedTableName = 'Tableau à en-tête';

function edit(parts: Unzipped, names: RegExp, change: (xml: string, name: string) => string): void {
  for (const [name, bytes] of Object.entries(parts))
    if (names.test(name)) parts[name] = strToU8(change(strFromU8(bytes), name));
}

function withoutFolders(file: Uint8Array): Unzipped {
  return unzipSync(file, { filter: ({ name }) => !name.endsWith('/') });
}

/** Pictures and workbooks are already compressed. By default, each small part would take a table of up to 2 MB. */
function zipped(parts: Unzipped): Uint8Array<ArrayBuffer> {
  const entries = Object.entries(parts).map(([name, bytes]) => [
    name,
    [bytes, { level: /\.(?:jpeg|png|xlsx)$/.test(name) ? 0 : 3 }],
  ]);
  return zipSync(Object.fromEntries(entries), { mem: 0 });
}

/** The library writes a slide's notes as one paragraph. */
function noteParagraphs(xml: string): string {
  const nextParagraph = '</a:t></a:r></a:p><a:p><a:r><a:rPr lang="en-US"/><a:t>';
  return xml.replace(/(?<=<a:t>)[^<]*/g, (text) => text.replaceAll('\r\n', nextParagraph));
}

const decorative =
  '<a:extLst><a:ext uri="{C183D7F6-B498-43B3-948B-1728B52AA6E4}"><adec:decorative xmlns:adec="http://schemas.microsoft.com/office/drawing/2017/decorative" val="1"/></a:ext></a:extLst>';

/** The group covers its shapes, and keeps their coordinates. */
function grouped(shapes: string): string {
  const frames = [...shapes.matchAll(/<a:off x="(\d+)" y="(\d+)"\/><a:ext cx="(\d+)" cy="(\d+)"/g)];
  const x = Math.min(...frames.map((one) => Number(one[1])));
  const y = Math.min(...frames.map((one) => Number(one[2])));
  const right = Math.max(...frames.map((one) => Number(one[1]) + Number(one[3])));
  const bottom = Math.max(...frames.map((one) => Number(one[2]) + Number(one[4])));
  const corner = `x="${x}" y="${y}"`;
  const size = `cx="${right - x}" cy="${bottom - y}"`;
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
    .replace(new RegExp(`( name="${headedTableName}".*?<a:tblPr)`, 'gs'), '$1 firstRow="1"')
    .replace(decoration, `$1>${decorative}`)
    .replace(/(?<=<p:cNvPr id=")\d+/g, () => String(++id));
}

/** One number format cannot print « 1,26 Md€ » beside « 850 k€ » or « au moins 12 », so each bar has its own text. */
function barLabel(text: string, at: number, { shape, size }: ChartGroup): string {
  if (text === '') return `<c:dLbl><c:idx val="${at}"/><c:delete val="1"/></c:dLbl>`;
  const colour = (shape === 'parts' ? inks.white : inks.text).slice(1);
  const style = `<a:rPr lang="en-US" sz="${Math.round(88 * size)}"><a:solidFill><a:srgbClr val="${colour}"/></a:solidFill></a:rPr>`;
  const shown = ['LegendKey', 'Val', 'CatName', 'SerName', 'Percent', 'BubbleSize']
    .map((part) => `<c:show${part} val="${Number(part === 'Val')}"/>`)
    .join('');
  const rich = `<c:tx><c:rich><a:bodyPr wrap="none"/><a:p><a:r>${style}${element('a:t', {}, text).xml}</a:r></a:p></c:rich></c:tx>`;
  return `<c:dLbl><c:idx val="${at}"/>${rich}<c:dLblPos val="${shape === 'parts' ? 'ctr' : 'outEnd'}"/>${shown}</c:dLbl>`;
}

/** Each part of a stacked bar is a series. A missing one is a dashed outline. */
function repairedSeries(xml: string, rank: number, chart: ChartGroup): string {
  const items = chart.shape === 'parts' ? chart.items.slice(rank, rank + 1) : chart.items;
  const labels = items.map(({ text }, at) => barLabel(text, at, chart)).join('');
  const series = xml.replace(
    /<c:dLbls>(.*?<\/c:dLbls>)(.*?)(?=<c:cat>)/s,
    (_, usual: string, points: string) =>
      `${chart.shape === 'parts' ? '' : points}<c:dLbls>${labels}${usual}`,
  );
  if (chart.shape !== 'parts' || !items[0]?.isMissing) return series;
  return series.replace(
    /<a:solidFill>.*?<\/a:solidFill>/s,
    '<a:noFill/><a:ln w="12700">$&<a:prstDash val="dash"/></a:ln>',
  );
}

function repairedChart(xml: string, chart: ChartGroup | undefined): string {
  let rank = 0;
  return xml
    .replace(/<c:ser>.*?<\/c:ser>/gs, (series) => (chart ? repairedSeries(series, rank++, chart) : series))
    .replace(/<c:pt idx="\d+"><c:v>(?:NaN)?<\/c:v><\/c:pt>/g, '')
    .replace(/((?:<c:axId [^>]*>\s*){2})<c:axId [^>]*>/, '$1')
    .replace(/(?<=<\/?c:)multiLvlStr/g, 'str')
    .replace(/<\/?c:lvl>/g, '');
}

function repairedWorkbook(file: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = withoutFolders(file);
  edit(parts, /tables\/table1\.xml$/, (xml) => xml.replace(/( ref="[\w:]+)'/, '$1'));
  edit(parts, /sheet1\.xml$/, (xml) => xml.replace(/<v>(?:NaN)?<\/v>/g, ''));
  return zipped(parts);
}

/** `charts` are in the order in which they were added. */
export function repairedPptx(file: Uint8Array, charts: readonly ChartGroup[], lang: Lang): Uint8Array {
  const parts = withoutFolders(file);
  const chartPart = /^ppt\/charts\/chart\d+\.xml$/;
  // The library numbers its charts from the start of the process.
  const chartNames = Object.keys(parts)
    .filter((name) => chartPart.test(name))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  edit(parts, chartPart, (xml, name) => repairedChart(xml, charts[chartNames.indexOf(name)]));
  edit(parts, /notesSlide\d+\.xml$/, noteParagraphs);
  edit(parts, /^ppt\/.*\.xml$/, (xml) =>
    xml.replace(/(?<=<a:\w+Pr lang=")en-US/g, lang === 'fr' ? 'fr-FR' : 'en-GB'),
  );
  edit(parts, /^ppt\/slides\/slide\d+\.xml$/, repairedSlide);
  edit(parts, /^\[Content_Types]/, (xml) =>
    xml.replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (declared, name: string) =>
      parts[name] ? declared : '',
    ),
  );
  for (const [name, bytes] of Object.entries(parts))
    if (name.endsWith('.xlsx')) parts[name] = repairedWorkbook(bytes);
  return zipped(parts);
}
