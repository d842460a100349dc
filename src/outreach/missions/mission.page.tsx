import type { VNode } from 'preact';
import { Corrections, MethodLink } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { rehearsalNotice } from '#funding/parts.tsx';
import { measuresOf } from '#funding/public.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { page } from '#kit/ui/page.tsx';
import { LargeFigures } from '#register/parts.tsx';
import { missionPath, missionPicturePath, runsMission } from '../core/access.rules.ts';
import { AwardTable, missionCrumbs } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { delegatesOf, type Mission, organiserName } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { missionAlerts } from './alerts.component.tsx';
import { callsOfMission } from './calls.queries.ts';
import { checksNotice, invitationOffer } from './checks.page.tsx';
import { letterheadAddress, publicAddressOf } from './contact.queries.ts';
import { DelegateCards, type Delegation, DelegationHero } from './delegation.component.tsx';
import { delegationWords } from './delegation.messages.ts';
import { readDelegateCards } from './delegation.queries.ts';
import { type Introductions, introductionResults, readIntroductions } from './introductions.component.tsx';
import { missionWords } from './messages.ts';
import { findMission, listMissions } from './queries.ts';
import { resultFigures } from './result-figures.component.ts';
import { Results } from './results.page.tsx';
import { startedMissions } from './started.queries.ts';
import { TeamCompanies, TeamFigures, TeamSide, teamFrame } from './team/record.component.tsx';
import { mayReceive, otherOwnMissions } from './withdrawn.queries.ts';

const all = { ...words, ...missionWords, ...delegationWords };

export async function readDelegation(visit: Visit): Promise<Delegation> {
  const mission = found(await findMission(visit.ctx, visit.params['slug']));
  return { visit, mission, cards: await readDelegateCards(visit.ctx, mission) };
}

/** Null until something is known. The team has the figures at the top of its page. */
async function outcome(
  { visit, mission }: Delegation,
  counts: Introductions,
  mayEdit: boolean,
): Promise<VNode | null> {
  const w = inLang(all, visit.lang);
  const { award, results } = mission;
  const introductions = introductionResults(visit, mission, counts);
  const corrections = await correctionsOn(visit.ctx, visit.path);
  if (results.length + corrections.length === 0 && !introductions && !award) return null;
  const figures = resultFigures(results, visit.lang, '#sources');
  return (
    <section aria-labelledby="resultats">
      <h2 id="resultats">{w.results}</h2>
      {!mayEdit && <LargeFigures lang={visit.lang} figures={figures} />}
      <div class="stack" id="sources">
        <Results visit={visit} results={results} mayEdit={mayEdit} hasAward={Boolean(award)} />
        {introductions}
        {award && <p>{w.wholeAward}</p>}
        {award && (
          <AwardTable
            visit={visit}
            awards={[award]}
            names={measuresOf[award.call.purpose]}
            missions={await startedMissions(visit.ctx, actionContextOf(visit).today)}
          />
        )}
        <Corrections visit={visit} corrections={corrections} mayEdit={mayEdit} />
      </div>
      <MethodLink visit={visit} section="missions" />
    </section>
  );
}

/** For a mission without a call. A team that has published no address gives one only to its signed-in companies. */
async function howToJoin({ visit, mission }: Delegation): Promise<VNode> {
  const { owner, holderId } = mission;
  const w = inLang(all, visit.lang);
  const address = await (owner
    ? publicAddressOf(visit.ctx, owner)
    : holderId && letterheadAddress(visit.ctx, holderId));
  const holder = owner ? null : organiserName(mission);
  if (holder && !address) return <p>{`${w.wantToJoin} ${w.askHolder(holder)}`}</p>;
  const path = owner ? scopedPath('territory', owner, '/mon-entreprise') : '/mentions-legales';
  return (
    <p>
      {w.wantToJoin}{' '}
      {address ? (
        <a href={`mailto:${address}`}>{address}</a>
      ) : (
        <a href={addressIn(visit.lang, path)}>{owner ? w.askFromSpace : w.organiser}</a>
      )}
    </p>
  );
}

/** What a link to the mission or to its press kit shows. */
export function missionPreview(
  visit: Visit,
  mission: Mission,
): Pick<Parameters<typeof page>[1], 'description' | 'image'> {
  const { lang } = visit;
  const { picture, name } = mission;
  const count = delegatesOf(mission).length;
  const summary = [
    whereAndWhen(mission, lang),
    count > 0 && all.companies[lang](count),
    mission.intro?.[lang],
  ];
  return {
    description: summary.filter(Boolean).join(' · '),
    image: picture && {
      ...picture,
      url: visit.site.publicUrl + missionPicturePath(mission, picture),
      type: 'image/jpeg',
      alt: picture.alt?.[lang] ?? name[lang],
    },
  };
}

/** Shown to the team above the link to send. It reads calls, so the module's routes pass it in. */
export type TeamNotice = (delegation: Delegation) => Promise<VNode | null>;

/** GET /international/missions/:slug */
export const showMission = async (visit: Visit, teamNotice: TeamNotice): Promise<Response> => {
  const { lang } = visit;
  const w = inLang(all, lang);
  const delegation = await readDelegation(visit);
  const { mission, cards } = delegation;
  const title = mission.name[lang];
  const runner = eachMandate(visit.viewer)
    .map((viewer) => ({ ...actionContextOf(visit), viewer }))
    .find((hand) => runsMission(hand, mission));
  const hasBegun = mission.startsOn <= actionContextOf(visit).today;
  const calls = await callsOfMission(visit.ctx, mission);
  const introductions = await readIntroductions(visit, mission);
  const results = await outcome(delegation, introductions, runner !== undefined);
  const joining = (
    <>
      {cards.length === 0 && <p>{hasBegun ? w.nobody : w.announcedSoon}</p>}
      {calls.map((call) => (
        <p key={call.path}>
          {w.call} <a href={addressIn(lang, call.path)}>{call.title[lang]}</a>
        </p>
      ))}
    </>
  );
  const embed = <EmbedCode visit={visit} path={`/integrer/missions/${mission.slug}`} title={title} />;
  const common = {
    title,
    ...missionPreview(visit, mission),
    notice: rehearsalNotice(mission.standing, lang),
    crumbs: missionCrumbs(lang, mission),
  };
  if (!runner) {
    const body = (
      <>
        <DelegationHero {...delegation} />
        {cards.length > 0 && <DelegateCards {...delegation} />}
        {joining}
        {!hasBegun && calls.length === 0 && (await howToJoin(delegation))}
        {results}
        {embed}
      </>
    );
    return page(visit, { ...common, body });
  }
  const others = await otherOwnMissions(runner, mission);
  return page(visit, {
    ...common,
    ...teamFrame(
      delegation,
      others.some((one) => mayReceive(mission, one)),
    ),
    body: (
      <>
        {await missionAlerts(visit, mission, others)}
        <TeamFigures {...delegation} introductions={introductions} />
        <TeamCompanies {...delegation}>{joining}</TeamCompanies>
      </>
    ),
    side: (
      <>
        {await checksNotice(delegation)}
        {await teamNotice(delegation)}
        <TeamSide {...delegation}>
          {await invitationOffer(delegation)}
          {embed}
        </TeamSide>
      </>
    ),
    below: results,
  });
};

/** GET /integrer/missions/:slug: the delegation alone, for another site's page. */
export const showMissionFrame: Screen = async (visit) => {
  const delegation = await readDelegation(visit);
  const { mission, cards } = delegation;
  return page(visit, {
    title: mission.name[visit.lang],
    frame: 'lent',
    notice: rehearsalNotice(mission.standing, visit.lang),
    body: (
      <>
        <DelegationHero {...delegation} />
        {cards.length > 0 && <DelegateCards {...delegation} />}
        <p>
          <a href={visit.href(missionPath(mission))}>{all.wholePage[visit.lang]}</a>
        </p>
      </>
    ),
  });
};

/** GET /international/missions/:slug/image.jpg */
export const showMissionPicture: Screen = async (visit) => {
  const mission = (await listMissions(visit.ctx)).find((one) => one.slug === visit.params['slug']);
  return imageResponse(visit, found(mission?.picture).sha256, 'public, max-age=3600', 'jpeg');
};
