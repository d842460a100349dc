// Several towns as one value of the town filter: `area-38`, `area-200040715` (an EPCI), `near-38185`, `maybe-38185`.
import type { Said } from '#kit/base/i18n.ts';
import { departmentNames } from '#sirene/public.ts';
import type { Position } from './contours.rules.ts';
import { communeName, epciOf, findEpci } from './epci.rules.ts';
import { type CommunePoint, communePoint } from './gazetteer.rules.ts';
import { kilometresBetween } from './geometry.rules.ts';
import { departmentOf } from './outlines.rules.ts';

/** Between the centres of two towns. */
const nearKilometres = 15;

/** How far an approximate position may be from its town. */
const approximateKilometres = 35;

/** The centres of the towns whose contour or point was imported, by code. */
export type TownCentres = ReadonlyMap<string, Position>;

/** Null for a town, and for an area that does not exist. */
export function areaName(value: string): Said | null {
  const [, kind, code] = /^(area|near|maybe)-(\w+)$/.exec(value) ?? [];
  if (code === undefined) return null;
  const name = kind === 'area' ? (departmentNames().get(code) ?? findEpci(code)?.name) : communeName(code);
  if (!name) return null;
  if (kind === 'area') return { fr: name, en: name };
  if (kind === 'maybe')
    return {
      fr: `peut-être à moins de ${nearKilometres}\u00a0km de ${name}`,
      en: `possibly within ${nearKilometres}\u00a0km of ${name}`,
    };
  return {
    fr: `${name} et ${nearKilometres}\u00a0km alentour`,
    en: `within ${nearKilometres}\u00a0km of ${name}`,
  };
}

/** Those of these towns that a value of the filter stands for. */
export function townsIn(value: string, towns: readonly string[], centres: TownCentres): string[] {
  const [kind, code] = value.split('-');
  if (code === undefined) return towns.includes(value) ? [value] : [];
  if (kind === 'area')
    return towns.filter((town) => departmentOf(town) === code || epciOf(town)?.code === code);
  const pointOf = (town: string): CommunePoint | null => {
    const centre = centres.get(town);
    return centre ? { centre, approximate: false } : communePoint(town);
  };
  const from = pointOf(code);
  return towns.filter((town) => (town === code ? 'near' : nearness(from, pointOf(town))) === kind);
}

/** A distance is measured only between two known positions. */
function nearness(from: CommunePoint | null, to: CommunePoint | null): 'near' | 'maybe' | 'far' {
  if (!from || !to) return 'far';
  const margin = (Number(from.approximate) + Number(to.approximate)) * approximateKilometres;
  if (kilometresBetween(from.centre, to.centre) > nearKilometres + margin) return 'far';
  return margin === 0 ? 'near' : 'maybe';
}

/** For each distance among these values, the value for the towns whose position is too uncertain to decide. */
export function undecidedAreas(values: readonly string[]): string[] {
  return values.flatMap((value) => (value.startsWith('near-') ? value.replace('near', 'maybe') : []));
}
