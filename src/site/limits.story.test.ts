import assert from 'node:assert/strict';
import { formWords, valueRefusals } from '#kit/forms/messages.ts';
import { apiAs, faultyFields } from '../../test/harness/api-client.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { addPage } from '../../test/harness/page-steps.ts';
import { storedRow, storedRows } from '../../test/harness/stored.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople } from '../../test/harness/world.ts';
import { editorWords } from './core/editor.messages.ts';
import { siteRefusals } from './core/refusals.messages.ts';
import { siteWords } from './posts/messages.ts';

const table = (rows: number): string => '| a | b | c | d | e | f | g | h | i | j |\n'.repeat(rows).trim();

onPeople('a post over its limit is refused with that limit, by the form and the API', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const form = (await team.get('/actualites/nouvelle')).form(formWords.publish);
  // The last is over the megabyte that a field can bring.
  for (const bodyFr of ['a'.repeat(50_001), table(23_000), table(29_000)]) {
    const refused = await team.send(form, { titleFr: 'Tableau', bodyFr });
    assert.equal(refused.status, 422);
    refused.shows(filled(valueRefusals.TOO_LONG, { text: '50000' }));
    const kept = refused.field('bodyFr').values[0].trim();
    assert.ok(bodyFr.length > 1e6 ? kept.length > 900_000 && bodyFr.startsWith(kept) : kept === bodyFr);
  }
  const api = await apiAs(world, 'territory-lead');
  const answer = await api.send('POST', '/posts', { title: { fr: 'Tableau' }, body: { fr: table(2000) } });
  assert.deepEqual(faultyFields(answer), ['body.fr']);
  assert.deepEqual(await storedRows(world, 'site.post'), []);
  await team.send(form, { titleFr: 'Tableau', bodyFr: 'a'.repeat(50_000) });
  assert.equal((await storedRows(world, 'site.post')).length, 1);
});

onPeople(
  'a longer post that is already stored opens, and is saved while its text is unchanged',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const api = await apiAs(world, 'territory-lead');
    const { id } = await api.done('POST', '/posts', {
      title: { fr: 'Statuts' },
      body: { fr: 'Texte' },
      state: 'published',
    });
    const long = 'Un article des statuts. '.repeat(5000).trim();
    await sqlOn(
      world,
      `insert into site.post_version (post_id, number, at, title_fr, title_en, body_fr, body_en)
     values ($1, 2, now(), 'Statuts', 'Statuts', $2, $2)`,
      [id, long],
    );
    const form = (await team.get('/actualites/statuts/modifier')).form(siteWords.save);
    const refused = (await team.send(form, { bodyFr: `${long} Fin.` })).withStatus(422);
    refused.shows(filled(valueRefusals.TOO_LONG, { text: '50000' }));
    assert.ok((await team.send(form, { titleFr: 'Nos statuts' })).text.includes(long));
    await api.done('PATCH', `/posts/${id}`, { title: { fr: 'Les statuts' } });
    assert.partialDeepStrictEqual(await storedRow(world, 'site.post_version', { number: 4 }), {
      title_fr: 'Les statuts',
      body_fr: long,
    });
  },
);

onPeople('a page takes 50 sections, and 150,000 characters', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const editor = await addPage(team, { titleFr: 'Association' });
  const add = async (textFr: string) =>
    team.send((await team.get(`${editor}/ajouter/text`)).form(editorWords.save), { textFr });
  for (let rank = 0; rank < 7; rank += 1) await add('a'.repeat(20_000));
  assert.deepEqual((await add('a'.repeat(20_000))).refusals(siteRefusals), { _form: 'PAGE_TOO_LONG' });
  let last = await add('Suite');
  for (let rank = 0; rank < 50 && last.status === 200; rank += 1) last = await add('Suite');
  assert.deepEqual(last.refusals(siteRefusals), { _form: 'TOO_MANY_SECTIONS' });
  const versions = await storedRows(world, 'site.page_version');
  assert.equal(Math.max(...versions.map(({ content }) => content.sections.length)), 50);
});
