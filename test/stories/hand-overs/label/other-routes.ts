// The forms of an application that carry no marked value, each with its reason.
function because(
  reason: string,
  paths: readonly string[],
  base = '/candidatures/:slug',
): Record<string, string> {
  return Object.fromEntries(paths.map((path) => [`POST ${base}/${path}`, reason]));
}

export const otherRoutes: Readonly<Record<string, string>> = {
  ...because('It corrects or restores what a marked form enters.', [
    'intitule',
    'dossier/deliberations/:id',
    'dossier/engagements/:id',
    'dossier/engagements/:id/correction',
    'dossier/lettres/:id/adresse',
    'dossier/lettres/:id/pdf',
    'dossier/notes/:id/modifier',
    'dossier/questions/:key/versions/:number',
  ]),
  ...because('It removes something.', [
    'dossier/deliberations/:id/retrait',
    'dossier/lettres/:id/effacement',
    'dossier/lettres/:id/revocation',
    'dossier/lettres/doublons',
    'dossier/lettres/refus',
    'dossier/lettres/retrait',
    'dossier/notes/:id/envoi/annulation',
    'dossier/notes/:id/suppression',
    'dossier/pieces/:id/retrait',
    'dossier/retrait',
  ]),
  ...because('It sends, publishes or links what is already entered.', [
    'engagements',
    'dossier/assemblee',
    'dossier/chiffres/:key/registre',
    'dossier/lettres/:id/affichage',
    'dossier/lettres/propositions',
    'dossier/notes/:id/engagements',
    'dossier/notes/:id/envoi',
    'dossier/notes/:id/noms',
  ]),
  ...because('It adds a picture or the directory’s data to an answer: see embeds.story.test.ts.', [
    'dossier/images',
    'dossier/questions/:key/ajout',
    'dossier/questions/:key/disposition',
  ]),
  ...because('It writes answers from a Word file: see word-import.story.test.ts.', [
    'dossier/word',
    'dossier/word/:id',
    'dossier/word/:id/abandon',
    'dossier/word/:id/annulation',
    'dossier/word/:id/parties',
  ]),
  ...because('It organises the team’s own work.', [
    'dossier/equipe',
    'dossier/questions/:key/responsable',
    'dossier/responsables',
  ]),
  ...because('It is written to supporters, or by them.', [
    'soutenir',
    'dossier/annonce',
    'dossier/annonce/modification',
    'dossier/lettres/:id/rappel',
    'dossier/lettres/copies',
    'dossier/lettres/modele',
    'dossier/lettres/relance',
  ]),
  ...because('It is an exchange with the office or the authority, outside the dossier.', [
    'synthese',
    'decision/recours',
    'decision/reponse',
    'dossier/echanges',
    'dossier/observations',
    'dossier/recusations',
    'dossier/recusations/:id/fin',
    'dossier/visites/:id',
  ]),
  ...because('It belongs to the label’s later years.', [
    'renouvellement',
    'suivi',
    'suivi/:id',
    'suivi/reunions/:id',
  ]),
  ...because(
    'It concerns a call that is judged on another site.',
    [
      'externes',
      'externes/nouveau',
      ':slug/externe',
      ':slug/externe/appel',
      ':slug/externe/decision',
      ':slug/externe/depot',
      ':slug/externe/restauration',
    ],
    '/candidatures',
  ),
  ...because(
    'It takes a dossier that was filled on another site.',
    ['import', 'import/confirmation'],
    '/candidatures',
  ),
};
