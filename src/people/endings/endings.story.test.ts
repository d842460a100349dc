import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { outbox, storedRow } from '../../../test/harness/stored.ts';
import { addEndpoint } from '../../../test/harness/webhook-receiver.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { departureWords, mandateWords } from '../mandates/messages.ts';
import { createToken } from '../tokens/actions.ts';
import { tokensPath } from '../tokens/rules.ts';

const leadId = exampleId('mandate/territory-lead');
const leadPath = `/mandats/${leadId}`;

/** The page gives a demo visitor no choice of duration. */
async function addToken({ ctx }: World, name: string, days: number): Promise<void> {
  const personId = exampleId('person/territory-lead');
  assert.ok((await createToken(ctx, { personId, name, days, scope: 'read', demo: false }, null)).ok);
}

/** Runs the job twice on that day. Answers the links of each new mail, by recipient. */
async function mailedOn(world: World, day: string): Promise<Record<string, string[]>> {
  world.at(`${day}T10:00:00Z`);
  const before = new Set((await outbox(world)).map((mail) => JSON.stringify(mail)));
  for (const _ of [1, 2]) await runTask(world, 'endings', { publicUrl: 'https://totem.invalid' });
  const mails = (await outbox(world)).filter((mail) => !before.has(JSON.stringify(mail)));
  assert.equal(new Set(mails.map((mail) => mail.to)).size, mails.length, 'one mail each');
  const links = (body: string) =>
    [...body.matchAll(/totem\.invalid(?!\/en\/)(\S+)/g)].map(([, path]) => path ?? '');
  return Object.fromEntries(mails.map((mail) => [mail.to, links(mail.body)]));
}

async function addressOf(world: World, name: string): Promise<string> {
  return String((await storedRow(world, 'people.person', { id: exampleId(`person/${name}`) }))['email']);
}

/** Whether the first page has a task with this address that names this text. */
async function hasTask(world: World, name: string, path: string, text: string): Promise<boolean> {
  const page = await (await world.enter(`mandate/${name}`)).get('/mon-espace');
  assert.equal(page.status, 200);
  return page.root.querySelectorAll(`main a[href="${path}"]`).some((link) => link.text.includes(text));
}

onPeople('the last lead’s departure is announced, with their token and their webhook', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await addToken(world, 'Carte', 365);
  const webhook = await addEndpoint(lead, 'https://receiver.invalid/totem', ['actor']);
  const administrator = await world.enter('mandate/administrator');
  const leadMail = await addressOf(world, 'territory-lead');
  const found = await administrator.get(`/donnees-personnelles?q=${leadMail}`);
  const erasure = `${found.root.querySelector('tbody a')?.getAttribute('href')}/effacement`;
  for (const path of [leadPath, `/mandats/selection/fin?ligne=${leadId}`, erasure])
    (await administrator.get(path)).shows(
      departureWords.inviteSuccessor,
      filled(departureWords.tokens, 1),
      filled(departureWords.webhooks, 1),
    );
  const member = await administrator.get(`/mandats/${exampleId('mandate/council-member-7')}`);
  member.shows(mandateWords.endTitle);
  member.lacks(departureWords.inviteSuccessor);
  assert.equal((await administrator.post(`${leadPath}/fin`, { day: '2027-01-31' })).status, 200);

  assert.deepEqual(await mailedOn(world, '2026-12-31'), {});
  assert.deepEqual(await mailedOn(world, '2027-01-01'), {
    [await addressOf(world, 'administrator')]: [leadPath],
    [leadMail]: ['/mon-compte', tokensPath, webhook.path],
  });
  assert.deepEqual(await mailedOn(world, '2027-01-02'), {});
  const tasks = async () => [
    await hasTask(world, 'administrator', leadPath, '31'),
    await hasTask(world, 'territory-lead', tokensPath, 'Carte'),
    await hasTask(world, 'territory-lead', webhook.path, 'receiver.invalid'),
    await hasTask(world, 'programme-office', leadPath, '31'),
  ];
  assert.deepEqual(await tasks(), [true, true, true, false]);

  const again = await world.enter('mandate/administrator');
  const restore = await again.get(`/mandats/selection/retablissement?ligne=${leadId}`);
  await again.submit(restore, restore.root.querySelector('main form[method=post] button')?.text ?? '');
  assert.deepEqual(await tasks(), [false, false, true, false], 'the webhook belongs to the former mandate');
});

onPeople('a token’s expiry is announced once, and a short one’s only near its end', async (world) => {
  await addToken(world, 'Essai', 7);
  await addToken(world, 'Carte', 90);
  const warned = { [await addressOf(world, 'territory-lead')]: [tokensPath] };
  assert.deepEqual(await mailedOn(world, '2026-11-26'), {});
  assert.deepEqual(await mailedOn(world, '2026-11-27'), warned);
  assert.deepEqual(await mailedOn(world, '2027-02-06'), {});
  assert.equal(await hasTask(world, 'territory-lead', tokensPath, 'Essai'), false);
  assert.deepEqual(await mailedOn(world, '2027-02-07'), warned);
  assert.equal(await hasTask(world, 'territory-lead', tokensPath, 'Carte'), true);
  assert.deepEqual(await mailedOn(world, '2027-02-20'), {});
});
