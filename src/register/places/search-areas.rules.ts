// Several towns as one value of the town filter: `area-38`, `area-200040715` (an EPCI), `near-38185`.
import type { Said } from '#kit/base/i18n.ts';
import { departmentNames } from '#sirene/public.ts';
import { communeName, epciOf, findEpci } from './epci.rules.ts';
import { communePoint } from './gazetteer.rules.ts';
import { kilometresBetween } from './geometry.rules.ts';
import { departmentOf } from './outlines.rules.ts';

/** Between the centres of two towns. */
const nearKilometres = 15;

/** Null for a town, and for an area that does not exist. */
export function areaName(value: string): Said | null {
  const [, kind, code] = /^(area|near)-(\w+)$/.exec(value) ?? [];
  if (code === undefined) return null;
  const name = kind === 'near' ? communeName(code) : (departmentNames().get(code) ?? findEpci(code)?.name);
  if (!name) return null;
  if (kind === 'area') return { fr: name, en: name };
  return {
    fr: `${name} et ${nearKilometres}\u00a0km alentour`,
    en: `within ${nearKilometres}\u00a0km of ${name}`,
  };
}

/** Those of these towns that a value of the filter stands for. */
export function townsIn(value: string, towns: readonly string[]): string[] {
  const [kind, code] = value.split('-');
  if (code === undefined) return towns.includes(value) ? [value] : [];
  if (kind === 'area')
    return towns.filter((town) => departmentOf(town) === code || epciOf(town)?.code === code);
  const from = communePoint(code)?.centre;
  return towns.filter((town) => {
    const to = communePoint(town)?.centre;
    return from && to ? kilometresBetween(from, to) <= nearKilometres : town === code;
  });
}
