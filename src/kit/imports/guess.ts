// Suggests what each column holds, from its heading and its values.

import { namesPacificFrancs, splitCurrency } from '../base/currency.ts';
import { memoize } from '../base/memoize.ts';
import { plainWords } from '../base/text.ts';
import type { SheetRow } from '../tables/sheet.ts';
import { mostly, samplesOf, type ValueKind } from './column-values.ts';
import { fieldOf, headingField, type ImportTarget, type TargetField } from './target.ts';
import { isUnit } from './units.ts';

type Fields = (string | null)[];

const linkWords = new Set([
  'a',
  'au',
  'd',
  'de',
  'des',
  'du',
  'l',
  'la',
  'le',
  'les',
  'of',
  'the',
  'votre',
  'your',
]);

function wordsOf(heading: string): string[] {
  return plainWords(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
    .split(' ')
    .filter((word) => word !== '' && !linkWords.has(word));
}

function keyOf(words: readonly string[], without?: ReadonlySet<string>): string {
  return [...new Set(words.filter((word) => !without?.has(word)))].sort().join(' ');
}

const headingWords = memoize(({ headings = [] }: TargetField): string[][] => headings.map(wordsOf));

const reducedHeadings = memoize(({ fields, fillers }: ImportTarget) => ({
  fillers: new Set(fillers?.flatMap(wordsOf)),
  known: new Map(
    fields
      .flatMap((field) => headingWords(field).map((one) => [keyOf(one), field.name] as const))
      .toReversed(),
  ),
}));

/** The field whose heading this is, once link words, the target's fillers and the order of words are set aside. */
export function reducedField(target: ImportTarget, written: string): string | null {
  const heading =
    target.standardHeadings?.find((one) => one.toLowerCase() === written.toLowerCase()) ?? written;
  const { fillers, known } = reducedHeadings(target);
  const words = wordsOf(namesPacificFrancs(heading) ? splitCurrency(heading).rest : heading);
  // As few fillers as possible are dropped: « Nom du ticket » is a name, although « nom » may be a filler too.
  const present = words.filter((word) => fillers.has(word));
  const drops = [undefined, ...present.toReversed().map((word) => new Set([word])), fillers];
  const keys = drops.map((drop) => keyOf(words, drop)).filter(Boolean);
  return keys.map((key) => known.get(key)).find(Boolean) ?? null;
}

const otherThing =
  /^(?:moyens?|modes?|types?|statuts?|etat|categories?|secteurs?|domaines?|activites?|commentaires?|remarques?|observations?|notes?|fonction|poste|paiement|reglement|pays|region|departement|ville|commune|adresse|stade|taille|origine|civilite)\b|\b(?:method|type|status|category|sector|industry|comments?|notes?|payment|country|city|town|address|stage|size)$/;

/** Whether a heading says that its column holds something else than the names of people or organisations. */
export function namesOtherThing(heading: string): boolean {
  return otherThing.test(wordsOf(heading).join(' '));
}

/** Ticks are no name, date or amount, whatever the heading says. */
function contradicts({ holds, type }: TargetField, cells: readonly string[]): boolean {
  if (holds === 'name') return (['yes-no', 'email', 'date'] as const).some((kind) => mostly(kind, cells));
  const isTyped = holds !== undefined || type === 'date' || type === 'amount' || type === 'number';
  return isTyped && holds !== 'yes-no' && mostly('yes-no', cells) && !mostly('number', cells);
}

/** Values of these kinds tell a column by themselves. A date or a number could be anything's. */
const tellingKinds: readonly (ValueKind | undefined)[] = ['email', 'website', 'siren', 'phone', 'currency'];

/** How well a column fits a field that no heading names. Zero is not at all. */
function fit(target: ImportTarget, field: TargetField, heading: string, cells: readonly string[]): number {
  const { holds, vocabulary } = field;
  const words = wordsOf(heading);
  const named = headingWords(field).filter((one) => one.every((word) => words.includes(word)));
  const bonus = Math.max(0, ...named.map((one) => one.length / words.length));
  if (vocabulary?.read) {
    const distinct = [...new Set(cells)];
    // Yes, no and dates say nothing without their heading.
    const known = distinct.filter(
      (cell) => vocabulary.knows(cell) && mostly('name', [cell]) && cell.length > 2,
    );
    return known.length > 0 && known.length * 2 >= distinct.length ? 1 + bonus : 0;
  }
  if (holds === undefined || !mostly(holds, cells)) return 0;
  if (tellingKinds.includes(holds)) return 1 + bonus;
  const isNeeded = holds === 'name' && target.required?.some(([first]) => first === field.name);
  return isNeeded && new Set(cells).size * 2 > cells.length ? 0.5 + bonus : 0;
}

/** Gives each field without a column the free column that fits it best, the leftmost among equals. */
function withFitting(
  target: ImportTarget,
  named: Fields,
  headings: readonly string[],
  columns: readonly (readonly string[])[],
): Fields {
  const fields = [...named];
  // Where an organisation's name would do instead of a person's, no name is missing.
  const hasStandIn = (name: string): boolean =>
    (target.required?.find(([first]) => first === name) ?? []).some(
      (field) => named.includes(field) && fieldOf(target, { field })?.holds === 'name',
    );
  const isWanted = ({ name, repeats, vocabulary }: TargetField): boolean =>
    (repeats === true && vocabulary?.read !== undefined) || (!fields.includes(name) && !hasStandIn(name));
  const candidates = target.fields
    .filter(isWanted)
    .flatMap((field) =>
      headings.flatMap((heading, index) =>
        named[index] === null
          ? [{ field, index, score: fit(target, field, heading, columns[index] ?? []) }]
          : [],
      ),
    )
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.index - b.index);
  for (const { field, index } of candidates)
    if (fields[index] === null && isWanted(field)) fields[index] = field.name;
  // The next best column would be a guess too, so the name is asked for.
  const isMistaken = (field: string | null, index: number): boolean =>
    named[index] === null &&
    fieldOf(target, { field })?.holds === 'name' &&
    namesOtherThing(headings[index] ?? '');
  return fields.map((field, index) => (isMistaken(field, index) ? null : field));
}

function withUnitColumns(
  target: ImportTarget,
  named: Fields,
  headings: readonly string[],
  columns: readonly (readonly string[])[],
): Fields {
  const unitField = target.fields.find((one) => one.type === 'unit')?.name ?? null;
  const hasAmounts = named.some((field) => fieldOf(target, { field })?.type === 'amount');
  return named.map((field, index) => {
    const cells = columns[index] ?? [];
    const units = cells.filter(
      (cell) =>
        (isUnit(cell) && cell.length > 1 && !/^\p{Lu}\p{Ll}{3}$/u.test(cell)) || /^\p{Sc}$/u.test(cell),
    );
    // "Total Funding Currency" belongs to "Total Funding", which is not imported.
    const isOfOther = headings.some(
      (other, at) => other !== '' && named[at] === null && headings[index]?.startsWith(`${other} `),
    );
    return field ?? (hasAmounts && !isOfOther && units.length * 2 > cells.length ? unitField : null);
  });
}

/** Of two columns for one name or address, the first is kept. Two dates or two amounts are left for the person to choose from. */
function withoutDoubles(target: ImportTarget, fields: Fields): Fields {
  return fields.map((name, index) => {
    const field = fieldOf(target, { field: name });
    const isSingle = field?.holds !== undefined && !field.repeats && field.type === undefined;
    return isSingle && fields.indexOf(name) < index ? null : name;
  });
}

/** The field of each column, or null. `rows` are the first ones below the header. */
export function guessFields(
  target: ImportTarget,
  headings: readonly string[],
  rows: readonly SheetRow[],
): Fields {
  const columns = headings.map((_, index) => samplesOf(rows, index));
  const believed = (name: string | null, index: number): string | null => {
    const field = fieldOf(target, { field: name });
    return field && contradicts(field, columns[index] ?? []) ? null : name;
  };
  const exact = headings.map((heading, index) => believed(headingField(target, heading), index));
  const named = headings.map((heading, index) => {
    const reduced = exact[index] === null ? believed(reducedField(target, heading), index) : null;
    const isTaken = exact.includes(reduced) && !fieldOf(target, { field: reduced })?.repeats;
    return exact[index] ?? (isTaken ? null : reduced);
  });
  const fields = withFitting(target, withUnitColumns(target, named, headings, columns), headings, columns);
  return withoutDoubles(target, target.review?.(fields, headings, rows) ?? fields);
}
