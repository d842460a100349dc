// The form that announces a mission, or changes its plan.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { missionPath, outreachPermissions } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import { ctxForTie, englishCheckField, placeField, tieField } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import type { Mission, MissionPlan, NamedTerritory, Tie } from '../core/model.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { type NewPlan, planMission } from './actions.ts';
import { type MissionText, outdatedEnglish } from './english.queries.ts';
import { proposedRequestsTo, requestsToField } from './meeting-requests.page.ts';
import { missionWords } from './messages.ts';
import { mailedToAll, nobody, type Reach, reachOf, tellAllField, tellerOf } from './news.component.ts';
import { newsWords } from './news.messages.ts';
import { listMissions, listTerritories } from './queries.ts';
import { missionTies } from './ties.queries.ts';

const all = { ...words, ...missionWords };

interface Loaded {
  readonly mission: Mission | null;
  readonly outdated: readonly MissionText[];
  readonly ties: readonly Tie[];
  /** The territory to which all the ties belong. */
  readonly owner: NamedTerritory | null;
  /** There is nothing to choose: the territory has only its own funds. */
  readonly isFixed: boolean;
  readonly isTerritorys: boolean;
  /** For a new mission: those that the holder's awards fund already. */
  readonly funded: readonly MissionPlan[];
  readonly reach: Reach;
}

async function load(visit: Visit): Promise<Loaded> {
  const { ctx, viewer } = visit;
  const mission = 'slug' in visit.params ? await ownMission(visit) : null;
  const every = await missionTies(actionContextOf(visit), mission);
  const mayAnnounce = (['outreach.write', 'mission.own'] as const).some((one) =>
    mayWithAny(viewer, outreachPermissions, one),
  );
  if (every.length === 0 && !mayAnnounce) throw new Stop('FORBIDDEN');
  const asked = every.filter((one) => one.owner && one.owner.id === visit.url.searchParams.get('pour'));
  // Somebody with several mandates may be offered one award twice.
  const ties = (asked.length > 0 ? asked : every).filter(
    (one, rank, offered) => one.id === null || offered.findIndex(({ id }) => id === one.id) === rank,
  );
  const [ownerId, otherId] = new Set(ties.map((one) => one.owner?.id ?? null));
  const owner =
    ownerId && otherId === undefined ? (await listTerritories(ctx)).find((one) => one.id === ownerId) : null;
  const held = new Set(mission ? [] : every.flatMap((one) => (one.holderId && one.id) ?? []));
  return {
    mission,
    outdated: mission ? await outdatedEnglish(ctx, mission.slug) : [],
    ties,
    owner: owner ?? null,
    isFixed: Boolean(owner) && ties.every((one) => one.id === null),
    isTerritorys: Boolean(mission?.owner) || ties.some((one) => one.owner),
    funded: held.size > 0 ? (await listMissions(ctx)).filter((one) => held.has(one.award_id ?? '')) : [],
    reach: mission ? await reachOf(visit, mission) : nobody,
  };
}

function fundedNotice({ lang, href }: Visit, funded: readonly MissionPlan[]): VNode | null {
  if (funded.length === 0) return null;
  return (
    <Notice kind="info" text={all.alreadyFunded[lang]}>
      {funded.map((one) => (
        <p key={one.slug}>
          <a href={href(missionPath(one))}>{one.name[lang]}</a> · {whereAndWhen(one, lang)}
        </p>
      ))}
    </Notice>
  );
}

/** /international/nouvelle-mission, where `pour` names a territory and `aide` an award, and /international/missions/:slug/modification. */
export const missionForm: ActScreens = fieldScreens({
  load,
  fields: (visit, { ties, isFixed, isTerritorys, outdated, reach }: Loaded) =>
    ask
      .group<NewPlan & { readonly tell: boolean }>({
        name: ask.said(all.name),
        isEnglishChecked: englishCheckField(outdated.includes('name')),
        place: placeField,
        startsOn: ask.day(all.startsOn),
        endsOn: ask.day(all.endsOn),
        tie: tieField(ties).askedIf(!isFixed),
        requestsTo: requestsToField(isTerritorys),
        tell: tellAllField(visit, reach),
      })
      .check(
        ({ startsOn, endsOn }) => endsOn < startsOn && { field: 'endsOn', code: 'TOO_EARLY', day: startsOn },
      ),
  page: (visit, { mission, ties, owner, isFixed, isTerritorys, funded }) => {
    const { lang, url } = visit;
    const w = inLang(all, lang);
    const form = owner && isFixed ? { hidden: { tie: owner.id } } : { lead: w.planLead };
    if (!mission) {
      const tie = ties.find((one) => one.id !== null && one.id === url.searchParams.get('aide'));
      return {
        ...form,
        title: w.create,
        crumbs: missionCrumbs(lang, { owner }),
        before: fundedNotice(visit, funded),
        values: { requestsTo: proposedRequestsTo(isTerritorys), ...(tie && { tie }) },
        closed: ties.length === 0 ? w.nothingToTie : null,
      };
    }
    const tie = isFixed ? null : ties.find((one) => one.id === (mission.award?.id ?? null));
    return {
      ...form,
      title: w.change,
      crumbs: crumbsTo(mission, lang),
      saved: { ...mission, place: mission, tie },
      values: { tell: true },
    };
  },
  mails: (_, { reach }) => mailedToAll(reach, newsWords.ifPlanChanges),
  act: (visit, { mission }, sent) =>
    planMission(ctxForTie(visit, sent.values.tie), mission, sent, {
      teller: tellerOf(visit, sent.values.tell),
    }),
  refusals,
  next: missionPath,
});
