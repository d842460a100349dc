// Writes a paragraph's Markdown, reads it back, and adds literal marks only where the reading differs.
import type { Node } from 'prosemirror-model';
import { cleanCharacters, hiddenBreaks } from '../formats/clean-characters.ts';
import { inlineTokens, isLinkAddress, literalMark } from '../formats/markdown.ts';
import { withoutLiteralMarks } from '../formats/plain-text.ts';
import { readInline } from './read-text.ts';
import { marks, splitLines } from './schema.ts';

interface Letter {
  readonly text: string;
  readonly bold: boolean;
  readonly italic: boolean;
  readonly href: string;
}

type Line = readonly Letter[];
type Escape = (text: string) => string;

const signs = { bold: '**', italic: '*' } as const;
const isSpace = ({ text }: Letter): boolean => /\s/.test(text);
const isWord = (letter: Letter | undefined): boolean => /[^\s\p{P}\p{S}]/u.test(letter?.text ?? '');
const textOf = (line: Line): string => line.map(({ text }) => text).join('');

/** Marks what the pattern's group finds. Its other matches are skipped. */
function marking(pattern: RegExp): Escape {
  return (text) => text.replace(pattern, (found, sign) => (sign ? sign + literalMark : found));
}

// A mail's merge fields, such as `{first_name}` and `[text]({link})`, must keep their signs.
const markProducts = marking(/https?:\/\/\S+|(?<=\d)(\*)(?=\d)/g);
const markEmphasis = marking(/https?:\/\/[^\s*]+|(?<=[\p{L}\d])_(?=[\p{L}\d])|([*_])/gu);
const markAll = marking(/(?<=[\p{L}\d])_(?=[\p{L}\d])|([*_[\]]|(?:https?|ftp|mailto):)/giu);

/** From the most readable source to the one that is sure to keep the text. */
const writers: readonly ((line: Line) => string)[] = [
  (line) => nested(line, markProducts),
  (line) => nested(line, markEmphasis),
  (line) => nested(withoutLinkedBrackets(line), markAll),
  (line) => flat(withoutLinkedBrackets(line)),
];

/** Line feeds separate the lines. Empty for a paragraph that shows nothing. */
export function writeInline(content: readonly (readonly Node[])[], isCell = false): string {
  const all = content.map(lettersOf);
  const isWritten = (line: Line): boolean => line.length > 0;
  const lines = all.slice(all.findIndex(isWritten), all.findLastIndex(isWritten) + 1);
  if (lines.length === 0) return '';
  // A table's own marks change how emphasis next to them is read, so they are added before reading back.
  const inPlace = (source: string): string => (isCell ? source.replaceAll('|', `|${literalMark}`) : source);
  const written = (write: (line: Line) => string): string =>
    inPlace(lines.map((line) => protect(write(line))).join('\n'));
  for (const write of writers) {
    const source = written(write);
    if (readsAs(source, lines)) return source;
  }
  return written((line) => markAll(textOf(line)));
}

/** Keeps an empty line and an indent, and italics between digits from the cleaner. */
function protect(line: string): string {
  return line
    .replace(/^(?=\s|$)/, literalMark)
    .replace(/https?:\/\/\S+|(\d)(?=\*\d)/g, (found, digit) => (digit ? digit + literalMark : found));
}

function lettersOf(content: readonly Node[]): Letter[] {
  const letters = content.flatMap((node) => {
    const address: string = marks.link.isInSet(node.marks)?.attrs['href'] ?? '';
    const style = {
      bold: Boolean(marks.bold.isInSet(node.marks)),
      italic: Boolean(marks.italic.isInSet(node.marks)),
      href: isLinkAddress(address) ? address : '',
    };
    const clean = cleanCharacters(withoutLiteralMarks(node.textContent));
    return [...clean.replace(hiddenBreaks, ' ').replace(/[\t\r\n]/g, ' ')].map((text) => ({
      text,
      ...style,
    }));
  });
  const end = letters.findLastIndex((letter) => !isSpace(letter)) + 1;
  return letters.slice(
    letters.findIndex(({ text }) => text !== ' '),
    end,
  );
}

function readsAs(source: string, lines: readonly Line[]): boolean {
  const read = splitLines(readInline(inlineTokens(source)[0])).map(lettersOf);
  const isKept = (letter: Letter, other: Letter | undefined): boolean =>
    !isWord(letter) ||
    (letter.bold === other?.bold && letter.italic === other.italic && (!letter.href || other.href !== ''));
  return lines.every(
    (line, y) => textOf(line) === textOf(read[y] ?? []) && line.every((one, x) => isKept(one, read[y]?.[x])),
  );
}

/** A marked bracket ends a link's label, so the link stops around it. */
function withoutLinkedBrackets(line: Line): Line {
  return line.map((letter) => ('[]'.includes(letter.text) ? { ...letter, href: '' } : letter));
}

function runsOf(line: Line, keyOf: (letter: Letter) => unknown): [Letter, ...Letter[]][] {
  const runs: [Letter, ...Letter[]][] = [];
  for (const letter of line) {
    const last = runs.at(-1);
    if (last && keyOf(last[0]) === keyOf(letter)) last.push(letter);
    else runs.push([letter]);
  }
  return runs;
}

function withLinks(line: Line, write: (part: Line) => string): string {
  const encode = (sign: string): string => (sign === '*' ? '%2A' : encodeURIComponent(sign));
  return runsOf(line, ({ href }) => href)
    .map((run) => {
      const address = run[0].href
        .toWellFormed()
        .replace(/[^!-~]|[<>|*\\]/gu, encode)
        .replace(/[()]|&(?=#?\w+;)/g, '\\$&');
      return address ? `[${write(run)}](${address})` : write(run);
    })
    .join('');
}

/** Emphasis cannot start or end on a space, nor on punctuation that touches a word outside it. */
function nested(
  line: Line,
  mark: Escape,
  styles: readonly (keyof typeof signs)[] = ['bold', 'italic'],
): string {
  const [style, ...others] = styles;
  if (!style) return withLinks(line, (part) => mark(textOf(part)));
  const inner = (part: Line): string => nested(part, mark, others);
  const runs = runsOf(line, (letter) => letter[style]);
  const isEdge = (letter: Letter, outside: Letter | undefined): boolean =>
    !isSpace(letter) && (isWord(letter) || !isWord(outside));
  const written = runs.map((run, rank) => {
    if (!run[0][style]) return inner(run);
    const start = run.findIndex((one, at) => isEdge(one, run[at - 1] ?? runs[rank - 1]?.at(-1)));
    const end = run.findLastIndex((one, at) => isEdge(one, run[at + 1] ?? runs[rank + 1]?.[0])) + 1;
    if (start < 0 || end <= start) return inner(run);
    return [run.slice(0, start), run.slice(start, end), run.slice(end)].map(inner).join(signs[style]);
  });
  return written.join('');
}

/** A star just after a closing sign would lengthen it, so it goes inside, with the letter before. */
function withStarsAttached(line: Line): Line {
  return line.reduce<Letter[]>((letters, letter) => {
    const last = letters.at(-1);
    if (last && letter.text === '*') letters[letters.length - 1] = { ...last, text: `${last.text}*` };
    else letters.push(letter);
    return letters;
  }, []);
}

/** Each run has its own signs, from its first word to its last. */
function flat(line: Line): string {
  const signOf = ({ bold, italic }: Letter): string => (bold ? '**' : '') + (italic ? '*' : '');
  return withLinks(line, (part) =>
    runsOf(withStarsAttached(part), signOf).reduce((source, run) => {
      const [start, end] = [run.findIndex(isWord), run.findLastIndex(isWord) + 1];
      if (start < 0) return source + markAll(textOf(run));
      const pieces = [run.slice(0, start), run.slice(start, end), run.slice(end)];
      const next = pieces.map((piece) => markAll(textOf(piece))).join(signOf(run[0]));
      // Two runs of stars would read as one.
      return source + (source.endsWith('**') && next.startsWith('*') ? literalMark : '') + next;
    }, ''),
  );
}
