// Lists of invented companies, written as Airtable exports them.
import { toCsv } from '#kit/formats/csv.ts';

/** A heading, what the import should take it for, and its cell on each row. */
export type AirtableColumn = readonly [heading: string, field: string, cell: (row: number) => string];

const cycle =
  (...values: string[]) =>
  (row: number): string =>
    values[row % values.length] ?? '';
const [starts, ends] = [
  cycle(
    ...'Orva Talve Brémo Cimé Dolva Kave Sivra Morva Hubra Crune Estia Fulmi Quinta Nuve Palmo Zéla Xarde Yver Wissa Irvo'.split(
      ' ',
    ),
  ),
  cycle(...'lys nor tel rix gen via dyne lab sens tek'.split(' ')),
];
const name = (row: number): string => starts(row) + ends(Math.floor(row / 20));
const host = (row: number): string =>
  `${name(row).normalize('NFD').replace(/\W/g, '').toLowerCase()}.example`;
const firstName = cycle('Maëlys', 'Ilyes', 'Soline', 'Timéo', 'Anouk', 'Youna', 'Eliott');
const person = (row: number): string =>
  `${firstName(row)} ${starts(row * 3)}${cycle('nne', 'court', 'dier')(row)}`;
const two = (number: number): string => String(number).padStart(2, '0');
const ticked = (row: number): string => (row % 4 === 0 ? '' : 'checked');
const attachment = (row: number): string =>
  row % 3 === 0 ? '' : `deck ${row}.pdf (https://files.example/v3/u/${row}/AbC_d-9/deck.pdf)`;

export const frenchAirtable: readonly AirtableColumn[] = [
  ['Adhérent', 'column:boolean:new', ticked],
  ['Nom du dirigeant', 'contact_name', person],
  ['Pépite', 'name', name],
  ['Vitrine', 'website', (row) => `https://www.${host(row)}`],
  ['Pour le joindre', 'contact_email', (row) => `direction@${host(row)}`],
  ['Ligne directe', 'contact_phone', (row) => `01 99 00 ${two(row % 100)} ${two(Math.floor(row / 100))}`],
  ['Stade', 'column:choice:new', cycle('Amorçage', 'Série A', 'Idée', '')],
  [
    'Besoins',
    'column:choices:new',
    cycle('Locaux,Export', 'Export', '"Recrutement, formation",Locaux', 'Locaux', ''),
  ],
  ['Partenaires', 'column:choices:new', cycle('Fonds Arvelle, Réseau Combe', 'Réseau Combe', '')],
  ['Montant', 'column:number:new', (row) => `€${row * 1250}.50`],
  ['Avancement', 'column:number:new', (row) => `${row % 101}%`],
  ['Date', 'column:date:new', (row) => `${(row % 12) + 1}/${(row % 28) + 1}/2024`],
  ['Dernier échange', 'column:date:new', (row) => `2025-${two((row % 12) + 1)}-${two((row % 28) + 1)}`],
  ['Badge', 'column:text:new', (row) => (row === 150 ? '0042' : String(4000 + row))],
  ['Suivi par', 'column:choice:new', cycle('Claire Fictive', 'Paul Fictif')],
  ['Présentation PDF', 'column:text:new', attachment],
  ['LinkedIn', 'column:link:new', (row) => `https://www.linkedin.com/company/n${row}`],
  ['Source', 'column:choice:new', cycle('Salon', 'Bouche-à-oreille')],
  ['Adresse', 'address:kept', (row) => `${row + 1} rue des Essais`],
  ['Effectif', 'figure:effectif', (row) => String(row + 1)],
  [
    'Notes',
    'column:text:new',
    (row) => (row % 5 === 0 ? `Vu le ${row}, à rappeler.\nDossier "urgent".` : ''),
  ],
];

export const englishAirtable: readonly AirtableColumn[] = [
  ['Startup Name', 'name', (row) => `${name(row)} Labs`],
  ['Member', 'column:boolean:new', ticked],
  ['Category', 'column:choice:new', cycle('Hardware', 'Marketplace', 'SaaS')],
  ['Founder', 'contact_name', person],
  ['CTO', 'contact_name', (row) => person(row + 1)],
  ['CTO email', 'contact_email', (row) => `cto@labs.${host(row)}`],
  ['Founder email', 'contact_email', (row) => `ceo@labs.${host(row)}`],
  ['Company URL', 'website', (row) => `labs.${host(row)}`],
  ['Data room', 'column:link:new', (row) => `https://drive.example/d/${row}`],
  ['Tags', 'column:choices:new', cycle('B2B, Impact', 'Impact', 'B2C, AI/ML, Impact')],
  ['Raised to date', 'column:number:new', (row) => `$${((row + 1) * 12500).toLocaleString('en-US')}`],
  ['Equity', 'column:number:new', (row) => `${row / 4}%`],
  ['Grade', 'column:text:new', cycle('A+', 'A', 'A-')],
  ['Founded', 'active_from', (row) => `${(row % 12) + 1}/${(row % 28) + 1}/2015`],
  ['Last Modified', 'column:date:new', (row) => `${(row % 12) + 1}/${(row % 9) + 1}/2025 2:15pm`],
  ['Owner', 'column:choice:new', cycle('Claire Fictive', 'Paul Fictif')],
  ['Record', 'column:text:new', (row) => `recA1b2C3d4E5f${String(row).padStart(3, '0')}`],
  ['Files', 'column:text:new', attachment],
];

/** Members and prospects, with accounts. Every turnover starts with 7654. */
export const airtableWithProspects: readonly AirtableColumn[] = [
  ['Entreprise', 'name', name],
  ['Statut', 'column:choice:new', cycle('Adhérent', 'Prospect', 'Adhérent', 'En veille')],
  ['Site', 'website', (row) => `https://www.${host(row)}`],
  ['Effectif 2025', 'figure:effectif', (row) => String(row + 10)],
  ['CA 2025', 'figure:chiffre-d-affaires', (row) => `€${7_654_000 + row}.00`],
  ['Suivi par', 'column:choice:new', cycle('Claire Fictive', 'Paul Fictif')],
];

export function airtableExport(columns: readonly AirtableColumn[], rowCount = 200): string {
  const rows = Array.from({ length: rowCount }, (_, row) => columns.map(([, , cell]) => cell(row)));
  return toCsv(
    columns.map(([heading]) => heading),
    rows,
    { raw: true },
  );
}
