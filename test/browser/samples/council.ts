export const councilSamples: Readonly<Record<string, string | null>> = {
  // These exist once a sitting has opened: test/browser/records.test.ts looks at them.
  '/conseil/seances/:slug/rectificatifs': null,
  '/conseil/seances/:slug/rectificatifs/points/:rank/scrutins/:number': null,
  '/conseil/seances/:slug/rectificatifs/points/:rank/texte': null,
  '/conseil/seances/:slug/rectificatifs/presences/:number': null,
  '/conseil/seances/:slug/points/:rank/textes': '/conseil/seances/repetition/points/2/textes',
  '/conseil/seances/:slug/points/:rank/textes.pdf': null,
  '/convocations/:token/points/:rank/textes.pdf': null,
  // These need a team's slides, or a vote. test/browser/slides.test.ts looks at the slides.
  '/conseil/seances/:slug/points/:rank/diapositives.pdf': null,
  '/conseil/seances/:slug/points/:rank/diapositives/:number': null,
  '/conseil/seances/:slug/textes/:id/diapositives.pdf': null,
  '/conseil/deliberations/:slug/positions': null,
};
