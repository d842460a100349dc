import assert from 'node:assert/strict';
import { test } from 'node:test';
import sharp from 'sharp';
import { sha256 } from '#kit/base/ids.ts';
import { editorWords as w } from '#site/core/editor.messages.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { storedRow } from '../harness/stored.ts';
import { signIn } from '../harness/territories.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

const imageId = '01a207a2-3280-7927-81af-000000000001';
const plain = (background: string) => sharp({ create: { width: 40, height: 30, channels: 3, background } });

test('a page that 0.9 stored reads as sections, and its forms still write to it', async (t) => {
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
  const world = await upgraded(snapshot, filesFolder());
  t.after(() => world.source.close());
  await world.ctx.files.put(sha256(webp), webp, 'image/webp');
  const [team, visitor] = [await signIn(world, 'territory-editor@exemple.invalid'), world.visitor()];
  const [path, editor] = ['/pages/association', `/territoire/pages/${id}`];
  const released = async (fields: Record<string, string>) =>
    (await team.post('/territoire/pages', { id, once: crypto.randomUUID(), ...fields })).withStatus(200);
  const reading = async () => {
    const { root } = await visitor.get(path);
    const parts = root.querySelectorAll('main h1, main .prose, main img, main a[download]');
    return parts.map((one) => one.getAttribute('alt') ?? one.text.replace(/ \(PDF.*/s, '').trim());
  };
  const statusOf = async (address: string) => (await visitor.raw(address)).status;

  assert.equal(await statusOf(path), 404);
  await released({ act: 'publish' });
  assert.deepEqual(await reading(), ['Association', 'Texte', 'La salle', 'Statuts']);
  const { root } = await visitor.get(path);
  const picture = `${path}/images/${imageId}`;
  assert.equal(root.querySelector('main img')?.getAttribute('src'), picture);
  assert.deepEqual(Buffer.from(await visitor.download(picture)), webp);
  assert.equal(await statusOf(root.querySelector('main a[download]')?.getAttribute('href') ?? ''), 200);

  const edit = async (part: string, answers: Record<string, string>) =>
    team.send((await team.get(`${editor}/${part}`)).form(w.save), answers);
  const publish = async () => team.send((await team.get(editor)).form(w.publish));
  await edit('ajouter/text', { textFr: 'Suite' });
  await edit('sections/texte', { textFr: 'Texte relu' });
  await publish();
  assert.deepEqual(await reading(), ['Association', 'Texte relu', 'La salle', 'Statuts', 'Suite']);
  assert.equal((await storedRow(world, 'site.post_version', { number: 2 }))['body_fr'], 'Texte relu');

  // A program's posts show at once, and a draft that was started before them does not undo them.
  await edit('ajouter/text', { textFr: 'Brouillon' });
  await released({
    act: 'save',
    titleFr: 'Nous',
    bodyFr: 'Autre',
    address: 'association',
    placement: 'menu',
  });
  const body = new FormData();
  body.set('altFr', 'Le port');
  body.set('files', new File([new Uint8Array(await plain('navy').png().toBuffer())], 'port.png'));
  await team.navigate(`${path}/images`, body);
  await released({ act: 'remove-image', image: imageId });
  assert.deepEqual(await reading(), ['Nous', 'Autre', 'Le port', 'Statuts', 'Suite']);
  assert.deepEqual([await statusOf(picture), await statusOf(`/images/${sha256(webp)}`)], [404, 404]);
  await publish();
  assert.deepEqual(await reading(), ['Nous', 'Autre', 'Le port', 'Statuts', 'Suite', 'Brouillon']);

  const port = (await visitor.get(path)).root.querySelector('main img')?.getAttribute('src') ?? '';
  await team.send((await team.get(`${editor}/sections/images/retrait`)).form(w.removeSection));
  assert.equal(await statusOf(port), 200);
  await publish();
  assert.deepEqual([await statusOf(port), (await reading()).includes('Le port')], [404, false]);
});
