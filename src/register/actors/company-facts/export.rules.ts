import type { Lang } from '#kit/base/i18n.ts';
import { decimalEuros } from '#kit/base/money.ts';
import { csvChunks, inBatches } from '#kit/formats/csv-stream.ts';
import { publicSource } from '../core/source-name.rules.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import {
  type Company,
  dealKindOf,
  dealKinds,
  type FactReport,
  factTypes,
  isYearTotal,
  measures,
  reportsOf,
} from '../figures/data/fact.rules.ts';

/** The team reads an imported file's own name, so that its copy cites the same source when imported again. */
type FileReader = 'team' | 'public';

interface Row {
  readonly company: Company;
  readonly fact: FactReport;
  readonly counted: boolean;
}

interface Column {
  readonly name: string;
  readonly fr: string;
  readonly en: string;
  readonly cell: (row: Row, reader: FileReader) => string | null;
  readonly rule?: Readonly<Record<string, unknown>>;
}

function column(
  name: string,
  fr: string,
  en: string,
  cell: Column['cell'],
  rule: Column['rule'] = {},
): Column {
  return { name, fr, en, cell, rule };
}

function plainValue({ type, cents, number }: FactReport): string | null {
  if (number !== null) return String(measures[type] === 'share' ? number / 100 : number);
  return cents === null ? null : decimalEuros(cents);
}

const required = { constraints: { required: true } };
const flag = { type: 'boolean', ...required };
const datePattern = '\\d{4}(-\\d{2}(-\\d{2})?)?';

const columns: readonly Column[] = [
  column('actor', 'Identifiant de la fiche', 'Identifier of the profile', (r) => r.company.slug, required),
  column('actor_name', 'Nom', 'Name', (r) => r.company.name, required),
  column('siren', 'SIREN', 'SIREN', (r) => r.company.siren),
  column('type', 'Type de fait', 'Type of fact', (r) => r.fact.type, {
    constraints: { required: true, enum: codesOf(factTypes) },
  }),
  column('date', 'Année, mois ou jour', 'Year, month or day', (r) => r.fact.date, {
    constraints: { required: true, pattern: datePattern },
  }),
  column('until', 'Fermeture d’un bureau', 'When an office closed', (r) => r.fact.until),
  column('kind', 'Type de tour ou de sortie', 'Kind of round or exit', (r) => dealKindOf(r.fact), {
    constraints: { enum: codesOf(dealKinds) },
  }),
  column(
    'value',
    'Montant dans sa devise, nombre de personnes, pourcentage, ou 1 pour oui et 0 pour non ; vide si non communiqué',
    'Amount in its currency, number of people, percentage, or 1 for yes and 0 for no; empty when undisclosed',
    (r) => plainValue(r.fact),
    { type: 'number' },
  ),
  column('currency', 'Devise (ISO 4217)', 'Currency (ISO 4217)', (r) => r.fact.currency),
  column(
    'euro_equivalent',
    'Montant en euros ; vide pour une autre devise dont la source ne donne pas l’équivalent',
    'Amount in euros; empty for another currency when the source gives no equivalent',
    ({ fact }) => (fact.euroCents === null ? null : decimalEuros(fact.euroCents)),
    { type: 'number' },
  ),
  column(
    'parties',
    'Investisseurs, prêteurs, acquéreurs ou actionnaires, séparés par une barre',
    'Investors, lenders, buyers or shareholders, separated by a bar',
    ({ fact }) => fact.parties.map((one) => one.name).join(' | '),
  ),
  column(
    'party_actors',
    'Identifiants de ceux qui ont une fiche',
    'Identifiers of those that have a profile',
    ({ fact }) => fact.parties.flatMap((one) => one.slug ?? []).join(' | '),
  ),
  column(
    'country',
    'Pays du bureau (ISO 3166-1)',
    'Country of the office (ISO 3166-1)',
    (r) => r.fact.country,
  ),
  column('city', 'Ville du bureau', 'City of the office', (r) => r.fact.city),
  column(
    'counted',
    'false : une autre ligne rapporte la même chose ; à écarter des totaux',
    'false: another line reports the same thing; leave it out of totals',
    (r) => String(r.counted),
    flag,
  ),
  column(
    'separate',
    'Déclaré distinct des opérations de même date',
    'Declared separate from deals of the same date',
    (r) => String(r.fact.separate),
    flag,
  ),
  column(
    'disputed',
    'Contesté par l’entreprise',
    'Disputed by the company',
    (r) => String(r.fact.disputed),
    flag,
  ),
  column('note', 'Remarque', 'Note', (r) => r.fact.note),
  column(
    'mark',
    'S lu dans la source, P lu dans la presse ou chez un tiers, I déduit, ? non établi',
    'S read in the source, P read in the press or a third party, I inferred, ? not established',
    (r) => r.fact.mark,
    required,
  ),
  column(
    'source',
    'Titre de la source',
    'Title of the source',
    ({ fact }, reader) => (reader === 'team' ? fact.source.title : publicSource(fact.source).title),
    required,
  ),
  column(
    'source_publisher',
    'Éditeur de la source',
    'Publisher of the source',
    (r) => r.fact.source.publisher,
    required,
  ),
  column('source_url', 'Adresse de la source', 'Address of the source', (r) => r.fact.source.url, {
    format: 'uri',
  }),
  column('source_published', 'Date de la source', 'Date of the source', (r) => r.fact.source.published),
  column('read_on', 'Jour de la lecture', 'Day it was read', (r) => r.fact.readOn, {
    type: 'date',
    ...required,
  }),
  column('source_licence', 'Licence et attribution', 'Licence and attribution', (r) => r.fact.source.licence),
  column(
    'year_total',
    'true : tout ce que l’entreprise a levé dans l’année, y compris les levées des autres lignes',
    'true: all that the company raised in the year, including the rounds on other lines',
    (r) => String(isYearTotal(r.fact)),
    flag,
  ),
];

export const factHeads: readonly string[] = columns.map((one) => one.name);

/** One line a report. */
export function factLines(companies: readonly Company[], reader: FileReader): (string | null)[][] {
  const rows = companies.flatMap((company) =>
    Object.values(company.facts)
      .flat()
      .flatMap((one) => reportsOf(one).map(({ report, counted }) => ({ company, fact: report, counted }))),
  );
  return rows.map((row) => columns.map((one) => one.cell(row, reader)));
}

/** The file can be imported again. */
export function factsCsv(
  companies: readonly Company[],
  reader: FileReader = 'public',
): AsyncGenerator<string> {
  function* lines(): Generator<ReturnType<typeof factLines>> {
    for (const some of inBatches(companies)) yield factLines(some, reader);
  }
  return csvChunks(factHeads, lines(), (cells) => cells);
}

/** Frictionless Table Schema v1. */
export function factsSchema(lang: Lang): object {
  return {
    $schema: 'https://specs.frictionlessdata.io/schemas/table-schema.json',
    fields: columns.map((one) => ({ name: one.name, description: one[lang], type: 'string', ...one.rule })),
    missingValues: [''],
    foreignKeys: [{ fields: 'actor', reference: { resource: 'acteurs', fields: 'slug' } }],
  };
}
