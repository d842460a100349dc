import assert from 'node:assert/strict';
import sharp from 'sharp';
import { routes } from '#app/routes.ts';
import { addPage } from '../../../test/harness/page-steps.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { sectionNames, editorWords as w } from '../core/editor.messages.ts';
import { menuPaths } from '../core/menu.rules.ts';
import { pages } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { ownPageWords } from '../own-pages/messages.ts';
import { siteWords } from '../posts/messages.ts';
import { uploadRefusals } from './messages.ts';

async function picture(name: string, background: string): Promise<File> {
  const png = await sharp({ create: { width: 60, height: 80, channels: 3, background } })
    .png()
    .toBuffer();
  return new File([new Uint8Array(png)], name);
}

/** Sends a section's form with several files. */
async function upload(team: Visitor, path: string, files: File[], answers = {}): Promise<SeenPage> {
  const body = (await team.get(path)).form(w.save).bodyWith(answers) as FormData;
  body.delete('files');
  for (const file of files) body.append('files', file);
  return team.navigate(path, body);
}

const texts = ({ root }: SeenPage, selector: string) =>
  root.querySelectorAll(selector).map((one) => one.text.trim());
const sources = ({ root }: SeenPage) =>
  root.querySelectorAll('main img').map((one) => one.getAttribute('src') ?? '');

onPeople(
  'an added page is made of sections, and its draft is nowhere until it is published',
  async (world) => {
    const [team, visitor] = [await world.enter('mandate/territory-editor'), world.visitor()];
    const [editor, path] = [await addPage(team, { titleFr: 'Association' }), '/pages/association'];
    assert.ok(
      texts(await team.get(`${editor}/ajouter`), '.section-kinds a').includes(sectionNames.people.fr),
    );
    const portraits = [
      await picture('ana-fictive.png', 'teal'),
      await picture('Jean-Léo Fictif.png', 'navy'),
    ];
    const people = await upload(team, `${editor}/ajouter/people`, portraits, {
      titleFr: 'Le bureau',
    });
    await team.send(people.form(w.save), { 'items-2-textFr': 'Zanzibar', 'items-2-moveTo': '1' });
    await upload(team, `${editor}/ajouter/picture`, [await picture('a.png', 'red')], {
      textFr: 'Nos locaux',
      altFr: 'La salle',
      side: 'left',
    });
    await upload(team, `${editor}/ajouter/partners`, [
      await picture('Banque.png', 'green'),
      await picture('Agglo.png', 'gold'),
    ]);
    const preview = await team.get(`${editor}/apercu`);
    assert.deepEqual(texts(preview, '.page-people li'), ['Jean-Léo Fictif Zanzibar', 'Ana Fictive']);
    assert.ok(preview.root.querySelector('.page-picture[data-side=left] img[alt="La salle"]'));
    const images = sources(preview);
    assert.equal(images.length, 5);

    const statuses = async (): Promise<Set<number>> => {
      const found = new Set<number>();
      for (const one of [path, ...images]) found.add((await visitor.raw(one)).status);
      return found;
    };
    const isFound = async (word: string) =>
      (await visitor.get(`/recherche?q=${word}&type=pages`)).root.querySelector(`main a[href="${path}"]`) !==
      null;
    const publish = async () => team.send((await team.get(editor)).form(w.publish));
    assert.deepEqual([await statuses(), await isFound('zanzibar')], [new Set([404]), false]);
    assert.ok(!(await visitor.get('/sitemap.xml')).body.includes(path));
    await publish();
    assert.deepEqual([await statuses(), await isFound('zanzibar')], [new Set([200]), true]);

    const readings = async () => {
      const bodies = [];
      for (const one of [path, `${path}?apercu=1`, '/contact', '/sitemap.xml', '/actualites.atom'])
        bodies.push((await visitor.get(one)).body);
      return [...bodies, await visitor.download(`/apercu.png?page=${path}`)];
    };
    const before = await readings();
    await team.send((await team.get(`${editor}/en-tete`)).form(w.save), { titleFr: 'Tombouctou' });
    await upload(team, `${editor}/images/en-tete`, [await picture('b.png', 'black')], { altFr: 'La nuit' });
    assert.deepEqual([await readings(), await isFound('tombouctou')], [before, false]);
    await publish();
    assert.deepEqual(texts(await visitor.get('/contact'), `.site-nav a[href="${path}"]`), ['Tombouctou']);

    await team.send((await team.get(`${editor}/adresse`)).form(w.save), { address: 'bureau' });
    assert.equal((await visitor.raw(path)).headers.get('location'), '/pages/bureau');
    await team.send(
      (await team.follow(await team.get(editor), siteWords.unpublish)).form(siteWords.unpublish),
    );
    assert.deepEqual(await statuses(), new Set([404]));
    const stranger = await leadOfNewTerritory(world, 'Léon');
    for (const one of [editor, `${editor}/apercu`, images[0] ?? ''])
      assert.equal((await stranger.raw(one)).status, 404);
    await team.send(
      (await team.follow(await team.get(editor), ownPageWords.delete)).form(ownPageWords.delete),
    );
    assert.deepEqual(await statuses(), new Set([404]));
  },
);

onPeople('the preview is what a visitor gets, and nothing else may be framed', async (world) => {
  for (const [mandate, name] of [
    ['territory-editor', 'home'],
    ['territory-editor', 'territory'],
    ['programme-office', 'programme'],
    ['administrator', 'legal'],
  ] as const)
    for (const lang of ['', '/en']) {
      const team = await world.enter(`mandate/${mandate}`);
      const { editor, path } = pages[name];
      const address = (await team.get(lang + editor)).root.querySelector('iframe')?.getAttribute('src') ?? '';
      const [preview, real] = [
        await team.get(address),
        await world.visitor().get((lang + path).replace(/(.)\/$/, '$1')),
      ];
      assert.equal(preview.root.querySelector('body')?.text, real.root.querySelector('body')?.text, address);
      for (const [one, framers] of [
        [address, 'self'],
        [lang + editor, 'none'],
        [`${lang + path}?apercu=1`, 'none'],
      ] as const)
        assert.match(
          (await team.raw(one)).headers.get('content-security-policy') ?? '',
          new RegExp(`frame-ancestors '${framers}'`),
        );
      assert.equal((await world.visitor().raw(address)).status, 303);
    }
  assert.ok(routes.every((one) => !one.preview || (one.method === 'GET' && one.gate.kind === 'permission')));
});

onPeople('two people who edit one page lose nothing', async (world) => {
  const [anna, bruno] = [
    await world.enter('mandate/territory-lead'),
    await world.enter('mandate/territory-editor'),
  ];
  const { editor } = pages.home;
  const open = async (who: Visitor, part: string) => (await who.get(`${editor}/${part}`)).form(w.save);
  const [map, posts, added, events] = [
    await open(anna, 'sections/map'),
    await open(bruno, 'sections/posts'),
    await open(bruno, 'ajouter/text'),
    await open(bruno, 'sections/events'),
  ];
  const stale = (await anna.send(map, { titleFr: 'Carte d’Anna' })).form(w.publish);
  await anna.post(`${editor}/sections/posts/ordre`, { position: '1' });
  await bruno.send(posts, { titleFr: 'Nouvelles de Bruno' });
  await bruno.send(added, { titleFr: 'Mot de Bruno' });
  await anna.send((await anna.get(`${editor}/sections/events/retrait`)).form(w.removeSection));
  const warned = await bruno.send(events, { titleFr: 'Agenda de Bruno' });
  assert.deepEqual(warned.refusals(siteRefusals), { _form: 'CHANGED_MEANWHILE' });
  const titles = texts(await bruno.send(warned.form(w.save)), '[data-part] .outline-name');
  assert.deepEqual(
    [titles[0], titles.includes('Carte d’Anna'), ...titles.slice(-2)],
    ['Nouvelles de Bruno', true, 'Mot de Bruno', 'Agenda de Bruno'],
  );
  (await anna.send(stale)).shows(w.draftChanged);
  (await world.visitor().get('/')).lacks('Mot de Bruno');
});

onPeople(
  'a typed link is a path, a web address or a mail address, and a bad file is named',
  async (world) => {
    const team = await world.enter('mandate/territory-editor');
    const { editor } = pages.home;
    const send = async (address: string) =>
      team.send((await team.get(`${editor}/ajouter/invitation`)).form(w.save), {
        titleFr: 'Venez',
        'links-1-labelFr': 'Ici',
        'links-1-address': address,
      });
    for (const address of [
      'javascript:void(0)',
      'data:text/plain,a',
      '//a.example',
      '/\\a.example',
      'ftp://a.example',
      'acteurs',
    ])
      assert.deepEqual(
        (await send(address)).refusals(siteRefusals),
        { 'links-1-address': 'LINK_INVALID' },
        address,
      );
    for (const address of ['/acteurs', 'www.a.example', 'anna@a.example']) await send(address);
    assert.deepEqual(
      (await team.get(`${editor}/apercu`)).root
        .querySelectorAll('.home-section .button')
        .slice(-3)
        .map((one) => one.getAttribute('href')),
      ['/acteurs', 'https://www.a.example', 'mailto:anna@a.example'],
    );

    const whole = await picture('Ana.png', 'teal');
    const damaged = new File([(await whole.arrayBuffer()).slice(0, 60)], 'Léo.png');
    const refused = await upload(team, `${editor}/ajouter/people`, [whole, damaged], {
      titleFr: 'Le bureau',
    });
    assert.deepEqual(refused.refusals(uploadRefusals), { files: 'UPLOAD_UNREADABLE' });
    assert.equal(refused.shows('Léo.png').form(w.save).fields['titleFr'], 'Le bureau');
  },
);

onPeople('a text takes a table and a picture', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-editor'), world.visitor()];
  const { editor } = pages.home;
  const page = await team.get(`${editor}/ajouter/text`);
  const body = new FormData();
  body.set('file', await picture('salle.png', 'teal'));
  const address = page.root.querySelector('[data-rich-text]')?.getAttribute('data-images') ?? '';
  const { id } = (await (await team.raw(address, { method: 'POST', body })).json()) as { id: string };
  const textFr = `| Tarif | Prix |\n| --- | --- |\n| Bureau | 90 |\n\n![La salle](image:${id})`;
  await team.send(page.form(w.save), { textFr });
  const [image = ''] = sources(await team.get(`${editor}/apercu`));
  assert.equal((await visitor.raw(image)).status, 404);
  await team.send((await team.get(editor)).form(w.publish));
  const home = await visitor.get('/');
  assert.deepEqual([texts(home, 'main td'), sources(home)], [['Bureau', '90'], [image]]);
  assert.equal((await visitor.raw(image)).status, 200);
});

onPeople('the programme’s and the legal pages take a picture in a text', async (world) => {
  for (const [mandate, name] of [
    ['programme-office', 'programme'],
    ['administrator', 'legal'],
  ] as const) {
    const team = await world.enter(`mandate/${mandate}`);
    const page = await team.get(`${pages[name].editor}/ajouter/text`);
    const body = new FormData();
    body.set('file', await picture('salle.png', 'teal'));
    const address = page.root.querySelector('[data-rich-text]')?.getAttribute('data-images') ?? '';
    const sent = await team.raw(address, { method: 'POST', body });
    assert.ok(sent.ok, `${name}: ${sent.status}`);
    const { id } = (await sent.json()) as { id: string };
    assert.equal((await team.raw(`${address}/${id}`)).status, 200);
    await team.send(page.form(w.save), { textFr: `![La salle](image:${id})` });
    assert.ok(
      (await team.get(`${pages[name].editor}/apercu`)).root.querySelector('img[alt="La salle"]'),
      name,
    );
  }
});

onPeople('a page’s new placement replaces what the menus’ editor chose for it', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  const editor = await addPage(team, { titleFr: 'Statuts' });
  await team.send((await team.get(editor)).form(w.publish));
  const save = async (answers) => team.send((await team.get(`${editor}/adresse`)).form(w.save), answers);
  const isInMenu = async () => texts(await world.visitor().get('/'), '.site-nav a').includes('Statuts');
  const move = (way) => team.post(menuPaths.header, { act: 'move', entry: editor.split('/').at(-1), way });
  await move('hide');
  await save({ address: 'nos-statuts' });
  assert.equal(await isInMenu(), false);
  await move('show');
  await save({ placement: 'footer' });
  assert.equal(await isInMenu(), false);
  await move('hide');
  await save({ placement: 'menu' });
  assert.equal(await isInMenu(), true);
});
