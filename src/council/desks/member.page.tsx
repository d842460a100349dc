import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { ReadPapersLink } from '../agenda/papers.component.tsx';
import { declareInterest, interestIn } from '../attendance/interests.actions.ts';
import { OtherSits, OwnPresence } from '../attendance/own-presence.component.tsx';
import { notePresence } from '../attendance/presence.actions.ts';
import { endProxy, giveProxy } from '../attendance/proxies.actions.ts';
import { CancelledNotice } from '../convocations/cancellation.component.tsx';
import { OwnFloor } from '../debate/speakers.component.tsx';
import { substituteWords } from '../members/substitutes.messages.ts';
import { councilWords } from '../model/messages.ts';
import { isUncontested, nextRound, running } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  type ItemNow,
  lastVote,
  type SeatNow,
  type SittingNow,
  seatOf,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { sittingStates } from '../model/sitting-state.rules.ts';
import { isSubstituteOf, sitterRefusal } from '../model/substitute.rules.ts';
import { NominationCandidates, RoundRule, roundTitle } from '../nominations/candidates.component.tsx';
import { RefusalNotice } from '../sittings/act-button.component.tsx';
import { debateWords } from '../sittings/debate.messages.ts';
import { seatWords } from '../sittings/desk.messages.ts';
import { itemName } from '../sittings/item.component.tsx';
import { withNames } from '../sittings/names.page.ts';
import { addressOf, liveOf, ownSittingOf, submissionOf } from '../sittings/request.page.ts';
import { castBallot } from '../votes/ballot.actions.ts';
import { chosenName, OwnBallots, type PickedBallot } from '../votes/ballot.component.tsx';
import type { BallotChoice } from '../votes/ballot.rules.ts';
import { requestBallot } from '../votes/call.actions.ts';
import { resultWords } from '../votes/messages.ts';
import { OwnVoices } from '../votes/own-voices.component.tsx';
import { ItemEnded } from './agenda.component.tsx';
import { AmendmentText, LastAmendment } from './amendments.component.tsx';
import { numberIn } from './form-reading.page.ts';
import { hallScene } from './hall-scene.rules.ts';
import { DeskLinks } from './head.component.tsx';

interface OwnItemProps {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly seat: SeatNow;
  /** The seat whose ballot the member asked to replace; null: none. */
  readonly changing: number | null;
  readonly picked: PickedBallot | null;
  /** What an act that was refused leaves to say. */
  readonly notice: ComponentChildren;
}

/** What the sitting is doing, for one seat: the item, and the ballot when there is one to cast. */
export function OwnItem(props: OwnItemProps) {
  const { visit, sitting, seat, notice } = props;
  const w = inLang(seatWords, visit.lang);
  const scene = hallScene(sitting);
  if (!('item' in scene)) {
    return (
      <>
        <header class="desk-item">
          <p
            class="desk-number"
            data-announce=""
          >{`${w.title(seat.number)}, ${sittingStates.states[sitting.state][visit.lang]}`}</p>
          <h1 data-announce="">{sitting.title[visit.lang]}</h1>
        </header>
        {notice}
        <p>{w.waiting}</p>
      </>
    );
  }
  const { item } = scene;
  const vote = lastVote(item);
  return (
    <>
      <header class="desk-item">
        <p class="desk-number" data-announce="">
          {numberLine(item, vote, visit)}
        </p>
        <h1 data-announce="">{item.title[visit.lang]}</h1>
      </header>
      {notice}
      <AmendmentText item={item} />
      <LastAmendment visit={visit} item={item} />
      {item.nomination && item.state === 'under_discussion' && (
        <>
          <NominationCandidates visit={visit} sitting={sitting} item={item} />
          {running(item).length > 0 && !isUncontested(item) && (
            <RoundRule visit={visit} item={item} round={nextRound(item)} />
          )}
        </>
      )}
      <ItemEnded visit={visit} item={item} isAnnounced />
      {vote && vote.state !== 'annulled' ? (
        <OwnVote {...props} item={item} vote={vote} />
      ) : (
        <p>{w.waiting}</p>
      )}
      <ReadPapersLink
        visit={visit}
        slug={sitting.slug}
        rank={item.amends?.parentRank ?? item.rank}
        hasNotice={Boolean(sitting.convocation)}
      />
    </>
  );
}

function numberLine(item: ItemNow, vote: VoteNow | null, visit: Visit): string {
  const w = inLang(seatWords, visit.lang);
  if (item.amends) {
    const said = vote?.state === 'open' ? debateWords.ballotOpen : debateWords.ballotClosed;
    return said[visit.lang](itemName(item, visit.lang));
  }
  if (item.state === 'voting')
    return vote?.state === 'open' ? w.itemOpenBallot(item.rank) : w.itemClosedBallot(item.rank);
  if (item.state === 'under_discussion') return w.itemDiscussed(item.rank);
  return councilWords.item[visit.lang](item.rank);
}

function resultState(vote: VoteNow): string {
  if (!vote.proclamation) return 'proposed';
  const { outcome } = vote.proclamation;
  return outcome === 'adopted' || outcome === 'appointed' ? 'adopted' : 'rejected';
}

function OwnVote(props: OwnItemProps & { item: ItemNow; vote: VoteNow }) {
  const { visit, vote } = props;
  if (vote.state === 'open') return <OwnBallots {...props} />;
  const r = inLang(resultWords, visit.lang);
  const ballot = vote.ballots.find((one) => one.seatId === props.seat.id) ?? null;
  const w = inLang(seatWords, visit.lang);
  return (
    <section class="result" data-state={resultState(vote)}>
      {props.item.nomination && <h2>{roundTitle(props.item, vote, visit.lang)}</h2>}
      <p class="result-verdict" data-announce="">
        {vote.proclamation ? r.verdict(vote.proclamation.prose[visit.lang]) : r.awaiting}
      </p>
      {vote.mode === 'public' && (
        <p>{ballot ? w.youVoted(chosenName(visit.lang, vote, ballot)) : w.didNotVote}</p>
      )}
    </section>
  );
}

/** What a refused act leaves on the page: the reasons, and the choice that was picked. */
export interface SeatTrouble {
  readonly refusals: readonly Refused[];
  readonly picked: PickedBallot | null;
}

/** GET /conseil/seances/:slug/ma-place?changer=57: a member's page during the sitting, made for a phone. */
export const showOwnSeat: Screen = async (visit) =>
  drawOwnSeat(visit, await ownSittingOf(visit, 'seat.take'), { refusals: [], picked: null }, 200);

/** `?changer=57`: the ballot of seat 57 is to be replaced. */
function changingOf(visit: Visit): number | null {
  const asked = visit.url.searchParams.get('changer') ?? '';
  return /^\d{1,4}$/.test(asked) ? Number(asked) : null;
}

export async function drawOwnSeat(
  from: Visit,
  stored: SittingNow,
  trouble: SeatTrouble,
  status: number,
): Promise<Response> {
  // A full hall reloads this page at every vote: names are read only for a member who may give or holds a proxy.
  const own = seatOf(stored, from.viewer.personId);
  const needsNames = own?.presence === 'absent' || stored.proxies.some((one) => one.holderSeatId === own?.id);
  const sitting = needsNames ? await withNames(from, stored) : stored;
  const visit = { ...from, path: addressOf(sitting, '/ma-place') };
  const w = inLang(seatWords, visit.lang);
  const { personId } = visit.viewer;
  const seat = seatOf(sitting, personId);
  const notice = <RefusalNotice lang={visit.lang} refusals={trouble.refusals} />;
  const cancelled = <CancelledNotice visit={visit} sitting={sitting} />;
  const substitute = seat !== null && isSubstituteOf(seat, personId);
  const title = substitute ? substituteWords.ownTitle[visit.lang] : w.title;
  return page(visit, {
    title: seat ? title(seat.number) : w.noSeat,
    status,
    layout: 'desk page',
    live: liveOf(sitting),
    body: seat ? (
      <>
        {sitterRefusal(seat, personId) ? (
          <>
            <OtherSits visit={visit} sitting={sitting} seat={seat} notice={notice} />
            {cancelled}
          </>
        ) : (
          <>
            <OwnItem
              visit={visit}
              sitting={sitting}
              seat={seat}
              changing={changingOf(visit)}
              picked={trouble.picked}
              notice={notice}
            />
            <OwnFloor visit={visit} sitting={sitting} seat={seat} />
            {cancelled}
            {sitting.state !== 'cancelled' && <OwnPresence visit={visit} sitting={sitting} seat={seat} />}
            <OwnVoices visit={visit} sitting={sitting} seat={seat} />
          </>
        )}
        <p>
          <a href={visit.href(visit.path)}>{councilWords.refresh[visit.lang]}</a>
        </p>
        <DeskLinks visit={visit} sitting={sitting} />
      </>
    ) : (
      <div class="empty">
        <h1>{w.noSeat}</h1>
        <p>{w.noSeatHint}</p>
        {notice}
      </div>
    ),
  });
}

/** POST /conseil/seances/:slug/ma-place/presence: `kind` is arrived or left, `code` what the hall screen shows. */
export const postOwnPresence: Screen = async (visit) => {
  const form = await visit.form();
  const kind = form.text('kind') === 'left' ? 'left' : 'arrived';
  const given = {
    ...(await submissionOf(visit)),
    kind,
    whose: { by: 'own', code: form.text('code') },
  } as const;
  return answerSeat(visit, await notePresence(visit.ctx, visit.viewer, given));
};

/** POST /conseil/seances/:slug/ma-place/pouvoir: `holder`, the seat of the colleague who will vote. */
export const postOwnProxy: Screen = async (visit) => {
  const given = {
    ...(await submissionOf(visit)),
    grantor: 'own',
    holder: numberIn((await visit.form()).text('holder')),
    writtenOn: null,
    illness: 'none',
  } as const;
  return answerSeat(visit, await giveProxy(visit.ctx, visit.viewer, given));
};

/** POST /conseil/seances/:slug/ma-place/revocation: ends the proxy that this member gave. */
export const postOwnRevocation: Screen = async (visit) => {
  const sitting = await ownSittingOf(visit, 'seat.take');
  const seat = seatOf(sitting, visit.viewer.personId);
  const proxy = sitting.proxies.find((one) => one.grantorSeatId === seat?.id && one.state === 'in_force');
  if (!proxy) return answerSeat(visit, { ok: false, refusals: [{ code: 'PROXY_ENDED' }] });
  const given = { ...(await submissionOf(visit)), proxyId: proxy.id };
  return answerSeat(visit, await endProxy(visit.ctx, visit.viewer, given));
};

/** POST /conseil/seances/:slug/ma-place/interet: `rank`, `kind`. */
export const postOwnInterest: Screen = async (visit) => {
  const form = await visit.form();
  const given = {
    ...(await submissionOf(visit)),
    rank: numberIn(form.text('rank')),
    seat: 'own',
    kind: interestIn(form.text('kind')),
  } as const;
  return answerSeat(visit, await declareInterest(visit.ctx, visit.viewer, given));
};

/** POST /conseil/seances/:slug/ma-place/demande: `rank`, `wanted`. */
export const postOwnRequest: Screen = async (visit) => {
  const form = await visit.form();
  const wanted = form.text('wanted');
  const given = {
    ...(await submissionOf(visit)),
    rank: numberIn(form.text('rank')),
    seats: 'own',
    wanted: wanted === 'public' || wanted === 'secret' ? wanted : 'none',
  } as const;
  return answerSeat(visit, await requestBallot(visit.ctx, visit.viewer, given));
};

/** POST /conseil/seances/:slug/ma-place/bulletin: `vote`, `seat`, `choice`: a side, none, or the id of a candidacy. */
export const postBallot: Screen = async (visit) => {
  const form = await visit.form();
  const chosen = choiceOf(form.text('choice'));
  if (chosen === null) return answerSeat(visit, { ok: false, refusals: [{ code: 'CHOICE_MISSING' }] });
  const seat = numberIn(form.text('seat'));
  const cast = {
    ...(await submissionOf(visit)),
    voteId: form.text('vote'),
    seatNumber: seat,
    ...chosen,
  };
  return answerSeat(visit, await castBallot(visit.ctx, visit.viewer, cast), { seat, ...chosen });
};

function choiceOf(text: string): { choice: BallotChoice; candidacyId: string | null } | null {
  if (isId(text)) return { choice: 'candidate', candidacyId: text };
  const side = text === 'for' || text === 'against' || text === 'abstain' || text === 'blank';
  return side ? { choice: text, candidacyId: null } : null;
}

/** After an action from a member's seat: back to it, or the same page with every refusal. */
export async function answerSeat(
  visit: Visit,
  done: Result<unknown, Refused>,
  picked: PickedBallot | null = null,
): Promise<Response> {
  const slug = visit.params['slug'] ?? '';
  if (done.ok || done.refusals.every((one) => one.code === 'ALREADY_DONE'))
    return redirect(visit, addressOf({ slug }, '/ma-place'));
  const sitting = await ownSittingOf(visit, 'seat.take');
  return drawOwnSeat(visit, sitting, { refusals: done.refusals, picked }, 422);
}
