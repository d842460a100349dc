// The files that the memory benchmark sends, besides the list of companies.
import { toCsv } from '#kit/formats/csv.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { nameOf } from './import-file.ts';

/** One funding round for each of the first companies of `companiesFile`. */
export function factsFile(count: number): string {
  const rows = Array.from({ length: count }, (_one, rank) => [
    nameOf(rank),
    'Levée de fonds',
    `${2015 + (rank % 10)}-0${1 + (rank % 9)}-14`,
    String(500_000 + 1_000 * (rank % 9_000)),
    rank % 2 === 0 ? 'Amorçage' : 'Série A',
    `Fonds ${rank % 200}, Banque ${rank % 30}`,
  ]);
  return toCsv(['Entreprise', 'Fait', 'Date', 'Valeur', 'Type de tour', 'Investisseurs'], rows);
}

export interface BoundariesFile {
  readonly text: string;
  readonly communes: number;
}

/** That share of France's communes, each a circle with as many points as `bytes` allows. */
export function boundariesFile(share: number, bytes: number): BoundariesFile {
  const all = [...frenchCommunes().byCode.keys()];
  const codes = all.slice(0, Math.ceil(all.length * share));
  const [featureBytes, pointBytes] = [120, '[5.12345,45.12345],'.length];
  const points = Math.floor((bytes / codes.length - featureBytes) / pointBytes);
  const features = codes.map((code, rank) => {
    const [lon, lat] = [1 + (rank % 200) * 0.03, 43 + Math.floor(rank / 200) * 0.03];
    const ring = Array.from({ length: points }, (_one, at) => {
      const angle = (2 * Math.PI * (at % (points - 1))) / (points - 1);
      return `[${(lon + 0.01 * Math.cos(angle)).toFixed(5)},${(lat + 0.01 * Math.sin(angle)).toFixed(5)}]`;
    });
    return `{"type":"Feature","properties":{"code":"${code}"},"geometry":{"type":"Polygon","coordinates":[[${ring}]]}}`;
  });
  return {
    text: `{"type":"FeatureCollection","features":[${features.join(',\n')}]}`,
    communes: codes.length,
  };
}

/** Paid awards. A column that is not imported brings the list to its size. */
export function awardsFile(count: number, bytes: number): string {
  const remark = 'Dossier complet, vu en commission. '.repeat(Math.floor((bytes / count - 100) / 35));
  const rows = Array.from({ length: count }, (_one, rank) => [
    `${nameOf(rank)} SAS`,
    `Prototype ${rank}`,
    String(5_000 + rank),
    `2023-0${1 + (rank % 9)}-14`,
    String(5_000 + rank),
    '2024-03-20',
    remark,
  ]);
  const heads = ['Bénéficiaire', 'Objet', 'Montant', 'Date', 'Montant versé', 'Date du versement', 'Suivi'];
  return toCsv(heads, rows);
}
