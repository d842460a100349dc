import type { Said } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';

export const organisationKinds = [
  'territory',
  'council',
  'ministry',
  'programme_office',
  'operator',
  'fund_manager',
  'agency',
  'jury',
  'applicant',
  'audit',
  'instance',
  'other',
] as const;
/** `company` is never chosen: the first invitation to a company of the directory makes one. */
export type OrganisationKind = (typeof organisationKinds)[number] | 'company';

const kindsOf: Readonly<Record<Role, readonly OrganisationKind[]>> = {
  territory_lead: ['territory'],
  territory_editor: ['territory'],
  territory_writer: ['territory'],
  // A committee of experts sits on the council's engine: it has its secretariat, its president and its members.
  council_secretariat: ['council', 'jury'],
  council_president: ['council', 'jury'],
  council_member: ['council', 'jury'],
  programme_office: ['programme_office'],
  expert: ['jury', 'programme_office'],
  deciding_authority: ['ministry'],
  operator: ['operator'],
  fund_manager: ['fund_manager', 'agency', 'operator'],
  auditor: ['ministry', 'audit'],
  beneficiary: ['territory', 'applicant'],
  administrator: ['instance'],
  company_manager: ['company'],
  company_member: ['company'],
};

/** Does this role exist in an organisation of this kind? Nobody is a council member of a ministry. */
export function roleFits(role: Role, kind: OrganisationKind): boolean {
  return kindsOf[role].includes(kind);
}

/** The role that the first person of a new organisation needs; a kind without any role is absent. */
export const firstRoles: Readonly<Partial<Record<OrganisationKind, Role>>> = {
  territory: 'territory_lead',
  council: 'council_secretariat',
  ministry: 'deciding_authority',
  programme_office: 'programme_office',
  operator: 'operator',
  fund_manager: 'fund_manager',
  agency: 'fund_manager',
  jury: 'expert',
  applicant: 'beneficiary',
  audit: 'auditor',
  instance: 'administrator',
};

/** What an institution does in the programme, as its readers say it. `of` joins the organisation it does it for. */
export const functionNames = {
  steers: { fr: 'pilote le programme', en: 'runs the programme' },
  operates: { fr: 'est l’opérateur du programme', en: 'operates the programme' },
  coordinated: { fr: 'est un partenaire coordonné par', en: 'is a partner coordinated by' },
  supports_acceleration: {
    fr: 'accompagne les programmes d’accélération',
    en: 'supports acceleration programmes',
  },
  promotes_abroad: { fr: 'assure la promotion internationale', en: 'handles international promotion' },
  hosts: { fr: 'accueille', en: 'hosts' },
  manages_fund: { fr: 'gère des fonds du programme', en: 'manages programme funds' },
  carries: { fr: 'porte la candidature de', en: 'leads the application of' },
  decides: { fr: 'décide du label, pour l’État', en: 'decides on the label, on behalf of the State' },
} as const satisfies Readonly<Record<string, Said>>;

export type InstitutionalFunction = keyof typeof functionNames;
