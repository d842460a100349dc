// What the sections of an award's page share: their own buttons, and the links to their documents.

import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { signatureWords } from '../core/signature.messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { isOpenTo, type Step, steps } from '../model/application-state.rules.ts';
import type { DocumentFormat } from '../model/document.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { openClaim } from '../model/recovery.rules.ts';
import { mayTake, withAnyMandate } from '../model/rights.rules.ts';
import type { Reading } from './list.component.tsx';
import { editTitles, stepTitles } from './messages.ts';

export function stepTitle(application: Application, step: Step): Said {
  if (step === 'amend' && pendingAmendment(application)) return editTitles.amend;
  if (step === 'waiveReport' && application.reportWaiver) return editTitles.waiveReport;
  if (step === 'sendCopy' && application.signedCopies.length === 0) return signatureWords.sendFirst;
  return step === 'claim' && openClaim(application) ? editTitles.claim : stepTitles[step];
}

/** Those of these steps that this reader can take now. */
export function openSteps({ visit, application }: Reading, among: readonly Step[]): Step[] {
  const hand = actionContextOf(visit);
  return among.filter(
    (step) => isOpenTo(application, step) && withAnyMandate(hand, (one) => mayTake(one, application, step)),
  );
}

export function StepLinks({
  among,
  ...reading
}: Reading & { readonly among: readonly Step[] }): VNode | null {
  const { visit, application } = reading;
  const open = openSteps(reading, among);
  if (open.length === 0) return null;
  return (
    <div class="row no-print">
      {open.map((step) => (
        <a
          key={step}
          class="button"
          data-kind="secondary"
          href={visit.href(`${applicationPath(application.id)}/${steps[step].noun}`)}
        >
          {stepTitle(application, step)[visit.lang]}
        </a>
      ))}
    </div>
  );
}

interface DocumentLinksProps {
  readonly visit: Visit;
  /** Without its extension. */
  readonly path: string;
  readonly name: string;
}

export function DocumentLinks({ visit, path, name }: DocumentLinksProps): VNode {
  return (
    <p class="row no-print">
      <a href={visit.href(`${path}.pdf`)}>{name} (PDF)</a>
      <a href={visit.href(`${path}.docx`)}>{name} (DOCX)</a>
    </p>
  );
}

/** The parameter `file`, such as `courrier-1.pdf`. */
export function askedFile({ params }: Visit): { name: string; format: DocumentFormat } {
  const [, name = '', extension] = /^([\w-]+)\.(pdf|docx)$/.exec(params['file'] ?? '') ?? [];
  return { name, format: extension === 'pdf' ? 'pdf' : 'docx' };
}
