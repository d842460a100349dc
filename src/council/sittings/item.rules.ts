import type { Said } from '#kit/base/i18n.ts';
import { fillsPosts } from '../law/item-kind.rules.ts';
import type { ItemNow, VoteNow } from '../model/sitting.rules.ts';

/** Earlier versions let an election be voted for or against, or noted. Such an item is still read as it was recorded. */
export function isByCandidate(
  { kind, state }: Pick<ItemNow, 'kind' | 'state'>,
  votes: readonly VoteNow[],
): boolean {
  const hadSides = votes.some((vote) => vote.state !== 'annulled' && vote.candidates.length === 0);
  return fillsPosts(kind) && !hadSides && state !== 'noted';
}

/** An item's kind and posts can change until a vote is called on it or on an amendment. A cancelled vote does not count. */
export function isKindOpen(item: Pick<ItemNow, 'state' | 'votes' | 'amendments'>): boolean {
  const votes = [item, ...item.amendments].flatMap((one) => one.votes);
  const isWaiting = item.state === 'scheduled' || item.state === 'under_discussion';
  return isWaiting && votes.every((vote) => vote.state === 'annulled');
}

/** « Amendement 1 au point 2, siège 12 »: what a ballot, the hall and the minutes call an amendment. */
export function amendmentTitle(
  parentRank: number,
  number: number,
  author: {
    readonly seat: { readonly number: number } | null;
    readonly group: { readonly name: string } | null;
  },
): Said {
  const name = amendmentName(parentRank, number);
  if (author.group) return { fr: `${name.fr}, ${author.group.name}`, en: `${name.en}, ${author.group.name}` };
  const seat = author.seat?.number ?? 0;
  return { fr: `${name.fr}, siège ${seat}`, en: `${name.en}, seat ${seat}` };
}

/** « Amendement 1 au point 2 » */
export function amendmentName(parentRank: number, number: number): Said {
  return {
    fr: `Amendement ${number} au point ${parentRank}`,
    en: `Amendment ${number} to item ${parentRank}`,
  };
}
