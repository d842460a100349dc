// A programme office and a territory, each in its own process, from the call to the renewal. Nobody types a fact on both sites.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { capitalised } from '#council/core/wording.rules.ts';
import { reportedWords } from '#evidence/commitments/reports.messages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { callWords } from '#label/call/calls/messages.ts';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { updateWords } from '#label/candidature/dossier/figures/update.messages.ts';
import { filingWords } from '#label/candidature/filing/messages.ts';
import { oldFigureWords } from '#label/candidature/filing/old-figures.messages.ts';
import { dossierWords } from '#label/core/dossier.messages.ts';
import { originWords } from '#label/core/origin.messages.ts';
import { officeCallWords } from '#label/elsewhere/external/office-call.messages.ts';
import { importWords } from '#label/elsewhere/import/messages.ts';
import { actNames } from '#label/held/audits/renewal.messages.ts';
import { engagementWords, standingNames } from '#label/held/follow-up/messages.ts';
import { enterFigure, pledgeLetter, signPledge, uploadZip, writeAnswer } from '../harness/dossier-steps.ts';
import { takeCount } from '../harness/figure-steps.ts';
import { publishLabelCall } from '../harness/label-call-steps.ts';
import { until } from '../harness/local-servers.ts';
import { confirmAddress, followOfficeAt, noteOutcome, shareProgress } from '../harness/own-site-steps.ts';
import { attachFile } from '../harness/piece-steps.ts';
import { callDetails, openPlaceCall } from '../harness/place-steps.ts';
import { type Answers, SeenForm } from '../harness/seen-form.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { councilVotes } from './council.ts';
import { examine, signAlone } from './label.ts';
import { type RunningSite, startSite } from './running-site.ts';
import { distinctFacts, typedTwice } from './typed-facts.ts';

const lead = { name: 'Anna Le Goff', email: 'anna@armor.example' };
const officerEmail = 'bruno@cap.example';
const territory = 'Armor Numérique';
const slug = 'armor-numerique';
const application = `/candidatures/${slug}`;
const workshop = 'Ouvrir un atelier partagé';
const dayMs = 86_400_000;

let now = new Date('2027-01-11T09:00:00Z');
const office = await startSite(now);
const home = await startSite(now);
after(() => Promise.all([office.stop(), home.stop()]));

const [bruno, anna, applicant] = [office.person('Bruno'), home.person('Anna'), office.person('Anna')];

/** The office reads its territories, then the territory reads its office. */
async function waitDays(days: number): Promise<void> {
  now = new Date(now.getTime() + days * dayMs);
  await office.moveTo(now);
  await home.moveTo(now);
}

/** On a busy machine, a nightly reading may outlast its turn. */
async function onceShown(who: Visitor, path: string, text: string): Promise<SeenPage> {
  await until(`${text} on ${path}`, 60, async () => (await who.get(path)).text.includes(text));
  return who.get(path);
}

/** Sends the page's form that has these fields, or else its first. */
async function fill(who: Visitor, path: string, answers: Answers = {}): Promise<SeenPage> {
  const page = await who.get(path);
  const form = page.root
    .querySelectorAll('main form')
    .find((one) => Object.keys(answers).every((name) => one.querySelector(`[name="${name}"]`)));
  const button = form?.querySelector('button');
  assert.ok(form && button, page.text);
  return (await who.send(new SeenForm(form, button, page), answers)).withStatus(200);
}

async function signInLink(site: RunningSite, email: string): Promise<string> {
  await fill(site.person(email).visitor, '/connexion', { email });
  return site.mailedLink(email, '/connexion');
}

/** Every session has ended by then. */
async function comeBackOn(day: string): Promise<void> {
  await waitDays((Date.parse(day) - Date.parse(civilDay(now))) / dayMs);
  const sessions = [
    [office, bruno, officerEmail],
    [office, applicant, lead.email],
    [home, anna, lead.email],
  ] as const;
  await Promise.all(
    sessions.map(async ([site, { visitor }, email]) => fill(visitor, await signInLink(site, email))),
  );
}

async function setUpSites(): Promise<void> {
  await bruno.user.open(office.setupLink);
  await bruno.user.submit('Créer le site', {
    'Votre nom': 'Bruno Le Gall',
    'Votre adresse électronique': officerEmail,
    'Un territoire': false,
    'Un programme': true,
    'Nom du site': 'Cap Innovation',
  });
  await anna.user.open(home.setupLink);
  await anna.user.submit('Créer le site', {
    'Votre nom': lead.name,
    'Votre adresse électronique': lead.email,
    'Un territoire': true,
    'Un conseil': true,
    'Nom du conseil': 'Conseil d’Armor',
    'Périmètre du territoire': 'Lannion',
    'Nom du site': territory,
  });
  await addCompany('Atelier Kerlann');
}

async function addCompany(name: string): Promise<void> {
  await anna.user.open('/mon-espace');
  await anna.user.follow('Ajouter une organisation');
  await anna.user.submit('Enregistrer', { Nom: name, Type: 'Start-up' });
}

async function writeDossier(): Promise<string> {
  const team = anna.visitor;
  await followOfficeAt(team, office.url);
  const started = await team.send((await team.get(externalCallsPath)).form(officeCallWords.start));
  started.shows('31 mars 2027');
  const dossier = started.path.replace(/\/dossier$/, '');
  await writeAnswer(team, dossier, 'atouts', 'Des laboratoires proches des entreprises.');
  await writeAnswer(team, dossier, 'projet', 'Un lieu par département.');
  await takeCount(team, dossier, 'acteurs');
  await enterFigure(team, dossier, 'emplois', { value: '1250', asOf: '2026' });
  await fill(team, `${dossier}/dossier/gouvernance`, {
    'college-0': 'Fondateurs',
    'holder-0': 'startup',
    'seats-0': '7',
  });
  await fill(team, `${dossier}/dossier/engagements`, {
    wording: workshop,
    owner: 'Port de Lannion',
    kind: 'result',
    due: '06/2027',
  });
  await attachFile(team, `${dossier}/dossier/pieces`, 'annexe', new File(['poste;euros\n'], 'budget.csv'));
  const email = 'direction@banque.example';
  await fill(team, `${dossier}/dossier/lettres`, { structure: 'Banque du Port', email });
  const { visitor: bank } = home.person('The bank');
  await signPledge(bank, await bank.get(await home.mailedLink(email, '/lettres')), {
    ...pledgeLetter,
    due: '09/2027',
  });
  return dossier;
}

async function holdVote(): Promise<void> {
  await councilVotes(
    {
      submissions: [],
      user: async () => anna.user,
      setupLink: async () => home.setupLink,
      signInLink: (email) => signInLink(home, email),
      day: (days = 0) => civilDay(new Date(now.getTime() + days * dayMs)),
      waitDays,
    },
    { email: lead.email, dossier: territory },
  );
}

async function signUp(dossier: string): Promise<void> {
  const call = await applicant.visitor.follow(
    await anna.visitor.get(`${dossier}/dossier`),
    officeCallWords.signUp,
  );
  await fill(applicant.visitor, call.link(callWords.apply), lead);
  await fill(applicant.visitor, await office.mailedLink(lead.email, '/inscriptions'));
}

/** Upload, preview, attest and file. Answers the page of the filed version. */
async function fileAtOffice(dossier: string): Promise<SeenPage> {
  const steps = await anna.visitor.get(`${dossier}/dossier`);
  const zip = await anna.visitor.download(steps.link(officeCallWords.download));
  const before = office.forms.length;
  const preview = await uploadZip(applicant.visitor, zip, steps.link(officeCallWords.upload));
  const filing = await applicant.visitor.send(preview.form(importWords.confirm));
  const filed = await applicant.visitor.send(filing.form(filingWords.button), { attests: true });
  assert.deepEqual(
    office.forms.slice(before).map(({ typed }) => typed.length),
    [1, 0, 0],
  );
  return filed.withStatus(200);
}

async function getLabel(dossier: string): Promise<void> {
  const first = await fileAtOffice(dossier);
  first.shows(
    originWords.unconfirmed,
    'Enquête annuelle',
    'Fondateurs',
    workshop,
    'Banque du Port',
    'budget.csv',
  );
  await comeBackOn('2027-02-15');
  (await confirmAddress(bruno.visitor, territory)).withStatus(200);
  (await bruno.visitor.get(first.path)).shows(originWords.confirmed);
  const vote = await bruno.visitor.follow(await bruno.visitor.get(application), 'Soutien à la candidature');
  const original = vote.root.querySelector(`main a[href^="${home.url}/"]`)?.getAttribute('href');
  (await home.person('Visitor').visitor.get(original ?? assert.fail(vote.text))).withStatus(200);

  await writeAnswer(anna.visitor, dossier, 'projet', 'Deux lieux par département.');
  const revised = await fileAtOffice(dossier);
  assert.equal(revised.path, `${application}/depots/2`);
  revised.shows('Deux lieux par département.');

  await bruno.user.open('/mon-espace');
  await examine(bruno.user);
  await signAlone(bruno.user);
  const document = await applicant.visitor.get(`${application}/engagements`);
  (await applicant.visitor.send(document.form(engagementWords.publish))).shows('50 000');
}

async function followUp(dossier: string): Promise<void> {
  await comeBackOn('2027-12-01');
  const { body } = await anna.visitor.get(`${dossier}/suivi`);
  const commitments = new Set(body.match(new RegExp(`${dossier}/suivi/[0-9a-f-]{36}`, 'g')));
  assert.equal(commitments.size, 2);
  for (const path of commitments)
    await noteOutcome(anna.visitor, path, 'kept', 'Fait au printemps.', '2027-05-20');
  await shareProgress(anna.visitor, dossier);
  const { visitor } = office.person('Visitor');
  const late = capitalised(standingNames.late.fr);
  (await visitor.get(`${application}/suivi`)).shows(late);
  await waitDays(1);
  const followed = await onceShown(visitor, `${application}/suivi`, reportedWords.term.fr);
  followed.shows(workshop, pledgeLetter.promise_wording);
  followed.lacks(late);
}

async function review(): Promise<void> {
  await comeBackOn('2028-01-10');
  const audit = `/instruction/${slug}/audit`;
  const opened = await fill(bruno.visitor, audit);
  opened.shows(pledgeLetter.promise_wording, '50 000', standingNames.kept);
  const commitment =
    opened.root.querySelectorAll('[name=commitment] option').at(-1)?.getAttribute('value') ?? '';
  await fill(bruno.visitor, audit, { commitment, said: 'Vu sur place.', evidence: 'none' });
  await fill(bruno.visitor, audit, { report: 'La première année est réussie.' });
  await comeBackOn('2028-02-10');
  const draft = await bruno.visitor.get(`/decisions/${slug}/projet`);
  const decision = { outcome: 'confirmed', 'side-C1': 'for', 'reason-C1': 'Les promesses sont tenues.' };
  (await bruno.visitor.send(draft.form('Enregistrer et signer la décision'), decision)).withStatus(200);
}

async function renew(dossier: string): Promise<void> {
  await comeBackOn('2031-02-03');
  const team = anna.visitor;
  const acts = `/instruction/${slug}/label`;
  (
    await bruno.visitor.send((await bruno.visitor.get(acts)).form(actNames.put_back_in_play), {
      reasons: 'Fin de période.',
    })
  ).withStatus(200);
  await addCompany('Voilerie du Trégor');
  const started = await team.send((await team.get(`${dossier}/dossier`)).form(officeCallWords.renew));
  const renewal = started.path.replace(/\/dossier$/, '');
  const check = await team.get(`${renewal}/dossier/verification`);
  check.lacks(filled(dossierWords.missingCount, 0));
  assert.equal(check.rows(oldFigureWords.title).length, 2);
  await team.send(check.form(updateWords.use));
  await enterFigure(team, renewal, 'emplois', { value: '1900', asOf: '2030', present: true });
  (await team.get(`${renewal}/dossier/verification`)).shows(filled(dossierWords.missingCount, 0));
  (await fileAtOffice(renewal)).shows('1 900', '2 acteurs', 'Deux lieux par département.', 'budget.csv');
  (
    await bruno.visitor.send((await bruno.visitor.get(acts)).form(actNames.renewed), {
      reasons: 'Un bilan solide.',
    })
  ).withStatus(200);
  await waitDays(1);
}

test('from the call to the renewal, only the lead’s name and address are typed on both sites', async () => {
  await setUpSites();
  await publishLabelCall(
    bruno.visitor,
    1,
    { selfSignUp: true, validityYears: 1 },
    { kind: 'dated', closes: '2027-03-31' },
  );
  const dossier = await writeDossier();
  await holdVote();
  await signUp(dossier);
  await getLabel(dossier);
  await openPlaceCall(bruno.visitor, '/places', { prize: 'list', places: '12', closesOn: '2027-04-30' });
  await waitDays(1);
  const { visitor } = home.person('Visitor');
  await onceShown(visitor, '/', callDetails.titleFr);
  assert.ok((await visitor.get('/')).root.querySelector(`main a[href^="${office.url}"][href*="${slug}"]`));
  assert.ok((await visitor.get('/appels')).link(callDetails.titleFr).startsWith(office.url));
  await followUp(dossier);
  await review();
  await renew(dossier);
  await onceShown(visitor, '/', '2034');

  for (const [name, { forms }] of Object.entries({ territory: home, office }))
    process.stderr.write(`${name}: ${forms.length} forms, ${distinctFacts(forms).size} facts typed\n`);
  assert.deepEqual(typedTwice(home.forms, office.forms), [lead.name, lead.email]);
});
