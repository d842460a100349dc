// The places that a territory is shown beside. They change no rank, so the team cannot choose its way to a finding.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type PerimeterRefusal, parsePerimeter } from '#register/actors/places/perimeter.rules.ts';
import { type Area, type Comparison, placeAround } from './comparison.rules.ts';

const peersProposed = 6;
export const peersMax = 12;

/** Those that the team chose, or else the nearest in population. */
export function peersOf({ own, others }: Comparison, chosen: readonly string[]): Area[] {
  const kept = others.filter(({ code }) => chosen.includes(code));
  const distance = ({ population }: Area): number => Math.abs(Math.log(population / own.population));
  return kept.length > 0
    ? kept
    : others.toSorted((a, b) => distance(a) - distance(b)).slice(0, peersProposed);
}

export type PeersRefusal = PerimeterRefusal | 'OTHER_KIND' | 'OWN_PLACE' | 'TOO_MANY_PEERS';

/** Answers their codes. A town stands for the place around it, of the territory's kind: « Lyon » is its métropole. */
export function readPeers(
  text: string,
  { level, others }: Comparison,
): Result<string[], Objection<PeersRefusal>> {
  const field = 'peers';
  const places = parsePerimeter(text);
  if (!places.ok) return refuse(...places.refusals.map((one) => ({ ...one, field })));
  const codes = new Set<string>();
  const refusals: Objection<PeersRefusal>[] = [];
  for (const place of places.value) {
    const around = place.kind === 'commune' ? placeAround(place.code, level) : undefined;
    const code = place.kind === level ? place.code : around;
    if (code !== undefined && others.some((one) => one.code === code)) codes.add(code);
    else refusals.push({ field, code: code ? 'OWN_PLACE' : 'OTHER_KIND', text: place.name });
  }
  if (places.value.length > peersMax) return refuse({ field, code: 'TOO_MANY_PEERS' });
  return refusals.length > 0 ? refuse(...refusals) : ok([...codes]);
}
