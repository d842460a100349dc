import { isDeepStrictEqual } from 'node:util';
import { newId } from '#kit/base/ids.ts';
import { sumCents } from '#kit/base/money.ts';
import type { Tx } from '#kit/db/database.ts';
import { unchanged } from '../amendments/rules.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import type { Award, Tranche } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import type { Entry } from '../model/entry.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { type InvestmentTerms, lastCommitmentDay } from './rules.ts';

export interface ImportedAmendment {
  /** All of the award's, by rank. A tranche of a new rank keeps the id given here. */
  readonly tranches: readonly (Omit<Tranche, 'id'> & { readonly id?: string })[];
  readonly terms?: InvestmentTerms | undefined;
  readonly act: string;
  readonly reasons: string;
  readonly day: string;
  readonly at: Date;
}

/** Every tranche that the award ever had, as it last was. */
function everyTranche({ proposal, amendments }: Award): Tranche[] {
  const terms = [...amendments.map((one) => one.before.terms), proposal];
  return [...new Map(terms.flatMap((one) => one.tranches).map((one) => [one.rank, one])).values()];
}

export function nextRank(award: Award): number {
  return Math.max(...everyTranche(award).map((one) => one.rank)) + 1;
}

/** The award's tranches once these entries are reversed. */
export function tranchesWithout(award: Award, reversed: readonly Entry[]): ImportedAmendment['tranches'] {
  return everyTranche(award)
    .map(({ id, ...tranche }) => {
      const entries = award.entries.filter((one) => one.trancheId === id && !reversed.includes(one));
      return { ...tranche, cents: awardTotals({ entries }).committed };
    })
    .filter((one) => one.cents > 0n);
}

export async function insertPartners(
  tx: Tx,
  all: readonly { readonly proposalId: string; readonly terms?: InvestmentTerms | undefined }[],
): Promise<void> {
  const rows = all.flatMap(({ proposalId, terms }) =>
    (terms?.partners ?? []).map((one, index) => ({ ...one, proposal_id: proposalId, rank: index + 1 })),
  );
  if (rows.length > 0)
    await tx.withTables<FundingTables>().insertInto('funding.partner').values(rows).execute();
}

/** The earliest day that its next amendment can have. */
export function lastChangeDay(award: Award): string {
  const days = [lastCommitmentDay(award), ...approvedAmendments(award).map((one) => one.decision.day)];
  return days.sort().at(-1) ?? award.decision.day;
}

/** What it had before the file of this hash gave it a stake or co-investors, unless they were changed since. */
export function termsBefore(award: Award, fileHash: string): InvestmentTerms | undefined {
  const isSame = (a: InvestmentTerms, b: InvestmentTerms): boolean =>
    a.stake === b.stake && isDeepStrictEqual(a.partners, b.partners);
  const last = approvedAmendments(award).findLast((one) => !isSame(one.terms, one.before.terms));
  return last?.reasons.endsWith(fileHash) ? last.before.terms : undefined;
}

/** The ledger commits no more than an award's terms, so a file that raises one amends them. The caller posts the entries. */
export async function recordAmendment(
  tx: Tx,
  award: Award,
  { tranches, terms = award.proposal, act, reasons, day, at }: ImportedAmendment,
): Promise<void> {
  const db = tx.withTables<FundingTables>();
  const { organisationId, deMinimisCents, ...holder } = unchanged(award).holder;
  const row = { application_id: award.id, on_day: day, at };
  const id = newId(at);
  const proposal = {
    ...row,
    id,
    version: (award.amendments.at(-1)?.terms ?? award.proposal).version + 1,
    asked_cents: award.askedCents,
    cents: sumCents(tranches.map((one) => one.cents)),
    stake: terms.stake,
    repayment: award.proposal.repayment && JSON.stringify(award.proposal.repayment),
    yearly_report_on: award.proposal.yearlyReportOn,
    final_report_on: award.proposal.finalReportOn,
  };
  const amendment = {
    ...row,
    ...holder,
    proposal_id: id,
    reasons,
    organisation_id: organisationId,
    de_minimis_cents: deMinimisCents,
  };
  const number = approvedAmendments(award).length + 1;
  await db.insertInto('funding.proposal').values(proposal).execute();
  await db
    .insertInto('funding.tranche')
    .values(
      tranches.map(({ id: own = newId(at), rank, cents, dueOn, condition }) => ({
        id: own,
        proposal_id: id,
        rank,
        cents,
        due_on: dueOn,
        condition,
      })),
    )
    .execute();
  await insertPartners(tx, [{ proposalId: id, terms }]);
  await db.insertInto('funding.amendment').values(amendment).execute();
  await db
    .insertInto('funding.amendment_decision')
    .values({ ...row, proposal_id: id, number, act, vote: null, closed_account_id: null })
    .execute();
}
