// The questions of a call as a text that a person types, one item on each line.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { CallContent, CallCriterion, CallIndicator, CallPiece } from '../model/call-content.rules.ts';
import { annexSlot } from '../model/completeness.rules.ts';

const outlineLinesMax = 200;
const lineLengthMax = 1000;

type Kind = 'section' | 'question' | 'figure' | 'piece';

interface Line {
  readonly kind: Kind;
  readonly text: string;
}

export interface OutlineFault {
  readonly code: 'NO_QUESTION' | 'TOO_MANY_LINES' | 'LINE_TOO_LONG';
  readonly text?: string;
}

const markers = [
  ['section', /^#+\s*/],
  ['figure', /^(chiffre|figure)\s*:\s*/i],
  ['piece', /^(pi[eè]ce( jointe)?|attachment)\s*:\s*/i],
] as const;

const prefixes = {
  figure: { fr: 'Chiffre : ', en: 'Figure: ' },
  piece: { fr: 'Pièce : ', en: 'Attachment: ' },
} as const;

const blank: Said = { fr: '', en: '' };

export function outlineOf({ criteria, indicators, pieces }: CallContent, lang: Lang): string {
  const sections = criteria.map(({ key, name, questions }) => [
    `# ${oneLine(name[lang])}`,
    ...questions.map((one) => oneLine(one.ask[lang])),
    ...indicators
      .filter((one) => one.criterion === key)
      .map((one) => prefixes.figure[lang] + oneLine(one.name[lang])),
  ]);
  const attachments = pieces.map((one) => prefixes.piece[lang] + oneLine(one.name[lang]));
  return [...sections, attachments]
    .map((lines) => lines.join('\n'))
    .join('\n\n')
    .trim();
}

/** `before` with the typed items. One that was moved or reworded keeps its key, and so its answer. */
export function withOutline(
  before: CallContent,
  typed: string,
  lang: Lang,
): Result<CallContent, OutlineFault> {
  const lines = typed
    .split('\n')
    .map(readLine)
    .filter((line) => line.text !== '');
  const tooLong = lines.find((line) => line.text.length > lineLengthMax);
  if (tooLong) return refuse({ code: 'LINE_TOO_LONG', text: tooLong.text.slice(0, 40) });
  if (lines.length > outlineLinesMax)
    return refuse({ code: 'TOO_MANY_LINES', text: String(outlineLinesMax) });
  if (!lines.some(({ kind }) => kind === 'question' || kind === 'figure'))
    return refuse({ code: 'NO_QUESTION' });
  if (lines.find(({ kind }) => kind !== 'piece')?.kind !== 'section')
    lines.unshift({ kind: 'section', text: 'Questions' });
  return ok({ ...before, ...itemsOf(lines, before, lang) });
}

function itemsOf(
  lines: readonly Line[],
  before: CallContent,
  lang: Lang,
): Pick<CallContent, 'criteria' | 'indicators' | 'pieces'> {
  const asked = before.criteria.flatMap((one) => one.questions);
  const among = (kind: Kind): Line[] => lines.filter((line) => line.kind === kind);
  const formerSection = pairLines(among('section'), before.criteria, (one) => one.name[lang]);
  const formerQuestion = pairLines(among('question'), asked, (one) => one.ask[lang]);
  const formerFigure = pairLines(among('figure'), before.indicators, (one) => one.name[lang]);
  const formerPiece = pairLines(among('piece'), before.pieces, (one) => one.name[lang]);
  const newKey = keyMaker([
    annexSlot,
    ...[...asked, ...before.indicators].map((one) => one.key),
    ...before.pieces.map((one) => one.slot),
  ]);
  // An unchanged text keeps its translation.
  const said = ({ text }: Line, former?: Said): Said =>
    former && oneLine(former[lang]) === text ? former : { fr: text, en: text };
  const criteria: (CallCriterion & { questions: typeof asked })[] = [];
  const indicators: CallIndicator[] = [];
  const pieces: CallPiece[] = [];
  for (const line of lines) {
    if (line.kind === 'section') {
      const former = formerSection.get(line);
      const kept = former ?? { looksAt: blank, weight: null, threshold: null, guidance: null, sources: [] };
      criteria.push({
        ...kept,
        key: `C${criteria.length + 1}`,
        name: said(line, former?.name),
        questions: [],
      });
    } else if (line.kind === 'question') {
      const former = formerQuestion.get(line);
      const kept = former ?? { key: newKey(line), why: blank, sources: [] };
      criteria.at(-1)?.questions.push({ ...kept, ask: said(line, former?.ask) });
    } else if (line.kind === 'figure') {
      const former = formerFigure.get(line);
      const kept = former ?? {
        key: newKey(line),
        evidence: null,
        definition: blank,
        unit: blank,
        sources: [],
      };
      indicators.push({ ...kept, criterion: `C${criteria.length}`, name: said(line, former?.name) });
    } else {
      const former = formerPiece.get(line);
      pieces.push({
        ...(former ?? { slot: newKey(line), why: blank, sources: [] }),
        name: said(line, former?.name),
      });
    }
  }
  return { criteria, indicators, pieces };
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, (space) => (/^[\u00a0\u202f]$/.test(space) ? space : ' ')).trim();
}

function readLine(typed: string): Line {
  const text = oneLine(typed);
  const marker = markers.find(([, pattern]) => pattern.test(text));
  return marker ? { kind: marker[0], text: text.replace(marker[1], '') } : { kind: 'question', text };
}

/** Keys come from the text, so that a question that is removed and typed again finds its answer. */
function keyMaker(reserved: readonly string[]): (line: Line) => string {
  const taken = new Set(reserved);
  return ({ text }) => {
    const slug = slugKey(text);
    const base = slug.length <= 40 ? slug : `${slug.slice(0, 32)}-${sha256(text).slice(0, 6)}`;
    let key = base;
    for (let rank = 2; taken.has(key); rank += 1) key = `${base}-${rank}`;
    taken.add(key);
    return key;
  };
}

/** The former item of each line: the same text, else the one that shares most words (half at least), else the only one left. */
function pairLines<Item>(
  lines: readonly Line[],
  former: readonly Item[],
  textOf: (item: Item) => string,
): Map<Line, Item> {
  const [typed, known] = [
    lines.map((line) => wordsOf(line.text)),
    former.map((item) => wordsOf(textOf(item))),
  ];
  const texts = former.map((item) => oneLine(textOf(item)));
  const candidates = lines.flatMap((line, row) =>
    former.map((item, column) => ({
      line,
      item,
      score: line.text === texts[column] ? 2 : sharedPart(typed[row], known[column]),
    })),
  );
  const pairs = new Map<Line, Item>();
  const left = new Set(former);
  for (const { line, item } of candidates.filter((one) => one.score >= 0.5).sort((a, b) => b.score - a.score))
    if (!pairs.has(line) && left.delete(item)) pairs.set(line, item);
  const [[line, ...otherLines], [item]] = [lines.filter((one) => !pairs.has(one)), left];
  // Reworded from end to end, in the same place.
  if (
    line &&
    item &&
    otherLines.length === 0 &&
    left.size === 1 &&
    lines.indexOf(line) === former.indexOf(item)
  )
    pairs.set(line, item);
  return pairs;
}

function wordsOf(text: string): Set<string> {
  return new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));
}

function sharedPart(a: ReadonlySet<string> = new Set(), b: ReadonlySet<string> = new Set()): number {
  let shared = 0;
  for (const word of a) if (b.has(word)) shared += 1;
  return (2 * shared) / (a.size + b.size);
}
