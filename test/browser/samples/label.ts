export const labelSamples: Readonly<Record<string, string | null>> = {
  '/labels/anterieurs/:slug': '/labels/anterieurs/digital-grenoble-2014',
  '/labels/anterieurs/:slug/engagement': '/labels/anterieurs/digital-grenoble-2014/engagement',
  '/candidatures/:slug/dossier/assemblee': '/candidatures/digital-grenoble-repetition/dossier/assemblee',
  // Needs a filed dossier; the journey opens it.
  '/instruction/:slug/avis': null,
};
