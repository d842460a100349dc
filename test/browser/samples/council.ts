export const councilSamples: Readonly<Record<string, string | null>> = {
  // These exist once a sitting has opened: test/browser/records.test.ts looks at them.
  '/conseil/seances/:slug/rectificatifs': null,
  '/conseil/seances/:slug/rectificatifs/points/:rank/scrutins/:number': null,
  '/conseil/seances/:slug/rectificatifs/points/:rank/texte': null,
  '/conseil/seances/:slug/rectificatifs/presences/:number': null,
};
