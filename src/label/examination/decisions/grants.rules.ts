import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import {
  type DatedStep,
  type LabelPeriod,
  labelPeriods,
  type TermParameters,
} from '../../model/label-on.rules.ts';

/** False where the call declares the variant « not a label » (LBL-18); without a variant, where it gives no label at all. */
export function givesLabel(variants: CallContent['variants'], variant: string | null): boolean {
  const asked = variants.filter((one) => variant === null || one.key === variant);
  return asked.length === 0 || asked.some((one) => one.isLabel);
}

/** The name of a label's credentials in their addresses. */
export function labelHolder(slug: string): string {
  return `label_${slug}`;
}

/** The public page that checks a label's latest credential. It is printed on acts: never change it. */
export function labelCredentialPath(slug: string): string {
  return `/attestations/${labelHolder(slug)}`;
}

export interface GrantStep extends Omit<DatedStep, 'to'> {
  readonly number: number;
}

/** One period for which a step gives the label. */
export interface LabelGrant {
  readonly step: number;
  readonly phase: LabelPeriod<GrantStep>['phase'];
  readonly at: Date | null;
  /** The first day on which it is certainly held, and the last one; null where the act sets no end. */
  readonly from: string;
  readonly until: string | null;
  /** The label was withdrawn, or ended before this period says it would. Both are final states. */
  readonly revoked: boolean;
  /** False for the extension of an audit that has been decided: one that has no credential yet gets none. */
  readonly needsCredential: boolean;
}

/** A past fact whose date or term is not known gives none: it would read as valid for ever. */
export function grantsOf(steps: readonly GrantStep[], parameters: TermParameters): LabelGrant[] {
  const withdrawn = steps.some((one) => one.event === 'revoked' || one.event === 'not_confirmed');
  const expiry = steps.find((one) => one.event === 'not_renewed');
  const isAuditOver = withdrawn || steps.some((one) => one.event === 'confirmed');
  return labelPeriods(steps, parameters).flatMap(({ step, phase, from, until: end }): LabelGrant[] => {
    if (end === null && step.at === null) return [];
    const until = end === null ? null : lastDay(end);
    return [
      {
        step: step.number,
        phase,
        at: step.at,
        from: lastDay(from),
        until,
        revoked: withdrawn || (expiry !== undefined && cutsShort(expiry, until)),
        needsCredential: step.event !== 'audit_opened' || !isAuditOver,
      },
    ];
  });
}

function cutsShort(expiry: GrantStep, until: string | null): boolean {
  if (until === null) return true;
  // The authority's refusal ends the label at once, even on its last day.
  if (expiry.until === null && expiry.at !== null) return civilDay(expiry.at) <= until;
  const ended = expiry.until ?? expiry.knownDate;
  return ended !== null && lastDay(ended) < until;
}
