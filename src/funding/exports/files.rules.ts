import type { Cents } from '#kit/base/money.ts';
import { isAdvance, isOnCosts } from '../applications/forms.rules.ts';
import type { InKind } from '../in-kind/rules.ts';
import type { Award } from '../model/application.rules.ts';
import { legalUnitOf, sirenOf } from '../model/beneficiary.rules.ts';
import { type Entry, type EntryKind, linesOf, signedCents } from '../model/entry.rules.ts';
import { type Envelope, rehearsalMark, type Standing } from '../model/envelope.rules.ts';
import { fundingPath } from '../model/paths.rules.ts';

export const exportsPath = `${fundingPath}/exports`;

export const exportFormats = ['scdl-subventions', '360giving', 'iati', 'fec'] as const;
export type ExportFormat = (typeof exportFormats)[number];

const extensions = { 'scdl-subventions': 'csv', '360giving': 'json', iati: 'xml', fec: 'txt' } as const;

/** Which part of which books. */
export interface Scope {
  readonly standing: Standing;
  /** Of the decision for an award, of the entry in the general ledger. */
  readonly year?: string | null;
  /** SCDL alone: the grants under the threshold too. */
  readonly all?: boolean;
}

export const isYear = (text: string) => /^[12]\d{3}$/.test(text);

export const isIn = ({ year }: Scope, day: string) => !year || day.startsWith(year);

export function exportName(format: ExportFormat, { standing, year, all }: Scope): string {
  const words = [format, all && 'toutes', year, standing === 'rehearsal' && 'repetition'];
  return `${words.filter(Boolean).join('-')}.${extensions[format]}`;
}

export function exportAddress(format: ExportFormat, { standing, year, all }: Scope): string {
  const query = [year && `annee=${year}`, all && 'seuil=aucun'].filter(Boolean).join('&');
  return `${exportsPath}/${exportName(format, { standing })}${query && `?${query}`}`;
}

/** Where a whole file is served, and its name in `totem export`. */
export function exportPlace(format: ExportFormat, standing: Standing) {
  return {
    address: exportAddress(format, { standing }),
    file: `financements/${exportName(format, { standing })}`,
  };
}

/** One set of books, all its years, and which part of it is asked for. */
export interface ExportBooks extends Scope {
  readonly envelopes: readonly Envelope[];
  readonly awards: readonly Award[];
  readonly inKind: readonly InKind[];
  readonly publicUrl: string;
}

export const awardsOf = (books: ExportBooks) => books.awards.filter((one) => isIn(books, one.decision.day));

export const grantsOf = (books: ExportBooks) => awardsOf(books).filter((one) => one.instrument === 'grant');

/** A table may have its head alone; the schemas of 360Giving and IATI refuse a file without a record. */
export function hasFile(format: ExportFormat, books: ExportBooks): boolean {
  if (format === '360giving') return grantsOf(books).length > 0;
  return format !== 'iati' || awardsOf(books).length > 0;
}

/** Each record of a rehearsal says so: a row outlives the name of its file. */
export function marked({ standing }: Scope, text: string): string {
  return standing === 'rehearsal' ? rehearsalMark + text : text;
}

/** A legal unit as org-id.guide names it, where the list FR-RCS took over from FR-INSEE. */
export const organisationRef = (siret: string) => `FR-RCS-${siret.slice(0, 9)}`;

/** An envelope or one of its awards, the same in 360Giving and IATI. */
export const recordRef = ({ funder }: Envelope, id: string) => `${organisationRef(funder.siret)}-${id}`;

/** A beneficiary abroad gets an identifier under its funder's, as both standards allow: its register is not known. */
export function beneficiaryRef(award: Award): string {
  const siren = sirenOf(award);
  return siren === null ? recordRef(award.call.envelope, legalUnitOf(award)) : organisationRef(siren);
}

/** IATI's codelist TransactionType, as far as the ledger needs it. */
export const transactionCodes = {
  incoming_funds: 1,
  commitment: 2,
  disbursement: 3,
  interest: 5,
  loan_repayment: 6,
  reimbursement: 7,
  equity_purchase: 8,
  equity_sale: 9,
  guarantee: 10,
  incoming_commitment: 11,
} as const;
type TransactionType = keyof typeof transactionCodes;

/** An entry as 360Giving and IATI both tell it. Below zero when it takes back an earlier one. */
export interface Transaction extends Pick<Entry, 'id' | 'day' | 'act'> {
  readonly type: TransactionType;
  readonly cents: Cents;
}

/** IATI's reimbursement goes out: it covers what the recipient has already spent. What names no tranche goes with the first. */
function paidAs(award: Award, { trancheId }: Entry): TransactionType {
  if (award.instrument === 'equity') return 'equity_purchase';
  const rank = award.proposal.tranches.find((one) => one.id === trancheId)?.rank ?? 1;
  return isOnCosts(award) && !isAdvance(award, rank) ? 'reimbursement' : 'disbursement';
}

/** Validations, orders, write-offs and the cost of what is sold move nothing between the two parties. */
function typesOf(
  { instrument }: Award,
  paid: TransactionType,
): Partial<Record<EntryKind, [TransactionType, bigint]>> {
  const promise = instrument === 'guarantee' ? 'guarantee' : 'commitment';
  return {
    commitment: [promise, 1n],
    decommitment: [promise, -1n],
    payment: [paid, 1n],
    past_payment: [paid, 1n],
    // Codes 5 and 6 are for credit: neither a grant given back nor a dividend.
    repayment: instrument === 'grant' ? [paid, -1n] : ['loan_repayment', 1n],
    interest: [instrument === 'equity' ? 'incoming_funds' : 'interest', 1n],
    proceeds: ['equity_sale', 1n],
  };
}

export function awardTransactions(award: Award): Transaction[] {
  return award.entries.flatMap((entry) => {
    const { id, day, act, kind } = entry;
    const told = typesOf(award, paidAs(award, entry))[kind];
    return told ? [{ id, day, act, type: told[0], cents: told[1] * signedCents(entry) }] : [];
  });
}

/** What an envelope was promised and given, transfers included. */
export function envelopeTransactions(envelopeId: string, entries: readonly Entry[]): Transaction[] {
  return entries.flatMap((entry) =>
    linesOf(entry)
      .filter((line) => line.envelopeId === envelopeId && ['authorised', 'funded'].includes(line.account))
      .map(({ account, cents }) => {
        const type = account === 'funded' ? 'incoming_funds' : 'incoming_commitment';
        return { id: entry.id, day: entry.day, act: entry.act, type, cents: -cents };
      }),
  );
}
