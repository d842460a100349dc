import { nextRound, postNumberOf } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { type ItemNow, lastVote, type SittingNow } from '../model/sitting.rules.ts';
import { callableModes } from './callable-modes.rules.ts';
import { ballotCandidates, type Voter, votersOn } from './roll-call.rules.ts';

/** The papers that say the same thing. `field` is the name of their count in the form. */
export interface Pile {
  readonly field: string;
  readonly choice: 'for' | 'against' | 'candidate' | 'blank' | 'null';
  readonly candidate: { readonly id: string; readonly name: string } | null;
}

/** What the tellers counted in a secret ballot on paper. A count that is not a whole number is null. */
export interface PaperCount {
  readonly envelopes: number | null;
  /** By the field of each pile that was counted. */
  readonly counts: ReadonlyMap<string, number | null>;
  /** The seats that have a vote and put no envelope in the box. */
  readonly notVoting: readonly number[];
}

/** Names the post and round being voted, so that a count sent from an older page is not taken for the next round. */
export function ballotKey(item: ItemNow): string {
  return `${postNumberOf(item)}-${nextRound(item)}`;
}

export function isSecretBallot(sitting: SittingNow, item: ItemNow): boolean {
  if (item.state === 'voting') return lastVote(item)?.mode === 'secret';
  const modes = callableModes(sitting, item);
  const isWaived = item.nomination?.secrecy?.outcome === 'set_aside' && modes.public.length === 0;
  return modes.secret.length === 0 && !isWaived;
}

export function pilesOf(item: ItemNow): Pile[] {
  const pile = (choice: Pile['choice']): Pile => ({ field: choice, choice, candidate: null });
  const candidates = ballotCandidates(item);
  const cast = item.nomination
    ? candidates.map(
        (candidate): Pile => ({ field: `votes-${candidate.id}`, choice: 'candidate', candidate }),
      )
    : [pile('for'), pile('against')];
  return [pile('blank'), pile('null'), ...cast];
}

/** With several posts, a candidate whose count is left empty does not stand in this round. */
export function pilesCounted(item: ItemNow, empty: (field: string) => boolean): Pile[] {
  const hasSeveralPosts = (item.nomination?.posts ?? 1) > 1;
  const piles = pilesOf(item);
  const kept = piles.filter(({ field, candidate }) => !(hasSeveralPosts && candidate && empty(field)));
  return kept.some((one) => one.candidate) ? kept : piles;
}

/** Those who put an envelope in the box, in person or by proxy. */
export function paperVoters(sitting: SittingNow, item: ItemNow, { notVoting }: PaperCount): Voter[] {
  return votersOn(sitting, item).filter(({ seat }) => !notVoting.includes(seat.number));
}

/** Voters, envelopes and papers must be the same number: no difference is filled in. */
export function* paperRefusals(sitting: SittingNow, item: ItemNow, count: PaperCount): Generator<Refused> {
  const voters = paperVoters(sitting, item, count).length;
  if (voters + count.notVoting.length !== votersOn(sitting, item).length)
    yield { code: 'NO_VOICE', field: 'seats' };
  if (count.envelopes === null) yield { code: 'COUNTS_INVALID', field: 'envelopes' };
  else if (count.envelopes !== voters) yield { code: 'ENVELOPES_NOT_VOTERS', field: 'envelopes' };
  const piles = [...count.counts].map(([field, papers]) => ({ field, papers }));
  // The candidates may have changed since the form was read.
  const fields = new Set(pilesOf(item).map(({ field }) => field));
  if (piles.some(({ field }) => !fields.has(field))) yield { code: 'CANDIDATE_UNKNOWN' };
  for (const { field } of pilesCounted(item, (one) => !count.counts.has(one)))
    if (!count.counts.has(field)) yield { code: 'COUNTS_INVALID', field };
  const unreadable = piles.filter(({ papers }) => papers === null);
  for (const { field } of unreadable) yield { code: 'COUNTS_INVALID', field };
  const total = piles.reduce((sum, { papers }) => sum + (papers ?? 0), 0);
  if (unreadable.length === 0 && count.envelopes !== null && total !== count.envelopes)
    yield { code: 'PAPERS_NOT_ENVELOPES' };
}
