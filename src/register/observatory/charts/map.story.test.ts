import assert from 'node:assert/strict';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { addressFound, contoursAround } from '../../../../test/harness/map-mock.ts';
import { type Played, playRegister } from '../../../../test/harness/online-register.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World, worldOn } from '../../../../test/harness/world.ts';
import { abroadWords } from './abroad.messages.ts';
import { mapWords } from './messages.ts';

const list = 'Nom,Code INSEE\nAlgolab,29019\nBrume,29019\nCorail,97411\n';

const failures: readonly [Played, RegExp][] = [
  ['cut', /ne répond pas/],
  [{ status: 503, body: '' }, /ne répond pas/],
  [{ status: 429, body: '<html>', headers: { 'retry-after': '5' } }, /trop de demandes/],
  [{ status: 200, body: '<html>' }, /ne contient pas les contours|illisible/],
  [{ status: 200, body: '{"features":[{"geometry":null}]}' }, /ne contient pas les contours|illisible/],
  [{ status: 302, body: '', headers: { location: '/ailleurs' } }, /ne contient pas les contours|illisible/],
];

/** The same database behind a program whose map services are a local mock, with three actors. */
async function withMock(world: World, play: (url: URL) => Played, timeoutMs = 60_000) {
  const server = await playRegister(play);
  const onlineMaps = { geoApi: server.base, geoplateforme: server.base, timeoutMs };
  const mocked = worldOn(world.source, { example: false, onlineMaps });
  const lead = await mocked.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, list));
  return { server, mocked, lead };
}

const switchTo = (lead: Visitor, online: string): Promise<SeenPage> =>
  saveForm(lead, '/territoire/carte', { online });
const contours = (url: URL): Played =>
  url.pathname.includes('/29/')
    ? contoursAround('29019', [-4.56, 48.38])
    : contoursAround('97411', [55.44, -20.9]);

onPeople('without any file or service, communes are placed and named for a citizen', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, `${list}Dune,2A004\nEstive,48004\nFaré,98741\n`));
  const page = await world.visitor().get('/acteurs/carte');
  const frame = await world.visitor().get('/integrer/carte');
  assert.equal(page.root.querySelectorAll('.map-pane [data-map=pane] a[data-towns=29019]').length, 1);
  for (const [format, { root }] of Object.entries({ wide: frame, narrow: page })) {
    const textsOf = (selector: string) =>
      root.querySelectorAll(`[data-map=${format}] ${selector}`).map((one) => one.text);
    assert.deepEqual(textsOf('.p-head'), ['Finistère', 'France métropolitaine', 'La Réunion']);
    assert.deepEqual(textsOf('[data-name=held]').sort(), [
      'Ajaccio',
      'Altier',
      'Brest',
      'Brest',
      'Saint-Denis',
    ]);
    assert.deepEqual([textsOf('[data-scale]').length, textsOf('[data-locator]').length], [3, 2]);
  }
  assert.match(page.text, /Altier \(position approximative\).*Rapa \(non placée sur la carte\)/);
  assert.match(page.text, /GeoNames \(CC BY 4\.0\).*MapSVG \(CC BY 4\.0\)/);
  assert.doesNotMatch(page.text, /totem register|Afficher les limites/);
  assert.match((await lead.get('/acteurs/carte')).text, /Afficher les limites/);
});

onPeople('a list with only latitudes and longitudes is drawn', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Latitude;Longitude\nDune;41,93;8,74\nCorail;-20,89;55,45\n'),
  );
  const page = await world.visitor().get('/acteurs/carte');
  const drawn = (selector: string) => page.root.querySelectorAll(`[data-map=narrow] ${selector}`);
  assert.deepEqual(
    drawn('.p-head').map((one) => one.text),
    ['Corse-du-Sud', 'La Réunion'],
  );
  assert.equal(drawn('.p-ended').length, 2);
  assert.match(page.text, /2 organisations sont placées à leur adresse/);
  assert.doesNotMatch(page.text, /Base Adresse Nationale/);
});

onPeople('one switch brings contours and the base map, to the map pages of one territory', async (world) => {
  const { server, mocked, lead } = await withMock(world, contours);
  const tiles = async (path: string): Promise<boolean[]> => {
    const response = await mocked.visitor().raw(path);
    assert.equal(response.headers.get('x-tile-origin'), null);
    const policy = response.headers.get('content-security-policy') ?? '';
    return [
      policy.includes(`connect-src 'self' ${server.base}`),
      (await response.text()).includes(`${server.base}/wmts?`),
    ];
  };
  assert.deepEqual(await tiles('/acteurs/carte'), [false, false]);
  assert.match(
    (await lead.post('/territoire/carte/adresses', { addresses: 'Brume;1 rue de Siam' })).text,
    /Activez d’abord/,
  );
  assert.equal(server.calls.length, 0);
  assert.match(
    (await switchTo(lead, 'yes')).text,
    /sont activés\. Communes de la carte : 11\. Avec un contour : 11\./,
  );
  assert.deepEqual(
    // A set: the write-leak test sends a form several times.
    [...new Set(server.calls.map((one) => one.path))],
    ['29', '974'].map((code) => `/departements/${code}/communes?fields=code&format=geojson&geometry=contour`),
  );
  // The first address twice: the second answer comes from the page cache.
  for (const path of ['/acteurs/carte', '/acteurs/carte', '/en/integrer/carte'])
    assert.deepEqual(await tiles(path), [true, true], path);
  const other = await territoryLead(mocked, 'Armor', 'lead@armor.invalid');
  await saveForm(other, '/acteurs/nouveau', { name: 'Dune', kind: 'sme', commune: 'Brest' });
  for (const path of ['/acteurs', '/integrer/paysage', '/territoires/armor/acteurs/carte'])
    assert.deepEqual(await tiles(path), [false, false], path);
  await switchTo(lead, '');
  assert.deepEqual(await tiles('/acteurs/carte'), [false, false]);
  assert.match((await lead.get('/acteurs/carte')).text, /11 communes dessinées.*API Découpage administratif/);
  await server.close();
});

onPeople('a failing service is named, and what came before is kept', async (world) => {
  let failure: Played | null = null;
  const { server, lead } = await withMock(world, (url) =>
    failure && /974|Corail/.test(url.href)
      ? failure
      : url.pathname === '/geocodage/search'
        ? addressFound()
        : contours(url),
  );
  const addresses = 'Algolab ; 1 rue de Siam\nCorail ; 2 rue du Corail';
  for (const [played, said] of failures) {
    failure = played;
    server.calls.length = 0;
    const page = await switchTo(lead, 'yes');
    assert.match(page.text, said);
    assert.match((await lead.get('/territoire/carte')).text, /sont activés.*Avec un contour : 8\./);
    const refused = await lead.post('/territoire/carte/adresses', { addresses });
    assert.match(refused.text, said);
    assert.equal(refused.form('Chercher les adresses').fields['addresses'], addresses);
  }
  // In the last round, nothing that was stored is asked again, and the redirection is not followed.
  assert.deepEqual(
    server.calls.filter(({ path }) => !/974|Corail/.test(path)),
    [],
  );
  failure = null;
  assert.match((await switchTo(lead, 'yes')).text, /Avec un contour : 11\./);
  await server.close();
});

onPeople('a service that never answers is given up', async (world) => {
  const { server, lead } = await withMock(world, () => 'never', 20);
  assert.match((await switchTo(lead, 'yes')).text, /met trop de temps à répondre/);
  await server.close();
});

onPeople('addresses become points; each doubtful line is named', async (world) => {
  const { server, lead } = await withMock(world, (url) =>
    url.pathname === '/geocodage/search'
      ? addressFound(url.href.includes('vague') ? { score: 0.2 } : {})
      : contours(url),
  );
  await switchTo(lead, 'yes');
  const send = async (addresses: string) => (await sendAddresses(lead, addresses)).text;
  const points = async (query = '') =>
    JSON.parse((await lead.get(`/acteurs/carte/couches${query}`)).body).actors;
  assert.match(await send('ALGOLAB\t1 rue de Siam\t29200'), /Algolab 1 Rue de Siam 29200 Brest/);
  assert.match(
    server.calls.at(-1)?.path ?? '',
    /^\/geocodage\/search\?q=1\+rue\+de\+Siam\+29200\+Brest&index=address/,
  );
  assert.deepEqual(await points(), [{ slug: 'algolab', name: 'Algolab', centre: [-4.4925, 48.3853] }]);
  assert.deepEqual(await points('?q=brume'), []);
  assert.match(
    (await lead.get('/acteurs/carte')).text,
    /1 organisation est placée à son adresse.*Base Adresse Nationale/,
  );
  const refused = await send('Brume;rue vague\nCorail;1 rue de Siam\nPersonne;1 rue\nAlgolab');
  for (const said of [
    /Brume : adresse introuvable/,
    /Corail \(Saint-Denis\) → 1 Rue/,
    /Personne : aucune organisation/,
    /Algolab : écrivez le nom/,
  ])
    assert.match(refused, said);
  assert.match(await send('a;b\n'.repeat(51)), /au plus 50 lignes/);
  await saveForm(lead, '/acteurs/algolab/modifier', { position: '48.4, -4.5' });
  assert.deepEqual((await points())[0].centre, [-4.5, 48.4]);
  await saveForm(lead, '/acteurs/algolab/modifier', { position: '' });
  await send('/algolab ;');
  assert.deepEqual(await points(), []);
  await server.close();
});

async function sendAddresses(lead: Visitor, addresses: string): Promise<SeenPage> {
  return lead.submit(await lead.get('/territoire/carte/adresses'), 'Chercher les adresses', {
    'Organisations et adresses': addresses,
  });
}

async function importOwn(
  lead: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  name: string,
): Promise<void> {
  await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, content, name)));
}

async function placesByName(world: World): Promise<Record<string, string>> {
  const rows = await storedRows(world, 'register.actor');
  return Object.fromEntries(
    rows.map((row) => [
      row['name'],
      [row['commune_code'], row['city'], row['country']].filter(Boolean).join(' '),
    ]),
  );
}

onPeople('addresses, departments and postcodes place the rows of one list after another', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  for (const name of ['addresses.csv', 'department-name.csv', 'overseas-towns.csv'])
    await importOwn(lead, caseBytes(`directories/${name}`), name);
  await importOwn(lead, 'Société;Adresse;Région\nZelvia;3 rue Haute, Valence;Occitanie\n', 'suite.csv');
  await saveForm(lead, '/acteurs/nouveau', {
    name: 'Ombrix',
    kind: 'startup',
    commune: 'Sophia Antipolis',
    postcode: '06560',
  });
  assert.partialDeepStrictEqual(await placesByName(world), {
    Gorvelle: '75056',
    'Halmont Optique': '63113',
    Isquerre: '38565',
    Jaspeline: '49007',
    Opaldis: '92007',
    'Pervanche Data': '26362',
    'Rava Drones': '98715',
    'Vacoa Jeux': '97411',
    Zelvia: '82186',
    Ombrix: '06152',
  });
  (await lead.get('/acteurs/gorvelle')).shows('Tanneurs');
  (await world.visitor().get('/acteurs/gorvelle')).lacks('Tanneurs');
});

onPeople('a company abroad is imported, typed, mapped, exported and corrected', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  await importOwn(
    lead,
    'Nom;Ville;Pays\nAlgolab;Brest;France\nBrume;Londres;UK\nCorail;London;GB\nDunea;Vienne;Autriche\n',
    'a.csv',
  );
  await saveForm(lead, '/acteurs/nouveau', { name: 'Ombrix', kind: 'startup', commune: 'Berlin, Allemagne' });
  assert.equal((await saveForm(lead, '/acteurs/ombrix/modifier', { country: 'Zorglub' })).status, 422);
  const [london, ...others] = (await visitor.get('/acteurs/carte')).rows(abroadWords.abroadCaption);
  assert.equal(others.length, 2);
  london.cell(mapWords.count).is('2');
  const listed = await visitor.follow(london, 'Londres, Royaume-Uni');
  listed.shows('Brume', 'Corail');
  listed.lacks('Dunea');
  const exported = (await lead.get('/acteurs.csv')).body;
  assert.match(exported, /,row_version,other_links,city_abroad,country\r?\n/);
  await importOwn(lead, exported.replace('Vienne,AT', 'Lugano,CH'), 'acteurs.csv');
  const table = (await lead.get('/territoire/acteurs.csv')).body;
  await importOwn(lead, table.replace('Londres', 'Leeds'), 'organisations.csv');
  await saveForm(lead, '/acteurs/ombrix/modifier', { name: 'Ombrix Labs' });
  assert.deepEqual(await placesByName(world), {
    Algolab: '29019',
    Brume: 'Leeds GB',
    Corail: 'London GB',
    Dunea: 'Lugano CH',
    'Ombrix Labs': 'Berlin DE',
  });
});

onPeople('a territory abroad says where it is, and its towns are read in its country', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const [path, abroad] = ['/territoire/perimetre/modifier', { city: 'Montréal', country: 'CA' }];
  assert.equal((await saveForm(lead, path, { city: 'Laval' })).status, 422);
  await saveForm(lead, path, { city: 'Montréal', country: 'Canada' });
  await lead.post(path, { perimeter: '' });
  assert.partialDeepStrictEqual(await storedRow(world, 'register.map_setting'), abroad);
  await importOwn(lead, 'Nom;Ville\nAlgolab;Laval\nBrume;Paris\n', 'a.csv');
  assert.deepEqual(await placesByName(world), { Algolab: 'Laval CA', Brume: '75056' });
  const { territory } = JSON.parse((await world.visitor().get('/.well-known/totem.json')).body);
  assert.deepEqual([territory.abroad, territory.departments], [abroad, []]);
});

onPeople('the map lists its leading towns, and the others on further pages', async (world) => {
  const rows = [...frenchCommunes().byCode.keys()].slice(0, 25).map((code) => `Atelier${code};${code}`);
  await importOwn(await world.enter('mandate/territory-lead'), `Nom;Code INSEE\n${rows.join('\n')}`, 'a.csv');
  const townsAt = async (query: string): Promise<number> =>
    (await world.visitor().get(`/acteurs/carte${query}`)).find('table', mapWords.caption).all('link').length;
  assert.deepEqual([await townsAt(''), await townsAt('?communes=2')], [20, 5]);
});
