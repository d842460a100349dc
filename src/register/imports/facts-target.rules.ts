import { splitCurrency, statedUnit } from '#kit/base/currency.ts';
import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { holdsYesOrNo, sampleRows, unreadColumns } from '#kit/imports/propose.ts';
import {
  type Choices,
  closedVocabulary,
  type ImportTarget,
  type Suggester,
  type TargetField,
  type Vocabulary,
} from '#kit/imports/target.ts';
import { textsAround } from '#kit/imports/units.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { headingReader } from '#kit/tables/read-table.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import {
  namesNoSeries,
  parseFactKind,
  parseFactType,
} from '#register/actors/company-facts/read-fact.rules.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import {
  type FactType,
  factKinds,
  factTypes,
  isAmount,
  measures,
} from '#register/actors/figures/data/fact.rules.ts';
import { isAboutBuyer, withBuyerColumns } from './facts/acquisitions.rules.ts';
import {
  holdsDealAmounts,
  mostPrecise,
  otherDateWords,
  withColumnsByValues,
  withDealColumns,
} from './facts/column-values.rules.ts';
import { profileFields } from './facts/profile-fields.rules.ts';
import { namesYearRaised } from './proposals/figure-headings.rules.ts';

/** Each column's name in French and English, then its other headings. */
const columns = {
  company: [
    'Entreprise',
    'Company',
    'nom, nom de l’entreprise, société, raison sociale, dénomination, dénomination sociale, startup, boîte, acteur, adhérent, structure, bénéficiaire, company name, name, organisation, organization, organization name, organisation name, associated company, actor_name',
  ],
  slug: ['Identifiant de la fiche', 'Profile identifier', 'identifiant, slug, actor'],
  siren: ['SIREN', 'SIREN', 'n° siren, numéro siren, siret, n° siret'],
  website: [
    'Site de l’entreprise',
    'Company website',
    'site, site web, site internet, website, domain, company domain name',
  ],
  email: [
    'Adresse d’un contact',
    'Contact’s e-mail address',
    'e-mail, email, mail, courriel, adresse e-mail, email address',
  ],
  type: [
    'Type de donnée',
    'Type of entry',
    'fait, type, type de fait, nature, opération, type d’opération, indicateur, donnée, fact, indicator, metric',
  ],
  date: [
    'Date',
    'Date',
    'date de la levée, date de levée, date du tour, date de l’opération, date d’annonce, date de closing, closing, ouverture, depuis, since, announced date, announced on, round date, funding date, deal date, last funding date, each round date, trimestre, quarter, période, period',
  ],
  year: [
    'Année ou clôture de l’exercice',
    'Year or end of the financial year',
    'année, exercice, millésime, date de clôture, date de clôture exercice, date clôture exercice, date clôture, clôture, year, fiscal year, financial year, FY',
  ],
  month: ['Mois', 'Month', ''],
  status: [
    'Statut de l’opération',
    'Status of the deal',
    'statut, état, status, state, avancement, deal status, round status',
  ],
  value: [
    'Montant ou valeur',
    'Amount or value',
    'valeur, montant, montant levé, somme levée, value, amount, amount raised, money raised, raised amount, round size, deal size, last funding amount, each round amount',
  ],
  unit: ['Unité des montants', 'Unit of the amounts', 'unité, unités, unit, units, échelle, scale'],
  currency: [
    'Devise',
    'Currency',
    'monnaie, money raised currency, raised amount currency code, last funding amount currency, round currency, each round currency, currency code, code devise',
  ],
  euros: ['Équivalent en euros', 'Euro equivalent', 'contre-valeur, contre-valeur en euros'],
  kind: [
    'Type de tour',
    'Round type',
    'tour, type de levée, type de financement, série, stade, kind, round, stage, funding type, investment type, deal type, last funding type, each round type',
  ],
  parties: [
    'Investisseurs',
    'Investors',
    'investisseur, financeurs, financeur, acquéreur, investor, investor names, buyer, acquirer name, parties, round investors, each round investors',
  ],
  country: ['Pays du bureau', 'Country of the office', 'pays, country'],
  city: ['Ville du bureau', 'City of the office', 'ville, city'],
  until: ['Fermeture du bureau', 'Closing of the office', 'fermeture, until, closed'],
  separate: ['Opération distincte', 'Separate deal', 'distinct, separate'],
  yearTotal: ['Total de l’année (oui ou non)', 'Total for the year (yes or no)', 'year_total'],
  confidential: ['Confidentiel', 'Confidential', 'secret, private, privé, non public, ne pas publier'],
  note: ['Remarque', 'Note', 'notes, commentaire, comment'],
  source_title: ['Titre de la source', 'Source title', 'source'],
  source_publisher: ['Éditeur de la source', 'Source publisher', ''],
  source_url: ['Adresse de la source', 'Source URL', 'url de la source, lien, url'],
  source_published: ['Date de la source', 'Source date', 'source published'],
  source_licence: ['Licence de la source', 'Source licence', ''],
  source_mark: ['Fiabilité de la source', 'Source reliability', 'mark'],
} as const;
export type ColumnName = keyof typeof columns;

const plainColumn = headingReader<string>(
  Object.fromEntries(
    Object.entries(columns).map(([name, [fr, en, others]]) => [
      name,
      [fr, en, ...others.split(', ').filter(Boolean)],
    ]),
  ),
);

export function isFactType(name: string | null): name is FactType {
  return name !== null && Object.hasOwn(factTypes, name);
}

/** A column of all that each company raised in one year. Its facts are rounds of the kind `year_total`. */
export const yearRaisedField = 'year_raised';

/** Whether each cell of such a column is a fact by itself. */
export function holdsFacts(field: string | null): boolean {
  return field === yearRaisedField || isFactType(field);
}

const unitWords =
  /(?: (?:en|in|de?|of|x|ht|fin|au 31 12|fy\d*|k|m|mn|mio|mds?|mrds?|bn?|milliers|millions?|milliards?|thousands?|billions?|centaines|centimes|1000|000s?|(?:19|20)\d\d(?: \d\d)?|\d))+$/;

/** A heading without its year, unit, currency and number. */
function subjectOf(heading: string): string {
  const words = plainWords(splitCurrency(heading.slice(0, 500)).rest).replace(/(\p{L})(?=\d{4})/u, '$1 ');
  return words.replace(unitWords, '').replace(/^(?:fy ?)?(?:\d{4} )+/, '');
}

function fieldOfHeading(heading: string): string | null {
  // A misread confidentiality column would publish figures, so any heading with the word counts.
  const exact = /confiden/i.test(heading) ? 'confidential' : plainColumn(heading);
  if (exact !== null) return exact;
  const subject = subjectOf(heading);
  const plain = plainColumn(subject);
  if (plain === 'value' || (plain === 'year' && groupOfHeading(heading) !== null)) return plain;
  const named = subject.replace(/^(?:montant|amount)(?: (?:de la|de l|des|du|de|of))? | amount$/, '');
  const type = parseFactType(named);
  if (type === 'round' && named !== subject) return 'value';
  return type === 'office' ? null : type;
}

/** Infogreffe numbers its years: « Millesime 2 » dates « CA 2 » and « Effectif 2 ». */
export function groupOfHeading(heading: string): string | null {
  return /\D (\d)$/.exec(plainWords(heading))?.[1] ?? null;
}

/** The type or the kind that a cell names, whatever surrounds it: « Seed Round », « Série B (extension) », "Post-IPO Debt". */
export function readTypeOrKind(cell: string): string | null {
  const bare = plainWords(cell.slice(0, 500).replace(/\(.*\)/, '')).replace(
    /^(?:tour|levee)(?: de| d| en)? (?=.)| (?:round|financing|funding|extension|ext|\d)$/g,
    '',
  );
  const [, letter] = /^series? ([a-z])\d?$/.exec(bare) ?? [];
  if (letter !== undefined) return letter < 'd' ? `series_${letter}` : 'late_stage';
  if (parseFactKind(cell) === null && namesNoSeries(bare)) return 'round';
  const exact = parseFactType(cell) ?? parseFactKind(cell) ?? parseFactType(bare) ?? parseFactKind(bare);
  if (exact !== null) return exact;
  if (/\b(?:grants?|subventions?)\b/.test(bare)) return 'grant';
  return /\b(?:debt|dette|loans?|prets?|emprunts?|lending|avance remboursable)\b/.test(bare) ? 'debt' : null;
}

function options(names: Readonly<Record<string, Said>>, group: Said): Vocabulary['options'] {
  return Object.entries(names).map(([value, label]) => ({ value, label, group }));
}

const typesAndKinds: Vocabulary = {
  options: [
    ...options(factTypes, {
      fr: 'Type de donnée (sans préciser le type de levée)',
      en: 'Type of entry (funding round type not specified)',
    }),
    ...options(factKinds, { fr: 'Type de tour ou de sortie', en: 'Type of round or exit' }),
  ],
  separators: /;/,
  knows: (text) => readTypeOrKind(text) !== null || saysNothing(text),
};
const roundWords = /\b(?:bridge|venture|vc|equity|series?|seed|round|levee|augmentation de capital)\b/;
const notRoundWords =
  /\b(?:non equity|product crowdfunding|coin offering|spinout|spac|support program|bankruptcy|faillite|liquidation)\b/;
const investmentWords =
  /\b(?:strategi\w+|corporate|private placement|placement prive|early stage|extension)\b/;

/** An unknown kind is a round that claims no series, unless its words say that it is no round. */
const kindSuggester: Suggester = {
  suggest: (values) =>
    values.map(({ text }) => {
      const group = plainWords(text);
      const isRound = !notRoundWords.test(group);
      return {
        text,
        group,
        option: isRound ? 'round' : '',
        label: isRound ? factTypes.round : { fr: 'Lignes non importées', en: 'Rows not imported' },
        isDoubtful: isRound && !roundWords.test(group) && !investmentWords.test(group),
      };
    }),
  standsAlone: () => false,
  reuse: (option) => option,
};

const statusNames = {
  done: { fr: 'Opération réalisée : l’importer', en: 'Completed: import it' },
  notDone: {
    fr: 'Annulée ou pas encore réalisée : ne pas l’importer',
    en: 'Cancelled or not yet completed: do not import it',
  },
} as const;

/** Only what is certain. « Annoncée » may be a completed round that the press reported, or one to come. */
function readStatus(cell: string): string | undefined {
  const words = plainWords(cell);
  if (/^(?:realise|finalise|boucle|conclu|verse|effectue|encaisse)e?s?$|^(?:completed?|done)$/.test(words))
    return 'done';
  const isVoid =
    /^(?:annule|abandonne|refuse|echoue)e?s?$|^(?:cancell?ed|abandoned|failed|withdrawn|rumeur|rumou?r(?:ed)?)$/;
  return isVoid.test(words) ? 'void' : undefined;
}

const statusWords = /\b(?:annonc|announc|en cours|prevu|pending|planned|progress|sign|closing|negoci)/;
const vocabularies: Readonly<Record<string, Vocabulary>> = {
  status: closedVocabulary(
    [
      { value: 'done', label: statusNames.done },
      { value: 'void', label: statusNames.notDone },
    ],
    readStatus,
  ),
  type: {
    ...typesAndKinds,
    propose: (text) =>
      roundWords.test(plainWords(text)) && !notRoundWords.test(plainWords(text)) ? 'round' : '',
  },
  kind: { ...typesAndKinds, suggester: kindSuggester },
};
const types: Readonly<Record<string, TargetField['type']>> = { date: 'date', value: 'amount', unit: 'unit' };
const kindsOfValues: Readonly<Record<string, TargetField['holds']>> = {
  company: 'name',
  parties: 'name',
  siren: 'siren',
  currency: 'currency',
  year: 'date',
  until: 'date',
  euros: 'number',
};

const dealDateWords =
  /\b(?:closing|closed?|boucl|sign|annonc|announc|levee|tour|round|deal|invest|financement|funding|versement|realis|operation)/;

/** The only column of dates that may date the amounts, when no heading names one; else -1. */
function dealDateColumn(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): number {
  if (!fields.includes('value') || fields.includes('date') || fields.includes('year')) return -1;
  const dates = headings.flatMap((heading, index) => {
    const [words, cells] = [plainWords(heading), samplesOf(rows, index)];
    const isDeal = fields.includes('kind') || holdsDealAmounts(samplesOf(rows, fields.indexOf('value')));
    const mayBe = !otherDateWords.test(words) && (isDeal || dealDateWords.test(words));
    return fields[index] === null && mayBe && mostly('date', cells) ? { index, cells } : [];
  });
  const [only, other] = mostPrecise(dates);
  return only && !other ? only.index : -1;
}

/** An amount that is only another one converted goes, and so does a second column of stages. Two columns of one figure both stay, to be asked about. */
function withoutCopies(fields: readonly (string | null)[], headings: readonly string[]): (string | null)[] {
  const isForeign = (at: number): boolean => (splitCurrency(headings[at] ?? '').currency ?? 'EUR') !== 'EUR';
  const keys = headings.map(
    (heading, at) => `${fields[at]} ${yearsOfHeading(heading)} ${groupOfHeading(heading)}`,
  );
  return fields.map((field, index) => {
    const same = keys.flatMap((key, at) => (key === keys[index] ? at : []));
    const first = same.find((at) => !isForeign(at)) ?? same[0] ?? index;
    const isDatedFigure = holdsFacts(field) && yearsOfHeading(headings[index] ?? '').length > 0;
    const isConverted = isForeign(index) && (field === 'value' || (isDatedFigure && !isForeign(first)));
    const isCopy = field === 'kind' || isConverted;
    return isCopy && index !== first ? null : field;
  });
}

/** « Devise » may hold « k€ », and a column of types may have any heading. */
function review(
  named: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const hasFigures = named.some((field) => isFactType(field) && field !== 'round');
  const single = withBuyerColumns(withoutCopies(named, headings), headings, rows);
  const valued = withColumnsByValues(single, headings, rows, hasFigures);
  const fields = hasFigures ? valued : withDealColumns(valued, headings, rows);
  const namesTypes = (field: string | null, index: number): boolean => {
    const cells = field === null ? samplesOf(rows, index) : [];
    return cells.filter((cell) => parseFactType(cell) !== null).length * 2 > cells.length;
  };
  const typeAt = fields.includes('value') && !fields.includes('type') ? fields.findIndex(namesTypes) : -1;
  const dateAt = dealDateColumn(fields, headings, rows);
  const listsDeals = ['value', 'kind', 'date', 'month'].some((name) => fields.includes(name));
  return fields.map((field, index) => {
    if (field === null && !listsDeals && namesYearRaised(headings[index] ?? '') && !holdsYesOrNo(rows, index))
      return yearRaisedField;
    if (index === typeAt) return 'type';
    if (index === dateAt) return 'date';
    // « Statut » may be the company's legal form: it is then asked about like any unread column.
    const isStatus = (cell: string): boolean =>
      Boolean(readStatus(cell)) || statusWords.test(plainWords(cell));
    if (field === 'status' && !samplesOf(rows, index).some(isStatus)) return null;
    // "Total Funding Currency" belongs to "Total Funding", which is not imported.
    const isOfOther = (other: string, at: number): boolean =>
      other !== '' && fields[at] === null && Boolean(headings[index]?.startsWith(`${other} `));
    if (field === 'currency' && headings.some(isOfOther)) return null;
    if (field === 'yearTotal' && !holdsYesOrNo(rows, index)) return null;
    return field === 'currency' && samplesOf(rows, index).some((cell) => statedUnit(cell).power)
      ? 'unit'
      : field;
  });
}

export const factsTarget: ImportTarget = {
  name: 'facts',
  label: {
    fr: 'Des levées de fonds et des chiffres d’entreprises de l’annuaire',
    en: 'Funding and figures for companies in the directory',
  },
  rowsMax: 50_000,
  fields: [
    ...Object.entries(columns).map(([name, [fr, en, others]]) => ({
      name,
      label: { fr, en },
      headings: [fr, en, ...others.split(', ').filter(Boolean)],
      holds: kindsOfValues[name],
      decides: ['status', 'type', 'kind', 'currency'].includes(name),
      hides: name === 'confidential',
      type: types[name],
      isLarge: name === 'value',
      isRecent: ['date', 'month', 'year', 'until'].includes(name),
      isAmountIn: ({ cells }: SheetRow) =>
        cells.map(parseFactType).every((type) => type === null || isAmount(type)),
      repeats: name === 'year' || name === 'unit',
      vocabulary: vocabularies[name],
    })),
    ...codesOf(factTypes)
      .filter((name) => name !== 'office')
      .map(
        (name): TargetField => ({
          name,
          label: { fr: `valeur : ${factTypes[name].fr}`, en: `value: ${factTypes[name].en}` },
          type: isAmount(name) ? 'amount' : undefined,
          isLarge: measures[name] === 'deal',
          isLargeInEuros: isAmount(name),
          holds: name === 'held_share' ? 'number' : undefined,
          repeats: true,
        }),
      ),
    {
      name: yearRaisedField,
      label: { fr: 'valeur : Fonds levés dans l’année', en: 'value: Funds raised in the year' },
      type: 'amount',
      isLarge: true,
      repeats: true,
    },
    ...profileFields,
  ],
  required: [['company', 'slug', 'siren', 'website', 'email']],
  fillers: ['startup', 'start-up', 'entreprise', 'société', 'company', 'levée', 'opération', 'deal'],
  // Crunchbase's conversions and totals, the profit and the form of the accounts in INPI's files, and what Totem's export adds.
  // A column that names only seed rounds and series changes no total.
  ignores: (heading, cells) =>
    isAboutBuyer(heading) ||
    cells.every((cell) => /^(?:seed|series_|late_stage)/.test(readTypeOrKind(cell) ?? '')) ||
    /\(in [A-Z]{3}\)$|^total .* currency$|^(?:type.bilan|r[ée]sultat.*(?:net|exploitation).*|party_actors|counted|disputed|source_\w+|read_on|licence)$/i.test(
      heading,
    ),
  fieldOfHeading,
  review,
};

export interface FactsQuestions {
  /** The rows give no type, and something in the file may say what they are. */
  readonly type: boolean;
  /** No column gives amounts, and one that is not imported has numbers. */
  readonly undisclosed: boolean;
}

/** What cannot be assumed about this file. A list of amounts is one of funding rounds only if nothing in it is left unread. */
export function factsQuestions(sheet: SheetHead, choices: Choices): FactsQuestions {
  const has = (...names: readonly string[]): boolean =>
    choices.columns.some((one) => names.includes(one.field ?? ''));
  const hasOwnColumns = choices.columns.some((one) => holdsFacts(one.field));
  const unread = unreadColumns(sheet, choices);
  const rows = sampleRows(sheet, choices.headerLine);
  const titles = plainWords(textsAround(sheet, choices.headerLine).join(' '));
  const namesOtherType =
    /\b(?:chiffres? d affaires|ca|subventions?|aides?|prets?|dettes?|effectifs?|valorisations?|rachats?|turnover|revenues?|grants?|loans?|debts?|valuations?|exits?|acquisitions?)\b/.test(
      titles,
    );
  const needsType = !has('type', 'kind') && (has('value') || !hasOwnColumns);
  const isPlain = unread.length === 0 && (has('value') ? !namesOtherType : has('country'));
  const mayBeDeals = has('type', 'kind') || measures[choices.answers['factType'] as FactType] === 'deal';
  const hasDealColumn = choices.columns.some(
    (one) => isFactType(one.field) && measures[one.field] === 'deal',
  );
  const hasNumbers = unread.some(
    ({ index }) =>
      samplesOf(rows, index).some((cell) => /\d/.test(cell)) || sheet.rowCount > sheet.head.length,
  );
  return {
    type: needsType && !isPlain,
    undisclosed:
      mayBeDeals &&
      !has('value', 'euros') &&
      !hasDealColumn &&
      (hasNumbers || (hasOwnColumns && has('kind'))),
  };
}
