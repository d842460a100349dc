// The places that a search may name: a town, its surroundings, an intercommunalité, a département or a region.
import { departmentsNamed } from '../places/areas.rules.ts';
import { type Epci, epciOf } from '../places/epci.rules.ts';
import { departmentOf } from '../places/outlines.rules.ts';
import { communesCalled } from '../places/town-search.rules.ts';
import { type FilterNames, type NamedFilter, namesOf, townFilterNames } from './filter-words.rules.ts';

const near =
  /^(?:pr[èe]s|proches?|autour|proximit[ée]|environs|alentours|c[ôo]t[ée]|near|around|close) (?:de |du |d['’]|to )?(.+)/i;
const areaWord = /^(?:d[ée]partement|r[ée]gion) (?:de la |des? |du )?|\b[ld]['’](?=\p{L})(?<!-.{2})/giu;
/** Without a capital, these are ordinary words. */
const ordinary = /^(?:nord|lot|somme|centre|cher|aube|manche|creuse|r[ée]union|orne|aura|landes|var|ain)$/;

/** « CC Le Grésivaudan » is also « Grésivaudan », and « Grenoble-Alpes-Métropole » is « métropole de Grenoble ». */
function epciNames({ name }: Epci, towns: readonly string[]): string[] {
  const bare = name.replace(/^C[ACU] /, '');
  const kinds = [
    'métropole',
    'agglomération',
    'agglo',
    'communauté de communes',
    'communauté d’agglomération',
  ];
  const cores = [bare, ...towns.filter((town) => name.includes(town))];
  return [
    name,
    bare,
    ...cores.flatMap((core) => kinds.flatMap((kind) => [`${kind} ${core}`, `${core} ${kind}`])),
  ];
}

/** `towns`: those in which somebody is listed. */
export function placeFilterNames(towns: readonly (readonly [code: string, name: string])[]): FilterNames {
  const byTown = townFilterNames(towns);
  const groups = [...Map.groupBy(towns, ([code]) => epciOf(code))].flatMap(([epci, own]) => {
    const names = own.map(([, name]) => name);
    return epci ? [[`area-${epci.code}`, epciNames(epci, names)] as const] : [];
  });
  const byEpci = namesOf('commune', groups);
  const departments = [...new Set(towns.map(([code]) => departmentOf(code)))];
  const valuesOf = (words: string, text: string): string[] => {
    const town = near.exec(text)?.[1];
    if (town) {
      const listed = byTown.get(words.replace(/^\S+ /, ''), town)?.map((one) => one.value);
      return (listed ?? communesCalled(town, departments).map((one) => one.code)).map(
        (code) => `near-${code}`,
      );
    }
    if (ordinary.test(text)) return [];
    const named = [...new Set([text, text.replace(areaWord, '')].flatMap(departmentsNamed))];
    const listed = named.filter((code) => departments.includes(code));
    return (listed.length > 0 ? listed : named).map((code) => `area-${code}`);
  };
  return {
    get: (words, text) => {
      const known = byTown.get(words, text) ?? byEpci.get(words, text);
      const filters =
        known ?? valuesOf(words, text).map((value): NamedFilter => ({ name: 'commune', value }));
      return filters.length > 0 ? filters : undefined;
    },
  };
}
