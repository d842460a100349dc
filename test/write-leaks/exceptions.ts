import type { Role } from '#kit/context/viewer.ts';

/** POST routes that store nothing, so that no story can show them writing. */
export const readOnlyRoutes: Readonly<Record<string, string>> = {
  '/acteurs/rapprochements/suivante': 'leads to the next question',
  '/voir-le-site': 'sets a cookie',
  '/attestations': 'checks a credential',
  '/saisie/abandon': 'forgets a form that is kept in memory',
  '/conseil/membres/import': 'previews a file',
  '/conseil/membres/renouvellement': 'previews a file',
  '/territoire/adherents/import': 'previews a file',
  '/territoire/evenements/:id/import': 'previews a file',
  '/territoire/personnes/refus': 'previews a file',
  '/territoire/personnes/import': 'previews a file',
  '/candidatures/externes/formulaire': 'previews a file',
  '/candidatures/:slug/externe/appel/formulaire': 'previews a file',
  '/candidatures/:slug/dossier/plan/import': 'previews a file',
  '/reseau/territoires/import': 'previews a file',
  '/financements/dossiers/:id/start-up': 'previews a file',
  '/journal/point-de-controle': 'checks a saved checkpoint',
  '/mon-compte/identites': 'leads to the identity provider',
  '/api/reconciliation/acteurs': 'a search',
  '/api/reconciliation/siren': 'a search',
};

/** Routes on which anybody may write, and why. */
export const openRoutes: Readonly<Record<string, string>> = {
  '/entrer-comme': 'demo entry, as a fictitious person',
  '/parcours': 'the demo’s story, played as fictitious people',
  '/connexion': 'asks for a sign-in link, sent to its owner only',
  '/connexion/:token': 'the secret link is the right',
  '/connexion/cle': 'the passkey’s signature is the right',
  '/cles-d-acces/defi': 'stores a random challenge for five minutes',
  '/convocations/:token/lecture': 'the secret link is the right',
  '/convocations/:token/reponse': 'the secret link is the right',
  '/desabonnement/:token': 'the secret link is the right',
  '/agenda/:id': 'anybody may register for an event',
  '/agenda/inscription/:token': 'the secret link is the right',
  '/agenda/invitation/:token': 'the secret link is the right',
  '/territoire/questionnaire/:token': 'the secret link is the right',
  '/international/missions/:slug/bilan/:token': 'the secret link is the right',
  '/territoire/besoins/:token': 'the secret link is the right',
  '/territoire/nous-rejoindre': 'anybody may subscribe, or ask to be listed or to be a member',
  '/territoire/adherer': 'anybody may ask to be a member, once the team has opened the form',
  '/territoire/ajouter-mon-entreprise': 'anybody may ask to be listed',
  '/financements/appels/:slug/inscription': 'anybody may sign up for an open call',
  '/financements/inscriptions/:token': 'the secret link is the right',
  '/appels/:slug/inscription': 'anybody may sign up for a call that offers it',
  '/inscriptions/:token': 'the secret link is the right',
  '/places/:slug/inscription': 'anybody may sign up for an open call',
  '/installation/:token': 'the secret link is the right',
  '/evaluation': 'asks for a juror’s link, sent to its owner only',
  '/evaluation/:token': 'the secret link is the right',
  '/evaluation/:token/:application': 'the secret link is the right',
  '/mon-entreprise/demande/:token': 'the secret link is the right',
  '/pilotes/:token': 'the secret link is the right',
  '/lettres/:token': 'the secret link is the right',
  '/lettres/:token/pdf': 'the secret link is the right',
  '/lettres/:token/refus': 'the secret link is the right',
  '/lettres/:token/lien': 'the secret link is the right',
  '/lettres/:token/affichage': 'the secret link is the right',
  '/lettres/propositions/:token': 'the secret link is the right',
  '/candidatures/:slug/soutien-personnel':
    'anybody may give their support, once the team has opened the form',
  '/candidatures/:slug/soutien-personnel/:token': 'the secret link is the right',
  '/candidatures/:slug/soutenir': 'anybody may offer a letter, once the team has opened the form',
  '/acteurs/:slug/correction/:token': 'the secret link is the right',
  '/acteurs/:slug/correction/:token/logo': 'the secret link is the right',
  '/acteurs/:slug/correction/:token/faits': 'the secret link is the right',
  '/territoire/mise-en-relation': 'anybody may ask for an introduction',
  '/territoire/mise-en-relation/:token': 'the secret link is the right',
  '/territoire/rejoindre': 'anybody may ask to join the community',
  '/territoire/rejoindre/:token': 'the secret link is the right',
  '/territoire/suivre-une-recherche': 'anybody may ask to follow a search',
  '/territoire/suivre-une-recherche/:token': 'the secret link is the right',
  '/acteurs/:slug/revendication': 'anybody may ask to correct an entry',
};

/** An instance runs one programme: in these sections, these roles act for it whichever organisation gave the mandate. */
export const instanceWideRoles: Readonly<Partial<Record<Role, RegExp>>> = {
  administrator:
    /^\/(mandats|courriels|donnees-personnelles|site|pages\/texte|territoire\/(pages|identite|menu|pied-de-page))\b/,
  programme_office:
    /^\/(site\/(pages|illustrations)|actualites\/nouvelle\/labels|appels|labels|mandats\/(fonctions|roles-publics)|instruction|decisions|reseau|jury|jurys\/:kind\/:call\/reunion|international|financements\/faits|candidatures\/:slug\/(synthese|suivi))\b/,
  deciding_authority: /^\/(decisions|instruction\/(:slug\/label|selection\/etapes))\b/,
  operator:
    /^\/financements\/(enveloppes|ecritures|paiements|de-minimis|releves|nature|faits|(dossiers|aides)\/selection)\b/,
};

/** Columns that point to something public, which two organisations may both use in records of their own. */
export const sharedReferences: ReadonlySet<string> = new Set([
  'funding.application.call_id',
  'funding.draft.call_id',
  'outreach.application.call_id',
  'label.candidature.edition_id',
  // Ids on another site, copied from the uploaded file. They name no record here.
  'label.dossier_import.home_id',
  'label.dossier_import.territory_id',
  // Two territories may follow one office, whose public file holds its own ids.
  'network.office.content',
  // Any expert may keep themself away from a candidature.
  'label.conflict.candidature_id',
  // Two teams that describe a document in the same words cite one source.
  'register.indicator.source_id',
  // One person may sit in two assemblies.
  'people.mandate.person_id',
  'council.seat.person_id',
  'council.member_commune.person_id',
]);

/** Edit forms in which `two-edits.ts` can make no second save, each with the test of its conflict. */
export const conflictTests: Readonly<Record<string, string>> = {
  '/acteurs/comparaison': 'src/register/observatory/benchmark/benchmark.story.test.ts',
  '/appels/brouillons/:slug': 'src/label/call/call-editor/call-drafts.story.test.ts',
  '/appels/brouillons/:slug/fichier': 'src/label/call/call-editor/call-drafts.story.test.ts',
  '/candidatures/:slug/dossier/chiffres': 'src/label/candidature/dossier/figures/grid.story.test.ts',
  '/candidatures/:slug/dossier/plan/pilotes/:id': 'src/label/held/project/leads/leads.story.test.ts',
  '/conseil/seances/:slug/points/:rank/temps': 'src/council/debate/debate.story.test.ts',
  '/donnees-personnelles/conservation': 'src/people/privacy/retention-conflict.story.test.ts',
  '/places/:slug/candidature/pieces': 'src/app/drafts.story.test.ts',
  '/territoire/pages-a-completer': 'src/register/team-table/completion/completion.story.test.ts',
  '/territoire/perimetre/modifier': 'src/register/observatory/settings/perimeter-conflict.story.test.ts',
};

/** By route and name, the hidden fields without which a post publishes or mails less, with what it then does. */
export const hiddenAnswers: Readonly<Record<string, string>> = {
  '/acteurs/imports/:id/application difference': 'imports nothing, and makes the preview again',
  '/acteurs/imports/:id/colonnes shown': 'imports nothing, and makes the preview, as for a program',
  '/territoire/suivre-une-recherche/:token act': 'stops the mail, as the link in each message does',
};
