import assert from 'node:assert/strict';
import { test } from 'node:test';
import sharp from 'sharp';
import { sha256 } from '#kit/base/ids.ts';
import { editorWords as w } from '#site/core/editor.messages.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { publishPage } from '../harness/page-steps.ts';
import { storedRow } from '../harness/stored.ts';
import { signIn } from '../harness/territories.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

const imageId = '01a207a2-3280-7927-81af-000000000001';
const plain = (background: string) => sharp({ create: { width: 40, height: 30, channels: 3, background } });

test('a page that 0.9 stored reads as sections, which the editor corrects', async (t) => {
  const snapshot = readSnapshot(fixture('c2007be21-people-2.json.br'));
  const rowsOf = (name: string) =>
    snapshot.tables.find((one) => one.name === name)?.rows ?? assert.fail(name);
  const id = rowsOf('site.post')[0]?.[0] ?? assert.fail('no page');
  // The fixture's page has a text and a PDF. It gets a picture, in the release's table.
  const webp = await plain('teal').webp().toBuffer();
  rowsOf('site.post_image').push([
    imageId,
    id,
    sha256(webp),
    '40',
    '30',
    'La salle',
    'The room',
    'Ana',
    snapshot.takenAt,
  ]);
  // A stored page's text may be longer than that of a new section.
  const long = 'Un article des statuts. '.repeat(1000).trim();
  const world = await upgraded(snapshot, filesFolder());
  t.after(() => world.source.close());
  await world.ctx.files.put(sha256(webp), webp, 'image/webp');
  const [team, visitor] = [await signIn(world, 'territory-editor@exemple.invalid'), world.visitor()];
  const [path, editor] = ['/pages/association', `/territoire/pages/${id}`];
  const reading = async () => {
    const { root } = await visitor.get(path);
    const parts = root.querySelectorAll('main h1, main .prose, main img, main a[download]');
    return parts.map((one) => one.getAttribute('alt') ?? one.text.replace(/ \(PDF.*/s, '').trim());
  };
  const statusOf = async (address: string) => (await visitor.raw(address)).status;

  assert.equal(await statusOf(path), 404);
  await publishPage(team, editor);
  assert.deepEqual(await reading(), ['Association', 'Texte', 'La salle', 'Statuts']);
  const { root } = await visitor.get(path);
  const picture = `${path}/images/${imageId}`;
  assert.equal(root.querySelector('main img')?.getAttribute('src'), picture);
  assert.deepEqual(Buffer.from(await visitor.download(picture)), webp);
  assert.equal(await statusOf(root.querySelector('main a[download]')?.getAttribute('href') ?? ''), 200);

  const edit = async (part: string, answers: Record<string, string>) =>
    team.send((await team.get(`${editor}/${part}`)).form(w.save), answers);
  await edit('ajouter/text', { textFr: 'Suite' });
  await edit('sections/texte', { textFr: long });
  await publishPage(team, editor);
  assert.deepEqual(await reading(), ['Association', long, 'La salle', 'Statuts', 'Suite']);
  assert.equal((await storedRow(world, 'site.post_version', { number: 3 }))['body_fr'], long);

  await team.send((await team.get(`${editor}/sections/images/retrait`)).form(w.removeSection));
  assert.equal(await statusOf(picture), 200);
  await publishPage(team, editor);
  assert.deepEqual([await statusOf(picture), (await reading()).includes('La salle')], [404, false]);
});
