// Steps for the records that no story leaves on a shared instance. Runs in a checkout of the released version.
import assert from 'node:assert/strict';
import { papersWords } from '#council/papers/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { noteWords } from '#label/council-note/messages.ts';
import { privacyWords } from '#people/privacy/messages.ts';
import { memberWords } from '#register/memberships/messages.ts';
import { membersPath } from '#register/memberships/rules.ts';
import { personPaths } from '#register/persons/rules.ts';
import { siteWords } from '#site/posts/messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { apiAs } from '../harness/api-client.ts';
import { convene, draftSitting } from '../harness/convocation-steps.ts';
import { correct } from '../harness/corrections.ts';
import { bringToAdvice, handOn } from '../harness/decision-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { fileRehearsal } from '../harness/filed-candidature.ts';
import { confirmImport, judgeList, someSource } from '../harness/import-steps.ts';
import { storeIssuedDocuments } from '../harness/issued-files.ts';
import { inviteLetter, rehearsal, signLetter } from '../harness/letter-steps.ts';
import { fundPavilion, lisbon } from '../harness/mission-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../harness/other-file.ts';
import { missionPlan } from '../harness/place-steps.ts';
import {
  chooseOwnFigures,
  chooseSelectedFigures,
  twoCompanies,
  waitAMinute,
} from '../harness/publishing-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { openErasure, sendLetterPdf } from '../harness/signatory-steps.ts';
import { storedRow, storedRows } from '../harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../harness/subscriber-steps.ts';
import { uploadLetter } from '../harness/support-steps.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { World } from '../harness/world.ts';
import type { Story } from './stand-ins.ts';

/** A funded mission is merged into one without funding. A third one is merged into it too, then restored. */
async function mergeMissions(world: World): Promise<void> {
  const { office, holder, awardId, ids } = await fundPavilion(world);
  const territory = ids.get('armor') ?? '';
  const post = async (who: Visitor, path: string, fields: Record<string, string>) =>
    (await who.post(path, fields)).withStatus(200);
  const announce = async (who: Visitor, nameFr: string, tie: string): Promise<string> => {
    const plan = { ...missionPlan, startsOn: '2026-10-05', endsOn: '2026-10-08', nameFr, tie };
    return (await post(who, '/international/nouvelle-mission', plan)).path;
  };
  const addDelegate = async (who: Visitor, path: string, actor: string, siren: string, contacts: string) => {
    await post(who, `${path}/ajout`, { actor, siren });
    await post(who, `${path}/resultats?saisie=reponse&entreprise=siren:${siren}`, { contacts });
  };
  await announce(office, missionPlan.nameFr, awardId);
  await addDelegate(holder, lisbon, 'Libra', '000000109', '41');
  await post(holder, `${lisbon}/resultats`, { asOf: '2026-10-20', source: 'Bilan', contacts: '5000' });
  const kept = await announce(holder, 'Pavillon commun', territory);
  await addDelegate(holder, kept, 'Orvane', '000000117', '12');
  const restored = await announce(holder, 'Stand voisin', territory);
  await addDelegate(holder, restored, 'Tessalis', '000000125', '7');
  for (const other of [lisbon, restored])
    await post(holder, `${kept}/fusion`, { other: other.split('/').at(-1) ?? '' });
  (await correct(holder, `${restored}/annulation`, 'restore')).withStatus(200);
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
  await saveForm(team, inTwoSteps, { partPaidCents: '600' });
  await add('Fauvel', { duesCents: null, paid: true });
  await add('Gardel', { partPaidCents: 12_050 });
  await importFile(team, `${membersPath}/import`, [
    'Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Email payeur;Tarif;Montant tarif',
    '9001;14/01/2026 18:22;Validé;Fictive;Inès;ines@courrier.example;Étudiant;10,00',
    '9002;20/01/2026 09:03;Validé;Fictif;Rémi;remi@courrier.example;Individuel;50,00',
  ]);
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

/** One signatory is erased. Another letter is withdrawn, and its PDF is deleted when its period ends. */
async function removeLetters(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const [{ slug }] = await storedRows(world, 'label.candidature');
  const letters = `/candidatures/${slug}/dossier/lettres`;
  for (const [structure, name, email] of [
    ['Club du Quai', 'Zoé Fictive', 'zoe@quai.invalid'],
    ['Cercle Nord', 'Gaston Fictif', 'gaston@nord.invalid'],
  ])
    await sendLetterPdf(lead, `${letters}/ajout`, structure, { structure, name, email });
  const administrator = await world.enter('mandate/administrator');
  const erasure = await openErasure(administrator, 'zoe@quai.invalid');
  (await administrator.send(erasure.form(privacyWords.erase), { confirm: true })).withStatus(200);
  const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: 'Cercle Nord' });
  (await lead.post(`${letters}/${id}/revocation`, {})).withStatus(200);
  world.at('2027-09-01T09:00:00Z');
  await runTask(world, 'retention.letter-files');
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

async function conveneWithSlides(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const clerk = await world.enter('mandate/council-secretariat');
  const sitting = await draftSitting(clerk, { day: '2026-12-10' });
  const note = await lead.get(`${rehearsal}/dossier/notes/${exampleId('council-note')}`);
  await lead.send(note.form(noteWords.send), { slides: true });
  await clerk.send((await clerk.get(`${sitting}/preparation`)).form(papersWords.add), {});
  (await convene(clerk, sitting)).withStatus(200);
}

async function announceLabel(world: World): Promise<void> {
  const id = exampleId('candidature/lille');
  await addTerritory(world, 'lille');
  await addCandidature(world, { slug: 'lille', territory: 'lille', state: 'advised' });
  await bringToAdvice(world);
  await sqlOn(world, `update label.candidature set standing = 'real', edition_id = $2 where id = $1`, [
    id,
    exampleId('edition/lille'),
  ]);
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     select $1, $1, 1, at, person_id, mandate_id, content, sha256, pieces from label.deposit where id = $2`,
    [id, exampleId('deposit/advised')],
  );
  const { office } = await handOn(world, 'labelled', {}, '/decisions/lille');
  const authority = await world.enter('mandate/deciding-authority');
  await authority.submit(await authority.get('/decisions/lille'), 'Signer la décision');
  const proposed = await office.get('/actualites/nouvelle/labels/appel-lille');
  (await office.send(proposed.form(siteWords.publish))).withStatus(200);
}

const steps: Readonly<Record<string, Story['work']>> = {
  'missions are merged': mergeMissions,
  'the rehearsal is filed with letters, and gets its receipt': fileWithReceipt,
  'dues are recorded, and get their receipts': recordDues,
  'files of people are imported': importPeople,
  'letters are erased and withdrawn': removeLetters,
  'the team and a company hide figures': hideFigures,
  'an event takes its registrations elsewhere': async (world) => {
    const event = { title: 'Apéro', state: 'published', startsAt: '2026-12-10T18:00:00Z', venue: 'online' };
    const api = await apiAs(world, 'territory-lead');
    await api.done('POST', '/events', {
      ...event,
      place: 'https://visio.example/salle',
      registrationUrl: 'https://billets.example/apero',
    });
  },
  'a meeting is convened with slides and a draft resolution': conveneWithSlides,
  'the office announces a label': announceLabel,
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
