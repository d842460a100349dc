// Steps for the records that no story leaves on a shared instance. Runs in a checkout of the released version.
import assert from 'node:assert/strict';
import { mailingsPath } from '#kit/lists/list.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { historyWords, writingWords } from '#people/outbox/mailings/messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { apiAs } from '../harness/api-client.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { fileRehearsal } from '../harness/filed-candidature.ts';
import { confirmImport, judgeList, someSource } from '../harness/import-steps.ts';
import { storeIssuedDocuments } from '../harness/issued-files.ts';
import { inviteLetter, rehearsal, signLetter } from '../harness/letter-steps.ts';
import { addCompany, bookMeeting, fundPavilion, lisbon } from '../harness/mission-steps.ts';
import { missionPlan } from '../harness/place-steps.ts';
import { playedSitting } from '../harness/played-sitting.ts';
import {
  chooseOwnFigures,
  chooseSelectedFigures,
  twoCompanies,
  waitAMinute,
} from '../harness/publishing-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { deliveredMail } from '../harness/sent-mail.ts';
import { storedRow } from '../harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../harness/subscriber-steps.ts';
import { uploadLetter } from '../harness/support-steps.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { Wording } from '../harness/wording.ts';
import type { World } from '../harness/world.ts';
import type { Story } from './stand-ins.ts';

/** A funded mission, with a request for a meeting, is merged into one without funding. */
async function mergeMissions(world: World): Promise<void> {
  const { office, holder, awardId, ids } = await fundPavilion(world);
  const post = async (who: Visitor, path: string, fields: Record<string, string>) =>
    (await who.post(path, fields)).withStatus(200);
  await post(office, '/international/nouvelle-mission', { ...missionPlan, tie: awardId });
  const slug = await addCompany(world, holder, 'Libra', 'contact@libra.invalid');
  await post(holder, `${lisbon}/ajout`, { actor: 'Libra' });
  await bookMeeting(world, slug);
  const plan = { ...missionPlan, nameFr: 'Pavillon commun', tie: ids.get('armor') ?? '' };
  const { path } = await post(holder, '/international/nouvelle-mission', plan);
  await post(holder, `${path}/fusion`, { other: lisbon.split('/').at(-1) ?? '' });
}

async function fileWithReceipt(world: World): Promise<void> {
  const { link } = await inviteLetter(world);
  (await signLetter(world.visitor(), link)).withStatus(200);
  const lead = await world.enter('mandate/territory-lead');
  (await uploadLetter(lead, rehearsal, 'Groupe Muet (fictif)', { name: 'Yann Fictif' })).withStatus(200);
  await fileRehearsal(world);
  await storeIssuedDocuments(world);
}

async function importFile(team: Visitor, path: string, lines: string[], answers = {}): Promise<void> {
  const preview = await uploadPeople(team, path, lines.join('\n'), answers);
  assert.ok(await applyPreview(team, preview), preview.text);
}

/** Dues that are unpaid, paid in part, paid at once, paid in two steps, paid without an amount, and imported. */
async function recordDues(world: World): Promise<void> {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const add = async (name: string, terms: object): Promise<string> => {
    const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
    const member = { actorId, year: 2026, duesCents: 30_000, notify: false, ...terms };
    return `${membersPath}/${(await api.done('POST', '/memberships', member)).id}`;
  };
  const issueReceipt = async (path: string) =>
    (await team.send((await team.get(path)).form(memberWords.issueReceipt))).withStatus(200);
  await add('Aubrane', { partPaidCents: 5000 });
  await save(team, [(await rowsOf(team))[0], { dues_paid_2026: 'Oui' }]);
  await add('Belcaire', {});
  await issueReceipt(await add('Corvane', { partPaidCents: 10_000 }));
  await issueReceipt(
    await add('Dorlisse', { paid: true, paidOn: '2026-02-03', paymentReference: 'VIR 204' }),
  );
  const inTwoSteps = await add('Estival', { duesCents: 60_000, partPaidCents: 25_000 });
  await issueReceipt(inTwoSteps);
  waitAMinute(world);
  await api.done('PATCH', inTwoSteps.replace(membersPath, '/memberships'), { paid: true, notify: false });
  await add('Fauvel', { duesCents: null, paid: true });
  await add('Gardel', { partPaidCents: 12_050 });
  const orders = [
    'Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Email payeur;Tarif;Montant tarif',
    '9001;14/01/2026 18:22;Validé;Fictive;Inès;ines@courrier.example;Étudiant;10,00',
    '9002;20/01/2026 09:03;Validé;Fictif;Rémi;remi@courrier.example;Individuel;50,00',
  ];
  await importFile(team, `${membersPath}/import`, orders);
  waitAMinute(world);
  const later = '9003;21/01/2026 10:40;Validé;Fictive;Zoé;zoe@courrier.example;Individuel;50,00';
  await importFile(team, `${membersPath}/import`, [...orders, later]);
  await runTask(world, 'memberships');
  await storeIssuedDocuments(world);
}

/** Two files give Ada and Bob. Cléo subscribed herself before them. */
async function importPeople(world: World): Promise<void> {
  const team = await world.enter('mandate/territory-lead');
  await join(world, { email: 'cleo@courrier.example', lastName: 'Fictive' });
  const heading = 'Email;Nom;Statut;Tags';
  const ada = 'ada@courrier.example;Ada Fictive;subscribed;';
  const bob = 'bob@courrier.example;Bob Fictif;subscribed;';
  const others = [
    'cleo@courrier.example;Cléo Fictive;subscribed;Jury',
    'dan@courrier.example;Dan Fictif;unsubscribed;',
  ];
  await importFile(team, personPaths.import, [heading, ada, bob, ...others], { agreed: 'site' });
  waitAMinute(world);
  await importFile(team, personPaths.import, [heading, ada, `${bob}Mentor`], { agreed: 'event' });
  waitAMinute(world);
  await importFile(team, personPaths.import, ['Email;Nom', 'eve@courrier.example;Ève Fictive'], {
    agreed: 'unknown',
  });
}

async function defineIndicator(team: Visitor, nameFr: string, measure: string): Promise<void> {
  const texts = { nameFr, definitionFr: 'Selon l’enquête.', countedFr: 'Tous les sites.', unitFr: 'unités' };
  const fields = { ...someSource, ...texts, measure, kind: 'over_year' };
  (await team.post('/acteurs/indicateurs/nouveau', fields)).withStatus(200);
}

/** Orvalys hides its own figures. The team hides those of Talvenor and of Abrelo, and one of Mirvale. Gravix hides nothing. */
async function hideFigures(world: World): Promise<void> {
  const { a, b } = await twoCompanies(world);
  const { team } = a;
  const fact = async (slug: string, type: string, date: string, value: string, confidential = '') =>
    (await addFact(team, slug, type, { date, value, confidential })).withStatus(200);
  const figure = async (slug: string, indicator: string, value: string, visibility = 'public') => {
    const fields = { ...someSource, indicator, period: '2025', value, visibility };
    (await team.post(`/acteurs/${slug}/chiffres/nouveau`, fields)).withStatus(200);
  };
  for (const name of ['Salariés permanents', 'Employés', 'Brevets'])
    await defineIndicator(team, name, 'number');
  await defineIndicator(team, 'Budget de recherche', 'money');
  const list =
    'Nom;Site;Effectif 2025;CA 2025\nAbrelo;abrelo.example;101;8101000\nMirvale;mirvale.example;125;\nGravix;gravix.example;131;';
  (await confirmImport(team, await judgeList(team, list))).withStatus(200);

  for (const [{ slug }, start] of [
    [a, '31'],
    [b, '41'],
  ] as const) {
    await fact(slug, 'headcount', '2025', `${start}3`);
    await fact(slug, 'turnover', '2025', `${start}30000`);
    await fact(slug, 'round', '2025-03-10', `${start}00000`);
    await figure(slug, 'salaries-permanents', `${start}3`);
    await figure(slug, 'employes', `${start}3`);
    await figure(slug, 'brevets', start);
  }
  waitAMinute(world);
  for (const group of ['headcount', 'accounts', 'funding']) await chooseOwnFigures(a, group, 'confidential');
  for (const group of ['headcount', 'funding']) await chooseSelectedFigures(b, group, 'confidential');
  const { rank } = await storedRow(world, 'register.actor', { name: 'Abrelo' });
  await chooseSelectedFigures({ ...b, rank: Number(rank) }, 'headcount', 'confidential');
  waitAMinute(world);
  await fact(b.slug, 'headcount', '2023', '403');
  await fact(b.slug, 'valuation', '2024', '41500000', 'yes');
  await fact('mirvale', 'round', '2025-03-10', '10100000', 'yes');
  await fact('mirvale', 'round', '2023-06-01', '900000');
  await figure('mirvale', 'salaries-permanents', '122', 'confidential');
  await figure('mirvale', 'budget-de-recherche', '125000', 'confidential');
  await figure('gravix', 'salaries-permanents', '130');
}

/** One mailing is sent, one is paused after its first message, one is scheduled and one is a draft. */
async function writeMailings(world: World): Promise<void> {
  const team = await world.enter('mandate/territory-lead');
  const write = async (subject: string, button: Wording, answers = {}) => {
    waitAMinute(world);
    const page = await team.get('/territoire/personnes/selection/courriel?selection=tout');
    const text = `Bonjour,\n\n${subject} : du nouveau à la halle.`;
    (await team.send(page.form(button), { subject, text, ...answers })).withStatus(200);
    return `${mailingsPath}/${(await storedRow(world, 'people.mailing', { subject }))['id']}`;
  };
  await write('Lettre envoyée', mailingWords.send);
  await deliveredMail(world);
  const paused = await write('Lettre suspendue', mailingWords.send);
  (await team.send((await team.get(paused)).form(historyWords.pause))).withStatus(200);
  await write('Lettre prévue', mailingWords.send, { when: 'later', sendDay: '24/11/2027', sendHour: '9h' });
  await write('Brouillon de lettre', writingWords.saveDraft);
}

async function importTicketsTwice(world: World): Promise<void> {
  const team = await world.enter('mandate/territory-lead');
  const id = await publishEvent(team, { titleEn: 'Startup coffee', descriptionEn: 'Come and meet us.' });
  const lines = ['Prénom;Nom;Email', 'Ada;Fictive;ada@billets.example'];
  await importFile(team, `/territoire/evenements/${id}/import`, lines);
  waitAMinute(world);
  await importFile(team, `/territoire/evenements/${id}/import`, [...lines, 'Bob;Fictif;bob@billets.example']);
}

/** Each ballot is stored by a transaction of its own, in the order of the seats. */
async function voteInSecret(world: World): Promise<void> {
  const play = playedSitting(world);
  await play.arrive(1, 70);
  await play.open();
  await play.openItem(1);
  const seats = Array.from({ length: 40 }, (_, rank) => rank + 1);
  await play.vote(1, 'secret', [
    { seats: seats.slice(0, 24), choice: 'for' },
    { seats: seats.slice(24), choice: 'against' },
  ]);
}

const steps: Readonly<Record<string, Story['work']>> = {
  'missions are merged': mergeMissions,
  'the rehearsal is filed with letters, and gets its receipt': fileWithReceipt,
  'dues are recorded, and get their receipts': recordDues,
  'files of people are imported': importPeople,
  'mailings are written': writeMailings,
  'the team and a company hide figures': hideFigures,
  'two files give the same ticket': importTicketsTwice,
  'the council votes in secret': voteInSecret,
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
