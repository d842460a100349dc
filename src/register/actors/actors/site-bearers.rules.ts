import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { addressesOf } from './domains.rules.ts';
import type { Identity } from './identity.rules.ts';

/** An address that more names have is a listing's, a host's or that of a body with parts. */
export const siteNamesMax = 3;

type Bearer = Pick<Identity, 'name' | 'sites'>;

/** Counts the different names that have each domain, host and page, outside the heap. */
export class SiteBearers {
  /** Only the lengths of the lists are used: the names of an address, and the records of an address and a name. */
  readonly #counts = new NumbersByKey();

  add(bearer: Bearer): void {
    for (const address of bearer.sites.flatMap(addressesOf)) {
      const named = `${address} ${bearer.name}`;
      if (this.#counts.count(named) === 0) this.#counts.add(address, 0);
      this.#counts.add(named, 0);
    }
  }

  remove(bearer: Bearer): void {
    for (const address of bearer.sites.flatMap(addressesOf)) {
      const named = `${address} ${bearer.name}`;
      this.#counts.remove(named, 0);
      if (this.#counts.count(named) === 0) this.#counts.remove(address, 0);
    }
  }

  isShared(address: string): boolean {
    return this.#counts.count(address) > siteNamesMax;
  }
}
