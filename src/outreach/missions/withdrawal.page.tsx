// The forms that withdraw or restore a mission, and that merge two.
import { correctionScreens } from '#evidence/parts.tsx';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { missionPath } from '../core/access.rules.ts';
import { refusals } from '../core/messages.ts';
import { tripLine } from '../core/trip.messages.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { callsOfMission } from './calls.queries.ts';
import { missionWords } from './messages.ts';
import {
  isComing,
  mailedToAll,
  mailedToConcerned,
  nobody,
  reachOf,
  tellAllField,
  tellerOf,
  tellField,
} from './news.component.ts';
import { newsWords } from './news.messages.ts';
import { mergeMissions, recordOf, setMissionState } from './withdrawal.actions.ts';
import { findWithdrawal, mergeableInto } from './withdrawn.queries.ts';

export const missionWithdrawal: ActScreens = correctionScreens({
  load: async (visit) => {
    const mission = await ownMission(visit, { withdrawn: true });
    const isMerged = Boolean((await findWithdrawal(visit.ctx, mission.slug))?.mergedInto);
    const reach = isComing(visit, mission) && !isMerged ? await reachOf(visit, mission) : nobody;
    return { mission, isMerged, reach, calls: await callsOfMission(visit.ctx, mission) };
  },
  page: ({ lang }, { mission, calls }) => ({
    record: recordOf(mission),
    crumbs: crumbsTo(mission, lang),
    ownsPage: true,
    lead: missionWords.withdrawLead[lang],
    after: calls.map((call) => (
      <p key={call.path}>
        {missionWords.callsStayOpen[lang]} <a href={addressIn(lang, call.path)}>{call.title[lang]}</a>
      </p>
    )),
  }),
  tell: {
    field: (visit, { reach }) => tellAllField(visit, reach),
    mails: (_, { reach }) => mailedToAll(reach),
  },
  act: (visit, loaded, request, tells) => setMissionState(visit.ctx, loaded, request, tellerOf(visit, tells)),
  refusals,
});

/** /international/missions/:slug/fusion */
export const mergeForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const mission = await ownMission(visit);
    return { mission, others: await mergeableInto(actionContextOf(visit), mission) };
  },
  fields: (visit, { mission, others }) => ({
    other: ask.one(
      missionWords.otherMission,
      others,
      (one, lang) => ({
        value: one.slug,
        label: tripLine(one, lang),
      }),
      { prompt: missionWords.chooseMission },
    ),
    tell: tellField(
      visit,
      newsWords[others.some((one) => one.holderId) ? 'tellAllAndFunder' : 'tellAll'],
      isComing(visit, mission),
    ),
  }),
  page: ({ lang }, { mission, others }) => {
    const w = inLang(missionWords, lang);
    return {
      kicker: tripLine(mission, lang),
      title: w.merge,
      lead: w.mergeLead,
      crumbs: crumbsTo(mission, lang),
      closed: others.length === 0 ? w.nothingToMerge : null,
      values: { tell: true },
    };
  },
  mails: (visit, { mission }) => mailedToConcerned(isComing(visit, mission), newsWords.ifPlanChanges),
  act: (visit, { mission }, { values: { other, tell }, key }) =>
    mergeMissions(visit.ctx, { kept: mission.slug, other: other.slug }, key, tellerOf(visit, tell)),
  refusals,
  next: missionPath,
});
