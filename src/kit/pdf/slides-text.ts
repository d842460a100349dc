// Shares a resolution's articles out between slides.
import type { MarkdownNode } from '../formats/markdown-tree.ts';

/** About how many characters a line of a slide holds. */
const lineLength = 68;
const slideLines = 10;
const pointMax = 6 * lineLength;
/** The space between two points, in lines. */
const gap = 0.7;

/** Its paragraphs and list items, without their marks. A numbered item keeps its number. */
export function plainTexts(node: MarkdownNode): string[] {
  if (node.kind === 'list')
    return node.items.flatMap((item, rank) =>
      item
        .flatMap(plainTexts)
        .map((text, at) => (node.start === null || at > 0 ? text : `${node.start + rank}. ${text}`)),
    );
  const text = node.runs.map((run) => run.text).join('');
  return [text.replaceAll('\n', ' ').trim()].filter(Boolean);
}

function inParts(text: string): string[] {
  if (text.length <= pointMax) return [text];
  const parts = text.match(new RegExp(`.{1,${pointMax}}(?: |$)|.{${pointMax}}`, 'gsu')) ?? [];
  return parts.map(
    (part, rank) => `${rank > 0 ? '… ' : ''}${part.trim()}${rank < parts.length - 1 ? '…' : ''}`,
  );
}

function heightOf(points: readonly string[]): number {
  const lines = points.flatMap((point) => point.split('\n'));
  return lines.reduce((sum, line) => sum + Math.ceil(line.length / lineLength), gap * (points.length - 1));
}

function filled(points: readonly string[], lines: number): string[][] {
  const slides: string[][] = [];
  for (const point of points) {
    const last = slides.at(-1);
    if (last && heightOf([...last, point]) <= lines) last.push(point);
    else slides.push([point]);
  }
  return slides;
}

/** The points of each slide: as few slides as hold them all, filled evenly. */
export function pointsBySlide(texts: readonly string[]): string[][] {
  const points = texts.flatMap(inParts);
  const count = filled(points, slideLines).length;
  let height = slideLines;
  while (height > 1 && filled(points, height - 1).length === count) height -= 1;
  return filled(points, height);
}
