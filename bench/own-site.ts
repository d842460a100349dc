// A territory's own site with untidy data, entered through the forms: the real i-Lab laureates of Occitanie, which have long names,
// no town and no logo, and a few fictitious companies that carry every figure.

import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { publishEvent } from '../test/harness/community-steps.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import { windowOf } from '../test/journey/in-process.ts';
import { untilDone } from '../test/journey/register.ts';
import { type Answer, type Upload, User } from '../test/journey/user.ts';

export const laureatesFile = 'ilab_laureats/ilab_laureats_sans_donnees_personnelles.csv';
export const ownProfile = '/acteurs/garriga-fictive';

const siteName = 'Occitanie Innovation et Entreprises';
const year = new Date().getFullYear() - 1;
const longSummary =
  'Conception, industrialisation et commercialisation d’une gamme de capteurs autonomes destinés au suivi des ouvrages hydrauliques, des digues et des réseaux d’irrigation, avec une plateforme de prévision pour les collectivités et leurs délégataires.';

/** Name, town, summary, millions raised, headcount. */
const companies = [
  ['Garriga', 'Montpellier', 'Robots de désherbage pour la vigne.', 24, 140],
  ['SOCIETE LANGUEDOCIENNE DE METROLOGIE HYDRAULIQUE APPLIQUEE', 'Nîmes', longSummary, 18.5, 62],
  ['Autan Aero', 'Toulouse', 'Moteurs électriques pour l’aviation régionale.', 41, 210],
  ['thau.bio', 'Sète', '', 7, 18],
  ['Canigó Solar', 'Perpignan', 'Ombrières photovoltaïques pour les vergers.', 12, 75],
  ['Pastel Therapeutics', 'Toulouse', longSummary, 9.2, 31],
  ['Aubrac Données', 'Rodez', 'Suivi des troupeaux par satellite.', 1.5, 9],
  ['Ocrelle', 'Toulouse', '', 0.8, 6],
  ['Lez Imagerie', 'Montpellier', 'Échographes de poche.', 3, 22],
  ['Bigorre Céramiques', 'Tarbes', '', 2.2, 48],
] as const;

/** Sets up an empty instance and fills it. `laureates` is the path of the i-Lab file. */
export async function buildOwnSite(url: string, setUpLink: string, laureates: string): Promise<void> {
  const visitor = visitorAt(url);
  const team = new User('The team', windowOf(visitor), []);
  await team.open(setUpLink);
  await team.submit('Créer le site', {
    'Votre nom': 'Anna (fictive)',
    'Votre adresse': 'anna@exemple.invalid',
    'Un territoire': true,
    'Nom du site': siteName,
    'Slogan, en français': 'Site fictif, des Pyrénées à la Méditerranée',
    Couleur: '#a3123a',
    Logo: await wordmark('OCCITANIE INNOVATION', '#a3123a'),
  });
  await importLaureates(team, laureates);
  await importCompanies(team);
  await publishCohort(team);
  for (const [slug, colour] of [
    ['garriga', '#3d7a2a'],
    ['autan-aero', '#1553a8'],
  ] as const) {
    await team.open(`/acteurs/${slug}-fictive/logo`);
    await team.submit('Enregistrer', { Image: await wordmark(slug.toUpperCase(), colour) });
  }
  await publishEvent(visitor, {
    title: 'Café des start-up (fictif)',
    day: `14/01/${year + 2}`,
    own: 'La Cité, Toulouse',
  });
  await publishEvent(visitor, {
    title: 'Rencontres régionales entre investisseurs, laboratoires et jeunes entreprises (fictif)',
    day: `05/03/${year + 2}`,
    own: 'Halle de l’innovation, Montpellier',
  });
  await visitor.post('/actualites/nouvelle', {
    titleFr: 'Six champions fictifs pour la région',
    bodyFr: longSummary,
    publish: 'yes',
  });
  await visitor.post('/actualites/nouvelle', {
    publish: 'yes',
    titleFr: 'L’annuaire est ouvert',
    bodyFr: 'Ajoutez **votre entreprise**.',
  });
  await team.open('/territoire/pages/accueil/images/partners');
  for (const [name, colour] of [
    ['Banque fictive', '#0b5c8a'],
    ['Université fictive du Midi', '#5d4a8a'],
    ['Agglo fictive', '#17623f'],
  ] as const)
    await team.submit('Ajouter une image', {
      Image: await wordmark(name, colour),
      'Description de l’image en français': name,
    });
  await team.submit('Publier');
}

async function importLaureates(team: User, path: string): Promise<void> {
  await team.follow('Mon espace', 'Importer un tableur');
  await sendFile(team, readFileSync(path), 'Lauréats du concours i-Lab', {
    'Contenu de B Moto': 'Résumé en français',
    // This free text may name researchers.
    'Contenu de C Résumé': 'non importée',
    'Type d’organisation par défaut': /^Start/,
    'Colonne à filtrer': 'Région',
    'Valeurs à garder': 'Occitanie',
  });
  await team.submit('Importer');
  await untilDone(team);
}

async function importCompanies(team: User): Promise<void> {
  const table = (head: string, rows: readonly string[]): Buffer => Buffer.from([head, ...rows].join('\n'));
  await team.open('/acteurs/imports/nouveau');
  const profiles = companies.map(([name, town, summary]) => `${name} (fictive);Start-up;${town};${summary}`);
  await sendFile(team, table('Nom;Type;Commune;Résumé', profiles), 'Entreprises fictives');
  await team.submit('Importer');
  await untilDone(team);
  const rounds = companies.map(
    ([name, , , millions], at) =>
      `${name} (fictive);${year}-${String(at + 1).padStart(2, '0')}-15;${millions * 1e6};${millions > 5 ? 'Série A' : 'Amorçage'};Fonds fictif du Midi`,
  );
  const accounts = companies.map(([name, , , , people]) => `${name} (fictive);${people};${people * 110_000}`);
  for (const [title, file] of [
    ['Levées fictives', table('Entreprise;Date;Montant levé;Tour;Investisseurs', rounds)],
    ['Comptes fictifs', table(`Entreprise;Effectif ${year};CA ${year}`, accounts)],
  ] as const) {
    await team.open('/acteurs/faits-entreprises');
    await team.follow('Importer des levées de fonds et chiffres');
    await sendFile(team, file, title);
    await team.submit('Importer ces données');
  }
}

/** Sends a file as far as its preview. */
async function sendFile(
  team: User,
  bytes: Buffer,
  title: string,
  choices: Record<string, Answer> = {},
): Promise<void> {
  await team.submit('Envoyer le fichier', {
    Fichier: { name: 'liste.csv', type: 'text/csv', bytes },
    'Je veux citer une autre source': true,
  });
  await team.submit('Choisir les colonnes', { 'Titre de la liste': title, Éditeur: siteName });
  await team.submit('Aperçu', choices);
  await untilDone(team);
}

async function publishCohort(team: User): Promise<void> {
  await team.goTo('Champions');
  await team.follow('Créer des règles');
  await team.submit('Enregistrer', {
    'Titre, en français': 'Champions fictifs',
    'Date de référence': `${year}-12-31`,
    'Dernier exercice clos': String(year),
  });
  await team.follow('Ajouter une catégorie');
  await team.submit('Enregistrer', {
    'Titre, en français': 'Levées',
    'Classer par': 'Fonds levés',
    'Période du classement': '3',
    Places: '6',
  });
  await team.follow('Publier le palmarès');
  await team.submit('Publier le palmarès');
}

/** A logo that is much wider than it is high. */
async function wordmark(text: string, colour: string): Promise<Upload> {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${130 + text.length * 44}" height="110" fill="${colour}">
    <circle cx="55" cy="55" r="45"/><text x="120" y="76" font-family="sans-serif" font-weight="bold" font-size="58">${text}</text></svg>`;
  return { name: 'logo.png', type: 'image/png', bytes: await sharp(Buffer.from(svg)).png().toBuffer() };
}
