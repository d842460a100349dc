import { pieceStream } from '#evidence/public.ts';
import { closingWords } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { paperAccept } from '#kit/files/photo-upload.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { fundingRefusals as refusals } from '../core/refusals.messages.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { type Call, callAt } from '../model/call.rules.ts';
import { callPath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { callCrumbs } from './call.component.tsx';
import { callValues } from './form.rules.ts';
import { toWaiting } from './mailed.component.ts';
import { callWords } from './messages.ts';
import { callQuestions } from './questions.component.ts';
import { callRules } from './rules-document.component.ts';
import { addRulesFile, correctCall } from './versions.actions.ts';
import { mayAddRules, rulesFile } from './versions.queries.ts';

const files = { maxBytes: 20_000_000, allowed: ['pdf'] } as const;

/** The call at this address, for its manager only. */
export async function managedCall(visit: Visit): Promise<Call> {
  const call = found(await findCall(visit.ctx, visit.params['slug']));
  if (!manages(actionContextOf(visit), call.envelope)) throw new Stop('FORBIDDEN');
  return call;
}

/** The call at this address, in the version that `?version=` names, or else the last. */
export async function askedVersion({ ctx, params, url }: Visit): Promise<Call> {
  const call = found(await findCall(ctx, params['slug']));
  const asked = url.searchParams.get('version') ?? String(call.version);
  return callAt(call, found(call.versions.find((one) => String(one.version) === asked)).version);
}

/** A closing that has passed is confirmed with a box, under the hour. */
function correctionQuestions(visit: Visit): Question[] {
  const questions = callQuestions(visit.lang);
  if (!wasRefusedWith(visit, 'CLOSING_PASSED')) return questions;
  const w = inLang(closingWords, visit.lang);
  const box: Question = { kind: 'tick', name: 'pastClosing', label: w.confirmPast, hint: w.confirmPastHint };
  return questions.flatMap((one) => (one.name === 'closesAt' ? [one, box] : [one]));
}

/** /financements/appels/:slug/modification */
export const correctionForm = actScreens({
  refusals,
  files,
  load: managedCall,
  page: (visit, call) => {
    const { lang } = visit;
    const w = inLang(callWords, lang);
    return {
      title: w.correct,
      lead: w.correctLead,
      crumbs: callCrumbs(lang, call),
      before: MissingMail({ visit }),
      saved: callValues(call),
      questions: [
        { kind: 'long', name: 'reason', label: w.reason, hint: w.reasonHint, lines: 2 },
        ...correctionQuestions(visit),
        {
          kind: 'files',
          name: 'files',
          label: w.newRulesFile,
          hint: w.rulesFileHint,
          accept: paperAccept,
          multiple: true,
          optional: true,
        },
      ],
      button: w.publishVersion,
    };
  },
  mails: toWaiting,
  act: (visit, call, sent) => correctCall(actionContextOf(visit), call, sent),
  next: (_, __, call) => `${callPath(call)}?fait=version`,
});

/** /financements/appels/:slug/reglement */
export const rulesForm = actScreens({
  refusals,
  files,
  load: async (visit) => {
    const call = await managedCall(visit);
    return { call, isAllowed: await mayAddRules(visit.ctx, call) };
  },
  page: ({ lang }, { call, isAllowed }) => {
    const w = inLang(callWords, lang);
    return {
      title: w.addRules,
      lead: w.addRulesLead,
      crumbs: callCrumbs(lang, call),
      closed: isAllowed ? null : refusals.RULES_NEED_VERSION[lang],
      questions: [
        {
          kind: 'files',
          name: 'files',
          label: w.rulesFile,
          hint: w.rulesFileHint,
          accept: paperAccept,
          multiple: true,
        },
      ],
    };
  },
  act: (visit, { call }, sent) => addRulesFile(actionContextOf(visit), call, sent),
  next: (_, __, { call }) => `${callPath(call)}?fait=reglement`,
});

/** GET /financements/appels/:slug/reglement.pdf: the manager's document, or else the call's page as a PDF. */
export const downloadRules: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const call = await askedVersion(visit);
  const uploaded = await rulesFile(ctx, call);
  if (uploaded) return found(await pieceStream(ctx, uploaded));
  const asked = { record: `${call.slug}/${call.version}`, lang, format: 'pdf' } as const;
  return issuedDownload(ctx, callRules, asked, `reglement-${call.slug}-${call.version}`);
};
