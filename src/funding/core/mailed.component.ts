// Whom the forms of grants mail.
import type { Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addressesOfHolders } from '#people/public.ts';
import type { Application } from '../model/application.rules.ts';
import type { Step } from '../model/application-state.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

type Sides = 'applicant' | 'manager' | 'both';
type Concerned = Pick<Application, 'call' | 'organisationId'>;

export async function toSides(
  { ctx }: Visit,
  sides: Sides,
  applications: readonly Concerned[],
  when?: Said,
): Promise<Mailed & { readonly to: number }> {
  const today = civilDay(ctx.now());
  const applicants = applications.map((one) => one.organisationId);
  const managers = applications.flatMap((one) => managerOn(one.call.envelope, today)?.organisationId ?? []);
  const holders = [
    ...(sides === 'manager'
      ? []
      : await addressesOfHolders(ctx, applicants, fundingPermissions['funding.apply'])),
    ...(sides === 'applicant' ? [] : await addressesOfHolders(ctx, managers, ['fund_manager'])),
  ];
  return { to: new Set(holders.map((one) => one.email)).size, when };
}

export function toApplicant(
  visit: Visit,
  { application }: { readonly application: Concerned },
): Promise<Mailed> {
  return toSides(visit, 'applicant', [application]);
}

export function toManager(
  visit: Visit,
  { application }: { readonly application: Concerned },
): Promise<Mailed> {
  return toSides(visit, 'manager', [application]);
}

export const ifPaid: Said = { fr: 'Si un paiement est enregistré', en: 'If a payment is recorded' };

const ifRepayment: Said = {
  fr: 'S’il s’agit d’un reversement demandé',
  en: 'If it is a repayment that was asked for',
};

const sidesOfStep: Readonly<Record<Step, Sides | null>> = {
  propose: null,
  award: 'applicant',
  refuse: 'both',
  withdrawRefusal: 'both',
  reissue: 'applicant',
  withdraw: 'both',
  agree: 'manager',
  decline: 'both',
  recordDecline: 'both',
  sendCopy: 'manager',
  recordCopy: 'applicant',
  reviewCopy: 'applicant',
  reopenCopy: 'applicant',
  changeAccount: 'both',
  report: 'manager',
  review: 'applicant',
  correctCosts: 'applicant',
  waiveReport: 'applicant',
  reopen: 'applicant',
  recover: 'applicant',
  amend: null,
  approveAmendment: 'applicant',
  abandonAmendment: null,
  notifyRecovery: 'applicant',
  replyToRecovery: 'manager',
  claim: 'applicant',
  abandonRecovery: 'applicant',
  noteInsolvency: null,
  value: null,
  decommit: 'applicant',
};

export async function mailedByStep(visit: Visit, step: Step, application: Concerned): Promise<Mailed | null> {
  const sides = sidesOfStep[step];
  return sides && toSides(visit, sides, [application], step === 'recover' ? ifRepayment : undefined);
}
