import type { Said } from '#kit/base/i18n.ts';
import { addDays, type PlainDate } from '#kit/dates/calendar.ts';
import type { ProfileName } from './profile.rules.ts';

// Rules that depend on the day of the sitting or on the kind of body. docs/reference/council-law.md gives their sources.

export interface DatedRule {
  readonly article: string;
  readonly mark: 'L' | 'S';
  readonly says: Said;
  /** The day it took effect; null when that is before any sitting held with Totem. */
  readonly since: PlainDate | null;
}

/** Loi 2025-1249 of 22 December 2025 was published on the 23rd and took effect the next day (code civil, art. 1). */
const reformDay: PlainDate = '2025-12-24';

export function isAfterReform(day: PlainDate): boolean {
  return day >= reformDay;
}

const representativesBefore: DatedRule = {
  article: 'L1111-6 II et L2131-11 CGCT',
  mark: 'L',
  since: null,
  says: {
    fr: 'le représentant désigné en application de la loi dans un organisme ne participe pas aux décisions qui attribuent à cet organisme un contrat de la commande publique, une garantie d’emprunt ou une aide, sauf dépense obligatoire ou vote du budget ; il n’est alors pas compté parmi les membres en exercice',
    en: 'a member appointed under the law to represent the council on another body takes no part in decisions to award that body a public contract, a loan guarantee or a grant, except for compulsory spending and the budget; for those decisions, they are not counted among the members in office',
  },
};
const representatives: DatedRule = {
  article: 'L1111-6 et L2131-11 CGCT ; loi 2025-1249, art. 30–32',
  mark: 'L',
  since: reformDay,
  says: {
    fr: 'le représentant désigné dans un organisme, sans rémunération ni avantage particulier, vote et compte dans le quorum, même pour une subvention ; il se retire uniquement pour l’attribution d’un contrat de la commande publique, et n’est alors pas compté parmi les membres en exercice',
    en: 'a member who represents the council on another body and receives no pay or special benefit for it can vote and counts towards the quorum, even when that body is awarded a grant; they withdraw only when a public contract is awarded, and are then not counted among the members in office',
  },
};

/** When a designated representative withdraws; null for an association, which the CGCT does not bind. */
export function representativesRule(profile: ProfileName, day: PlainDate): DatedRule | null {
  if (profile === 'association') return null;
  return isAfterReform(day) ? representatives : representativesBefore;
}

/** Declarations after which the member still votes and counts in the quorum (L1111-6 I and III CGCT). */
const exemptions = ['representative', 'several_mandates', 'exempt_body'] as const;
export type Exemption = (typeof exemptions)[number];

export function isExemption(kind: string): kind is Exemption {
  return exemptions.some((one) => one === kind);
}

const severalMandates: DatedRule = {
  article: 'L1111-6 I al. 2 CGCT',
  mark: 'L',
  since: reformDay,
  says: {
    fr: 'siéger aussi dans l’assemblée d’une autre collectivité ou d’un autre groupement n’est pas, à lui seul, un intérêt à une affaire qui les concerne : l’élu vote et compte dans le quorum',
    en: 'also sitting on the council of another local authority or grouping is not in itself an interest in a matter that concerns it: the member votes and counts towards the quorum',
  },
};

/** Null before the reform, which added the paragraph, and for an association. */
export function severalMandatesRule(profile: ProfileName, day: PlainDate): DatedRule | null {
  return profile !== 'association' && isAfterReform(day) ? severalMandates : null;
}

// The end of III, which lists these bodies, was read in secondary sources only.
const exemptBodies = {
  article: 'L1111-6 III CGCT',
  mark: 'S',
  since: '2022-02-23',
  says: {
    fr: 'le représentant dans un autre groupement de collectivités, un centre communal ou intercommunal d’action sociale ou une caisse des écoles n’a pas à se retirer, même pour un contrat de la commande publique',
    en: 'a representative on another grouping of local authorities, a communal or intercommunal social action centre or a school fund need not withdraw, even for a public contract',
  },
} as const satisfies DatedRule;

/** Null for an association. */
export function exemptBodiesRule(profile: ProfileName, day: PlainDate): DatedRule | null {
  return profile !== 'association' && day >= exemptBodies.since ? exemptBodies : null;
}

const maternity: DatedRule = {
  article: 'L2121-20 CGCT ; loi 2025-1249',
  mark: 'S',
  since: reformDay,
  says: {
    fr: 'sauf maladie dûment constatée ou congé de maternité, le pouvoir vaut pour trois séances consécutives au plus',
    en: 'a proxy is valid for up to three consecutive meetings, except in case of certified illness or maternity leave',
  },
};

/** Null while maternity leave did not lift the limit of three sittings. */
export function maternityRule(day: PlainDate): DatedRule | null {
  return isAfterReform(day) ? maternity : null;
}

const twelveDays: Said = {
  fr: 'le projet de budget primitif et ses rapports sont communiqués aux membres douze jours au moins avant la première réunion consacrée à son examen',
  en: 'the draft initial budget and its reports are sent to the members at least twelve days before the first meeting that examines it',
};
const budget = {
  article: 'L1612-26 CGCT ; ordonnance 2025-526',
  mark: 'S',
  since: '2026-01-01',
  says: twelveDays,
} as const satisfies DatedRule;
const budgetBefore: DatedRule = {
  article: 'L5217-10-4 CGCT ; loi 2015-991, art. 106 III',
  mark: 'L',
  since: null,
  says: {
    fr: `dans une métropole ou une collectivité qui a choisi la M57, ${twelveDays.fr}`,
    en: `in a métropole or a body that chose the M57 framework, ${twelveDays.en}`,
  },
};

/** The notice of a draft budget; null for an association. */
export function budgetRule(profile: ProfileName, day: PlainDate): DatedRule | null {
  if (profile === 'association') return null;
  return day >= budget.since ? budget : budgetBefore;
}

/** The text says twelve days, not twelve clear days (L1612-26, L5217-10-4 CGCT). */
export function lastBudgetSending(sitting: PlainDate): PlainDate {
  return addDays(sitting, -12);
}

export const smallCommuneRule: DatedRule = {
  article: 'L2121-12 CGCT',
  mark: 'S',
  since: null,
  says: {
    fr: 'dans une commune de moins de 3 500 habitants, la note explicative et le délai de cinq jours francs ne sont obligatoires que pour une installation classée (L511-1 du code de l’environnement)',
    en: 'in a commune with fewer than 3,500 inhabitants, the explanatory note and five clear days’ notice are required only for items about an environmentally regulated site (L511-1 of the Environment Code)',
  },
};

/** What gives an item a notice of its own. */
export const itemNatures = ['initial_budget', 'classified_installation'] as const;
export type ItemNature = (typeof itemNatures)[number];

/** Must this item be sent with an explanatory note (L2121-12 CGCT)? */
export function needsNote(profile: ProfileName, nature: ItemNature | null): boolean {
  return profile !== 'commune_under_3500' || nature === 'classified_installation';
}

const copies = {
  article: 'L5211-40-2 CGCT ; loi 2019-1461, art. 8',
  mark: 'S',
  since: '2019-12-29',
  says: {
    fr: 'avant chaque réunion d’un EPCI, les conseillers municipaux des communes membres qui n’y siègent pas reçoivent une copie de la convocation et de la note explicative',
    en: 'before each meeting of an EPCI, councillors of its member communes who do not sit on the EPCI’s council receive a copy of the meeting notice and the explanatory note',
  },
} as const satisfies DatedRule;

/** Null for a body that has no member communes. The Alsace-Moselle profile may be an EPCI's. */
export function copiesRule(profile: ProfileName, day: PlainDate): DatedRule | null {
  const hasCommunes = profile === 'common' || profile === 'community' || profile === 'alsace_moselle';
  return hasCommunes && day >= copies.since ? copies : null;
}
