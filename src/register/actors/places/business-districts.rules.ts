// Business districts and new towns that La Poste writes in the place of a commune, mostly before « CEDEX ».
import type { Address } from './address.rules.ts';
import { type Commune, frenchCommunes } from './communes.rules.ts';

/** Each name as `placeKey` writes it, the start of its postcodes, and the code of the commune that holds its centre. */
const districts: readonly (readonly [name: string, postcodeStart: string, commune: string])[] = [
  ['la defense', '92', '92062'],
  ['sophia antipolis', '06', '06152'],
  ['saint quentin en yvelines', '78', '78423'],
  ['saint quentin yvelines', '78', '78423'],
  ['courtaboeuf', '91', '91692'],
  ['la plaine saint denis', '93', '93066'],
  ['saint denis la plaine', '93', '93066'],
  ['cergy pontoise', '95', '95127'],
  ['roissy cdg', '95', '95527'],
  ['roissy charles de gaulle', '95', '95527'],
  ['marne la vallee', '774', '77083'],
  ['marne la vallee', '777', '77449'],
  ['futuroscope', '86', '86062'],
  ['savoie technolac', '73', '73051'],
  ['inovallee', '38', '38229'],
  ['lyon saint exupery', '69', '69299'],
];

/** The commune of the district that an address names. Marne-la-Vallée spans several EPCI, so it needs its postcode. */
export function districtCommune(
  { parts, postcode }: Address,
  departments: readonly string[],
): Commune | undefined {
  const [only, other] = districts.filter(
    ([name, start, commune]) =>
      parts.some(({ key, isStreet }) => !isStreet && ` ${key} `.includes(` ${name} `)) &&
      start.startsWith(postcode.slice(0, start.length)) &&
      (departments.length === 0 || departments.includes(commune.slice(0, 2))),
  );
  return only && !other ? frenchCommunes().byCode.get(only[2]) : undefined;
}
