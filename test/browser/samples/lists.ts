const lists = [
  '/instruction',
  '/conseil/membres',
  '/territoire/contacts',
  '/territoire/personnes',
  '/territoire/contacts/corbeille',
  '/territoire/adherents',
  '/mandats',
  '/financements/dossiers',
  '/financements/aides',
  '/financements/paiements',
  '/territoire/acteurs',
];

/** Each working list has two exports, and a form that writes to a selection. */
const sharedSamples = Object.fromEntries(
  lists.flatMap((path) => [
    [`${path}.xlsx`, null],
    [`${path}.csv`, null],
    [`${path}/selection/courriel`, `${path}/selection/courriel?selection=page`],
  ]),
);

const bulkForms = [
  ...['valeur', 'confirmation', 'adhesion', 'archivage', 'rappel'].map(
    (name) => `/territoire/acteurs/selection/${name}`,
  ),
  ...['etiquettes', 'envois', 'retrait'].map((name) => `/territoire/personnes/selection/${name}`),
  ...['publication', 'depublication', 'suppression', 'retablissement'].map(
    (name) => `/actualites/gestion/liste/selection/${name}`,
  ),
  '/instruction/selection/affectation',
  '/conseil/membres/selection/groupe',
  '/mandats/selection/fin',
  '/mandats/selection/retablissement',
];

export const listSamples: Readonly<Record<string, string | null>> = {
  ...sharedSamples,
  ...Object.fromEntries(bulkForms.map((path) => [path, `${path}?selection=page`])),
  '/envois.csv': null,
  '/envois.xlsx': null,
  // The example has no mailing: the stories of `src/people/outbox/mailings` open these pages.
  '/envois/:id': null,
  '/envois/:id/abandon': null,
  '/envois/:id/suppression': null,
  '/reseau/aides.csv': null,
  '/reseau/aides.xlsx': null,
  '/instruction.zip': null,
  '/instruction/selection/examen': '/instruction/selection/examen?act=demande&selection=page',
  '/financements/dossiers.zip': null,
  '/financements/dossiers/selection/examen': '/financements/dossiers/selection/examen?selection=tout',
  '/financements/dossiers/:id/notes/:note': null,
  '/territoire/acteurs/lignes.json': null,
  '/listes/vue': '/listes/vue?liste=/territoire/acteurs',
  '/territoire/archives.xlsx': null,
  '/territoire/archives.csv': null,
  '/actualites/gestion/liste.xlsx': null,
  '/actualites/gestion/liste.csv': null,
};
