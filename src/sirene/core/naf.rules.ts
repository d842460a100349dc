import { plainWords } from '#kit/base/text.ts';
/**
 * A code of activity is read with its nomenclature, never alone (decree 2007-1888 for NAF rév. 2; decree 2025-736 puts NAF 2025
 * in its place on 1 January 2027): the same sign names other activities in another one.
 */
export type NafNomenclature = 'NAP' | 'NAF1993' | 'NAFRev1' | 'NAFRev2' | 'NAF2025';

export interface NafCode {
  readonly code: string;
  /** Null when neither the file nor the shape of the code says it. */
  readonly nomenclature: NafNomenclature | null;
}

const shapes: readonly (readonly [NafNomenclature, RegExp])[] = [
  ['NAFRev2', /^\d\d\.\d\d[A-Z]$/],
  ['NAF2025', /^\d\d\.\d\d[A-Z]$/],
  ['NAFRev1', /^\d\d\.\d[A-Z]$/],
  ['NAF1993', /^\d\d\.\d[A-Z]$/],
  ['NAP', /^\d\d\.\d\d$/],
];
const shapeOf = new Map(shapes);

export function isNomenclature(text: string): text is NafNomenclature {
  return shapeOf.has(text as NafNomenclature);
}

const spellings: ReadonlyMap<string, NafNomenclature> = new Map([
  ...shapes.map(([name]) => [name.toLowerCase(), name] as const),
  ['naf25', 'NAF2025'],
]);

/** The nomenclature that a file names: INSEE writes both `NAF2025` and `NAF25`, and people `NAF rév. 2`. */
export function readNomenclature(text: string): NafNomenclature | null {
  if (isNomenclature(text)) return text;
  return spellings.get(plainWords(text).replace(/[^a-z0-9]/g, '')) ?? null;
}

/**
 * The code with its nomenclature: the one the file names, else the only one that writes its codes so
 * (`62.01Z` is NAF rév. 2 and `62.10Y` NAF 2025; `45.2R` may be of 1993 or of 2003, nobody says which). `6201Z` is `62.01Z`.
 * A NAF 2025 code that a file still calls NAF rév. 2 is NAF 2025: its last letter leaves no doubt.
 * Null when the text is no code of that nomenclature, nor of any.
 */
export function readNaf(text: string, nomenclature: NafNomenclature | null): NafCode | null {
  const code = /^\d\d\d/.test(text) ? `${text.slice(0, 2)}.${text.slice(2)}` : text;
  if (nomenclature === 'NAFRev2' && /^\d\d\.\d\d[G-Y]$/.test(code)) return { code, nomenclature: 'NAF2025' };
  if (nomenclature !== null) return shapeOf.get(nomenclature)?.test(code) ? { code, nomenclature } : null;
  const possible = shapes.filter(([one, shape]) => one !== otherOf(code) && shape.test(code));
  const [only, second] = possible;
  if (only === undefined) return null;
  return { code, nomenclature: second === undefined ? only[0] : null };
}

/** Of the two nomenclatures with one shape, the one that lacks this code: NAF rév. 2 ends in Z or A to F, NAF 2025 in G to Y. */
function otherOf(code: string): NafNomenclature {
  return /[A-FZ]$/.test(code) ? 'NAF2025' : 'NAFRev2';
}

/** A section, letter by letter, of the divisions it begins with: each section goes to the next one. */
const sections: Readonly<Partial<Record<NafNomenclature, string>>> = {
  NAFRev2: 'A01 B05 C10 D35 E36 F41 G45 H49 I55 J58 K64 L68 M69 N77 O84 P85 Q86 R90 S94 T97 U99',
  NAF2025: 'A01 B05 C10 D35 E36 F41 G46 H49 I55 J58 K61 L64 M68 N69 O77 P84 Q85 R86 S90 T94 U97 V99',
};

/** The letter of the section that holds the code, in its own nomenclature; null where there is none, or none is known. */
export function nafSection({ code, nomenclature }: NafCode): string | null {
  const list = nomenclature === null ? undefined : sections[nomenclature];
  const division = code.slice(0, 2);
  if (list === undefined || division < '01') return null;
  let letter: string | null = null;
  for (const one of list.split(' ')) if (one.slice(1) <= division) letter = one.slice(0, 1);
  return letter;
}

/** The same digits may be another activity in the other version. */
export interface NaceClass {
  readonly code: string;
  readonly version: 'NACE Rev. 2' | 'NACE Rev. 2.1';
}

/** The first four digits of a NAF rév. 2 or NAF 2025 code. A unit whose main code is older, or absent, may still have the second. */
export function naceClass(unit: {
  readonly naf: NafCode | null;
  readonly naf2025: string | null;
}): NaceClass | null {
  const { naf, naf2025 } = unit;
  if (naf?.nomenclature === 'NAFRev2') return { code: naf.code.slice(0, 5), version: 'NACE Rev. 2' };
  const code = naf?.nomenclature === 'NAF2025' ? naf.code : naf2025;
  return code === null ? null : { code: code.slice(0, 5), version: 'NACE Rev. 2.1' };
}
