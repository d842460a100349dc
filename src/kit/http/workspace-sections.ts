import type { Said } from '../base/i18n.ts';

interface Section {
  readonly label: Said;
  /** Its heading in a long menu; null for an entry that comes before the groups. */
  readonly group: Said | null;
}

const community: Said = { fr: 'Communauté', en: 'Community' };
const publicity: Said = { fr: 'Faire connaître', en: 'Publicity' };
const steering: Said = { fr: 'Pilotage', en: 'Management' };
const programme: Said = { fr: 'Programme', en: 'Programme' };
const funding: Said = { fr: 'Fonds', en: 'Fund' };
const council: Said = { fr: 'Assemblée', en: 'Council' };
const administration: Said = { fr: 'Administration', en: 'Administration' };

/** The groups of a menu, in order. */
export const sectionGroups: readonly (Said | null)[] = [
  null,
  community,
  publicity,
  steering,
  programme,
  funding,
  council,
  administration,
];

/** The entries that the side menu can have, in the order of a menu without groups. */
export const sections = {
  application: { group: null, label: { fr: 'Notre candidature', en: 'Our application' } },
  company: { group: null, label: { fr: 'Mon entreprise', en: 'My company' } },
  inbox: { group: null, label: { fr: 'À traiter', en: 'Inbox' } },
  directory: { group: community, label: { fr: 'Organisations', en: 'Organisations' } },
  people: { group: community, label: { fr: 'Personnes', en: 'People' } },
  memberships: { group: community, label: { fr: 'Adhérents', en: 'Members' } },
  events: { group: community, label: { fr: 'Événements', en: 'Events' } },
  missions: { group: community, label: { fr: 'Missions à l’étranger', en: 'Missions abroad' } },
  calls: { group: steering, label: { fr: 'Appels', en: 'Calls' } },
  ownApplications: { group: steering, label: { fr: 'Nos candidatures', en: 'Our applications' } },
  annualReports: { group: steering, label: { fr: 'Rapports et chiffres', en: 'Reports and figures' } },
  figures: { group: steering, label: { fr: 'Chiffres clés', en: 'Key figures' } },
  surveys: { group: steering, label: { fr: 'Enquête annuelle', en: 'Annual survey' } },
  reviews: { group: programme, label: { fr: 'Mes évaluations', en: 'My reviews' } },
  candidatures: { group: programme, label: { fr: 'Candidatures', en: 'Applications' } },
  labels: { group: programme, label: { fr: 'Labels', en: 'Labels' } },
  funding: { group: programme, label: { fr: 'Financements', en: 'Funding' } },
  envelopes: { group: funding, label: { fr: 'Fonds', en: 'Funds' } },
  applications: { group: funding, label: { fr: 'Demandes de financement', en: 'Funding applications' } },
  payments: { group: funding, label: { fr: 'Paiements', en: 'Payments' } },
  reports: { group: funding, label: { fr: 'Rapports', en: 'Reports' } },
  champions: { group: publicity, label: { fr: 'Champions', en: 'Champions' } },
  abroad: { group: programme, label: { fr: 'International', en: 'International' } },
  sittings: { group: council, label: { fr: 'Séances', en: 'Meetings' } },
  deliberations: { group: council, label: { fr: 'Délibérations', en: 'Resolutions' } },
  members: { group: council, label: { fr: 'Membres', en: 'Members' } },
  site: { group: publicity, label: { fr: 'Site', en: 'Site' } },
  mail: { group: publicity, label: { fr: 'Envois', en: 'Mailings' } },
  users: { group: administration, label: { fr: 'Utilisateurs', en: 'Users' } },
  journal: { group: administration, label: { fr: 'Journal', en: 'Audit log' } },
} as const satisfies Record<string, Section>;

export type SectionName = keyof typeof sections;

/** Weekly work, which comes first in its group. */
export const leadingSections: readonly SectionName[] = ['site', 'mail'];

/** A section whose tabs follow those of another. It has its own entry only where that other is switched off. */
export const hostSections: Readonly<Partial<Record<SectionName, SectionName>>> = {
  missions: 'events',
  ownApplications: 'calls',
  figures: 'annualReports',
  surveys: 'annualReports',
};

/** The tabs of `annualReports`, in order. */
export const tabGroups = {
  standing: { fr: 'Où nous en sommes', en: 'Where we stand' },
  collection: { fr: 'Collecte des chiffres', en: 'Collecting figures' },
  reports: { fr: 'Rapports', en: 'Reports' },
} as const satisfies Record<string, Said>;

export type TabGroup = keyof typeof tabGroups;

/** The entry of `calls` where it also holds the team's own applications. */
export const callsAndApplications: Said = { fr: 'Appels et candidatures', en: 'Calls and applications' };
