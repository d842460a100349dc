import type { Checks } from '../core/state-table.rules.ts';
import { decidesNothing, fillsPosts, needsVote, requiresBallot } from '../law/item-kind.rules.ts';
import { type QuorumCount, quorumOf } from '../law/quorum.rules.ts';
import type { AmendmentGuard, ItemGuard, NominationGuard } from '../model/item-state.rules.ts';
import { type ItemVoice, itemHeadcount } from '../model/item-voices.rules.ts';
import {
  answerOf,
  fillsPost,
  hasProclaimedRound,
  isUncontested,
  postNumberOf,
  running,
} from '../model/nomination-round.rules.ts';
import { quorumRequiredNow, quorumRequiredToSit } from '../model/quorum-required.rules.ts';
import { currentItem, type InterventionNow, type ItemNow, type SittingNow } from '../model/sitting.rules.ts';
import type { SittingGuard } from '../model/sitting-state.rules.ts';
import { type SpeechGuard, speechStateOf } from '../model/speech-state.rules.ts';
import { mustBroadcast } from './broadcast.rules.ts';

/** What the guards about amendments find: for a text, its amendments; for an amendment, the text it amends. */
export function amendmentChecks(
  sitting: Pick<SittingNow, 'items'>,
  item: Pick<ItemNow, 'amends' | 'amendments'>,
): Checks<AmendmentGuard> {
  const parent = item.amends && sitting.items.find((one) => one.id === item.amends?.parentId);
  const siblings = parent ? parent.amendments : item.amendments;
  return {
    AMENDMENT_PENDING: raisedIf(
      item.amendments.some((one) => one.state === 'scheduled' || one.state === 'voting'),
    ),
    AMENDMENT_VOTING: raisedIf(siblings.some((one) => one.state === 'voting')),
    PARENT_NOT_UNDER_DISCUSSION: raisedIf(item.amends !== null && parent?.state !== 'under_discussion'),
  };
}

function raisedIf(fault: boolean): 'clear' | 'raised' {
  return fault ? 'raised' : 'clear';
}

/**
 * What the guards of a nomination find (L2121-21 CGCT): several candidacies are voted; a single one takes effect without
 * a ballot. Inference: once a round was voted, the one who is left still goes through the ballot, since the article
 * speaks of a single candidacy « déposée ».
 */
export function nominationFaults(
  sitting: Pick<SittingNow, 'venue'>,
  item: Pick<ItemNow, 'kind' | 'nomination' | 'votes'>,
): Readonly<Record<NominationGuard, boolean>> {
  const { nomination } = item;
  const vote = item.votes.at(-1);
  const answer = vote ? answerOf(item, vote) : null;
  const candidates = running(item).length;
  const needsTwo = !hasProclaimedRound(item) && !requiresBallot(item.kind);
  const elects = answer !== null && answer.elected !== null;
  const isLastPost = postNumberOf(item, vote) >= (nomination?.posts ?? 1);
  const isPartlyFilled = item.votes.some(fillsPost);
  return {
    NOMINATION_NEEDS_TWO: nomination !== null && candidates < (needsTwo ? 2 : 1),
    NOMINATION_NOT_NOTED: nomination !== null,
    CANDIDACY_NOT_SINGLE: !isUncontested(item),
    NOBODY_ELECTED: answer !== null && answer.elected === null && answer.reason !== 'birth_unknown',
    ROUND_ELECTS: answer === null || (elects && isLastPost),
    POSTS_REMAIN: elects && !isLastPost,
    POST_FILLED: isPartlyFilled,
    NO_POST_FILLED: !isPartlyFilled,
    ELECTION_BY_CANDIDATE: nomination === null && fillsPosts(item.kind),
    BIRTH_DATE_UNKNOWN: answer?.reason === 'birth_unknown',
    VIDEO_ITEM_EXCLUDED: nomination !== null && sitting.venue === 'video',
  };
}

// What the guards of the state tables find in a sitting as it is: pages draw their buttons from the same answers.

/**
 * The quorum counted at this moment, against what the assembly's rules ask: members present in the room, without proxies
 * (L2121-17 CGCT), and, on an item,
 * without those kept out by an interest (L2131-11). Null: of the sitting, no item in particular.
 */
export function quorumCountNow(
  sitting: Pick<SittingNow, 'seats' | 'rules'>,
  item: ItemVoice | null = null,
): Required<QuorumCount> {
  const { quorum } = itemHeadcount({ seats: sitting.seats, proxies: [] }, item);
  return { ...quorum, rule: sitting.rules.quorum };
}

export function sittingChecks(
  sitting: Pick<SittingNow, 'seats' | 'items' | 'convocation' | 'rules' | 'venue' | 'broadcast'>,
): Checks<SittingGuard> {
  const { reached } = quorumOf(quorumCountNow(sitting));
  const needed = quorumRequiredToSit(sitting) === 'yes';
  return {
    QUORUM_NOT_REACHED: raisedIf(!reached && needed),
    BROADCAST_MISSING: raisedIf(mustBroadcast(sitting) && sitting.broadcast.live === null),
    QUORUM_REACHED: raisedIf(reached),
    QUORUM_NOT_REQUIRED: raisedIf(!needed),
    ITEM_UNFINISHED: raisedIf(currentItem(sitting) !== null),
  };
}

export function itemChecks(
  sitting: Pick<SittingNow, 'state' | 'seats' | 'items' | 'convocation' | 'venue' | 'rules'>,
  item: ItemVoice & Pick<ItemNow, 'id' | 'votes' | 'amends' | 'amendments' | 'carriedFrom' | 'nomination'>,
): Checks<ItemGuard> {
  const other = currentItem(sitting);
  const vote = item.votes.at(-1);
  const nomination = nominationFaults(sitting, item);
  return {
    SITTING_NOT_OPEN: raisedIf(sitting.state !== 'opened'),
    ANOTHER_ITEM_OPEN: raisedIf(other !== null && other.id !== item.id),
    CHAIR_NOT_ELECTED: raisedIf(item.kind === 'accounts' && item.chairSeatId === item.presidentSeatId),
    ITEM_NEEDS_VOTE: raisedIf(needsVote(item.kind)),
    ITEM_DECIDES_NOTHING: raisedIf(decidesNothing(item.kind)),
    URGENCY_NOT_RULED: raisedIf(sitting.convocation?.urgency === 'to_rule'),
    QUORUM_NOT_REACHED: raisedIf(
      quorumRequiredNow(sitting, item).required === 'yes' && !quorumOf(quorumCountNow(sitting, item)).reached,
    ),
    BALLOT_NOT_CLOSED: raisedIf(vote?.state !== 'closed'),
    BALLOT_NOT_ANNULLED: raisedIf(vote?.state === 'proclaimed'),
    ...amendmentChecks(sitting, item),
    NOMINATION_NEEDS_TWO: raisedIf(nomination.NOMINATION_NEEDS_TWO),
    NOMINATION_NOT_NOTED: raisedIf(nomination.NOMINATION_NOT_NOTED),
    CANDIDACY_NOT_SINGLE: raisedIf(nomination.CANDIDACY_NOT_SINGLE),
    NOBODY_ELECTED: raisedIf(nomination.NOBODY_ELECTED),
    ROUND_ELECTS: raisedIf(nomination.ROUND_ELECTS),
    POSTS_REMAIN: raisedIf(nomination.POSTS_REMAIN),
    POST_FILLED: raisedIf(nomination.POST_FILLED),
    NO_POST_FILLED: raisedIf(nomination.NO_POST_FILLED),
    ELECTION_BY_CANDIDATE: raisedIf(nomination.ELECTION_BY_CANDIDATE),
    BIRTH_DATE_UNKNOWN: raisedIf(nomination.BIRTH_DATE_UNKNOWN),
    VIDEO_ITEM_EXCLUDED: raisedIf(nomination.VIDEO_ITEM_EXCLUDED),
  };
}

export function speechChecks(
  sitting: Pick<SittingNow, 'state'>,
  item: Pick<ItemNow, 'state' | 'interventions' | 'amendments'>,
  speech: Pick<InterventionNow, 'kind'>,
): Checks<SpeechGuard> {
  // A point of order comes in over a speaker, not over another point of order.
  const order = speech.kind === 'point_of_order';
  const speaking = item.interventions.filter((one) => speechStateOf(one) === 'running');
  const voting = item.amendments.some((one) => one.state === 'voting');
  const discussed = sitting.state === 'opened' && item.state === 'under_discussion' && !voting;
  return {
    ITEM_NOT_UNDER_DISCUSSION: raisedIf(!discussed),
    ANOTHER_SPEAKING: raisedIf(speaking.some((one) => !order || one.kind === 'point_of_order')),
  };
}
