import assert from 'node:assert/strict';
import { addLabelled, mailTo, stepOn } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';
import { settleDeadlines } from './actions.ts';

const url = 'http://localhost:3000';

story(
  'a label given starts its year: two reminders, each once, on their day and not before',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    await addLabelled(world, 'essai');
    const lead = 'essai-lead@exemple.invalid';
    const settle = () => settleDeadlines(world.ctx, url);
    world.at('2027-09-23T21:00:00Z');
    assert.deepEqual(await settle(), { reminded: 0, acted: 0 });
    // Sixty days before 23 November, from midnight in Paris.
    world.at('2027-09-23T22:00:00Z');
    assert.deepEqual(await settle(), { reminded: 1, acted: 0 });
    assert.deepEqual(await settle(), { reminded: 0, acted: 0 });
    const [first, ...others] = await mailTo(world, lead);
    assert.equal(first, 'Candidature essai : fin de la première période, 23 novembre 2027');
    assert.deepEqual(others, []);
    world.at('2027-11-23T09:00:00Z');
    assert.deepEqual(await settle(), { reminded: 1, acted: 0 });
    assert.equal((await mailTo(world, lead)).length, 1, 'the last day is the office’s business');
    assert.equal((await mailTo(world, 'programme-office@exemple.invalid')).length, 2);
  },
);

story(
  'a label put back in play expires the day after its last one, by itself and once, even after months without the program',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { id } = await addLabelled(world, 'essai');
    world.at('2027-11-23T09:00:00Z');
    await stepOn(world, 'essai', 'audit_opened');
    await stepOn(world, 'essai', 'confirmed');
    world.at('2030-11-24T09:00:00Z');
    await stepOn(world, 'essai', 'put_back_in_play', { until: '2031-05-24' });
    const stateNow = async () =>
      (await sqlOn(world, 'select state from label.candidature where id = $1', [id]))[0];
    world.at('2031-05-24T21:59:00Z');
    assert.deepEqual(await settleDeadlines(world.ctx, url), { reminded: 1, acted: 0 });
    assert.deepEqual(await stateNow(), { state: 'back_in_play' });
    // Nobody ran the program for four months.
    world.at('2031-09-30T09:00:00Z');
    assert.deepEqual(await settleDeadlines(world.ctx, url), { reminded: 0, acted: 1 });
    assert.deepEqual(await settleDeadlines(world.ctx, url), { reminded: 0, acted: 0 });
    assert.deepEqual(await stateNow(), { state: 'expired' });
    assert.match((await mailTo(world, 'essai-lead@exemple.invalid')).at(-1) ?? '', /le label a expiré/);

    const { text } = await world.visitor().get('/candidatures/essai');
    assert.match(text, /Aucune décision de renouvellement au 24 mai 2031 : le label expire.*l’échéance/s);
    const on = async (day: string) => {
      const answer = await (await world.visitor().raw(`/labels.json?au=${day}`)).json();
      const { labels } = answer as { labels: { slug: string; standing: { kind: string; state: string } }[] };
      const { kind, state } = labels.find((one) => one.slug === 'essai')?.standing ?? {};
      return [kind, state];
    };
    assert.deepEqual(await on('2031-05-24'), ['held', 'back_in_play']);
    assert.deepEqual(await on('2031-05-25'), ['without', 'expired']);
  },
);

story('a renewal in time leaves the calendar nothing to do, and starts the next period', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  const { id } = await addLabelled(world, 'essai');
  await stepOn(world, 'essai', 'audit_opened');
  await stepOn(world, 'essai', 'confirmed');
  await stepOn(world, 'essai', 'put_back_in_play', { until: '2027-05-24' });
  await stepOn(world, 'essai', 'renewed');
  const rows = await sqlOn(
    world,
    'select kind, due, ended_why from label.deadline where candidature_id = $1 order by kind, ended_why',
    [id],
  );
  assert.deepEqual(rows, [
    { kind: 'period_end', due: '2029-11-23', ended_why: 'answered' },
    { kind: 'period_end', due: '2029-11-23', ended_why: null },
    { kind: 'renewal_end', due: '2027-05-24', ended_why: 'answered' },
    { kind: 'trial_end', due: '2027-11-23', ended_why: 'answered' },
  ]);
  world.at('2027-05-25T09:00:00Z');
  assert.deepEqual(await settleDeadlines(world.ctx, url), { reminded: 0, acted: 0 });
});

story('the State refuses to renew only once the territory could answer its reasons', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  await addLabelled(world, 'essai');
  await stepOn(world, 'essai', 'audit_opened');
  await stepOn(world, 'essai', 'confirmed', { until: '2026-11-23' });
  await stepOn(world, 'essai', 'put_back_in_play', { until: '2027-05-24' });
  const page = '/instruction/essai/label';
  const send = async (button: string, fields: Readonly<Record<string, string>>) => {
    // A session does not last sixteen days.
    const state = await world.enter('mandate/deciding-authority');
    return state.submit(await state.get(page), button, fields);
  };
  const end = () => send('Ne pas renouveler le label', { Motifs: 'La feuille de route n’est pas tenue.' });
  const unheard = await end();
  assert.equal(unheard.status, 422);
  assert.match(unheard.text, /Le territoire doit pouvoir répondre avant la décision/);
  const reasons = { 'Décision envisagée et motifs': 'La feuille de route n’est pas tenue.' };
  assert.equal((await send('Envoyer au territoire', reasons)).status, 200);
  assert.match((await end()).text, /Le territoire peut encore répondre jusqu’au 8 décembre 2026 compris/);
  world.at('2026-12-09T09:00:00Z');
  assert.equal((await end()).status, 200);
  const known = await world.visitor().get('/candidatures/essai');
  assert.match(known.text, /L’autorité ne renouvelle pas le label\. La feuille de route n’est pas tenue\./);
});
