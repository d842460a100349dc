import { inLang } from '#kit/base/i18n.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { QuorumFoundLine } from '../attendance/quorum.component.tsx';
import { CancelLink } from '../convocations/cancellation.component.tsx';
import { ConvocationConduct } from '../convocations/convocation.component.tsx';
import { capitalised } from '../core/wording.rules.ts';
import { ClosedSessionDesk } from '../debate/closed-session.component.tsx';
import { GroupsTime } from '../debate/group-times.component.tsx';
import { Speakers } from '../debate/speakers.component.tsx';
import { openBallotModes } from '../law/ballot-mode.rules.ts';
import { decidesNothing } from '../law/item-kind.rules.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { councilWords } from '../model/messages.ts';
import { quorumRequiredToSit } from '../model/quorum-required.rules.ts';
import {
  currentItem,
  type ItemNow,
  lastVote,
  type SittingNow,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { type SittingEvent, sittingIsOver, sittingStates } from '../model/sitting-state.rules.ts';
import { expectedBallots, votedSeatIds } from '../model/vote-count.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { ActButton, fromDesk } from '../sittings/act-button.component.tsx';
import { itemChecks, quorumCountNow } from '../sittings/checks.rules.ts';
import { roleIn } from '../sittings/conduct.rules.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { itemHeading } from '../sittings/item.component.tsx';
import type { ItemProps } from '../sittings/props.component.ts';
import { quorumAlarm } from '../sittings/quorum-alarm.rules.ts';
import { sittingSteps } from '../sittings/steps.rules.ts';
import { BroadcastDesk } from '../video/broadcast.component.tsx';
import { CallVote } from '../votes/call.component.tsx';
import { resultWords } from '../votes/messages.ts';
import { Derived, OrdinaryCountForm } from '../votes/ordinary-count.component.tsx';
import { VoteResult } from '../votes/result.component.tsx';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import { Agenda, BallotActs, ItemActs } from './agenda.component.tsx';
import { AmendmentsDesk } from './amendments.component.tsx';
import { NominationDiscussed } from './nomination.component.tsx';

/** In a rehearsal: how the seats left vote, candidate by candidate. */
export function RoundSimulation({ visit, sitting, item, vote }: ItemProps & { vote: VoteNow }) {
  const d = inLang(deskWords, visit.lang);
  const w = inLang(nominationWords, visit.lang);
  return (
    <section class="panel">
      <h2 class="panel-title">{d.simulateTitle}</h2>
      <form
        class="form"
        method="post"
        action={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/simulation-tour`)}
      >
        <IdempotencyKey visit={visit} />
        <p>{w.simulateHint}</p>
        {vote.candidates.map((one) => (
          <div class="field" data-width="short" key={one.id}>
            <label for={`simulated-${one.id}`}>{one.name}</label>
            <input
              id={`simulated-${one.id}`}
              name={`votes-${one.id}`}
              type="text"
              inputmode="numeric"
              value="0"
            />
          </div>
        ))}
        <button class="button" data-kind="secondary" type="submit">
          {d.simulate}
        </button>
      </form>
    </section>
  );
}

/** The ballot seen from a desk: how many came, never how they went; then the result to proclaim. */
export function BallotPanel({ visit, sitting, item }: ItemProps) {
  const d = inLang(deskWords, visit.lang);
  const vote = lastVote(item);
  if (!vote) return null;
  if (vote.count) {
    const proposal = { title: d.proposed, note: sitting.personalVotes ? d.recountNote : d.proposedNote };
    return (
      <section class="panel stack" data-wide="yes" data-state="live">
        <h2 class="panel-title">{d.votePanel}</h2>
        <ItemActs
          visit={visit}
          sitting={sitting}
          item={item}
          only={[verdictEvent(sitting, item), 'annul_vote']}
        />
        <VoteResult
          visit={visit}
          sitting={sitting}
          item={item}
          vote={vote}
          count={vote.count}
          proposal={proposal}
        />
      </section>
    );
  }
  const missing = expectedBallots(sitting, item, vote) - votedSeatIds(vote).size;
  return (
    <>
      <section class="panel" data-state="live">
        <h2 class="panel-title">{itemHeading(item, visit.lang)}</h2>
        <p>
          <span class="badge" data-tone="info">
            {openBallotModes[vote.mode][visit.lang]}
          </span>
        </p>
        <BallotProgress visit={visit} sitting={sitting} item={item} vote={vote} />
        <BallotActs visit={visit} sitting={sitting} item={item} />
        <ItemActs visit={visit} sitting={sitting} item={item} only={['annul_vote']} />
      </section>
      {sitting.standing === 'rehearsal' &&
        vote.mode !== 'ordinary' &&
        missing > 0 &&
        (item.nomination ? (
          <RoundSimulation visit={visit} sitting={sitting} item={item} vote={vote} />
        ) : (
          <Simulation visit={visit} sitting={sitting} item={item} />
        ))}
    </>
  );
}

/** A round that elects nobody, or leaves posts to fill, is proclaimed as such; anything else is a result. */
function verdictEvent(sitting: SittingNow, item: ItemNow): 'proclaim' | 'proclaim_round' {
  const { NOBODY_ELECTED, POSTS_REMAIN } = itemChecks(sitting, item);
  return NOBODY_ELECTED === 'raised' || POSTS_REMAIN === 'raised' ? 'proclaim_round' : 'proclaim';
}

/** How many ballots came, or the form of the clerk who counts hands. */
function BallotProgress({ visit, sitting, item, vote }: ItemProps & { vote: VoteNow }) {
  const w = inLang(councilWords, visit.lang);
  const d = inLang(deskWords, visit.lang);
  if (vote.mode === 'ordinary')
    return (
      <>
        <Derived visit={visit} sitting={sitting} item={item} vote={vote} at="desk" />
        <OrdinaryCountForm visit={visit} sitting={sitting} item={item} vote={vote} />
      </>
    );
  const expected = expectedBallots(sitting, item, vote);
  const received = votedSeatIds(vote).size;
  return (
    <>
      <p role="status">
        <strong>{w.received(received, expected)}</strong>
      </p>
      <p>{w.noPartial}</p>
      {expected > received && <p>{d.missingBallots(expected - received)}</p>}
    </>
  );
}

function Simulation({ visit, sitting, item }: ItemProps) {
  const d = inLang(deskWords, visit.lang);
  return (
    <section class="panel">
      <h2 class="panel-title">{d.simulateTitle}</h2>
      <form
        class="form"
        method="post"
        action={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/simulation`)}
      >
        <IdempotencyKey visit={visit} />
        <p>{d.simulateHint}</p>
        <div class="row">
          <div class="field" data-width="short">
            <label for="simulated-against">{d.howManyAgainst}</label>
            <input id="simulated-against" name="against" type="text" inputmode="numeric" value="0" />
          </div>
          <div class="field" data-width="short">
            <label for="simulated-abstain">{d.howManyAbstain}</label>
            <input id="simulated-abstain" name="abstain" type="text" inputmode="numeric" value="2" />
          </div>
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {d.simulate}
        </button>
      </form>
    </section>
  );
}

interface ConductProps {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  /** The clerk's form for a whole vote is on the page: the other ways to vote are folded. */
  readonly hasVoteForm?: boolean;
  /** Shows the buttons of the next item only, once it can be opened. */
  readonly foldsAgenda?: boolean;
}

const sittingNouns: Readonly<Record<SittingEvent, string>> = {
  convene: 'convocation',
  open: 'ouverture',
  suspend: 'suspension',
  resume: 'reprise',
  close: 'levee',
  record_lack_of_quorum: 'defaut-de-quorum',
  cancel: 'annulation',
};

/** Everything that runs a sitting: the sitting, the item under discussion, who speaks, the ballot, the agenda. */
export function Conduct({ visit: request, sitting, hasVoteForm = false, foldsAgenda = false }: ConductProps) {
  const visit = fromDesk(request);
  const w = inLang(deskWords, visit.lang);
  const item = currentItem(sitting);
  return (
    <>
      <QuorumWarning visit={visit} sitting={sitting} />
      <ConvocationConduct visit={visit} sitting={sitting} />
      <BroadcastDesk visit={visit} sitting={sitting} />
      <div class="chair">
        {item?.state === 'under_discussion' ? (
          <>
            <div class="stack">
              <ItemPanel visit={visit} sitting={sitting} item={item} hasVoteForm={hasVoteForm} />
              <SittingPanel visit={visit} sitting={sitting} />
            </div>
            <Speakers visit={visit} sitting={sitting} item={item} />
            <GroupsTime visit={visit} sitting={sitting} item={item} desk="desk" />
          </>
        ) : (
          <>
            {item && <BallotPanel visit={visit} sitting={sitting} item={item} />}
            <SittingPanel visit={visit} sitting={sitting} />
          </>
        )}
        <section class="panel" data-wide="yes">
          <h2 class="panel-title">{councilWords.agenda[visit.lang]}</h2>
          {!item && !hasVoteForm && sitting.state === 'opened' && <p>{w.noItem}</p>}
          <Agenda
            visit={visit}
            items={sitting.items}
            acts={(one) =>
              sitting.state !== 'cancelled' &&
              one.state === 'scheduled' && (
                <ScheduledActs visit={visit} sitting={sitting} item={one} foldsAgenda={foldsAgenda} />
              )
            }
          />
        </section>
      </div>
    </>
  );
}

function ScheduledActs({ visit, sitting, item, foldsAgenda }: ConductProps & { item: ItemNow }) {
  const next = currentItem(sitting) ?? sitting.items.find((one) => one.state === 'scheduled');
  const isNext = sitting.state === 'opened' && next?.id === item.id;
  const acts = (
    <>
      <ItemActs visit={visit} sitting={sitting} item={item} />
      <AmendmentsDesk visit={visit} sitting={sitting} item={item} />
    </>
  );
  return (
    <>
      <QuorumFoundLine lang={visit.lang} sitting={sitting} item={item} />
      {foldsAgenda && !isNext ? (
        <details open={item.amendments.length > 0}>
          <summary>{deskWords.itemActions[visit.lang](item.rank)}</summary>
          {acts}
        </details>
      ) : (
        acts
      )}
    </>
  );
}

function ItemPanel({ visit, sitting, item, hasVoteForm }: ConductProps & { item: ItemNow }) {
  const w = inLang(councilWords, visit.lang);
  return (
    <section class="panel" data-state="live">
      <h2 class="panel-title">{itemHeading(item, visit.lang)}</h2>
      {item.rapporteur && <p>{w.rapporteur(item.rapporteur)}</p>}
      <QuorumFoundLine lang={visit.lang} sitting={sitting} item={item} />
      {item.nomination ? (
        <NominationDiscussed visit={visit} sitting={sitting} item={item} />
      ) : decidesNothing(item.kind) ? (
        <p>{resultWords.noDecision[visit.lang]}</p>
      ) : hasVoteForm ? (
        <details>
          <summary>{rollCallWords.otherWays[visit.lang]}</summary>
          <CallVote visit={visit} sitting={sitting} item={item} />
        </details>
      ) : (
        <CallVote visit={visit} sitting={sitting} item={item} />
      )}
      <ItemActs visit={visit} sitting={sitting} item={item} />
      <AmendmentsDesk visit={visit} sitting={sitting} item={item} />
    </section>
  );
}

function SittingPanel({ visit, sitting }: ConductProps) {
  if (sittingIsOver(sitting.state)) return null;
  const offered = sittingSteps(sitting, roleIn(sitting, visit.viewer), visit.ctx.now());
  // Cancelling wants a reason: it has a page of its own.
  const steps = offered.filter((step) => step.event !== 'cancel');
  const label = (event: SittingEvent) => {
    const said = sittingStates.events[event][visit.lang];
    return capitalised(said);
  };
  return (
    <section class="panel">
      <h2 class="panel-title">{deskWords.sittingPanel[visit.lang]}</h2>
      <div class="row">
        {steps.map((step) => (
          <ActButton
            key={step.event}
            visit={visit}
            action={`/conseil/seances/${sitting.slug}/${sittingNouns[step.event]}`}
            label={label(step.event)}
            kind={step.event === 'open' || step.event === 'resume' ? undefined : 'secondary'}
            refusals={step.refusals}
          />
        ))}
      </div>
      <ClosedSessionDesk visit={visit} sitting={sitting} />
      <CancelLink visit={visit} sitting={sitting} />
    </section>
  );
}

/** Said before an item opens, when the quorum is missing or hangs on a few members. */
function QuorumWarning({ visit, sitting }: ConductProps) {
  const w = inLang(deskWords, visit.lang);
  if (sittingIsOver(sitting.state) || sitting.state === 'drafted') return null;
  if (quorumRequiredToSit(sitting) === 'no') return null;
  const count = quorumCountNow(sitting);
  const alarm = quorumAlarm(count, sitting.rules.fragileMargin.value);
  if (alarm === 'comfortable') return null;
  const margin = count.present - quorumOf(count).required;
  return (
    <Notice
      kind="warning"
      role="status"
      text={alarm === 'fragile' ? w.fragile(margin) : w.missing(-margin)}
    />
  );
}
