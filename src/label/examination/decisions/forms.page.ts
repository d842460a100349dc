import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
// The forms of a decision's page.
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { afterSignature, toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { asAuthority, forStep } from '../../candidature/candidatures/route-guards.page.ts';
import { idIn } from '../../core/id-param.page.ts';
import { stepWaited } from '../../model/approval-chain.rules.ts';
import { atField } from '../jury/reason-form.page.ts';
import { answerAppeal } from './appeals.actions.ts';
import { keepAct } from './document.page.ts';
import { dropWithdrawal } from './draft.actions.ts';
import { tellIntention } from './intention.actions.ts';
import type { MailPlace } from './mail.messages.ts';
import { decisionPlace, signerNotice } from './mail-link.page.ts';
import { decisionRefusals, decisionWords, withdrawalWords } from './messages.ts';
import { type DecisionFile, findDecisionFile, standingOf } from './queries.ts';
import { signDecision } from './signing.actions.ts';
import { suspendLabel } from './suspension/actions.ts';

export async function fileOfVisit(visit: Visit): Promise<DecisionFile> {
  return found(await findDecisionFile(visit.ctx, visit.params['slug'] ?? ''));
}

export function decisionPath({ params }: Visit): string {
  return `/decisions/${params['slug']}`;
}

async function subjectOf(visit: Visit): Promise<{ slug: string; place: MailPlace }> {
  const { candidature } = await fileOfVisit(visit);
  return { slug: candidature.slug, place: decisionPlace(visit, candidature) };
}

async function versionSent(visit: Visit): Promise<number> {
  return Number((await visit.form()).text('version'));
}

const shared = { refusals: decisionRefusals, back: decisionPath };
const textFaults = /^(COMMENT_REQUIRED|TEXT_REQUIRED|TEXT_TOO_LONG)$/;

/** Approves the draft, or asks for changes; the last approval takes the decision. The page gives the buttons. */
export const draftAnswer = declareForm<number, string, unknown>({
  ...shared,
  load: versionSent,
  form: (visit, version) => {
    const w = inLang(decisionWords, visit.lang);
    return {
      path: `${decisionPath(visit)}/reponse`,
      hidden: { version: String(version) },
      questions: [{ kind: 'long', name: 'comment', label: w.comment, hint: w.commentHint, maxlength: 5000 }],
      button: [],
    };
  },
  mails: async (visit) => afterSignature(await toTeam(visit)),
  act: async (visit, version, { form }) => {
    const { candidature, draft, reports } = await fileOfVisit(visit);
    const signer = forStep(
      visit,
      draft && stepWaited(draft.steps, standingOf(draft, candidature, reports).signed),
    );
    const input = {
      slug: candidature.slug,
      version,
      answer: form.text('answer') === 'approved' ? 'approved' : 'requires_modification',
      comment: form.text('comment'),
      place: decisionPlace(visit, candidature),
      next: signerNotice(visit, candidature),
    } as const;
    return atField(
      'comment',
      await signDecision(signer.ctx, signer.viewer, input, keepAct(signer)),
      textFaults,
    );
  },
});

/** Tells the applicant that an unfavourable decision is being considered. */
export const intention = declareForm<number, string, unknown>({
  ...shared,
  load: versionSent,
  form: (visit, version) => ({
    path: `${decisionPath(visit)}/intention`,
    hidden: { version: String(version) },
    button: decisionWords.tell[visit.lang],
  }),
  mails: toTeam,
  act: async (visit, version) => {
    const { ctx, viewer } = asAuthority(visit);
    return tellIntention(ctx, viewer, { ...(await subjectOf(visit)), version });
  },
});

export const appealAnswer = declareForm<string, string, unknown>({
  ...shared,
  load: ({ params }) => idIn(params['id']),
  form: (visit, appealId) => {
    const w = inLang(decisionWords, visit.lang);
    return {
      path: `${decisionPath(visit)}/recours/${appealId}`,
      questions: [{ kind: 'long', name: 'answer-reasons', label: w.appealReasons, lines: 5 }],
      button: [
        { label: w.uphold, name: 'answer', value: 'upheld' },
        { label: w.dismiss, name: 'answer', value: 'dismissed', kind: 'secondary' },
      ],
    };
  },
  mails: toTeam,
  act: async (visit, appealId, { form }) => {
    const { ctx, viewer } = asAuthority(visit);
    const typed = { appealId, answer: form.text('answer'), reasons: form.text('answer-reasons') };
    const done = await answerAppeal(ctx, viewer, { ...(await subjectOf(visit)), ...typed });
    return atField('answer-reasons', done, textFaults);
  },
});

export const suspension = declareForm<'suspended' | 'suspension_lifted', string, unknown>({
  ...shared,
  load: async (visit) =>
    (await visit.form()).text('event') === 'suspended' ? 'suspended' : 'suspension_lifted',
  form: (visit, event) => {
    const w = inLang(decisionWords, visit.lang);
    const hint = event === 'suspended' ? w.suspendHint : w.liftHint;
    return {
      path: `${decisionPath(visit)}/suspension`,
      hidden: { event },
      questions: [{ kind: 'long', name: 'reasons', label: w.reasons, hint, lines: 4 }],
      button: event === 'suspended' ? { label: w.suspend, kind: 'danger' } : w.lift,
    };
  },
  mails: toTeam,
  act: async (visit, event, { form }) => {
    const { ctx, viewer } = asAuthority(visit);
    const input = { ...(await subjectOf(visit)), event, reasons: form.text('reasons') };
    return atField('reasons', await suspendLabel(ctx, viewer, input), textFaults);
  },
});

export const withdrawalDrop = declareForm<null, string, unknown>({
  ...shared,
  load: () => null,
  form: (visit) => ({
    path: `${decisionPath(visit)}/abandon`,
    button: { label: withdrawalWords.drop[visit.lang], kind: 'secondary' },
  }),
  mails: async (visit) => ({ ...(await toTeam(visit)), atMost: true }),
  act: async (visit) => {
    const { ctx, viewer } = asAuthority(visit);
    return dropWithdrawal(ctx, viewer, await subjectOf(visit));
  },
});
