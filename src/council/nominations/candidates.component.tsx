import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { bracketed } from '../core/wording.rules.ts';
import { itemKindWords } from '../law/item-kind.messages.ts';
import { ballotLawOf, requiresBallot } from '../law/item-kind.rules.ts';
import { electionRecord } from '../model/election.rules.ts';
import { answerOf, nextRound, postNumberOf, roundOf, running } from '../model/nomination-round.rules.ts';
import type { ItemNow, SittingNow, VoteNow } from '../model/sitting.rules.ts';
import { nominationWords } from './messages.ts';

/** Votes by candidate, most first, who is elected said in words as well; empty before the close. */
export function CandidateVotes({ lang, item, vote }: { lang: Lang; item: ItemNow; vote: VoteNow }) {
  const w = inLang(nominationWords, lang);
  // Who is elected is not shown before the president has proclaimed it.
  const elected = vote.proclamation?.outcome === 'appointed' ? answerOf(item, vote)?.elected : null;
  const sorted = vote.candidates.toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0));
  return (
    <table class="table candidate-votes">
      <thead>
        <tr>
          <th scope="col">{w.candidate}</th>
          <th scope="col" class="num">
            {w.votes}
          </th>
        </tr>
      </thead>
      <tbody>
        {sorted.map((one) => (
          <tr key={one.id} data-state={one.id === elected ? 'elected' : undefined}>
            <th scope="row">
              {one.name}{' '}
              {one.id === elected && (
                <span class="elected-mark">
                  <span aria-hidden="true">✓ </span>
                  {w.elected(one.name)}
                </span>
              )}
            </th>
            <td class="num">{one.votes}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface Given {
  readonly visit: Pick<Visit, 'lang'>;
  readonly sitting: Pick<SittingNow, 'seats'>;
  readonly item: ItemNow;
}

/** The post and who stands for it now, as everybody reads them; nothing of anybody's birth. */
export function NominationCandidates({ visit, sitting, item }: Given) {
  const w = inLang(nominationWords, visit.lang);
  const { nomination } = item;
  if (!nomination) return null;
  const candidates = running(item);
  const filled = electionRecord(item)?.filled.map((one) => one.candidacy.name) ?? [];
  const seatNumber = (id: string | null) => sitting.seats.find((seat) => seat.id === id)?.number ?? null;
  return (
    <div class="candidates">
      <p>
        <strong>{postHeading(item, visit.lang)}</strong>
      </p>
      {filled.length > 0 && <p>{w.alreadyElected(filled.join(', '))}</p>}
      {candidates.length === 0 ? (
        <p>{w.noCandidate}</p>
      ) : (
        <ul aria-label={w.candidates}>
          {candidates.map((one) => {
            const seat = seatNumber(one.seatId);
            return (
              <li key={one.id}>
                {one.name}
                {seat !== null && ` (${w.seat.toLocaleLowerCase(visit.lang)} ${seat})`}
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}

/** Which round comes, and by which majority it elects. */
export function RoundRule({ visit, round, item }: Pick<Given, 'visit'> & { round: number; item: ItemNow }) {
  const w = inLang(nominationWords, visit.lang);
  const rule = majorityRule(item, round, visit.lang);
  const alone =
    !requiresBallot(item.kind) && running(item).length === 1 && round > 1 && round === nextRound(item);
  const posts = item.nomination?.posts ?? 1;
  const isToCome = item.state !== 'voted' && posts > 1;
  return (
    <p class="muted">
      {isToCome && `${w.nextPost(postNumberOf(item), posts)} `}
      {w.round(round)}
      {visit.lang === 'fr' ? '\u00a0: ' : ': '}
      {rule.charAt(0).toLocaleLowerCase(visit.lang) + rule.slice(1)} {round > 3 && w.beyondThird}{' '}
      {alone && w.lastStanding}
    </p>
  );
}

export function majorityRule(item: Pick<ItemNow, 'kind'>, round: number, lang: Lang): string {
  const rule = round < 3 ? nominationWords.ruleAbsolute : nominationWords.ruleRelative;
  return rule[lang](requiresBallot(item.kind) ? 'L2122-7 CGCT' : 'L2121-21 CGCT');
}

/** « Poste : Vice-président (3 postes) »; the item's kind stands for a post that has no name. */
export function postHeading({ kind, nomination }: Pick<ItemNow, 'kind' | 'nomination'>, lang: Lang): string {
  const w = inLang(nominationWords, lang);
  const name = nomination?.post ? w.postSaid(nomination.post) : itemKindWords[kind][lang];
  return nomination && nomination.posts > 1 ? name + w.postCount(nomination.posts) : name;
}

/** « Point 4, poste 2, 1er tour » */
export function roundTitle(item: ItemNow, vote: VoteNow, lang: Lang): string {
  const post = (item.nomination?.posts ?? 1) > 1 ? postNumberOf(item, vote) : null;
  return nominationWords.roundResult[lang](item.rank, roundOf(item, vote), post);
}

export function uncontestedNote({ nomination }: Pick<ItemNow, 'nomination'>, lang: Lang): string {
  return nominationWords[(nomination?.posts ?? 1) > 1 ? 'oneCandidateEach' : 'oneCandidate'][lang];
}

interface BallotLawProps {
  readonly lang: Lang;
  readonly sitting: Pick<SittingNow, 'profile'>;
  readonly item: Pick<ItemNow, 'kind'>;
}

/** The ballot that the item's kind calls for, with its articles. */
export function BallotLaw({ lang, sitting, item }: BallotLawProps): VNode | null {
  const law = ballotLawOf(item.kind, sitting.profile);
  if (!law) return null;
  const said = `${itemKindWords[item.kind][lang]}${lang === 'fr' ? '\u00a0: ' : ': '}${law[lang]}`;
  return <p class="muted">{`${said}${bracketed(law.article, lang)}.`}</p>;
}
