import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { verifyJournal } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { fileRehearsal, rehearsalFile } from '../../../test/harness/filed-candidature.ts';
import { attachFile } from '../../../test/harness/piece-steps.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';

const pieces = `${rehearsalFile}/dossier/pieces`;

async function applyOn(world: World, day: string, uploadPause = async (): Promise<void> => {}) {
  world.at(`${day}T10:00:00Z`);
  const [mail] = await runTask(world, 'retention.messages');
  const [files] = await runTask(world, 'retention.files', { uploadPause });
  return { messages: mail?.messages ?? 0, files: files?.files ?? 0 };
}

async function attach(team: Visitor, name: string, content: string): Promise<void> {
  const page = await attachFile(team, pieces, 'deliberation', new File([`%PDF-${content}`], name));
  assert.equal(page.status, 200, page.text);
}

async function withdraw(team: Visitor, name: string): Promise<void> {
  assert.equal((await team.submit(await team.get(pieces), `Retirer, ${name}`)).status, 200);
}

async function isStored(world: World, content: string): Promise<boolean> {
  const bytes = await world.ctx.files.get(sha256(`%PDF-${content}`));
  await bytes?.cancel();
  return bytes !== null;
}

async function events(world: World): Promise<string[]> {
  const { rows } = await sql<{ event: string }>`
    select event from journal.entry where author_id = 'retention' order by seq`.execute(world.parts.database);
  return rows.map((row) => row.event);
}

onPeople(
  'mail is erased after the period that the administrator set and the privacy page shows',
  async (world) => {
    await world.visitor().post('/connexion', { email: 'expert@exemple.invalid' });
    await runTask(world, 'outbox.mail', { mailer: { send: async () => {} } });
    assert.match((await world.visitor().get('/confidentialite')).text, /après 365 jours.*Supprimés 90 jours/);
    const administrator = await world.enter('mandate/administrator');
    const form = await administrator.get('/donnees-personnelles/conservation');
    assert.equal(
      (await administrator.submit(form, 'Enregistrer', { 'Courriels, en jours': '3' })).status,
      422,
    );
    await administrator.submit(form, 'Enregistrer', {
      'Courriels, en jours': '30',
      'Fichiers retirés, en jours': '',
    });
    assert.match(
      (await world.visitor().get('/en/confidentialite')).text,
      /after 30 days.*Withdrawn files\. Kept indefinitely/,
    );
    assert.equal((await applyOn(world, '2026-12-22')).messages, 0);
    assert.equal((await applyOn(world, '2026-12-23')).messages, 1);
    assert.equal((await applyOn(world, '2026-12-24')).messages, 0);
    const { rows } = await sql`select recipient, subject, state, sent_at from people.outbox_message`.execute(
      world.parts.database,
    );
    assert.deepEqual(rows, [
      { recipient: '', subject: '', state: 'sent', sent_at: new Date('2026-11-23T09:00:00Z') },
    ]);
    assert.deepEqual(await events(world), ['mail.erased']);
  },
);

onPeople('on an upgraded instance the periods run from the upgrade', async (world) => {
  await world.visitor().post('/connexion', { email: 'expert@exemple.invalid' });
  await sql`insert into people.retention values (true, 365, 90, '2030-01-01T00:00Z')`.execute(
    world.parts.database,
  );
  assert.equal((await applyOn(world, '2030-12-31')).messages, 0);
  assert.equal((await applyOn(world, '2031-01-01')).messages, 1);
});

story(
  'a withdrawn file is deleted after its period, unless a filing or another document uses it',
  async (world) => {
    const team = await world.enter('mandate/territory-editor');
    await attach(team, 'erreur.pdf', 'mistake');
    await attach(team, 'copie.pdf', 'shared');
    await attach(team, 'original.pdf', 'shared');
    await attach(team, 'depose.pdf', 'filed');
    await withdraw(team, 'erreur.pdf');
    await withdraw(team, 'copie.pdf');
    await fileRehearsal(world);
    await sql`insert into evidence.piece_withdrawal (piece_id, withdrawn_at, withdrawn_by)
    select id, added_at, added_by from evidence.piece where filename = 'depose.pdf'`.execute(
      world.parts.database,
    );
    assert.equal((await applyOn(world, '2027-02-20')).files, 0);
    assert.equal((await applyOn(world, '2027-02-21')).files, 1);
    assert.equal((await applyOn(world, '2027-02-22')).files, 0);
    const stored = await Promise.all(
      ['mistake', 'shared', 'filed'].map((content) => isStored(world, content)),
    );
    assert.deepEqual(stored, [false, true, true]);
    assert.deepEqual(await events(world), ['piece.deleted']);
    assert.equal((await verifyJournal(world.ctx)).intact, true);
  },
);

story('a file that is uploaded again while it is being deleted is put back', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  await attach(team, 'retour.pdf', 'again');
  await withdraw(team, 'retour.pdf');
  // The upload found its bytes stored, just before the deletion, and writes its row just after.
  const finishUpload = async (): Promise<void> => {
    assert.equal(await isStored(world, 'again'), false);
    await sql`insert into evidence.piece select gen_random_uuid(), subject, slot, filename, media_type, bytes, sha256, added_at, added_by
      from evidence.piece where filename = 'retour.pdf'`.execute(world.parts.database);
  };
  assert.equal((await applyOn(world, '2027-03-01', finishUpload)).files, 0);
  assert.equal(await isStored(world, 'again'), true);
});
