import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainText } from '#kit/base/text.ts';
import type { Objection } from '#kit/http/objection.ts';
import { foldDistrict } from '#sirene/public.ts';
import { frenchCommunes } from './communes.rules.ts';
import { everyTerritory, findTerritory, type NamedTerritory } from './territory-codes.rules.ts';

export type PerimeterRefusal = 'PLACE_UNKNOWN' | 'PLACE_NEAR' | 'PLACE_AMBIGUOUS';

const choicesMax = 15;
const refusalsMax = 10;

/**
 * Reads a perimeter typed as names or INSEE codes of EPCIs, communes or departments, separated by line breaks, semicolons or commas.
 * A code or a department in parentheses tells namesakes apart: « Saint-Denis (974) ». A partial name is never guessed.
 */
export function parsePerimeter(text: string): Result<NamedTerritory[], Objection<PerimeterRefusal>> {
  const entries = text
    .split(/[\r\n;]+/)
    // Some EPCI names contain commas.
    .flatMap((line) => (placesMeant(line.trim()).length > 0 ? [line] : line.split(',')))
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '');
  const read = [...new Set(entries)].map((entry) => ({ entry, places: placesMeant(entry) }));
  const unclear = read.filter(({ places }) => places.length !== 1).slice(0, refusalsMax);
  if (unclear.length > 0) return refuse(...unclear.map(({ entry, places }) => refusalOf(entry, places)));
  return ok([...new Set(read.flatMap(({ places }) => places))]);
}

/** The text that `parsePerimeter` reads back as these places. */
export function perimeterText(places: readonly NamedTerritory[]): string {
  return places.map(placeText).join('\n');
}

function placeText({ name, code }: NamedTerritory): string {
  return `${name} (${code})`;
}

function placesMeant(entry: string): readonly NamedTerritory[] {
  const coded = findTerritory(entry.replace(/\s/g, ''));
  if (coded !== null) return [coded];
  const [, name = entry, code] = /^(.*)\(\s*(\d+|2[AB]\d*)\s*\)$/i.exec(entry) ?? [];
  const { official, short, bare } = nameIndex();
  const key = nameKey(name);
  const exact = official.get(key) ?? [];
  const loose = short.get(withoutLegalForm(key)) ?? bare.get(withoutLegalForm(key)) ?? [];
  if (code === undefined) return exact.length > 0 ? exact : loose;
  const wanted = foldDistrict(code.toUpperCase());
  const isInDepartment = (place: NamedTerritory): boolean =>
    place.communes.some((commune) => frenchCommunes().byCode.get(commune)?.department === wanted);
  const attempts = [
    [...new Set([...exact, ...loose])].filter((place) => place.code === wanted),
    exact.filter(isInDepartment),
    loose.filter(isInDepartment),
  ];
  return attempts.find((places) => places.length > 0) ?? [];
}

function refusalOf(entry: string, namesakes: readonly NamedTerritory[]): Objection<PerimeterRefusal> {
  const typed = entry.slice(0, 100);
  const choices = namesakes.length > 0 ? namesakes : placesContaining(typed);
  if (choices.length === 0) return { field: 'perimeter', code: 'PLACE_UNKNOWN', text: typed };
  return {
    field: 'perimeter',
    code: namesakes.length > 0 ? 'PLACE_AMBIGUOUS' : 'PLACE_NEAR',
    text: `${typed} → ${choices.slice(0, choicesMax).map(placeText).join(', ')}`,
  };
}

/** Suggestions for an unknown name, the largest places first. */
function placesContaining(entry: string): NamedTerritory[] {
  const words = withoutLegalForm(nameKey(entry.replace(/\(.*/, ''))).split(' ');
  if (words.join('').length < 4) return [];
  return [...nameIndex().official]
    .flatMap(([key, places]) => (words.every((word) => key.includes(word)) ? places : []))
    .sort((a, b) => b.communes.length - a.communes.length)
    .slice(0, 5);
}

function nameKey(name: string): string {
  return plainText(name)
    .replace(/[^a-z0-9]+/g, ' ')
    .replace(/\bst(e?)\b/g, 'saint$1')
    .trim();
}

/** INSEE writes « CA du Pays de Saint-Malo » where people write « Pays de Saint-Malo » or spell the legal form out. */
function withoutLegalForm(key: string): string {
  return key
    .replace(/^(?:c[acu]|communaute (?:de communes|d agglomeration|urbaine)) /, '')
    .replace(/^(?:(?:de|du|des|d|le|la|les|l) )+/, '');
}

/** « Métropole Nice Côte d'Azur » and « Lannion-Trégor Communauté » without the word for their kind. */
function bareKey({ name }: NamedTerritory): string {
  const words = withoutLegalForm(nameKey(name)).split(' ');
  return withoutLegalForm(
    words.filter((word) => !/^((euro)?metropole|agglo(meration)?|communaute)$/.test(word)).join(' '),
  );
}

type NameIndex = Readonly<
  Record<'official' | 'short' | 'bare', ReadonlyMap<string, readonly NamedTerritory[]>>
>;

let index: NameIndex | null = null;

function nameIndex(): NameIndex {
  if (index !== null) return index;
  const places = everyTerritory();
  const short = new Map<string, NamedTerritory[]>();
  for (const place of places.filter((one) => one.kind !== 'commune')) {
    // « CA Intercommunale du Nord de la Réunion (CINOR) » also goes by each of its two parts.
    const names = [place.name, ...place.name.split(/[()]/)];
    for (const key of new Set(names.map((name) => withoutLegalForm(nameKey(name)))))
      if (key !== '') short.set(key, [...(short.get(key) ?? []), place]);
  }
  const official = Map.groupBy(places, (place) => nameKey(place.name));
  const bare = Map.groupBy(
    places.filter((one) => one.kind !== 'commune'),
    bareKey,
  );
  // « Mans » may mean the commune of Le Mans.
  for (const key of ['', ...official.keys()]) bare.delete(withoutLegalForm(key));
  index = { official, short, bare };
  return index;
}

export const perimeterHint: Said = {
  fr: 'Intercommunalités, communes ou départements, un par ligne, par leur nom ou leur code Insee. Pour un homonyme, ajoutez le département : Saint-Denis (974). Hors de France, laissez vide.',
  en: 'Groups of towns (EPCI), towns or French départements, one per line, by name or INSEE code. If several places share a name, add the département code: Saint-Denis (974). Outside France, leave this blank.',
};

export const perimeterRefusals: Readonly<Record<PerimeterRefusal, Said>> = {
  PLACE_UNKNOWN: {
    fr: '« {text} » n’est ni une intercommunalité, ni une commune, ni un département. Vérifiez l’orthographe ou donnez le code Insee.',
    en: '“{text}” is not a group of towns, a town or a French département. Check the spelling or enter the INSEE code.',
  },
  PLACE_NEAR: {
    fr: 'Aucun lieu ne porte exactement ce nom. Noms proches : {text}. Le code entre parenthèses suffit.',
    en: 'No place has exactly this name. Similar names: {text}. The code in brackets is enough.',
  },
  PLACE_AMBIGUOUS: {
    fr: 'Plusieurs lieux portent ce nom. Recopiez le bon avec son code : {text}.',
    en: 'Several places have this name. Copy the right one with its code: {text}.',
  },
};
