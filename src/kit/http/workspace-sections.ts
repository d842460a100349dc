import type { Said } from '../base/i18n.ts';

interface Section {
  readonly label: Said;
  readonly group: Said;
}

const territory: Said = { fr: 'Écosystème', en: 'Ecosystem' };
const programme: Said = { fr: 'Programme', en: 'Programme' };
const funding: Said = { fr: 'Fonds', en: 'Fund' };
const council: Said = { fr: 'Assemblée', en: 'Council' };
const site: Said = { fr: 'Site', en: 'Site' };

/** The entries that the side menu can have, in order. */
export const sections = {
  company: { group: territory, label: { fr: 'Mon entreprise', en: 'My company' } },
  inbox: { group: territory, label: { fr: 'À traiter', en: 'Inbox' } },
  directory: { group: territory, label: { fr: 'Organisations', en: 'Organisations' } },
  memberships: { group: territory, label: { fr: 'Adhérents', en: 'Members' } },
  surveys: { group: territory, label: { fr: 'Enquête annuelle', en: 'Annual survey' } },
  events: { group: territory, label: { fr: 'Événements', en: 'Events' } },
  missions: { group: territory, label: { fr: 'Missions à l’étranger', en: 'Missions abroad' } },
  calls: { group: territory, label: { fr: 'Appels', en: 'Calls' } },
  champions: { group: territory, label: { fr: 'Champions', en: 'Champions' } },
  annualReports: { group: territory, label: { fr: 'Rapports et chiffres', en: 'Reports and figures' } },
  figures: { group: territory, label: { fr: 'Chiffres clés', en: 'Key figures' } },
  ownApplications: { group: territory, label: { fr: 'Nos candidatures', en: 'Our applications' } },
  reviews: { group: programme, label: { fr: 'Mes évaluations', en: 'My reviews' } },
  candidatures: { group: programme, label: { fr: 'Candidatures', en: 'Applications' } },
  labels: { group: programme, label: { fr: 'Labels', en: 'Labels' } },
  funding: { group: programme, label: { fr: 'Financements', en: 'Funding' } },
  envelopes: { group: funding, label: { fr: 'Enveloppes', en: 'Budgets' } },
  applications: { group: funding, label: { fr: 'Demandes de financement', en: 'Funding applications' } },
  payments: { group: funding, label: { fr: 'Paiements', en: 'Payments' } },
  reports: { group: funding, label: { fr: 'Rapports', en: 'Reports' } },
  abroad: { group: programme, label: { fr: 'International', en: 'International' } },
  sittings: { group: council, label: { fr: 'Séances', en: 'Meetings' } },
  deliberations: { group: council, label: { fr: 'Délibérations', en: 'Resolutions' } },
  members: { group: council, label: { fr: 'Membres', en: 'Members' } },
  site: { group: site, label: { fr: 'Site public', en: 'Public site' } },
  people: { group: site, label: { fr: 'Utilisateurs', en: 'Users' } },
  journal: { group: site, label: { fr: 'Journal', en: 'Audit log' } },
} as const satisfies Record<string, Section>;

export type SectionName = keyof typeof sections;

/** A section whose tabs follow those of another. It has its own entry only where that other is switched off. */
export const hostSections: Readonly<Partial<Record<SectionName, SectionName>>> = {
  missions: 'events',
  ownApplications: 'calls',
  figures: 'annualReports',
};

/** The entry of `calls` where it also holds the team's own applications. */
export const callsAndApplications: Said = { fr: 'Appels et candidatures', en: 'Calls and applications' };
