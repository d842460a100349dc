const lists = [
  '/instruction',
  '/conseil/membres',
  '/mandats',
  '/financements/dossiers',
  '/financements/aides',
  '/financements/paiements',
];

/** Each working list has two exports, and a form that writes to a selection. */
export const listSamples: Readonly<Record<string, string | null>> = Object.fromEntries(
  lists.flatMap((path) => [
    [`${path}.xlsx`, null],
    [`${path}.csv`, null],
    [`${path}/selection/courriel`, `${path}/selection/courriel?selection=page`],
  ]),
);
