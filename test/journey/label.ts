import assert from 'node:assert/strict';
import type { Journey, User } from './user.ts';

type Cast = Pick<Journey, 'user'>;
export const candidatureTitle = 'Armor Numérique, territoire d’innovation';

/** Bruno publishes a call for a three-year label; Anna answers it with a register count and a typed figure. */
export async function prepareCandidature(
  journey: Cast,
  editCall?: (bruno: User) => Promise<void>,
): Promise<void> {
  const bruno = await journey.user('Bruno');
  await bruno.follow('Mon espace', 'Nouvel appel', 'Un label');
  await bruno.submit('Ouvrir le brouillon', {
    'Nom en français': 'Label Cap Innovation',
    'Partir de': /Appel court/,
  });
  await editCall?.(bruno);
  await bruno.submit('Publier cette version');
  bruno.sees('Label Cap Innovation', '3 ans');

  const anna = await journey.user('Anna');
  await anna.follow('Mon espace', 'Répondre à l’appel');
  await anna.submit('Ouvrir le brouillon', {
    'Titre en français': candidatureTitle,
  });
  for (const [question, answer] of [
    ['Quels sont les atouts', 'Des laboratoires proches des jeunes entreprises.'],
    ['Que ferez-vous', 'Ouvrir un atelier partagé par département.'],
  ] as const) {
    await anna.follow('Vue d’ensemble', question);
    await anna.submit('Enregistrer', { 'Votre réponse': answer, 'Cette réponse est prête': true });
  }
  await anna.follow('Chiffres du dossier');
  await anna.submit('Enregistrer les chiffres', {
    'Acteurs recensés > Chiffre présenté': /Compté dans l’annuaire/,
  });
  await anna.follow('Saisir avec une autre source, Emplois de l’écosystème');
  await anna.submit('Enregistrer le chiffre', {
    Valeur: '1250',
    'Date du chiffre': '2025',
    'Titre du document': 'Enquête auprès des adhérents',
  });
}

export async function fileCandidature(journey: Cast): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.follow('Mon espace', 'Compléter le dossier de candidature', 'Vérifier et déposer', 'Dépôt');
  await anna.submit('Déposer', { 'J’atteste': true });
  anna.sees(/\d+ acteurs/, 'Compté dans l’annuaire', '1 250 emplois', 'Enquête auprès des adhérents');
}

export async function examine(bruno: User): Promise<void> {
  await bruno.follow('Mon espace', 'Vérifier si le dossier est complet');
  await bruno.submit('Déclarer le dossier complet', { Interlocuteur: /Bruno/ });
  await bruno.follow('Présenter au comité');
  await bruno.submit('Présenter ce dossier au comité');
  await bruno.follow('Enregistrer l’avis du comité');
  await bruno.submit('Enregistrer l’avis du comité', {
    'Sens de l’avis': 'Favorable',
    'Motifs de l’avis': 'Un projet solide et chiffré.',
    'Référence du compte rendu': 'Compte rendu n° 1',
    'J’atteste': true,
  });
}

export const grant = {
  'Label accordé': true,
  'C1 > Appréciation': 'Favorable',
  'C1 > Motif': 'Des acteurs nombreux.',
};

/** Nobody approves twice, and Bruno is the only one without a conflict: in this programme the authority decides alone. */
export async function signAlone(bruno: User): Promise<void> {
  await bruno.follow('Mon espace', 'Réglages', 'Circuit d’approbation');
  await bruno.submit('Enregistrer le circuit', { 'Étape 1 > Rôle': 'pas d’étape' });
  await bruno.follow('Mon espace', 'Rédiger la décision', /^(Rédiger la décision|Modifier le projet)/);
  await bruno.submit('Enregistrer et signer la décision', grant);
}

/** Anna is refused on her own candidature; Bruno examines it and signs the label. */
export async function grantLabel(journey: Cast): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.goTo('Candidatures', 'À instruire');
  anna.sees(candidatureTitle, 'Conflit d’intérêts');
  assert.equal(anna.root.querySelectorAll('a[href^="/instruction/"]').length, 0);
  const bruno = await journey.user('Bruno');
  await examine(bruno);
  assert.equal((await anna.window.fetch(bruno.path)).status, 403);
  await signAlone(bruno);
  await anna.goTo('Candidatures', 'Toutes les candidatures');
  await anna.follow(candidatureTitle);
  anna.sees('Label accordé pour 3 ans');
}
