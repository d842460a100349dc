// The list of companies that the import benchmarks send.
import { sha256 } from '#kit/base/ids.ts';
import { hasLuhnKey } from '#kit/base/siren.ts';
import { toCsv } from '#kit/formats/csv.ts';

/** Each column's heading for Totem, and its name in Directus. The last three are no field of Totem: they become private columns. */
export const fileColumns = [
  ['Nom', 'name'],
  ['SIREN', 'siren'],
  ['Type', 'kind'],
  ['Commune', 'commune'],
  ['Code postal', 'postcode'],
  ['Secteur', 'sector'],
  ['Année de création', 'active_from'],
  ['Site web', 'website'],
  ['Description', 'summary_fr'],
  ['Priorité', 'priority'],
  ['Référence interne', 'reference'],
  ['Commentaire', 'comment'],
] as const;

const towns = [
  ['Grenoble', '38000'],
  ['Meylan', '38240'],
  ['Crolles', '38920'],
  ['Voiron', '38500'],
  ['Échirolles', '38130'],
] as const;
const sectors = ['Énergie', 'Santé', 'Logiciel', 'Industrie', 'Mobilité', 'Imagerie', 'Environnement'];

function pick<Item>(items: readonly Item[], rank: number): Item {
  return items[rank % items.length] as Item;
}

/** Fictitious, and far enough from the others for the import to see no duplicate. */
export function nameOf(rank: number): string {
  const letters = [...sha256(String(rank)).slice(0, 12)].map(
    (digit) => 'abcdefgilmnoprsu'[Number.parseInt(digit, 16)],
  );
  return `Z${letters.join('')}`;
}

export function sirenOf(rank: number): string {
  return [...'0123456789'].map((key) => `${99_000_000 + rank}${key}`).find(hasLuhnKey) ?? '';
}

function rowOf(rank: number): string[] {
  const name = nameOf(rank);
  const [town, postcode] = pick(towns, rank);
  const sector = pick(sectors, rank);
  return [
    name,
    sirenOf(rank),
    pick(['Start-up', 'PME'], rank),
    town,
    postcode,
    sector,
    String(1990 + (rank % 33)),
    `https://${name.toLowerCase()}.invalid`,
    `${name} conçoit à ${town} des équipements pour le secteur ${sector.toLowerCase()}.`,
    pick(['Haute', 'Moyenne', 'Basse'], rank),
    `D-${rank}`,
    `À rappeler après le salon, stand ${rank % 400}`,
  ];
}

/** The same companies as a CSV file, with either program's headings. Every cell is filled. */
export function companiesFile(count: number, reader: 'Totem' | 'Directus', firstRank = 0): string {
  const rows = Array.from({ length: count }, (_one, rank) => rowOf(firstRank + rank));
  const headings = fileColumns.map(([heading, name]) => (reader === 'Totem' ? heading : name));
  // Without a byte-order mark, which Directus could take for a part of the first name.
  return toCsv(headings, rows).replace(/^\ufeff/, '');
}

export const importSizes = (process.env['ROWS'] ?? '2000,20000').split(',').map(Number);
