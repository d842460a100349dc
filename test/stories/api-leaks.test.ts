// Every operation of /api/v1, called without a token, with a token of each role and scope, and by another territory's team.

import assert from 'node:assert/strict';
import { versionOne } from '#app/api/v1/operations.ts';
import { resources } from '#app/api/v1/resources.ts';
import { journalHead } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { createColumn } from '#register/actors/fields/create.actions.ts';
import { ApiClient, apiAs } from '../harness/api-client.ts';
import { addDailyRecords } from '../harness/daily-records.ts';
import { addForeignFiles, addHiddenFacts, hiddenCall, secretFile } from '../harness/hidden-facts.ts';
import { sqlOn } from '../harness/other-file.ts';
import { roleMandates } from '../harness/role-mandates.ts';
import { addCohort } from '../harness/stored-cohort.ts';
import { story, type World } from '../harness/world.ts';

const team = ['territory-lead', 'territory-editor'];
const holders = [...Object.values(roleMandates), 'ailleurs-lead'];

/** A text that only these holders may read, and the record that has it. */
interface Secret {
  readonly text: string;
  readonly id: string;
  readonly readers: readonly string[];
}

interface Case {
  readonly secrets: readonly Secret[];
  /** For a resource that is written: a valid body, a valid patch, and a record of the main territory to aim at. */
  readonly write?: { readonly data: object; readonly patch: object; readonly id: string };
}

const hiddenRecord = (id: string, readers: readonly string[]): Secret => ({ text: id, id, readers });

async function firstId(world: World, sql: string): Promise<string> {
  const [row] = (await sqlOn(world, sql)) as { id: string }[];
  return row?.id ?? assert.fail(sql);
}

async function holdersWhere(world: World, people: string): Promise<string[]> {
  const rows = (await sqlOn(world, `select id from people.mandate where person_id in (${people})`)) as {
    id: string;
  }[];
  return holders.filter((key) => rows.some(({ id }) => id === exampleId(`mandate/${key}`)));
}

async function linkCase(api: ApiClient, actorId: string, targetId: string): Promise<Case> {
  const { id } = await api.done('POST', '/links', { actorId, targetId, type: 'partner_of' });
  return {
    secrets: [hiddenRecord(id, team)],
    // A real change would give the link a new id, and the next request needs this one.
    write: { data: { actorId, targetId, type: 'member_of' }, patch: { since: null }, id },
  };
}

async function writtenCases(world: World): Promise<Record<string, Case>> {
  const api = await apiAs(world, 'territory-lead');
  const label = { fr: 'SECRET-column', en: 'SECRET-column' };
  const column = await record(world.ctx, [], (tx) =>
    createColumn(tx, {}, { label, type: 'text' }, { at: world.ctx.now() }),
  );
  const columns = { [column.ok ? column.value : '']: 'SECRET-cell' };
  const add = async (name: string, data: object): Promise<string> =>
    (await api.done('POST', `/${name}`, data)).id;
  const secret = (text: string, id: string): Secret => ({ text, id, readers: team });
  const actorId = await add('actors', { name: 'Acme', kind: 'startup', columns });
  const archived = await add('actors', { name: 'Borée', kind: 'startup' });
  await api.done('DELETE', `/actors/${archived}`);
  const prospect = await add('actors', { name: 'Zéphyr', kind: 'startup', visibility: 'team' });
  const fact = { actorId, type: 'headcount', date: '2025', number: 3 };
  const event = {
    title: 'Atelier',
    startsAt: '2027-03-04T09:00:00Z',
    venue: 'online',
    takesRegistrations: true,
  };
  const online = await add('events', {
    ...event,
    state: 'published',
    place: 'https://visio.example/SECRET-link',
  });
  const eventId = await add('events', event);
  const registration = await add('registrations', { eventId, name: 'SECRET-registrant' });
  const contact = await add('contacts', { actorId, name: 'Léa Fictive' });
  const refusal = await add('mail-statuses', { email: 'lea@exemple.invalid', status: 'objected' });
  const membership = await add('memberships', { actorId, year: 2026 });
  const columnId = await firstId(world, "select id from register.own_column where name_fr = 'SECRET-column'");
  return {
    actors: {
      secrets: [secret('SECRET-cell', actorId), hiddenRecord(archived, team), hiddenRecord(prospect, team)],
      write: { data: { name: 'Cirrus', kind: 'sme' }, patch: { activeFrom: '2020' }, id: actorId },
    },
    links: await linkCase(api, actorId, prospect),
    columns: { secrets: [secret('SECRET-column', columnId)] },
    facts: {
      secrets: [
        hiddenRecord(await add('facts', { ...fact, date: '2024', confidential: true }), team),
        hiddenRecord(await add('facts', { ...fact, actorId: prospect }), team),
      ],
      write: { data: { ...fact, date: '2023' }, patch: { number: 4 }, id: await add('facts', fact) },
    },
    contacts: {
      secrets: [hiddenRecord(contact, team)],
      write: { data: { actorId, name: 'Max Fictif' }, patch: { phone: '04' }, id: contact },
    },
    'mail-statuses': {
      secrets: [hiddenRecord(refusal, team)],
      write: {
        data: { email: 'max@exemple.invalid', status: 'dead' },
        patch: { since: '2025-01-02' },
        id: refusal,
      },
    },
    memberships: {
      secrets: [hiddenRecord(membership, team)],
      write: { data: { actorId, year: 2025 }, patch: { paid: true }, id: membership },
    },
    registrations: {
      secrets: [secret('SECRET-registrant', registration)],
      write: { data: { eventId, name: 'Max Fictif' }, patch: { attended: true }, id: registration },
    },
    events: {
      secrets: [secret('SECRET-link', online), hiddenRecord(await add('events', event), team)],
      write: { data: event, patch: { capacity: 5 }, id: online },
    },
  };
}

async function readCases(world: World): Promise<Record<string, Case>> {
  const filed = exampleId('application/filed');
  const overseers = await holdersWhere(
    world,
    `select person_id from people.mandate where role in ('operator', 'auditor', 'programme_office', 'fund_manager')
      or organisation_id = (select organisation_id from funding.application where id = '${filed}')`,
  );
  const council = `select o.slug as id from people.organisation as o
    join people.main_organisation as m on m.organisation_id = o.id and m.kind = 'council'`;
  assert.ok(
    (await new ApiClient(world).all(`/deliberations?council=${await firstId(world, council)}`)).length > 0,
  );
  await sqlOn(world, "update council.assembly set open_to = 'members'");
  const closed = `council.deliberation as d join council.assembly as a on a.id = d.assembly_id and a.open_to = 'members'`;
  const deliberation = await firstId(world, `select d.id from ${closed} order by d.id`);
  const members = await holdersWhere(
    world,
    `select person_id from people.mandate where role like 'council%'
      and organisation_id = (select a.organisation_id from ${closed} where d.id = '${deliberation}')`,
  );
  const draft = await firstId(world, `select id from label.candidature where slug = '${secretFile}'`);
  await addCohort(world, ['kalray']);
  const { actorId, ...daily } = await addDailyRecords(world);
  return {
    notes: {
      secrets: [hiddenRecord(daily.note, team)],
      write: { data: { actorId, body: 'Visite' }, patch: { dueOn: '2027-01-04' }, id: daily.note },
    },
    needs: {
      secrets: [hiddenRecord(daily.need, team)],
      write: { data: { actorId, kind: 'customers' }, patch: { note: 'Amorçage' }, id: daily.need },
    },
    posts: {
      secrets: [hiddenRecord(daily.post, team)],
      write: {
        data: { title: { fr: 'Titre' }, body: { fr: 'Texte' } },
        patch: { state: 'published' },
        id: daily.post,
      },
    },
    introductions: { secrets: [hiddenRecord(daily.introduction, team), hiddenRecord(daily.unconfirmed, [])] },
    'survey-answers': { secrets: [hiddenRecord(daily.answer, team)] },
    cohorts: { secrets: [] },
    calls: { secrets: [{ text: hiddenCall, id: hiddenCall, readers: [] }] },
    applications: {
      secrets: [
        hiddenRecord(filed, overseers),
        hiddenRecord(draft, ['ailleurs-lead']),
        hiddenRecord(daily.application, team),
      ],
    },
    plans: { secrets: [hiddenRecord(draft, ['ailleurs-lead'])] },
    awards: { secrets: [hiddenRecord(filed, [])] },
    deliberations: { secrets: [hiddenRecord(deliberation, members)] },
  };
}

async function checkReads(api: ApiClient, who: string, name: string, { secrets }: Case): Promise<void> {
  const resource = resources.find((one) => one.name === name) ?? assert.fail(name);
  const list = `/${name}?limit=1000${resource.byTerritory ? '&territory=digital-grenoble' : ''}`;
  const lists = [await api.get(list)];
  for (const filters of resource.otherLists ?? []) {
    const other = await api.get(`${list}&${new URLSearchParams(Object.entries(filters))}`);
    for (const item of other.body.items ?? []) resource.record.parse(item);
    lists.push(other);
  }
  const [first] = lists;
  assert.ok(first && [200, 401, 403].includes(first.status), `${who} ${list}`);
  if (first.status === 200) {
    assert.ok(
      first.body.items.length > 0 || ['columns', 'deliberations'].includes(name),
      `${who} reads some ${name}`,
    );
    for (const item of first.body.items) resource.record.parse(item);
    const changed = await api.done('GET', `${list}&changedSince=1970-01-01T00:00:00Z`);
    assert.deepEqual(changed.items, first.body.items, `${who} ${name}: everything changed since 1970`);
    const later = await api.done('GET', `${list}&changedSince=${changed.asOf}`);
    assert.deepEqual([later.items, later.total, later.removed], [[], 0, []], `${who} ${name}: nothing since`);
    lists.push({ ...first, body: changed });
    for (const item of first.body.items.slice(0, 1))
      assert.deepEqual((await api.get(`/${name}/${item.id}`)).body, item);
  }
  const nothing = await api.get(`/${name}/${exampleId('nothing')}`);
  for (const { text, id, readers } of secrets) {
    const one = await api.get(`/${name}/${id}`);
    const seen = [lists.map(({ body }) => body), one.body].map((body) => JSON.stringify(body).includes(text));
    assert.deepEqual(seen, [readers.includes(who), readers.includes(who)], `${who} ${name} ${text}`);
    if (one.status !== 200)
      assert.deepEqual(one.body, nothing.body, `${who} ${name}: as if it did not exist`);
  }
}

/** The statuses of an operation that writes, aimed at the main territory's records in each way. */
async function tryWrite(
  api: ApiClient,
  method: string,
  path: string,
  write: NonNullable<Case['write']>,
): Promise<number[]> {
  const address = path.replace('/api/v1', '').replace(/\{\w+\}/, write.id);
  if (method !== 'POST')
    return [(await api.send(method, address, method === 'PATCH' ? write.patch : undefined)).status];
  const body = path.endsWith('/batch')
    ? { items: [{ action: 'update', id: write.id, data: write.patch }] }
    : write.data;
  // In their own territory, a stranger may add what points to nothing of the owner's.
  const isAimed = JSON.stringify(body).includes(write.id) || 'actorId' in body || 'eventId' in body;
  const statuses = [(await api.send(method, `${address}?territory=digital-grenoble`, body)).status];
  return isAimed ? [...statuses, (await api.send(method, address, body)).status] : statuses;
}

story('no operation of the API shows or changes what is not the caller’s', async (world) => {
  await addForeignFiles(world);
  await addHiddenFacts(world);
  const cases = { ...(await writtenCases(world)), ...(await readCases(world)) };
  const callers = [{ who: 'nobody', mayWrite: false, api: new ApiClient(world) }];
  for (const who of holders)
    for (const scope of ['read', 'write'] as const)
      callers.push({
        who,
        mayWrite: scope === 'write' && team.includes(who),
        api: await apiAs(world, who, scope),
      });
  const head = await journalHead(world.ctx);
  const writes: [method: string, path: string, write: NonNullable<Case['write']>][] = [];
  for (const { id, method, path } of versionOne.operations) {
    const name = path.split('/')[3] ?? '';
    const covered = cases[name] ?? assert.fail(`${id} has no case in this test`);
    if (method !== 'GET')
      writes.push([method, path, covered.write ?? assert.fail(`${id} has no write in this test`)]);
    else if (id.startsWith('list'))
      for (const { who, api } of callers) await checkReads(api, who, name, covered);
    else assert.match(id, /^get/, 'checked with its list');
  }
  for (const write of writes)
    for (const { who, api } of callers.filter((one) => !one.mayWrite))
      for (const status of await tryWrite(api, ...write))
        assert.ok([401, 403, 404, 422].includes(status), `${who} ${write[0]} ${write[1]}: ${status}`);
  assert.equal(await journalHead(world.ctx), head, 'a refused request writes nothing');

  // The same requests succeed for the team, or their refusal would prove nothing. Deletions come last, the actor's at the end.
  const owner = callers.find((one) => one.mayWrite) ?? assert.fail();
  const deletions = writes.filter(([method]) => method === 'DELETE');
  for (const write of [...writes.filter((one) => !deletions.includes(one)), ...deletions.reverse()])
    assert.ok(((await tryWrite(owner.api, ...write))[0] ?? 500) < 300, `${write[0]} ${write[1]}`);
});
