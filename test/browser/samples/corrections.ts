/** Null where the example has no such record, or its id is made when it loads: it is the same form as the others. */
export const correctionSamples: Readonly<Record<string, string | null>> = {
  '/international/hubs/statuts/:id': null,
  '/international/hubs/decomptes/:id': null,
  '/international/concours/:slug/correction':
    '/international/concours/french-tech-ticket-saison-2/correction',
  '/international/concours/:slug/decomptes/:id': null,
  '/international/missions/:slug/annulation': '/international/missions/las-vegas-repetition/annulation',
  '/international/missions/:slug/resultats/:id': null,
  '/labels/anterieurs/:slug/correction': '/labels/anterieurs/digital-grenoble-2014/correction',
  '/labels/anterieurs/:slug/etapes/:number': '/labels/anterieurs/digital-grenoble-2014/etapes/1',
  '/labels/anterieurs/:slug/engagements/:id': null,
  '/labels/imports/:id': null,
  '/labels/imports/:id/colonnes': null,
  '/candidatures/:slug/intitule': '/candidatures/digital-grenoble-repetition/intitule',
  '/candidatures/:slug/suivi/reunions/:id': null,
  '/instruction/:slug/notes/:id': null,
  '/instruction/:slug/dispenses/:key': null,
  '/instruction/:slug/audit/constats/:id': null,
  '/jury/:session/correction': '/jury/repetition/correction',
  '/jury/:session/hypotheses/:id': null,
  '/financements/enveloppes/:slug/correction': '/financements/enveloppes/acceleration-repetition/correction',
  '/conseil/noms/:id': null,
};
