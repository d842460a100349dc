import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { sql } from 'kysely';
import { verifyRecords } from '#journal/verification.queries.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { privacyWords, retentionWords } from '#people/privacy/messages.ts';
import { declarationFaults } from '../../test/harness/catalogue.ts';
import { mergeProfiles } from '../../test/harness/merge-steps.ts';
import { runTask } from '../../test/harness/scheduler.ts';
import { lastEntry, storedRows } from '../../test/harness/stored.ts';
import { tablesWith } from '../../test/harness/tables-with.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, story, type World, worldOn } from '../../test/harness/world.ts';

/* A table that no code of the program knows. Its declaration is all that it gets. */

const about = { fr: 'Intervenants', en: 'Speakers' };
const speakersData: DataDeclaration = {
  purpose: 'events',
  tables: {
    'events.speaker': {
      personal: 'name iban',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      address: { email: 'email', name: 'name' },
      addressFrom: 'appointed',
      expires: { from: 'spoke_on', days: 365, erase: 'delete', about },
      merge: { actor_id: 'survivor' },
      download: { file: 'intervenants.csv', about, columns: 'name actor_id', territory: 'territory_id' },
    },
  },
};

/** Answers the same program with one more declaration. */
async function addSpeakers(world: World): Promise<World> {
  const { database } = world.parts;
  await sql`create table events.speaker (
    id uuid primary key, territory_id uuid references people.organisation, actor_id uuid references register.actor,
    name text, email text, iban text, spoke_on date)`.execute(database);
  await sql`insert into events.speaker
    select gen_random_uuid(), (select id from people.organisation where slug = 'digital-grenoble'),
      (select id from register.actor where slug = 'minalogic'), *
    from (values ('Zoé Quenardel', 'Zoe@exemple.invalid', 'FR00ZOE', date '2026-11-01'),
      ('Noé Varlet', 'noe@exemple.invalid', 'FR00NOE', date '2026-06-01'),
      ('Léa Maurel', 'lea@exemple.invalid', 'FR00LEA', date '2026-11-01')) as given`.execute(database);
  return worldOn(world.source, { example: true, data: [...world.ctx.data, speakersData] });
}

async function speakerFaults(world: World): Promise<string[]> {
  return (await declarationFaults(world)).filter((fault) => fault.startsWith('events.speaker'));
}

onPeople(
  'a new table fails the check; once declared, its person is found, exported, erased and expired',
  async (before) => {
    const world = await addSpeakers(before);
    assert.deepEqual(await speakerFaults(before), ['events.speaker is not declared']);
    assert.deepEqual(await speakerFaults(world), []);

    const search = '/donnees-personnelles?q=zoe@exemple.invalid';
    (await (await before.enter('mandate/administrator')).get(search)).shows(privacyWords.nobody);
    const administrator = await world.enter('mandate/administrator');
    const named = filled(privacyWords.namedWithoutAccount, 'Zoé Quenardel');
    const path = (await administrator.get(search)).link(named);
    const byName = await administrator.get('/donnees-personnelles?q=zoé+quenardel');
    assert.equal(byName.link(named), path);
    byName.shows(about, filled(retentionWords.daysKept, 365));

    const copy = await administrator.raw(`${path}/export`, { method: 'POST', body: new URLSearchParams() });
    assert.partialDeepStrictEqual((await copy.json()).records, [
      { table: 'events.speaker', count: 1, rows: [{ name: 'Zoé Quenardel', iban: 'FR00ZOE' }] },
    ]);

    (await administrator.post(`${path}/effacement`, { confirm: 'yes' })).shows(privacyWords.done);
    assert.deepEqual(await tablesWith(world, 'Quenardel', 'Zoe@', 'FR00ZOE'), []);

    const leftOn = async (day: string): Promise<unknown[]> => {
      world.at(`${day}T12:00:00Z`);
      await runTask(world, 'retention.events.speaker');
      return (await storedRows(world, 'events.speaker')).map((row) => row['iban']).sort();
    };
    assert.deepEqual(await leftOn('2027-05-31'), ['FR00LEA', 'FR00NOE']);
    assert.deepEqual(await leftOn('2027-06-02'), ['FR00LEA']);
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'records.expired', data: { count: 1 } });
    assert.deepEqual((await verifyRecords(world.ctx)).faults, []);
  },
);

story(
  'a declared table is in its territory’s download, under the company that a merge kept',
  async (before) => {
    const world = await addSpeakers(before);
    const speakers = async (lead: Visitor): Promise<string | undefined> => {
      const response = await lead.raw('/territoire/donnees', { method: 'POST', body: new URLSearchParams() });
      const file = unzipSync(new Uint8Array(await response.arrayBuffer()))['intervenants.csv'];
      return file && strFromU8(file);
    };
    const lead = await world.enter('mandate/territory-lead');
    await mergeProfiles(lead, ['minalogic', 'minatec'], 'Minatec');
    assert.match((await speakers(lead)) ?? '', /name,actor,actor_name.*Noé Varlet,minatec,Minatec/s);
    assert.equal(await speakers(await territoryLead(world, 'Armor', 'lead@armor.invalid')), undefined);
  },
);
