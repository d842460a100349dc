// Steps for the tables that no story can fill on a shared instance. Runs in a checkout of the released version.
import { templateWords } from '#funding/decisions/messages.ts';
import { letterWords } from '#intake/public.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { decisionWords } from '#label/decisions/messages.ts';
import { ownNetworkPath } from '#network/model/member.rules.ts';
import { territoryWords } from '#network/territory/messages.ts';
import { callWords } from '#outreach/calls/messages.ts';
import { batchLimits } from '#register/imports/batches/limits.rules.ts';
import { translationField } from '#register/settings/translations.actions.ts';
import { ownNames } from '#register/settings/translations.queries.ts';
import { saveForm } from '../harness/actor-steps.ts';
import {
  adviceOf,
  constitute,
  openCommittee,
  openSession,
  plan,
  sittingPath,
} from '../harness/committee-steps.ts';
import { handOn } from '../harness/decision-steps.ts';
import { confirmImport, judgeList } from '../harness/import-steps.ts';
import {
  allowLoopback,
  company,
  filesOf,
  order,
  SimulatedTerritory,
  startSite,
} from '../harness/network-site.ts';
import { callDetails } from '../harness/place-steps.ts';
import { storedRow } from '../harness/stored.ts';
import type { World } from '../harness/world.ts';
import type { Story } from './stand-ins.ts';

async function giveAdvice(world: World): Promise<void> {
  // The harness writes the session in SQL, which is sealed only inside an action.
  await record(world.ctx, { event: 'example.loaded', subject: 'label/session' }, async (database) =>
    ok(await openSession({ ...world, parts: { ...world.parts, database } })),
  );
  const office = await world.enter('mandate/programme-office');
  await constitute(office, 4);
  await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
  const hall = await openCommittee(world, 4);
  await hall.press('Ouvrir le point 1');
  await hall.press('Prendre acte du point 1');
  const secretary = await world.enter('mandate/programme-office');
  await secretary.submit(await secretary.get(adviceOf('brest')), 'Rendre l’avis définitif', {
    Avis: 'favourable',
    'Synthèse des débats': 'Un projet porté par ses entrepreneurs.',
    ...Object.fromEntries([1, 2, 3, 4, 5].map((rank) => [`Motifs, C${rank}`, 'Vu.'])),
  });
}

const steps: Readonly<Record<string, Story['work']>> = {
  'a label is notified with a letter': async (world) => {
    await giveAdvice(world);
    const decided = '/decisions/brest';
    const office = await world.enter('mandate/programme-office');
    const list = await office.follow(await office.get(`${decided}/projet`), letterWords.templates);
    const editor = await office.follow(list, templateWords.award);
    await office.send(editor.form(templateWords.save), { title: 'Bravo', body: 'Bravo pour {appel}.' });
    const { id } = await storedRow(world, 'funding.letter_template', { title: 'Bravo' });
    await handOn(world, 'labelled', { awardTemplate: String(id) }, decided);
    const authority = await world.enter('mandate/deciding-authority');
    await authority.send((await authority.get(decided)).form(decisionWords.decide));
  },
  'a territory follows an office': async (world) => {
    allowLoopback(world, true);
    const territory = new SimulatedTerritory('Territoire (fictif)', [company('Alpha (fictive)')]);
    await order(world, 'add', (await startSite(() => territory.files())).url);
    const files = await filesOf(world, ['/reseau.json']);
    const { url } = await startSite(() => files);
    const lead = await world.enter('mandate/territory-lead');
    await lead.send((await lead.get(ownNetworkPath)).form(territoryWords.follow), { url });
  },
  'a call for places starts from the ready grid': async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const page = await lead.get('/places/nouveau/edition?modele=1');
    await lead.send(page.form(callWords.saveDraft), {
      ...callDetails,
      titleFr: 'Stand (fictif)',
      prize: 'list',
      places: '2',
    });
  },
  'an import’s edits are stored in parts, and own names are the same in English': async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = [
      'Nom,Secteurs,Fonds levés 2025 (€)',
      ...['Abrelys', 'Bolvarn', 'Cindrale', 'Drumelis', 'Zeltrane'].map(
        (name, rank) =>
          `${name} (fictive),${['travel', 'real estate', 'FoodTech', 'Food Tech', 'Pets'][rank]},${100_000 + rank}`,
      ),
    ].join('\n');
    const usual = batchLimits.rows;
    batchLimits.rows = 1;
    await confirmImport(lead, await judgeList(lead, list));
    batchLimits.rows = usual;
    await saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Studio', kind: 'startup' });
    await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Score', type: 'text', public: 'yes' });
    const names = (await ownNames(world.ctx)).map((name) => [translationField(name), name.fr]);
    await lead.post('/territoire/taxonomie', { act: 'translations', ...Object.fromEntries(names) });
  },
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
