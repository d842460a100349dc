import { untypedCorrectionScreens } from '#evidence/parts.tsx';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { missionPath, runsMission } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import { sourceFields, sourceQuestions } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import type { Mission } from '../core/model.rules.ts';
import { missionMeasures, resultSaid } from '../core/outcome.rules.ts';
import { correctResult, withdrawMission } from './actions.ts';
import { missionWords } from './messages.ts';
import { findMission, readResults } from './queries.ts';

async function writable(visit: Visit): Promise<Mission> {
  const mission = await findMission(visit.ctx, visit.params['slug'], { withdrawn: true });
  return found(mission && runsMission(actionContextOf(visit), mission) ? mission : null);
}

export const missionWithdrawal = untypedCorrectionScreens({
  load: writable,
  page: ({ lang }, mission) => ({
    record: {
      kind: 'outreach/mission',
      id: mission.slug,
      title: mission.name,
      listedOn: missionPath(mission),
    },
    crumbs: missionCrumbs(lang, mission, { path: missionPath(mission), label: mission.name[lang] }),
    ownsPage: true,
    lead: missionWords.withdrawLead[lang],
  }),
  act: (visit, mission, request) => withdrawMission(actionContextOf(visit), mission, request),
  refusals,
});

export const resultCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const mission = await writable(visit);
    const results = await readResults(visit.ctx, mission.slug, { withdrawn: true });
    return { mission, result: found(results.find((one) => one.id === visit.params['id'])) };
  },
  page: ({ lang }, { mission, result: { id, measure, value, asOf, source } }) => {
    const { name, definition } = missionMeasures[measure];
    return {
      record: { kind: 'outreach/mission_result', id, title: name, listedOn: missionPath(mission) },
      crumbs: missionCrumbs(lang, mission, { path: missionPath(mission), label: mission.name[lang] }),
      questions: [
        { kind: 'number', name: measure, label: name[lang], hint: definition[lang] },
        { kind: 'day', name: 'asOf', label: words.date[lang] },
        ...sourceQuestions(lang),
      ],
      saved: {
        [measure]: missionMeasures[measure].unit ? `${value}` : resultSaid(measure, value, lang),
        asOf,
        ...sourceFields(source),
      },
    };
  },
  act: (visit, { mission, result }, request) =>
    correctResult(actionContextOf(visit), mission, result.measure, request),
  refusals,
});
