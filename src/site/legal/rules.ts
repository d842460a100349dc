import type { Purpose } from '#kit/context/purposes.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { Contacts, LegalBasis, LegalSettings } from '../core/legal.rules.ts';

export const legalPaths = {
  contacts: '/site/coordonnees',
  statement: '/site/accessibilite',
  audit: '/site/accessibilite/audit',
  auditRemoval: '/site/accessibilite/audit/retrait',
  processing: '/site/traitements',
} as const;

const ownBases: Readonly<Partial<Record<Purpose, LegalBasis>>> = {
  introductions: 'consent',
  alerts: 'consent',
  community: 'consent',
  members: 'contract',
};

/** A public authority cannot rely on a legitimate interest for its tasks (GDPR art. 6(1)). Null while the sector is not known. */
export function proposedBasis(purpose: Purpose, { contacts }: LegalSettings): LegalBasis | null {
  const own = ownBases[purpose];
  if (own || !contacts) return own ?? null;
  if (contacts.sector === 'private') return 'legitimate_interest';
  return purpose === 'council' ? 'legal_obligation' : 'public_task';
}

export type LegalPage = 'contact' | 'accessibility' | 'privacy' | 'notice';
export type MissingFact =
  'contacts' | 'phone' | 'director' | 'dpo' | 'host' | 'transfers' | 'bases' | 'plans';

export const missingFactPaths: Readonly<Record<MissingFact, string>> = {
  contacts: legalPaths.contacts,
  phone: legalPaths.contacts,
  director: legalPaths.contacts,
  dpo: legalPaths.contacts,
  host: legalPaths.contacts,
  transfers: legalPaths.contacts,
  bases: legalPaths.processing,
  plans: legalPaths.statement,
};

/**
 * What a page still lacks; without `page`, what any does. A public body must have a DPO (GDPR art. 37). The legal notice gives the
 * publisher's telephone, the publication director and the host (loi 2004-575, article 1-1).
 */
export function missingFacts(
  legal: LegalSettings,
  pursued: readonly Purpose[],
  page?: LegalPage,
): MissingFact[] {
  const { contacts, statement, processing } = legal;
  const missing: MissingFact[] = contacts ? [] : ['contacts'];
  if (contacts && (!page || page === 'notice')) {
    if (!contacts.phone) missing.push('phone');
    if (!contacts.director) missing.push('director');
  }
  if (contacts && !contacts.host && (!page || page === 'notice' || page === 'privacy')) missing.push('host');
  if (!page || page === 'privacy') {
    if (contacts?.sector === 'public' && !contacts.dpoEmail) missing.push('dpo');
    if (contacts && !contacts.transfers) missing.push('transfers');
    if (pursued.some((purpose) => !processing?.choices[purpose]?.basis)) missing.push('bases');
  }
  if ((!page || page === 'accessibility') && !(statement?.multiYearPlan && statement.yearlyPlan))
    missing.push('plans');
  return missing;
}

export function mailtoOf(email: string): string {
  return `mailto:${encodeURIComponent(email).replace('%40', '@')}`;
}

export function securityContact(contacts: Contacts): string {
  return contacts.securityEmail ?? contacts.email;
}

/** RFC 9116, which advises an expiry within a year and takes only HTTPS for web addresses. */
export function securityText(contacts: Contacts, publicUrl: string, today: string): string {
  const lines = [
    `Contact: ${mailtoOf(securityContact(contacts))}`,
    `Expires: ${addDays(today, 180)}T00:00:00Z`,
    'Preferred-Languages: fr, en',
    ...(publicUrl.startsWith('https://') ? [`Canonical: ${publicUrl}/.well-known/security.txt`] : []),
  ];
  return `${lines.join('\n')}\n`;
}
