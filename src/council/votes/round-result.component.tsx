import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { roundCounts, roundLines } from '../model/election.rules.ts';
import { answerOf, roundOf } from '../model/nomination-round.rules.ts';
import { namesOf } from '../model/seat-names.rules.ts';
import {
  type ItemNow,
  lastVote,
  type SittingNow,
  type VoteCount,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { BallotLaw, CandidateVotes, majorityRule, roundTitle } from '../nominations/candidates.component.tsx';
import { nominationWords } from '../nominations/messages.ts';
import { proposedRound } from '../nominations/proclamation.rules.ts';
import type { ItemProps } from '../sittings/props.component.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { resultWords } from './messages.ts';

export interface CountedVote extends ItemProps {
  readonly vote: VoteNow;
  readonly count: VoteCount;
  /** The wording shown before it is proclaimed: on the chair's desk only. */
  readonly proposal?: { readonly title: string; readonly note: string };
}

/** A counted round: the verdict once proclaimed (or proposed, on the chair's desk), votes by candidate, the majority. */
export function RoundResult({ visit, sitting, item, vote, count, proposal }: CountedVote) {
  const { lang } = visit;
  const r = inLang(resultWords, lang);
  const w = inLang(nominationWords, lang);
  const { proclamation } = vote;
  const said = proclamation?.prose ?? (proposal ? proposedRound(item, vote)?.prose : null);
  const state = proclamation ? (proclamation.outcome === 'appointed' ? 'adopted' : 'rejected') : 'proposed';
  const id = `round-${item.rank}-${vote.number}`;
  const title = roundTitle(item, vote, lang);
  return (
    <section class="result" data-state={state} aria-labelledby={id}>
      <h3 id={id}>{!proclamation && proposal && said ? w.proposed(title, proposal.title) : title}</h3>
      {said ? (
        <p class="result-verdict" data-announce={proclamation ? undefined : ''}>
          {r.verdict(said[lang])}
        </p>
      ) : (
        <TieOrWait visit={visit} item={item} vote={vote} />
      )}
      {!proclamation && proposal && said && <p>{proposal.note}</p>}
      <CandidateVotes lang={lang} item={item} vote={vote} />
      <RoundFacts visit={visit} item={item} vote={vote} count={count} />
      {vote.deliberationSlug && (
        <p>
          <a href={visit.href(`/conseil/deliberations/${vote.deliberationSlug}`)}>{w.readDeliberation}</a>
        </p>
      )}
      {vote.mode === 'public' && <Names visit={visit} sitting={sitting} vote={vote} count={count} />}
    </section>
  );
}

/** A tie that waits for dates of birth says whose; else the president is about to proclaim. */
export function TieOrWait({ visit, item, vote }: Pick<CountedVote, 'visit' | 'item' | 'vote'>) {
  const r = inLang(resultWords, visit.lang);
  const w = inLang(nominationWords, visit.lang);
  const answer = answerOf(item, vote);
  if (answer?.reason !== 'birth_unknown') return <p class="result-verdict">{r.awaiting}</p>;
  const names = vote.candidates.filter((one) => answer.ask.includes(one.id)).map((one) => one.name);
  return (
    <p role="status">
      <strong>{w.tieAsks(names.join(', '))}</strong> {w.whereBirths}
    </p>
  );
}

function RoundFacts({ visit, item, vote, count }: Pick<CountedVote, 'visit' | 'item' | 'vote' | 'count'>) {
  const w = inLang(nominationWords, visit.lang);
  const r = inLang(resultWords, visit.lang);
  const v = inLang(voiceWords, visit.lang);
  const round = roundOf(item, vote);
  const { counted } = count;
  const counts = roundCounts(item, vote);
  const simulated = vote.ballots.filter((one) => one.origin === 'simulated').length;
  return (
    <>
      <dl class="facts">
        {(counts ? roundLines(counts) : []).map(({ label, value }) => (
          <Fact key={label.fr} term={label[visit.lang]}>
            {value ?? w.noCast}
          </Fact>
        ))}
      </dl>
      <p>
        <small>
          {majorityRule(item, round, visit.lang)} {round > 3 && w.beyondThird}{' '}
          {counted.deemedAbstaining > 0 && r.deemedNote(counted.deemedAbstaining)}{' '}
          {vote.mode === 'secret' && v.secretNote} {simulated > 0 && r.simulatedNote(simulated)}
        </small>
      </p>
    </>
  );
}

/** The public ballot seat by seat: L2121-21 CGCT wants the names and how each voted. */
function Names({ visit, sitting, vote, count }: Pick<CountedVote, 'visit' | 'sitting' | 'vote' | 'count'>) {
  const w = inLang(nominationWords, visit.lang);
  const r = inLang(resultWords, visit.lang);
  const number = new Map(sitting.seats.map((seat) => [seat.id, seat.number]));
  const seats = (ids: readonly string[]) => ids.map((id) => number.get(id) ?? 0).toSorted((a, b) => a - b);
  const by = (id: string | null) =>
    vote.ballots.filter((one) => one.candidacyId === id).map((one) => one.seatId);
  const lines: readonly (readonly [string, readonly number[]])[] = [
    ...vote.candidates.map((one) => [one.name, seats(by(one.id))] as const),
    [w.abstentions, seats(by(null))],
    [r.deemed, seats(count.leftSeatIds)],
    [r.silent, seats(count.silentSeatIds)],
    [r.recused, seats(count.recusedSeatIds)],
  ];
  return (
    <details>
      <summary>{w.who}</summary>
      <dl class="facts">
        {lines.map(([label, numbers]) => (
          <Fact key={label} term={label}>
            {numbers.length === 0 ? w.nobody : (namesOf(sitting, numbers) ?? r.seats(numbers))}
          </Fact>
        ))}
      </dl>
    </details>
  );
}

interface NominationEndedProps {
  readonly visit: Visit;
  readonly item: ItemNow;
}

/** The rounds proclaimed before the last ballot, the latest first. */
export function EarlierRounds({ visit, sitting, item }: NominationEndedProps & { sitting: SittingNow }) {
  const w = inLang(nominationWords, visit.lang);
  const last = lastVote(item);
  const earlier = item.votes
    .filter((vote) => vote.proclamation !== null && vote.id !== last?.id)
    .toReversed();
  if (earlier.length === 0) return null;
  return (
    <details>
      <summary>{w.earlier}</summary>
      <div class="stack">
        {earlier.map(
          (vote) =>
            vote.count && (
              <RoundResult
                key={vote.id}
                visit={visit}
                sitting={sitting}
                item={item}
                vote={vote}
                count={vote.count}
              />
            ),
        )}
      </div>
    </details>
  );
}

/** Every proclaimed round of an item, in order, for the page of its deliberation. */
export function ElectionRounds({ visit, sitting, item }: ItemProps): VNode | null {
  const rounds = item.nomination ? item.votes.filter((vote) => vote.proclamation !== null) : [];
  if (rounds.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="rounds">
      <h2 id="rounds">{nominationWords.rounds[visit.lang]}</h2>
      <BallotLaw lang={visit.lang} sitting={sitting} item={item} />
      {rounds.map(
        (vote) =>
          vote.count && (
            <RoundResult
              key={vote.id}
              visit={visit}
              sitting={sitting}
              item={item}
              vote={{ ...vote, deliberationSlug: null }}
              count={vote.count}
            />
          ),
      )}
    </section>
  );
}
