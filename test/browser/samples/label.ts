export const labelSamples: Readonly<Record<string, string | null>> = {
  '/labels/anterieurs/:slug': '/labels/anterieurs/digital-grenoble-2014',
  '/labels/anterieurs/:slug/engagement': '/labels/anterieurs/digital-grenoble-2014/engagement',
  '/candidatures/:slug/dossier/deliberations':
    '/candidatures/digital-grenoble-repetition/dossier/deliberations',
  // The same form as above, filled in; the example records no such vote.
  '/candidatures/:slug/dossier/deliberations/:id': null,
  '/candidatures/:slug/dossier/assemblee': '/candidatures/digital-grenoble-repetition/dossier/assemblee',
  // Needs a filed dossier; the journey opens it.
  '/instruction/:slug/avis': null,
};
