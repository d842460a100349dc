import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { nobody } from '#kit/context/viewer.ts';
import { importContours } from '#register/observatory/settings/contours.actions.ts';
import { listedTotal, saveForm } from '../../../../test/harness/actor-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onEmpty, onPeople, story, storyWithData, type World } from '../../../../test/harness/world.ts';
import { xpathValues } from '../../../../test/harness/xml-validator.ts';

const svgSpace = 'http://www.w3.org/2000/svg';
const pictures = ['carte', 'paysage', 'graphe', 'chronologie'];
const source = { source: 'IGN, ADMIN EXPRESS COG 2018', licence: 'Licence Ouverte', published: '2018' };

async function text(world: World, path: string): Promise<string> {
  const response = await world.visitor().raw(path);
  assert.equal(response.status, 200, path);
  return response.text();
}

async function rows(world: World, path: string): Promise<Record<string, string>[]> {
  return parse(await text(world, path), { columns: true, bom: true }) as Record<string, string>[];
}

const countOf = (page: SeenPage) =>
  listedTotal((page.root.querySelector('.results-count') ?? page.root.querySelector('.view-head'))?.text);
const sum = (values: readonly (string | undefined)[]) =>
  values.reduce((total, one) => total + Number(one), 0);

/** The total at the foot of the first table. */
function tableTotal(page: SeenPage): number {
  return Number(page.root.querySelectorAll('tfoot td').at(-1)?.text);
}

for (const query of [
  '',
  '?kind=startup&layer=hardware',
  '?q=energie',
  '?commune=38185&commune=38229',
  '?domain=unknown',
]) {
  story(`the same filters give the same actors everywhere: ${query || 'none'}`, async (world) => {
    const visitor = world.visitor();
    const listed = await rows(world, `/acteurs.csv${query}`);
    const count = listed.length;
    assert.equal(countOf(await visitor.get(`/acteurs${query}`)), count);
    for (const name of pictures) {
      const page = await visitor.get(`/acteurs/${name}${query}`);
      assert.equal(page.status, 200);
      assert.equal(countOf(page), count, name);
    }
    const map = await visitor.get(`/acteurs/carte${query}`);
    assert.equal(tableTotal(map), count);
    assert.equal(
      sum((await rows(world, `/acteurs/carte.csv${query}`)).map((one) => one['organisations'])),
      count,
    );
    assert.equal(tableTotal(await visitor.get(`/acteurs/paysage${query}`)), count);
    const boxes = await rows(world, `/acteurs/paysage.csv${query}`);
    assert.equal(sum(boxes.map((one) => one['organisations'])), count);
    const geojson = JSON.parse(await text(world, `/acteurs/carte.geojson${query}`)) as {
      total: number;
      unplaced: number;
      features: { properties: { count?: number } }[];
    };
    assert.equal(geojson.total, count);
    assert.equal(
      sum(geojson.features.map((one) => String(one.properties.count ?? 0))) + geojson.unplaced,
      count,
    );
    // Over all dates the graph holds the relations of the file, and no other.
    const links = await rows(world, `/acteurs/graphe.csv${query}${query ? '&' : '?'}annee=toutes`);
    const file = JSON.parse(await text(world, `/acteurs.json${query}`)) as { relations: unknown[] };
    assert.equal(links.length, file.relations.length);
    // Years count actors with a known date: never more than there are.
    const begun = sum((await rows(world, `/acteurs/chronologie.csv${query}`)).map((one) => one['begun']));
    assert.equal(begun, listed.filter((one) => one['active_from'] !== '').length);
  });
}

story('every disc, band and box leads to as many actors as it says', async (world) => {
  const visitor = world.visitor();
  for (const name of ['carte', 'paysage']) {
    const page = await visitor.get(`/acteurs/${name}?kind=startup`);
    const links = page.root.querySelectorAll(
      name === 'carte' ? '.picture a' : '[data-names=wide] a:has([data-count])',
    );
    assert.ok(links.length > 3, name);
    for (const link of links) {
      const href = (link.getAttribute('href') ?? '').replaceAll('&amp;', '&');
      const number = (link.querySelector('[data-count]') ?? link.querySelector('text'))?.text;
      assert.equal(countOf(await visitor.get(href)), Number(number), href);
    }
  }
});

story(
  'a picture is saved as an SVG that stands alone, with its filters, its date, its licence and its links',
  async (world) => {
    for (const name of pictures) {
      const path = `/acteurs/${name}.svg?kind=cluster`;
      const response = await world.visitor().raw(path);
      assert.equal(response.headers.get('content-type'), 'image/svg+xml; charset=utf-8');
      assert.match(response.headers.get('content-disposition') ?? '', new RegExp(`${name}\\.svg`));
      const svg = await response.text();
      const said = xpathValues(svg, '//n:text', svgSpace).join(' ');
      assert.match(said, /Filtres.: Pôle ou cluster/, name);
      assert.match(said, /Licence Ouverte 2\.0/);
      // Drawing programs know no variables.
      assert.doesNotMatch(svg, /var\(--/);
      for (const href of xpathValues(svg, '//n:a/@href', svgSpace))
        assert.match(href, /^http:\/\/localhost:3000\//);
      const english = await text(world, `/en${path}`);
      assert.match(english, /Filters: Cluster/);
    }
  },
);

story('without a contour the map names its communes, and shows the list', async (world) => {
  const page = await world.visitor().get('/acteurs/carte');
  assert.equal(sum(page.root.querySelectorAll('[data-map=pane] a text').map((one) => one.text)), 91);
  assert.ok(
    page.root.querySelectorAll('[data-map=pane] [data-name=held]').some((one) => one.text === 'Meylan'),
  );
  assert.match(page.text, /dont la commune est connue : 91 sur 159/);
});

onEmpty('an empty register has no picture and no error; a file of it is not found', async (world) => {
  for (const name of pictures) {
    const page = await world.visitor().get(`/acteurs/${name}`);
    assert.equal(page.status, 200);
    assert.match(page.text, /L’annuaire est vide/);
    assert.equal((await world.visitor().raw(`/acteurs/${name}.svg`)).status, 404);
    assert.equal((await world.visitor().raw(`/acteurs/${name}.csv`)).status, 200);
  }
});

storyWithData(
  'geo_isere/communes_grenoble_gresivaudan_voironnais.geojson',
  'the contours of three EPCIs show 123 communes, with their source, once',
  async (world, path) => {
    const file = { ...source, text: readFileSync(path, 'utf8') };
    await assert.rejects(importContours({ ...world.ctx, requester: nobody }, file), /FORBIDDEN/);
    const done = await importContours(world.ctx, file);
    assert.ok(done.ok);
    assert.deepEqual(done.value, { communes: 123, gone: [] });
    const page = await world.visitor().get('/acteurs/carte?kind=startup');
    assert.match(page.text, /123 communes dessinées/);
    assert.equal(page.root.querySelectorAll('[data-map=pane] :is(.m-commune, .m-held)').length, 123);
    assert.match(page.text, /IGN, ADMIN EXPRESS COG 2018, 2018, Licence Ouverte/);
    const again = await importContours(world.ctx, file);
    assert.deepEqual(again, { ok: false, refusals: [{ code: 'SAME_FILE', at: null, value: null }] });
  },
);

storyWithData(
  'geo_isere/communes-38-isere_2018.geojson',
  'the 521 contours of 2018 draw the same 123 communes; nine that have merged are told',
  async (world, path) => {
    const done = await importContours(world.ctx, { ...source, text: readFileSync(path, 'utf8') });
    assert.ok(done.ok);
    assert.equal(done.value.communes, 512);
    assert.equal(done.value.gone.length, 9);
    const geojson = JSON.parse(await text(world, '/acteurs/carte.geojson')) as {
      features: { properties: { what: string; epci: string }; geometry: { type: string } }[];
    };
    const communes = geojson.features.filter((one) => one.properties.what === 'commune');
    const of = (epci: string) => communes.filter((one) => one.properties.epci === epci).length;
    assert.deepEqual([of('200040715'), of('200018166'), of('243800984')], [49, 43, 31]);
    assert.ok(communes.every((one) => one.geometry.type === 'MultiPolygon'));
    assert.equal(geojson.features.filter((one) => one.properties.what === 'epci_border').length, 1);
  },
);

story('a wrong file of contours leaves nothing behind', async (world) => {
  const wrong = await importContours(world.ctx, { ...source, source: ' ', published: '18/10', text: '{}' });
  assert.ok(!wrong.ok);
  assert.deepEqual(wrong.refusals.map((one) => one.code).sort(), [
    'DATE_INVALID',
    'NOT_GEOJSON',
    'SOURCE_MISSING',
  ]);
  assert.doesNotMatch((await world.visitor().get('/acteurs/carte')).text, /communes? dessinée/);
});

story('a link outside its dates is hidden from today’s graph and shown in the past one', async (world) => {
  const visitor = world.visitor();
  // The Néel institute was supervised by the Joseph-Fourier university until the end of 2015.
  const links = async (when: string) =>
    (await rows(world, `/acteurs/graphe.csv?autour=institut-neel${when}`)).filter(
      (one) => one['to'] === 'ujf',
    );
  assert.equal((await links('')).length, 0);
  assert.equal((await links('&annee=2014')).length, 1);
  assert.equal((await links('&annee=2016')).length, 0);
  assert.equal((await links('&annee=toutes')).length, 1);
  const page = await visitor.get('/acteurs/graphe?autour=institut-neel');
  assert.equal(page.root.querySelector('h1')?.text, 'Liens d’Institut Néel');
  assert.match(page.text, /1 lien hors de cette période n’est pas affiché/);
});

story('the graph around an actor comes from its page; what an address cannot mean is told', async (world) => {
  const visitor = world.visitor();
  const profile = await visitor.get('/acteurs/minalogic');
  const link = profile.root.querySelectorAll('a').find((one) => one.text === 'Voir le graphe de ses liens');
  const graph = await visitor.get((link?.getAttribute('href') ?? '').replaceAll('&amp;', '&'));
  assert.equal(graph.root.querySelector('h1')?.text, 'Liens de Minalogic');
  assert.equal(graph.root.querySelectorAll('[data-names=wide] .p-cell-held').length, 1);
  const lost = await visitor.get('/acteurs/graphe?autour=personne&annee=hier&type=ami&kind=ovni');
  for (const said of ['personne', 'hier', 'ami', 'ovni']) assert.match(lost.text, new RegExp(`« ${said} »`));
  const drawn = async () => (await text(world, '/acteurs/graphe.svg')).replace(/\s+/g, ' ');
  assert.equal(await drawn(), await drawn());
});

story('a frame may be shown by another site, and nothing else may', async (world) => {
  const policy = async (path: string) => {
    const { headers } = await world.visitor().raw(path);
    return [
      /frame-ancestors ([^;]+)/.exec(headers.get('content-security-policy') ?? '')?.[1],
      headers.get('x-frame-options'),
    ];
  };
  for (const name of pictures) assert.deepEqual(await policy(`/integrer/${name}?kind=startup`), ['*', null]);
  assert.deepEqual(await policy('/en/integrer/carte'), ['*', null]);
  for (const path of ['/', '/acteurs', '/acteurs/carte', '/vues', '/connexion', '/entrer-comme', '/integrer'])
    assert.deepEqual(await policy(path), ["'none'", 'SAMEORIGIN'], path);
  const frame = await world.visitor().get('/integrer/graphe?kind=cluster&type=member_of');
  assert.match(frame.text, /Filtres : Pôle ou cluster/);
  assert.match(frame.text, /Données de l’annuaire au .+ 2026, Licence Ouverte 2\.0/);
  assert.equal(frame.root.querySelector('base')?.getAttribute('target'), '_blank');
  assert.equal(frame.root.querySelectorAll('form, header.site-header, nav').length, 0);
  assert.equal((await world.visitor().get('/integrer/liste')).status, 404);
  const page = await world.visitor().get('/acteurs/graphe?kind=cluster&type=member_of');
  assert.match(page.root.querySelector('#embed')?.text ?? '', /integrer\/graphe\?kind=cluster/);
});

onPeople('the team and visitors get the same four views, which keep the filters', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  const views = ['', '/paysage', '/graphe', '/tableau'].map((view) => `/acteurs${view}?kind=startup`);
  for (const who of [team, world.visitor()])
    for (const path of views) {
      const { root } = await who.get(path);
      const hrefs = (selector: string) => root.querySelectorAll(selector).map((one) => one.attrs['href']);
      assert.deepEqual(hrefs('.view-switch a'), views);
      assert.deepEqual(hrefs('.view-switch [aria-current]'), [path]);
      assert.deepEqual(
        hrefs('.filters-on a').map((href) => href?.replace('?perimetre=territoire', '')),
        [path.split('?')[0]],
      );
      assert.equal(root.querySelectorAll('h1').length, 1, path);
    }
});

story(
  'the timeline’s address leads to it among the figures, with its filters and its table',
  async (world) => {
    const page = await world.visitor().get('/acteurs/chronologie?kind=startup');
    assert.match(page.path, /^\/acteurs\/tableau\?kind=startup&perimetre=annuaire/);
    for (const part of ['.block-bars', 'table', 'a[href="/acteurs/chronologie.csv?kind=startup"]'])
      assert.ok(page.root.querySelector(`#chronologie ${part}`), part);
  },
);
