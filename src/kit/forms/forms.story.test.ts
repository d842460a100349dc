import assert from 'node:assert/strict';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { exampleId } from '../base/ids.ts';
import { formWords } from './messages.ts';

const path = '/territoire/registre';
const lead = 'mandate/territory-lead';

function fieldsOf(page: SeenPage): Record<string, string> {
  return page.form('Enregistrer').fields;
}

async function signInAgain(visitor: Visitor): Promise<void> {
  await visitor.post('/entrer-comme', { mandate: exampleId(lead) });
}

async function sendExpired(world: World, visitor: Visitor, typed: Record<string, string>): Promise<string> {
  const fields = fieldsOf(await visitor.get(path));
  world.at('2026-11-24T09:00:00Z');
  const signIn = await visitor.post(path, { ...fields, ...typed });
  signIn.shows(formWords.expired);
  return new URL(signIn.path, 'http://localhost').searchParams.get('vers') ?? '';
}

story('the second of two edits is told, and saving again keeps both people’s changes', async (world) => {
  const [anna, bruno] = [await world.enter(lead), await world.enter(lead)];
  const [first, second] = [fieldsOf(await anna.get(path)), fieldsOf(await bruno.get(path))];
  await anna.post(path, { ...first, headingFr: 'Titre d’Anna', leadFr: 'Texte d’Anna' });

  const told = await bruno.post(path, { ...second, leadFr: 'Texte de Bruno', notesFr: 'Note de Bruno' });
  assert.equal(told.status, 409);
  assert.equal(told.root.querySelector('#error-summary-title')?.text, formWords.changedTitle.fr);
  assert.match(told.text, /L’autre personne a enregistré « Texte d’Anna »/);
  assert.equal(fieldsOf(await anna.get(path))['leadFr'], 'Texte d’Anna');

  assert.equal((await bruno.post(path, fieldsOf(told))).status, 200);
  const { headingFr, leadFr, notesFr } = fieldsOf(await anna.get(path));
  assert.deepEqual([headingFr, leadFr, notesFr], ['Titre d’Anna', 'Texte de Bruno', 'Note de Bruno']);
});

story('a post without its version replaces no stored value', async (world) => {
  const anna = await world.enter(lead);
  await anna.post(path, { ...fieldsOf(await anna.get(path)), leadFr: 'Texte d’Anna', notesFr: '' });
  const { _version, once, ...shown } = fieldsOf(await anna.get(path));
  for (const leadFr of ['Autre texte', '']) {
    const told = await anna.postExactly(path, { ...shown, leadFr });
    told.withStatus(409).shows(formWords.versionMissing);
    assert.equal(fieldsOf(await anna.get(path))['leadFr'], 'Texte d’Anna');
  }
  (await anna.postExactly(path, { ...shown, notesFr: 'Note' })).withStatus(303);
  await anna.post(path, { ...shown, leadFr: 'Autre texte' });
  assert.equal(fieldsOf(await anna.get(path))['leadFr'], 'Autre texte');

  const post = '/actualites/le-totem-ouvre/modifier';
  const title = async (): Promise<string | undefined> =>
    (await anna.get(post)).root.querySelector('[name=titleFr]')?.getAttribute('value');
  const before = await title();
  const { version, _version: _, ...edited } = fieldsOf(await anna.get(post));
  (await anna.postExactly(post, { ...edited, titleFr: 'Autre titre' })).withStatus(409, 422);
  assert.equal(await title(), before);
});

story('a save is confirmed once, at the usual address', async (world) => {
  const anna = await world.enter(lead);
  const saved = await anna.post(path, { ...fieldsOf(await anna.get(path)), notesFr: 'Note d’Anna' });
  assert.equal(saved.path, '/acteurs');
  assert.match(saved.text, /Vos modifications sont enregistrées/);
  assert.doesNotMatch((await anna.get('/acteurs')).text, /Vos modifications sont enregistrées/);
});

story('a form with its own version number warns of an edit when it is refused for a field', async (world) => {
  // With `_version`, the first two would be merged instead.
  const cases = [
    [lead, '/actualites/le-totem-ouvre/modifier', 'titleFr', { happenedOn: '31/31/2026', _version: '' }],
    [lead, '/territoire/pages/accueil/en-tete', 'titleFr', { titleFr: 'x'.repeat(3000), _version: '' }],
    [
      'mandate/council-secretariat',
      '/conseil/deliberations/soutien-digital-grenoble-2014/complement',
      'wordingFr',
      { present: 'douze' },
    ],
  ] as const;
  const warns = (page: SeenPage) => page.body.includes(formWords.changedSinceOpened.fr);
  for (const [mandate, address, field, mistake] of cases) {
    const [anna, bruno] = [await world.enter(mandate), await world.enter(mandate)];
    const open = async (visitor: Visitor): Promise<Record<string, string>> => ({
      ...fieldsOf(await visitor.get(address)),
      ...(address.endsWith('complement') && { reason: 'Relecture', sourceTitle: 'Registre' }),
    });
    const opened = await open(anna);
    const alone = await anna.post(address, { ...opened, ...mistake });
    assert.deepEqual([alone.status, warns(alone)], [422, false], address);

    await bruno.post(address, { ...(await open(bruno)), [field]: 'Texte de Bruno' });
    const told = await anna.post(address, { ...fieldsOf(alone), ...mistake });
    assert.deepEqual([told.status, warns(told)], [422, true], address);
    assert.match(told.text, /À corriger avant de continuer/, address);
    assert.ok(told.root.querySelector('[aria-invalid=true]'), address);
    assert.equal((await open(bruno))[field], 'Texte de Bruno');

    const { version = '', once = '' } = fieldsOf(told);
    await anna.post(address, { ...opened, version, once, [field]: 'Texte d’Anna' });
    assert.equal((await open(bruno))[field], 'Texte d’Anna', 'once warned, the person can save');
  }
});

story('a form sent again after the Back button, or without its version, is accepted', async (world) => {
  const anna = await world.enter(lead);
  const fields = fieldsOf(await anna.get(path));
  await anna.post(path, { ...fields, headingFr: 'Un' });
  assert.equal((await anna.post(path, { ...fields, headingFr: 'Deux' })).status, 200);
  assert.equal(fieldsOf(await anna.get(path))['headingFr'], 'Deux');
  assert.equal((await anna.post(path, { headingFr: 'Trois' })).status, 200);
  assert.equal(fieldsOf(await anna.get(path))['headingFr'], 'Trois');
});

story('text typed after the sign-in expired comes back in its form, in that browser only', async (world) => {
  const anna = await world.enter(lead);
  const back = await sendExpired(world, anna, { leadFr: 'Écrit <b>hier</b> soir' });
  const other = await world.enter(lead);
  assert.doesNotMatch((await other.get(back)).body, /Écrit/);

  await signInAgain(anna);
  const resumed = await anna.get(back);
  assert.equal(fieldsOf(resumed)['leadFr'], 'Écrit <b>hier</b> soir');
  assert.notEqual(fieldsOf(await anna.get(path))['leadFr'], 'Écrit <b>hier</b> soir');
  await anna.post(path, fieldsOf(resumed));
  assert.equal(fieldsOf(await anna.get(path))['leadFr'], 'Écrit <b>hier</b> soir');
  assert.match((await anna.get(back)).text, /Aucune saisie à récupérer/);
});

story('a link from the operator also leads back to the text, until the person signs out', async (world) => {
  const anna = await world.enter(lead);
  await sendExpired(world, anna, { leadFr: 'Texte d’Anna' });
  const signInByLink = async (): Promise<SeenPage> => {
    const { link } = await issuePersonalLinks(world.ctx, 'territory-lead@exemple.invalid', '');
    return anna.post(link ?? '', {});
  };
  assert.equal(fieldsOf(await signInByLink())['leadFr'], 'Texte d’Anna');
  await anna.post('/sortie', {});
  assert.equal((await signInByLink()).path, '/mon-espace');
});

story('a form taken up after a sign-in is still checked against edits made meanwhile', async (world) => {
  const anna = await world.enter(lead);
  const back = await sendExpired(world, anna, { leadFr: 'Texte d’Anna' });
  await (await world.enter(lead)).post(path, { leadFr: 'Texte de Bruno' });
  await signInAgain(anna);
  assert.equal((await anna.post(path, fieldsOf(await anna.get(back)))).status, 409);
  world.at('2026-11-25T09:01:00Z');
  await signInAgain(anna);
  assert.doesNotMatch((await anna.get(back)).body, /Texte d’Anna/);
});

story('a date is read day first in French, and an ambiguous one is refused in English', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const hub = { place: 'Oslo, NO', status: 'project', source: 'Communiqué' };
  const english = await office.post('/en/international/hubs/statut', { ...hub, since: '03/04/2026' });
  assert.equal(english.status, 422);
  assert.match(english.text, /can be read two ways/);
  assert.equal(english.root.querySelector('#f-since')?.getAttribute('value'), '03/04/2026');
  const french = await office.post('/international/hubs/statut', { ...hub, since: '03/04/2026' });
  assert.match(french.text, /Oslo.*3 avril 2026/);
});
