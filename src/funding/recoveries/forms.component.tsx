import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Application, Claim } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { overpaymentToNotify } from '../model/debt.rules.ts';
import type { LetterParties } from '../model/parties.rules.ts';
import { openClaim, openRecovery, recoveryVersion, usualDays } from '../model/recovery.rules.ts';
import { overpaymentText, recoveryWords, writtenIn } from './messages.ts';
import { RecoveryCard } from './section.component.tsx';

type Page = FormContent & Pick<ActPage, 'before'>;

function languageNotice(lang: Lang, documentLang: Lang): VNode | null {
  return lang === documentLang ? null : <Notice kind="info" text={writtenIn[documentLang][lang]} />;
}

export function noticeForm({ visit, application }: Reading, documentLang: Lang): Page {
  const { lang } = visit;
  const w = inLang(recoveryWords, lang);
  const hint = worded(stepWords.outstanding, { amount: awardTotals(application).outstanding }, lang);
  const over = overpaymentToNotify(application);
  return {
    before: languageNotice(lang, documentLang),
    values: {
      ...(over && overpaymentText(over, documentLang)),
      amount: typedAmount(over?.cents ?? null, lang),
      replyUntil: addDays(actionContextOf(visit).today, usualDays),
    },
    questions: [
      { kind: 'amount', name: 'amount', label: fundingWords.euros[lang], hint },
      { kind: 'long', name: 'grounds', label: w.grounds, hint: w.groundsHint },
      { kind: 'long', name: 'calculation', label: w.calculation, lines: 4, optional: true },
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

/** An agreement's signatory is one text: a name, then a capacity after a comma. */
function knownSignatory({ funder, signatory }: LetterParties): Pick<Claim, 'signatory' | 'capacity'> {
  if (signatory === null) return { signatory: funder.representative, capacity: funder.capacity ?? '' };
  const [name = '', ...capacity] = signatory.split(',');
  return { signatory: name.trim(), capacity: capacity.join(',').trim() };
}

/** Starts from the claim to correct, or else from the notice. */
export function claimForm(reading: Reading, parties: LetterParties | null, documentLang: Lang): Page {
  const { lang } = reading.visit;
  const w = inLang(recoveryWords, lang);
  const recovery = openRecovery(reading.application);
  const claim = recovery?.claim;
  const signer = claim ?? (parties && knownSignatory(parties));
  const reply: Question = { kind: 'long', name: 'reply', label: w.copiedReply, optional: true, lines: 3 };
  const content = aboutOpenRecovery(reading, [
    ...(claim ? [] : [reply]),
    { kind: 'text', name: 'reference', label: w.reference, width: 'medium' },
    { kind: 'amount', name: 'amount', label: fundingWords.euros[lang], hint: w.lowerHint },
    { kind: 'long', name: 'grounds', label: w.decisionGrounds, hint: w.groundsHint },
    { kind: 'long', name: 'calculation', label: w.calculation, lines: 5 },
    { kind: 'day', name: 'dueOn', label: w.dueOn },
    { kind: 'long', name: 'appeal', label: w.appeal, hint: w.appealHint, lines: 3 },
    { kind: 'text', name: 'signatory', label: w.signatory, hint: w.signatoryHint, optional: true },
    { kind: 'text', name: 'capacity', label: w.capacity },
  ]);
  return {
    ...content,
    before: (
      <>
        {content.before}
        {languageNotice(lang, documentLang)}
      </>
    ),
    values: {
      reference: claim?.reference ?? '',
      amount: typedAmount((claim ?? recovery)?.cents ?? null, lang),
      grounds: (claim ?? recovery)?.grounds ?? '',
      calculation: (claim ?? recovery)?.calculation ?? '',
      dueOn: claim?.dueOn ?? addDays(actionContextOf(reading.visit).today, usualDays),
      appeal: claim?.appeal ?? recoveryWords.usualAppeal[documentLang],
      signatory: signer?.signatory ?? '',
      capacity: signer?.capacity ?? '',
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

/** Under the amount of a return. The outstanding amount of a grant is not owed, so a claim replaces it. */
export function returnHint(application: Application, lang: Lang): string {
  const outstanding = worded(stepWords.outstanding, { amount: awardTotals(application).outstanding }, lang);
  const owed = application.instrument === 'grant' ? openRecovery(application) : openClaim(application);
  if (!owed) return outstanding;
  const left = worded(
    owed.claim ? stepWords.leftToRecover : recoveryWords.noticeLeft,
    { amount: owed.left },
    lang,
  );
  return application.instrument === 'grant' ? left : `${left} ${outstanding}`;
}

/** In the form of a return, the box that sets it against the open recovery. */
export function claimQuestions(application: Application, lang: Lang): Question[] {
  const recovery = openRecovery(application);
  if (!recovery) return [];
  const { id, claim, left: amount } = recovery;
  const box = { kind: 'tick', name: 'claim', value: id, optional: true } as const;
  if (claim)
    return [{ ...box, label: worded(recoveryWords.againstClaim, { text: claim.reference, amount }, lang) }];
  const hint = recoveryWords.againstNoticeHint[lang];
  return [{ ...box, label: worded(recoveryWords.againstNotice, { amount }, lang), hint }];
}

/** That box starts ticked, unless the money may be an instalment of a loan that nothing has been claimed of yet. */
export function claimValues(application: Application): Record<string, string> {
  const recovery = openRecovery(application);
  const isExpected = recovery && (recovery.claim || application.instrument === 'grant');
  return isExpected ? { kind: 'repayment', claim: recovery.id } : {};
}
