import assert from 'node:assert/strict';
import sharp from 'sharp';
import { imageWords } from '#kit/fields/image.messages.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import { leadOfNewTerritory, newUser, setUpWith } from '../../../test/harness/site-steps.ts';
import { onEmpty, onPeople, story } from '../../../test/harness/world.ts';
import { untilDone } from '../../../test/journey/register.ts';
import type { User } from '../../../test/journey/user.ts';
import { editorWords as w } from '../core/editor.messages.ts';
import { siteWords } from '../posts/messages.ts';
import { highlightWords } from './highlights.messages.ts';

const kindsOn = ({ root }: Pick<User, 'root'>) =>
  root.querySelectorAll('.home-section').map((one) => one.getAttribute('data-kind'));
const picture = async (width: number, background: string) => ({
  name: 'image.png',
  type: 'image/png',
  bytes: await sharp({ create: { width, height: width / 2, channels: 3, background } })
    .png()
    .toBuffer(),
});

story(
  'the example’s home page tells its story, with figures that their source pages repeat',
  async (world) => {
    await publishEvent(await world.enter('mandate/territory-lead'), {});
    const visitor = world.visitor();
    const home = await visitor.get('/en');
    assert.deepEqual(kindsOn(home), ['champions', 'totals', 'calls', 'map', 'events', 'posts', 'join']);
    assert.equal(home.root.querySelector('[data-kind=events] li a')?.getAttribute('lang'), 'fr');
    assert.ok(home.root.querySelector('[data-kind=champions] img.logo'));
    assert.equal(home.root.querySelectorAll('.fictitious-key').length, 1);
    assert.ok(home.root.querySelector('[data-kind=champions] h3 i .visually-hidden'));
    for (const path of [
      '/programme',
      '/territoire',
      '/conseil/deliberations/soutien-digital-grenoble-2014',
      '/engagements',
    ])
      assert.ok(home.root.querySelector(`main h3 a[href="/en${path}"]`), path);
    assert.match(home.root.querySelector('.axes')?.text ?? '', /200.*15/);
    const figures = home.root.querySelectorAll('.territory-figures a');
    assert.equal(figures.length, 4);
    for (const figure of figures.slice(0, 2)) {
      const source = await visitor.get(figure.getAttribute('href') ?? '');
      assert.ok(source.text.includes(figure.querySelector('strong')?.text ?? '?'), figure.text);
    }
    const post = await visitor.get('/actualites/grenoble-parmi-les-neuf');
    const data = JSON.parse(post.root.querySelector('script[type="application/ld+json"]')?.rawText ?? '');
    assert.deepEqual([data['@type'], data.headline], ['NewsArticle', post.root.querySelector('h1')?.text]);
  },
);

onEmpty('an unedited home page grows with the register, and shows no confidential round', async (world) => {
  const anna = await setUpWith(world, { 'Un territoire': true });
  const home = () => world.visitor().get('/');
  const empty = await home();
  assert.deepEqual(kindsOn(empty), ['join']);
  assert.equal(empty.root.querySelector('.hero-ridge, [data-example]'), null);
  await anna.follow('Importer un tableur');
  const bytes = Buffer.from('Nom;Type\nAberia;Start-up\nKerlum;Start-up\n');
  await anna.submit('Envoyer le fichier', {
    'Je veux citer une autre source': true,
    Fichier: { name: 'a.csv', type: 'text/csv', bytes },
  });
  await anna.submit('Choisir les colonnes', { 'Titre de la liste': 'Liste', Éditeur: 'Armor' });
  for (const button of ['Aperçu', 'Importer']) {
    await anna.submit(button);
    await untilDone(anna);
  }
  assert.ok((await home()).text.includes(highlightWords.listed.fr));

  await anna.open('/acteurs/faits-entreprises');
  await anna.follow('Importer des levées de fonds et chiffres');
  const rounds = 'Entreprise;Date;Montant levé;Confidentiel\nAberia;2025;9 M€;oui\nKerlum;2025;2 M€;non\n';
  await anna.submit('Envoyer le fichier', {
    'Je veux citer une autre source': true,
    Fichier: { name: 'b.csv', type: 'text/csv', bytes: Buffer.from(rounds) },
  });
  await anna.submit('Choisir les colonnes', { 'Titre de la liste': 'Levées', Éditeur: 'Armor' });
  await anna.submit('Aperçu');
  await untilDone(anna);
  await anna.submit('Importer ces données');
  const { text } = await home();
  assert.match(text, /2 M€ Fonds levés en 2025, 1 entreprise /);
  assert.ok(text.includes(highlightWords.round.fr));
  assert.doesNotMatch(text, /Aberia|(9|11) M€/);
});

for (const [mandate, editor, path] of [
  ['territory-editor', '/territoire/pages/accueil', '/'],
  ['programme-office', '/site/pages/programme', '/programme'],
] as const)
  onPeople(`a draft of ${path} takes a photo and logos, and is public only once published`, async (world) => {
    const [anna, visitor] = [newUser(world, await world.enter(`mandate/${mandate}`)), world.visitor()];
    const alt = imageWords.altFr.fr;
    await anna.open(editor);
    await anna.follow(w.banner.fr, w.choosePhoto.fr);
    await anna.submit(w.save.fr, { [alt]: 'Le port' }, { status: 422 });
    await anna.submit(w.save.fr, { Image: await picture(2000, 'teal') });
    await anna.open(`${editor}/apercu`);
    const photo = anna.root.querySelector('img[alt="Le port"]');
    const src = photo?.getAttribute('src') ?? '';
    assert.deepEqual([photo?.getAttribute('width'), photo?.getAttribute('height')], ['1600', '800']);
    assert.match(photo?.getAttribute('srcset') ?? '', / 800w$/);
    assert.equal((await anna.window.fetch(src)).status, 200);
    for (const other of [visitor, await leadOfNewTerritory(world, 'Léon')]) {
      assert.equal((await other.raw(src)).status, 404);
      assert.doesNotMatch((await other.get(`${path}?apercu=1`)).body, /Le port/);
    }

    await anna.open(`${editor}/ajouter/partners`);
    await anna.submit(w.save.fr, { 'Titre, en français': 'Soutiens' });
    await anna.open(
      `${editor}/images/${anna.root.querySelectorAll('[data-part]').at(-1)?.getAttribute('data-part')}`,
    );
    const logo = { Image: await picture(600, 'navy'), [alt]: 'La Région' };
    await anna.submit(
      siteWords.addImage.fr,
      { ...logo, [w.address.fr]: 'javascript:void(0)' },
      { status: 422 },
    );
    await anna.submit(siteWords.addImage.fr, { ...logo, [w.address.fr]: 'www.region.example' });
    await anna.follow(w.editImage.fr);
    await anna.submit(w.save.fr, { [alt]: 'Région Bretagne' });
    await anna.open(editor);
    const rank = () =>
      anna.root
        .querySelectorAll('[data-part]')
        .reverse()
        .findIndex((one) => one.text.includes('Soutiens'));
    await anna.submit(`${w.up.fr}, Soutiens`);
    assert.equal(rank(), 1);
    await anna.submit(`${w.down.fr}, Soutiens`);
    assert.equal(rank(), 0);
    assert.doesNotMatch((await visitor.get(path)).text, /Soutiens/);

    await anna.submit(w.publish.fr);
    const link = (await visitor.get(path)).root.querySelector(
      '.home-partners a[href="https://www.region.example"] img',
    );
    assert.equal(link?.getAttribute('alt'), 'Région Bretagne');
    await anna.open(`${editor}/en-tete`);
    await anna.submit(w.save.fr, { 'Titre, en français': 'Essai' });
    await anna.follow(w.discardDraft.fr);
    await anna.submit(w.discardDraft.fr);
    await anna.open(`${path}?apercu=1`);
    assert.doesNotMatch(anna.text, /Essai|Brouillon/);
    assert.equal((await visitor.raw(src)).status, 200);
    await anna.open(`${editor}/images/en-tete`);
    await anna.follow(w.editImage.fr);
    await anna.submit(siteWords.removeImage.fr);
    await anna.submit(w.publish.fr);
    assert.equal((await visitor.raw(src)).status, 404);
  });
