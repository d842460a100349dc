import assert from 'node:assert/strict';
import { untilDone } from './register.ts';
import type { Journey, Upload, User } from './user.ts';

type Cast = Pick<Journey, 'user'>;
const cohortTitle = 'Champions d’Armor';
const csv = (name: string, rows: readonly string[]): Upload => ({
  name,
  type: 'text/csv',
  bytes: Buffer.from(rows.join('\n')),
});

/** Anna imports three fictitious companies and their rounds, then publishes the two that raised most. */
export async function publishCohort(journey: Cast): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.follow('Mon espace', 'Importer un tableur');
  await anna.submit('Envoyer le fichier', {
    'Je veux citer une autre source': true,
    Fichier: csv('adherents.csv', [
      'Nom;Type;Commune',
      'Aberia (fictive);Start-up;Brest',
      'Kerlum (fictive);Start-up;Lannion',
      'Vilaine Robotique (fictive);Start-up;Rennes',
    ]),
  });
  await anna.submit('Choisir les colonnes', {
    'Titre de la liste': 'Adhérents fictifs',
    Éditeur: 'Armor Numérique',
    Licence: 'Licence Ouverte 2.0',
  });
  await anna.submit('Aperçu');
  await untilDone(anna);
  await anna.submit('Importer');
  await untilDone(anna);

  await anna.goTo('Rapports et chiffres', 'Collecte des chiffres', 'Levées de fonds et chiffres');
  await anna.follow('Importer des levées de fonds et chiffres');
  await anna.submit('Envoyer le fichier', {
    'Je veux citer une autre source': true,
    Fichier: csv('levees.csv', [
      'Entreprise;Date;Montant levé',
      'Aberia (fictive);12/03/2024;6 M€',
      'Kerlum (fictive);20/06/2025;2 M€',
      'Vilaine Robotique (fictive);15/09/2025;4 M€',
    ]),
  });
  await anna.submit('Choisir les colonnes', {
    'Titre de la liste': 'Levées fictives',
    Éditeur: 'Armor Numérique',
  });
  await anna.submit('Aperçu');
  await untilDone(anna);
  anna.sees('6 000 000 €');
  await anna.submit('Importer ces données');

  await anna.goTo('Champions', 'Sélection des champions');
  await anna.follow('Créer des règles');
  await anna.submit('Enregistrer', {
    'Titre, en français': cohortTitle,
    'Date de référence': '2025-12-31',
    'Dernier exercice clos': '2025',
  });
  await anna.follow('Ajouter une catégorie');
  await anna.submit('Enregistrer', {
    'Titre, en français': 'Levées',
    'Classer par': 'Fonds levés',
    'Période du classement': '3',
    Places: '2',
  });
  anna.sees(/Retenues 2 En suspens \d+ Non retenues 1/);
  await anna.follow('Publier le palmarès');
  await anna.submit('Publier le palmarès');

  const visitor = await journey.user('Visitor');
  await visitor.open('/');
  await visitor.follow('Les champions');
  visitor.sees('Aberia (fictive)', 'Vilaine Robotique (fictive)');
  assert.doesNotMatch(visitor.text, /Kerlum/);
}

/** From the draft of his call, Bruno adds a figure named Champions to its criterion. */
export async function askForChampions(bruno: User): Promise<void> {
  const draft = bruno.path;
  await bruno.follow(/C1/);
  await bruno.submit('Ajouter : indicateur');
  await bruno.submit('Enregistrer', {
    'Indicateur 3 > Nom (français)': 'Champions',
    'Indicateur 3 > Définition (français)': 'Entreprises retenues dans une promotion publiée.',
    'Indicateur 3 > Unité (français)': 'entreprises',
  });
  await bruno.open(draft);
}

/** Anna cites the cohort's count in her draft. */
export async function citeCohort(journey: Cast): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.follow('Mon espace', 'Compléter le dossier de candidature', '4 Réponses', 'Chiffres du dossier');
  await anna.submit('Enregistrer les chiffres', {
    'Champions > Chiffre présenté': /Champions.* 2 entreprises|^2 entreprises · (?!Autre chiffre)/,
  });
}

/** Bruno announces a mission and picks a company of the cohort for it. */
export async function takeOnMission(journey: Cast): Promise<void> {
  const bruno = await journey.user('Bruno');
  await bruno.goTo('International');
  await bruno.follow('Annoncer une mission');
  await bruno.submit('Annoncer une mission', {
    'Nom, en français': 'Salon de Montréal',
    'Ville et pays': 'Montréal, Canada',
    'Premier jour': '2030-05-06',
    'Dernier jour': '2030-05-10',
    Financement: 'Aucun financement rattaché',
  });
  await bruno.follow('Ajouter à la délégation', cohortTitle);
  await bruno.submit('Ajouter à la délégation', { 'Aberia (fictive)': true });
  bruno.sees('Salon de Montréal', 'Aberia (fictive)', cohortTitle);
}
