import { plainWords } from '#kit/base/text.ts';
import { findTerritory, readPlace, territoriesNamed } from '#register/public.ts';
import { placeName } from '../model/member.rules.ts';
import type { LabelledTerritory } from './attribution.rules.ts';

/** The communes that an application's free text may mean: a town, an address, a group of communes, a department or a label's title. */
export function communesMeant(text: string, labels: readonly LabelledTerritory[]): readonly string[] {
  const coded = /^(\d{1,3}|2[AB])$/.test(text) && findTerritory(text.padStart(2, '0'));
  if (coded) return coded.communes;
  const named = territoriesNamed(text);
  const { commune, abroad } = readPlace({ commune: text });
  const namesArea = named.length > 0 && named.every((one) => one.kind !== 'commune');
  if (commune?.code && !namesArea) return [commune.code];
  if (abroad && !namesArea) return [];
  if (named.length > 0) return named.flatMap((one) => one.communes);
  const words = plainWords(text);
  return labels
    .filter(({ title }) => [title.fr, title.en].some((one) => plainWords(placeName(one)) === words))
    .flatMap((one) => [
      ...one.communes,
      ...(one.departments ?? []).flatMap((code) => findTerritory(code)?.communes ?? []),
    ]);
}
