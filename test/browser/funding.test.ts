import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Locator } from 'playwright-core';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { camt053, executed } from '../harness/bank-statement.ts';
import { committeeVotes, constituteCommittee } from '../harness/investment-committee.ts';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { keyboardOf } from './keyboard.ts';
import { startWorld } from './start-world.ts';
import { smallPdf, streetOf, type Walker, wordsOf } from './walk.ts';

// From an envelope to the last tranche and its report, each role in a window of its own. The applicant has no scripts, the operator
// approves without a mouse. The committee's sitting goes through the council's forms without a browser: it has stories of its own.
const world = await startWorld('2026-11-23T09:00:00Z');
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, world.url, complaints);
after(async () => {
  await browser.close();
  await world.stop();
});

const pictures = process.env['TOTEM_PICTURES'];
const payments = '/financements/paiements';
const still = { reducedMotion: 'reduce' } as const;

/** Sessions end while the months pass. */
const cast = async () => ({
  operator: await street.silently('operator', still),
  manager: await street.silently('fund-manager', still),
  applicant: await street.silently('beneficiary-2', { ...still, javaScriptEnabled: false }),
});
let { operator, manager, applicant } = await cast();
let file = '';

async function look(somebody: Walker, name: string): Promise<void> {
  // The checker is a script: the applicant's page is opened again in a window that has them.
  const { page } = somebody === applicant ? await street.silently('beneficiary-2') : somebody;
  if (somebody === applicant) await page.goto(somebody.page.url());
  await page.setViewportSize({ width: 320, height: 720 });
  assert.deepEqual(await axeViolations(page), [], name);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth), name);
  if (!pictures) return;
  await shoot(page, join(pictures, `${name}-320.png`), { width: 320, colorScheme: 'dark' });
  await shoot(page, join(pictures, `${name}.png`), { width: 1440, colorScheme: 'light' });
}

/** Answers by the beginning of each label: `true` ticks, a list chooses. */
async function answers({ page }: Walker, fields: Record<string, string | true | [string]>, group?: string) {
  const within = group ? page.getByRole('group', { name: group, exact: true }) : page.locator('main form');
  for (const [label, value] of Object.entries(fields)) {
    const field = within.getByLabel(new RegExp(`^${label}`)).first();
    if (label.endsWith('en anglais'))
      await within
        .locator('summary')
        .filter({ hasText: `(${label.split(',')[0]})` })
        .first()
        .click();
    if (value === true) await field.check();
    else if (typeof value === 'string') await field.fill(value);
    else await field.selectOption({ label: value[0] });
  }
}

async function begins(somebody: Walker, path: string, act: string, within?: Locator): Promise<void> {
  await somebody.opens(path);
  await somebody.follows(act, within);
  await somebody.heading(act);
}

/** Sends the form, and waits to be led away from it. */
async function sends({ page }: Walker): Promise<void> {
  const form = page.url();
  await page
    .locator('main form button:not([data-kind], [type=button])')
    .filter({ visible: true })
    .first()
    .click();
  await page.waitForURL((url) => url.href !== form);
}

async function reportIsAccepted(name: string, fields: Record<string, string | [string]>): Promise<void> {
  await begins(applicant, file, 'Remettre un rapport');
  if (name === 'lancement') await look(applicant, 'rapport');
  await answers(applicant, { 'Actions réalisées': `Rapport de ${name}.`, ...fields });
  await applicant.page
    .getByLabel('Justificatifs')
    .setInputFiles({ name: `${name}.pdf`, mimeType: 'application/pdf', buffer: smallPdf() });
  await sends(applicant);
  await begins(manager, file, 'Examiner le rapport');
  if (name === 'lancement') await look(manager, 'examen');
  await answers(manager, { 'Décision sur le rapport': ['Accepté'], Motifs: 'La condition est remplie.' });
  await sends(manager);
}

async function orderIsApproved(): Promise<void> {
  await begins(manager, payments, 'Préparer l’ordre', manager.page.getByRole('row', { name: /Campus/ }));
  await sends(manager);
  await manager.reads('Ordres à approuver');
  assert.equal(await manager.page.getByRole('link', { name: 'Approuver l’ordre' }).count(), 0);
  await operator.opens(payments);
  const keys = keyboardOf(operator.page);
  await keys.enters('link', 'Approuver l’ordre');
  await keys.ticks('checkbox', /^J’approuve ce paiement sans convention/);
  await keys.enters('button', 'Approuver l’ordre');
  await operator.reads('Ordres à envoyer');
}

test('an envelope is opened, a call published, an application examined, voted on and awarded', async () => {
  const envelope = '/financements/enveloppes/fonds-2027';
  await begins(operator, '/financements', 'Créer un fonds');
  await answers(operator, {
    'Nom, en français': 'Fonds 2027',
    'Nom, en anglais': 'Fund 2027',
    Axe: ['Accélération'],
    Gestionnaire: ['Fonds d’accélération (essai)'],
    Montant: '2 000 000 $',
    Acte: 'Convention n° 2',
    Financeur: 'Financeur 1 (fictif)',
    SIRET: rehearsalSirets[0],
    IBAN: 'FR76 1234',
  });
  await operator.presses('Créer un fonds');
  await operator.reads('Les autres devises ne sont pas converties', 'Cet IBAN n’est pas valide');
  await look(operator, 'enveloppe-refusee');
  await answers(operator, { Montant: '2 000 000', IBAN: rehearsalIbans[0] });
  await sends(operator);
  await begins(operator, envelope, 'Ajouter ou transférer des fonds');
  await answers(operator, {
    'Type de dotation': ['Crédits de paiement'],
    Montant: '1 500 000',
    Acte: 'Convention n° 2',
  });
  await sends(operator);
  await operator.reads('Contre-passer');
  await look(operator, 'ecriture');
  await operator.follows('Contre-passer');
  await operator.heading('Contre-passer');
  await look(operator, 'contrepassation');
  await constituteCommittee(world, 'fonds-2027');

  await begins(manager, envelope, 'Publier un appel');
  await answers(manager, {
    'Titre, en français': 'Appel 2027',
    'Titre, en anglais': 'Call 2027',
    'Objet de l’appel': ['Programmes d’accélération'],
    'Prise de participation': true,
    'Énoncé, en français': 'Une équipe expérimentée',
    'Énoncé, en anglais': 'An experienced team',
    'Nom du volet': 'Unique',
    'Vote du comité': true,
    Siège: true,
    'Part du capital': '50',
  });
  await sends(manager);

  await begins(applicant, '/financements/appels/appel-2027', 'Déposer une demande');
  await answers(applicant, {
    'Vous êtes': ['une société d’accélération'],
    Titre: 'Campus',
    Description: 'Vingt start-up par an.',
    Coût: '3 000 000',
    'Montant demandé': '1 200 000',
    'Une équipe': 'Trois associés.',
    'J’atteste': true,
  });
  await sends(applicant);
  file = new URL(applicant.page.url()).pathname;

  await begins(manager, file, 'Proposer des conditions');
  await answers(manager, { Montant: '700 000', Prévue: '2026-12-15', Condition: 'Pacte signé' }, 'Tranche 1');
  await manager.unfolds('Ajouter une tranche');
  await answers(
    manager,
    { Montant: '500 000', Prévue: '2027-06-15', Condition: 'Dix start-up entrées' },
    'Tranche 2',
  );
  await manager.unfolds('Ajouter un co-investisseur');
  await answers(manager, {
    'Une équipe': true,
    'Rapport final': '2027-12-31',
    'Part du capital': '30',
    Siège: 'Conseil',
    Nom: 'Banque 1 (fictive)',
    Apport: '1 800 000',
  });
  await look(manager, 'termes');
  await sends(manager);

  await committeeVotes(world, 'fonds-2027', 'for');
  ({ operator, manager, applicant } = await cast());
  await begins(manager, file, 'Attribuer');
  await answers(manager, { Référence: 'Décision 2026-1', Motifs: 'Sur l’avis du comité.' });
  await sends(manager);
  await begins(applicant, file, 'Accepter l’attribution');
  await look(applicant, 'acceptation');
  await answers(applicant, { IBAN: rehearsalIbans[2], 'J’accepte': true });
  await sends(applicant);
});

test('one tranche is paid by file and statement, the last by hand, and anybody follows the euro to its vote', async () => {
  await reportIsAccepted('lancement', {});
  await orderIsApproved();
  await begins(operator, payments, 'Créer le fichier de virements');
  await sends(operator);
  const { text } = await operator.fetches(/Télécharger le fichier/);
  await look(operator, 'paiements');
  await begins(operator, '/financements/releves', 'Déposer un relevé');
  await operator.page.getByLabel('Relevé camt.053').setInputFiles({
    name: 'releve.xml',
    mimeType: 'application/xml',
    buffer: Buffer.from(camt053(executed(text))),
  });
  await sends(operator);
  await operator.reads('1 / 1');

  world.at('2027-06-20T09:00:00Z');
  ({ operator, manager, applicant } = await cast());
  await applicant.opens(file);
  await applicant.reads('est en retard depuis le 15 juin 2027');
  await reportIsAccepted('mi-parcours', { 'Start-up accélérées': '11' });
  await orderIsApproved();
  await begins(operator, payments, 'Confirmer le paiement');
  await answers(operator, { 'Référence bancaire': 'VIR-2027-118' });
  await sends(operator);
  await reportIsAccepted('fin', { 'Start-up accélérées': '19', Emplois: '73', Objet: ['Rapport final'] });

  const anybody = await street.passerBy();
  await anybody.opens(file);
  await anybody.follows('Décision et documents');
  await anybody.reads('Soldé', /unanimité/, 'Décision 2026-1');
  assert.match(await wordsOf(anybody.page.locator('.thread')), /Rapports acceptés : 3Payé1 200 000 €/);
  await look(anybody, 'dossier');
  await anybody.follows('Rapports');
  await anybody.follows('73');
  await anybody.heading(/Emplois créés/);
  const auditor = await street.as('Auditeur 1 (fictif)');
  await auditor.opens(file);
  await auditor.follows('Décision et documents');
  await auditor.follows('Procès-verbal');
  await auditor.reads(/personnalité qualifiée/i);
  await auditor.opens('/financements/rapport');
  await auditor.reads('Décision 2026-1');
  assert.deepEqual(complaints, []);
});
