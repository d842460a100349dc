// A grant call goes from its creation to its award letters on an empty instance, one person for each role.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import type { Page } from 'playwright-core';
import { contextOf } from '#app/app.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import { hasLuhnKey } from '#kit/base/siren.ts';
import { nobody } from '#kit/context/viewer.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { sirenOf } from '../harness/grant-jury-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { pdfText, withoutPdftotext } from '../harness/pdf-text.ts';
import { chromiumWindow } from '../journey/chromium-window.ts';
import { windowOf } from '../journey/in-process.ts';
import { setUpAnswers } from '../journey/site.ts';
import { User } from '../journey/user.ts';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { startPeople } from './start-people.ts';

let clock = new Date('2027-01-11T09:00:00Z').getTime();
const now = (): Date => {
  clock += 5;
  return new Date(clock);
};
// With `smtp`, messages wait in the outbox, where the test reads them: nothing here sends them.
const app = await startPeople(async () => ({ demo: false, example: false, smtp: true, now }));
const browser = await launchChromium();
const author = { kind: 'system', id: 'command', mandateId: null } as const;
const ctx = { ...contextOf(app.parts, nobody), author };
const pictures = process.env['TOTEM_PICTURES'];

after(async () => {
  await browser.close();
  await app.stop();
});

const call = 'Amorçage 2027';
const numbers = Array.from({ length: 30 }, (_, index) => index + 1);
const jurors = [1, 2, 3, 4, 5].map((number) => `jure-${number}@exemple.invalid`);
const titleOf = (number: number): string => `Projet ${String(number).padStart(2, '0')}`;
const askedBy = (number: number): number => 10_000 + 100 * number;
/** The last to apply are the best, so that the order of filing cannot pass for the ranking. 18 and 19 are tied. */
const pointsOf = (number: number): number => (number === 18 ? 19 : number);

async function inBrowser(name: string, width: number): Promise<[User, Page]> {
  const look = { locale: 'fr-FR', reducedMotion: 'reduce', viewport: { width, height: 900 } } as const;
  const page = await browser.newPage({ baseURL: app.url, ...look });
  return [new User(name, chromiumWindow(page, app.url), []), page];
}

const overHttp = (name: string): User => new User(name, windowOf(visitorAt(app.url)), []);

async function signIn(user: User, email: string): Promise<User> {
  await user.open((await issuePersonalLinks(ctx, email, app.url)).link ?? '');
  await user.submit('Me connecter');
  return user;
}

async function mailedLink(email: string, pattern: RegExp): Promise<string> {
  const { rows } = await sql<{ body: string }>`
    select body from people.outbox_message where recipient = ${email}`.execute(ctx.db);
  return pattern.exec(rows.map((row) => row.body).join('\n'))?.[0] ?? assert.fail(`no link for ${email}`);
}

/** Twelve requests of the best ranks come to 149,400 €. */
async function openEnvelope(): Promise<void> {
  const administrator = overHttp('Administrator');
  await administrator.open((await issueSetUpLink(ctx)) ?? '');
  await administrator.submit('Créer le site', setUpAnswers);
  for (const [role, name] of Object.entries({ Opérateur: 'operateur', 'Gestionnaire de fonds': 'gestion' })) {
    await administrator.follow('Mon espace', 'Inviter une personne');
    await administrator.submit('Envoyer l’invitation', {
      'Adresse électronique': `${name}@exemple.invalid`,
      'Prénom et nom': `${role} (fictif)`,
      [role]: true,
    });
  }
  const operator = await signIn(overHttp('Operator'), 'operateur@exemple.invalid');
  await operator.follow('Mon espace', 'Créer un fonds');
  await operator.submit('Créer un fonds', {
    Nom: 'Fonds d’amorçage',
    Axe: 'Communautés',
    Montant: '150 000',
    'Acte ou motif': 'Délibération 2026-40',
    Financeur: 'Armor Métropole (fictive)',
    SIRET: rehearsalSirets[0],
    'Mode de paiement': 'Certificat',
  });
}

async function publishCall(manager: User): Promise<void> {
  await manager.follow('Mon espace', 'Publier un appel :');
  await manager.submit('Publier un appel', {
    Titre: call,
    'Objet de l’appel': 'Projets des communautés',
    'Dernier jour': '2027-03-31',
    Subvention: true,
    Énoncé: 'L’entreprise a moins de trois ans',
    'Nom du volet': 'Prototypes',
    'Déclaration de minimis': true,
    'Versement 1 > Moment du versement': 'Sur le rapport final',
    'Versement 1 > Délai pour remettre le rapport': '12',
  });
  await manager.follow('Questionnaire');
  await manager.submit('Ajouter ces questions', {
    'Liste de questions': 'Vos clients\nSecteur\n- Mer\n- Santé',
  });
  await manager.submit('Ajouter ces questions', {
    'Liste de questions': 'Effectif',
    'Type de réponse': /entier/i,
  });
  await manager.submit('Ajouter ces questions', {
    'Liste de questions': 'Création',
    'Type de réponse': /^Date/,
  });
  await manager.follow('Publication');
  await manager.submit('Publier le questionnaire');
}

async function apply(founder: User, number: number, signUpPath: string): Promise<void> {
  const email = `societe-${number}@exemple.invalid`;
  await founder.open(signUpPath);
  await founder.submit('Créer un compte', {
    'Votre nom': `Porteur ${number} (fictif)`,
    'Adresse électronique': email,
    'Raison sociale': `Société ${number} (fictive)`,
    SIRET: [...'0123456789'].map((key) => `${sirenOf(number)}0001${key}`).find(hasLuhnKey) ?? '',
  });
  await founder.open(await mailedLink(email, /\/financements\/inscriptions\/[\w-]+/));
  await founder.submit('Confirmer mon inscription');
  await founder.submit('Déposer une demande', {
    Territoire: 'Brest',
    Titre: titleOf(number),
    Description: 'Un prototype.',
    'Coût total': '40 000',
    'Montant demandé': String(askedBy(number)),
    'L’entreprise a moins de trois ans': 'Créée en 2025.',
    'Vos clients': 'Les ports.',
    Secteur: 'Mer',
    Effectif: String(number),
    Création: '2025-03-01',
    'Aides de minimis': '0',
    'J’atteste': true,
  });
  founder.sees('Votre demande est déposée');
}

async function score(juror: User, email: string): Promise<void> {
  await juror.open(await mailedLink(email, /\/evaluation\/[\w-]+/));
  await juror.submit('Voir mes dossiers', { 'Je m’y engage': true });
  await juror.follow('Noter le prochain dossier');
  while (juror.text.includes('Enregistrer et continuer')) {
    const points = pointsOf(Number(/Projet (\d\d)/.exec(juror.root.querySelector('h1')?.text ?? '')?.[1]));
    await juror.submit('Enregistrer et continuer', {
      Innovation: String(Math.floor(points / 6)),
      Équipe: String(points % 6),
    });
  }
  juror.sees('Vous avez tout noté');
}

async function look(page: Page, name: string): Promise<void> {
  assert.deepEqual(await axeViolations(page), [], name);
  for (const width of [320, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    assert.equal(
      await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth),
      0,
      name,
    );
    if (pictures) await shoot(page, join(pictures, `${name}-${width}.png`), { width, colorScheme: 'light' });
  }
}

async function decide(manager: User, page: Page): Promise<void> {
  await manager.follow('Décider');
  manager.sees(
    'Dossiers retenus : 11. Total : 137 500 €. Reste : 12 500 €.',
    /ex æquo.+Projet 18.+Projet 19/,
  );
  await look(page, 'decision');
  for (const number of [18, 19]) await page.getByLabel(`Décision, ${titleOf(number)}`).selectOption('chosen');
  await page.getByText(/Il manque\s:\s11\s200\s€/).waitFor();
  for (const box of await page.locator('[name="lineOpen"]').all()) await box.check({ force: true });
  await manager.submit('Aperçu', {
    'Décision, Projet 19': 'Liste d’attente',
    'Montant, Projet 30': '12 345,67',
    'Motifs des refus': 'Le budget va aux dossiers les mieux classés.',
    'Motifs des attributions': 'Le projet est parmi les mieux classés.',
    'Référence de la décision': 'Décision 2027-01',
    'J’ai vérifié': true,
  });
  manager.sees('Retenu (12)', 'Liste d’attente (1)', 'Refusé (17)');
  if (pictures) await look(page, 'preview');
  await manager.submit('Confirmer les décisions');
  manager.sees('Les décisions sont enregistrées.', '29 dossiers décidés');
  if (pictures) await look(page, 'decided');
}

/** The text of the award letter that this applicant downloads; null if they have none. */
async function awardLetter(founder: User, number: number): Promise<string | null> {
  await founder.goTo('Demandes de financement');
  await founder.follow(titleOf(number));
  const link = founder.root
    .querySelectorAll('main a')
    .find((one) => /^PDF\s*, Lettre d’attribution/.test(one.text.trim()));
  if (!link) return null;
  const file = await founder.window.fetch(link.getAttribute('href') ?? '');
  return pdfText(new Uint8Array(await file.arrayBuffer()));
}

test('30 applications and 5 jurors reach 12 award letters in 15 submissions by staff', {
  skip: withoutPdftotext,
}, async (t) => {
  await openEnvelope();
  const [manager, page] = await inBrowser('Manager', 1440);
  await signIn(manager, 'gestion@exemple.invalid');
  const submissions: string[] = [];
  page.context().on('request', (request) => {
    if (request.method() === 'POST') submissions.push(request.url());
  });
  await publishCall(manager);

  const [first] = await inBrowser('Founder', 1024);
  await first.open('/');
  await first.follow('Les financements', /^(Les a|A)ppels/, call, 'Déposer une demande');
  const signUpPath = first.path;
  const founders = numbers.map((number) => ({
    number,
    user: number === 30 ? first : overHttp(`Founder ${number}`),
  }));
  for (const { number, user } of founders) await apply(user, number, signUpPath);

  await manager.goTo('Appels');
  await manager.follow(call, 'Jury');
  await manager.submit('Envoyer les invitations', {
    'Adresses des jurés': jurors.join('\n'),
    'Critère 1 > Intitulé': 'Innovation',
    'Critère 1 > Poids': '6',
    'Critère 2 > Intitulé': 'Équipe',
    'Critère 2 > Poids': '1',
    'Qui lit quoi': 'Répartir',
  });
  const [onPhone] = await inBrowser('Juror', 320);
  for (const [index, email] of jurors.entries()) await score(index === 0 ? onPhone : overHttp(email), email);
  await manager.submit('Clore la notation');
  await decide(manager, page);

  t.diagnostic(`${submissions.length} submissions by staff`);
  assert.ok(submissions.length <= 15, submissions.join('\n'));
  const { rows } = await sql`select from funding.document where kind = 'award_letter'`.execute(ctx.db);
  assert.equal(rows.length, 12);
  for (const { number, user } of founders.slice(16)) {
    const letter = await awardLetter(user, number);
    const amount = number === 30 ? '12345,67' : askedBy(number);
    if (number === 17 || number === 19) assert.equal(letter, null);
    else
      assert.ok(letter?.replace(/\s/g, '').includes(`uneaidede${amount}€`), `${titleOf(number)}: ${letter}`);
  }
});
