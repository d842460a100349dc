import type { VNode } from 'preact';
import { TotemCommand } from '#kit/api/totem-command.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { isKeptFrom } from '../assemblies/closed-doors.rules.ts';
import { QuorumFoundLine } from '../attendance/quorum.component.tsx';
import { AnotherDate, CancelledNotice } from '../convocations/cancellation.component.tsx';
import { ConvenedItemMore, ConvocationFacts } from '../convocations/convocation.component.tsx';
import { findConvocation, findReplacement } from '../convocations/queries.ts';
import { recordPermissions } from '../core/permissions.ts';
import { ClosedSessionHistory, ClosedToPublic } from '../debate/closed-session.component.tsx';
import { GroupsTime } from '../debate/group-times.component.tsx';
import { CurrentSpeaker } from '../debate/speakers.component.tsx';
import { Agenda, ItemEnded, isShown } from '../desks/agenda.component.tsx';
import { Amendments, AmendmentText } from '../desks/amendments.component.tsx';
import { DeskLinks } from '../desks/head.component.tsx';
import { SecrecyDecision } from '../desks/nomination.component.tsx';
import { showSittingCalendar } from '../exports/calendar.page.ts';
import { ExportList } from '../exports/files.component.tsx';
import { sittingExports } from '../exports/files.rules.ts';
import { exportWords } from '../exports/messages.ts';
import { openBallotModes } from '../law/ballot-mode.rules.ts';
import { profileWords } from '../law/profile.messages.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { CorrectionsNotice } from '../minutes/corrections.component.tsx';
import { minutesStates, recordWords } from '../minutes/messages.ts';
import { findSecretaries } from '../minutes/queries.ts';
import { memberList } from '../model/member-list.rules.ts';
import { councilWords } from '../model/messages.ts';
import { publicSitting } from '../model/public-debate.rules.ts';
import {
  closedSessionNow,
  currentItem,
  type InterventionNow,
  lastVote,
  type SittingNow,
  seatOf,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { speechStateOf } from '../model/speech-state.rules.ts';
import { expectedBallots, votedSeatIds } from '../model/vote-count.rules.ts';
import { NominationCandidates } from '../nominations/candidates.component.tsx';
import { DeadlineTable } from '../publication/deadlines.component.tsx';
import { deadlineWords } from '../publication/messages.ts';
import { type SittingDeadlines, sittingDeadlines } from '../publication/queries.ts';
import { preparingWords } from '../publication/register.messages.ts';
import { correctionsPath, isCorrectable } from '../sittings/corrections.rules.ts';
import { itemHeading } from '../sittings/item.component.tsx';
import { withPublicNames } from '../sittings/names.page.ts';
import type { ItemProps, SittingProps } from '../sittings/props.component.ts';
import { followedSittingOf, liveOf } from '../sittings/request.page.ts';
import { Broadcast } from '../video/broadcast.component.tsx';
import { Derived } from '../votes/ordinary-count.component.tsx';
import { VoteResult } from '../votes/result.component.tsx';
import { EarlierRounds } from '../votes/round-result.component.tsx';
import { ItemCount, quorumCard, sittingFrame } from './sitting-summary.page.tsx';

/**
 * The secretaries of a sitting, then what remains of it once closed: list, minutes, deadlines.
 * Before the opening, only the texts.
 */
export function AfterSitting({
  visit,
  sitting,
  secretaries,
  after,
}: {
  visit: Visit;
  sitting: SittingNow;
  secretaries: readonly number[];
  /** Null while the sitting lasts. */
  after: SittingDeadlines | null;
}) {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  const { slug, assembly, state } = sitting;
  const mine = (verb: keyof typeof recordPermissions) =>
    mayWithAny(visit.viewer, recordPermissions, verb, assembly.organisationId);
  const base = `/conseil/seances/${slug}`;
  const writesTexts = assembly.openTo === 'everybody' && mine('minutes.read');
  if (state === 'convened' && writesTexts)
    return (
      <Card>
        <a href={visit.href(`${base}/extraits`)}>{preparingWords.extracts[lang]}</a>
      </Card>
    );
  if (state === 'drafted' || state === 'convened' || state === 'cancelled') return null;
  const named = secretaries.map((seat) => ({
    seat,
    name: sitting.seats.find((one) => one.number === seat)?.name ?? null,
  }));
  const readable = after?.minutes === 'published' || mine('minutes.read');
  const links = [
    { path: `${base}/deliberations-examinees`, label: w.listed, shown: after !== null },
    {
      path: `${base}/proces-verbal`,
      label: after?.minutes === 'published' ? w.minutes : w.draftMinutes,
      shown: readable,
    },
    {
      path: `${base}/extraits`,
      label: preparingWords.extracts[lang],
      shown: writesTexts,
    },
    {
      path: correctionsPath(slug),
      label: mentionWords.link[lang],
      shown: isCorrectable(sitting) && mine('minutes.write'),
    },
    { path: `${base}/secretaires`, label: w.nameThem, shown: mine('secretaries.name') },
    { path: '/conseil/echeances', label: deadlineWords.title[lang], shown: mine('deadlines.read') },
  ].filter((link) => link.shown);
  return (
    <Card id="after" title={after === null ? w.secretaries : w.after}>
      <p>{named.length === 0 ? w.noSecretary : w.secretariesAre(memberList(named, lang))}</p>
      {after !== null && <p>{minutesStates[after.minutes][lang]}</p>}
      {links.length > 0 && (
        <ul class="side-links">
          {links.map((link) => (
            <li key={link.path}>
              <a href={visit.href(link.path)}>{link.label}</a>
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

/** An item as the public follows it, from its opening to its result. */
export function ItemFollowed({ visit, sitting, item }: ItemProps) {
  const { lang } = visit;
  const w = inLang(councilWords, lang);
  const vote = lastVote(item);
  return (
    <section class="stack" id={`point-${item.rank}`} aria-labelledby={`title-${item.rank}`}>
      <h2 id={`title-${item.rank}`}>{itemHeading(item, lang)}</h2>
      {item.rapporteur && <p>{w.rapporteur(item.rapporteur)}</p>}
      <AmendmentText item={item} />
      <QuorumFoundLine lang={lang} sitting={sitting} item={item} />
      {item.state === 'under_discussion' && <Floor visit={visit} sitting={sitting} item={item} />}
      {item.state === 'under_discussion' && <GroupsTime visit={visit} sitting={sitting} item={item} />}
      {(item.state === 'under_discussion' || vote?.state === 'open') && (
        <NominationCandidates visit={visit} sitting={sitting} item={item} />
      )}
      <SecrecyDecision visit={visit} item={item} />
      {vote && vote.state === 'open' && (
        <BallotUnderWay visit={visit} sitting={sitting} item={item} vote={vote} />
      )}
      <Amendments visit={visit} item={item} />
      {vote?.count && vote.state !== 'annulled' && (
        <VoteResult visit={visit} sitting={sitting} item={item} vote={vote} count={vote.count} />
      )}
      <ItemEnded visit={visit} item={item} />
      <EarlierRounds visit={visit} sitting={sitting} item={item} />
    </section>
  );
}

function Floor({ visit, sitting, item }: ItemProps) {
  const w = inLang(councilWords, visit.lang);
  const speech =
    item.interventions.find((one) => speechStateOf(one) === 'running') ??
    item.interventions.find((one) => speechStateOf(one) === 'paused');
  const next = item.interventions.filter((one) => speechStateOf(one) === 'waiting');
  return (
    <div class="panel" data-state={speech ? 'live' : undefined}>
      <h3 class="panel-title">{w.speaking}</h3>
      <CurrentSpeaker visit={visit} sitting={sitting} speech={speech} />
      {next.length > 0 && (
        <p>
          {w.next}
          {visit.lang === 'fr' ? '\u00a0: ' : ': '}
          {next.map((one) => asked(one, visit.lang)).join(', ')}.
        </p>
      )}
    </div>
  );
}

/** Who waits for the floor: the same member may wait for a point of order and for their own turn. */
function asked(one: Pick<InterventionNow, 'kind' | 'speaker'>, lang: Lang): string {
  if (one.kind !== 'point_of_order') return one.speaker;
  return `${one.speaker} (${councilWords.pointOfOrder[lang].toLocaleLowerCase(lang)})`;
}

function BallotUnderWay({ visit, sitting, item, vote }: ItemProps & { vote: VoteNow }) {
  const w = inLang(councilWords, visit.lang);
  return (
    <div class="panel" data-state="live">
      <h3 class="panel-title">{openBallotModes[vote.mode][visit.lang]}</h3>
      {vote.mode === 'ordinary' ? (
        <Derived visit={visit} sitting={sitting} item={item} vote={vote} />
      ) : (
        <>
          <p role="status">
            <strong>{w.received(votedSeatIds(vote).size, expectedBallots(sitting, item, vote))}</strong>
          </p>
          <p>{w.noPartial}</p>
        </>
      )}
    </div>
  );
}

/** The files of a sitting, once opened. */
export function SittingFiles({ visit, sitting }: SittingProps) {
  const w = inLang(exportWords, visit.lang);
  if (sitting.transitions.every((one) => one.event !== 'open')) return null;
  return (
    <Card id="files" title={w.sittingFiles}>
      <ExportList visit={visit} lines={sittingExports(sitting)} />
      <p>{w.recount}</p>
      <TotemCommand lang={visit.lang} command={`verify --sitting ${sitting.slug}.votes.json`} />
    </Card>
  );
}

/** GET /conseil/seances/:slug: what anybody may follow: agenda, quorum, debate, ballot under way, proclaimed results. */
export const showSitting: Screen = async (visit: Visit) => {
  if (visit.params['slug']?.endsWith('.ics')) return showSittingCalendar(visit);
  const sitting = await withPublicNames(visit, publicSitting(await followedSittingOf(visit)));
  const convocation = sitting.convocation && (await findConvocation(visit.ctx, sitting.id));
  const w = inLang(councilWords, visit.lang);
  if (closedSessionNow(sitting)) return drawClosed(visit, sitting);
  const own = seatOf(sitting, visit.viewer.personId)?.id ?? null;
  const current = currentItem(sitting);
  const others = sitting.items.filter((item) => item.id !== current?.id && isShown(item)).toReversed();
  const secretaries = await findSecretaries(visit.ctx, sitting);
  const after = sitting.state === 'closed' ? await sittingDeadlines(visit.ctx, sitting) : null;
  const summary = { visit, sitting, convocation, after };
  // On a phone the side column comes last, too far down for a quorum that changes.
  const isLive = sitting.state === 'opened' || sitting.state === 'suspended';
  const quorum = await quorumCard(summary);
  return page(visit, {
    title: sitting.title[visit.lang],
    ...sittingFrame(summary),
    description: w.sittingsLead,
    live: liveOf(sitting),
    crumbs: [{ path: '/conseil/seances', label: w.sittings }],
    body: (
      <>
        <CancelledNotice visit={visit} sitting={sitting} />
        {sitting.assembly.openTo === 'members' && <Notice kind="info" text={w.behindDoors} />}
        <CorrectionsNotice visit={visit} sittingSlug={sitting.slug} corrections={sitting.corrections} />
        <Broadcast visit={visit} sitting={sitting} />
        {sitting.state === 'cancelled' && (
          <AnotherDate visit={visit} sitting={sitting} other={await findReplacement(visit.ctx, sitting)} />
        )}
        {isLive && quorum}
        {current && <ItemFollowed visit={visit} sitting={sitting} item={current} />}
        <Card id="agenda" title={w.agenda}>
          <Agenda
            visit={visit}
            items={sitting.items}
            more={(item) => (
              <>
                <ItemCount visit={visit} item={item} />
                {convocation && !isKeptFrom(sitting, item, own) && (
                  <ConvenedItemMore visit={visit} slug={sitting.slug} convocation={convocation} item={item} />
                )}
              </>
            )}
          />
        </Card>
        <ClosedSessionHistory visit={visit} sitting={sitting} />
        {others.map((item) => (
          <ItemFollowed key={item.id} visit={visit} sitting={sitting} item={item} />
        ))}
      </>
    ),
    side: (
      <>
        {!isLive && quorum}
        <AfterSitting visit={visit} sitting={sitting} secretaries={secretaries} after={after} />
        {convocation && <ConvocationFacts visit={visit} slug={sitting.slug} convocation={convocation} />}
        <AboutPage visit={visit} sitting={sitting} />
      </>
    ),
    below: (
      <>
        <Deadlines visit={visit} sitting={sitting} after={after} />
        {sitting.assembly.openTo === 'everybody' && <SittingFiles visit={visit} sitting={sitting} />}
      </>
    ),
  });
};

function Deadlines({
  visit,
  sitting,
  after,
}: SittingProps & { after: SittingDeadlines | null }): VNode | null {
  const { organisationId } = sitting.assembly;
  if (!after || !mayWithAny(visit.viewer, recordPermissions, 'deadlines.read', organisationId)) return null;
  const caption = deadlineWords.ofSitting[visit.lang](sitting.title[visit.lang]);
  return <DeadlineTable visit={visit} caption={caption} deadlines={after.deadlines} />;
}

function AboutPage({ visit, sitting }: SittingProps): VNode {
  const w = inLang(councilWords, visit.lang);
  return (
    <Card>
      <p>
        {w.inOffice(sitting.seats.length)}.{' '}
        <a href={visit.href(`/conseil/regles?assemblee=${sitting.assembly.slug}`)}>
          {profileWords.title[visit.lang]}
        </a>
      </p>
      <p class="field-hint no-print">
        {!sittingIsOver(sitting.state) && `${w.readAt(visit.ctx.now())}. ${w.noJs} `}
        <a href={visit.href(visit.path + visit.url.search)}>{w.refresh}</a>
      </p>
    </Card>
  );
}

/** Nothing of a closed session is on this page, whoever asks: members follow from their own. */
function drawClosed(visit: Visit, sitting: SittingNow): Response {
  return page(visit, {
    title: sitting.title[visit.lang],
    live: liveOf(sitting),
    crumbs: [{ path: '/conseil/seances', label: councilWords.sittings[visit.lang] }],
    heading: {},
    body: (
      <>
        <ClosedToPublic visit={visit} />
        <DeskLinks visit={visit} sitting={sitting} />
      </>
    ),
  });
}
