import { correctionScreens } from '#evidence/parts.tsx';
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { missionPath } from '../core/access.rules.ts';
import { refusals } from '../core/messages.ts';
import { budgetLines } from '../core/model.rules.ts';
import { missionMeasures } from '../core/outcome.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { correctMission } from './actions.ts';
import { delegationWords } from './delegation.messages.ts';
import { readResults } from './queries.ts';
import { measureField, resultDayField } from './results.page.tsx';

export const resultCorrection: ActScreens = correctionScreens({
  load: async (visit) => {
    const mission = await ownMission(visit, { withdrawn: true });
    const results = await readResults(visit.ctx, mission.slug, { withdrawn: true });
    const result = found(results.find((one) => one.id === visit.params['id']));
    return { mission, result, isBudget: budgetLines.some((line) => line === result.measure) };
  },
  fields: (_, { mission, result, isBudget }) => ({
    value: measureField(result.measure),
    asOf: resultDayField(mission, isBudget),
    source: ask.source(),
  }),
  page: ({ lang }, { mission, result }) => ({
    record: {
      kind: 'outreach/mission_result',
      id: result.id,
      title: missionMeasures[result.measure].name,
      listedOn: missionPath(mission),
    },
    crumbs: crumbsTo(mission, lang),
    ...(result.answered !== null && { lead: delegationWords.publishedOnce[lang] }),
    saved: result,
  }),
  act: ({ ctx }, { mission }, request) => correctMission(ctx, mission, request),
  refusals,
});
