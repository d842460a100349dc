// Finds a territory's sector from a text, for imports, cells and forms alike.
import type { Said } from '#kit/base/i18n.ts';
import { headingKey } from './import-fields.rules.ts';
import { readLabel, sectorKey } from './sector-labels.rules.ts';
import { partsOf, readDomain } from './taxonomy.rules.ts';

interface NamedSector {
  readonly code: string;
  readonly label: Said;
}

/** An own sector that was merged, refiled or deleted. */
export interface FormerSector extends NamedSector {
  /** The code that stands for it now; empty if it was deleted. */
  readonly into: string;
}

/** What each known text stands for: no sector, one, or several on separate lines. An exact name is under its `headingKey`. */
export type SectorNames = ReadonlyMap<string, string>;

function spellingOf(text: string): string {
  return `~${sectorKey(text)}`;
}

/** The last entry wins: a current sector over a former one, a French name over an English one, both over a code. */
export function sectorNames(own: readonly NamedSector[], former: readonly FormerSector[]): SectorNames {
  const all = [...former, ...own.map((one) => ({ ...one, into: one.code }))];
  return new Map([
    // A code holds the first name of a sector that was renamed.
    ...all.map(({ code, into }) => [spellingOf(code.replace(/^\w+\./, '')), into] as const),
    ...all.flatMap(({ label, into }) =>
      [label.en, label.fr].map((name) => [spellingOf(name), into] as const),
    ),
    ...all.map(({ code, into }) => [headingKey(code), into] as const),
    ...own.map(({ code, label }) => [headingKey(label.en), code] as const),
    ...own.map(({ code, label }) => [headingKey(label.fr), code] as const),
  ]);
}

/** The territory's own names come first: one may be older than a shipped sector of the same name. */
export function namedSector(text: string, names: SectorNames): string | undefined {
  return names.get(headingKey(text)) ?? readDomain(text) ?? names.get(spellingOf(text));
}

/** The same, or the one shipped sector of which the text is another name. */
export function typedSector(text: string, names: SectorNames): string | null {
  const named = namedSector(text, names);
  if (named !== undefined) return named || null;
  const { kind, sectors } = readLabel(text);
  return kind === 'same' && sectors.length === 1 && !/[,/]/.test(text) ? (sectors[0] ?? null) : null;
}

interface ReadDomains {
  /** Shipped codes, and what `names` gives for the territory's own. */
  readonly domains: readonly string[];
  readonly unknown: readonly string[];
}

/** The labels of a cell. Commas and slashes separate them too, unless they are part of a known name. */
function labelsIn(cell: string, names: SectorNames): string[] {
  return partsOf(cell, 'bars only').flatMap((whole) =>
    /[,/]/.test(whole) && namedSector(whole, names) === undefined ? partsOf(whole) : [whole],
  );
}

function shippedSectors(label: string): readonly string[] {
  const { kind, sectors } = readLabel(label);
  return kind === 'same' || sectors.length === 1 ? sectors : [];
}

/** The sectors of a cell. A label that `names` lacks gives the shipped sector that it belongs to. */
export function readDomains(cell: string, names: SectorNames = new Map()): ReadDomains {
  const known = new Set<string>();
  const unknown: string[] = [];
  for (const label of labelsIn(cell, names)) {
    const sectors = namedSector(label, names)?.split('\n').filter(Boolean) ?? shippedSectors(label);
    for (const sector of sectors) known.add(sector);
    if (sectors.length === 0 && readLabel(label).kind !== 'empty') unknown.push(label);
  }
  return { domains: [...known], unknown };
}
