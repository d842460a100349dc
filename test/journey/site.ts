import type { Journey, Upload } from './user.ts';

export const logo: Upload = {
  name: 'logo.svg',
  type: 'image/svg+xml',
  bytes: Buffer.from(
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><path fill="#0b5c8a" d="M22 2v26H4zM25 10l11 18H25zM3 31h34l-6 7H9z"/></svg>',
  ),
};

export const setUpAnswers = {
  'Votre nom': 'Anna Le Goff',
  'Votre adresse électronique': 'anna@armor.example',
  'Un territoire': true,
  'Un programme': true,
  'Un conseil': true,
  'Nom du programme': 'Cap Innovation',
  'Nom du conseil': 'Conseil d’Armor',
  'Périmètre du territoire': 'Rennes Métropole\nBrest Métropole\nLannion',
  'Nom du site': 'Armor Numérique',
  'Slogan, en français': 'Innover face au large',
  Couleur: '#0b5c8a',
  Logo: logo,
} as const;

/** Anna sets the instance up in one form, and ends signed in on « Mon espace ». */
export async function setUpSite(journey: Journey): Promise<void> {
  const anna = await journey.user('Anna');
  await anna.open(await journey.setupLink());
  await anna.submit('Créer le site', setUpAnswers);
  await anna.follow('Le territoire');
  anna.sees('Armor Numérique', 'Innover face au large', 'Rennes Métropole', 'Lannion');
  await anna.follow('Mon espace');
}
