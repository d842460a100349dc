import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { Documents, MissingFilesNotice, SignedCopies } from '../agreements/documents.component.tsx';
import { agreementWords } from '../agreements/messages.ts';
import { amendmentWords } from '../amendments/messages.ts';
import { stepWords } from '../applications/messages.ts';
import { copyVersion } from '../model/signed-copy.rules.ts';
import type { StepPage, StepReading } from './step-content.component.ts';

export function copyContext(reading: StepReading): VNode {
  const last = reading.documents.findLast(({ kind }) => kind === 'agreement' || kind === 'amendment');
  return (
    <>
      {last?.kind === 'amendment' && (
        <Notice kind="info" text={amendmentWords.signBoth[reading.visit.lang]} />
      )}
      <SignedCopies {...reading} />
      {reading.documents.length > 0 && <Documents {...reading} />}
    </>
  );
}

export function copyForm(reading: StepReading): StepPage {
  const { lang } = reading.visit;
  return {
    before: copyContext(reading),
    questions: [
      { kind: 'files', name: 'files', label: stepWords.agreement[lang], hint: agreementWords.copyHint[lang] },
    ],
  };
}

export function copyReviewForm(reading: StepReading): StepPage {
  const { lang } = reading.visit;
  const w = inLang(agreementWords, lang);
  return {
    before: (
      <>
        <MissingFilesNotice {...reading} />
        {copyContext(reading)}
      </>
    ),
    hidden: { seen: copyVersion(reading.application.signedCopies) },
    button: stepWords.conclude[lang],
    questions: [
      { kind: 'radio', name: 'outcome', label: w.outcome, choices: choicesOf(w, ['accepted', 'rejected']) },
      {
        kind: 'long',
        name: 'reasons',
        label: w.rejectionReason,
        hint: w.reasonHint,
        when: { name: 'outcome', is: ['rejected'] },
      },
    ],
  };
}
