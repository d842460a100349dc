import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { isStored } from '#kit/files/file-store.ts';
import { eraseAddress } from '../../../../../test/harness/community-steps.ts';
import { addLabelled } from '../../../../../test/harness/life-steps.ts';
import { pictureFile } from '../../../../../test/harness/rich-answer-steps.ts';
import { storedRow } from '../../../../../test/harness/stored.ts';
import { startExternal } from '../../../../../test/harness/support-steps.ts';
import { story } from '../../../../../test/harness/world.ts';
import { readPlan } from '../queries.ts';
import { teamRefusals, teamWords as w } from './messages.ts';

story(
  'a draft for an outside call has its posts and place, and a portrait leaves at an erasure',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const base = await startExternal(lead);
    const { id } = await storedRow(world, 'label.candidature', { slug: base.replace('/candidatures/', '') });
    const plan = () => readPlan(world.ctx, String(id));
    const person = await storedRow(world, 'people.person', { id: exampleId('person/territory-editor') });
    const empty = await lead.get(`${base}/dossier/plan/equipe`);
    const form = async () => (await lead.follow(empty, w.addPost)).form(w.save);
    await lead.send(await form(), { title: 'International', status: 'vacant', since: '2028' });
    const director = { title: 'Direction', status: 'filled', leads: true, files: await pictureFile() };
    assert.deepEqual((await lead.send(await form(), director)).refusals(teamRefusals), {
      name: 'PORTRAIT_WITHOUT_NAME',
      agreed: 'AGREEMENT_REQUIRED',
    });
    const listed = await lead.send(await form(), { ...director, name: String(person['name']), agreed: true });
    const place = {
      name: 'Halle des Cimes',
      area: '2 500',
      opening: '2028-06',
      files: await pictureFile('#993366'),
    };
    assert.deepEqual((await lead.send(listed.form(w.savePlace), place)).refusals(), { alt: 'REQUIRED' });
    const page = await lead.send(listed.form(w.savePlace), { ...place, alt: 'Une halle en briques' });
    const { posts, place: stored } = await plan();
    assert.partialDeepStrictEqual(stored, { squareMetres: 2500, picture: { alt: 'Une halle en briques' } });
    assert.partialDeepStrictEqual(posts, [{ name: person['name'] }, { isFilled: false, since: '2028' }]);
    (await lead.get(`${base}/suivi`)).shows('Halle des Cimes', String(person['name']));

    const pictures = page.root.querySelectorAll('main img').map((one) => String(one.getAttribute('src')));
    const office = await world.enter('mandate/programme-office');
    assert.equal(pictures.length, 2);
    for (const path of [...pictures, page.path]) {
      assert.equal((await lead.raw(path)).status, 200);
      assert.equal((await office.raw(path)).status, 404);
    }

    const edit = async (postId: string) => lead.get(`${page.path}/${postId}`);
    await lead.send((await edit(posts[0].id)).form(w.save), { line: 'Douze ans dans l’industrie' });
    assert.deepEqual((await plan()).posts[0].portrait, posts[0].portrait);
    await lead.send((await edit(posts[1].id)).form(w.removePost));
    await eraseAddress(world, String(person['email']));
    assert.deepEqual((await plan()).posts, [
      { ...posts[0], line: 'Douze ans dans l’industrie', name: null, portrait: null },
    ]);
    assert.equal(await isStored(world.ctx.files, posts[0].portrait.sha256), false);
    assert.equal(await isStored(world.ctx.files, stored.picture.sha256), true);
  },
);

story('during the label, the office edits the team, and another territory does not', async (world) => {
  await addLabelled(world, 'essai');
  const path = '/candidatures/essai/dossier/plan/equipe';
  const office = await world.enter('mandate/programme-office');
  await office.send((await office.get(path)).form(w.savePlace), { name: 'La Criée', provider: 'Le port' });
  (await world.visitor().get('/candidatures/essai/suivi')).shows('La Criée', 'Le port');
  const neighbour = await world.enter('mandate/territory-lead');
  assert.equal((await neighbour.get(path)).status, 404);
  assert.equal((await neighbour.get(`${path}/nouveau`)).status, 404);
  const form = (await office.get(path)).form(w.savePlace);
  const elsewhere = await office.post(path, { ...form.fields, building: 'totem-grenoble' });
  assert.equal(elsewhere.status, 422);
});
