import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { decisionWords } from '#label/examination/decisions/messages.ts';
import { bringToAdvice, handOn } from '../../../test/harness/decision-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../../../test/harness/other-file.ts';
import { askForLabel } from '../../../test/harness/several-labels.ts';
import { lastEntry } from '../../../test/harness/stored.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { labelNewsWords } from './labels.messages.ts';
import { siteWords } from './messages.ts';

const path = '/actualites/nouvelle/labels/appel-lille';

/** A real application to Lille's call, whose favourable decision waits for its signature. */
async function addDrafted(world: World, slug: string): Promise<void> {
  const id = exampleId(`candidature/${slug}`);
  await addTerritory(world, slug);
  await addCandidature(world, { slug, territory: slug, state: 'advised' });
  await sqlOn(world, `update label.candidature set standing = 'real', edition_id = $2 where id = $1`, [
    id,
    exampleId('edition/lille'),
  ]);
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     select $1, $1, 1, at, person_id, mandate_id, content, sha256, pieces from label.deposit where id = $2`,
    [id, exampleId('deposit/advised')],
  );
  await askForLabel(world, slug, 'capitale');
  await handOn(world, 'labelled', { label: 'relais' }, `/decisions/${slug}`);
}

story(
  'the office announces the signed labels on a territory’s site, and alone changes that post',
  async (world) => {
    await bringToAdvice(world);
    for (const slug of ['lille', 'douai']) await addDrafted(world, slug);
    const office = await world.enter('mandate/programme-office');
    const authority = await world.enter('mandate/deciding-authority');
    const sign = async (slug: string): Promise<unknown> =>
      authority.submit(await authority.get(`/decisions/${slug}`), 'Signer la décision');
    assert.equal((await office.get(path)).status, 404);
    await sign('lille');
    assert.ok((await office.get('/decisions')).root.querySelector(`a[href="${path}"]`));
    (await authority.get('/decisions')).lacks(decisionWords.announce);
    const proposed = await office.get(path);
    proposed.shows(labelNewsWords.undecided.fr(1));
    const post = await office.send(proposed.form(siteWords.publish));
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'post.published',
      role: 'programme_office',
    });
    (await world.visitor().get(post.path))
      .shows('Candidature lille', 'Relais')
      .lacks('Candidature douai', 'Capitale');

    await sign('douai');
    const second = (await office.get(path)).form(siteWords.publish).fields['bodyFr'];
    assert.deepEqual(second?.match(/Candidature \w+/g), ['Candidature douai']);

    const lead = await world.enter('mandate/territory-lead');
    for (const own of [path, `${post.path}/modifier`, `${post.path}/depublier`])
      assert.equal((await lead.get(own)).status, 403, own);
    for (const other of [
      '/actualites/nouvelle',
      '/actualites/le-totem-ouvre/modifier',
      `/territoires/lille${path}`,
    ])
      assert.equal((await office.get(other)).status, 403, other);

    const ofTeam = await lead.get('/actualites/le-totem-ouvre');
    await lead.send((await lead.follow(ofTeam, siteWords.edit)).form(siteWords.save), {
      titleFr: 'Note de l’équipe',
    });
    await lead.send((await lead.follow(ofTeam, siteWords.unpublish)).form(siteWords.unpublish));
    assert.equal((await office.get(ofTeam.path)).status, 404);
    (await office.get('/actualites')).lacks('Note de l’équipe');

    const edited = await office.send((await office.follow(post, siteWords.edit)).form(siteWords.save), {
      titleFr: 'Premier label',
    });
    await office.send((await office.follow(edited, siteWords.unpublish)).form(siteWords.unpublish));
    assert.equal((await world.visitor().get(post.path)).status, 404);
    (await office.follow(await office.get('/actualites'), 'Premier label')).shows(siteWords.unpublished);
  },
);
