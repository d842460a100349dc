import assert from 'node:assert/strict';
import { commitmentsOf, correctionsOn } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { fileRehearsal, rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { inThousands, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { lastEntry, storedRow } from '../../../../test/harness/stored.ts';
import { startExternal } from '../../../../test/harness/support-steps.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { planFaultWords } from './faults.messages.ts';
import { cellFaultWords, planWords, recordWords, remarkWords } from './page.messages.ts';
import { readPlan } from './queries.ts';

const slug = rehearsalFile.replace('/candidatures/', '');
const path = `${rehearsalFile}/dossier/plan`;

async function save(team, address, answers) {
  return team.send((await team.get(address)).form(planWords.save), answers);
}

onPeople(
  'a plan is typed without scripts, and its funders and targets are the commitments',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const dossier = await startExternal(team);
    const { id } = await storedRow(world, 'label.candidature', { slug: dossier.split('/').at(-1) });
    const plan = `${dossier}/dossier/plan`;
    const row = { 'action.title': 'Ouvrir le totem', 'action.start': 'mars 2027', 'action.2027': '120 k€' };
    const refused = await save(team, plan, {
      ...row,
      'action.end': '2026',
      'line.funder': 'Le Port',
      'line.2027': '5 $',
    });
    assert.equal(refused.status, 422);
    refused.shows(planFaultWords.END_BEFORE_START, filled(cellFaultWords.AMOUNT_UNREAD, '5 $'));
    const saved = await team.send(refused.form(planWords.save), {
      'action.end': '2028',
      'line.2027': '0,1 M€',
    });
    saved.shows(filled(remarkWords.gap, '20 k€', 2027));
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'plan.changed', role: 'territory_lead' });

    const [{ id: actionId }] = (await readPlan(world.ctx, id)).actions;
    await save(team, `${plan}/ambition`, { ambition: 'Dix usines', priority1: 'Créer' });
    const target = { wording: 'start-up hébergées', startValue: '4', value: '60' };
    await save(team, `${plan}/${actionId}`, { priority: 'Créer', 2028: '30 000', ...target });
    await save(team, `${plan}/ambition`, { priority1: 'Accueillir' });
    await save(team, `${plan}/nouveau-financement`, {
      funder: 'La Ville',
      kind: 'in_kind',
      actionId,
      statedState: 'voted',
    });
    await save(team, `${plan}/nouvelle-action`, { title: 'Salon' });
    const whole = await readPlan(world.ctx, id);
    assert.partialDeepStrictEqual(whole, {
      ambition: 'Dix usines',
      years: [2026, 2027, 2028],
      actions: [{ priority: 'Accueillir', start: '2027-03', cost: inThousands(120, 30) }, { title: 'Salon' }],
      targets: [{ actionId, startValue: 4, value: 60 }],
      funding: [
        { funder: 'Le Port', amount: inThousands(100), isNamedInPublic: false },
        { amount: { totalCents: null }, actionId, state: 'voted', isStatedByTeam: true },
      ],
    });
    (await team.get(`${dossier}/dossier/engagements`)).shows('Le Port', '100 000 €', '60 start-up hébergées');
    (await team.get(`${dossier}/dossier/verification`)).shows(remarkWords.noLead);

    const press = async (address, button) => team.send((await team.get(address)).form(button));
    await press(`${plan}/${actionId}`, recordWords.remove);
    await press(`${plan}/${whole.funding[0].id}`, recordWords.remove);
    assert.equal((await commitmentsOf(world.ctx, `label/candidature/${id}`)).length, 1);
    await press(`${plan}/${whole.funding[0].id}`, recordWords.restore);
    await press(`${plan}/retraits`, recordWords.restore);
    assert.deepEqual(await readPlan(world.ctx, id), whole);
    await press(`${plan}/${actionId}`, recordWords.down);
    assert.equal((await readPlan(world.ctx, id)).actions[0].title, 'Salon');
    await press(`${plan}/${actionId}`, recordWords.up);
    assert.deepEqual(await readPlan(world.ctx, id), whole);
  },
);

story(
  'two people keep their cells, and an amount changed elsewhere never disagrees with its years',
  async (world) => {
    const id = await storePlan(world.ctx, slug);
    const stored = await readPlan(world.ctx, id);
    const withoutIds = (rows) => rows.map(({ id: _, actionId, isStatedByTeam, ...rest }) => rest);
    assert.deepEqual(withoutIds(stored.actions), withoutIds(samplePlan.actions));
    assert.deepEqual(withoutIds(stored.funding.slice(-6)), withoutIds(samplePlan.funding));
    assert.deepEqual(withoutIds(stored.targets.slice(-7)), withoutIds(samplePlan.targets));
    assert.deepEqual(
      stored.funding.find((one) => one.id === exampleId('commitment/repetition/E1')).amount.byYear,
      {},
    );

    const lead = await world.enter('mandate/territory-lead');
    const editor = await world.enter('mandate/territory-editor');
    const lineOf = async (funder) =>
      (await readPlan(world.ctx, id)).funding.findLast((one) => one.funder === funder);
    const state = (await lineOf('L’État')).id;
    const opened = (await editor.get(path)).form(planWords.save);
    await save(lead, path, { [`${state}.2027`]: '110 k€', [`${state}.2029`]: '220 k€' });
    const told = await editor.send(opened, { [`${state}.2027`]: '150 k€', [`${state}.2028`]: '50 k€' });
    assert.equal(told.status, 409);
    told.shows(filled(cellFaultWords.CHANGED_MEANWHILE, '110 000'));
    await editor.send(told.form(planWords.save));
    assert.partialDeepStrictEqual(await lineOf('L’État'), {
      amount: inThousands(150, 50, 220),
      state: 'planned',
    });
    assert.deepEqual(await correctionsOn(world.ctx, `${rehearsalFile}/dossier/engagements`), []);

    const region = `${rehearsalFile}/dossier/engagements/${(await lineOf('La Région')).id}`;
    const amend = (amount) => lead.post(region, { what: 'amount_set', at: '2026', words: 'Revu', amount });
    await amend('750 000');
    const raised = await lineOf('La Région');
    assert.deepEqual(raised.amount, { ...inThousands(200, 250, 250), totalCents: 75_000_000 });
    assert.equal(raised.state, 'planned');
    await amend('600 000');
    assert.deepEqual((await lineOf('La Région')).amount, { totalCents: 60_000_000, byYear: {} });

    const office = await world.enter('mandate/programme-office');
    assert.ok([403, 404].includes((await office.get(path)).status));
    const late = (await lead.get(path)).form(planWords.save);
    await fileRehearsal(world);
    await save(lead, path, { [`${state}.2027`]: '1' });
    assert.equal((await correctionsOn(world.ctx, `${rehearsalFile}/depots`)).length, 1);
    await sqlOn(world, `update label.candidature set state = 'abandoned' where id = $1`, [id]);
    const closed = await lead.send(late, { 'action.title': 'Trop tard' });
    assert.equal(closed.status, 422);
    closed.shows(dossierWords.DRAFT_CLOSED, 'Trop tard');
    assert.equal((await lead.get(path)).has('textbox'), false);
  },
);
