import type { Link, OpenDataset } from '#opendata/public.ts';

export const openLicence: Link = {
  name: { fr: 'Licence Ouverte 2.0 (Etalab)', en: 'Open Licence 2.0 (Etalab)' },
  url: 'https://www.etalab.gouv.fr/licence-ouverte-open-licence/',
};
const tableSchema: Link = {
  name: { fr: 'Table Schema (Frictionless)', en: 'Table Schema (Frictionless)' },
  url: 'https://specs.frictionlessdata.io/table-schema/',
};
const geoJson: Link = {
  name: { fr: 'GeoJSON (RFC 7946)', en: 'GeoJSON (RFC 7946)' },
  url: 'https://www.rfc-editor.org/rfc/rfc7946',
};
const parquet: Link = {
  name: { fr: 'Apache Parquet', en: 'Apache Parquet' },
  url: 'https://parquet.apache.org/docs/file-format/',
};

const notACensus = {
  fr: 'une liste exhaustive : seules figurent les organisations dont une source indique le lien avec le territoire',
  en: 'a complete list: an organisation is included only if a source links it to the territory',
};
const noPerson = { fr: 'les noms de personnes', en: 'people’s names' };
const untold = {
  fr: 'les liens absents des sources consultées : d’autres liens peuvent exister',
  en: 'relationships not found in the sources consulted: others may exist',
};

/** The open data of the register: what serves each file, and what its reader must know. */
export const registerDataFiles: readonly OpenDataset[] = [
  {
    address: '/acteurs.csv',
    file: 'acteurs.csv',
    title: { fr: 'Les organisations (CSV)', en: 'Organisations (CSV)' },
    format: 'CSV',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les organisations de l’écosystème, une par ligne, avec leur source et la licence à citer.',
      en: 'The ecosystem’s organisations, one per row, each with its source and the licence to cite.',
    },
    lacks: [notACensus, noPerson],
    subjects: ['register'],
  },
  {
    address: '/acteurs.json',
    file: 'acteurs.json',
    title: { fr: 'Les organisations (JSON)', en: 'Organisations (JSON)' },
    format: 'JSON',
    standard: null,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les mêmes organisations, avec leurs relations et les mentions de source à citer.',
      en: 'The same organisations, with their relationships and the source credits to include.',
    },
    lacks: [notACensus, noPerson],
    subjects: ['register'],
  },
  {
    address: '/acteurs.geojson',
    file: 'acteurs.geojson',
    title: { fr: 'Les organisations (GeoJSON)', en: 'Organisations (GeoJSON)' },
    format: 'GeoJSON',
    standard: geoJson,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les mêmes organisations, une entité chacune, avec les colonnes du CSV.',
      en: 'The same organisations, one feature each, with the columns of the CSV.',
    },
    lacks: [
      {
        fr: 'les coordonnées des communes, tant que leurs contours ne sont pas importés : la géométrie est alors vide',
        en: 'town coordinates, until town boundaries are imported: the geometry is null until then',
      },
      {
        fr: 'les adresses : seule la commune est indiquée',
        en: 'street addresses: only the town is given',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs.parquet',
    file: 'acteurs.parquet',
    title: { fr: 'Les organisations (Parquet)', en: 'Organisations (Parquet)' },
    format: 'Parquet',
    standard: parquet,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les colonnes du CSV, pour les outils d’analyse.',
      en: 'The columns of the CSV, for analysis tools.',
    },
    lacks: [notACensus, noPerson],
    subjects: ['register'],
  },
  {
    address: '/acteurs.schema.json',
    file: 'acteurs.schema.json',
    title: { fr: 'Schéma des organisations', en: 'Schema of the organisations file' },
    format: 'JSON',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Le contenu et le format de chaque colonne d’acteurs.csv.',
      en: 'The content and format of each column in acteurs.csv.',
    },
    lacks: [
      {
        fr: 'les données (ce fichier décrit seulement leur structure)',
        en: 'the data (this file only describes its structure)',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/relations.csv',
    file: 'relations.csv',
    title: { fr: 'Les relations entre organisations', en: 'Relationships between organisations' },
    format: 'CSV',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Qui est lié à qui, de quelle manière, depuis quand, selon quelle source.',
      en: 'Which organisations are linked, how and since when, with the source.',
    },
    lacks: [untold],
    subjects: ['register'],
  },
  {
    address: '/relations.json',
    file: 'relations.json',
    title: { fr: 'Les relations (JSON)', en: 'Relationships (JSON)' },
    format: 'JSON',
    standard: null,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les mêmes relations, avec leurs sources et les mentions à citer.',
      en: 'The same relationships, with their sources and the credits to include.',
    },
    lacks: [untold],
    subjects: ['register'],
  },
  {
    address: '/relations.parquet',
    file: 'relations.parquet',
    title: { fr: 'Les relations (Parquet)', en: 'Relationships (Parquet)' },
    format: 'Parquet',
    standard: parquet,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les colonnes du CSV, pour les outils d’analyse.',
      en: 'The columns of the CSV, for analysis tools.',
    },
    lacks: [untold],
    subjects: ['register'],
  },
  {
    address: '/relations.schema.json',
    file: 'relations.schema.json',
    title: { fr: 'Schéma des relations', en: 'Schema of the relationships file' },
    format: 'JSON',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Le contenu et le format de chaque colonne de relations.csv.',
      en: 'The content and format of each column in relations.csv.',
    },
    lacks: [
      {
        fr: 'les données (ce fichier décrit seulement leur structure)',
        en: 'the data (this file only describes its structure)',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs/chiffres.csv',
    file: 'acteurs-chiffres.csv',
    title: { fr: 'Les chiffres des organisations (CSV)', en: 'Figures by organisation (CSV)' },
    format: 'CSV',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les chiffres par organisation et par année, avec leur source et leur définition. Si les sources diffèrent, chaque valeur a sa ligne et une colonne indique celle qui est affichée.',
      en: 'Figures by organisation and year, with their source and definition. When sources differ, each value has its own row and a column marks the one displayed.',
    },
    lacks: [
      {
        fr: 'les chiffres absents des sources consultées : un chiffre manquant ne signifie pas zéro',
        en: 'figures not found in the sources consulted: a missing figure does not mean zero',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs/chiffres.json',
    file: 'acteurs-chiffres.json',
    title: { fr: 'Les chiffres des organisations (JSON)', en: 'Figures by organisation (JSON)' },
    format: 'JSON',
    standard: null,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Les mêmes chiffres, avec les définitions dans les deux langues et les mentions de source à citer.',
      en: 'The same figures, with definitions in both languages and the source credits to include.',
    },
    lacks: [
      {
        fr: 'les chiffres absents des sources consultées : un chiffre manquant ne signifie pas zéro',
        en: 'figures not found in the sources consulted: a missing figure does not mean zero',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs/chiffres.schema.json',
    file: 'acteurs-chiffres.schema.json',
    title: { fr: 'Schéma des chiffres des organisations', en: 'Schema of the figures by organisation' },
    format: 'JSON',
    standard: tableSchema,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'Le contenu et le format de chaque colonne d’acteurs-chiffres.csv.',
      en: 'The content and format of each column in acteurs-chiffres.csv.',
    },
    lacks: [
      {
        fr: 'les données (ce fichier décrit seulement leur structure)',
        en: 'the data (this file only describes its structure)',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs/faits-entreprises.csv',
    file: 'faits-entreprises.csv',
    title: { fr: 'Levées de fonds et chiffres des entreprises', en: 'Company funding and figures' },
    format: 'CSV',
    standard: tableSchema,
    licence: openLicence,
    holds: {
      fr: 'Levées de fonds, subventions, sorties, comptes et bureaux à l’étranger, avec leur source. Une colonne signale les doublons à exclure des totaux.',
      en: 'Funding rounds, grants, exits, accounts and offices abroad, with their source. A column marks the duplicates to leave out of totals.',
    },
    lacks: [{ fr: 'les données confidentielles', en: 'confidential data' }],
    subjects: ['register'],
  },
  {
    address: '/acteurs/faits-entreprises.schema.json',
    file: 'faits-entreprises.schema.json',
    title: {
      fr: 'Schéma des levées de fonds et chiffres des entreprises',
      en: 'Schema of company funding and figures',
    },
    format: 'JSON',
    standard: tableSchema,
    licence: openLicence,
    holds: {
      fr: 'Ce que contient chaque colonne de faits-entreprises.csv.',
      en: 'The content of each column in faits-entreprises.csv.',
    },
    lacks: [
      {
        fr: 'les données (ce fichier décrit seulement leur structure)',
        en: 'the data (this file only describes its structure)',
      },
    ],
    subjects: ['register'],
  },
  {
    address: '/acteurs-lisezmoi.txt',
    file: 'acteurs-lisezmoi.txt',
    title: { fr: 'Guide des fichiers de l’annuaire', en: 'Guide to the directory files' },
    format: 'TXT',
    standard: null,
    versions: '/donnees/registre',
    licence: openLicence,
    holds: {
      fr: 'La description de chaque colonne des fichiers d’organisations, leurs sources et les mentions à citer.',
      en: 'A description of each column in the directory files, with their sources and the credits to include.',
    },
    lacks: [
      {
        fr: 'les données (ce fichier décrit seulement leur structure)',
        en: 'the data (this file only describes its structure)',
      },
    ],
    subjects: ['register'],
  },
];
