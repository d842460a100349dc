import type { FormReader } from '#kit/forms/form-reader.ts';
import { formatIban, type IdentifierRefusal, readIban } from './identifiers.rules.ts';
import { sepaName } from './sepa-text.rules.ts';

/** It has an IBAN or details, never both. */
interface AccountFields {
  readonly iban: string | null;
  /** The number, bank and codes of an account abroad that has no IBAN. */
  readonly details: string | null;
  /** The name that the bank compares with the IBAN (regulation (EU) 260/2012, art. 5c). Null: the beneficiary's name. */
  readonly holder: string | null;
}

export interface BankAccount extends AccountFields {
  readonly id: string;
  readonly givenBy: string;
  readonly day: string;
}

interface Owner {
  readonly beneficiary: string;
  readonly country: string | null;
}

export function holderOf({ holder }: AccountFields, { beneficiary }: Owner): string {
  return holder ?? beneficiary;
}

type Numbered = Pick<AccountFields, 'iban' | 'details'>;

/** The number alone, however it was typed. */
export function accountKey({ iban, details }: Numbered): string {
  return iban ?? (details?.split('\n')[0] ?? '').replace(/[^A-Za-z0-9]/g, '').toUpperCase();
}

export function accountNumber({ iban, details }: Numbered): string {
  return iban === null ? (details ?? '').replace(/\s*\n\s*/g, ', ') : formatIban(iban);
}

/** The last four characters of the number, which is the first line of the details. */
export function accountEnding({ iban, details }: AccountFields): string {
  return (iban ?? details?.split('\n')[0] ?? '').replace(/[^\p{L}\p{N}]/gu, '').slice(-4);
}

export function isSameAccount(one: AccountFields, other: AccountFields, owner: Owner): boolean {
  return (
    one.iban === other.iban &&
    one.details === other.details &&
    holderOf(one, owner) === holderOf(other, owner)
  );
}

type AccountRefusal = IdentifierRefusal | 'IBAN_AND_NUMBER' | 'NAME_NOT_WRITABLE';

/** The fields `holder` and `iban`. A beneficiary abroad may give `accountNumber` and `bank` instead of an IBAN. */
export function readAccount(
  read: Pick<FormReader<AccountRefusal>, 'text' | 'has' | 'object'>,
  owner: Owner,
): AccountFields {
  const holder = read.has('holder') ? read.text('holder', 140) : null;
  if (owner.country !== null && (read.has('accountNumber') || read.has('bank'))) {
    if (read.has('iban')) read.object('iban', 'IBAN_AND_NUMBER');
    const number = read.text('accountNumber', 60).replace(/\s+/g, ' ');
    return { holder, iban: null, details: `${number}\n${read.text('bank', 500)}` };
  }
  if (sepaName(holder ?? owner.beneficiary) === '') read.object('holder', 'NAME_NOT_WRITABLE');
  return { holder, iban: readIban(read), details: null };
}
