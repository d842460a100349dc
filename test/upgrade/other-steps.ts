// Steps for the records that no story leaves on a shared instance. Runs in a checkout of the released version.
import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { externalWords } from '#label/external/messages.ts';
import { fileWords } from '#label/letters/files/messages.ts';
import { requestWords } from '#label/letters/requests/messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import {
  adviceOf,
  constitute,
  openCommittee,
  openSession,
  plan,
  sittingPath,
} from '../harness/committee-steps.ts';
import { signPledge } from '../harness/dossier-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { fileRehearsal } from '../harness/filed-candidature.ts';
import { confirmImport, judgeList, someSource } from '../harness/import-steps.ts';
import { inviteLetter, rehearsal, signLetter } from '../harness/letter-steps.ts';
import {
  chooseOwnFigures,
  chooseSelectedFigures,
  twoCompanies,
  waitAMinute,
} from '../harness/publishing-steps.ts';
import { outbox, storedRow } from '../harness/stored.ts';
import {
  contactAddress,
  externalDossier,
  importWorkshops,
  signedPdf,
  signer,
  startExternal,
  uploadLetter,
} from '../harness/support-steps.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { World } from '../harness/world.ts';
import type { Story } from './stand-ins.ts';

/** Atelier 1 signs by its link, 2 uploads a PDF by its link, the team adds the PDF of 3, and 4 does not answer. */
async function fileExternalDossier(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  await importWorkshops(lead, 4);
  const dossiers = await lead.get('/territoire/acteurs/selection/soutien?selection=tout&q=Atelier');
  const request = await lead.follow(dossiers, externalDossier.title);
  (await lead.send(request.form(requestWords.send), { summary: 'Un port.' })).withStatus(200);
  const visitor = world.visitor();
  const pageOf = async (number: number) => {
    const [mail] = await outbox(world, { to: contactAddress(number) });
    return visitor.get(/\/lettres\/[\w-]{43}/.exec(mail?.body ?? '')?.[0] ?? assert.fail('no link'));
  };
  await signPledge(visitor, await pageOf(1), signer);
  const upload = (await visitor.follow(await pageOf(2), fileWords.send)).form(fileWords.save);
  const own = { name: 'Maël Fictif', capacity: 'Gérant', files: signedPdf('Atelier 2') };
  (await visitor.send(upload, own)).withStatus(200);
  (await uploadLetter(lead, dossier, 'Atelier 3', { name: 'Gaston Fictif' })).withStatus(200);
  const bank = { name: 'Jean Martin (fictif)', email: 'jmartin@rive.invalid', listed: true };
  (await uploadLetter(lead, dossier, 'Banque de la Rive', bank)).withStatus(200);
  (await lead.send((await lead.get(`${dossier}/externe/depot`)).form(externalWords.save))).withStatus(200);
}

async function fileWithReceipt(world: World): Promise<void> {
  const { link } = await inviteLetter(world);
  (await signLetter(world.visitor(), link)).withStatus(200);
  const lead = await world.enter('mandate/territory-lead');
  (await uploadLetter(lead, rehearsal, 'Groupe Muet (fictif)', { name: 'Yann Fictif' })).withStatus(200);
  await fileRehearsal(world);
}

async function giveOpinion(world: World): Promise<void> {
  // The harness writes the session in SQL, and a row is sealed only inside an action.
  await record(world.ctx, { event: 'example.loaded', subject: 'people/test' }, async (tx) =>
    ok(await openSession({ ...world, parts: { ...world.parts, database: tx } }, {})),
  );
  const office = await world.enter('mandate/programme-office');
  (await constitute(office, 4)).withStatus(200);
  (await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan)).withStatus(200);
  const hall = await openCommittee(world, 4);
  await hall.press('Ouvrir le point 1');
  await hall.press('Prendre acte du point 1');
  const keeper = await world.enter('mandate/programme-office');
  const reasons = ['C1', 'C2', 'C3', 'C4', 'C5'].map((key) => [`Motifs, ${key}`, `Vu, ${key}.`]);
  const opinion = {
    Avis: 'favourable',
    'Synthèse des débats': 'Un projet solide.',
    ...Object.fromEntries(reasons),
  };
  (await keeper.submit(await keeper.get(adviceOf('angers')), 'Rendre l’avis définitif', opinion)).withStatus(
    200,
  );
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

const steps: Readonly<Record<string, Story['work']>> = {
  'a dossier for another organiser is filed with letters': fileExternalDossier,
  'the committee gives an opinion': giveOpinion,
  'the rehearsal is filed with letters, and gets its receipt': fileWithReceipt,
  'the team and a company hide figures': hideFigures,
  'a restored site holds its mail': async ({ ctx }) => {
    await finishRestore(ctx, { backupAt: ctx.now(), seq: 0, found: [], mode: null });
  },
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
