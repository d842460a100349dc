const call = '/places/:slug';
const sample = '/places/prix-de-l-export-fictif';
const pages = ['', '/edition', '/questionnaire', '/inscription', '/candidature', '/dossiers'];
const others = [
  '.xlsx',
  '.csv',
  '.zip',
  '/:id',
  '/:id/notes/:note',
  '/selection/courriel',
  '/selection/examen',
];

/** The example's call has no application: `trade-show.test.ts` opens the other pages. */
export const placeSamples: Readonly<Record<string, string | null>> = {
  ...Object.fromEntries(pages.map((page) => [call + page, sample + page])),
  ...Object.fromEntries(others.map((page) => [`${call}/dossiers${page}`, null])),
};
