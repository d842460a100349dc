// What `brochure.typ` reads of a brochure's own blocks.

import type { Element } from '../blocks/shapes.ts';
import type { BrochureBlock, CompanySheet, Picture, Profile, Story } from './brochure.ts';
import { barLengths, type PdfBar } from './pdf-document.ts';
import type { DrawnSlide } from './slide-layout.ts';

type SetText = (text: string, limit?: number) => string;

/** The narrowest columns hold about this many letters. */
const wordMax = 22;

export function withTextsSet(value: unknown, set: SetText): unknown {
  if (typeof value === 'string') return set(value, wordMax);
  if (Array.isArray(value)) return value.map((one) => withTextsSet(one, set));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withTextsSet(one, set)]));
}

export function withLengths(bars: readonly PdfBar[]): object[] {
  const lengths = barLengths(bars);
  return bars.map((bar, rank) => ({ note: '', ...bar, length: lengths[rank] }));
}

/** The layout reads JSON, where base64 is much shorter than a list of bytes. */
export function asSvg(bytes: Buffer, format: 'png' | 'jpeg', width: number, height: number): string {
  const size = `width="${width}" height="${height}"`;
  const image = `<image ${size} href="data:image/${format};base64,${bytes.toString('base64')}"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${image}</svg>`;
}

export function pictureData({ jpeg, width, height, alt, credit }: Picture, set: SetText): object {
  return {
    svg: asSvg(jpeg, 'jpeg', width, height),
    ratio: width / height,
    alt: set(alt, Infinity).trim(),
    credit: set(credit, wordMax),
  };
}

function storyData({ picture, ...texts }: Story, set: SetText): object {
  return { ...(withTextsSet(texts, set) as object), picture: picture && pictureData(picture, set) };
}

export function profileData({ logo, ...texts }: Pick<Profile, 'logo'>, set: SetText): object {
  const svg = logo && asSvg(logo, 'png', logo.readUInt32BE(16), logo.readUInt32BE(20));
  return { ...(withTextsSet(texts, set) as object), logo: svg };
}

export function brochureData(
  block: Exclude<BrochureBlock, { kind: 'foreword' }> | CompanySheet,
  set: SetText,
): object {
  const settled = (value: object): object => withTextsSet(value, set) as object;
  switch (block.kind) {
    case 'profiles':
      return { kind: block.kind, items: block.items.map((one) => profileData(one, set)) };
    case 'company': {
      const charts = block.charts.map((one) => ({ ...one, bars: withLengths(one.bars) }));
      const facts = block.facts.map(({ label, value }) => ({ label: set(label), value: set(value, 40) }));
      return {
        ...settled({ kind: block.kind, charts, figures: block.figures }),
        facts,
        profile: profileData(block.profile, set),
        sources: set(block.sources, 120),
      };
    }
    case 'stories':
      return { kind: block.kind, items: block.items.map((one) => storyData(one, set)) };
    case 'contact':
      return {
        ...settled(block),
        lines: block.lines.map(({ text, link }) => ({ text: set(text, 36), link })),
      };
    case 'charts':
      return settled({
        ...block,
        charts: block.charts.map((one) => ({ ...one, bars: withLengths(one.bars) })),
      });
    case 'map':
      return { ...settled({ ...block, svg: '', places: withLengths(block.places) }), svg: block.svg };
    default:
      return settled(block);
  }
}

/** What `slides.typ` reads. */
export function slideData({ fill, parts }: DrawnSlide, set: SetText): object {
  const shapeData = (shape: Element): object[] => {
    if (shape.kind === 'text') return [{ ...shape, text: set(shape.text, wordMax) }];
    if (shape.kind === 'box') return [shape];
    if (shape.kind === 'chart') return shape.shapes.flatMap(shapeData);
    if (shape.kind === 'table')
      return [
        {
          ...shape,
          shapes: [],
          rows: shape.rows.map((row) => ({ ...row, cells: row.cells.flatMap(shapeData) })),
        },
      ];
    const { bytes, format, pixels, alt, ...area } = shape;
    const svg = format === 'svg+xml' ? bytes.toString() : asSvg(bytes, format, pixels.width, pixels.height);
    return [{ ...area, svg, isCropped: format === 'jpeg', alt: set(alt, Infinity).trim() }];
  };
  return {
    fill,
    parts: parts.map(({ kind, alt, shapes }) => ({
      kind,
      alt: set(alt, Infinity).trim(),
      shapes: shapes.flatMap(shapeData),
    })),
  };
}
