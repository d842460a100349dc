import type { ComponentChildren } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { preciseHour } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { substituteWords } from '../members/substitutes.messages.ts';
import { itemVoices, recusalOf } from '../model/item-voices.rules.ts';
import { roundOf } from '../model/nomination-round.rules.ts';
import type { BallotNow, ItemNow, SeatNow, SittingNow, VoteNow } from '../model/sitting.rules.ts';
import { RoundRule } from '../nominations/candidates.component.tsx';
import { nominationWords } from '../nominations/messages.ts';
import { seatWords } from '../sittings/desk.messages.ts';
import type { ItemProps } from '../sittings/props.component.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import type { BallotChoice } from './ballot.rules.ts';
import { resultWords } from './messages.ts';

/** The ballot of one seat, one's own or a grantor's. */
export interface BallotProps<Choice extends string> {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly vote: VoteNow;
  /** Whose voice it is. */
  readonly seat: SeatNow;
  readonly own: boolean;
  /** What was cast before, or picked in a form that was refused. */
  readonly chosen: Choice | null;
}

/** One radio: its value, how it is drawn (`data-sense`), what its label says. */
export interface BallotLine {
  readonly value: string;
  readonly sense: string;
  readonly label: ComponentChildren;
}

interface Shell extends BallotProps<string> {
  readonly legend: string;
  /** What is read before the choices. */
  readonly before?: ComponentChildren;
  readonly lines: readonly BallotLine[];
}

function receiptId(seat: SeatNow): string {
  return `receipt-${seat.number}`;
}

/** A receipt takes the focus once its ballot is sent, and its name says what was recorded. It is no status, whose lines Orca reads out of order. */
function receiptAttributes(seat: SeatNow): Readonly<Record<string, string>> {
  const id = receiptId(seat);
  return { id, class: 'ballot-receipt', 'aria-labelledby': `${id}-what ${id}-sense` };
}

/**
 * The form of a ballot, whatever is chosen in it, as a radio group. `data-keep` tells the island that a choice being made
 * is not to be reset when the page refreshes itself because somebody else voted.
 */
export function BallotShell({ visit, sitting, vote, seat, own, chosen, legend, before, lines }: Shell) {
  const w = inLang(seatWords, visit.lang);
  const v = inLang(voiceWords, visit.lang);
  const replacing = vote.ballots.some((ballot) => ballot.seatId === seat.id);
  const id = (name: string) => (own ? `choice-${name}` : `choice-${name}-${seat.number}`);
  return (
    <form
      class="ballot"
      method="post"
      action={visit.href(`/conseil/seances/${sitting.slug}/ma-place/bulletin`)}
      id={`ballot-${vote.id}-${seat.number}`}
      data-outcome={receiptId(seat)}
      data-keep="choice"
    >
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="vote" value={vote.id} />
      <input type="hidden" name="seat" value={seat.number} />
      <fieldset>
        <legend>{own ? legend : v.onBehalf(seat)}</legend>
        {before}
        <div class="ballot-choices">
          {lines.map(({ value, sense, label }) => (
            <div key={value} class="ballot-choice" data-sense={sense}>
              <input
                type="radio"
                name="choice"
                value={value}
                id={id(value)}
                required
                checked={chosen === value}
              />
              <label for={id(value)}>{label}</label>
            </div>
          ))}
        </div>
      </fieldset>
      {vote.mode === 'secret' && (
        <div class="choice">
          <input type="checkbox" id={id('confirm')} name="confirm" value="yes" required />
          <label for={id('confirm')}>{v.confirmSecret}</label>
        </div>
      )}
      <button class="button" data-size="large" type="submit">
        {replacing ? w.voteAgain : w.vote}
        {!own && <span class="visually-hidden">{v.forSeat(seat)}</span>}
      </button>
    </form>
  );
}

/** The ballot on a text: for, against, abstention, and in secret a blank one. */
export function BallotForm(props: BallotProps<BallotChoice>) {
  const { lang } = props.visit;
  const w = inLang(seatWords, lang);
  const r = inLang(resultWords, lang);
  const v = inLang(voiceWords, lang);
  const secret = props.vote.mode === 'secret';
  const choices = [
    ['for', 'for', w.for, r.letterFor],
    ['against', 'against', w.against, r.letterAgainst],
    ['abstain', 'abstention', w.abstain, r.letterAbstain],
    ...(secret ? ([['blank', 'none', v.blank, v.letterBlank]] as const) : []),
  ] as const;
  const lines = choices.map(([value, sense, said, letter]) => ({
    value,
    sense,
    label: (
      <>
        {said}{' '}
        <span class="sense-letter" aria-hidden="true">
          {letter}
        </span>
      </>
    ),
  }));
  return <BallotShell {...props} legend={secret ? v.secretLegend : w.ballotLegend} lines={lines} />;
}

const senses = {
  for: 'for',
  against: 'against',
  abstain: 'abstention',
  candidate: 'candidate',
} as const;

/** What a ballot says: a side, or the name of a candidate. */
export function chosenName(
  lang: Lang,
  vote: Pick<VoteNow, 'candidates'>,
  { choice, candidacyId }: Pick<BallotNow, 'choice' | 'candidacyId'>,
): string {
  if (choice !== 'candidate') return seatWords[choice][lang];
  return vote.candidates.find((one) => one.id === candidacyId)?.name ?? '';
}

/** What was recorded, with its hour; replaceable until the close. */
export function BallotReceipt({
  visit,
  sitting,
  vote,
  seat,
  own,
  ballot,
}: {
  visit: Visit;
  sitting: SittingNow;
  vote: Pick<VoteNow, 'candidates'>;
  /** Whose voice it is. */
  seat: SeatNow;
  own: boolean;
  ballot: BallotNow;
}) {
  const w = inLang(seatWords, visit.lang);
  const s = inLang(substituteWords, visit.lang);
  const castBy = sitting.seats.find((one) => one.id === ballot.castBySeatId);
  // Given by whoever sat before in a seat that has a substitute: the page does not say « your vote ».
  const before = own && seat.substitute !== null && seat.since !== null && ballot.castAt < seat.since;
  const receipt = before ? s.seatReceipt : w.receipt;
  return (
    <section {...receiptAttributes(seat)} data-sense={senses[ballot.choice]}>
      <p id={`${receiptId(seat)}-what`}>
        {own
          ? receipt
          : `${voiceWords.onBehalf[visit.lang](seat)}, ${w.receipt.toLocaleLowerCase(visit.lang)}`}
      </p>
      <p class="ballot-sense" id={`${receiptId(seat)}-sense`}>
        {chosenName(visit.lang, vote, ballot)}
      </p>
      <p>
        <time datetime={ballot.castAt.toISOString()}>
          {w.recordedAt(preciseHour(ballot.castAt, visit.lang))}
        </time>{' '}
        {ballot.attempt > 1 && w.attempt(ballot.attempt)} {ballot.origin === 'simulated' && w.simulated}{' '}
        {own && castBy && voiceWords.castBy[visit.lang](castBy.number)}
        {before && !castBy && s.castBefore}
      </p>
      <form class="ballot-undo" method="get" action={visit.href(`/conseil/seances/${sitting.slug}/ma-place`)}>
        <input type="hidden" name="changer" value={seat.number} />
        <button class="button" data-kind="secondary" type="submit">
          {w.change}
          {!own && <span class="visually-hidden">{voiceWords.forSeat[visit.lang](seat)}</span>}
        </button>{' '}
        <span>{w.untilClose}</span>
      </form>
    </section>
  );
}

/** The ballot in a nomination: one candidate, by the id of the candidacy, or none. */
export function CandidateBallot({ item, ...props }: BallotProps<string> & { readonly item: ItemNow }) {
  const { visit, vote } = props;
  const n = inLang(nominationWords, visit.lang);
  const secret = vote.mode === 'secret';
  // As plain as the others: greyed, it would look like a choice that is not open.
  const none = secret
    ? { value: 'blank', sense: 'candidate', label: n.noName }
    : { value: 'abstain', sense: 'candidate', label: seatWords.abstain[visit.lang] };
  const named = vote.candidates.map((one) => ({ value: one.id, sense: 'candidate', label: one.name }));
  return (
    <BallotShell
      {...props}
      legend={secret ? voiceWords.secretLegend[visit.lang] : n.publicLegend}
      before={
        <>
          {item.nomination?.post && <p>{n.postSaid(item.nomination.post)}</p>}
          <RoundRule visit={visit} item={item} round={roundOf(item, vote)} />
        </>
      }
      lines={[...named, none]}
    />
  );
}

/** What was picked in a ballot that was refused, and for whose seat. */
export interface PickedBallot {
  readonly seat: number;
  readonly choice: BallotChoice;
  /** Whom a choice `candidate` names. */
  readonly candidacyId: string | null;
}

interface OwnBallotsProps extends ItemProps {
  readonly vote: VoteNow;
  readonly seat: SeatNow;
  readonly changing: number | null;
  readonly picked: PickedBallot | null;
}

/** The ballots that one member may cast now: their own, and that of the colleague whose proxy they hold. */
export function OwnBallots(props: OwnBallotsProps) {
  const { visit, sitting, item, vote, seat } = props;
  const w = inLang(seatWords, visit.lang);
  const v = inLang(voiceWords, visit.lang);
  if (vote.mode === 'ordinary') return <p>{v.byHand}</p>;
  if (seat.presence === 'absent') return <p>{w.presentFirst}</p>;
  const recusal = recusalOf(item, seat.id, seat.sits);
  if (recusal) return <p>{recusal === 'accounts_withdrawal' ? v.withdrawnHere : v.recusedHere}</p>;
  const grantors = itemVoices(sitting, item)
    .represented.filter((proxy) => proxy.holderId === seat.id)
    .map((proxy) => proxy.grantorId);
  const voices = [seat, ...sitting.seats.filter((one) => grantors.includes(one.id))];
  // A choice refused because the seat was no seat of theirs stays picked on their own ballot: nothing typed is lost.
  const known = voices.some((voice) => voice.number === props.picked?.seat);
  const picked = props.picked && !known ? { ...props.picked, seat: seat.number } : props.picked;
  return (
    <>
      {voices.map((voice) => (
        <OneBallot key={voice.id} {...props} picked={picked} voice={voice} />
      ))}
    </>
  );
}

function OneBallot(props: OwnBallotsProps & { voice: SeatNow }) {
  const { visit, sitting, item, vote, seat, voice, changing, picked } = props;
  const w = inLang(seatWords, visit.lang);
  const own = voice.id === seat.id;
  if (vote.mode === 'secret' && vote.secretVoters.some((one) => one.seatId === voice.id))
    return <InTheBox visit={visit} voice={voice} own={own} />;
  const ballot = vote.ballots.find((one) => one.seatId === voice.id) ?? null;
  const again = picked?.seat === voice.number ? picked : null;
  const shown = again ?? ballot;
  if (ballot && again === null && changing !== voice.number)
    return (
      <BallotReceipt visit={visit} sitting={sitting} vote={vote} seat={voice} own={own} ballot={ballot} />
    );
  return (
    <>
      {item.nomination ? (
        <CandidateBallot
          visit={visit}
          sitting={sitting}
          item={item}
          vote={vote}
          seat={voice}
          own={own}
          chosen={shown?.candidacyId ?? shown?.choice ?? null}
        />
      ) : (
        <BallotForm
          visit={visit}
          sitting={sitting}
          vote={vote}
          seat={voice}
          own={own}
          chosen={shown?.choice ?? null}
        />
      )}
      {ballot && (
        <p>
          <a href={visit.href(visit.path)}>{w.keep}</a>
        </p>
      )}
    </>
  );
}

/** The receipt of a secret ballot: that it was put in the box, and nothing more. */
function InTheBox({ visit, voice, own }: { visit: Visit; voice: SeatNow; own: boolean }) {
  const v = inLang(voiceWords, visit.lang);
  return (
    <section {...receiptAttributes(voice)} data-sense="none">
      {!own && <p id={`${receiptId(voice)}-what`}>{v.onBehalf(voice)}</p>}
      <p class="ballot-sense" id={`${receiptId(voice)}-sense`}>
        {v.inTheBox}
      </p>
      <p>{v.inTheBoxHint}</p>
    </section>
  );
}
