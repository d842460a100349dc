// Steps for the records that no story leaves on a shared instance. Runs in a checkout of the released version.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { callVote, requestBallot } from '#council/votes/call.actions.ts';
import type { Said } from '#kit/base/i18n.ts';
import { mailingsPath } from '#kit/lists/list.ts';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { slideWords } from '#label/candidature/slides/messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { historyWords, writingWords } from '#people/outbox/mailings/messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { comparisonPath } from '#register/observatory/benchmark/comparison.rules.ts';
import { comparisonWords } from '#register/observatory/benchmark/page.messages.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { inBoth } from '#register/observatory/findings/model/finding.rules.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { apiAs } from '../harness/api-client.ts';
import { writeAnswer } from '../harness/dossier-steps.ts';
import { fileRehearsal } from '../harness/filed-candidature.ts';
import { storeIssuedDocuments } from '../harness/issued-files.ts';
import { inviteLetter, rehearsal, signLetter } from '../harness/letter-steps.ts';
import { importPublicList } from '../harness/national-list.ts';
import { councilViewer } from '../harness/open-vote.ts';
import { castBallots, playedSitting } from '../harness/played-sitting.ts';
import { waitAMinute } from '../harness/publishing-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { deliveredMail } from '../harness/sent-mail.ts';
import { storedRow } from '../harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../harness/subscriber-steps.ts';
import { uploadLetter } from '../harness/support-steps.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { Wording } from '../harness/wording.ts';
import type { World } from '../harness/world.ts';
import { resubmit } from './resubmit.ts';
import type { Story } from './stand-ins.ts';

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
  const refund = { cents: 4000, paidOn: '2026-11-23', paymentMethod: 'Virement' };
  await api.done('PATCH', inTwoSteps.replace(membersPath, '/memberships'), { refund });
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

/** The vote on item 1 is counted. The one on item 2 stays open: seats 1 to 7 voted for, then seats 8 to 12 against. */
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
  await play.openItem(2);
  const item = { slug: play.slug, rank: 2 };
  const clerk = councilViewer('council-secretariat', 'council_secretariat');
  const president = councilViewer('council-president', 'council_president', 1);
  assert.ok(
    (await requestBallot(world.ctx, clerk, { ...item, seats, wanted: 'secret', once: randomUUID() })).ok,
  );
  assert.ok((await callVote(world.ctx, president, { ...item, mode: 'secret', once: randomUUID() })).ok);
  for (const seat of seats.slice(0, 12)) await castBallots(world, 2, [seat], seat <= 7 ? 'for' : 'against');
}

/** Rennes Métropole cites a national list, chooses its peers, keeps every finding and rewords three. */
async function keepFindings(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '243500139' });
  await importPublicList(lead, readFileSync(new URL('national-list.csv', import.meta.url), 'utf8'));
  const peers = (await lead.get(comparisonPath)).form(comparisonWords.savePeers);
  (await lead.send(peers, { peers: 'Nantes\nLille' })).withStatus(200);
  const proposals = (await proposedFindings(world.ctx)).filter((one) => one.isPublishable);
  for (const { key } of proposals)
    (await lead.post(findingsPath, { act: 'keep', finding: key, once: randomUUID() })).withStatus(200);
  const reword = async (start: string, sentence: Said): Promise<void> => {
    const { key, values } = proposals.find((one) => one.key.startsWith(start)) ?? assert.fail(start);
    const typed = inBoth((lang) => sentence[lang].replace(/\{(\w+)\}/g, (_, name) => values[name][lang]));
    const fields = { act: 'reword', finding: key, ...typed, once: randomUUID() };
    (await lead.post(findingsPath, fields)).withStatus(200);
  };
  await reword('rank-funds', { fr: 'Rennes a levé {figure}', en: 'Rennes raised {figure}' });
  await reword('champions-funds', {
    fr: 'Nos {count} pépites ont levé {amount} sur {total}',
    en: 'Our {count} gems raised {amount} out of {total}',
  });
  await reword('champions-jobs', {
    fr: 'Nos {count} premiers employeurs, présents dans {count} pays, réunissent {share} des emplois',
    en: 'Our {count} largest employers, present in {count} countries, have {share} of the jobs',
  });
}

/** An external dossier's talk gets a slide of the team's, and notes on each finding. */
async function arrangeTalk(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const opening = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
  const { path } = await lead.send(opening, {
    title: 'Brume',
    callName: 'Industrie',
    questions: 'Principes ?',
  });
  await writeAnswer(lead, path.replace(/\/dossier$/, ''), 'principes', 'Une halle.\n\n- Un **four**');
  const adding = (await lead.get(`${path}/presentation/ajout`)).form(slideWords.save);
  const talk = await lead.send(adding, {
    title: 'Trois usines ouvrent',
    'figures-1-value': '3',
    'figures-1-label': 'usines en 2027',
    text: 'La première est à Bruz.',
    source: 'Comité, 2026',
    minutes: '4',
  });
  for (const link of talk.withStatus(200).root.querySelectorAll('a[href*="cle="]'))
    await resubmit(lead, link.getAttribute('href') ?? '', 'notes', { notes: 'À dire lentement.' });
}

const steps: Readonly<Record<string, Story['work']>> = {
  'the rehearsal is filed with letters, and gets its receipt': fileWithReceipt,
  'dues are recorded, and get their receipts': recordDues,
  'files of people are imported': importPeople,
  'mailings are written': writeMailings,
  'the council votes in secret': voteInSecret,
  'findings of a national list are kept': keepFindings,
  'a talk is arranged': arrangeTalk,
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
