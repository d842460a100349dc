import type {
  Amendment,
  Application,
  ApprovedAmendment,
  Holder,
  Proposal,
  Tranche,
} from './application.rules.ts';
import { legalUnitOf } from './beneficiary.rules.ts';

/** An amendment as it is stored: its own terms, whose tranches have ids of their own. */
export type StoredAmendment = Omit<Amendment, 'before'>;

type Amended = Pick<Application, 'proposal' | 'amendments'> & Partial<Holder>;

/**
 * The one rule for an amended award: its terms and its holder are those of the last approved amendment.
 * A tranche keeps the id that it first had, which entries and reports name. One that an amendment removes stays, with an
 * amount of zero, if `usedTrancheIds` has it.
 */
export function applyAmendments(
  original: { readonly terms: Proposal; readonly holder: Holder },
  stored: readonly StoredAmendment[],
  usedTrancheIds: ReadonlySet<string | null>,
): Amended {
  const known = new Map(original.terms.tranches.map((one) => [one.rank, one]));
  const amendments: Amendment[] = [];
  let current = original;
  for (const amendment of stored) {
    const own = amendment.terms.tranches.map((one) => ({ ...one, id: known.get(one.rank)?.id ?? one.id }));
    const removed = [...known.values()]
      .filter(({ id, rank }) => usedTrancheIds.has(id) && !own.some((one) => one.rank === rank))
      .map((one): Tranche => ({ ...one, cents: 0n }));
    const terms = { ...amendment.terms, tranches: [...own, ...removed].sort((a, b) => a.rank - b.rank) };
    amendments.push({ ...amendment, terms, before: current });
    if (!isApproved(amendment)) continue;
    for (const one of own) known.set(one.rank, one);
    current = { terms, holder: amendment.holder };
  }
  return { ...current.holder, proposal: current.terms, amendments };
}

function isApproved({ decision }: StoredAmendment): boolean {
  return decision !== null && decision.number !== null;
}

export function approvedAmendments({ amendments }: Application): ApprovedAmendment[] {
  return amendments.filter((one): one is ApprovedAmendment => isApproved(one));
}

/** What its ledger entries give as their act. */
export function amendmentAct({ number, act }: { readonly number: number; readonly act: string }): string {
  return `Avenant n° ${number} : ${act}`;
}

/** The draft that awaits a decision. A later draft replaces an earlier one. */
export function pendingAmendment({ amendments }: Pick<Application, 'amendments'>): Amendment | null {
  const last = amendments.at(-1);
  return last && last.decision === null ? last : null;
}

/** The award with the terms and the holder that it had at the end of that day. */
export function termsAsOf<T extends Application>(award: T, day: string): T {
  const later = approvedAmendments(award).find((one) => one.decision.day > day);
  if (!later) return award;
  const amendments = award.amendments.slice(0, award.amendments.indexOf(later));
  return { ...award, ...later.before.holder, proposal: later.before.terms, amendments };
}

/** Who held the award at that instant. */
export function holderAt(award: Application, at: Date): Holder {
  return approvedAmendments(award).find((one) => new Date(one.decision.at) > at)?.before.holder ?? award;
}

/** What a committee votes on and ceilings judge: for an award with a draft amendment, the undecided application that it describes. */
export function awaitingDecision(application: Application): Application {
  const draft = pendingAmendment(application);
  return draft ? { ...application, ...draft.holder, proposal: draft.terms, decision: null } : application;
}

/** The organisations that hold the award, held it, or would under its draft amendment. */
export function partiesOf(application: Application): string[] {
  if (application.amendments.length === 0) return [application.organisationId];
  const draft = pendingAmendment(application);
  const amendments = [...approvedAmendments(application), ...(draft ? [draft] : [])];
  const named = amendments.flatMap((one) => [one.before.holder.organisationId, one.holder.organisationId]);
  return [...new Set([application.organisationId, ...named])];
}

/** Another legal unit or another team, and not merely a new name or establishment. */
export function isOtherHolder(one: Holder, other: Holder): boolean {
  return one.organisationId !== other.organisationId || legalUnitOf(one) !== legalUnitOf(other);
}

/** The award was imported without an account, or it changed hands and the account in force is still the former holder's. */
export function needsNewAccount({ amendments, accounts, agreedOn }: Application): boolean {
  const id = accounts.at(-1)?.id;
  return id === undefined
    ? agreedOn !== null
    : amendments.some((one) => one.decision?.closedAccountId === id);
}
