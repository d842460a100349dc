import type { Lang } from '#kit/base/i18n.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import type { Application, Claim, Issuer, Recovery } from './application.rules.ts';

export type RecoveryState = 'notified' | 'replied' | 'claimed' | 'repaid' | 'written_off' | 'abandoned';

/** The days usually given to reply, and to repay. */
export const usualDays = 30;

export interface RecoveryNow extends Recovery {
  readonly state: RecoveryState;
  /** The last version. */
  readonly claim: Claim | null;
  readonly received: Cents;
  readonly writtenOff: Cents;
  /** Of the claim, or else of the notice. */
  readonly left: Cents;
}

/** Read from the ledger, so that reversing a receipt reopens its claim. */
export function recoveriesNow({ recoveries, entries }: Application): RecoveryNow[] {
  return recoveries.map((recovery) => {
    const standing = entries.filter((one) => recovery.entryIds.includes(one.id) && !one.reversedBy);
    const total = (kind: string): Cents =>
      sumCents(standing.filter((one) => one.kind === kind).map((one) => one.cents));
    const claim = recovery.claims.at(-1) ?? null;
    const [received, writtenOff] = [total('repayment'), total('write_off')];
    const left = recovery.abandonment ? 0n : (claim ?? recovery).cents - received - writtenOff;
    const figures = { ...recovery, claim, received, writtenOff, left };
    return { ...figures, state: recoveryState(figures) };
  });
}

function recoveryState(recovery: Omit<RecoveryNow, 'state'>): RecoveryState {
  if (recovery.abandonment) return 'abandoned';
  if (recovery.left === 0n) return recovery.writtenOff > 0n ? 'written_off' : 'repaid';
  if (recovery.claim) return 'claimed';
  return recovery.replies.length > 0 ? 'replied' : 'notified';
}

/** The oldest that is neither settled nor abandoned. */
export function openRecovery(application: Application): RecoveryNow | null {
  return recoveriesNow(application).find((one) => one.left > 0n) ?? null;
}

/** The recovery whose claim is not settled yet. */
export function openClaim(application: Application): (RecoveryNow & { readonly claim: Claim }) | null {
  const open = openRecovery(application);
  return open?.claim ? { ...open, claim: open.claim } : null;
}

/**
 * Claims are declared within two months of the BODACC notice (code de commerce, art. R622-24); relief from a missed deadline
 * is sought within six (art. L622-26). Null when there is no insolvency, or once the claim is declared.
 */
export function insolvencyDeadlines({
  insolvency,
}: Application): { readonly declareUntil: string; readonly reliefUntil: string } | null {
  if (!insolvency?.publishedOn || insolvency.declaredOn) return null;
  const { publishedOn } = insolvency;
  return { declareUntil: addMonths(publishedOn, 2), reliefUntil: addMonths(publishedOn, 6) };
}

interface PaidTranche {
  readonly id: string;
  readonly cents: Cents;
  readonly paidOn: string | null;
}

/**
 * How much of each tranche came back, by id. A repayment names no tranche: it counts against those paid by its day, the last one
 * first for a grant, which returns what was paid in excess, and the first one first for a loan.
 */
export function repaidByTranche(
  { entries, instrument }: Application,
  paid: readonly PaidTranche[],
): Map<string, Cents> {
  const repaid = new Map<string, Cents>();
  const ordered = instrument === 'grant' ? paid.toReversed() : paid;
  for (const { kind, reverses, reversedBy, day, cents } of entries) {
    if (kind !== 'repayment' || reverses || reversedBy) continue;
    const isLater = (one: PaidTranche): number => Number((one.paidOn ?? day) > day);
    let rest = cents;
    for (const tranche of ordered.toSorted((a, b) => isLater(a) - isLater(b))) {
      const already = repaid.get(tranche.id) ?? 0n;
      const part = rest < tranche.cents - already ? rest : tranche.cents - already;
      repaid.set(tranche.id, already + part);
      rest -= part;
    }
  }
  return repaid;
}

/** Stored with each notice and decision, since the envelope can be edited afterwards. */
export function issuerOf({ call }: Application, lang: Lang): Issuer {
  const { funder, paymentMethod } = call.envelope;
  const iban = paymentMethod === 'transfer' ? funder.iban : null;
  return { lang, name: funder.name, siret: funder.siret, iban };
}

export interface LetterEnd {
  readonly how: 'withdrawn' | 'replaced';
  readonly day: string;
}

/** How the notice, or this version of the claim, ceased to apply. Null while it stands. */
export function letterEnd({ claims, abandonment }: Recovery, claim?: Claim): LetterEnd | null {
  const next = claim && claims.find((one) => one.version === claim.version + 1);
  if (next) return { how: 'replaced', day: next.day };
  return abandonment && { how: 'withdrawn', day: abandonment.day };
}

/** Changes with each reply and each version of the claim, so that nobody decides without having read the last. */
export function recoveryVersion({ id, replies, claims }: Recovery): string {
  return `${id}/${replies.length}/${claims.length}`;
}
