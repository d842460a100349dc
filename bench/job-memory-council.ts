// The national list of elected members, from which a council's import keeps one commune.
import { uploadPeople } from '../test/harness/subscriber-steps.ts';
import { nameOf } from './import-file.ts';
import type { MeasuredJob } from './job-memory-site.ts';

/** From docs/FORMATS.md. */
const bytesMax = 100e6;
const surnames = Array.from({ length: 20 }, (_, seat) => nameOf(seat));
const heads =
  "Code de la commune;Libellé de la commune;Nom de l'élu;Prénom de l'élu;Date de naissance;Libellé de la catégorie socio-professionnelle;Date de début du mandat\n";

function communeRows(rank: number): string {
  const profession = 'Professions intermédiaires administratives et commerciales des entreprises';
  const row = (surname: string): string =>
    `${10_000 + rank};Val-Fictif ${10_000 + rank};${surname};Inès;01/02/1975;${profession};15/03/2026\n`;
  return surnames.map(row).join('');
}

export function nationalListJob(share: number): MeasuredJob {
  const communes = Math.floor((bytesMax * share - heads.length * 2) / Buffer.byteLength(communeRows(0)));
  let file = '';
  return {
    name: 'council-national',
    size: `${(bytesMax * share) / 1e6} MB`,
    needs: ['council-import'],
    prepare: () => {
      file = heads + Array.from({ length: communes }, (_, rank) => communeRows(rank)).join('');
    },
    run: async ({ lead }) => {
      const assembly = String(10_000 + communes - 1);
      const preview = await uploadPeople(lead, '/conseil/membres/import', file, { assembly, notify: 'no' });
      return () => void preview.withStatus(200).shows(nameOf(0));
    },
  };
}
