import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { unsubscribeUrlIn } from '#people/outbox/bulk.rules.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { askAndConfirm, askFor, mailedLink } from '../../../../test/harness/introduction-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { followMailWords, followRefusals, followWords as w } from './messages.ts';
import { feedPath, followLimits, followPath } from './rules.ts';

const ann = 'ann@fund.invalid';
const table = 'register.followed_search';

/** The team's lead at this moment. */
function leadAt(world, moment) {
  world.at(`${moment}:00:00Z`);
  return world.enter('mandate/territory-lead');
}

function add(lead, name, more = {}) {
  return saveForm(lead, '/acteurs/nouveau', { name, kind: 'startup', summary_fr: 'Robots de tri.', ...more });
}

async function saveNeeds(lead, slug, answers) {
  await lead.send((await lead.get(`/acteurs/${slug}`)).form(needWords.save), answers);
}

const raising = { investors: true, investorsAudience: 'public' };

async function entries(world, query) {
  const { body } = await world.visitor().get(`/en${feedPath}?${query}`);
  return [...body.matchAll(/<entry>\s*<id>(.*?)<\/id>\s*<title>(.*?)<\/title>/g)].map(([, id, title]) => ({
    id,
    title,
  }));
}

const titles = async (world, query) => (await entries(world, query)).map((one) => one.title);

async function ask(world, query, email = ann) {
  const visitor = world.visitor();
  return visitor.send((await visitor.get(`/en${followPath}?${query}`)).form(w.follow), { email });
}

async function lastLink(world, to = ann) {
  const { body } = (await outbox(world, { to })).at(-1);
  return /\/en\/territoire\/suivre-une-recherche\/[\w-]{43}/.exec(body)[0];
}

async function press(world, link, button) {
  const visitor = world.visitor();
  return visitor.send((await visitor.get(link)).form(button));
}

async function follow(world, moment, query, email = ann) {
  world.at(`${moment}:00:00Z`);
  await ask(world, query, email);
  return press(world, await lastLink(world, email), w.confirm);
}

onPeople('a search’s feed has new organisations and new public needs, each once', async (world) => {
  let lead = await leadAt(world, '2026-11-23T09');
  await add(lead, 'Algolab');
  await add(lead, 'Bioxa', { summary_fr: 'Enzymes.' });
  await add(lead, 'Cryos', { visibility: 'team' });
  lead = await leadAt(world, '2026-11-23T10');
  await saveNeeds(lead, 'algolab', { ...raising, hiring: true, hiringNote: 'zqsecret' });
  await saveNeeds(lead, 'cryos', raising);
  const first = await entries(world, 'q=robots');
  assert.deepEqual(
    first.map((one) => one.title),
    ['Raising funds: Algolab', 'New in the directory: Algolab'],
  );
  assert.doesNotMatch((await lead.get(feedPath)).body, /cryos|zqsecret/i);

  lead = await leadAt(world, '2026-11-23T11');
  await saveNeeds(lead, 'algolab', { investorsNote: '<b>2 M€', investorsUntil: '2027-09-01' });
  assert.deepEqual(await entries(world, 'q=robots'), first);
  await saveNeeds(lead, 'algolab', { hiringAudience: 'public' });
  lead = await leadAt(world, '2026-11-23T12');
  await saveForm(lead, '/acteurs/cryos/modifier', { visibility: 'public' });
  assert.deepEqual((await titles(world, 'q=robots')).slice(0, 2), [
    'New in the directory: Cryos',
    'Hiring: Algolab',
  ]);
  assert.deepEqual(await titles(world, 'need=investors'), [
    'New in the directory: Cryos',
    'Raising funds: Algolab',
    'New in the directory: Algolab',
  ]);
  for (const widened of ['commune=38185', 'col_9=x', 'q=algolub'])
    assert.deepEqual(await titles(world, widened), [], widened);

  const directory = await world.visitor().get('/en/acteurs?q=robots&need=investors');
  const form = await world.visitor().follow(directory, w.title);
  const announced = directory.root.querySelector('link[type="application/atom+xml"]').getAttribute('href');
  assert.deepEqual([form.link(w.feed), announced], Array(2).fill(`/en${feedPath}?q=robots&need=investors`));
});

story('the example’s organisations have a date in the feed', async (world) => {
  assert.equal((await entries(world, '')).length, followLimits.feedEntries);
});

onPeople('a confirmed address gets a mail in a month with news, and leaves in one click', async (world) => {
  await add(await leadAt(world, '2026-11-23T09'), 'Algolab');
  world.at('2026-11-23T10:00:00Z');
  (await ask(world, 'q=robots', 'Ann@Fund.invalid')).notice('success').shows(filled(w.checkMail, 7));
  const confirmation = await storedMail(world, { to: ann });
  assert.equal(confirmation.subject, followMailWords.confirmSubject.en);
  assert.doesNotMatch(confirmation.body, /robots|ann@/i);
  const link = await lastLink(world);
  (await world.visitor().get(link)).shows('robots');
  await storedRow(world, table, { checked_at: null });
  await press(world, link, w.confirm);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'followed_search.confirmed',
    authorKind: 'link',
  });
  await ask(world, 'q=robots', 'eve@fund.invalid');

  const lead = await leadAt(world, '2026-11-24T09');
  await saveNeeds(lead, 'algolab', { ...raising, hiring: true, hiringNote: 'zqsecret' });
  await add(lead, 'Bioxa');
  await add(lead, 'Cryos', { visibility: 'team' });
  await add(lead, 'Dextra', { summary_fr: 'Enzymes.' });
  const mailsOn = async (day) => {
    world.at(`${day}T11:00:00Z`);
    await runTask(world, 'followed-searches', { publicUrl: 'http://localhost' });
    return outbox(world, { body: followMailWords.results });
  };
  assert.deepEqual(await mailsOn('2026-12-22'), []);
  const [mail, ...others] = await mailsOn('2026-12-23');
  assert.deepEqual([mail.to, others], [ann, []]);
  assert.deepEqual(mail.body.match(/^.*: [A-D]\w+$/gm), [
    'Raising funds: Algolab',
    'New in the directory: Bioxa',
  ]);
  assert.doesNotMatch(mail.body, /Cryos|Dextra|zqsecret/);
  for (const day of ['2026-12-23', '2027-01-23']) assert.equal((await mailsOn(day)).length, 1, day);

  // The same search again replaces the first, whose mail's link still works.
  await follow(world, '2027-01-24T09', 'q=robots');
  await storedRow(world, table, { email: ann });
  await storedRow(world, 'people.outbox_message', { recipient: ann, bulk: true });
  const body = new URLSearchParams({ 'List-Unsubscribe': 'One-Click' });
  const { pathname } = new URL(unsubscribeUrlIn(mail.body));
  assert.equal((await world.visitor().raw(pathname, { method: 'POST', body })).status, 200);
  assert.deepEqual(await tablesWith(world, ann), []);
  assert.deepEqual(await storedRows(world, 'people.unsubscription'), []);
  assert.equal((await world.visitor().get(pathname)).status, 404);
});

onPeople('following has limits and an end, and is exported and erased', async (world) => {
  await follow(world, '2026-11-23T09', 'q=a');
  const both = await follow(world, '2026-11-23T10', 'q=b');
  const statuses = [];
  for (const email of ['ann+1@fund.invalid', 'ann+2@fund.invalid'])
    statuses.push((await ask(world, '', email)).status);
  assert.deepEqual(statuses, [200, 429]);

  await sqlOn(
    world,
    `insert into ${table} select copy.* from ${table} as one, generate_series(3, ${followLimits.searchesPerAddress}) as n,
      jsonb_populate_record(one, jsonb_build_object('id', md5(n::text)::uuid, 'token_hash', n, 'search', 'q=' || n)) as copy
     where one.search = 'q=a'`,
  );
  assert.deepEqual((await follow(world, '2026-11-25T09', 'q=c')).refusals(followRefusals), {
    _form: 'TOO_MANY_SEARCHES',
  });
  (await press(world, both.path, w.stopAll)).notice('success').shows(w.stopped);
  assert.deepEqual(await storedRows(world, table, { email: ann }), []);

  await follow(world, '2026-11-25T10', 'q=zqbob', 'bob@fund.invalid');
  const administrator = await world.enter('mandate/administrator');
  const [bob] = await searchSubjects(world.ctx, 'bob@fund.invalid', false);
  assert.match((await administrator.post(`/donnees-personnelles/${bob.id}/export`, {})).body, /q=zqbob/);
  await erasePerson(world.ctx, nobody, { id: bob.id, once: 'erase-bob' });
  assert.deepEqual(await tablesWith(world, 'bob@fund.invalid', 'zqbob'), []);

  const { path } = await follow(world, '2026-11-25T11', '', 'eve@fund.invalid');
  const keptOn = async (day) => {
    world.at(`${day}T12:00:00Z`);
    await runTask(world, 'retention.followed-searches');
    return (await storedRows(world, table)).map((row) => row.email);
  };
  assert.deepEqual(await keptOn('2026-12-01'), ['eve@fund.invalid']);
  world.at('2027-01-25T11:00:00Z');
  await press(world, path, w.extend);
  assert.deepEqual([await keptOn('2029-01-24'), await keptOn('2029-01-25')], [['eve@fund.invalid'], []]);
  assert.deepEqual(await tablesWith(world, 'eve@fund.invalid'), []);

  const withoutMail = new Visitor(createApp({ ...world.parts, demo: false }));
  (await withoutMail.get(followPath)).link(w.feed);
  assert.deepEqual((await withoutMail.post(followPath, { email: ann })).refusals(followRefusals), {
    _form: 'NO_MAIL',
  });
});

onPeople('erasing a confirmed request for an introduction erases its address’s searches', async (world) => {
  const bob = 'bob@fund.invalid';
  await add(await leadAt(world, '2026-10-01T09'), 'Alpha');
  for (const email of [ann, bob]) await follow(world, '2026-10-01T10', 'q=robots', email);
  const followers = async () => (await storedRows(world, table)).map((row) => row.email).sort();

  await askFor(world, ['alpha'], { email: bob });
  await press(world, await mailedLink(world, { to: bob }), requestWords.eraseNow);
  assert.deepEqual(await followers(), [ann, bob]);

  await askAndConfirm(world, ['alpha'], ann);
  await press(world, await mailedLink(world, { to: ann }), requestWords.eraseNow);
  assert.deepEqual(await followers(), [bob]);
  assert.deepEqual(await tablesWith(world, ann), []);
});

onPeople('a follower is mailed a public round, and no confidential one', async (world) => {
  await add(await leadAt(world, '2026-11-23T09'), 'Algolab');
  await follow(world, '2026-11-23T10', 'q=robots');
  const lead = await leadAt(world, '2026-12-01T09');
  await addFact(lead, 'algolab', 'round', { date: '2026-11', value: '4 M€' });
  await addFact(lead, 'algolab', 'round', { date: '2026-08', value: '9 M€', confidential: 'yes' });
  world.at('2026-12-24T09:00:00Z');
  await runTask(world, 'followed-searches');
  const { body } = (await outbox(world, { to: ann })).at(-1);
  assert.deepEqual([...new Set(body.match(/\d,000,000/g))], ['4,000,000']);
});
