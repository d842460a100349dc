import assert from 'node:assert/strict';
import { outsideWriter } from '../../../../test/harness/dossier-writers.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { writingWords as w, writingRefusals } from '../dossier/writing/messages.ts';
import { readFiling } from '../filing/queries.ts';
import { versionWords } from './messages.ts';

const slug = 'digital-grenoble-repetition';
const file = `/candidatures/${slug}`;
const question = `${file}/dossier/questions/entrepreneurs`;
const comments = `${question}/commentaires`;
const email = 'wanda@example.org';

async function homeLinks(who: Visitor): Promise<unknown[]> {
  const home = await who.get('/mon-espace');
  return home.root.querySelectorAll(`main a[href^="${question}"]`).map((one) => one.getAttribute('href'));
}

async function toFile(world: World): Promise<unknown> {
  const candidature = await findCandidature(world.ctx, slug);
  assert.ok(candidature);
  return readFiling(world.ctx, candidature);
}

story('an owner finds their questions and new comments, and neither changes what is filed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const writer = await outsideWriter(world, lead, file, email);
  const before = await toFile(world);
  const owner = String((await storedRow(world, 'people.person', { email }))['id']);
  const owners = (await lead.get(`${file}/dossier/responsables`)).form(w.assign);
  assert.deepEqual((await lead.send(owners, { owner })).refusals(writingRefusals), {
    questions: 'QUESTION_REQUIRED',
  });
  await lead.send(owners, { owner, questions: ['entrepreneurs', 'projet'] });
  assert.equal((await storedRows(world, 'label.question_owner', { person_id: owner })).length, 2);
  assert.deepEqual(await homeLinks(writer), [question]);

  const form = (await lead.get(comments)).form(w.add);
  assert.deepEqual((await lead.send(form)).refusals(writingRefusals), { said: 'COMMENT_REQUIRED' });
  await lead.send(form, { said: 'Un <b>chiffre</b> ?' });
  const page = await lead.send(form, { said: 'Un <b>chiffre</b> ?' });
  page.shows('Un <b>chiffre</b> ?');
  assert.deepEqual(
    [await homeLinks(writer), await homeLinks(lead)],
    [[question, `${question}#commentaires`], []],
  );
  assert.ok(
    (await writer.get(`${file}/dossier/lecture`)).root.querySelector(`a[href="${question}#commentaires"]`),
  );
  assert.deepEqual(await toFile(world), before);
  assert.equal((await (await world.enter('mandate/programme-office')).raw(comments)).status, 404);

  await lead.send(page.form(w.corrected), { said: 'Une source ?' });
  const comment = String((await storedRow(world, 'label.question_comment', { said: 'Une source ?' }))['id']);
  for (const act of ['corrected', 'removed'])
    assert.equal((await writer.post(comments, { act, comment, said: 'Non' })).status, 403);
  const resolved = await writer.send((await writer.get(comments)).form(w.resolved));
  assert.deepEqual(await homeLinks(writer), [question]);
  await writer.send(resolved.form(w.reopened));
  await writer.send(resolved.form(w.assign), { owner: 'none' });
  assert.deepEqual(await homeLinks(writer), []);
  await writer.send(resolved.form(w.add), { said: 'Insee.' });
  assert.deepEqual(await homeLinks(lead), [`${question}#commentaires`]);
  await lead.send(page.form(w.removed));
  assert.deepEqual(await storedRows(world, 'label.question_comment', { id: comment }), []);
});

story('an earlier version is read and restored, but not over a colleague’s newer text', async (world) => {
  const [lead, editor] = [
    await world.enter('mandate/territory-lead'),
    await world.enter('mandate/territory-editor'),
  ];
  const save = async (who: Visitor, text: string): Promise<unknown> =>
    who.send((await who.get(question)).form(dossierWords.save), { text });
  const table = '| Douze | fondateurs |\n| Trois | fondatrices |';
  await save(lead, 'Douze');
  await save(lead, table);
  await save(editor, 'Treize fondateurs.');
  const rows = (await lead.get(`${question}/versions`)).root.querySelectorAll('main tbody tr');
  const version = await lead.get(rows[1]?.querySelector('a')?.getAttribute('href') ?? '');
  assert.equal(version.root.querySelector('main td')?.text, 'Douze');
  await save(editor, 'Quinze fondateurs.');
  const refused = await lead.send(version.form(versionWords.restore));
  refused.shows(versionWords.STALE).shows('Quinze');
  await lead.send(refused.form(versionWords.restore));
  assert.equal((await storedRow(world, 'label.answer', { text: table }))['syntax'], 2);
  await storedRow(world, 'label.answer_revision', { text: 'Quinze fondateurs.' });
  assert.equal((await lead.raw(`${question}/versions/99999999999`)).status, 404);
});
