import { missingFromScdl } from '#council/public.ts';
import type { Link, OpenDataset } from '#opendata/public.ts';
import { championsDataFiles } from './champions.ts';
import { fundingDataFiles } from './funding.ts';
import { openLicence, registerDataFiles } from './register.ts';

const scdl: Link = {
  name: { fr: 'SCDL délibérations 2.1.5', en: 'SCDL délibérations 2.1.5' },
  url: 'https://gitlab.com/opendatafrance/scdl/deliberations/raw/v2.1.5/schema.json',
};

const noBallot = {
  fr: 'le résultat, le mode de scrutin, la voix prépondérante, les groupes, les pouvoirs, les membres qui ne prennent pas part au vote, les bulletins blancs et nuls, le quorum, les durées, les noms et les engagements, pour lesquels le standard n’a pas de champ',
  en: 'the result, the voting method, the casting vote, groups, proxies, members not taking part in the vote, blank and spoilt ballots, the quorum, durations, names and commitments, for which the standard has no field',
};

/**
 * The open data of an instance: what serves each file, its name in an export, and what its reader must know. One list for
 * the page /donnees and for `totem export`.
 */
export const openDataFiles: readonly OpenDataset[] = [
  {
    address: '/chiffres.csv',
    file: 'chiffres.csv',
    title: { fr: 'Les chiffres (CSV)', en: 'The figures (CSV)' },
    format: 'CSV',
    standard: null,
    licence: openLicence,
    holds: {
      fr: 'Chaque chiffre avec sa définition, son périmètre, sa date et sa source. Si les sources diffèrent, chaque valeur a sa ligne.',
      en: 'Each figure with its definition, scope, date and source. When sources differ, each value has its own row.',
    },
    lacks: [
      {
        fr: 'une valeur unique quand les sources diffèrent : aucune moyenne n’est calculée, aucune valeur n’est choisie',
        en: 'a single value when sources differ: no average is calculated and no value is preferred',
      },
      { fr: 'les séries complètes des sources citées', en: 'the full series of the sources cited' },
    ],
    subjects: ['evidence'],
  },
  {
    address: '/chiffres.json',
    file: 'chiffres.json',
    title: { fr: 'Les chiffres (JSON)', en: 'The figures (JSON)' },
    format: 'JSON',
    standard: null,
    licence: openLicence,
    holds: {
      fr: 'Les mêmes chiffres, avec la raison quand une valeur n’est pas connue.',
      en: 'The same figures, with the reason when a value is not known.',
    },
    lacks: [
      {
        fr: 'une valeur unique quand les sources diffèrent : aucune moyenne n’est calculée, aucune valeur n’est choisie',
        en: 'a single value when sources differ: no average is calculated and no value is preferred',
      },
    ],
    subjects: ['evidence'],
  },
  ...registerDataFiles,
  ...championsDataFiles,
  {
    address: '/conseil/deliberations.csv',
    file: 'deliberations.csv',
    title: { fr: 'Les délibérations (SCDL)', en: 'Resolutions (SCDL)' },
    format: 'CSV',
    standard: scdl,
    licence: openLicence,
    holds: {
      fr: 'Une ligne par délibération dont la date, le numéro, la matière et le SIRET de l’assemblée sont connus.',
      en: 'One row per resolution whose date, number, subject and assembly SIRET are known.',
    },
    lacks: [
      noBallot,
      {
        fr: 'les données d’essai, qui figurent dans un fichier séparé',
        en: 'tests, which have their own file',
      },
    ],
    subjects: ['council/deliberation', 'council/assembly'],
    leftOut: (ctx) => missingFromScdl(ctx, 'decided'),
  },
  {
    address: '/conseil/deliberations-repetition.csv',
    file: 'deliberations-repetition.csv',
    title: { fr: 'Les délibérations d’essai (SCDL)', en: 'Test resolutions (SCDL)' },
    format: 'CSV',
    standard: scdl,
    licence: openLicence,
    holds: {
      fr: 'Les votes fictifs des séances d’essai, au même format, pour s’exercer. L’objet de chaque ligne précise qu’il s’agit d’un essai.',
      en: 'Fictitious votes from test meetings, in the same format. The subject of each row marks it as fictitious.',
    },
    lacks: [{ fr: 'les actes réels', en: 'real resolutions' }, noBallot],
    subjects: ['council/deliberation', 'council/assembly'],
    leftOut: (ctx) => missingFromScdl(ctx, 'rehearsals'),
  },
  {
    address: '/conseil/deliberations.json',
    file: 'deliberations.json',
    title: { fr: 'Les délibérations (JSON)', en: 'Resolutions (JSON)' },
    format: 'JSON',
    standard: null,
    licence: openLicence,
    holds: {
      fr: 'Toutes les délibérations, avec les informations manquantes et les positions des groupes. Pour chacune : sa ligne SCDL, ou les raisons de son absence du fichier SCDL.',
      en: 'All resolutions, with the groups’ positions and a list of missing information. Each has its SCDL row, or the reasons why it has none.',
    },
    lacks: [{ fr: 'les votes nominatifs', en: 'how each member voted' }],
    subjects: ['council/deliberation', 'council/assembly'],
  },
  {
    address: '/conseil/formats.json',
    file: 'formats.json',
    title: {
      fr: 'Délibérations et séances dans les formats standard',
      en: 'Resolutions and meetings in standard formats',
    },
    format: 'JSON',
    standard: null,
    licence: openLicence,
    holds: {
      fr: 'La liste des fichiers de chaque délibération et de chaque séance (Popolo, Open Civic Data, Akoma Ntoso) et des fichiers de recomptage des votes. La commande « totem export » les exporte tous.',
      en: 'The list of files for each resolution and meeting (Popolo, Open Civic Data, Akoma Ntoso) and the files for recounting votes. The command "totem export" exports them all.',
    },
    lacks: [
      {
        fr: 'les bulletins d’un scrutin secret, qui sont anonymes ; les pouvoirs n’ont pas de champ dans ces standards et sont indiqués en texte libre',
        en: 'the ballots of a secret vote, which are anonymous; proxies have no field in these standards and are given as free text',
      },
      {
        fr: 'le message @CTES, que seul le secrétariat de l’assemblée prépare',
        en: 'the @CTES message, which only the assembly’s secretariat can prepare',
      },
    ],
    subjects: ['council/deliberation', 'council/assembly', 'council/sitting'],
    lists: 'files',
  },
  ...fundingDataFiles,
];
