// /territoire/mises-en-relation/selection/suivi: what the team records about a selection of introductions.
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { withSelection } from '#kit/lists/rows.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { reportOutcome } from './answer.actions.ts';
import { eraseSenders } from './erase.actions.ts';
import { missionField } from './fields.component.ts';
import { followUps, introductionList } from './list.page.tsx';
import { outcomeNames, requestRefusals, stageNames } from './request.messages.ts';
import {
  type Answer,
  answers,
  type FindMissions,
  hasSender,
  type Introduction,
  type MissionChoice,
  type Outcome,
} from './rules.ts';
import { recordAnswers, tieToMission } from './team.actions.ts';
import { teamWords as w } from './team.messages.ts';

function idsOf(rows: readonly Introduction[]): string[] {
  return rows.map((row) => row.id);
}

const answerForm = bulkFieldForm<Introduction, { answer: Answer }>({
  load: async (visit) => ({
    list: await introductionList(visit, []),
    applies: followUps.reponse.applies,
    versionOf: (row) => row.answer ?? '',
    fields: ask.group({ answer: ask.choice(w.answer, stageNames, { among: answers, kind: 'radio' }) }),
    page: { title: w.recordAnswer[visit.lang], lead: w.answerLead[visit.lang] },
    mails: (rows) => ({ to: 2 * rows.length, atMost: true }),
    act: ({ ctx, site }, rows, { values }) => recordAnswers(ctx, site, idsOf(rows), values.answer),
  }),
  refusals: {},
});

const outcomeForm = bulkFieldForm<Introduction, { outcome: Outcome | 'unknown' }>({
  load: async (visit) => ({
    list: await introductionList(visit, []),
    applies: followUps.suite.applies,
    fields: ask.group({
      outcome: ask.choice(w.outcome, { ...outcomeNames, unknown: w.useAnswers }, { kind: 'radio' }),
    }),
    page: { title: w.recordOutcome[visit.lang], lead: w.outcomeLead[visit.lang] },
    act: ({ ctx }, rows, { values: { outcome } }) =>
      reportOutcome({ ctx, allowed: editors }, 'team', idsOf(rows), outcome === 'unknown' ? null : outcome),
  }),
  refusals: requestRefusals,
});

const eraseForm = bulkFieldForm<Introduction, object>({
  load: async (visit) => ({
    list: await introductionList(visit, []),
    applies: followUps.effacement.applies,
    fields: ask.group({}),
    page: {
      title: w.erase[visit.lang],
      lead: w.eraseLead[visit.lang],
      button: { label: w.erase[visit.lang], kind: 'danger' },
    },
    act: ({ ctx }, rows) => eraseSenders(ctx, editors, rows.filter(hasSender)),
  }),
  refusals: {},
});

function missionForm(findMissions: FindMissions): ActScreens {
  return bulkFieldForm<Introduction, { mission: MissionChoice | null }>({
    load: async (visit) => {
      const missions = await findMissions(visit.ctx);
      return {
        list: await introductionList(visit, missions),
        applies: followUps.mission.applies,
        fields: ask.group({ mission: missionField(missions) }),
        page: { title: w.tie[visit.lang], lead: w.tieLead[visit.lang] },
        act: ({ ctx }, rows, { values }) => tieToMission(ctx, idsOf(rows), values.mission?.slug ?? null),
      };
    },
    refusals: {},
  });
}

/** One address for several forms on a selection, told apart by the `act` of its query. The key `''` is for none. */
export function byAct(forms: Readonly<Record<string, ActScreens>>): ActScreens {
  const screen =
    (method: 'show' | 'post'): Screen =>
    async (visit: Visit) => {
      const act = (await withSelection(visit)).url.searchParams.get('act') ?? '';
      return found(Object.hasOwn(forms, act) ? forms[act] : null)[method](visit);
    };
  return { upload: false, show: screen('show'), post: screen('post') };
}

export function followUpForm(findMissions: FindMissions): ActScreens {
  return byAct({
    '': outcomeForm,
    suite: outcomeForm,
    reponse: answerForm,
    mission: missionForm(findMissions),
    effacement: eraseForm,
  });
}
