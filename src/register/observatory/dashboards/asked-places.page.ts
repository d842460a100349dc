import { found } from '#kit/http/stop.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';

/** The codes that `lieux` names, as a dossier's links do for its own places. Stops with "not found" on an unknown one. */
export function askedPlaces({ searchParams }: URL): string[] {
  return [...new Set(searchParams.get('lieux')?.split(','))].map((code) => found(findTerritory(code)).code);
}
