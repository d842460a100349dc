import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { declaredLinks, declaredReferences } from '#kit/context/declared-tables.ts';
import { writingWords } from '#label/candidature/dossier/writing/messages.ts';
import { eraseExpiredMail } from '#people/privacy/retention.actions.ts';
import { askLink, newestLink } from '../harness/claim-steps.ts';
import { eraseAt } from '../harness/community-steps.ts';
import { outsideWriter } from '../harness/dossier-writers.ts';
import { inviteLetter, rehearsal, signLetter } from '../harness/letter-steps.ts';
import { tablesWith } from '../harness/tables-with.ts';
import { onEmpty, story, type World } from '../harness/world.ts';

/* After an erasure, every table is searched for the name and the address, and every link in the person's mail is tried. */

const email = 'signataire-1@exemple.invalid';
const name = 'Zoé Quenardel (fictive)';

async function rowsOf(world: World, query: string) {
  type Row = Record<'id' | 'name' | 'email' | 'body', string>;
  return (await sql.raw<Row>(query).execute(world.parts.database)).rows;
}

async function lend(world: World, reader: string, readerEmail: string): Promise<string> {
  const lead = await world.enter('mandate/territory-lead');
  const page = await lead.get(`${rehearsal}/dossier/equipe`);
  const lent = await lead.submit(page, 'Envoyer un lien en lecture seule', {
    Destinataire: reader,
    'Adresse électronique': readerEmail,
  });
  return lent.root.querySelector('.notice a')?.getAttribute('href') ?? assert.fail(lent.text);
}

async function erase(world: World, address: string): Promise<void> {
  const administrator = await world.enter('mandate/administrator');
  const found = await administrator.get(`/donnees-personnelles?q=${address}`);
  const path = found.root.querySelector('tbody a')?.getAttribute('href');
  const done = await eraseAt(administrator, path);
  assert.match(done.text, /L’effacement est effectué/);
}

async function linksMailedTo(world: World, address: string): Promise<string[]> {
  const mail = await rowsOf(world, `select body from people.outbox_message where recipient = '${address}'`);
  return mail.flatMap(({ body }) => /https?:\/\/[^/]+(\/\S*\/[\w-]{43})\b/.exec(body)?.[1] ?? []);
}

/** A closed link answers as one that never existed. */
async function openLinks(world: World, links: readonly string[]): Promise<string[]> {
  const open: string[] = [];
  for (const link of links) {
    const known = await world.visitor().get(link);
    const unknown = await world.visitor().get(link.replace(/[\w-]{43}/, 'x'.repeat(43)));
    if (known.status !== unknown.status || known.text !== unknown.text) open.push(link);
  }
  return open;
}

async function assertIntact(world: World): Promise<void> {
  const verdict = await (await world.visitor().raw('/journal/verification?format=json')).json();
  assert.deepEqual([verdict.intact, verdict.records.faults], [true, []]);
}

onEmpty('every table that holds the hash of a link is emptied or closed by an erasure', async (world) => {
  const tables = await rowsOf(
    world,
    `select table_schema || '.' || table_name as name from information_schema.columns
     where column_name ~ 'token|link_hash' and table_schema not in ('pg_catalog', 'information_schema') order by 1`,
  );
  const closed = declaredLinks(world.ctx.data).filter(
    (one) => one.revoke === 'close' || (one.revoke === 'expire' && one.address),
  );
  const references = declaredReferences(world.ctx.data);
  const handled = [...closed, ...references.filter((one) => one.erase === 'delete')].map((one) => one.table);
  assert.deepEqual(
    tables.map((one) => one.name).filter((table) => !handled.includes(table)),
    // The list of closed links itself, and a link that is printed, never sent.
    ['people.closed_link', 'site.set_up_link'],
  );
});

story('an erasure closes every link sent to the address and leaves the name in no table', async (world) => {
  const { link: letter, team } = await inviteLetter(world);
  await signLetter(world.visitor(), letter, { 'Votre nom': name });
  await lend(world, name, email);
  const another = await lend(world, 'Autre lectrice (fictive)', 'autre@exemple.invalid');
  await askLink(world.visitor(), 'cea-grenoble', email);
  const claim = await newestLink(world.visitor(), 'cea-grenoble');
  await team.submit(await team.get('/mon-compte'), 'Enregistrer', { 'Adresse électronique': email });
  const mailed = await linksMailedTo(world, email);
  assert.equal(mailed.length, 5, 'the signatory’s copy has its own link');
  assert.ok((await openLinks(world, mailed)).length >= 3, 'the change of address also asks to sign in');

  await erase(world, email);
  assert.deepEqual(await openLinks(world, [...mailed, `${claim}/logo`, `${claim}/faits`, another]), [
    another,
  ]);
  for (const text of [email, 'Quenardel']) assert.deepEqual(await tablesWith(world, text), []);
  assert.deepEqual(await tablesWith(world, 'Autre lectrice'), ['label.reading_recipient']);
  const lead = await world.enter('mandate/territory-lead');
  assert.equal((await lead.get(`${rehearsal}/dossier/equipe`)).text.match(/, désactivé/g)?.length, 1);
  await assertIntact(world);
});

story('no table keeps the name or the address of anybody in the example who can be erased', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const people = await rowsOf(
    world,
    `select id, name, email from people.person where email is not null and id not in (
       select person_id from council.seat union select person_id from people.mandate where role = 'administrator')`,
  );
  assert.ok(people.length > 10);
  for (const { id } of people) {
    const done = await eraseAt(administrator, `/donnees-personnelles/${id}`);
    assert.match(done.text, /L’effacement est effectué/);
  }
  const unnamed = await rowsOf(world, 'select id from people.person where name is null');
  const names = people
    .filter((one) => one.name && unnamed.some(({ id }) => id === one.id))
    .map((one) => one.name);
  assert.deepEqual(await tablesWith(world, ...people.map((one) => one.email), ...names), []);
  await assertIntact(world);
});

story('what an earlier release left of an erased person goes with the upgrade', async (world) => {
  const { link: letter } = await inviteLetter(world);
  const reading = await lend(world, name, email);
  world.at('2026-11-23T11:00:00Z');
  const another = await lend(world, 'Autre lectrice (fictive)', 'autre@exemple.invalid');
  await askLink(world.visitor(), 'cea-grenoble', email);
  const claim = await newestLink(world.visitor(), 'cea-grenoble');
  const migration = await readFile(
    new URL('../../migrations/0310-closed-links.sql', import.meta.url),
    'utf8',
  );
  await record(world.ctx, { event: 'person.erased', subject: 'people/address/earlier' }, async (tx) => {
    const asReleased = `
      update label.reading_link set reader = (select reader from label.reading_recipient where link_id = id);
      drop table label.reading_recipient, people.closed_link;
      update people.outbox_message set recipient = '', subject = '', body = '', erased_at = created_at where recipient = '${email}';
      update label.letter_invitation set recipient_email = null where recipient_email = '${email}';
      delete from register.claim_contact where email = '${email}';`;
    for (const statement of `${asReleased}\n${migration}`.split(/;\n/).filter((one) => one.trim()))
      await sql.raw(statement).execute(tx);
    return ok(null);
  });
  assert.deepEqual(await openLinks(world, [letter, reading, claim, another]), [another]);
  await eraseExpiredMail(world.ctx);
  assert.deepEqual(await tablesWith(world, 'Quenardel'), []);
  assert.deepEqual(await tablesWith(world, 'Autre lectrice'), ['label.reading_link']);
  await assertIntact(world);
});

story('an erased writer owns no question, and their comment stays without their name', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const writer = await outsideWriter(world, lead, rehearsal, email);
  const page = await writer.get(`${rehearsal}/dossier/questions/projet/commentaires`);
  const [person] = await rowsOf(world, `select id from people.person where email = '${email}'`);
  await writer.send(page.form(writingWords.assign), { owner: person?.id ?? '' });
  await writer.send(page.form(writingWords.add), { said: 'À relire.' });
  const owned = `select from label.question_owner where person_id = '${person?.id}'`;
  assert.equal((await rowsOf(world, owned)).length, 1);
  await erase(world, email);
  assert.deepEqual([await rowsOf(world, owned), await tablesWith(world, 'Quenardel')], [[], []]);
  (await lead.get(page.path)).shows('À relire.').shows(writingWords.erased);
});
