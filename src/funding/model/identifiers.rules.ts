import { parseIban } from '#kit/base/iban.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';

export function formatIban(iban: string): string {
  return iban.replace(/.{4}(?=.)/g, '$& ');
}

export type IdentifierRefusal = 'IBAN_INVALID' | 'SIRET_REQUIRED' | 'SIREN_ALONE' | 'SIRET_INVALID';
type Reader = Pick<FormReader<IdentifierRefusal>, 'text' | 'has' | 'object'>;

/** The field `iban`, without its spaces. Only input is checked: a stored IBAN may predate the national length and key checks. */
export function readIban(read: Reader): string {
  const iban = parseIban(read.text('iban'));
  if (iban === null) read.object('iban', 'IBAN_INVALID');
  return iban ?? '';
}
