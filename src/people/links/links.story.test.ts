import assert from 'node:assert/strict';
import { dataDeclarations } from '#app/data.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { Tx } from '#kit/db/database.ts';
import { letterLinkKind } from '#label/candidature/letters/link-kind.rules.ts';
import { surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { setUpLinkKind } from '#site/settings/link-kind.rules.ts';
import { addItem, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { readLink } from './queries.ts';
import { hashColumn } from './rules.ts';
import { revokeLinksOf, useLink } from './writes.ts';

const kinds = declaredLinks(dataDeclarations);
const now = '2026-11-23T09:00:00Z';
const end = '2026-11-23T10:00:00Z';

/**
 * Each kind's rows as the releases wrote them, without today's code: never adapt these to a change in the program. `ended` is
 * the status from the link's end, `revoked` once its recipient's links are revoked. Words in capitals are replaced by `store`.
 */
const released = {
  signIn: {
    path: '/connexion',
    ended: 410,
    revoked: 410,
    sql: `insert into people.sign_in_link (token_hash, person_id, return_path, created_at, expires_at)
      values (HASH, PERSON, '/mon-compte', NOW, END)`,
  },
  // The page stays, without its button.
  emailChange: {
    path: '/mon-compte/adresse',
    ended: 200,
    revoked: 200,
    sql: `insert into people.email_change (token_hash, person_id, email, message_id, created_at, expires_at)
      values (HASH, PERSON, 'autre-' || EMAIL, MESSAGE, NOW, END)`,
  },
  unsubscribe: {
    path: '/desabonnement',
    ended: 200,
    revoked: 200,
    sql: `insert into people.unsubscribe_link (token_hash, mailbox_hash, message_id)
      values (HASH, encode(sha256(convert_to(EMAIL, 'utf8')), 'hex'), MESSAGE)`,
  },
  claim: {
    path: '/acteurs/soitec/correction',
    ended: 410,
    revoked: 404,
    sql: `insert into register.claim (id, actor_id, proof, lang, at, token_hash, expires_at)
        select ID, id, 'none', 'fr', NOW, HASH, END from register.actor where slug = 'soitec';
      insert into register.claim_contact (claim_id, email, at) values (ID, EMAIL, NOW)`,
  },
  survey: {
    path: '/territoire/questionnaire',
    ended: 200,
    revoked: 404,
    sql: `insert into register.campaign (id, territory_id, year, title, message, closes_on, questions)
        select ID, territory_id, 2030, 'Enquête', '', '2030-12-31', '[]' from register.actor where slug = 'soitec'
        on conflict do nothing;
      insert into register.contact (id, actor_id, email, main) select ID, id, EMAIL, false from register.actor where slug = 'soitec';
      insert into register.survey_invitation (id, campaign_id, actor_id, contact_id, sent_at)
        select ID, campaign.id, actor.id, ID, NOW from register.campaign, register.actor where year = 2030 and slug = 'soitec';
      insert into register.survey_link (token_hash, invitation_id, contact_id) values (HASH, ID, ID)`,
  },
  convocation: {
    path: '/convocations',
    ended: 200,
    revoked: 404,
    sql: `insert into council.convocation_sending (id, convocation_id, seat_id, person_id, channel, message_id, link_hash, at)
      select ID, convocation_id, seat_id, person_id, 'email', MESSAGE, HASH, at + interval '1 second'
      from council.convocation_sending where person_id = PERSON and at = NOW`,
  },
  registration: {
    path: '/agenda/inscription',
    ended: 200,
    revoked: 404,
    sql: `insert into events.event (id, territory_id, slug, state, title, description, starts_at, venue, place, takes_registrations, revision, updated_at)
        select ID, territory_id, HASH, 'published', 'Apéro', '', '2026-12-10T17:00Z', 'elsewhere', 'Gare', true, 0, NOW
        from register.actor where slug = 'soitec';
      insert into events.registration (id, event_id, rank, state, seat, attended, name, email, lang, created_at)
        values (ID, ID, 1, 'registered', 1, false, 'Zoé (fictive)', EMAIL, 'fr', NOW);
      insert into events.link (token_hash, registration_id) values (HASH, ID)`,
  },
  signUp: {
    path: '/inscriptions',
    ended: 404,
    revoked: 404,
    sql: `insert into intake.sign_up (id, token_hash, call, email, name, organisation, needs_approval, expires_at)
      values (ID, HASH, CALL, EMAIL, 'Zoé (fictive)', 'Ondine (fictive)', false, END)`,
  },
  juror: {
    path: '/evaluation',
    ended: 404,
    revoked: 404,
    sql: `insert into jury.panel (id, subject, grid, at)
        values (ID, CALL, '{"criteria": [], "scale": {"min": 0, "max": 5, "step": 1}}', NOW) on conflict do nothing;
      insert into jury.juror (id, panel_id, email, at) select ID, id, EMAIL, NOW from jury.panel where subject = CALL;
      insert into jury.link (token_hash, juror_id, expires_at) values (HASH, ID, END)`,
  },
  letter: {
    path: '/lettres',
    ended: 410,
    revoked: 404,
    sql: `insert into label.letter_invitation (id, candidature_id, structure_name, recipient_email, lang, at, person_id, mandate_id)
        values (ID, CANDIDATURE, 'Ondine (fictive)', EMAIL, 'fr', NOW, PERSON, ID);
      insert into label.letter_link (token_hash, invitation_id, at, expires_at) values (HASH, ID, NOW, END)`,
  },
  reading: {
    path: '/lectures',
    ended: 404,
    revoked: 404,
    sql: `insert into label.reading_link (id, candidature_id, token_hash, at, expires_at, person_id, mandate_id)
        values (ID, CANDIDATURE, HASH, NOW, END, PERSON, ID);
      insert into label.reading_recipient (link_id, message_id, reader) values (ID, MESSAGE, 'Zoé (fictive)')`,
  },
};
type Released = keyof typeof released;
const names = Object.keys(released) as Released[];

interface Member {
  readonly personId: string;
  readonly email: string;
}

const secretOf = (name: string, { personId }: Member) => `${name}-${personId}`.padEnd(43, '_').slice(0, 43);

function hashOf(secret: string): string {
  return `encode(sha256('${secret}'::bytea), 'hex')`;
}

async function store(world: World, statements: string, secret: string, member: Member): Promise<void> {
  const values: Record<string, string> = {
    HASH: hashOf(secret),
    ID: `md5('${secret}')::uuid`,
    NOW: `'${now}'::timestamptz`,
    END: `'${end}'::timestamptz`,
    PERSON: `'${member.personId}'::uuid`,
    EMAIL: `'${member.email}'::text`,
    MESSAGE: `(select id from people.outbox_message where recipient = '${member.email}' order by id limit 1)`,
    CALL: `(select 'funding/call/' || id from funding.call order by opens_on desc, slug limit 1)`,
    CANDIDATURE: `(select id from label.candidature where slug = 'digital-grenoble-repetition')`,
  };
  for (const statement of statements.split(';'))
    await sqlOn(
      world,
      statement.replace(/\b[A-Z]{2,}\b/g, (word) => values[word] ?? word),
    );
}

/** A council member, signed in, who holds a link of every kind. */
async function holder(world: World, member: Member) {
  for (const name of names) await store(world, released[name].sql, secretOf(name, member), member);
  const [visitor, secret] = [world.visitor(), secretOf('first', member)];
  await store(world, released.signIn.sql, secret, member);
  assert.equal((await visitor.post(`/connexion/${secret}`, {})).path, '/mon-compte');
  assert.equal((await world.visitor().post(`/connexion/${secret}`, {})).status, 410, 'it works once');
  return { ...member, visitor };
}

async function convenedMembers(world: World): Promise<Member[]> {
  const secretary = await world.enter('mandate/council-secretariat');
  const base = await draftSitting(secretary, { day: '2026-12-10' });
  await addItem(secretary, base, 'Soutien');
  await convene(secretary, base);
  return sqlOn<Member>(
    world,
    `select person.id as "personId", email from council.convocation_sending join people.person on person.id = person_id
     where at = $1 and channel = 'email' order by email limit 2`,
    [now],
  );
}

async function statuses(visitor: Visitor, secret: (name: Released) => string) {
  const found: Record<string, number> = {};
  for (const name of names)
    found[name] = (await visitor.get(`${released[name].path}/${secret(name)}`)).status;
  return found;
}

const ownStatuses = (one: Member & { visitor: Visitor }) =>
  statuses(one.visitor, (name) => secretOf(name, one));
const expected = (status: (name: Released) => number) =>
  Object.fromEntries(names.map((name) => [name, status(name)]));

async function stateOf(world: World, name: string, member: Member) {
  const kind = kinds.find((one) => one.name === name) ?? assert.fail(name);
  return (await readLink(world.ctx, kind, secretOf(name, member)))?.state;
}

async function write<T>(world: World, work: (tx: Tx) => Promise<T>): Promise<T> {
  const done = await record(world.ctx, [], async (tx) => ok(await work(tx)));
  return done.ok ? done.value : assert.fail('refused');
}

story('links stored as the releases stored them open until their end', async (world) => {
  const [member = assert.fail('nobody was convened')] = await convenedMembers(world);
  const zoe = await holder(world, member);
  for (const unknown of ['x'.repeat(43), 'cut%20short'])
    assert.deepEqual(
      await statuses(zoe.visitor, () => unknown),
      expected(() => 404),
    );
  world.at('2026-11-23T09:59:59.999Z');
  assert.deepEqual(
    await ownStatuses(zoe),
    expected(() => 200),
  );
  assert.equal(await stateOf(world, 'emailChange', zoe), 'open');
  world.at(end);
  assert.deepEqual(
    await ownStatuses(zoe),
    expected((name) => released[name].ended),
  );
  assert.equal(await stateOf(world, 'emailChange', zoe), 'expired');
});

story('one call revokes the links of a person, and nobody else’s', async (world) => {
  const [first, second] = await convenedMembers(world);
  assert.ok(first && second);
  const [zoe, noe] = [await holder(world, first), await holder(world, second)];
  const at = world.ctx.now();

  const address = { email: zoe.email.toUpperCase() };
  assert.equal(
    await write(world, (tx) => revokeLinksOf(tx, address, at, [surveyLinkKind, letterLinkKind])),
    2,
  );
  assert.equal(await stateOf(world, 'juror', zoe), 'open');

  await write(world, (tx) => revokeLinksOf(tx, zoe, at, kinds));
  assert.deepEqual(
    await ownStatuses(zoe),
    expected((name) => released[name].revoked),
  );
  assert.equal(await stateOf(world, 'emailChange', zoe), 'expired');
  assert.equal(await write(world, (tx) => revokeLinksOf(tx, zoe, at, kinds)), 0);
  assert.deepEqual(
    await ownStatuses(noe),
    expected(() => 200),
  );
  assert.equal(await stateOf(world, 'emailChange', noe), 'open');
});

onEmpty('a set-up link stored as the releases stored it opens, and is used once', async (world) => {
  const secret = 's'.repeat(43);
  await sqlOn(
    world,
    `insert into site.set_up_link (token_hash, created_at) values (${hashOf(secret)}, now())`,
  );
  assert.equal((await world.visitor().get(`/installation/${secret}`)).status, 200);
  assert.equal((await world.visitor().get(`/installation/${'x'.repeat(43)}`)).status, 404);
  const use = (given: string) => write(world, (tx) => useLink(tx, setUpLinkKind, given, world.ctx.now()));
  assert.deepEqual([await use('x'.repeat(43)), await use(secret), await use(secret)], [false, true, false]);
  assert.deepEqual((await storedRow(world, 'site.set_up_link'))['used_at'], world.ctx.now());
  assert.equal((await readLink(world.ctx, setUpLinkKind, secret))?.state, 'used');
});

onEmpty('every table that holds the hash of a link has a kind, which fits its columns', async (world) => {
  const rows = await sqlOn<{ name: string }>(
    world,
    `select concat_ws('.', table_schema, table_name, column_name) as name from information_schema.columns
     where column_name ~ 'token|link_hash|^expires_at$' and table_schema !~ '^(pg_|information_schema)'`,
  );
  const columns = rows.map((row) => row.name);
  const notLinks = ['session', 'api_token', 'sign_in_link_use', 'closed_link'];
  assert.deepEqual(
    columns.filter((name) => !name.endsWith('.expires_at')).sort(),
    [
      ...kinds.map((kind) => `${kind.table}.${hashColumn(kind)}`),
      ...notLinks.map((table) => `people.${table}.token_hash`),
    ].sort(),
  );
  for (const { table, lifetime, revoke } of kinds) {
    assert.equal(columns.includes(`${table}.expires_at`), lifetime !== undefined, table);
    assert.ok(lifetime || revoke !== 'expire', table);
  }
  assert.deepEqual(
    kinds.filter(({ account, address }) => !account && !address).map(({ table }) => table),
    ['people.unsubscribe_link', 'site.set_up_link'],
    'say whom the link is sent to, so that it can be revoked',
  );
});
