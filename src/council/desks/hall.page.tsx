import { inLang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { itemPapersWords } from '../agenda/papers.messages.ts';
import { sharedPapersOf } from '../agenda/papers.queries.ts';
import { itemPapersPath } from '../agenda/papers.rules.ts';
import { findPresenceCode } from '../attendance/queries.ts';
import { QuorumFoundLine, quorumSaid } from '../attendance/quorum.component.tsx';
import { cancellationWords } from '../convocations/messages.ts';
import { ClosedToPublic } from '../debate/closed-session.component.tsx';
import { GroupsTimeTable } from '../debate/group-times.component.tsx';
import { chargedTo, SpeakerClock } from '../debate/speakers.component.tsx';
import { openBallotModes } from '../law/ballot-mode.rules.ts';
import { decidesNothing } from '../law/item-kind.rules.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { councilWords } from '../model/messages.ts';
import { fillsPost, nextRound, roundOf } from '../model/nomination-round.rules.ts';
import { publicSitting } from '../model/public-debate.rules.ts';
import {
  closedSessionNow,
  type InterventionNow,
  type ItemNow,
  presentSeats,
  type SittingNow,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { seatVotes } from '../model/vote-count.rules.ts';
import {
  CandidateVotes,
  NominationCandidates,
  RoundRule,
  roundTitle,
} from '../nominations/candidates.component.tsx';
import { nominationWords } from '../nominations/messages.ts';
import { quorumCountNow } from '../sittings/checks.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { withPublicNames } from '../sittings/names.page.ts';
import { followedSittingOf, keepsDesk, liveOf } from '../sittings/request.page.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { videoWords } from '../video/messages.ts';
import { Hemicycle } from '../votes/hemicycle.component.tsx';
import { resultWords } from '../votes/messages.ts';
import { Derived } from '../votes/ordinary-count.component.tsx';
import { GroupVotesTable, VoteCounts } from '../votes/result.component.tsx';
import { TieOrWait } from '../votes/round-result.component.tsx';
import { Amendments } from './amendments.component.tsx';
import { type HallScene, hallScene } from './hall-scene.rules.ts';

interface HallNominationProps {
  readonly visit: Visit;
  readonly item: ItemNow;
}

/** The hall while a nomination is discussed: who stands, the round that comes, and the one before. */
export function HallNomination({ visit, sitting, item }: HallNominationProps & { sitting: SittingNow }) {
  const last = item.votes.findLast((vote) => vote.proclamation !== null);
  return (
    <>
      <div class="hall-part">
        {last && !fillsPost(last) && (
          <p class="hall-speaker" role="status">
            {nominationWords.nobodyAt[visit.lang](roundOf(item, last))}
          </p>
        )}
        <NominationCandidates visit={visit} sitting={sitting} item={item} />
        <RoundRule visit={visit} item={item} round={nextRound(item)} />
      </div>
      {last && <RoundVotes visit={visit} item={item} vote={last} />}
    </>
  );
}

/** A counted round: votes by candidate, and the verdict once proclaimed. */
export function HallRound({ visit, item, vote }: HallNominationProps & { vote: VoteNow }) {
  const { lang } = visit;
  const r = inLang(resultWords, lang);
  const { proclamation } = vote;
  return (
    <>
      <RoundVotes visit={visit} item={item} vote={vote} />
      <div class="hall-part">
        {proclamation ? (
          <p class="hall-verdict" role="status">
            {r.verdict(proclamation.prose[lang])}
          </p>
        ) : (
          <TieOrWait visit={visit} item={item} vote={vote} />
        )}
        <RoundRule visit={visit} item={item} round={roundOf(item, vote)} />
      </div>
    </>
  );
}

/** Votes by candidate, with the papers that named none. */
function RoundVotes({ visit, item, vote }: HallNominationProps & { vote: VoteNow }) {
  const { lang } = visit;
  const w = inLang(nominationWords, lang);
  const counted = vote.count?.counted;
  return (
    <div class="hall-part">
      <h2>{roundTitle(item, vote, lang)}</h2>
      <CandidateVotes lang={lang} item={item} vote={vote} />
      {counted && (
        <p>
          {vote.mode === 'secret' ? w.blanks : w.abstentions}
          {lang === 'fr' ? '\u00a0: ' : ': '}
          {vote.mode === 'secret' ? counted.blank : counted.abstain}
          {counted.null > 0 &&
            `, ${w.nulls.toLocaleLowerCase(lang)}${lang === 'fr' ? '\u00a0' : ''}: ${counted.null}`}
        </p>
      )}
    </div>
  );
}

interface HallMainProps<Scene extends HallScene = HallScene> {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly scene: Scene;
}
type SceneOf<Kind extends HallScene['kind']> = Extract<HallScene, { kind: Kind }>;

/** The middle of the hall screen: one scene. */
export function HallMain({ visit, sitting, scene }: HallMainProps) {
  const w = inLang(councilWords, visit.lang);
  const r = inLang(resultWords, visit.lang);
  switch (scene.kind) {
    case 'convened':
      return (
        <Waiting
          sentence={w.hallNotOpen}
          big={`${presentSeats(sitting).length} / ${sitting.seats.length}`}
          bigMeans={`${w.presentOf(presentSeats(sitting).length)} ${w.outOf(sitting.seats.length)}`}
        />
      );
    case 'suspended':
      return <Waiting sentence={w.hallSuspended} />;
    case 'closed':
      return <Waiting sentence={w.hallClosed} />;
    case 'cancelled':
      return <Waiting sentence={cancellationWords.hallCancelled[visit.lang]} />;
    case 'between':
      return <Waiting sentence={w.hallBetween} />;
    case 'discussion':
      if (scene.item.nomination) return <HallNomination visit={visit} sitting={sitting} item={scene.item} />;
      return (
        <>
          <div class="hall-part">
            <QuorumFoundLine lang={visit.lang} sitting={sitting} item={scene.item} />
            <p class="hall-affiliation">{w.nobodySpeaks}</p>
          </div>
          <NextSpeakers visit={visit} sitting={sitting} item={scene.item} next={scene.next} />
          {scene.item.amendments.length > 0 && (
            <div class="hall-part">
              <Amendments visit={visit} item={scene.item} level={2} hall="hall" />
            </div>
          )}
        </>
      );
    case 'speech':
      return <Speech visit={visit} sitting={sitting} scene={scene} />;
    case 'ballot':
      return (
        <>
          {/* Beside who stands, in a nomination: a long list must not push the count off the screen. */}
          <div class={scene.item.nomination ? 'hall-part' : 'hall-part hall-wide'}>
            <p class="hall-speaker">{openBallotModes[scene.vote.mode][visit.lang]}</p>
            {scene.vote.mode === 'ordinary' && (
              <Derived visit={visit} sitting={sitting} item={scene.item} vote={scene.vote} at="hall" />
            )}
            {scene.vote.mode !== 'ordinary' && (
              <p class="hall-big" aria-hidden="true">
                {`${scene.received} / ${scene.expected}`}
              </p>
            )}
            {scene.vote.mode !== 'ordinary' && (
              <p class="hall-affiliation" role="status">
                {w.received(scene.received, scene.expected)}
              </p>
            )}
          </div>
          {scene.item.nomination && (
            <div class="hall-part">
              <NominationCandidates visit={visit} sitting={sitting} item={scene.item} />
              <RoundRule visit={visit} item={scene.item} round={roundOf(scene.item, scene.vote)} />
            </div>
          )}
        </>
      );
    case 'counted':
    case 'proclaimed':
      if (scene.item.nomination) return <HallRound visit={visit} item={scene.item} vote={scene.vote} />;
      return <Result visit={visit} sitting={sitting} scene={scene} />;
    case 'settled': {
      const { state, nomination, withoutVote } = scene.item;
      if (withoutVote !== null) {
        const below = nomination === null ? r.noVoteShort : undefined;
        return <Waiting sentence={r.verdict(withoutVote.wording[visit.lang])} below={below} />;
      }
      if (state === 'noted' && decidesNothing(scene.item.kind)) return <Waiting sentence={r.noDecision} />;
      const said =
        state === 'noted' || state === 'withdrawn' || state === 'postponed' ? r[state] : w.hallBetween;
      return <Waiting sentence={said} />;
    }
  }
}

function Waiting({
  sentence,
  big,
  bigMeans,
  below,
}: {
  sentence: string;
  big?: string;
  bigMeans?: string;
  below?: string | undefined;
}) {
  return (
    <div class="hall-part hall-wide">
      {big && (
        <p class="hall-big" aria-hidden="true">
          {big}
        </p>
      )}
      {bigMeans && <p class="hall-affiliation">{bigMeans}</p>}
      <p class="hall-speaker" role="status">
        {sentence}
      </p>
      {below && <p class="hall-affiliation">{below}</p>}
    </div>
  );
}

function Speech({ visit, sitting, scene }: HallMainProps<SceneOf<'speech'>>) {
  return (
    <>
      <div class="hall-part">
        <p class="hall-speaker">{scene.speech.speaker}</p>
        <p class="hall-affiliation">{chargedTo(visit.lang, sitting, scene.speech)}</p>
        <SpeakerClock lang={visit.lang} speech={scene.speech} now={visit.ctx.now()} />
      </div>
      <NextSpeakers visit={visit} sitting={sitting} item={scene.item} next={scene.next} />
    </>
  );
}

function NextSpeakers({
  visit,
  sitting,
  item,
  next,
}: {
  visit: Visit;
  sitting: SittingNow;
  item: ItemNow;
  next: readonly InterventionNow[];
}) {
  return (
    <div class="hall-part">
      {next.length > 0 && (
        <>
          <h2>{councilWords.next[visit.lang]}</h2>
          <ol class="hall-next">
            {next.map((one) => (
              <li key={one.id}>
                {one.speaker}, {chargedTo(visit.lang, sitting, one)}
              </li>
            ))}
          </ol>
        </>
      )}
      <GroupsTimeTable visit={visit} sitting={sitting} item={item} />
    </div>
  );
}

function Result({ visit, sitting, scene }: HallMainProps<SceneOf<'counted' | 'proclaimed'>>) {
  const { lang } = visit;
  const w = inLang(resultWords, lang);
  const v = inLang(voiceWords, lang);
  const votes = seatVotes(sitting, scene.vote, scene.count);
  const { proclamation } = scene.vote;
  return (
    <>
      <div class="hall-part">
        <VoteCounts lang={lang} counted={scene.count.counted} />
        {scene.vote.mode === 'public' && <Hemicycle lang={lang} sitting={sitting} votes={votes} />}
      </div>
      <div class="hall-part">
        <p class="hall-verdict" role="status">
          {proclamation ? w.verdict(proclamation.prose[lang]) : w.awaiting}
        </p>
        {scene.vote.mode === 'public' && (
          <GroupVotesTable lang={lang} sitting={sitting} votes={votes} id="hall-groups" on="hall" />
        )}
        {scene.vote.mode === 'secret' && (
          <p>
            {v.blanks} {scene.count.counted.blank}, {v.nulls.toLocaleLowerCase(lang)}{' '}
            {scene.count.counted.null}. {v.secretNote}
          </p>
        )}
      </div>
    </>
  );
}

/** GET /conseil/seances/:slug/ecran: what the hall looks at, one thing at a time, read from the last row. */
export const showHall: Screen = async (visit) => {
  const stored = publicSitting(await followedSittingOf(visit));
  if (closedSessionNow(stored)) return drawClosedHall(visit, stored);
  // The screen reloads at every ballot, and then names nobody but the author of an amendment.
  const now = hallScene(stored);
  const sitting = now.kind === 'ballot' && !now.item.amends ? stored : await withPublicNames(visit, stored);
  const code = await codeForHall(visit, sitting);
  const w = inLang(councilWords, visit.lang);
  const scene = hallScene(sitting);
  const item = 'item' in scene ? scene.item : null;
  const quorum = quorumOf(quorumCountNow(sitting));
  const present = quorumCountNow(sitting).present;
  return page(visit, {
    title: w.hallScreen,
    frame: 'hall',
    live: liveOf(sitting),
    body: (
      <>
        <header class="hall-head">
          {item && (
            <span class="hall-number">
              {item.amends ? `${item.amends.parentRank}.${item.amends.number}` : item.rank}
            </span>
          )}
          <h1 class="hall-title">{item ? item.title[visit.lang] : sitting.title[visit.lang]}</h1>
          {item?.rapporteur && <p class="hall-sub">{w.rapporteur(item.rapporteur)}</p>}
          {code && (
            <p class="hall-code">
              {debateWords.hallCode[visit.lang]} <strong class="presence-code">{code}</strong>
            </p>
          )}
        </header>
        <main class="hall-main" id="main" tabindex={-1}>
          <HallMain visit={visit} sitting={sitting} scene={scene} />
        </main>
        <footer class="hall-foot">
          <p>
            {sitting.assembly.name}
            {sitting.standing === 'rehearsal' &&
              `, ${w.rehearsal.charAt(0).toLowerCase()}${w.rehearsal.slice(1)}`}
          </p>
          {item?.state === 'under_discussion' && (await sharedPapersOf(visit.ctx.db, item.id)).hasSlides && (
            <a href={visit.href(itemPapersPath(sitting.slug, item.rank, 'diapositives/1'))}>
              {itemPapersWords.project[visit.lang]}
            </a>
          )}
          {sitting.state !== 'cancelled' && (
            <p class="hall-quorum">
              {quorumSaid(w, quorum)} {w.presentOf(present)} {w.outOf(sitting.seats.length)}
            </p>
          )}
          {sitting.broadcast.live !== null && !sittingIsOver(sitting.state) && (
            <p class="broadcast">
              {videoWords.hallLive[visit.lang]} {sitting.broadcast.live}
            </p>
          )}
        </footer>
      </>
    ),
  });
};

/** While the council sits in closed session, the screen says so and nothing else: anybody may open this address. */
function drawClosedHall(visit: Visit, sitting: SittingNow): Response {
  return page(visit, {
    title: councilWords.hallScreen[visit.lang],
    frame: 'hall',
    live: liveOf(sitting),
    body: (
      <>
        <header class="hall-head">
          <h1 class="hall-title">{sitting.title[visit.lang]}</h1>
        </header>
        <main class="hall-main" id="main" tabindex={-1}>
          <ClosedToPublic visit={visit} hall="hall" />
        </main>
        <footer class="hall-foot">
          <p>{sitting.assembly.name}</p>
        </footer>
      </>
    ),
  });
}

/**
 * The code, on the screen that somebody of the sitting's desks opened in the hall: this address is public, and a code read
 * from home would prove nothing. In a rehearsal everybody sees it, so that anybody may play.
 */
async function codeForHall(visit: Visit, sitting: SittingNow): Promise<string | null> {
  if (sitting.state === 'drafted' || sittingIsOver(sitting.state)) return null;
  if (sitting.standing !== 'rehearsal' && !keepsDesk(visit, sitting)) return null;
  return findPresenceCode(visit.ctx, sitting.id);
}
