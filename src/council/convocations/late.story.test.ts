import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { convenedSitting, seatAssembly } from '../../../test/harness/own-council.ts';
import { newCouncil } from '../../../test/harness/real-assembly.ts';
import { convenedWithTwoItems } from '../../../test/harness/seven-members.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { correctionRefusals, correctionWords } from '../members/correction.messages.ts';
import { lateWords } from './late.messages.ts';

story('a member who joins late is convened, and the one who left is not expected', async (world) => {
  let { secretary, base } = await convenedWithTwoItems(world);
  const db = world.parts.database;
  const linkOf = async (recipient: string) => {
    const { rows } = await sql<{ body: string }>`
      select body from people.outbox_message where recipient like ${recipient}`.execute(db);
    const link = rows.map((row) => row.body.match(/\/convocations\/\S+/)?.[0]).find(Boolean);
    assert.ok(link, recipient);
    return link;
  };
  const statusOf = async (link: string) => (await world.visitor().get(link)).status;
  const followUp = () => secretary.get(`${base}/convocation`);
  const warning = lateWords.title.fr(1);
  const former = await linkOf('council-seat-7@%');
  assert.equal(await statusOf(former), 200);
  assert.ok(!(await followUp()).text.includes(warning));

  const proxies = await secretary.get(`${base}/pouvoirs`);
  await secretary.submit(proxies, 'Enregistrer ce pouvoir', {
    'Membre qui donne': '7',
    'Membre qui reçoit le pouvoir': '2',
    'Pouvoir daté du': '2026-11-20',
  });
  const form = (await secretary.get('/conseil/membres/7/remplacement')).form('Remplacer');
  const groups = await sql<{ id: string }>`select group_id as id from council.seat where number = 7`.execute(
    db,
  );
  await secretary.post(form.action, {
    ...form.fields,
    cause: 'resigned',
    group: groups.rows[0]?.id ?? '',
  });
  assert.equal(await statusOf(former), 404);
  const lapsed = await sql`select 1 from council.proxy where state = 'lapsed'`.execute(db);
  assert.equal(lapsed.rows.length, 1);
  for (const path of ['/mon-espace', `${base}/convocation`, `${base}/secretariat`])
    assert.ok((await secretary.get(path)).text.includes(warning), path);

  world.at('2026-11-24T08:00:00Z');
  secretary = await world.enter('mandate/council-secretariat');
  const sent = await secretary.submit(await followUp(), lateWords.send.fr);
  assert.ok(!sent.text.includes(warning));
  assert.ok(sent.text.includes(lateWords.left.fr));
  assert.match(sent.text, /24 novembre 2026.*Jours francs\s:\s4/);
});

onPeople('the clerk corrects an address and sends again, but cannot take over an account', async (world) => {
  const secretary = await newCouncil(world, 'Tregor');
  await seatAssembly(secretary, 'Tregor', ['typo@exemple.invalid', 'two@exemple.invalid', ''], 'community');
  const base = await convenedSitting(secretary, 'Soutien');
  const db = world.parts.database;
  const linkOf = async (recipient: string) => {
    const { rows } = await sql<{ body: string }>`
      select body from people.outbox_message where recipient like ${recipient}`.execute(db);
    const link = rows.map((row) => row.body.match(/\/convocations\/\S+/)?.[0]).find(Boolean);
    assert.ok(link, recipient);
    return link;
  };
  const statusOf = async (link: string) => (await world.visitor().get(link)).status;
  const followUp = () => secretary.get(`${base}/convocation`);
  const correct = async (fields: Record<string, string>) =>
    secretary.submit(await secretary.get('/conseil/membres/1/correction'), correctionWords.save.fr, fields);
  const address = correctionWords.email.fr;
  const mistyped = await linkOf('typo@exemple.invalid');
  assert.equal(await statusOf(mistyped), 200);

  const taken = await sql<{ email: string }>`
    select email from people.person where email like 'two@%'`.execute(db);
  const refused = await correct({ [address]: taken.rows[0]?.email ?? '' });
  assert.ok(refused.text.includes(correctionRefusals.ADDRESS_TAKEN.fr));
  await correct({ [correctionWords.name.fr]: 'Ana Fictive', [address]: 'ana@exemple.invalid' });
  assert.equal(await statusOf(mistyped), 404);
  world.at('2026-11-23T09:30:00Z');
  assert.match((await followUp()).text, /Ana Fictive \(adresse corrigée\)/);
  const again = await secretary.submit(await followUp(), lateWords.send.fr);
  assert.equal(again.root.querySelectorAll('#siege-1').length, 1);
  assert.equal(await statusOf(await linkOf('ana@exemple.invalid')), 200);

  await sql`
    insert into people.session (token_hash, person_id, created_at, expires_at)
    select 'used', id, now(), now() from people.person where email = 'ana@exemple.invalid'`.execute(db);
  const used = await correct({ [address]: 'clerk@exemple.invalid' });
  assert.ok(used.text.includes(correctionRefusals.ACCOUNT_USED.fr));
  await sql`delete from people.session where token_hash = 'used'`.execute(db);
  await sql`
    insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
    select gen_random_uuid(), person_id, organisation_id, 'council_secretariat', starts_on, granted_by
    from people.mandate where role = 'council_member'
      and person_id = (select id from people.person where email = 'ana@exemple.invalid')`.execute(db);
  const shared = await correct({ [address]: 'clerk@exemple.invalid' });
  assert.equal(shared.status, 422);
  assert.match(shared.text, /ne peut pas modifier ce compte/);
  const stolen = await sql`select 1 from people.person where email = 'clerk@exemple.invalid'`.execute(db);
  assert.equal(stolen.rows.length, 0);
});
