import { withoutMarks } from '#kit/base/text.ts';
import { foldName } from '../core/fold-name.rules.ts';
import { aboutAnother, addedWords, noteWords, otherNameMark, withoutDecoration } from './decoration.rules.ts';
import { letterDistance } from './letter-distance.rules.ts';
import { isNoName, joiningWords, legalForms, type NameForm, nameForm, wordClass } from './name-form.rules.ts';
import { communeKey, departmentOfPostcode, type Territories } from './place.rules.ts';
import { repairName } from './repair-name.rules.ts';

/** One way to read the name in a cell. */
export interface Reading {
  readonly form: NameForm;
  /** What it takes from the score: the less certain that the dropped text was no part of the name, the more. */
  readonly cost: number;
  /** Whether a place was dropped from the name. */
  readonly lostPlace: boolean;
}

export interface CellReadings {
  /** The cell as written first, then shorter and shorter. */
  readonly readings: readonly Reading[];
  /** The readings for which similar names are looked up: that search is most of the time of a query. */
  readonly searched: readonly NameForm[];
  /** Departments of the places written beside the name. */
  readonly departments: readonly string[];
  readonly isCutShort: boolean;
}

const costs = { certain: 0.01, likely: 0.03, firstPart: 0.08, otherPart: 0.12, doubtful: 0.22 } as const;
/** A reading that costs no more than this dropped nothing that could be part of the name. */
export const wholeCellCost: number = costs.certain;
/** No name is longer, and the patterns must not be run on a page of text. */
const cellMax = 400;
const partsMax = 4;

/** The names that a cell may hold, once repaired and rid of what lists write around a name. */
export function readCell(cell: string, territories: Territories): CellReadings {
  const written = cell.slice(0, cellMax);
  const text = withoutMarks(repairName(written), 'NFKD').replace(/[’‘]/g, "'").toLowerCase();
  const readings: Reading[] = [];
  const searched: NameForm[] = [];
  const departments: string[] = [];
  const add = (name: string, cost: number, lostPlace: boolean): NameForm | null => {
    const form = isNoName(name) ? null : nameForm(name);
    const isVague = form !== null && cost > costs.certain && !hasOwnWord(form);
    if (form === null || (isVague && form.words.length < 2)) return null;
    if (!readings.some((one) => one.form.glued === form.glued && one.form.whole === form.whole))
      readings.push({ form, cost: isVague ? Math.max(cost, costs.doubtful) : cost, lostPlace });
    return isVague ? null : form;
  };
  const addTrimmed = (name: string, cost: number, lostPlace: boolean) => {
    let best = add(name, cost, lostPlace);
    for (const step of trimmed(wordsOf(name), territories)) {
      departments.push(...step.departments);
      const form = add(step.words.join(' '), cost + step.cost, lostPlace || step.departments.length > 0);
      if (step.cost < costs.doubtful) best = form ?? best;
    }
    if (best && cost < costs.doubtful && !searched.some((one) => one.glued === best.glued))
      searched.push(best);
  };
  add(written, 0, false);
  add(text, 0, false);
  const parts = isNoName(text) && !/^(?:http|www)/.test(text) ? [] : partsOf(withoutDecoration(text));
  const named = parts.filter((part, at) => {
    const places = noteDepartments(part.text, territories);
    if (at === 0 && places !== null && (places.length > 0 || parts.length === 1)) return true;
    departments.push(...(places ?? []));
    return places === null && !(at > 0 && aboutAnother.test(part.text));
  });
  const lostPlace = departments.length > 0;
  addTrimmed(named.map((part) => part.text).join(' '), costs.certain, lostPlace);
  const isBody = readings[0]?.form.words.some((word) => wordClass(word) === 'body') ?? false;
  for (const [at, part] of named.length > 1 ? named.slice(0, partsMax).entries() : []) {
    const isWeak = at === 0 ? isBody && named[1]?.isWeak : part.isWeak;
    addTrimmed(part.text, isWeak ? costs.doubtful : at === 0 ? costs.firstPart : costs.otherPart, lostPlace);
  }
  const [first] = readings;
  // What was taken for decoration may be part of a misspelt name.
  if (first && (searched.length === 0 || readings.some((one) => one.cost === costs.certain)))
    searched.push(first.form);
  return { readings, searched, departments, isCutShort: /\w ?\.{2,}/.test(text) };
}

const wordsOf = (text: string) =>
  foldName(text)
    .replace(/\b(start|scale) up\b/, '$1up')
    .split(' ')
    .filter(Boolean);

export function hasOwnWord(form: NameForm): boolean {
  return form.words.some((word) => wordClass(word) === 'own');
}

interface Part {
  readonly text: string;
  /** It follows a comma, which names also hold, or it is a former name. */
  readonly isWeak: boolean;
}

const separator = /[()[\]{}|;«»"“”\t\r\n•·–—>]|\s[-/:+=~]+\s|\s-+|[-:/]+\s|\/\/|--|\.{2,}/;

function partsOf(text: string): Part[] {
  return text
    .split(otherNameMark)
    .flatMap((name, nth) =>
      name
        .split(separator)
        .flatMap((passage) => passage.split(',').map((text, at) => ({ text, isWeak: nth > 0 || at > 0 }))),
    )
    .filter((part) => /[a-z0-9]/.test(part.text));
}

/** For a passage made only of notes, numbers, legal forms and places: the departments it names. Null for any other. */
function noteDepartments(text: string, territories: Territories): string[] | null {
  const departments: string[] = [];
  let words = wordsOf(text);
  while (words.length > 0) {
    const last = words.at(-1) ?? '';
    const isFiller = /^\d+$/.test(last) || legalForms.has(last) || joiningWords.has(last);
    const end =
      lastDecoration(words, 0, territories) ?? (isFiller ? { length: 1, departments: [], cost: 0 } : null);
    if (end === null || (end.cost >= costs.doubtful && !isFiller)) return null;
    departments.push(...end.departments);
    words = words.slice(0, -end.length);
  }
  return departments;
}

interface Trimmed {
  readonly words: readonly string[];
  readonly cost: number;
  readonly departments: readonly string[];
}

/** The name without one, then two, then more of the notes, numbers and places at its ends. */
function* trimmed(all: readonly string[], territories: Territories): Generator<Trimmed> {
  let words = all;
  let cost = 0;
  const unglued = words.flatMap(ungluedWords);
  if (unglued.join(' ') !== words.join(' ')) {
    words = unglued;
    cost = costs.firstPart;
    yield { words, cost, departments: [] };
  }
  const half = words.length / 2;
  if (words.slice(0, half).join(' ') === words.slice(half).join(' ') && half >= 1) {
    words = words.slice(half);
    yield { words, cost: costs.likely, departments: [] };
  }
  // « Institut du granit Brest » may be another body than « Institut du granit ».
  const floor = words.some((word) => wordClass(word) === 'body') ? costs.firstPart : costs.likely;
  for (let steps = 0; words.length > 1 && steps < 6; steps += 1) {
    const start = firstDecoration(words);
    const end = start ?? lastDecoration(words, 1, territories);
    if (end === null) return;
    words = start ? words.slice(end.length) : words.slice(0, -end.length);
    // « … de Grenoble » is part of a name.
    const isBound = !start && /^(?:de|du|des|d|en)$/.test(words.at(-1) ?? '');
    cost = Math.max(cost, floor, isBound ? costs.doubtful : end.cost);
    const kept = words.filter((word) => !legalForms.has(word) && !joiningWords.has(word));
    if (kept.length === 0) return;
    yield { words, cost, departments: end.departments };
    if (!start) words = words.slice(0, words.lastIndexOf(kept.at(-1) ?? '') + 1);
  }
}

/** Parts a word from the legal form or the year that is stuck to it, and mends a misspelt « association ». */
function ungluedWords(word: string): string[] {
  if (legalForms.has(word)) return [word];
  if (letterDistance(word, 'association', 1) <= 1) return ['association'];
  const found =
    /^(association|sasu?|sarl|eurl)(.{5,})$/.exec(word) ??
    /^(\D{5,}?)(association|asso|sasu?|sarl|eurl|20[0-3]\d)$/.exec(word);
  return found ? found.slice(1) : [word];
}

interface Decoration {
  /** In words. */
  readonly length: number;
  readonly cost: number;
  readonly departments: readonly string[];
}

function firstDecoration(words: readonly string[]): Decoration | null {
  const at = words.findIndex((word) => !joiningWords.has(word) && !legalForms.has(word));
  const word = words[at] ?? '';
  if (at === words.length - 1) return null;
  if (noteWords.has(word)) return { length: at + 1, cost: costs.likely, departments: [] };
  return /^(?:\d+|groupe?)$/.test(word) ? { length: at + 1, cost: costs.firstPart, departments: [] } : null;
}

/** The place, number or note that the words end with, leaving at least `kept` of them. */
function lastDecoration(words: readonly string[], kept: number, territories: Territories): Decoration | null {
  const last = words.at(-1) ?? '';
  if (/^\d+$/.test(last)) {
    const department = /^(?:\d\d|97\d|\d{5})$/.test(last) ? departmentOfPostcode(last) : '';
    const isKnown = department !== '' || /^(?:19|20)\d\d$/.test(last);
    return {
      length: 1,
      cost: isKnown ? costs.likely : costs.doubtful,
      departments: department ? [department] : [],
    };
  }
  for (let length = Math.min(6, words.length - kept); length >= 1; length -= 1) {
    const end = words.slice(-length);
    const place = /\d/.test(end.join('')) ? undefined : territories.places.get(communeKey(end.join(' ')));
    // Many a village bears an ordinary word for a name.
    if (place)
      return { length, cost: place.isWellKnown || length > 1 ? costs.likely : costs.doubtful, ...place };
  }
  const isNote = noteWords.has(last) || last === 'france' || /^(?:2[ab]|\d+(?:er|e|eme))$/.test(last);
  if (isNote) return { length: 1, cost: costs.likely, departments: [] };
  if (kept > 0 && addedWords.has(last)) return { length: 1, cost: costs.firstPart, departments: [] };
  const legal =
    legalForms.has(last) && words.length - kept > 1
      ? lastDecoration(words.slice(0, -1), kept, territories)
      : null;
  return legal && { ...legal, length: legal.length + 1 };
}
