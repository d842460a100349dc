// What an administrator enters for the legal pages. All of it is public.

import type { Said } from '#kit/base/i18n.ts';
import type { Purpose } from '#kit/context/purposes.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';

export interface Contacts {
  readonly organisation: string;
  readonly sector: 'public' | 'private';
  readonly address: string;
  readonly email: string;
  readonly phone: string | null;
  readonly director: string | null;
  readonly dpoEmail: string | null;
  readonly accessibilityEmail: string | null;
  readonly securityEmail: string | null;
  readonly host: string | null;
  readonly processors: Said | null;
  readonly transfers: Said | null;
}

export interface Statement {
  readonly multiYearPlan: string | null;
  readonly yearlyPlan: string | null;
  readonly establishedOn: string | null;
  readonly knownFaults: Said | null;
  readonly derogations: Said | null;
  readonly exemptions: Said | null;
}

export interface Audit {
  readonly auditor: string;
  readonly auditedOn: string;
  readonly rgaaVersion: string;
  /** The criteria that are met, in hundredths of a per cent. */
  readonly rate: number;
  readonly report: string | null;
  readonly faults: string | null;
  readonly environment: string;
  readonly tools: string;
  readonly pages: string;
  /** When a later version of the RGAA was published. */
  readonly supersededOn: string | null;
}

export type LegalBasis = 'public_task' | 'legitimate_interest' | 'legal_obligation' | 'contract' | 'consent';

/** What the controller decided about a purpose, or adds to its description. */
export interface PurposeChoice {
  readonly basis: LegalBasis | null;
  readonly recipients: Said | null;
  readonly period: Said | null;
}

export interface Processing {
  readonly isPublished: boolean;
  readonly choices: Readonly<Partial<Record<Purpose, PurposeChoice>>>;
}

export interface LegalSettings {
  readonly contacts?: Contacts | null;
  readonly statement?: Statement | null;
  readonly audit?: Audit | null;
  readonly processing?: Processing | null;
}

export const fullRate = 10_000;

/**
 * The first day on which an audit no longer counts: after 3 years, or 18 months after a new version of the standard
 * (RGAA, « Validité de la déclaration d’accessibilité »). The years run from the audit, so that saving it again does not renew it.
 */
export function auditExpiry({ auditedOn, supersededOn }: Audit): string {
  const byAge = addMonths(auditedOn, 36);
  const byVersion = supersededOn && addMonths(supersededOn, 18);
  return byVersion && byVersion < byAge ? byVersion : byAge;
}

export function validAudit({ audit }: LegalSettings, now: Date): Audit | null {
  return audit && civilDay(now) < auditExpiry(audit) ? audit : null;
}

/** Full with every criterion, partial from half of them, none without a valid audit (RGAA, « Mentions et pages obligatoires »). */
export function accessibilityLevel(legal: LegalSettings, now: Date): 'none' | 'partial' | 'full' {
  const rate = validAudit(legal, now)?.rate ?? 0;
  if (rate === fullRate) return 'full';
  return rate >= fullRate / 2 ? 'partial' : 'none';
}
