// A real sitting on an empty instance, one person for each role, in the words of docs/guides/clerk.fr.md.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { contextOf } from '#app/app.ts';
import { nobody, roleNames } from '#kit/context/viewer.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { memberName } from '../harness/clerk-council.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { pdfText, withoutPdftotext } from '../harness/pdf-text.ts';
import { chromiumWindow } from '../journey/chromium-window.ts';
import { windowOf } from '../journey/in-process.ts';
import { setUpAnswers } from '../journey/site.ts';
import { User } from '../journey/user.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

let clock = new Date('2027-01-11T09:00:00Z').getTime();
const now = () => {
  clock += 5;
  return new Date(clock);
};
const app = await startPeople(async () => ({ demo: false, example: false, now }));
const browser = await launchChromium();
const ctx = {
  ...contextOf(app.parts, nobody),
  author: { kind: 'system', id: 'command', mandateId: null },
} as const;
const laptop = { baseURL: app.url, locale: 'fr-FR', viewport: { width: 1366, height: 768 } };
const pages = new Map<User, Page>();

after(async () => {
  await browser.close();
  await app.stop();
});

const guide = readFileSync(new URL('../../docs/guides/clerk.fr.md', import.meta.url), 'utf8');

/** A link, button or label that the guide prints in bold. The guide leaves out an item's number. */
function bold(words: string): string {
  assert.ok(guide.includes(`**${words.replace(/(?<=point) \d$/, '…')}**`), `the guide lacks ${words}`);
  return words;
}

/** Without scripts: a live page would redraw between a reading and a click. */
async function person(name: string): Promise<User> {
  const page = await browser.newPage({ ...laptop, javaScriptEnabled: false, reducedMotion: 'reduce' });
  const user = new User(name, chromiumWindow(page, app.url), []);
  pages.set(user, page);
  return user;
}

/** The same person over plain HTTP, which is quicker, for the preparation that `test/journey` does in Chromium. */
function withoutBrowser(name: string): User {
  return new User(name, windowOf(visitorAt(app.url)), []);
}

async function signIn(user: User, email: string): Promise<User> {
  await user.open((await issuePersonalLinks(ctx, email, app.url)).link ?? '');
  await user.submit('Me connecter');
  return user;
}

const clerkEmail = 'greffe@exemple.invalid';
const emailOf = (seat: number) => `membre-${seat}@exemple.invalid`;
const newcomer = memberName(41);
const title = 'Conseil de janvier';
const items = ['Tarifs du port', 'Soutien au numérique', 'Délégué au syndicat'];

async function installCouncil(clerk: User): Promise<void> {
  await clerk.follow('Mon espace', bold('Créer l’assemblée'));
  await clerk.submit('Créer', {
    'Nombre de sièges': '40',
    [bold('Droit applicable')]: 'Métropole',
    'Acte qui fixe': 'Arrêté de composition (fictif)',
  });
  const rows = Array.from({ length: 40 }, (_, index) => index + 1).map(
    (seat) => `${seat};${memberName(seat)};${seat <= 30 ? 'Littoral' : 'Bocage'};2026-04-12;${emailOf(seat)}`,
  );
  const bytes = Buffer.from(['Numéro de siège;Nom;Groupe;Début;E-mail', ...rows].join('\n'));
  await clerk.goTo(bold('Membres'));
  await clerk.follow(bold('Importer une liste'));
  await clerk.submit('Continuer', { Fichier: { name: 'membres.csv', type: 'text/csv', bytes } });
  await clerk.submit('Installer ces 40 membres');
  await clerk.follow('Mon espace', bold('Désigner le président de l’assemblée'));
  await clerk.submit('Désigner le président', { Membre: /Membre 01/ });
  await clerk.goTo(bold('Membres'));
  await clerk.follow(bold('Vice-présidents et doyen d’âge'));
  await clerk.submit('Enregistrer', { 'Vice-président 1': /Membre 02/ });
}

async function convene(clerk: User): Promise<void> {
  await clerk.follow('Mon espace', bold('Préparer une séance'));
  await clerk.submit(bold('Créer le brouillon'), {
    'Titre en français': title,
    'Jour de la séance': '2027-01-21',
    Heure: '18h30',
    Lieu: 'Salle du conseil',
  });
  for (const item of items) {
    await clerk.follow(bold('Ajouter un point'));
    await clerk.submit('Enregistrer le point', {
      'Titre en français': item,
      Objet: item,
      'Note explicative': 'Note fictive.',
    });
    await clerk.follow(bold('Texte de la délibération'));
    await clerk.submit(bold('Enregistrer'), {
      [bold('Visas')]: 'le code général des collectivités territoriales ;',
      [bold('Articles')]: `Décide : ${item}.`,
    });
    await clerk.follow(item, title);
  }
  await clerk.follow(bold('Vérifier et convoquer'));
  await clerk.submit(bold('Convoquer le conseil'));
}

async function replaceMember(clerk: User): Promise<void> {
  await clerk.goTo(bold('Membres'));
  await clerk.follow(memberName(12), bold('Remplacer'));
  await clerk.submit('Remplacer', {
    Motif: 'Démission',
    Nom: newcomer,
    'Adresse électronique': emailOf(41),
    Groupe: 'Littoral',
  });
  await clerk.follow('Mon espace', bold('1 membre à convoquer'));
  await clerk.submit(bold('Envoyer la convocation à ces membres'));
  await clerk.follow('Mon espace');
  assert.doesNotMatch(clerk.text, /membre à convoquer/);
  const member = await signIn(withoutBrowser('New member'), emailOf(41));
  await member.follow('Mon espace', new RegExp(title));
  member.sees(...items);
}

/** With scripts, on a laptop: the desk passes axe, and its main button needs no scroll. */
async function checkDesk(clerk: User, button: string): Promise<void> {
  const page = await browser.newPage({
    ...laptop,
    storageState: await pages.get(clerk)?.context().storageState(),
  });
  await page.goto(clerk.path);
  const box = await page.getByRole('button', { name: button }).boundingBox();
  assert.ok(box && box.y + box.height <= laptop.viewport.height, JSON.stringify(box));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth), 0);
  assert.deepEqual(await axeViolations(page), []);
  await page.close();
}

async function openSitting(clerk: User): Promise<void> {
  await clerk.follow('Mon espace', bold('Tenir la séance'), bold('Pouvoirs, intérêts et demandes'));
  await clerk.submit('Enregistrer ce pouvoir', {
    'Membre qui donne pouvoir': memberName(30),
    'Membre qui reçoit le pouvoir': memberName(3),
    'Pouvoir daté du': '2027-01-20',
  });
  await clerk.follow('Secrétariat');
  await clerk.submit(bold('Noter l’arrivée de tous les membres, sauf ceux cochés'), {
    [memberName(29)]: true,
  });
  clerk.sees('38 présents sur 40');
  await clerk.submit(bold('Ouvrir la séance'));
  const desk = clerk.path;
  await clerk.follow(bold('Secrétaires de séance'));
  await clerk.submit(bold('Nommer les secrétaires'), { 'Secrétaire de séance': /Membre 05/ });
  await clerk.open(desk);
}

async function holdVotes(clerk: User, president: User, deputy: User): Promise<void> {
  const desk = clerk.path;
  const [check, proclaim] = [bold('Enregistrer et vérifier'), bold('Enregistrer et proclamer')];
  await president.follow('Mon espace', bold('Présider la séance'));
  await president.submit(bold('Ouvrir le point 1'));
  await clerk.open(desk);
  await clerk.submit(check, { Bocage: 'Contre' });
  clerk.sees(/dix voix contre/);
  await clerk.submit(bold('Annuler le scrutin du point 1'));
  await clerk.submit(check, { Bocage: 'Abstention' });
  await president.open(president.path);
  await president.submit(bold('Proclamer le résultat du point 1'));
  await clerk.open(desk);
  await checkDesk(clerk, proclaim);

  await clerk.submit(`${bold('Départ')}, ${memberName(1)}`);
  clerk.sees(`Proposition : ${memberName(2)}`);
  await clerk.submit(bold('Enregistrer le président de séance'));
  await clerk.submit(check, {
    [bold('Appel nominal (scrutin public)')]: true,
    [memberName(3)]: 'Contre',
    [newcomer]: 'Abstention',
  });
  await deputy.follow('Mon espace', 'Participer à la séance', bold('Bureau du président'));
  await deputy.submit(bold('Proclamer le résultat du point 2'));

  await clerk.follow(bold('Nominations et candidatures'));
  await clerk.submit('Définir comme nomination', { Point: /^3/, Poste: 'Délégué' });
  for (const seat of [7, 8]) await clerk.submit('Ajouter ce candidat', { Membre: memberName(seat) });
  await clerk.follow('Secrétariat');
  await clerk.submit(check, {
    [bold('Enveloppes')]: '38',
    'Bulletins nuls': '1',
    [memberName(7)]: '22',
    [memberName(8)]: '15',
  });
  await clerk.submit(bold('Proclamer le résultat du point 3'));
  await clerk.submit(bold('Lever la séance'));
}

/** One member of the group that abstained had in fact voted against. */
async function correctCount(clerk: User): Promise<void> {
  await clerk.follow(bold('Rectificatifs'), bold('Rectifier le décompte'));
  await clerk.submit(bold('Enregistrer le rectificatif'), {
    [memberName(40)]: 'Contre',
    [bold('Motif')]: 'Erreur de saisie.',
  });
  await clerk.follow(title);
}

async function publishExtracts(clerk: User): Promise<string[]> {
  await clerk.follow(bold('Textes et extraits'));
  await clerk.submit(bold('Tout publier'), { [bold('Qualité')]: 'président' });
  const label = bold('Télécharger les extraits (ZIP)');
  const link = clerk.root.querySelectorAll('a').find((one) => one.text.trim() === label);
  const zip = await clerk.window.fetch(link?.getAttribute('href') ?? '');
  const files = Object.values(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  return files.map(pdfText);
}

test('a council of 40 goes from a file to numbered extracts', { skip: withoutPdftotext }, async () => {
  const administrator = withoutBrowser('Administrator');
  await administrator.open((await issueSetUpLink(ctx)) ?? '');
  await administrator.submit('Créer le site', setUpAnswers);
  await administrator.follow('Inviter une personne');
  await administrator.submit('Envoyer l’invitation', {
    'Adresse électronique': clerkEmail,
    'Prénom et nom': 'Secrétariat (fictif)',
    Organisation: 'Conseil d’Armor',
    Rôle: roleNames.council_secretariat.fr,
  });
  const preparing = await signIn(withoutBrowser('Clerk'), clerkEmail);
  await installCouncil(preparing);
  await convene(preparing);

  clock = new Date('2027-01-13T09:00:00Z').getTime();
  const clerk = await signIn(await person('Clerk'), clerkEmail);
  await replaceMember(clerk);

  clock = new Date('2027-01-21T17:30:00Z').getTime();
  await openSitting(await signIn(clerk, clerkEmail));
  const president = await signIn(await person('President'), emailOf(1));
  const deputy = await signIn(await person('Vice-president'), emailOf(2));
  await holdVotes(clerk, president, deputy);

  await correctCount(clerk);
  const extracts = await publishExtracts(clerk);
  const expected = [
    [`Présidence ${memberName(1)}`, 'une voix contre et neuf abstentions', 'Rectificatif n° 1'],
    [
      `Présidence ${memberName(2)}`,
      `${memberName(30)} (pouvoir à ${memberName(3)}) Contre`,
      `${newcomer} Abstention`,
    ],
    [`Présidence ${memberName(2)}`, `lection de ${memberName(7)} au premier tour`, 'un vote nul'],
  ];
  assert.equal(extracts.length, items.length);
  for (const [index, text] of extracts.entries()) {
    const lines = [
      `Délibération n° 2027-00${index + 1}`,
      'Date de convocation 11 janvier 2027',
      `Secrétaire de séance ${memberName(5)}`,
      `Décide : ${items[index]}.`,
      'Pour extrait conforme',
      ...(expected[index] ?? []),
    ];
    for (const line of lines) assert.ok(text.includes(line), `${line} in ${text}`);
    assert.doesNotMatch(text, /TOTEM|non connu|Membre 12|siège \d/);
  }
});
