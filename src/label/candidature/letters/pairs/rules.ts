// Which letter answers which request, and which letters came twice. What is not certain becomes a question to the team.
import { isSamePerson } from '#kit/imports/person-names.ts';
import { compareOrganisationsInTown } from '#register/public.ts';
import { type Addressee, isUnsigned, type TeamLetter } from '../requests/rules.ts';
import { isSameSupporter, teamAnswer } from '../supporters/rules.ts';

interface Sender extends Addressee {
  readonly signatoryEmail?: string | null;
  readonly signatoryName?: string | null;
  readonly contactName?: string | null;
}

export interface WaitingOffer extends Addressee {
  readonly since: Date;
}

function shareAddress(a: Sender, b: Sender): boolean {
  return [a.email, a.signatoryEmail].some((email) => email && [b.email, b.signatoryEmail].includes(email));
}

function haveCloseNames(a: Sender, b: Sender): boolean {
  return compareOrganisationsInTown(a.structureName, b.structureName) !== 'different';
}

function sharePerson(a: Sender, b: Sender): boolean {
  const [one, other] = [a, b].map(({ signatoryName, contactName }) => signatoryName ?? contactName);
  return Boolean(one && other && isSamePerson(one, other));
}

/** An address or a person is only a clue, since one person may speak for two organisations. */
function mayBeSame(a: Sender, b: Sender): boolean {
  return !(a.actorSlug && b.actorSlug) && (shareAddress(a, b) || haveCloseNames(a, b) || sharePerson(a, b));
}

function shareSignatory(a: TeamLetter, b: TeamLetter): boolean {
  return (
    a.signatoryName !== null && b.signatoryName !== null && isSamePerson(a.signatoryName, b.signatoryName)
  );
}

/** Its signatory came by the public form. */
function isOffered({ isUnasked, addedBy }: TeamLetter): boolean {
  return isUnasked && !addedBy;
}

/** The letter that an offer's signatory has already signed, or else one that came from the same address. */
export function repeatedLetter(offer: Sender, requests: readonly TeamLetter[]): TeamLetter | undefined {
  const signed = requests.filter(({ state }) => state === 'signed');
  const own = signed.filter((one) => one.signatoryName !== null && sharePerson(one, offer));
  return (
    own.find((one) => isSameSupporter(one, offer)) ?? own[0] ?? signed.find((one) => shareAddress(one, offer))
  );
}

/** The requests to the sender's organisation. Its name alone does not choose between two profiles that have it. */
function ownRequests(sender: Sender, requests: readonly TeamLetter[]): TeamLetter[] {
  const same = requests.filter((one) => isSameSupporter(one, sender));
  const profiles = new Set(same.flatMap((one) => one.actorSlug ?? []));
  return profiles.size > 1
    ? same.filter((one) => teamAnswer(one, sender) ?? shareAddress(one, sender))
    : same;
}

export interface Pair {
  /** A request, or an earlier letter. */
  readonly first: TeamLetter;
  readonly letter: TeamLetter;
  /** Whether they are one organisation's, once the team has said. */
  readonly answer: boolean | undefined;
}

/** The questions, answered or not. They are the same in whatever order the requests are given. */
export function pairsOf(requests: readonly TeamLetter[]): Pair[] {
  const all = requests.toSorted(
    (a, b) => a.askedAt.getTime() - b.askedAt.getTime() || (a.invitationId < b.invitationId ? -1 : 1),
  );
  const open = all.filter(isUnsigned);
  const signed = all.filter(({ state }) => state === 'signed');
  return signed.flatMap((letter, rank) => {
    const earlier = signed.slice(0, rank);
    const same = earlier.filter((one) => isSameSupporter(one, letter));
    const twin = same.find((one) => shareSignatory(one, letter)) ?? same[0];
    const isPlaced =
      twin !== undefined ||
      Object.values(letter.sameAs ?? {}).includes(true) ||
      ownRequests(letter, open).length > 0;
    const isDoubtful = (one: TeamLetter): boolean =>
      (!isPlaced && (letter.isUnasked || one.isUnasked) && mayBeSame(one, letter)) ||
      (!twin && [one, letter].some(isOffered) && shareSignatory(one, letter));
    return [...open, ...earlier]
      .filter((one) => one === twin || teamAnswer(one, letter) !== undefined || isDoubtful(one))
      .map((first) => ({ first, letter, answer: teamAnswer(first, letter) }));
  });
}

export function isOpenQuestion({ answer }: Pair): boolean {
  return answer === undefined;
}

/** Gives a request the state of an answer that did not come by its link. */
export function withAnswers(all: readonly TeamLetter[], offers: readonly WaitingOffer[]): TeamLetter[] {
  const open = all.filter(isUnsigned);
  const changes = new Map<TeamLetter, Partial<TeamLetter>>();
  for (const offer of offers) {
    const own = ownRequests(offer, open);
    for (const request of own.length > 0 ? own : open.filter((one) => mayBeSame(one, offer)))
      changes.set(request, { state: 'offered', since: offer.since });
  }
  for (const { first, letter } of pairsOf(all).filter(isOpenQuestion))
    if (isUnsigned(first)) changes.set(first, { state: 'offered', since: letter.since });
  for (const letter of all.filter(({ state }) => state === 'signed'))
    for (const request of ownRequests(letter, open))
      changes.set(request, { state: 'answered', since: letter.since, answerId: letter.invitationId });
  return all.map((one) => ({ ...one, ...changes.get(one) }));
}

/** `first` and `second` keep that letter and withdraw the other. */
export type PairChoice = 'same' | 'different' | 'first' | 'second';

export function choicesFor({ first, letter }: Pair): PairChoice[] {
  if (isUnsigned(first)) return ['same', 'different'];
  const isCertain =
    teamAnswer(first, letter) === undefined && first.actorSlug && first.actorSlug === letter.actorSlug;
  return isCertain ? ['first', 'second', 'same'] : ['first', 'second', 'same', 'different'];
}

/** Nothing is proposed on one clue alone, nor if it would drop a pledge. `pledges` are equal texts for equal pledges, or null. */
export function proposedChoice(
  { first, letter, answer }: Pair,
  [firstPledge, secondPledge]: readonly (string | null)[],
): PairChoice | null {
  if (answer !== undefined) return answer ? 'same' : 'different';
  const isLikely =
    (shareAddress(first, letter) || sharePerson(first, letter)) && haveCloseNames(first, letter);
  if (isUnsigned(first)) return isLikely ? 'same' : null;
  if (!isLikely && !isSameSupporter(first, letter)) return null;
  if (!shareSignatory(first, letter)) return 'same';
  if (firstPledge === secondPledge) return first.addedBy && !letter.addedBy ? 'second' : 'first';
  if (firstPledge && secondPledge) return null;
  return firstPledge ? 'first' : 'second';
}

/** Of each two letters that one person probably signed for one organisation, the one that is not proposed to be kept. */
export function likelyCopies(requests: readonly TeamLetter[]): Set<string> {
  const copies = new Set<string>();
  for (const pair of pairsOf(requests)) {
    const [first, second] = [pair.first.invitationId, pair.letter.invitationId];
    if (copies.has(first) || copies.has(second)) continue;
    const pledges = [pair.first, pair.letter].map((one) => (one.hasPledge ? 'pledge' : null));
    const kept = proposedChoice(pair, pledges);
    if (kept === 'first' || kept === 'second') copies.add(kept === 'first' ? second : first);
  }
  return copies;
}
