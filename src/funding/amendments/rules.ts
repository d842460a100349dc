import { sumCents } from '#kit/base/money.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { readPartners, readRepayment } from '../applications/forms.rules.ts';
import { type CeilingRefusal, ceilingsPassed, shareOf } from '../calls/ceilings.rules.ts';
import { checkBases, type ScheduleRefusal } from '../calls/schedule.rules.ts';
import { totalsOf } from '../model/accounts.rules.ts';
import { isOtherHolder, pendingAmendment } from '../model/amendment.rules.ts';
import {
  type Application,
  type Award,
  type Holder,
  isImported,
  type Proposal,
  type Tranche,
} from '../model/application.rules.ts';
import { awardTotals, tranchesNow } from '../model/application-state.rules.ts';
import {
  type IdentityRefusal,
  isKnownByName,
  legalUnitOf,
  readIdentity,
} from '../model/beneficiary.rules.ts';
import { trancheBases } from '../model/call.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import { openRecovery } from '../model/recovery.rules.ts';
import type { Contract, RepaymentRefusal } from '../model/repayment.rules.ts';
import { blocksPayment } from '../model/signed-copy.rules.ts';

export type AmendmentRefusal =
  | CeilingRefusal
  | 'UNDER_PAYABLE'
  | 'NO_TRANCHE'
  | 'OVER_PROJECT_COST'
  | 'PRIVATE_SHARE'
  | 'HOLDER_BUSY'
  | 'HOLDER_INTERESTED'
  | 'OVER_ENVELOPE';

type Reader = Omit<FormReader<IdentityRefusal | ScheduleRefusal | RepaymentRefusal>, 'result'>;

/** What an amendment can change. */
export interface Change {
  readonly holder: Holder;
  readonly terms: Pick<
    Proposal,
    'cents' | 'stake' | 'finalReportOn' | 'yearlyReportOn' | 'partners' | 'repayment'
  > & {
    readonly tranches: readonly Omit<Tranche, 'id'>[];
  };
}

/** The award as it stands: a tranche counts for what is still committed of it. */
export function unchanged(award: Award): Change {
  const { organisationId, beneficiary, siret, country, registration, deMinimisCents, proposal } = award;
  const tranches = tranchesNow(award)
    .map(({ rank, balances, dueOn, condition, basis = null }) => ({
      rank,
      cents: totalsOf(balances).committed,
      dueOn,
      condition,
      basis,
    }))
    .filter((one) => one.cents > 0n);
  const { stake, finalReportOn, yearlyReportOn, partners, repayment } = proposal;
  return {
    holder: { organisationId, beneficiary, siret, country, registration, deMinimisCents },
    terms: {
      tranches,
      cents: awardTotals(award).committed,
      stake,
      finalReportOn,
      yearlyReportOn,
      partners,
      repayment,
    },
  };
}

export function asksPartners({ instrument, proposal }: Award): boolean {
  return instrument !== 'grant' || proposal.partners.length > 0;
}

function readYearlyDay(read: Reader, { filedOn }: Award): string | null {
  if (!read.has('yearlyReportOn')) return null;
  const day = read.day('yearlyReportOn');
  if (day < filedOn) read.object('yearlyReportOn', 'DAY_BEFORE', { day: filedOn });
  return day;
}

/** A tranche's rank is its row in the form. A row left blank, or at zero, is removed. */
export function readChange(
  read: Reader,
  { form, files }: { readonly form: Form; readonly files: readonly Contract[] },
  award: Award,
  organisationIds: readonly string[],
): Change {
  let latest = award.filedOn;
  const nextDay = (field: string): string => {
    const day = read.day(field);
    if (day < latest) read.object(field, 'DAY_BEFORE', { day: latest });
    if (read.sound(field)) latest = day;
    return day;
  };
  const tranches = read.rows('tranche').flatMap((row) => {
    const [rank, cents] = [Number(row.split('-')[1]), read.amountOrZero(`${row}amount`)];
    if (cents === 0n) return [];
    const held = award.proposal.tranches.find((one) => one.rank === rank)?.basis ?? null;
    const basis = read.has(`${row}basis`) ? read.choice(`${row}basis`, trancheBases) : held;
    return { rank, cents, dueOn: nextDay(`${row}day`), condition: read.text(`${row}condition`), basis };
  });
  checkBases(
    read,
    tranches.map(({ rank, basis }) => ({ row: `tranche-${rank}-`, basis })),
  );
  const terms = {
    tranches,
    cents: sumCents(tranches.map((one) => one.cents)),
    stake:
      award.proposal.stake !== null || (award.instrument === 'equity' && read.has('stake'))
        ? read.share('stake')
        : null,
    finalReportOn:
      isImported(award) && !read.has('finalReportOn')
        ? award.proposal.finalReportOn
        : nextDay('finalReportOn'),
    partners: asksPartners(award) ? readPartners(read) : [],
    yearlyReportOn: readYearlyDay(read, award),
    repayment: readRepayment(read, form, {
      instrument: award.instrument,
      held: (pendingAmendment(award)?.terms ?? award.proposal).repayment,
      earliestEnd: tranches.at(-1)?.dueOn ?? award.filedOn,
      files,
      mayStayBlank: award.proposal.repayment === null,
    }),
  };
  const isKept =
    (award.siret !== null || isKnownByName(award)) &&
    read.optional('text', 'siret') === award.siret &&
    !read.has('country');
  const identity = isKept
    ? { siret: award.siret, country: award.country, registration: award.registration }
    : readIdentity(read);
  const isOtherUnit = read.sound('siret') && legalUnitOf(identity) !== legalUnitOf(award);
  const holder = {
    organisationId: read.choice('organisation', organisationIds),
    beneficiary: read.text('beneficiary', 140),
    ...identity,
    deMinimisCents:
      isOtherUnit && award.deMinimisCents !== null ? read.amountOrZero('deMinimis') : award.deMinimisCents,
  };
  return { holder, terms };
}

/**
 * Why the award cannot be changed so today, the envelope and the committee apart. `others` are the applications of the holder to be.
 * The ceilings that count other awards do not stop a reduction.
 */
export function changeObstacles(
  award: Award,
  { holder, terms }: Change,
  others: readonly Application[],
  today: string,
): Objection<AmendmentRefusal>[] {
  const found: Objection<AmendmentRefusal>[] = [];
  const tranches = tranchesNow(award);
  for (const { rank, balances } of tranches) {
    const amount = terms.tranches.find((one) => one.rank === rank)?.cents ?? 0n;
    const limit = totalsOf(balances).payable;
    if (amount < limit)
      found.push({ field: `tranche-${rank}-amount`, code: 'UNDER_PAYABLE', amount, limit, text: `${rank}` });
  }
  if (terms.cents === 0n) found.push({ field: null, code: 'NO_TRANCHE' });
  // The applicant cannot correct the amount requested, so the project's cost is the limit. An imported award's is not known.
  const costShare = award.call.rules.costShareMax ?? 10_000;
  const limit = shareOf(award.costCents, costShare);
  if (!isImported(award) && terms.cents > award.askedCents && terms.cents > limit)
    found.push({ field: null, code: 'OVER_PROJECT_COST', amount: terms.cents, limit, share: costShare });
  const share = award.call.rules.privateShareMin;
  const amount = sumCents(terms.partners.flatMap((one) => one.cents ?? []));
  if (share !== null && amount * 10_000n < (amount + terms.cents) * BigInt(share))
    found.push({ field: null, code: 'PRIVATE_SHARE', amount, share, limit: amount + terms.cents });
  const moves = isOtherHolder(award, holder);
  if (moves && (openRecovery(award) || tranches.some((one) => one.balances.ordered > 0n)))
    found.push({ field: null, code: 'HOLDER_BUSY' });
  const grows =
    terms.cents > awardTotals(award).committed || (terms.stake ?? 0) > (award.proposal.stake ?? 0);
  return moves || grows
    ? [
        ...found,
        ...ceilingsPassed(
          {
            ...award,
            ...holder,
            deMinimisCheck: legalUnitOf(holder) === legalUnitOf(award) ? award.deMinimisCheck : null,
          },
          terms,
          others,
          today,
        ),
      ]
    : found;
}

/** The entries that bring each tranche to its new amount. */
export function changePostings(
  award: Award,
  tranches: readonly Tranche[],
  act: string,
): Pick<Posting, 'kind' | 'trancheId' | 'cents' | 'act'>[] {
  const differences = new Map(tranchesNow(award).map((one) => [one.id, -totalsOf(one.balances).committed]));
  for (const { id, cents } of tranches) differences.set(id, (differences.get(id) ?? 0n) + cents);
  return [...differences]
    .filter(([, cents]) => cents !== 0n)
    .map(([trancheId, cents]) =>
      cents > 0n
        ? { kind: 'commitment', trancheId, cents, act }
        : { kind: 'decommitment', trancheId, cents: -cents, act },
    );
}

/** Once the award is signed, what an amendment adds to the advance is payable at once. */
export function addedAdvance(
  award: Award,
  tranches: readonly Tranche[],
): Pick<Posting, 'kind' | 'trancheId' | 'cents' | 'act'>[] {
  const advance = tranches.find((one) => one.basis === 'signature');
  if (!advance || award.agreedOn === null || blocksPayment(award.signedCopies)) return [];
  const held = tranchesNow(award).find((one) => one.id === advance.id);
  const cents = advance.cents - (held ? totalsOf(held.balances).payable : 0n);
  return cents > 0n ? [{ kind: 'validation', trancheId: advance.id, cents, act: advance.condition }] : [];
}
