// A finding's picture as an svg element, for a document or a file. What is highlighted is in `currentColor`.
import { cloneElement, type VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { dotsOf, dotsText } from '#kit/blocks/dots.ts';
import { folded, type SvgFile } from '#kit/http/svg-file.tsx';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { handoutText } from '#kit/pdf/handout-text.ts';
import type { Finding, FindingPicture, PictureItem } from './finding.rules.ts';
import { captionText } from './shown.rules.ts';

type Sketch = Pick<SvgFile, 'width' | 'height' | 'picture'>;

interface Drawn {
  readonly height: number;
  readonly parts: readonly VNode[];
}

const width = 760;
const fontSize = 17;
const lineHeight = 21;
/** A browser draws an image without the site's font, and its own may be wider. */
const letterWidth = 0.58 * fontSize;
const grey = '#b4c7cc';
const stepColours = ['#55676d', '#1f4f5e', '#0b7570', '#b04527'];

function linesIn(text: string, room: number): string[] {
  return folded(handoutText(text), Math.floor(room / letterWidth));
}

/** `y` is the top of the first line. The file's style sheet would override attributes, so this is a style. */
function written(lines: readonly string[], x: number, y: number, style = ''): VNode[] {
  return lines.map((line, rank) => (
    <text key={line} x={x} y={y + 16 + rank * lineHeight} style={`font-size:${fontSize}px;${style}`}>
      {line}
    </text>
  ));
}

const weightOf = ({ isHighlighted }: PictureItem): string => (isHighlighted ? 'font-weight:700;' : '');
const fillOf = ({ isHighlighted }: PictureItem): string => (isHighlighted ? 'currentColor' : grey);
const largestOf = (items: readonly PictureItem[]): number => Math.max(...items.map((one) => one.value)) || 1;

function bars(items: readonly PictureItem[], lang: Lang): Drawn {
  const left = 16 + Math.min(250, letterWidth * Math.max(...items.map((one) => one.label[lang].length + 1)));
  const scale = (width - left - 110) / largestOf(items);
  let y = 0;
  const parts = items.flatMap((item) => {
    const label = linesIn(item.label[lang], left - 16);
    const [top, length] = [y, Math.max(2, Math.round(item.value * scale))];
    const middle = top + ((label.length - 1) * lineHeight) / 2;
    y += label.length * lineHeight + 10;
    return [
      ...written(label, 0, top, weightOf(item)),
      <rect key={top} x={left} y={middle} width={length} height={lineHeight} rx="3" fill={fillOf(item)} />,
      ...written([handoutText(item.text[lang])], left + length + 8, middle, weightOf(item)),
    ];
  });
  return { height: y, parts };
}

function columns(items: readonly PictureItem[], lang: Lang): Drawn {
  const [step, base] = [Math.min(180, width / items.length), 190];
  const parts = items.flatMap((item, rank) => {
    const size = Math.max(2, Math.round((160 * item.value) / largestOf(items)));
    const [middle, style] = [(rank + 0.5) * step, `${weightOf(item)}text-anchor:middle`];
    return [
      ...written([handoutText(item.text[lang])], middle, base - size - 26, style),
      <rect
        key={rank}
        x={rank * step + 8}
        y={base - size}
        width={step - 16}
        height={size}
        rx="3"
        fill={fillOf(item)}
      />,
      ...written([handoutText(item.label[lang])], middle, base + 4, style),
    ];
  });
  return { height: base + 30, parts };
}

function steps(items: readonly PictureItem[], lang: Lang): Drawn {
  let y = 0;
  const parts = items.flatMap(({ text, label, note }, rank) => {
    const notes = note ? linesIn(note[lang], width - 32) : [];
    const [top, height] = [y, (1 + notes.length) * lineHeight + 16];
    y += height + 4;
    return [
      <rect key={top} y={top} width={width} height={height} rx="6" fill={stepColours[rank % 4]} />,
      ...written([handoutText(`${text[lang]} ${label[lang]}`)], 16, top + 8, 'fill:#fff;font-weight:700'),
      ...written(notes, 16, top + 8 + lineHeight, 'fill:#fff'),
    ];
  });
  return { height: y, parts };
}

function dots(picture: Extract<FindingPicture, { kind: 'dots' }>, lang: Lang): Drawn {
  const { lit, all } = dotsOf(picture);
  const [perRow, step] = [20, width / 20];
  const bottom = Math.ceil(all / perRow) * step + 6;
  const circles = Array.from({ length: all }, (_, at) => (
    <circle
      key={at}
      cx={((at % perRow) + 0.5) * step}
      cy={(Math.floor(at / perRow) + 0.5) * step}
      r={0.42 * step}
      fill={at < lit ? 'currentColor' : grey}
    />
  ));
  const said = written([handoutText(dotsText(picture, lang))], 0, bottom, 'font-weight:700');
  return { height: bottom + 26, parts: [...circles, ...said] };
}

function sketchOf({ height, parts }: Drawn): Sketch {
  return { width, height, picture: <svg aria-hidden="true">{parts}</svg> };
}

export function findingSketch(picture: FindingPicture, lang: Lang): Sketch {
  if (picture.kind === 'dots') return sketchOf(dots(picture, lang));
  return sketchOf({ bars, columns, steps }[picture.kind](picture.items, lang));
}

/** For a file that stands alone: between its caption and its caveat. */
export function captionedSketch(finding: Finding, lang: Lang): Sketch {
  const { picture, caveat } = finding;
  const above = linesIn(captionText(finding, lang), width);
  const below = caveat ? linesIn(caveat[lang], width) : [];
  const drawn = findingSketch(picture, lang);
  const top = above.length * lineHeight + 16;
  const color = documentColours(undefined).accent;
  return sketchOf({
    height: top + drawn.height + (below.length > 0 ? 12 + below.length * lineHeight : 0),
    parts: [
      ...written(above, 0, 0),
      cloneElement(drawn.picture, { y: top, width, height: drawn.height, color }),
      ...written(below, 0, top + drawn.height + 10, 'font-weight:700'),
    ],
  });
}
