// The text of a paste, with the formatting that it inherits.
import type { Node } from 'prosemirror-model';
import { cleanCharacters, hiddenBreaks } from '../formats/clean-characters.ts';
import type { Style } from './html-styles.ts';
import { marks, nodes, schema, splitLines } from './schema.ts';

export interface Look {
  readonly isBold?: boolean;
  readonly isItalic?: boolean;
  readonly keepsBreaks?: boolean;
  readonly href?: string;
  readonly font?: string;
  readonly script?: 'super' | 'sub';
}

export function lookOf(parent: Look, style: Style): Look {
  const {
    'font-weight': weight,
    'font-style': slant,
    'white-space': spaces,
    'vertical-align': align,
  } = style;
  return {
    ...parent,
    ...(weight && weight !== 'inherit' && { isBold: weight.startsWith('bold') || Number(weight) >= 600 }),
    ...(slant && slant !== 'inherit' && { isItalic: slant !== 'normal' }),
    ...(spaces && { keepsBreaks: spaces.startsWith('pre') }),
    ...((align === 'super' || align === 'sub') && { script: align }),
    font: style['font-family'] ?? parent.font,
  };
}

const scripts = { super: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻', sub: '₀₁₂₃₄₅₆₇₈₉₊₋' } as const;
/** What the Symbol font draws for A to Z, then for a to z. */
const greek = 'ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ';

/** 10³ must not become 103, nor the arrow of Wingdings an « à ». */
function asDrawn(text: string, { script, font = '' }: Look): string {
  const fontSign = (sign: string): string => String.fromCharCode(0xf000 + sign.charCodeAt(0));
  if (/^["']?wingdings/.test(font)) return text.replace(/[!-~¡-ÿ]/g, fontSign);
  if (/^["']?symbol\b/.test(font))
    return text
      .replace(/[¡-ÿ]/g, fontSign)
      .replace(/[a-z]/gi, (letter) => greek.charAt(letter.charCodeAt(0) - 65));
  if (!script || !/^[\s\d+,-]+$/.test(text)) return text;
  return text.replace(/[\d+-]/g, (sign) => scripts[script].charAt('0123456789+-'.indexOf(sign)));
}

export function textNodes(text: string, look: Look): Node[] {
  const set = [
    ...(look.href ? [marks.link.create({ href: look.href })] : []),
    ...(look.isBold ? [marks.bold.create()] : []),
    ...(look.isItalic ? [marks.italic.create()] : []),
  ];
  const shown = look.keepsBreaks ? text : text.replace(/[ \t\r\n]+/g, ' ');
  return cleanCharacters(asDrawn(shown, look))
    .replace(hiddenBreaks, '\n')
    .split('\n')
    .flatMap((line, rank) => [
      ...(rank > 0 ? [nodes.lineBreak.create()] : []),
      ...(line === '' ? [] : [schema.text(line, set)]),
    ]);
}

/** Without the spaces that HTML does not show, or that only indent. */
export function tidyLines(content: readonly Node[]): Node[][] {
  const lines = splitLines(content)
    .map(withFiguresApart)
    .map((line) => {
      const last = line.findLastIndex((node) => node.textContent.trim() !== '');
      let followsSpace = true;
      return line.slice(0, last + 1).flatMap((node, rank) => {
        let text = node.textContent.replace(/\s{2,}|\t/g, ' ');
        if (followsSpace) text = text.trimStart();
        if (rank === last) text = text.trimEnd();
        if (text === '') return [];
        followsSpace = /\s$/.test(text);
        return schema.text(text, node.marks);
      });
    });
  const isWritten = (line: Node[]): boolean => line.length > 0;
  return lines.slice(lines.findIndex(isWritten), lines.findLastIndex(isWritten) + 1);
}

/** Two figures that a tab separated must not read as one. */
function withFiguresApart(line: readonly Node[]): Node[] {
  const whole = line.map((node) => node.textContent).join('');
  const tabs = new Set([...whole.matchAll(/(?<=\d ?)\t\s*\d/g)].map(({ index }) => index));
  let start = 0;
  return line.map((node) => {
    const text = node.textContent.replace(/\t/g, (tab, at: number) => (tabs.has(start + at) ? ' ; ' : tab));
    start += node.nodeSize;
    return schema.text(text, node.marks);
  });
}
