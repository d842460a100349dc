import assert from 'node:assert/strict';
import sharp from 'sharp';
import { setUpWith, typedIn } from '../../../test/harness/site-steps.ts';
import { onEmpty } from '../../../test/harness/world.ts';

onEmpty('a draft takes an image, which is public only while its post is', async (world) => {
  const [anna, visitor] = [await setUpWith(world, { 'Un territoire': true }), world.visitor()];
  await anna.follow('Actualités', 'Écrire une actualité');
  await anna.submit('Enregistrer le brouillon', {
    'Titre en français': 'Forum',
    'Texte en français': 'Le [plan](/acteurs) <b>ici</b>',
  });
  const bytes = await sharp({ create: { width: 2000, height: 100, channels: 3, background: 'teal' } })
    .withExif({ IFD0: { Artist: 'Anna Secret' } })
    .withMetadata({ orientation: 6 })
    .jpeg()
    .toBuffer();
  assert.ok(bytes.includes('Anna Secret'));
  const photo = { name: 'salle.jpg', type: 'image/jpeg', bytes };
  const description = 'Description de l’image en français';
  const add = (answers: Parameters<typeof anna.submit>[1], status = 200) =>
    anna.submit('Ajouter une image', answers, { status });

  await anna.follow('Ajouter une image');
  await add({ Image: photo }, 422);
  anna.sees(/Description de l’image en français — Ce champ/);
  await add({ Image: { ...photo, bytes: bytes.subarray(0, 700) }, [description]: 'La "salle"' }, 422);
  anna.sees('Cette image est endommagée');
  assert.equal(typedIn(anna, 'altFr'), 'La "salle"');
  await add({ Image: photo });
  const image = anna.root.querySelector('main img');
  const address = image?.getAttribute('src') ?? '';
  assert.equal(image?.getAttribute('alt'), 'La "salle"');
  assert.equal((await anna.window.fetch(address)).headers.get('cache-control'), 'private, no-store');
  assert.equal((await visitor.raw(address)).status, 404);
  assert.doesNotMatch((await visitor.get('/actualites')).body, /Forum/);

  const later = new Date(world.ctx.now().getTime() + 600_000);
  world.at(later.toISOString());
  await anna.follow('Publier');
  await anna.submit('Publier');
  const post = await visitor.get('/en/actualites/forum');
  assert.match(post.text, /Le plan <b>ici<\/b> Published on/);
  assert.ok(
    (await visitor.get('/actualites.atom')).body.includes(`<published>${later.toISOString().slice(0, 19)}`),
  );
  assert.equal(post.root.querySelector('.prose a')?.getAttribute('href'), '/en/acteurs');
  const served = Buffer.from(await (await visitor.raw(address)).arrayBuffer());
  const { width, height, exif } = await sharp(served).metadata();
  assert.deepEqual([width, height, exif, served.includes('Anna')], [80, 1600, undefined, false]);

  await anna.follow('Ajouter une image');
  await add({ Image: photo, [description]: 'Encore' }, 422);
  anna.sees('déjà dans l’actualité');
  await anna.follow('Forum', 'Retirer l’image');
  await anna.submit('Retirer l’image');
  assert.equal((await visitor.raw(address)).status, 404);
});
