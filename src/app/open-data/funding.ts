import { exportPlace, exportsPath } from '#funding/exports/files.rules.ts';
import { formatWords } from '#funding/exports/messages.ts';
import type { OpenDataset } from '#opendata/public.ts';
import { openLicence } from './register.ts';

const shared = { licence: openLicence, subjects: ['funding'] };
const rehearsals = {
  fr: 'les données d’essai, qui figurent dans un fichier séparé',
  en: 'tests, which have their own file',
};

function table(format: 'scdl-subventions' | 'fec', name: string, url: string): OpenDataset {
  const { title, holds, lacks } = formatWords[format];
  return {
    ...shared,
    ...exportPlace(format, 'real'),
    title,
    format: format === 'fec' ? 'TXT' : 'CSV',
    standard: { name: { fr: name, en: name }, url },
    holds,
    lacks: [...lacks, rehearsals],
  };
}

/** The two real files that always exist, and the list of all those that exist today. */
export const fundingDataFiles: readonly OpenDataset[] = [
  table(
    'scdl-subventions',
    'SCDL subventions 2.1.1',
    'https://schema.data.gouv.fr/scdl/subventions/2.1.1/documentation.html',
  ),
  table('fec', 'FEC (LPF, art. A47 A-1)', 'https://github.com/DGFiP/Test-Compta-Demat'),
  {
    ...shared,
    address: `${exportsPath}.json`,
    file: 'financements.json',
    title: { fr: 'Financements dans les formats standard', en: 'Funding in standard formats' },
    format: 'JSON',
    standard: null,
    holds: {
      fr: 'La liste des fichiers SCDL, 360Giving, IATI et FEC, pour les comptes réels et pour les comptes d’essai. La commande « totem export » les exporte tous.',
      en: 'The list of SCDL, 360Giving, IATI and FEC files, for the real accounts and the test ones. The command "totem export" exports them all.',
    },
    lacks: [
      {
        fr: 'les fichiers 360Giving et IATI des comptes sans aide attribuée : ces standards n’acceptent pas de fichier vide',
        en: '360Giving and IATI files for accounts with no awards: these standards do not allow empty files',
      },
    ],
    lists: 'files',
  },
];
