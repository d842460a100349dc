import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { instrumentNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { shareRules } from '../model/call.rules.ts';
import { callPath, envelopePath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { publishCall } from './actions.ts';
import { legalThreshold } from './ceilings.rules.ts';
import { callWords, demandNames, purposeNames } from './messages.ts';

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
    questions: questions(visit.lang),
  }),
  act: (visit, envelope, sent) => publishCall(actionContextOf(visit), envelope, sent),
  next: callPath,
});

function questions(lang: Lang): Question[] {
  const w = inLang(callWords, lang);
  const ticks = (names: Readonly<Record<string, Said>>) =>
    Object.entries(names).map(([name, said]): Question => ({ kind: 'tick', name, label: said[lang] }));
  return [
    { kind: 'said', name: 'title', label: w.title },
    { kind: 'choice', name: 'purpose', label: w.purpose, choices: choicesOf(inLang(purposeNames, lang)) },
    { kind: 'day', name: 'opensOn', label: w.opensOn },
    { kind: 'day', name: 'closesOn', label: w.closesOn, optional: true },
    { kind: 'group', name: 'instruments', label: w.instruments, questions: ticks(instrumentNames) },
    {
      kind: 'rows',
      name: 'check',
      label: w.check,
      more: w.moreChecks,
      questions: [{ kind: 'said', name: 'text', label: w.wording }],
    },
    {
      kind: 'rows',
      name: 'track',
      label: w.track,
      hint: w.tracksNote,
      more: w.moreTracks,
      questions: [
        { kind: 'text', name: 'name', label: w.trackName },
        { kind: 'amount', name: 'min', label: w.min, optional: true },
        { kind: 'amount', name: 'max', label: w.max, optional: true },
      ],
    },
    { kind: 'group', name: 'demands', label: w.demands, questions: ticks(demandNames) },
    ...shareRules.map(
      (name): Question => ({ kind: 'number', name, label: w[name], hint: w.perCent, optional: true }),
    ),
    { kind: 'number', name: 'acceptMonths', label: w.acceptMonths, optional: true },
    { kind: 'amount', name: 'threshold', label: w.threshold, hint: w.thresholdLaw },
    { kind: 'choice', name: 'operator', label: w.operator, choices: choicesOf(w, ['above', 'from']) },
  ];
}
