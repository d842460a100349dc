import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { unsubscribeAddress } from '#people/writes.ts';
import { eraseAddress } from '../../../../../test/harness/community-steps.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../../test/harness/followed-plan.ts';
import { type LabelLife, labelId } from '../../../../../test/harness/label-life.ts';
import { runTask } from '../../../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedRow } from '../../../../../test/harness/stored.ts';
import { onPeople, type World } from '../../../../../test/harness/world.ts';
import { projectPath, requestPath } from '../paths.rules.ts';
import { readPlanProgress } from '../queries.ts';
import { leadRefusals, leadWords as w } from './messages.ts';

const title = 'Premier client public';
const path = requestPath('essai', planId(title));
const email = 'paul@metropole.invalid';

async function yearLater(world: World): Promise<LabelLife> {
  const life = await labelWithPlan(world);
  await life.on('2028-01-05');
  await addFirstYear(world);
  return life;
}

/** Answers the link that was mailed. */
async function ask(life: LabelLife, answers: Record<string, string> = { email }): Promise<string> {
  const links = async (): Promise<string[]> =>
    (await outbox(life.world, { to: email })).flatMap(({ body }) => /\/pilotes\/[\w-]{43}/.exec(body) ?? []);
  const lead = await life.as('lead');
  const before = await links();
  await lead.send((await lead.get(path)).form(w.send), answers);
  return (await links()).find((link) => !before.includes(link)) ?? assert.fail('no link was mailed');
}

async function standing({ world, today }: LabelLife): Promise<unknown[]> {
  const { state, years, targets } = (await readPlanProgress(world.ctx, labelId, today)).actions[3];
  return [state, years[0].actualCents, targets[0].result];
}

onPeople(
  'a lead sees one action, and the answer counts once the team has amended and accepted it',
  async (world) => {
    const life = await yearLater(world);
    const team = await life.as('lead');
    const paul = world.visitor();
    const empty = await team.send((await team.get(path)).form(w.send));
    assert.deepEqual(empty.refusals(), { email: 'REQUIRED' });
    assert.equal((await (await life.as('office')).get(path)).status, 404);
    const link = await ask(life);
    const form = (await paul.get(link))
      .shows(title)
      .lacks('Ouvrir le totem')
      .lacks('La Région')
      .form(w.answer);
    const result = `result-${planId(`${title}/contrats signés`)}`;
    const sent = await paul.send(form, { spent: '40 000', [result]: '9', text: 'Neuf contrats.' });
    await paul.send(sent.shows(w.received).form(w.answer), { spent: '45 000' });
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'plan_answer.given' });
    assert.equal((await outbox(world, { body: path })).length, 1);
    assert.deepEqual(await standing(life), ['silent', null, null]);
    assert.deepEqual((await team.post(path, { email })).refusals(leadRefusals), { _form: 'ANSWER_WAITING' });

    const review = await team.follow(await team.get(projectPath('essai')), w.review);
    await team.send(review.form(w.accept), { [result]: '8' });
    assert.deepEqual(await standing(life), ['underWay', 45_000_00, 8]);
    assert.equal((await paul.post(link, { spent: '1' })).status, 410);
  },
);

onPeople(
  'the team does not accept an answer that the lead has corrected since it was shown',
  async (world) => {
    const life = await yearLater(world);
    const team = await life.as('lead');
    const paul = world.visitor();
    const link = await ask(life);
    await paul.send((await paul.get(link)).form(w.answer), { spent: '40 000' });
    const shown = await team.get(path);
    await paul.send((await paul.get(link)).form(w.answer), { spent: '45 000' });
    const conflict = (await team.send(shown.form(w.accept))).withStatus(409);
    assert.deepEqual(await standing(life), ['silent', null, null]);
    await team.send(conflict.form(w.accept));
    assert.deepEqual(await standing(life), ['underWay', 45_000_00, null]);
  },
);

onPeople('a link closes when it is replaced, withdrawn, refused, too old or erased', async (world) => {
  const life = await yearLater(world);
  const team = await life.as('lead');
  const paul = world.visitor();
  const status = async (link: string): Promise<number> => (await paul.get(link)).status;
  const [replaced, withdrawn] = [await ask(life), await ask(life, { known: email })];
  assert.deepEqual(
    [await status(replaced), await status(withdrawn), await status('/pilotes/x')],
    [410, 200, 404],
  );
  await team.send((await team.get(path)).form(w.withdraw));
  const refused = await ask(life);
  await paul.send((await paul.get(refused)).form(w.answer), { state: 'done' });
  await team.send((await team.get(path)).form(w.refuse));
  assert.deepEqual(await standing(life), ['silent', null, null]);
  const old = await ask(life);
  await life.wait(31);
  assert.deepEqual([await status(withdrawn), await status(refused), await status(old)], [410, 410, 410]);
  const erased = await ask(life);
  await eraseAddress(world, email);
  assert.equal(await status(erased), 410);
  assert.equal((await storedRow(world, 'label.plan_news', { status: 'asked' }))['recipient_email'], null);
});

onPeople('an answer outlives its lead’s address, and unsubscribing stops no request', async (world) => {
  const life = await yearLater(world);
  const team = await life.as('lead');
  const paul = world.visitor();
  const unsubscribe = (): Promise<unknown> =>
    record(world.ctx, { event: 'mail.unsubscribed', subject: 'people/test' }, async (tx) =>
      ok(await unsubscribeAddress(tx, email, world.ctx.now())),
    );
  const before = await ask(life);
  await unsubscribe();
  assert.equal((await paul.get(before)).status, 200);
  const link = await ask(life);
  await paul.send((await paul.get(link)).form(w.answer), { spent: '40 000' });
  await eraseAddress(world, email);
  assert.equal((await paul.get(link)).status, 410);
  await team.send((await team.get(path)).shows(w.erased).form(w.accept));
  assert.deepEqual(await standing(life), ['underWay', 40_000_00, null]);
  assert.doesNotMatch((await team.get(path)).root.outerHTML, /paul@/);
});

onPeople('the team alone is reminded, once for each delay or silence', async (world) => {
  const life = await yearLater(world);
  await ask(life);
  const remindedOn = async (day: string): Promise<string[]> => {
    await life.on(day);
    const before = (await outbox(world)).length;
    await runTask(world, 'plan-reminders');
    const mails = (await outbox(world)).slice(before);
    assert.ok(mails.every(({ to }) => to.startsWith('essai-')));
    return mails[0]?.body.replace(/[\u00a0\u202f]/g, ' ').match(/^- .*(retard|nouvelles)\)$/gm) ?? [];
  };
  assert.deepEqual(await remindedOn('2028-01-06'), [
    '- Ouvrir le totem (En retard)',
    `- ${title} (Sans nouvelles)`,
    '- L’État (100 000 € en retard)',
  ]);
  assert.deepEqual(await remindedOn('2028-01-07'), []);
  await addNews(world, { day: '2028-01-07', subjectId: planId(title), state: 'late' });
  assert.deepEqual(await remindedOn('2028-01-08'), [`- ${title} (En retard)`]);
});
