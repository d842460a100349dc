import assert from 'node:assert/strict';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decide, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { SeenPage, type Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';

const team = (world: World) => world.enter('mandate/territory-lead');

/** Sends the form with these texts by their names, and these boxes ticked: [field, what is taken off]. */
async function ask(
  visitor: Visitor,
  page: SeenPage,
  texts: Readonly<Record<string, string>>,
  boxes: readonly (readonly [string, string])[],
): Promise<SeenPage> {
  const form = page.form('Envoyer ces corrections');
  const body = new URLSearchParams({ ...form.fields, ...texts });
  for (const [field, text] of boxes) body.append(`remove-${field}`, text);
  const answer = await visitor.raw(form.action, { method: 'POST', body });
  if (answer.status === 303) return visitor.get(answer.headers.get('location') ?? '');
  return new SeenPage(answer.status, form.action, await answer.text(), answer.headers);
}

function openFirst(lead: Visitor): Promise<SeenPage> {
  return openItem(lead, 'corrections');
}

async function json(visitor: Visitor, slug: string): Promise<Record<string, unknown>> {
  const text = await (await visitor.raw(`/acteurs/${slug}.json`)).text();
  return JSON.parse(text).actor;
}

story(
  'an actor that has no website any more says so; the old one stays readable, and comes back',
  async (world) => {
    world.at('2026-11-24T09:00:00Z');
    const visitor = world.visitor();
    const form = await openLink(visitor, 'minalogic', 'contact@minalogic.com');
    assert.doesNotMatch(form.text, /Nom : retirer|Type : retirer|Type d’organisation : retirer/);
    const sent = await ask(visitor, form, { website: '' }, []);
    assert.match(sent.text, /Votre demande a été envoyée/);
    assert.match((await visitor.get('/acteurs/minalogic')).text, /Site https:\/\/www\.minalogic\.com/);

    const lead = await team(world);
    const asked = await openFirst(lead);
    assert.match(
      asked.text,
      /Site https:\/\/www\.minalogic\.com aucune valeur : cette information est fausse ou périmée/,
    );
    const done = await decide(lead, asked, 'accept');
    assert.doesNotMatch(done.text, /Une autre source reste affichée/);
    assert.match((await visitor.get('/boite-locale')).text, /Site, retirer ce qui est affiché : accepté/);

    assert.match((await visitor.get('/acteurs/minalogic')).text, /Site non connu/);
    assert.equal((await json(visitor, 'minalogic'))['website'], null, 'unknown is no empty text');
    const row = /^minalogic,.*$/m.exec(await (await visitor.raw('/acteurs.csv')).text())?.[0] ?? 'none';
    assert.match(row, /,2005,,,/, 'no website in files either');
    const read = await visitor.get('/acteurs/minalogic/valeurs');
    assert.equal(read.status, 200);
    assert.doesNotMatch(read.text, /https:\/\/www\.minalogic\.com /);
    const values = await lead.get('/acteurs/minalogic/valeurs');
    assert.match(values.text, /suit le même ordre de priorité/, 'the rule is said');
    assert.match(values.text, /Information affichée comme non connue, car elle a été démentie\./);
    assert.match(
      values.text,
      /https:\/\/www\.minalogic\.com .*aucune valeur .* affichée .*Déclaration de l’acteur, Minalogic/,
    );
    assert.match(
      (await visitor.get('/en/acteurs/minalogic/valeurs')).text,
      /no value: this information is wrong/,
    );

    await undo(lead, done);
    assert.match((await visitor.get('/acteurs/minalogic')).text, /Site https:\/\/www\.minalogic\.com/);
  },
);

story(
  'a list read since that gives the website shows it again; the team may hold to what the actor said',
  async (world) => {
    world.at('2026-11-24T09:00:00Z');
    const visitor = world.visitor();
    const form = await openLink(visitor, 'minalogic', 'contact@minalogic.com');
    await ask(visitor, form, { website: '' }, []);
    const early = await team(world);
    await decide(early, await openFirst(early), 'accept');
    const later = { source: { title: 'Annuaire de décembre', readOn: '2026-12-01' } };
    world.at('2026-12-02T09:00:00Z');
    const lead = await team(world);
    const checked = await judgeList(lead, 'Nom;Site\nMinalogic;https://www.minalogic.com\n', later);
    assert.match(checked.text, /aucune valeur : cette information est fausse ou périmée/);
    await confirmImport(lead, checked);
    assert.match((await visitor.get('/acteurs/minalogic')).text, /Site https:\/\/www\.minalogic\.com/);
    const choice = await lead.get('/acteurs/minalogic/valeurs/website');
    const denied = choice.root
      .querySelectorAll('label')
      .find((one) => one.text.includes('aucune valeur'))
      ?.getAttribute('for');
    const value = choice.root.querySelector(`#${denied}`)?.getAttribute('value') ?? '';
    assert.notEqual(value, '');
    const chosen = choice.form('Enregistrer');
    await lead.post(chosen.action, { ...chosen.fields, value });
    assert.match((await visitor.get('/acteurs/minalogic')).text, /Site non connu/);
  },
);

story('of several other names one goes and one comes, each answered apart', async (world) => {
  world.at('2026-11-24T09:00:00Z');
  const visitor = world.visitor();
  assert.match((await visitor.get('/acteurs?q=GIFT')).text, /Linksium/);
  const form = await openLink(visitor, 'linksium', 'quelqu-un@exemple.invalid');
  const sent = await ask(visitor, form, { other_names: 'Linksium Alpes' }, [['other_names', 'GIFT']]);
  assert.match(sent.text, /Votre demande a été envoyée/);
  const lead = await team(world);
  const asked = await openFirst(lead);
  assert.match(asked.text, /à retirer : la valeur « GIFT » est fausse ou périmée/);
  const done = await decide(lead, asked, 'amend', { take: ['other_names'], reason: 'Nom d’usage interne.' });
  assert.match(
    (await visitor.get('/boite-locale')).text,
    /Autres noms : refusé\. Motif : Nom d’usage interne\./,
  );
  assert.match((await visitor.get('/boite-locale')).text, /Autres noms, retirer « GIFT » : accepté/);
  assert.deepEqual((await json(visitor, 'linksium'))['otherNames'], ['SATT Linksium Grenoble Alpes']);
  assert.equal((await visitor.get('/acteurs?q=GIFT')).root.querySelectorAll('.card-title a').length, 0);
  assert.doesNotMatch((await visitor.get('/acteurs/linksium/valeurs')).text, /« GIFT »|GIFT n’est plus/);
  const values = await lead.get('/acteurs/linksium/valeurs');
  assert.match(values.text, /valeurs sont affichées, sauf celles qui ont été démenties/);
  assert.match(values.text, /GIFT n’est plus affichée/);
  // Lists go on writing it: they still mean this actor, unless their row is a company.
  const checked = await judgeList(lead, 'Nom;Commune;Type\nGIFT;Grenoble;Incubateur\n');
  assert.doesNotMatch(checked.text, /Organisations créées \([1-9]/);
  await undo(lead, done);
  assert.match((await visitor.get('/acteurs?q=GIFT')).text, /Linksium/);
});

story('only what is shown can be removed, and a refused removal changes nothing', async (world) => {
  world.at('2026-11-24T09:00:00Z');
  const visitor = world.visitor();
  const form = await openLink(visitor, 'minalogic', 'contact@minalogic.com');
  const moved = await ask(visitor, form, {}, [['other_names', 'Ailleurs']]);
  assert.equal(moved.status, 422);
  assert.match(moved.text, /Vous n’avez rien modifié/);
  await ask(visitor, form, { website: '', layer: '', commune: '' }, []);
  const lead = await team(world);
  await decide(lead, await openFirst(lead), 'amend', { take: ['commune'], reason: 'Le site répond.' });
  const page = await visitor.get('/acteurs/minalogic');
  assert.match(page.text, /Site https:\/\/www\.minalogic\.com/);
  assert.match(page.text, /Commune non connue/);
});
