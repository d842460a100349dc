import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { callPath, envelopePath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { publishCall } from './actions.ts';
import { legalThreshold } from './ceilings.rules.ts';
import { callWords } from './messages.ts';
import { callQuestions } from './questions.component.ts';

/** /financements/enveloppes/:slug/appel */
export const callForm = actScreens({
  refusals: fundingRefusals,
  load: async (visit) => {
    const envelope = found(await findEnvelope(visit.ctx, visit.params['slug']));
    if (!manages(actionContextOf(visit), envelope)) throw new Stop('FORBIDDEN');
    return envelope;
  },
  page: (visit, envelope) => ({
    title: callWords.publish[visit.lang],
    lead: callWords.publishLead[visit.lang],
    crumbs: [fundingCrumb(visit.lang), { path: envelopePath(envelope), label: envelope.name[visit.lang] }],
    values: {
      opensOn: actionContextOf(visit).today,
      threshold: String(legalThreshold.cents / 100),
      operator: legalThreshold.operator,
    },
    intro: callWords.questionsNext[visit.lang],
    questions: callQuestions(visit.lang),
  }),
  act: (visit, envelope, sent) => publishCall(actionContextOf(visit), envelope, sent),
  next: callPath,
});
