import type { Said } from '#kit/base/i18n.ts';
import type { Call, Purpose } from './call.rules.ts';

interface Measure {
  readonly name: Said;
  readonly definition: Said;
  /** Null: an amount, kept in cents. */
  readonly unit: Said | null;
}

/** What a beneficiary counts, since the project began. The programme's own template is not known (F3.10): these definitions are ours. */
export const measures = {
  startups: {
    name: { fr: 'Start-up accélérées', en: 'Startups accelerated' },
    definition: {
      fr: 'Entreprises entrées dans le programme, comptées une fois.',
      en: 'Companies that entered the programme, counted once.',
    },
    unit: { fr: 'start-up', en: 'startups' },
  },
  jobs: {
    name: { fr: 'Emplois créés', en: 'Jobs created' },
    definition: {
      fr: 'Postes créés et encore occupés, en équivalents temps plein.',
      en: 'Jobs created and still filled, in full-time equivalents.',
    },
    unit: { fr: 'emplois', en: 'jobs' },
  },
  raised: {
    name: { fr: 'Fonds levés ensuite', en: 'Follow-on funding' },
    definition: {
      fr: 'Capital levé par les entreprises après leur entrée dans le programme, en euros.',
      en: 'Equity raised by the companies after joining the programme, in euros.',
    },
    unit: null,
  },
  exits: {
    name: { fr: 'Sorties', en: 'Exits' },
    definition: {
      fr: 'Entreprises cédées ou entrées en Bourse.',
      en: 'Companies sold or listed on a stock exchange.',
    },
    unit: { fr: 'sorties', en: 'exits' },
  },
  contacts: {
    name: { fr: 'Contacts d’affaires', en: 'Business contacts' },
    definition: {
      fr: 'Organisations étrangères rencontrées en rendez-vous, comptées une fois.',
      en: 'Foreign organisations met in scheduled meetings, each counted once.',
    },
    unit: { fr: 'contacts', en: 'contacts' },
  },
  press: {
    name: { fr: 'Articles de presse', en: 'Press articles' },
    definition: {
      fr: 'Articles de la presse étrangère, hors contenus payés.',
      en: 'Articles in the foreign press, excluding paid content.',
    },
    unit: { fr: 'articles', en: 'articles' },
  },
  investment: {
    name: { fr: 'Investissements obtenus', en: 'Investment secured' },
    definition: {
      fr: 'Investissements étrangers signés à la suite de l’action, en euros.',
      en: 'Foreign investment agreed as a result of the project, in euros.',
    },
    unit: null,
  },
  settlements: {
    name: { fr: 'Implantations', en: 'Companies set up in France' },
    definition: {
      fr: 'Entreprises étrangères immatriculées en France à la suite de l’action.',
      en: 'Foreign companies registered in France as a result of the project.',
    },
    unit: { fr: 'implantations', en: 'companies' },
  },
} as const satisfies Record<string, Measure>;
export type MeasureName = keyof typeof measures;

/** What is absent is not known. */
export type Results = Readonly<Partial<Record<MeasureName, number>>>;

export const measuresOf: Readonly<Record<Purpose, readonly MeasureName[]>> = {
  accelerator: ['startups', 'jobs', 'raised', 'exits'],
  event_abroad: ['contacts', 'press', 'investment', 'settlements'],
  competition: ['jobs', 'raised', 'settlements'],
  project: ['jobs'],
};

export const measureNames = Object.keys(measures) as MeasureName[];

/** Those that the manager chose. An agreement binds the beneficiary to no other. */
export function measuresChosen({ reportForm }: Pick<Call, 'reportForm'>): readonly MeasureName[] {
  return measureNames.filter((name) => reportForm?.measures?.includes(name));
}

/** Those that the manager chose, or else those of the call's purpose. */
export function measuresAsked({
  purpose,
  reportForm,
}: Pick<Call, 'purpose' | 'reportForm'>): readonly MeasureName[] {
  return reportForm?.measures ? measuresChosen({ reportForm }) : measuresOf[purpose];
}

/** Those that are asked today, and those that these reports gave before. */
export function measuresShown(call: Call, reports: readonly { readonly results: Results }[]): MeasureName[] {
  const given = measureNames.filter((name) => reports.some(({ results }) => name in results));
  return [...new Set([...measuresAsked(call), ...given])];
}

/** The address of a measure among the published figures: a rehearsal has indicators of its own. */
export function indicatorSlug(name: MeasureName, standing: 'real' | 'rehearsal'): string {
  return `financement-${name}${standing === 'rehearsal' ? '-repetition' : ''}`;
}

/** Its reports can list their startups. */
export function namesStartups(call: Call): boolean {
  return call.purpose === 'accelerator' || measuresAsked(call).includes('startups');
}
