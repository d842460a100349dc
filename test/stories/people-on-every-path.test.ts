// Draws each change to a person through each of its paths, in random order. The result must not depend on the path.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { mailStatusesOf } from '#people/public.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { apiAs } from '../harness/api-client.ts';
import { eraseAddress, publishEvent } from '../harness/community-steps.ts';
import { editContact, mailAllContacts, unsubscribeAddress } from '../harness/person-steps.ts';
import { waitAMinute } from '../harness/publishing-steps.ts';
import { storedRow, storedRows } from '../harness/stored.ts';
import { join } from '../harness/subscriber-steps.ts';
import { tablesWith } from '../harness/tables-with.ts';
import { onPeople, type World } from '../harness/world.ts';
import { changes, entries, imports, type Office, type Person } from './people/paths.ts';

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
const questionsPath = '/territoire/adresses-a-verifier';

async function shuffled<Item>(items: Item[]): Promise<Item[]> {
  return (await fc.sample(fc.shuffledSubarray(items, { minLength: items.length }), { seed, numRuns: 1 }))[0];
}

function inventedPerson(rank: number): Person {
  const word = [...String(rank + 10)]
    .map((digit) => 'ba ce di fo gu la me ni po ru'.split(' ')[Number(digit)])
    .join('');
  return { name: `A${word}${word} O${word}`, email: `a${word}${word}@gamay.invalid` };
}

async function openOffice(world: World): Promise<Office> {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const company = await api.done('POST', '/actors', { name: 'Gamay', kind: 'startup' });
  return { world, api, team, company, eventId: await publishEvent(team, {}) };
}

async function statusOf({ world, company }: Office, email: string): Promise<string> {
  const id = String((await storedRow(world, 'register.actor', { id: company.id }))['territory_id']);
  return (
    (await mailStatusesOf({ db: world.ctx.db, territory: { id } }, [email])).get(email)?.status ?? 'allowed'
  );
}

/** Registers a contact for the event, subscribes them, and has them refuse mailings. Answers the registration's id. */
async function giveHistory(
  { world, api, team, eventId }: Office,
  person: Person,
  byTeam = false,
): Promise<string> {
  const { id } = await api.done('POST', '/registrations', { eventId, ...person });
  await join(world, { email: person.email });
  await mailAllContacts(world, team, 'Lettre');
  if (byTeam) await saveForm(team, `/territoire/personnes/${id}`, { status: 'objected' });
  else await unsubscribeAddress(world, person.email);
  return id;
}

async function addressOf(world: World, id: string): Promise<unknown> {
  return (await storedRow(world, 'events.registration', { id }))['email'];
}

/** Answers how many questions there were. */
async function answerAll({ team }: Office, answer: 'same' | 'other'): Promise<number> {
  const page = await team.get(questionsPath);
  const inputs = page.status === 200 ? page.root.querySelectorAll(`input[value=${answer}]`) : [];
  const answers = Object.fromEntries(inputs.map((one) => [one.getAttribute('name'), answer]));
  if (inputs.length > 0) await saveForm(team, questionsPath, answers);
  return inputs.length;
}

const maud = { name: 'Maud Perrin', email: 'maud@gamay.invalid' };
const yann = { name: 'Yann Kerbrat', email: 'yann@gamay.invalid' };

onPeople('a doubtful address is asked about, and takes only the refusal meanwhile', async (world) => {
  const office = await openOffice(world);
  const { api, team, company } = office;
  const contact = await api.done('POST', '/contacts', { actorId: company.id, ...maud });
  const own = await giveHistory(office, maud);
  const eventId = await publishEvent(team, { title: 'Atelier' });
  const guest = await api.done('POST', '/registrations', { eventId, ...maud, name: 'Aaron Autre' });
  const email = 'm.perin@gamay.invalid';
  const changed = await api.done('PATCH', `/contacts/${contact.id}`, { name: 'Maud Perin', email });
  assert.deepEqual([changed.mailStatus, await addressOf(world, own)], ['unsubscribed', maud.email]);
  for (const path of ['/mon-espace', `/territoire/personnes/${contact.id}`])
    assert.ok((await team.get(path)).root.querySelector(`a[href$="${questionsPath}"]`), path);
  assert.equal(await answerAll(office, 'same'), 1);
  assert.deepEqual([await addressOf(world, own), await addressOf(world, guest.id)], [email, maud.email]);

  // The question outlives her erasure, or her refusal would stay with him.
  await editContact(world, team, email, { name: yann.name });
  await editContact(world, team, email, { name: 'Yann Perin', email: yann.email });
  await eraseAddress(world, email);
  assert.equal(await answerAll(office, 'other'), 1);
  assert.equal(await statusOf(office, yann.email), 'allowed');
});

onPeople('a successor inherits nothing from a nameless contact, or through an initial', async (world) => {
  const office = await openOffice(world);
  const { api, company } = office;
  await api.done('POST', '/contacts', { actorId: company.id, email: maud.email });
  const hers = await giveHistory(office, maud);
  await changes['one PATCH'](office, maud, yann);
  assert.deepEqual(
    [await statusOf(office, yann.email), await addressOf(world, hers)],
    ['allowed', maud.email],
  );
  const his = await giveHistory(office, yann);
  const { id } = await api.done('POST', '/memberships', { actorId: company.id, year: 2026, ...yann });
  const brother = { name: 'Yves Kerbrat', email: 'y.kerbrat@gamay.invalid' };
  await changes['address cell, then name cell'](office, yann, brother);
  assert.equal(await addressOf(world, his), yann.email);
  assert.equal(await answerAll(office, 'other'), 1);
  assert.deepEqual(
    [await statusOf(office, yann.email), await statusOf(office, brother.email)],
    ['unsubscribed', 'allowed'],
  );
  await storedRow(world, 'register.membership', { id, ...brother });
});

onPeople(`a correction loses nothing, and a successor inherits nothing (seed ${seed})`, async (world) => {
  const office = await openOffice(world);
  let person = maud;
  await office.api.done('POST', '/contacts', { actorId: office.company.id, ...person });
  let registration = await giveHistory(office, person);
  const turns = await shuffled(
    Object.keys(changes).flatMap((path) => [true, false].map((isSame) => ({ path, isSame }))),
  );
  const coins = await fc.sample(fc.tuple(fc.boolean(), fc.boolean()), { seed, numRuns: turns.length });
  const problems: string[] = [];
  for (const [rank, { path, isSame }] of turns.entries()) {
    waitAMinute(world);
    const [spellsName, byTeam] = coins[rank];
    const { name } = isSame ? person : inventedPerson(rank);
    const next = {
      name,
      email: `${spellsName ? name.toLowerCase().replace(' ', '.') : 'poste'}${rank}@gamay.invalid`,
    };
    const check = (holds: boolean, problem: string): unknown =>
      holds || problems.push(`${path}, ${person.email} to ${next.email}: ${problem}`);
    const [status, held] = [await statusOf(office, person.email), await addressOf(world, registration)];
    await changes[path](office, person, next);
    await storedRow(world, 'register.contact', { ...next, main: true, deleted_at: null });
    if (isSame) check((await statusOf(office, next.email)) === status, 'the refusal is lost');
    else check((await addressOf(world, registration)) === held, 'the successor has the registration');
    await answerAll(office, isSame ? 'same' : 'other');
    const later = await statusOf(office, next.email);
    check(later === (isSame ? status : 'allowed'), `the ${isSame ? 'person' : 'successor'} is ${later}`);
    check((await statusOf(office, person.email)) === status, 'the former address lost its refusal');
    if (isSame)
      check((await addressOf(world, registration)) === next.email, 'the registration stayed behind');
    const subscribes = async ({ email }: Person): Promise<boolean> =>
      (await storedRows(world, 'register.subscriber', { email })).length > 0;
    check(
      (await subscribes(next)) === isSame,
      `the consent ${isSame ? 'stayed behind' : 'went to the successor'}`,
    );
    check(
      (await subscribes(person)) !== isSame,
      `the former address ${isSame ? 'keeps' : 'lost'} its consent`,
    );
    person = next;
    if (!isSame && later === 'allowed' && (await addressOf(world, registration)) !== next.email)
      registration = await giveHistory(office, person, byTeam);
  }
  assert.deepEqual(problems, []);
});

onPeople(`an erased person stays out of imports and mailings (seed ${seed})`, async (world) => {
  const office = await openOffice(world);
  const problems: string[] = [];
  const lists = ['register.contact', 'register.membership', 'events.registration', 'register.subscriber'];
  const rowsWith = async (where: Partial<Person>): Promise<number> =>
    (await Promise.all(lists.map((table) => storedRows(world, table, where)))).flat().length;
  for (const [rank, [path, add]] of (await shuffled(Object.entries({ ...imports, ...entries }))).entries()) {
    waitAMinute(world);
    const person = inventedPerson(rank);
    await (imports[path] ?? entries['API, contact'])(office, person);
    assert.equal(await rowsWith(person), 1, path);
    await eraseAddress(world, person.email);
    const before = await rowsWith({});
    await add(office, person);
    if (path in imports) {
      if ((await rowsWith({})) > before) problems.push(`${path}: they are recorded again`);
      await add(office, { ...person, email: '' });
      if ((await rowsWith({ name: person.name })) > 0) problems.push(`${path}: their name is back`);
    } else if ((await statusOf(office, person.email)) === 'allowed')
      problems.push(`${path}: they get mailings`);
  }
  assert.deepEqual(problems, []);
});

onPeople('an erasure covers a corrected address, and its owner may come back', async (world) => {
  const office = await openOffice(world);
  await imports['import of organisations'](office, maud);
  await editContact(world, office.team, maud.email, { email: 'direction@gamay.invalid' });
  await eraseAddress(world, 'direction@gamay.invalid');
  assert.ok(!(await tablesWith(world, maud.email)).includes('people.address_change'));
  await imports['import of organisations'](office, maud);
  assert.deepEqual(await storedRows(world, 'register.contact'), []);

  const visitor = world.visitor();
  const page = await visitor.get(`/agenda/${office.eventId}`);
  const button = page.root.querySelector('main [name=email]')?.closest('form')?.querySelector('button');
  await visitor.send(page.form(button?.text.trim() ?? ''), maud);
  await storedRow(world, 'events.registration', maud);
  await entries['form'](office, maud);
  assert.equal(await statusOf(office, maud.email), 'allowed');
});

onPeople('a successor can be registered, and the predecessor’s erasure finds her', async (world) => {
  const office = await openOffice(world);
  const { api, company, eventId } = office;
  await api.done('POST', '/contacts', { actorId: company.id, ...maud });
  await giveHistory(office, maud);
  await changes['address cell, then name cell'](office, maud, yann);
  await api.done('POST', '/registrations', { eventId, ...yann });
  await eraseAddress(world, maud.email);
  const names = (await storedRows(world, 'events.registration')).flatMap((row) => row['name'] ?? []);
  assert.deepEqual(names, [yann.name]);
});
