import type { VNode } from 'preact';
import { Corrections } from '#evidence/parts.tsx';
import { withdrawalsOf } from '#evidence/public.ts';
import { fundingTabs, RehearsalNotice } from '#funding/parts.tsx';
import {
  booksShown,
  callPath,
  callState,
  measuresOf,
  readAwards,
  readCalls,
  readEnvelopes,
  type Standing,
} from '#funding/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { may, mayWithAny } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Link, setting, type Task, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { page } from '#kit/ui/page.tsx';
import { countMeetingVisitors } from '#register/public.ts';
import { listCalls } from '../calls/queries.ts';
import { competitionWords } from '../competitions/messages.ts';
import { competitionTies, listCompetitions } from '../competitions/queries.ts';
import {
  abroadPath,
  competitionPath,
  hubsPath,
  mayWrite,
  missionPath,
  newMissionPath,
  outreachPermissions,
  ownMissionsPath,
  pressPath,
  runsMission,
} from '../core/access.rules.ts';
import { AwardTable, CostTable } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { delegatesOf, type Mission } from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { hubWords } from '../hubs/messages.ts';
import { missionSurveyWords } from '../mission-survey/messages.ts';
import { askAfterDays } from '../mission-survey/rules.ts';
import { comingPlans } from '../missions/coming.component.tsx';
import { checkWords, delegationWords } from '../missions/delegation.messages.ts';
import { missionWords, pressWords } from '../missions/messages.ts';
import { findMission, listMissions, measuredMissions } from '../missions/queries.ts';
import { archivedMembers } from '../missions/recipients.queries.ts';
import { startedMissions } from '../missions/started.queries.ts';
import { missionTies } from '../missions/ties.queries.ts';
import { pressSettingsWords } from '../press/messages.ts';
import { readPressSettings } from '../press/queries.ts';
import { overviewWords } from './messages.ts';
import { Totals } from './totals.component.tsx';

/** The forms for a new mission and a new competition, where this person has something to tie one to. */
export async function creationForms(hand: ActionContext): Promise<Link[]> {
  if (!mayWithAny(hand.viewer, outreachPermissions, 'outreach.write')) return [];
  const mission = { path: newMissionPath, label: missionWords.create };
  const competition = { path: `${abroadPath}/nouveau-concours`, label: competitionWords.create };
  if (mayWrite(hand)) return [mission, competition];
  const taken = (await listCompetitions(hand.ctx)).map((one) => one.call_id);
  return [
    ...((await missionTies(hand, null)).some((one) => !one.owner && !one.holderId) ? [mission] : []),
    ...((await competitionTies(hand)).some((one) => !taken.includes(one.id)) ? [competition] : []),
  ];
}

export const showAbroad: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const [hand, w] = [actionContextOf(visit), inLang(words, lang)];
  const envelopes = await readEnvelopes(ctx);
  const books = booksShown(visit.url.searchParams.get('livres'), envelopes);
  const [other, seeOther] = books === 'real' ? ['repetition', w.seeRehearsal] : ['reels', w.seeReal];
  const calls = (await readCalls(ctx)).filter(isAbroad);
  const awards = await readAwards(ctx, (call) => isAbroad(call) && call.envelope.standing === books);
  const competitions = (await listCompetitions(ctx)).map((one) => ({ ...one, path: competitionPath(one) }));
  const everyMission = await listMissions(ctx, { withdrawn: true });
  const ofTerritories = new Set(everyMission.flatMap((one) => (one.isProgrammes ? [] : missionPath(one))));
  const missions = (await listMissions(ctx))
    .filter((one) => one.isProgrammes || one.holderId)
    .map((one) => ({
      ...one,
      path: missionPath(one),
      note: whereAndWhen(one, lang),
    }));
  const money = (
    <>
      <h2>{w.money}</h2>
      {books === 'rehearsal' && <RehearsalNotice lang={lang} />}
      {awards.length > 0 ? <Totals visit={visit} awards={awards} /> : <p class="muted">{w.noAward}</p>}
      {calls
        .filter((one) => one.envelope.standing === books && callState(one, ctx.now()) === 'open')
        .map((one) => (
          <p key={one.id}>
            <a href={visit.href(callPath(one))}>
              <span class="badge" data-tone="success">
                {overviewWords.openCall[lang]}
              </span>{' '}
              {one.title[lang]}
            </a>
          </p>
        ))}
      {envelopes.some((one) => one.standing !== books) && (
        <p>
          <a href={visit.href(`${abroadPath}?livres=${other}`)}>{seeOther}</a>
        </p>
      )}
    </>
  );
  return page(visit, {
    title: w.abroad,
    heading: { lead: w.lead },
    tabs: fundingTabs(visit),
    actions: [
      ...(await creationForms(hand)).map(({ path, label }) => ({ path, label: label[lang], main: true })),
      { path: `${abroadPath}/presse`, label: pressWords.title[lang] },
      { path: hubsPath, label: hubWords.title[lang] },
    ],
    body: (
      <>
        {await comingDelegations(visit)}
        {awards.length > 0 && money}
        <div class="columns" data-align="stretch">
          <Listed visit={visit} said={competitionWords} rows={competitions} />
          <Listed visit={visit} said={missionWords} rows={missions} />
        </div>
        {mayWrite(hand) && (
          <Corrections
            visit={visit}
            corrections={(await withdrawalsOf(ctx, 'outreach/competition', 'outreach/mission')).filter(
              (one) => !ofTerritories.has(one.listedOn),
            )}
            caption="withdrawals"
            mayEdit
          />
        )}
        {awards.length === 0 && money}
        <Fold title={<h2>{overviewWords.details[lang]}</h2>} open={mayWrite(hand)}>
          <div class="stack" id="spending">
            <DataTable
              caption={w.calls}
              empty={w.noCall}
              rows={calls.filter((one) => one.envelope.standing === books)}
              columns={[
                { head: w.call, cell: (one) => <a href={visit.href(callPath(one))}>{one.title[lang]}</a> },
                { head: w.tie, cell: (one) => one.envelope.name[lang] },
                { head: w.state, cell: (one) => w[callState(one, hand.ctx.now())] },
              ]}
            />
            <AwardTable
              visit={visit}
              awards={awards}
              names={measuresOf.event_abroad}
              missions={await startedMissions(ctx, hand.today)}
            />
            <CostTable visit={visit} awards={awards} names={measuresOf.event_abroad} />
          </div>
        </Fold>
      </>
    ),
  });
};

interface Props {
  readonly visit: Visit;
  readonly said: { readonly all: Said; readonly none: Said };
  readonly rows: readonly { path: string; name: Said; standing: Standing; note?: string }[];
}

/** The programme's and the territories'. */
async function comingDelegations(visit: Visit): Promise<VNode | null> {
  const rows = (await comingPlans(visit)).map((one) => ({
    ...one,
    path: missionPath(one),
    note: [one.owner?.name, whereAndWhen(one, visit.lang)].filter(Boolean).join(' · '),
  }));
  if (rows.length === 0) return null;
  return <Listed visit={visit} said={{ ...missionWords, all: delegationWords.coming }} rows={rows} />;
}

function Listed({ visit, said, rows }: Props) {
  const { lang } = visit;
  const items = rows.map(({ path, name, standing, note }) => (
    <li key={path}>
      <a href={visit.href(path)}>{name[lang]}</a>{' '}
      {standing === 'rehearsal' && <span class="badge">{words.rehearsal[lang]}</span>}
      {note && <p class="muted">{note}</p>}
    </li>
  ));
  return (
    <section class="panel">
      <h2 class="panel-title">{said.all[lang]}</h2>
      {rows.length > 0 ? <ul>{items}</ul> : <p class="muted">{said.none[lang]}</p>}
    </section>
  );
}

export const workspace: WorkspaceSource = {
  dependsOn: ['outreach', 'funding/envelope'],
  tools: (viewer) => [
    ...(may(viewer, outreachPermissions, 'outreach.write')
      ? [tab('abroad', abroadPath, words.tool, [abroadPath])]
      : []),
    ...(may(viewer, outreachPermissions, 'outreach.steer') ? [tab('abroad', hubsPath, hubWords.title)] : []),
    ...(may(viewer, outreachPermissions, 'mission.own')
      ? [tab('missions', ownMissionsPath, words.ownMissions, [`${abroadPath}/missions`, newMissionPath])]
      : []),
    ...(may(viewer, outreachPermissions, 'press.edit')
      ? [setting(`${pressPath}/modifier`, pressSettingsWords.title, pressSettingsWords.lead)]
      : []),
  ],
  tasks: async (ctx, viewer) => {
    if (!may(viewer, outreachPermissions, 'mission.write')) return [];
    const hand: ActionContext = { ctx, viewer, today: civilDay(ctx.now()), publicUrl: null };
    const measured = await measuredMissions(ctx);
    const called = new Set((await listCalls(ctx)).map((one) => one.state !== 'cancelled' && one.mission));
    const own: Mission[] = [];
    const isTeam = may(viewer, outreachPermissions, 'mission.hold');
    for (const { slug, owner, holderId } of await listMissions(ctx)) {
      const isOther = isTeam ? (holderId ?? owner?.id) !== viewer.acting?.organisationId : owner !== null;
      const mission = isOther || measured.has(slug) ? null : await findMission(ctx, slug);
      if (mission && runsMission(hand, mission)) own.push(mission);
    }
    const tasks = own.flatMap((mission) => missionTasks(mission, called.has(mission.slug), hand.today));
    return [...tasks, ...(await changeTasks(hand, own)), ...(await pressTasks(hand, own))];
  },
};

/** A member was archived, and those who were to meet it have not been told. */
async function changeTasks({ ctx, today }: ActionContext, missions: readonly Mission[]): Promise<Task[]> {
  const tasks: Task[] = [];
  for (const mission of missions.filter((one) => today <= one.endsOn)) {
    const archived = (await archivedMembers(ctx, mission)).map((one) => one.key);
    if (archived.length === 0 || (await countMeetingVisitors(ctx, mission.slug, archived)) === 0) continue;
    const label = inBoth((lang) => missionWords.tellOfArchived[lang](mission.name[lang]));
    tasks.push({ path: `${missionPath(mission)}/retrait`, label, due: mission.startsOn });
  }
  return tasks;
}

/** A delegation that is about to leave has a press kit, which needs a contact. */
async function pressTasks({ ctx, today }: ActionContext, missions: readonly Mission[]): Promise<Task[]> {
  const territory = missions.find((one) => today <= one.endsOn && delegatesOf(one).length > 0)?.owner;
  if (!territory || (await readPressSettings({ db: ctx.db, territory })).email) return [];
  return [
    {
      path: scopedPath('territory', territory, `${pressPath}/modifier`),
      label: checkWords.pressContact,
      due: null,
    },
  ];
}

/** For a mission without results: a delegation before it leaves, unless a call chooses it, and results once it is back. */
function missionTasks(mission: Mission, hasCall: boolean, today: string): Task[] {
  const task = (noun: string, what: Said, due: string | null): Task => ({
    path: `${missionPath(mission)}/${noun}`,
    label: { fr: `${what.fr} : ${mission.name.fr}`, en: `${what.en}: ${mission.name.en}` },
    due,
  });
  if (delegatesOf(mission).length > 0 && addDays(mission.endsOn, askAfterDays) <= today)
    return [task('resultats?saisie=entreprises', missionSurveyWords.collect, null)];
  if (mission.endsOn < today && delegatesOf(mission).length === 0)
    return [task('resultats', missionWords.record, null)];
  return !hasCall && delegatesOf(mission).length === 0
    ? [task('ajout', missionWords.join, mission.startsOn)]
    : [];
}
