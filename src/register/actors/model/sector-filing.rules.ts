// Where the labels of a list go: to existing sectors, to new ones, or nowhere.
import { parseCountry } from '#kit/base/countries.ts';
import { communeKey } from '#sirene/public.ts';
import { departmentsNamed } from '../places/areas.rules.ts';
import { frenchCommunes, largeTown } from '../places/communes.rules.ts';
import { isListedLabel, readLabel, sectorKey } from './sector-labels.rules.ts';
import { namedSector, type SectorNames } from './sector-names.rules.ts';
import { noParent, type SectorParent } from './subdomain.rules.ts';

export interface Filing {
  /** The existing sectors that the label stands for. */
  readonly codes: readonly string[];
  /** Set where it becomes a sector itself. */
  readonly parent: SectorParent | null;
  readonly isDoubtful: boolean;
}

export interface FiledLabel extends Filing {
  readonly key: string;
  readonly name: string;
}

/** A list with more sub-sectors than this holds free tags: the rare ones give only their shipped sector. */
const subsectorsMax = 40;

/** A French region, department or large town, or a country. Many villages have the name of a trade, such as Bio. */
export function namesArea(text: string): boolean {
  const name = text.replace(/^(?:r[ée]gion|d[ée]partement) | (?:m[ée]tropole|agglo\S*|\(\d+\))$/gi, '');
  if (isListedLabel(name)) return false;
  const towns = frenchCommunes().byKey.get(communeKey(name)) ?? [];
  return (
    departmentsNamed(name).length > 0 ||
    towns.some(({ population }) => population >= largeTown) ||
    (name.length > 3 && parseCountry(name) !== null)
  );
}

/** `isTown`: its list also gives it as an organisation's town. */
export function fileLabel(text: string, names: SectorNames = new Map(), isTown = false): Filing {
  const named = namedSector(text, names);
  if (named !== undefined) return { codes: named === '' ? [] : [named], parent: null, isDoubtful: false };
  if (namesArea(text) || (isTown && !isListedLabel(text)))
    return { codes: [], parent: null, isDoubtful: false };
  const { kind, sectors } = readLabel(text);
  if (kind === 'same' || kind === 'empty') return { codes: sectors, parent: null, isDoubtful: false };
  return { codes: [], parent: sectors[0] ?? noParent, isDoubtful: kind === 'unknown' || sectors.length > 1 };
}

/** « MOBILITÉ DURABLE » becomes « Mobilité durable ». Short words may be acronyms. */
function withoutCapitals(text: string): string {
  const isCapitals = text === text.toUpperCase() && /\p{Lu}{5}|[À-Ý]|\p{Lu}{3}[ -]\p{Lu}{4}/u.test(text);
  return isCapitals ? text.slice(0, 1) + text.slice(1).toLowerCase() : text;
}

/** Files each label of one list. Spellings of one name share a `key`, and go where the first of them does. */
export function fileLabels(
  labels: readonly { readonly text: string; readonly count: number; readonly isRepeated?: boolean }[],
  names: SectorNames,
): FiledLabel[] {
  const groups = new Map<string, { filing: Filing; count: number }>();
  const grouped = labels.map(({ text, count, isRepeated }) => {
    const key = sectorKey(text);
    const group = groups.get(key) ?? { filing: fileLabel(text, names, isRepeated), count: 0 };
    groups.set(key, group);
    group.count += count;
    return { key, name: withoutCapitals(text), group };
  });
  const subsectors = [...groups.values()].filter(({ filing }) => filing.parent && filing.parent !== noParent);
  const countMin = Math.max(3, labels.reduce((sum, one) => sum + one.count, 0) / 300);
  for (const group of subsectors.length > subsectorsMax ? subsectors : []) {
    const { parent, isDoubtful } = group.filing;
    if (parent && group.count < countMin) group.filing = { codes: [parent], parent: null, isDoubtful };
  }
  return grouped.map(({ key, name, group }) => ({ key, name, ...group.filing }));
}
