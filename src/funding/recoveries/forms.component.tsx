import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { overpaid } from '../calls/ceilings.rules.ts';
import { fundingWords } from '../core/messages.ts';
import { typedAmount } from '../core/typed-amount.component.ts';
import type { Application } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { openClaim, openRecovery, recoveryVersion } from '../model/recovery.rules.ts';
import { recoveryWords } from './messages.ts';
import { RecoveryCard } from './section.component.tsx';

type Page = FormContent & Pick<ActPage, 'before'>;

/** Suggested for the reply and for the repayment. */
const usualDays = 30;

export function noticeForm({ visit, application }: Reading): Page {
  const { lang } = visit;
  const w = inLang(recoveryWords, lang);
  const hint = worded(stepWords.outstanding, { amount: awardTotals(application).outstanding }, lang);
  return {
    values: {
      amount: typedAmount(overpaid(application) || null, lang),
      replyUntil: addDays(actionContextOf(visit).today, usualDays),
    },
    questions: [
      { kind: 'amount', name: 'amount', label: fundingWords.euros[lang], hint },
      { kind: 'long', name: 'grounds', label: w.grounds, hint: w.groundsHint },
      { kind: 'day', name: 'replyUntil', label: w.replyUntil },
    ],
  };
}

function aboutOpenRecovery(reading: Reading, questions: readonly Question[]): Page {
  const recovery = openRecovery(reading.application);
  return {
    before: recovery && <RecoveryCard {...reading} recovery={recovery} heading="h2" />,
    hidden: { seen: recovery ? recoveryVersion(recovery) : '' },
    questions,
  };
}

export function replyForm(reading: Reading): Page {
  const { lang } = reading.visit;
  return aboutOpenRecovery(reading, [
    { kind: 'long', name: 'said', label: recoveryWords.said[lang] },
    {
      kind: 'files',
      name: 'files',
      label: stepWords.receipts[lang],
      hint: stepWords.fileHint[lang],
      optional: true,
    },
  ]);
}

export function abandonRecoveryForm(reading: Reading): Page {
  return aboutOpenRecovery(reading, [
    { kind: 'long', name: 'reasons', label: applicationWords.reasons[reading.visit.lang] },
  ]);
}

/** Starts from the claim to correct, or else from the notice. */
export function claimForm(reading: Reading): Page {
  const { lang } = reading.visit;
  const w = inLang(recoveryWords, lang);
  const recovery = openRecovery(reading.application);
  const claim = recovery?.claim;
  const reply: Question = { kind: 'long', name: 'reply', label: w.copiedReply, optional: true, lines: 3 };
  return {
    ...aboutOpenRecovery(reading, [
      ...(claim ? [] : [reply]),
      { kind: 'text', name: 'reference', label: w.reference, width: 'medium' },
      { kind: 'amount', name: 'amount', label: fundingWords.euros[lang] },
      { kind: 'long', name: 'grounds', label: w.decisionGrounds, hint: w.groundsHint },
      { kind: 'long', name: 'calculation', label: w.calculation, lines: 3 },
      { kind: 'day', name: 'dueOn', label: w.dueOn },
      { kind: 'long', name: 'appeal', label: w.appeal, hint: w.appealHint, lines: 3 },
      { kind: 'text', name: 'capacity', label: w.capacity },
    ]),
    values: {
      reference: claim?.reference ?? '',
      amount: typedAmount((claim ?? recovery)?.cents ?? null, lang),
      grounds: (claim ?? recovery)?.grounds ?? '',
      calculation: claim?.calculation ?? '',
      dueOn: claim?.dueOn ?? addDays(actionContextOf(reading.visit).today, usualDays),
      appeal: claim?.appeal ?? w.usualAppeal,
      capacity: claim?.capacity ?? '',
    },
  };
}

export function insolvencyForm({ visit: { lang }, application: { insolvency } }: Reading): Page {
  const w = inLang(recoveryWords, lang);
  const optional = Boolean(insolvency?.publishedOn);
  return {
    saved: { publishedOn: insolvency?.publishedOn ?? '', declaredOn: insolvency?.declaredOn ?? '' },
    questions: [
      { kind: 'day', name: 'publishedOn', label: w.publishedOn, hint: w.publishedHint, optional },
      { kind: 'day', name: 'declaredOn', label: w.declaredOn, hint: w.declaredHint, optional: true },
    ],
  };
}

/** In the form of a return, the box that sets it against the open claim. */
export function claimQuestions(application: Application, lang: Lang): Question[] {
  const recovery = openClaim(application);
  if (!recovery) return [];
  const label = worded(
    recoveryWords.againstClaim,
    { text: recovery.claim.reference, amount: recovery.left },
    lang,
  );
  return [{ kind: 'tick', name: 'claim', value: recovery.id, label, optional: true }];
}

/** That box starts ticked. */
export function claimValues(application: Application): Record<string, string> {
  const recovery = openClaim(application);
  return recovery ? { kind: 'repayment', claim: recovery.id } : {};
}
