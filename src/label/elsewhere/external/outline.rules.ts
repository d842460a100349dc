// The questions of a call as a text that a person types, one item on each line.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { Rewording } from '#kit/questionnaire/follow-question.ts';
import { areSameTerms, isSlightChange, termsOf } from '#kit/questionnaire/rewording.ts';
import type {
  CallContent,
  CallCriterion,
  CallIndicator,
  CallPiece,
  CallQuestion,
} from '../../model/call-content.rules.ts';
import { annexSlot } from '../../model/completeness.rules.ts';
import { type CallItem, callItems, hasContent, type ItemHistory, itemId } from './items.rules.ts';

const outlineLinesMax = 200;
const lineLengthMax = 1000;

interface Line {
  readonly kind: CallItem['kind'];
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

export const prefixes = {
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

interface Choices {
  readonly history: ItemHistory;
  /** The ids of the replaced items whose content follows. */
  readonly followed: ReadonlySet<string>;
}

/**
 * `before` with the typed items. One that was moved or slightly changed keeps its key, and so its answer.
 * One that was replaced keeps it if `choices` says so, or if there are none.
 */
export function withOutline(
  before: CallContent,
  typed: string,
  lang: Lang,
  choices?: Choices,
): Result<CallContent, OutlineFault> {
  const lines = readLines(typed);
  if (!lines.ok) return lines;
  const history = choices?.history;
  const pairs = formerItems(lines.value, before, lang, history).filter(
    ([line, item]) =>
      !choices || choices.followed.has(itemId(item)) || isSlightChange(item.name[lang], line.text),
  );
  const reserved = [...callItems(before), ...restorable(history)].map((one) => one.key);
  return ok({ ...before, ...itemsOf(lines.value, new Map(pairs), reserved, lang) });
}

/** The typed lines that take the place of an item with some content, and say something else. */
export function replacedLines(
  before: CallContent,
  typed: string,
  lang: Lang,
  history: ItemHistory,
): Rewording[] {
  const lines = readLines(typed);
  if (!lines.ok) return [];
  return formerItems(lines.value, before, lang, history)
    .filter(([line, item]) => hasContent(item, history) && !isSlightChange(item.name[lang], line.text))
    .map(([line, item]) => ({ id: itemId(item), was: item.name[lang], now: line.text }));
}

function restorable(history: ItemHistory | undefined): CallItem[] {
  return history?.removed.filter((item) => hasContent(item, history)) ?? [];
}

function readLines(typed: string): Result<Line[], OutlineFault> {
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
  return ok(lines);
}

function itemsOf(
  lines: readonly Line[],
  pairs: ReadonlyMap<Line, CallItem>,
  reserved: readonly string[],
  lang: Lang,
): Pick<CallContent, 'criteria' | 'indicators' | 'pieces'> {
  const newKey = keyMaker([annexSlot, ...reserved]);
  // An unchanged text keeps its translation.
  const said = ({ text }: Line, former?: Said): Said =>
    former && oneLine(former[lang]) === text ? former : { fr: text, en: text };
  const criteria: (CallCriterion & { questions: CallQuestion[] })[] = [];
  const indicators: CallIndicator[] = [];
  const pieces: CallPiece[] = [];
  for (const line of lines) {
    const item = pairs.get(line);
    if (line.kind === 'section') {
      const former = item?.kind === 'section' ? item.held : undefined;
      const kept = former ?? { looksAt: blank, weight: null, threshold: null, guidance: null, sources: [] };
      criteria.push({
        ...kept,
        key: `C${criteria.length + 1}`,
        name: said(line, former?.name),
        questions: [],
      });
    } else if (line.kind === 'question') {
      const former = item?.kind === 'question' ? item.held : undefined;
      const kept = former ?? { key: newKey(line), why: blank, sources: [] };
      criteria.at(-1)?.questions.push({ ...kept, ask: said(line, former?.ask) });
    } else if (line.kind === 'figure') {
      const former = item?.kind === 'figure' ? item.held : undefined;
      const kept = former ?? {
        key: newKey(line),
        evidence: null,
        definition: blank,
        unit: blank,
        sources: [],
      };
      indicators.push({ ...kept, criterion: `C${criteria.length}`, name: said(line, former?.name) });
    } else {
      const former = item?.kind === 'piece' ? item.held : undefined;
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

/** For each question, the rank of the former one that it keeps or rewords, or -1. */
export function formerLines(questions: readonly string[], former: readonly string[]): number[] {
  const lines = questions.map((text): Line => ({ kind: 'question', text }));
  const items = former.map((text, rank) => ({ name: { fr: text, en: text }, rank }));
  const pairs = pairLines(lines, items, undefined, 'fr');
  return lines.map((line) => pairs.get(line)?.rank ?? -1);
}

/** The lines that have a former item, in their order. */
function formerItems(
  lines: readonly Line[],
  before: CallContent,
  lang: Lang,
  history: ItemHistory | undefined,
): (readonly [Line, CallItem])[] {
  const pairs = new Map<Line, CallItem>();
  for (const [kind, typed] of Map.groupBy(lines, (line) => line.kind)) {
    const current = callItems(before).filter((item) => item.kind === kind);
    const removed = history && restorable(history).filter((item) => item.kind === kind);
    for (const [line, item] of pairLines(typed, current, removed, lang)) pairs.set(line, item);
  }
  return [...pairs].sort(([one], [other]) => lines.indexOf(one) - lines.indexOf(other));
}

/**
 * Pairs by the same text, else a slight change, else the most shared words (half at least), else the same place.
 * Without `removed` nobody is asked: slight changes are not looked for, and a place counts only if one line is left.
 */
function pairLines<Item extends Pick<CallItem, 'name'>>(
  lines: readonly Line[],
  current: readonly Item[],
  removed: readonly Item[] | undefined,
  lang: Lang,
): Map<Line, Item> {
  const known = [...current, ...(removed ?? [])].map((item, rank) => {
    const text = oneLine(item.name[lang]);
    return { item, text, words: wordsOf(text), terms: termsOf(text), isCurrent: rank < current.length };
  });
  const candidates = lines.flatMap((line) => {
    const [words, terms] = [wordsOf(line.text), termsOf(line.text)];
    const scoreOf = (one: (typeof known)[number]): number => {
      if (one.text === line.text) return 3;
      if (removed && areSameTerms(one.terms, terms)) return 2;
      return one.isCurrent ? sharedPart(words, one.words) : 0;
    };
    return known
      .map((one) => ({ line, item: one.item, score: scoreOf(one) }))
      .filter((one) => one.score >= 0.5);
  });
  const pairs = new Map<Line, Item>();
  const left = new Set(known.map((one) => one.item));
  for (const { line, item } of candidates.sort((a, b) => b.score - a.score))
    if (!pairs.has(line) && left.delete(item)) pairs.set(line, item);
  const unpaired = lines.filter((line) => !pairs.has(line));
  if (!removed && (unpaired.length > 1 || left.size > 1)) return pairs;
  for (const line of unpaired) {
    const item = current[lines.indexOf(line)];
    if (item && left.has(item)) pairs.set(line, item);
  }
  return pairs;
}

function wordsOf(text: string): Set<string> {
  return new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));
}

function sharedPart(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  let shared = 0;
  for (const word of a) if (b.has(word)) shared += 1;
  return (2 * shared) / (a.size + b.size);
}
