import { present } from '#kit/base/result.ts';
import { isSiret } from '#kit/base/siren.ts';

/** A French IBAN with correct keys, at the bank code 00000, which no bank has. Each number gives another one. */
export function fictitiousIban(number: number): string {
  const key = 97 - ((3 * number) % 97);
  return `FR76${`${number}`.padStart(21, '0')}${`${key}`.padStart(2, '0')}`;
}

/** A SIRET with correct keys, whose SIREN starts with four zeros. Each number below 10,000 gives another legal unit. */
export function fictitiousSiret(number: number): string {
  const start = `${number}`.padStart(8, '0');
  const candidates = Array.from(
    { length: 100 },
    (_, keys) => `${start}${Math.floor(keys / 10)}0001${keys % 10}`,
  );
  return present(candidates.find(isSiret), 'one pair of keys is right');
}
