// INSEE's official geographic code (Licence Ouverte), as the package `@etalab/decoupage-administratif` gives it.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

export type AreaList = 'communes' | 'epci' | 'ept' | 'departements' | 'regions';

/** Not `require`d, which would keep 12 MB of JSON parsed for good: callers keep the few fields that they use. */
const parsed = new Map<AreaList, WeakRef<readonly unknown[]>>();

/** The rows of one list. `Row` names the fields that the caller reads. */
export function officialAreas<Row>(list: AreaList): readonly Row[] {
  let rows = parsed.get(list)?.deref();
  if (!rows) {
    const path = createRequire(import.meta.url).resolve(`@etalab/decoupage-administratif/data/${list}.json`);
    rows = JSON.parse(readFileSync(path, 'utf8')) as readonly unknown[];
    parsed.set(list, new WeakRef(rows));
  }
  return rows as readonly Row[];
}
