import { foldName } from '../core/fold-name.rules.ts';
import { type CellWord, priceOfWords } from './cell-words.rules.ts';
import { isKeyBeside, isSlip, letterDistance, soundsAlike } from './letter-distance.rules.ts';
import { joiningWords, legalForms, sameWords, wordClass } from './name-form.rules.ts';
import { isOrdinaryName } from './resemblance.rules.ts';
import type { KnownName, UnitIndex } from './unit-index.rules.ts';

/** Consecutive words of a cell, which may be the name. */
export interface Run {
  /** Without legal forms and joining words. */
  readonly words: readonly string[];
  /** In one piece: as written, without legal forms, and `words`. */
  readonly spellings: readonly string[];
  /** Of the words left out on both sides. */
  readonly price: number;
}

/** Every run of the cell's words. The last word of a cell that was cut short ends no name. */
export function runsOf(cell: readonly CellWord[], isCutShort: boolean): readonly Run[] {
  const after = cell.map((word, at) => priceOfWords(cell.slice(at + 1), word, 'after'));
  return cell.flatMap((first, from) => {
    const before = priceOfWords(cell.slice(0, from).reverse(), first, 'before');
    const runs: Run[] = [];
    let [written, whole] = ['', ''];
    let words: readonly string[] = [];
    for (const [at, { text }] of cell.slice(from, isCutShort ? -1 : undefined).entries()) {
      written += text;
      if (!legalForms.has(text)) whole += text;
      if (!legalForms.has(text) && !joiningWords.has(text)) words = [...words, sameWords.get(text) ?? text];
      // A joining word at an end ties the run to its neighbour: it only counts where the unit's name has it too.
      const isOpen = joiningWords.has(text) || (from > 0 && joiningWords.has(first.text));
      const price = before + (after[from + at] ?? 0);
      runs.push({ words, spellings: isOpen ? [written] : [written, whole, words.join('')], price });
    }
    return runs;
  });
}

/**
 * Whether the cell holds this name, and the name is distinctive enough to make up for what differs: words around it, one or
 * two typing errors, a missing word. Each difference has a price in letters; a larger register asks for more letters.
 */
export function holdsName(runs: readonly Run[], name: KnownName, index: UnitIndex): boolean {
  const { words, whole, glued, numbers } = name.form;
  const minimum = 4 + Math.max(0, Math.log10(index.units.length / 10_000)) + (name.kind === 'legal' ? 0 : 1);
  const spare = distinctiveLetters(words, index) - minimum;
  if (spare < 0 || isOrdinaryName(name.form, index)) return false;
  const spellings = [foldName(name.text).replaceAll(' ', ''), whole, glued];
  // Other organisations build their names from the same everyday words.
  const wordsFactor = words.some((word) => isRare(word, index)) ? 1 : 2;
  return runs.some((run) => {
    const left = spare - run.price * wordsFactor;
    if (left < 0) return false;
    if (spellings.some((theirs, at) => theirs === run.spellings[at])) return true;
    // Differences within the name count only where the words around it are plainly no part of it.
    if (run.spellings.length === 1 || run.price > 1 || name.kind === 'acronym') return false;
    if (priceOfOtherWords(run, words, index) <= left) return true;
    const price = Math.min(...spellings.map((theirs, at) => priceOfErrors(run.spellings[at] ?? '', theirs)));
    const regrouped = run.words.length === words.length ? 0 : 3;
    return (
      price + regrouped <= left &&
      digitsOf(run.words.join('')) === digitsOf(numbers) &&
      !hasOtherWord(run.words, words, index)
    );
  });
}

/** The name's words in another order, or all but one of them. */
function priceOfOtherWords({ words, price }: Run, theirs: readonly string[], index: UnitIndex): number {
  if (!words.every((word) => theirs.includes(word)) || new Set(words).size < words.length) return Infinity;
  if (words.length === theirs.length) return 1;
  return words.length === theirs.length - 1 && price === 0 ? priceOfLostWord(words, theirs, index) : Infinity;
}

function isRare(word: string, { bearersOf }: UnitIndex): boolean {
  return word.length > 3 && wordClass(word) === 'own' && bearersOf(word) <= 2;
}

const digitsOf = (text: string): string => text.replace(/\D/g, '');

/** A letter counts in full in a word that one unit alone bears, and less as the word is more common. */
function distinctiveLetters(words: readonly string[], { bearersOf }: UnitIndex): number {
  const share = (word: string): number => {
    if (legalForms.has(word) || letterDistance(word, 'association', 1) <= 1) return 0;
    if (wordClass(word) !== 'own') return 0.25;
    return bearersOf(word) <= 1 ? 1 : bearersOf(word) <= 4 ? 0.55 : 0.4;
  };
  return words.reduce((sum, word) => sum + Math.min(word.length, 12) * share(word), words.length - 1);
}

/** What companies put after an invented name, and people leave out. */
const descriptors =
  /^(?:therapeutics|pharma|sciences?|biotech|diagnostics|medical|robotics|laboratoire|technologies)$/;

/** Only a common word may be missing, and none from the name of a body. */
function priceOfLostWord(asked: readonly string[], theirs: readonly string[], index: UnitIndex): number {
  const lost = theirs.find((word) => !asked.includes(word));
  if (lost === undefined || !asked.some((word) => isRare(word, index))) return Infinity;
  const price = distinctiveLetters([lost], index) + 1;
  if (descriptors.test(lost) && lost === theirs.at(-1)) return price + 1;
  const isBody = theirs.some((word) => wordClass(word) === 'body');
  return wordClass(lost) === 'common' && !isBody ? price + 4 : Infinity;
}

function priceOfErrors(asked: string, theirs: string): number {
  const errors = letterDistance(asked, theirs, 2);
  if (errors > 2) return Infinity;
  if (soundsAlike(asked, theirs)) return 2;
  if (errors === 2) return 8.5;
  if (isSlip(asked, theirs) || isKeyBeside(asked, theirs) || asked === `${theirs}s`) return 2;
  if (asked.length < theirs.length) return 3;
  return 4.5;
}

/** A word taken for misspelt is one that the register knows, or is too short to tell: « Junior ESIEE » is not « Junior ESIEA ». */
function hasOtherWord(asked: readonly string[], theirs: readonly string[], index: UnitIndex): boolean {
  if (asked.length !== theirs.length) return false;
  return asked.some((word, at) => {
    const other = theirs[at] ?? '';
    const isPlural = asked.length > 1 && (word === `${other}s` || other === `${word}s`);
    if (word === other || wordClass(other) === 'common' || isPlural) return false;
    if (index.bearersOf(word) > 0 && word.length > 3) return true;
    return (
      other.length <= (word.length === other.length ? 5 : 3) &&
      !isSlip(word, other) &&
      !soundsAlike(word, other) &&
      !isKeyBeside(word, other)
    );
  });
}
