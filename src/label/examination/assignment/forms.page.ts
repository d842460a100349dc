import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Mailed } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { idIn } from '../../core/id-param.page.ts';
import { conflictRefusals } from '../conflicts/messages.ts';
import { type PairChoices, pairFaults, pairQuestions } from '../conflicts/pair-form.page.ts';
import { recomputeConflicts } from '../jury/conflict-refresh.actions.ts';
import { juryRefusals } from '../jury/messages.ts';
import { atField, reasonForm } from '../jury/reason-form.page.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { applyAssignment, choosePair, endPairChoice, withdrawAssignments } from './actions.ts';
import { assignmentRefusals, assignmentWords } from './messages.ts';
import { type JuryToAssign, readTerms } from './propose.rules.ts';
import { readJury } from './queries.ts';

export function assignmentPath({ params }: Visit): string {
  return `/jury/${params['session']}/affectation`;
}

export const toAssignedExperts: Mailed = {
  to: { fr: 'chaque expert qui reçoit un dossier', en: 'each expert who gets an application' },
};

async function juryOf({ ctx, params }: Visit): Promise<JuryToAssign> {
  return readJury(ctx, found(await findSession(ctx, params['session'] ?? '')).id);
}

/** Looks for conflicts again, then saves the proposal that was shown. Its hidden fields are the settings and the proposal's hash. */
export const proposalApproval = declareForm<Readonly<Record<string, string>>, string, unknown>({
  load: async (visit) => (await visit.form()).values,
  form: (visit, hidden) => ({
    path: assignmentPath(visit),
    hidden,
    intro: assignmentWords.applyMeans[visit.lang],
    button: assignmentWords.apply[visit.lang],
  }),
  mails: toAssignedExperts,
  act: async (visit, _hidden, { form }) => {
    await recomputeConflicts(visit.ctx);
    const done = await applyAssignment(visit.ctx, visit.viewer, {
      session: visit.params['session'] ?? '',
      terms: readTerms(form.text, await juryOf(visit)),
      seen: form.text('seen'),
      publicUrl: visit.site.publicUrl,
    });
    // Sent twice, everything is assigned already.
    return !done.ok && done.refusals.includes('NOTHING_NEW') ? ok(null) : done;
  },
  refusals: assignmentRefusals,
  back: (visit) => `${assignmentPath(visit)}#now`,
});

export const pairChoice = declareForm<PairChoices, string, unknown>({
  load: juryOf,
  form: (visit, jury) => {
    const w = inLang(assignmentWords, visit.lang);
    const choices = [
      { value: 'taken', label: w.taken },
      { value: 'barred', label: w.barred },
    ];
    return {
      path: `${assignmentPath(visit)}/couples`,
      questions: [
        ...pairQuestions(visit.lang, jury),
        { kind: 'choice', name: 'choice', label: w.choice, choices, prompt: false },
        { kind: 'long', name: 'reason', label: w.reason },
      ],
      button: { label: w.fix, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer, params }, _jury, { form }) => {
    const faults = pairFaults(form);
    if (faults.length > 0) return refuse(...faults);
    const done = await choosePair(ctx, viewer, {
      session: params['session'] ?? '',
      expert: idIn(form.text('expert')),
      dossier: idIn(form.text('dossier')),
      reason: form.text('reason'),
      choice: form.text('choice') === 'barred' ? 'barred' : 'taken',
    });
    return atField('expert', done);
  },
  refusals: { ...juryRefusals, ...conflictRefusals, ...assignmentRefusals },
  back: (visit) => `${assignmentPath(visit)}#hand`,
});

export const pairChoiceEnd = declareForm({
  load: ({ params }) => idIn(params['id']),
  form: (visit, id) => ({
    path: `${assignmentPath(visit)}/couples/${id}/fin`,
    button: { label: assignmentWords.leave[visit.lang], kind: 'quiet' },
  }),
  act: ({ ctx, params }, id) => endPairChoice(ctx, { session: params['session'] ?? '', id }),
  refusals: {},
  back: (visit) => `${assignmentPath(visit)}#hand`,
});

/** Withdraws one assignment, or all of them when no `id` is sent. */
export const withdrawal = reasonForm({
  words: {
    folded: assignmentWords.withdraw,
    intro: assignmentWords.withdrawMeans,
    button: assignmentWords.withdrawNow,
  },
  act: ({ ctx, params }, reason, id) =>
    withdrawAssignments(ctx, { session: params['session'] ?? '', id: id ? idIn(id) : null, reason }),
  back: assignmentPath,
});
