// The fields of a fact, for its form and the API. `readFact` parses them together, since a value's meaning depends on the fact's type.
import { declareFields, type RecordField, type ValuesOf } from '#kit/fields/record.ts';
import {
  dealKinds,
  type FactType,
  hasParties,
  isAmount,
  kindsOf,
  measures,
  roundKinds,
} from '../figures/data/fact.rules.ts';

const declared = {
  date: {
    type: 'date',
    label: { fr: 'Date', en: 'Date' },
    hint: {
      fr: 'Un jour, un mois ou une année : 14/03/2025, 03/2025 ou 2025.',
      en: 'A day, a month or a year: 14/03/2025, 03/2025 or 2025.',
    },
    required: true,
    public: true,
    apiNote: 'A year, a month or a day: 2025, 2025-03, 2025-03-31',
  },
  cents: {
    type: 'amount',
    label: { fr: 'Montant', en: 'Amount' },
    public: true,
    names: { form: 'value', api: 'amountCents' },
    question: { kind: 'text' },
    apiNote: 'In hundredths of the currency; null when undisclosed',
  },
  currency: {
    type: 'text',
    label: { fr: 'Devise', en: 'Currency' },
    hint: { fr: 'Code de la devise : USD, GBP, CHF…', en: 'Currency code: USD, GBP, CHF…' },
    public: true,
    apiNote: 'ISO 4217; EUR by default',
  },
  euroCents: {
    type: 'amount',
    label: { fr: 'Équivalent en euros selon la source', en: 'Equivalent in euros according to the source' },
    public: true,
    names: { form: 'euros' },
    question: { kind: 'text' },
    apiNote: 'Null for another currency whose equivalent the source does not give',
  },
  number: {
    type: 'number',
    label: { fr: 'Valeur', en: 'Value' },
    public: true,
    names: { form: 'value' },
    question: { kind: 'number', optional: false },
    apiNote: 'People for a headcount, a percentage for a share, 1 or 0 for yes or no',
  },
  country: {
    type: 'text',
    label: { fr: 'Pays', en: 'Country' },
    public: true,
    question: { optional: false },
    apiNote: 'Of an office, ISO 3166-1',
  },
  city: { type: 'text', label: { fr: 'Ville', en: 'City' }, max: 120, public: true },
  until: {
    type: 'date',
    label: { fr: 'Fermeture', en: 'Closing date' },
    public: true,
    apiNote: 'When an office closed',
  },
  kind: {
    type: 'choice',
    label: { fr: 'Type d’opération', en: 'Type of deal' },
    choices: dealKinds,
    public: true,
    apiNote: 'Of a round or an exit',
  },
  // The form offers it as one more kind, which is how it is stored.
  yearTotal: {
    type: 'boolean',
    label: roundKinds.year_total,
    blank: false,
    public: true,
    names: { form: false },
    apiNote: 'Of a round: all that was raised in the year, including that year’s rounds. Its kind is null',
  },
  parties: {
    type: 'text',
    label: { fr: 'Organisations', en: 'Organisations' },
    hint: {
      fr: 'Saisissez les organisations, séparées par des points-virgules. Celles de l’annuaire sont liées à leur page.',
      en: 'Enter the organisations, separated by semicolons. Those in the directory are linked to their pages.',
    },
    many: true,
    public: true,
    question: { kind: 'text' },
    apiNote: 'Investors, lenders, buyers or shareholders',
  },
  separate: {
    type: 'boolean',
    label: {
      fr: 'Cette opération est distincte d’une autre qui lui ressemble',
      en: 'This deal is separate from a similar one',
    },
    hint: {
      fr: 'Sinon, deux opérations qui se ressemblent ne comptent qu’une fois.',
      en: 'Otherwise, two similar deals are counted as one.',
    },
    blank: false,
    public: true,
    apiNote: 'Not another report of a deal of the same date',
  },
  confidential: {
    type: 'boolean',
    label: { fr: 'Confidentiel', en: 'Confidential' },
    hint: {
      fr: 'Une donnée confidentielle sert à la sélection des champions, mais n’apparaît dans aucune page ni aucun fichier public.',
      en: 'A confidential entry is used to select champions, but does not appear on any public page or in any public file.',
    },
    blank: false,
    public: true,
    apiNote: 'True by default for a turnover or a valuation',
  },
  note: {
    type: 'long',
    label: { fr: 'Remarque', en: 'Note' },
    max: 500,
    public: true,
    question: { lines: 2 },
  },
} as const;

export const factFields = declareFields(declared);
export type FactValues = ValuesOf<typeof factFields>;
export type FactKey = keyof FactValues;

/** A field's name in a form or a file. */
export type FactField = {
  [Key in FactKey]: (typeof declared)[Key] extends { names: { form: infer Name extends string } }
    ? Name
    : Key;
}[FactKey];

const isOffice = (type: FactType): boolean => measures[type] === 'place';

/** A field that is not named here belongs to every type. */
const belongsTo: Readonly<Record<string, (type: FactType) => boolean>> = {
  cents: isAmount,
  currency: isAmount,
  euroCents: isAmount,
  number: (type) => !isAmount(type) && !isOffice(type),
  country: isOffice,
  city: isOffice,
  until: isOffice,
  kind: (type) => Object.keys(kindsOf(type)).length > 0,
  yearTotal: (type) => type === 'round',
  parties: hasParties,
  separate: (type) => measures[type] === 'deal',
} satisfies Partial<Record<FactKey, (type: FactType) => boolean>>;

/** The fields of one type of fact, in the order of its form. */
export function fieldsOfType(type: FactType): RecordField[] {
  return Object.values<RecordField>(factFields).filter(({ key }) => belongsTo[key]?.(type) ?? true);
}
