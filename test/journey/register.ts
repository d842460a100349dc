import { existsSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Journey, User } from './user.ts';

const laureates = new URL(
  '../../../shared/data/ilab_laureats/ilab_laureats_sans_donnees_personnelles.csv',
  import.meta.url,
);

/** Fictitious companies, under headings of the real file. */
const fixture = `Moto,Résumé,Région,N° SIREN,Libellé entreprise,Site web entreprise
Capteurs marins,Texte libre,Bretagne,,Algolab,https://algolab.example
Voiles rigides,Texte libre,Bretagne,,Ventomer,
Fibres optiques,Texte libre,Bretagne,,Photonarmor,
Projet sans société,Texte libre,Bretagne,,,
Irrigation,Texte libre,Occitanie,,Garrigo,
`;

/** Anna imports the Breton laureates from the national file in four submissions, and a visitor sees them. */
export async function importActors(journey: Journey): Promise<void> {
  const isReal = existsSync(laureates);
  const bytes = isReal ? readFileSync(laureates) : Buffer.from(fixture);
  const anna = await journey.user('Anna');
  await anna.follow('Mon espace', 'Importer un tableur');
  await anna.submit('Envoyer le fichier', {
    Fichier: { name: 'laureats.csv', type: 'text/csv', bytes },
    'Je veux citer une autre source': true,
  });
  await anna.submit('Choisir les colonnes', {
    'Titre de la liste': isReal ? 'Lauréats du concours i-LAB' : 'Lauréats fictifs',
    Éditeur: isReal ? 'Ministère de l’Enseignement supérieur et de la Recherche' : 'Armor Numérique',
    Licence: 'Licence Ouverte 2.0',
  });
  await anna.submit('Aperçu', {
    [`Contenu de ${isReal ? 'B' : 'A'} Moto`]: 'Résumé en français',
    // This free text may name researchers: it must not be published.
    [`Contenu de ${isReal ? 'C' : 'B'} Résumé`]: 'non importée',
    ...(isReal && {
      'Contenu de T Unité de recherche liée au projet': 'non importée',
      'Contenu de W Structure liée au projet': 'non importée',
    }),
    'Type d’organisation par défaut': /^Start/,
    'Colonne à filtrer': 'Région',
    'Valeurs à garder': 'Bretagne',
    // The file gives regions only, so these rows would be left out.
    Probablement: true,
  });
  await untilDone(anna);
  await anna.submit('Importer');
  await untilDone(anna);
  await anna.follow('Voir les organisations');

  const visitor = await journey.user('Visitor');
  await visitor.open('/');
  await visitor.follow('Voir l’annuaire');
  visitor.sees(`${isReal ? 86 : 3} organisations`);
}

/** From the list of actors, Anna gives one its town in one submission. */
export async function editActor(journey: Journey): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.follow(/^(ARIADNEXT|Algolab)$/, 'Modifier l’organisation');
  await anna.submit('Enregistrer', { Commune: 'Rennes' });
  anna.sees('Rennes');
  await anna.follow('Toutes les valeurs et leurs sources');
  anna.sees('Saisie de l’équipe', 'Lauréats');
}

/** An import that takes over three seconds goes on in the background. */
export async function untilDone(user: User): Promise<void> {
  while (user.text.includes('En cours :')) {
    await setTimeout(300);
    await user.follow('Actualiser');
  }
}
