import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { RowBar } from '#kit/ui/record/parts-bar.tsx';
import { type Outcome, outcomeOf } from '../law/outcome.rules.ts';
import { RuleSaid } from '../law/rule.component.tsx';
import { councilWords } from '../model/messages.ts';
import { nameOfSeat, namesOf } from '../model/seat-names.rules.ts';
import {
  type Counted,
  type SittingNow,
  seatOf,
  type VoteCount,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { outcomeBy, type SeatSense, type SeatVote, seatVotes, tallyOf } from '../model/vote-count.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { itemName } from '../sittings/item.component.tsx';
import type { SittingProps } from '../sittings/props.component.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { Hemicycle } from './hemicycle.component.tsx';
import { groupVotes } from './hemicycle.rules.ts';
import { resultWords } from './messages.ts';
import { prose } from './prose.rules.ts';
import { rollCallWords } from './roll-call.messages.ts';
import { namedPositions } from './roll-call.rules.ts';
import { type CountedVote, RoundResult } from './round-result.component.tsx';

/** What the hemicycle shows, by group, as a table. */
export function GroupVotesTable({
  lang,
  sitting,
  votes,
  id,
  voteId,
  on = 'page',
}: {
  lang: Lang;
  sitting: SittingNow;
  votes: readonly SeatVote[];
  id: string;
  /** Of the vote's heading, which tells this table from the page's others. */
  voteId?: string | undefined;
  /** On the hall screen: the three senses only, and the title for those who listen. */
  on?: 'page' | 'hall';
}) {
  const w = inLang(resultWords, lang);
  const senses = [
    ['for', w.for],
    ['against', w.against],
    ['abstain', w.abstainShort],
    ['silent', w.silent],
    ['absent', w.absent],
  ] as const;
  const columns = on === 'hall' ? senses.slice(0, 3) : senses;
  return (
    <section class="table-scroll" aria-labelledby={voteId ? `${id} ${voteId}` : id} tabindex={0}>
      <table class="table" data-density={on === 'hall' ? undefined : 'dense'}>
        <caption id={id} class={on === 'hall' ? 'visually-hidden' : undefined}>
          {w.byGroup}
        </caption>
        <thead>
          <tr>
            <th scope="col">{councilWords.group[lang]}</th>
            {columns.map(([sense, label]) => (
              <th key={sense} scope="col" class="num">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {groupVotes(sitting, votes).map((group) => (
            <tr key={group.groupId}>
              <th scope="row" class="nowrap">
                {group.name}
                {on === 'page' && (
                  <RowBar
                    parts={[
                      { value: group.for, tone: 'for' },
                      { value: group.against, tone: 'against' },
                      { value: group.abstain, tone: 'abstention' },
                      { value: group.silent + group.absent, tone: 'rest' },
                    ]}
                  />
                )}
              </th>
              {columns.map(([sense]) => (
                <td key={sense} class="num">
                  {group[sense]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** The three large numbers, each with its shape and letter. */
export function VoteCounts({ lang, counted }: { lang: Lang; counted: Counted }) {
  const w = inLang(resultWords, lang);
  return (
    <ul class="counts">
      <Count sense="for" number={counted.for} letter={w.letterFor} label={w.for} />
      <Count sense="against" number={counted.against} letter={w.letterAgainst} label={w.against} />
      <Count
        sense="abstention"
        number={counted.abstain}
        letter={w.letterAbstain}
        label={w.abstain(counted.abstain)}
      />
    </ul>
  );
}

function Count({
  sense,
  number,
  letter,
  label,
}: {
  sense: string;
  number: number;
  letter: string;
  label: string;
}) {
  return (
    <li class="count" data-sense={sense}>
      <span class="count-number">{number}</span>{' '}
      <span class="sense-letter" aria-hidden="true">
        {letter}
      </span>{' '}
      <span class="count-label">{label}</span>
    </li>
  );
}

/** What the letters of the hemicycle mean. */
export function SeatKey({ lang }: { lang: Lang }) {
  const w = inLang(resultWords, lang);
  const entries = [
    ['for', w.letterFor, w.for],
    ['against', w.letterAgainst, w.against],
    ['abstention', w.letterAbstain, w.abstain(1)],
    ['none', w.letterNone, w.silent],
  ] as const;
  return (
    <ul class="seat-key">
      {entries.map(([sense, letter, label]) => (
        <li key={sense} data-sense={sense}>
          <span class="sense-letter" aria-hidden="true">
            {letter}
          </span>{' '}
          {label}
        </li>
      ))}
    </ul>
  );
}

/** A counted ballot: the verdict once proclaimed (or proposed, on the chair's desk), the numbers, the hall, each vote. */
export function VoteResult(props: CountedVote) {
  const { visit, sitting, item, vote, count, proposal } = props;
  if (item.nomination) return <RoundResult {...props} />;
  const { lang } = visit;
  const w = inLang(resultWords, lang);
  const tally = tallyOf(item, vote.mode, count);
  const by = outcomeBy(sitting, vote);
  const outcome = outcomeOf(tally, by);
  const { proclamation } = vote;
  const id = `result-${item.rank}-${vote.number}`;
  const votes = seatVotes(sitting, vote, count);
  const state = proclamation ? (proclamation.outcome === 'adopted' ? 'adopted' : 'rejected') : 'proposed';
  const d = inLang(debateWords, lang);
  const done = item.amends ? d.proclaimed(itemName(item, lang)) : w.proclaimed(item.rank);
  const closed = item.amends ? d.counted(itemName(item, lang)) : w.counted(item.rank);
  const title = proclamation ? done : (proposal?.title ?? closed);
  const verdict = proclamation?.prose[lang] ?? (proposal ? prose(tally, by)[lang] : null);
  const toCheck = !proclamation && proposal ? '' : undefined;
  return (
    <section class="result" data-state={state} aria-labelledby={id}>
      <h3 id={id} data-announce={toCheck}>
        {title}
      </h3>
      <p class="result-verdict" data-announce={toCheck}>
        {verdict === null ? w.awaiting : w.verdict(verdict)}
      </p>
      {!proclamation && proposal && <p>{proposal.note}</p>}
      <div data-announce={toCheck}>
        <VoteCounts lang={lang} counted={count.counted} />
      </div>
      <CountFacts visit={visit} sitting={sitting} count={count} vote={vote} outcome={outcome} />
      {vote.deliberationSlug && (
        <p>
          <a href={visit.href(`/conseil/deliberations/${vote.deliberationSlug}`)}>{w.deliberation}</a>
        </p>
      )}
      {vote.mode === 'public' && (
        <PublicBallot
          visit={visit}
          sitting={sitting}
          votes={votes}
          id={`groups-${item.rank}-${vote.number}`}
          voteId={id}
        />
      )}
    </section>
  );
}

interface BallotProps extends SittingProps {
  readonly votes: readonly SeatVote[];
  /** Of the table by group. */
  readonly id: string;
  readonly voteId?: string;
}

/** A public ballot in the hall, by group and by name. */
export function PublicBallot({ visit, sitting, votes, id, voteId }: BallotProps): VNode {
  const { lang } = visit;
  const mine = seatOf(sitting, visit.viewer.personId)?.id ?? null;
  return (
    <>
      <div class="columns">
        <div class="stack" data-gap="small">
          <Hemicycle lang={lang} sitting={sitting} votes={votes} mine={mine} />
          <SeatKey lang={lang} />
        </div>
        <GroupVotesTable lang={lang} sitting={sitting} votes={votes} id={id} voteId={voteId} />
      </div>
      <Names sitting={sitting} visit={visit} votes={votes} />
    </>
  );
}

function CountFacts({
  visit,
  sitting,
  count,
  vote,
  outcome,
}: {
  visit: Visit;
  sitting: SittingNow;
  count: VoteCount;
  vote: VoteNow;
  outcome: Outcome;
}) {
  const w = inLang(resultWords, visit.lang);
  const v = inLang(voiceWords, visit.lang);
  const { counted } = count;
  const recused = count.recusedSeatIds.length;
  const silent = counted.notTakingPart - recused;
  const simulated = vote.ballots.filter((ballot) => ballot.origin === 'simulated').length;
  return (
    <>
      <dl class="facts">
        <Fact term={w.present}>{count.present}</Fact>
        {count.represented > 0 && (
          <Fact term={v.represented}>
            {count.represented} <RepresentedSeats visit={visit} sitting={sitting} count={count} />
          </Fact>
        )}
        {vote.mode === 'secret' && (
          <>
            <Fact term={v.blanks}>{counted.blank}</Fact>
            <Fact term={v.nulls}>{counted.null}</Fact>
          </>
        )}
        {namedPositions(vote).map(({ position, seatIds }) => (
          <Fact key={position} term={rollCallWords[position][visit.lang]}>
            {seatIds.map((id) => nameOfSeat(sitting, id, visit.lang)).join(', ')}
          </Fact>
        ))}
        <Fact term={w.cast}>{outcome.votesCast}</Fact>
        <Fact term={w.majority}>{outcome.majority ?? w.noMajority}</Fact>
      </dl>
      <p>
        <small>
          <RuleSaid visit={visit} rule={sitting.rules.majority} />{' '}
          {/^(casting_vote|tie_no_casting_vote)$/.test(outcome.reason) && (
            <RuleSaid visit={visit} rule={sitting.rules.castingVote} />
          )}{' '}
          {counted.deemedAbstaining > 0 && w.deemedNote(counted.deemedAbstaining)}{' '}
          {silent > 0 && w.silentNote(silent)} {recused > 0 && v.recusedNote(recused)}{' '}
          {vote.mode === 'secret' && v.secretNote}
          {vote.mode === 'ordinary' && v.ordinaryNote} {simulated > 0 && w.simulatedNote(simulated)}
          {vote.ballots.some((ballot) => ballot.origin === 'clerk') && rollCallWords.note[visit.lang]}
        </small>
      </p>
    </>
  );
}

/** Who spoke for whom: the minutes name both. */
function RepresentedSeats({ visit, sitting, count }: SittingProps & { count: VoteCount }) {
  const v = inLang(voiceWords, visit.lang);
  const seatOf = (id: string) => sitting.seats.find((seat) => seat.id === id) ?? { number: 0 };
  const pairs = count.representedSeats.map((one) => v.representedBy(seatOf(one.grantor), seatOf(one.holder)));
  return <small>({pairs.join(', ')})</small>;
}

/** The public ballot seat by seat: L2121-21 CGCT wants the names and how each voted. */
function Names({ visit, sitting, votes }: { visit: Visit; sitting: SittingNow; votes: readonly SeatVote[] }) {
  const w = inLang(resultWords, visit.lang);
  const lines: readonly (readonly [SeatSense, string])[] = [
    ['for', w.for],
    ['against', w.against],
    ['abstain', w.abstain(2)],
    ['deemed_abstaining', w.deemed],
    ['silent', w.silent],
    ['recused', w.recused],
    ['absent', w.absent],
  ];
  return (
    <details>
      <summary>{w.names}</summary>
      <dl class="facts">
        {lines.map(([sense, label]) => {
          const numbers = votes.filter((vote) => vote.sense === sense).map((vote) => vote.number);
          return (
            <Fact key={sense} term={label}>
              {numbers.length === 0 ? w.noSeat : (namesOf(sitting, numbers) ?? w.seats(numbers))}
            </Fact>
          );
        })}
      </dl>
    </details>
  );
}
