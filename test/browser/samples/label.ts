import { exampleId } from '#kit/base/ids.ts';

const councilNote = `/candidatures/digital-grenoble-repetition/dossier/notes/${exampleId('council-note')}`;
const talk = '/candidatures/digital-grenoble-repetition/dossier/presentation';

export const labelSamples: Readonly<Record<string, string | null>> = {
  '/programme.pdf': null,
  '/programme.csv': null,
  '/programme.json': null,
  '/reseau/territoires/historique/:slug': '/reseau/territoires/historique/digital-grenoble',
  '/programme/territoires/:slug': '/programme/territoires/digital-grenoble-2014',
  '/labels/anterieurs/:slug': '/labels/anterieurs/digital-grenoble-2014',
  '/labels/anterieurs/:slug/engagement': '/labels/anterieurs/digital-grenoble-2014/engagement',
  '/candidatures/:slug/dossier/deliberations':
    '/candidatures/digital-grenoble-repetition/dossier/deliberations',
  // The same form as above, filled in; the example records no such vote.
  '/candidatures/:slug/dossier/deliberations/:id': null,
  '/candidatures/:slug/suivi/bilan': '/candidatures/digital-grenoble-2014/suivi/bilan',
  '/candidatures/:slug/suivi/votes': '/candidatures/digital-grenoble-2014/suivi/votes',
  '/candidatures/:slug/dossier/plan/equipe': '/candidatures/digital-grenoble-2014/dossier/plan/equipe',
  '/candidatures/:slug/dossier/plan/equipe/:id':
    '/candidatures/digital-grenoble-repetition/dossier/plan/equipe/nouveau',
  '/sujets/label/candidature/:id/suivi': `/sujets/label/candidature/${exampleId('candidature/digital-grenoble-2014')}/suivi`,
  '/candidatures/:slug/dossier/notes': '/candidatures/digital-grenoble-repetition/dossier/notes',
  '/candidatures/:slug/dossier/notes/:id': councilNote,
  '/candidatures/:slug/dossier/notes/:id/modifier': `${councilNote}/modifier`,
  '/candidatures/:slug/dossier/presentation': talk,
  '/candidatures/:slug/dossier/presentation/ajout': `${talk}/ajout`,
  '/candidatures/:slug/dossier/presentation/modifier': `${talk}/modifier?cle=cover`,
  '/candidatures/:slug/dossier/presentation.pdf': null,
  '/candidatures/:slug/dossier/presentation.pptx': null,
  '/candidatures/:slug/dossier/notes/:id/note.pdf': null,
  '/candidatures/:slug/dossier/notes/:id/note.docx': null,
  '/candidatures/:slug/dossier/notes/:id/deliberation.pdf': null,
  '/candidatures/:slug/dossier/notes/:id/deliberation.docx': null,
  '/candidatures/:slug/dossier/assemblee': '/candidatures/digital-grenoble-repetition/dossier/assemblee',
  '/candidatures/:slug/dossier/lecture': '/candidatures/digital-grenoble-repetition/dossier/lecture',
  '/candidatures/:slug/dossier/word': '/candidatures/digital-grenoble-repetition/dossier/word',
  '/candidatures/:slug/dossier/plan/import': '/candidatures/digital-grenoble-repetition/dossier/plan/import',
  '/candidatures/:slug/dossier/plan.xlsx': null,
  '/candidatures/:slug/dossier/plan/point': '/candidatures/digital-grenoble-repetition/dossier/plan/point',
  // The example has no Word file.
  '/candidatures/:slug/dossier/word/:id': null,
  '/candidatures/:slug/dossier/word/:id/parties': null,
  '/candidatures/:slug/dossier/responsables':
    '/candidatures/digital-grenoble-repetition/dossier/responsables',
  '/candidatures/:slug/dossier/questions/:key/commentaires':
    '/candidatures/digital-grenoble-repetition/dossier/questions/projet/commentaires',
  '/candidatures/:slug/dossier/questions/:key/versions':
    '/candidatures/digital-grenoble-repetition/dossier/questions/projet/versions',
  '/candidatures/:slug/dossier/questions/:key/versions/:number':
    '/candidatures/digital-grenoble-repetition/dossier/questions/projet/versions/1',
  // The example has no application to an external call.
  '/candidatures/:slug/externe': null,
  '/candidatures/:slug/externe/appel': null,
  '/candidatures/:slug/externe/appel/formulaire': null,
  '/candidatures/:slug/externe/depot': null,
  '/candidatures/:slug/externe/decision': null,
  '/candidatures/:slug/dossier/questions/:key/ajout':
    '/candidatures/digital-grenoble-repetition/dossier/questions/directeur/ajout',
  '/candidatures/:slug/dossier/questions/:key/disposition':
    '/candidatures/digital-grenoble-repetition/dossier/questions/directeur/disposition',
  '/candidatures/:slug/dossier/blocs/:block': '/candidatures/digital-grenoble-repetition/dossier/blocs/map',
  '/candidatures/:slug/dossier/annonce': '/candidatures/digital-grenoble-repetition/dossier/annonce',
  '/candidatures/:slug/dossier/annonce/modification':
    '/candidatures/digital-grenoble-repetition/dossier/annonce/modification',
  '/candidatures/:slug/dossier/lettres/ajout':
    '/candidatures/digital-grenoble-repetition/dossier/lettres/ajout',
  '/candidatures/:slug/dossier/lettres/modele':
    '/candidatures/digital-grenoble-repetition/dossier/lettres/modele',
  '/candidatures/:slug/dossier/lettres/propositions':
    '/candidatures/digital-grenoble-repetition/dossier/lettres/propositions',
  // Files, and pages that support-campaign.test.ts checks.
  '/candidatures/:slug/soutenir': null,
  '/candidatures/:slug/soutien-personnel': null,
  '/candidatures/:slug/soutien-personnel/:token': null,
  '/candidatures/:slug/image.jpg': null,
  '/candidatures/:slug/dossier/annonce/image.jpg': null,
  '/candidatures/:slug/dossier/lettres/modele.docx': null,
  '/candidatures/:slug/dossier/lettres/:id/pdf': null,
  '/candidatures/:slug/dossier/lettres/:id/lettre.pdf': null,
  '/candidatures/:slug/dossier/lettres/propositions/:id/lettre.pdf': null,
  '/candidatures/:slug/dossier/lettres/:id/adresse': null,
  '/pilotes/:token': null,
  '/candidatures/:slug/dossier/plan/pilotes/:id': null,
  '/candidatures/:slug/dossier/plan/publication': null,
  '/lettres/:token/pdf': null,
  '/lettres/:token/lettre.pdf': null,
  '/lettres/:token/modele.docx': null,
  '/lettres/propositions/:token': null,
  '/lettres/propositions/:token/lettre.pdf': null,
  '/expertise/:assignment/lettres/:id/lettre.pdf': null,
  '/candidatures/:slug/dossier/couverture': '/candidatures/digital-grenoble-repetition/dossier/couverture',
  // Files.
  '/candidatures/:slug/dossier/images/:image': null,
  '/candidatures/:slug/depots/:number/images/:image': null,
  '/expertise/:assignment/images/:image': null,
  '/lectures/:token/images/:image': null,
  '/candidatures/:slug/externe/decision/document': null,
  '/candidatures/:slug/dossier.pdf': null,
  '/candidatures/:slug/dossier-complet.pdf': null,
  '/candidatures/:slug/dossier.docx': null,
  '/candidatures/:slug/dossier.zip': null,
  '/candidatures/:slug/depots/:number/dossier.pdf': null,
  '/candidatures/:slug/depots/:number/dossier-complet.pdf': null,
  '/candidatures/:slug/depots/:number/dossier.docx': null,
  '/candidatures/:slug/depots/:number/dossier.zip': null,
  '/expertise/:assignment/dossier.pdf': null,
  '/expertise/:assignment/dossier-complet.pdf': null,
  '/expertise/:assignment/dossier.docx': null,
  '/expertise/:assignment/dossier.zip': null,
  '/jury/:session/resultats.xlsx': null,
  '/jury/:session/synthese': '/jury/repetition/synthese',
  '/jury/:session/synthese.pdf': null,
  '/expertise/seances/:session/synthese': null,
  '/expertise/seances/:session/synthese.pdf': null,
  '/actualites/nouvelle/labels/:call': null,
  '/instruction/selection/etapes/:list/:step': '/instruction/selection/etapes/dossiers/decision',
  // Needs a filed dossier; the journey opens it.
  '/instruction/:slug/avis': null,
};
