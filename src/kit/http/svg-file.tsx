import { readFileSync } from 'node:fs';
import { cloneElement, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Lang } from '../base/i18n.ts';
import { QueueFull } from '../base/visitor-work.ts';
import { inks, type Line, stacked } from '../blocks/shapes.ts';
import { shapesMarkup } from '../blocks/svg.ts';
import { resizeImage } from '../files/images.ts';
import { htmlEscapedToXml } from '../formats/xml.ts';
import { handoutText } from '../pdf/handout-text.ts';
import { press } from '../pdf/pdf-press.ts';
import { download } from './answers.ts';
import { frenchSpaces } from './typography.ts';

export interface SvgFile {
  readonly lang: Lang;
  readonly title: string;
  /** What must be read with the picture: filters, date, licence, sources. */
  readonly lines: readonly string[];
  readonly width: number;
  readonly height: number;
  /** An svg element of that size. */
  readonly picture: VNode;
}

const margin = 24;

/** An svg element as well-formed XML, whatever its texts hold. */
export function renderSvg(svg: VNode): string {
  return htmlEscapedToXml(renderToString(svg));
}

/** A picture with its styles and nothing else, for a document. */
export function bareSvg({ lang, title, width, height, picture }: Omit<SvgFile, 'lines'>): string {
  return renderSvg(
    <svg
      xmlns="http://www.w3.org/2000/svg"
      class="picture"
      viewBox={`0 0 ${width} ${height}`}
      {...{ width, height, lang }}
    >
      <title>{title}</title>
      <style dangerouslySetInnerHTML={{ __html: standaloneStyle() }} />
      <rect class="p-paper" width={width} height={height} />
      {cloneElement(picture, { width, height })}
    </svg>,
  );
}

/** The picture as an SVG, or as a poster if `format` is `pdf` or `png`. `name` has no extension. */
export async function pictureFile(file: SvgFile, name: string, format: string | null): Promise<Response> {
  if (format !== 'pdf' && format !== 'png') return svgFile(file, `${name}.svg`);
  const svg = standaloneSvg(file)
    .replace(/ href="(?!data:)[^"]*"/g, '')
    .replace(/(?<=>)[^<]*[^\0-\u024f][^<]*/gu, (text) => handoutText(text));
  if (format === 'png') {
    const png = await resizeImage(Buffer.from(svg), { width: 3200, height: 4500, format, hasSiteFont: true });
    if (!png.ok)
      throw png.refusals.includes('IMAGE_BUSY')
        ? new QueueFull()
        : new Error(`the poster was not made: ${png.refusals}`);
    return download(png.value.bytes, `${name}.png`, 'image/png');
  }
  const data = JSON.stringify({ svg, title: handoutText(file.title), lang: file.lang });
  const pdf = await press({ layout: 'poster', data, standard: 'ua-1', at: 0 });
  if (!pdf.ok) throw new Error(`the poster was not made: ${pdf.message}`);
  return download(pdf.bytes, `${name}.pdf`, 'application/pdf');
}

export function svgFile(file: SvgFile, name: string): Response {
  return download(
    `<?xml version="1.0" encoding="UTF-8"?>\n${standaloneSvg(file)}\n`,
    name,
    'image/svg+xml; charset=utf-8',
  );
}

/** A picture that stands alone: its title, its styles and what must be said with it are inside. */
function standaloneSvg(file: SvgFile): string {
  const width = file.width + 2 * margin;
  const column = { x: margin, w: file.width };
  const head = stacked([[file.title, 24, { isBold: true }]], { ...column, y: margin });
  const top = head.height + 2 * margin;
  const footTop = top + file.height + margin;
  const lines = file.lines.map((line): Line => [line, 12, { colour: inks.soft }]);
  const foot = stacked(lines, { ...column, y: footTop });
  const height = Math.ceil(footTop + foot.height + margin);
  const markup = renderSvg(
    <svg
      xmlns="http://www.w3.org/2000/svg"
      class="picture"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      lang={file.lang}
    >
      <title>{file.title}</title>
      <style dangerouslySetInnerHTML={{ __html: standaloneStyle() }} />
      <rect class="p-paper" width={width} height={height} />
      <g dangerouslySetInnerHTML={{ __html: shapesMarkup(head.shapes) }} />
      {cloneElement(file.picture, { x: margin, y: top, width: file.width, height: file.height })}
      <g dangerouslySetInnerHTML={{ __html: shapesMarkup(foot.shapes) }} />
    </svg>,
  );
  return file.lang === 'fr' ? frenchSpaces(markup) : markup;
}

/**
 * The rules of pictures with the colours of the light scheme written in: drawing programs know neither layers nor variables,
 * and paper is white.
 */
function standaloneStyle(): string {
  const read = (name: string) => readFileSync(new URL(`../styles/${name}`, import.meta.url), 'utf8');
  const light = read('tokens.css').split('@media')[0] ?? '';
  const values = new Map([...light.matchAll(/(--[\w-]+):\s*([^;]+);/g)].map((one) => [one[1], one[2]]));
  const rules = /@layer components \{([\s\S]*)\}\s*$/.exec(read('picture.css'))?.[1] ?? '';
  // A token may name another.
  const resolved = (css: string): string =>
    css.replace(/var\((--[\w-]+)\)/g, (_whole, name: string) => resolved(values.get(name) ?? 'inherit'));
  return resolved(rules)
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\s+/g, ' ');
}
