// Plays geo.api.gouv.fr and IGN's geocoder on this machine. The answers follow their OpenAPI descriptions; the shapes are invented.
import { perimeterOf } from '#register/actors/places/epci.rules.ts';
import type { Played } from './online-register.ts';

function collection(features: readonly unknown[]): Played {
  return { status: 200, body: JSON.stringify({ type: 'FeatureCollection', features }) };
}

/** One square for each commune of the EPCI of this commune. */
export function contoursAround(commune: string, [lon, lat]: readonly [number, number]): Played {
  return collection(
    perimeterOf([commune]).map((code, rank) => {
      const [west, east] = [lon + rank / 50, lon + (rank + 1) / 50];
      const ring = [
        [west, lat],
        [east, lat],
        [east, lat + 0.02],
        [west, lat + 0.02],
        [west, lat],
      ];
      return { type: 'Feature', properties: { code }, geometry: { type: 'Polygon', coordinates: [ring] } };
    }),
  );
}

/** An address in Brest, unless `properties` says otherwise. */
export function addressFound(properties: Readonly<Record<string, unknown>> = {}): Played {
  const found = { label: '1 Rue de Siam 29200 Brest', score: 0.96, type: 'housenumber', citycode: '29019' };
  const geometry = { type: 'Point', coordinates: [-4.4925, 48.3853] };
  return collection([{ type: 'Feature', geometry, properties: { ...found, ...properties } }]);
}
