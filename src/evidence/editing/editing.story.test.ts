import assert from 'node:assert/strict';
import { territoryLead } from '../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { entryRefusals } from '../core/forms.messages.ts';
import { allFigures, findFigures, listEvents, listIndicators, listSources } from '../public.ts';

const base = '/chiffres/gestion';
const save = 'Enregistrer le chiffre';
const jobs = {
  'Nom de l’indicateur': 'Emplois',
  Définition: 'Salariés <b>déclarés</b>',
  Unité: 'emplois',
  Valeur: '1 250,5',
  'Date du chiffre': '6/2025',
  'Titre du document': 'Enquête annuelle',
};

async function addFigure(
  who: Visitor,
  typed: Record<string, string> = {},
  path = `${base}/nouveau`,
): Promise<SeenPage> {
  return who.submit(await who.get(path), save, { ...jobs, ...typed });
}

function links(page: SeenPage, text: string): string[] {
  return page.root
    .querySelectorAll('main a')
    .filter((one) => one.text === text)
    .map((one) => one.getAttribute('href') ?? '');
}

onPeople(
  'one submission records an indicator, an internal source and a figure, then returns to the dossier',
  async (world) => {
    const editor = await world.enter('mandate/territory-editor');
    const form = await editor.get(`${base}/nouveau?indicateur=postes&retour=/sources`);
    const refused = await editor.submit(form, save, { ...jobs, Valeur: 'beaucoup' });
    const back = await editor.submit(refused, save, { Valeur: '1 250,5' });
    await editor.submit(refused, save, { Valeur: '1 250,5' });
    const [only] = await allFigures(world.ctx);
    assert.equal(only?.indicator.slug, 'postes');
    assert.deepEqual(
      only.figures.map((one) => [one.value, one.asOf]),
      [[1250.5, '2025-06']],
    );
    assert.equal(back.path, `/sources?chiffre=${only.figures[0]?.id}`);
    const page = await world.visitor().get('/en/chiffres');
    assert.match(
      page.text,
      /1,250\.5 emplois.*Salariés <b>déclarés<\/b>.*Enquête annuelle \(internal document\)/,
    );
    assert.equal((await addFigure(editor, {}, `${base}/nouveau?retour=//ailleurs.example`)).path, base);
  },
);

onPeople('a refused figure names the cause, keeps what was typed and writes nothing', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const cases: [Record<string, string>, RegExp][] = [
    [{ Valeur: '12 emplois' }, /un nombre sans unité/],
    [{ Valeur: '1.250' }, /Ce nombre est ambigu/],
    [{ Valeur: '' }, /soit un nombre, soit un texte/],
    [{ 'Texte à la place': 'dix' }, /soit un nombre, soit un texte/],
    [{ 'Date du chiffre': '30/02/2025' }, /une date valide/],
    [{ 'Date du chiffre': '' }, /Date du chiffre —/],
    [{ 'Titre du document': '' }, /Titre du document —/],
    [{ 'Adresse web': 'javascript:alert(1)' }, /commence par https/],
  ];
  for (const [typed, message] of cases) {
    const page = await addFigure(lead, typed);
    assert.equal(page.status, 422);
    assert.match(page.text, message);
    assert.equal(page.form(save).fields['definitionFr'], jobs.Définition);
  }
  assert.deepEqual(await listIndicators(world.ctx, 'fr'), []);
  await addFigure(lead);
  assert.match((await addFigure(lead)).text, /déjà un indicateur de ce nom/);
  assert.equal((await listSources(world.ctx)).length, 1);
});

onPeople('a figure’s faults come at once, and a post may hold more than the page asks', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const typed = {
    nameFr: 'Emplois',
    definitionFr: 'Salariés',
    value: '12',
    asOf: '03/04/2025',
    perimeterFr: 'Ici',
    sourceTitleFr: 'Bilan',
    sourcePublisher: 'Équipe',
  };
  const asked = await lead.post(`/en${base}/nouveau`, { ...typed, value: '1.200' });
  assert.deepEqual(Object.keys(asked.refusals()), ['value', 'asOf']);
  await lead.post(`/en${base}/nouveau`, {
    ...typed,
    asOf: '3 April 2025',
    rivals: 'yes',
    sourceNoteFr: 'Page 3',
  });
  const [{ indicator, figures }] = await allFigures(world.ctx);
  assert.deepEqual(
    [indicator.reading, figures[0].asOf, figures[0].source.note.fr],
    ['rivals', '2025-04-03', 'Page 3'],
  );
  const chosen = { indicator: indicator.id, source: figures[0].source.id };
  const refused = await lead.post(`${base}/nouveau`, {
    ...typed,
    ...chosen,
    value: '12 %',
    asOf: '',
    noteEn: 'Only',
  });
  assert.deepEqual(refused.refusals(entryRefusals), {
    indicator: 'CHOSEN_AND_NEW',
    noteFr: 'REQUIRED',
    value: 'NUMBER_INVALID',
    asOf: 'REQUIRED',
    source: 'CHOSEN_AND_NEW',
  });
});

onPeople('a figure is corrected or withdrawn once, and only its editors still see it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const [first = ''] = links(await addFigure(lead), 'Corriger');
  const [second = ''] = links(await lead.submit(await lead.get(first), save, { Valeur: '1300' }), 'Corriger');
  assert.match((await lead.get('/chiffres.csv')).body, /1300/);
  assert.equal((await lead.post(`${first}/retrait`, { reason: 'Trop tard' })).status, 422);
  const stale = await lead.get(second);
  await lead.submit(await lead.get(`${second}/retrait`), 'Retirer le chiffre', { Motif: 'Doublons' });
  assert.match((await lead.submit(stale, save, { Valeur: '7' })).text, /déjà été corrigé ou retiré/);
  assert.deepEqual(await allFigures(world.ctx), []);
  assert.equal((await findFigures(world.ctx, [second.slice(-36)]))[0]?.figure.withdrawn, 'Doublons');
  assert.match(
    (await lead.get('/chiffres/emplois')).text,
    /valeurs, corrigées 1 250,5.*retirées 1 300.*Doublons/,
  );
  const read = await world.visitor().get('/chiffres/emplois');
  assert.equal(read.status, 200);
  assert.doesNotMatch(read.text, /1 250,5|1 300|Doublons/);
});

onPeople('events are listed by date, whatever the order of entry, and can be withdrawn', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const titles = async () => (await listEvents(world.ctx, 'digital-grenoble')).map((one) => one.title.en);
  const add = (fields: Record<string, string>) =>
    lead.post(`${base}/evenements/nouveau`, { sourceTitleFr: 'Bilan', sourcePublisher: 'Équipe', ...fields });
  await add({ titleFr: 'Ouverture', at: '2025' });
  const list = await add({ titleFr: 'Fondation', at: '03/2021' });
  assert.match(
    (await add({ titleFr: 'X', notBefore: '2025', notAfter: '2024' })).text,
    /postérieure ou égale à la date/,
  );
  assert.match(
    (await add({ titleFr: 'X', at: '2025', notAfter: '2026' })).text,
    /soit une date, soit une période/,
  );
  assert.deepEqual(await titles(), ['Fondation', 'Ouverture']);
  await lead.submit(await lead.get(links(list, 'Retirer')[0] ?? ''), 'Retirer l’événement');
  assert.deepEqual(await titles(), ['Ouverture']);
});

story('each territory and the programme publish and change their own evidence only', async (world) => {
  const armor = await territoryLead(world, 'Armor', 'armor@example.org');
  const lead = await world.enter('mandate/territory-lead');
  const office = await world.enter('mandate/programme-office');
  await addFigure(lead, { Valeur: '111222' });
  await addFigure(office, { Valeur: '555666' }, '/programme/chiffres/nouveau');
  await armor.post(`${base}/evenements/nouveau`, { titleFr: 'Fondation', mark: '?' });
  const list = await addFigure(armor, { Valeur: '333444', 'Titre du document': 'Enquête bretonne' });
  const read = async (path: string) => (await world.visitor().get(path)).body;
  const values = async (path: string) => (await read(path)).match(/\b(111222|333444|555666)\b/g);
  assert.deepEqual(await values('/chiffres.csv'), ['111222', '555666']);
  assert.deepEqual(await values('/territoires/armor/chiffres.csv'), ['333444']);
  assert.match(await read('/territoires/armor/chiffres.json'), /\/territoires\/armor\/chiffres\/emplois/);
  assert.doesNotMatch(await read('/sources'), /Enquête bretonne/);
  assert.match(await read('/donnees'), /href="\/territoires\/armor\/chiffres.csv"/);
  await (await world.enter('mandate/administrator')).post('/mandats/organisation', {
    name: 'Trégor',
    kind: 'council',
  });
  assert.match(await read('/donnees'), /href="\/assemblees\/tregor\/conseil\/deliberations.csv"/);
  const { files } = JSON.parse(await read('/donnees/autres.json')) as { files: { address: string }[] };
  for (const { address } of files) assert.equal((await world.visitor().raw(address)).status, 200, address);

  const forms = ['Corriger', 'Retirer', 'Modifier'].flatMap((text) => links(list, text));
  assert.equal(forms.length, 6);
  for (const path of forms) {
    assert.equal((await lead.post(path, { reason: 'x' })).status, 403, path);
    assert.equal(
      (await lead.post(path.replace('/territoires/armor', ''), { reason: 'x' })).status,
      404,
      path,
    );
  }
  const theirs = (await listSources(world.ctx)).find((one) => one.title.fr === 'Enquête bretonne');
  const borrowed = await addFigure(lead, {
    'Nom de l’indicateur': 'Autre',
    'Titre du document': '',
    'Source déjà': theirs?.id ?? '',
  });
  assert.match(borrowed.text, /Source déjà enregistrée —/);
});

story(
  'the forms carry every figure, indicator, source and event of the example without loss',
  async (world) => {
    const published = async (): Promise<unknown> =>
      JSON.parse(
        JSON.stringify(
          [await allFigures(world.ctx), await listEvents(world.ctx, 'digital-grenoble')],
          (key, value) => (['id', 'key', 'replaces'].includes(key) ? undefined : value),
        ),
      );
    const before = await published();
    for (const [role, home] of [
      ['territory-lead', base],
      ['programme-office', '/programme/chiffres'],
    ] as const) {
      const who = await world.enter(`mandate/${role}`);
      const list = await who.get(home);
      for (const [link, button] of [
        ['Corriger', save],
        ['Modifier', 'Enregistrer'],
      ] as const) {
        assert.ok(links(list, link).length >= 4);
        for (const path of links(list, link)) {
          const body = new URLSearchParams((await who.get(path)).form(button).fields);
          assert.equal((await who.raw(path, { method: 'POST', body })).status, 303, String(body));
        }
      }
    }
    assert.deepEqual(await published(), before);
  },
);

for (const [role, home] of [
  ['territory-lead', base],
  ['programme-office', '/programme/chiffres'],
] as const) {
  onPeople(`${role}: an indicator and a source are recorded alone, then used and edited`, async (world) => {
    const who = await world.enter(`mandate/${role}`);
    const send = async (link: string, button: string, typed: Record<string, string>): Promise<SeenPage> =>
      who.submit(await who.get(links(await who.get(home), link).at(-1) ?? ''), button, typed);
    await send('Ajouter un indicateur', 'Enregistrer', { Nom: 'Gestion', Définition: 'Coût annuel' });
    await send('Ajouter une source', 'Enregistrer', {
      Titre: 'Bilan',
      'Adresse web': 'https://example.org/b',
    });
    const [source] = await listSources(world.ctx);
    await send('Ajouter une valeur', save, {
      Valeur: '0',
      'Date du chiffre': '2025',
      'Source déjà': source?.id ?? '',
    });
    const list = await send('Modifier', 'Enregistrer', { Titre: 'Bilan révisé' });
    assert.match(
      (await world.visitor().get(`/en${links(list, 'Gestion')[0]}`)).text,
      /Coût annuel.* 0 .*Bilan révisé/,
    );
    assert.match((await send('Retirer', 'Retirer le chiffre', { Motif: 'Erreur' })).text, /Aucun chiffre/);
  });
}
