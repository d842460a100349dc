import assert from 'node:assert/strict';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { addFact, importFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, someSource } from '../../../../test/harness/import-steps.ts';
import { applied, leadInGrenoble, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import {
  chooseOwnFigures,
  chooseSelectedFigures,
  ownPage,
  twoCompanies,
} from '../../../../test/harness/publishing-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { factWords } from '../company-facts/messages.ts';
import { figureFaultWords, figureFormWords } from '../figures/messages.ts';

/** The markers that a visitor finds. */
async function published(world) {
  let text = '';
  for (const path of ['/acteurs/faits-entreprises.csv', '/acteurs/chiffres.csv'])
    text += (await world.visitor().get(path)).body;
  return [...new Set(text.match(/(?<=,)731\d{3}\b/g))].sort();
}

const definition = {
  ...someSource,
  definitionFr: 'Les salariés.',
  countedFr: 'Tous les sites.',
  unitFr: 'personnes',
  measure: 'number',
  kind: 'on_date',
};

function addFigure({ team, slug }, indicator, value) {
  return team.post(`/acteurs/${slug}/chiffres/nouveau`, {
    ...someSource,
    indicator,
    period: '2025',
    value,
    visibility: 'accounts',
  });
}

async function correct(world, { team, slug }, which, changes) {
  const { id } = await storedRow(world, 'register.standing_company_fact', which);
  await saveForm(team, `/acteurs/${slug}/faits/nouveau?remplace=${id}`, changes);
}

onPeople(
  'a list’s next version keeps hidden what the team hid, says so, and its undo publishes nothing',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const { a } = await twoCompanies(world);
    const list = (staff) =>
      previewed(
        lead,
        `Nom;Ville;Effectif 2025\nOrvalys;Meylan;${staff}\nTalvenor;Meylan;731001`,
        `${staff}.csv`,
      );
    await applied(lead, await list(731002));
    const second = await applied(lead, await list(731003));
    await chooseSelectedFigures(a, 'headcount', 'confidential');
    const preview = await list(731004);
    preview.shows((lang) => `Effectif 2025 (${factWords.confidential[lang]})`, '731 003', '731 004');
    const third = await applied(lead, preview);
    assert.deepEqual(await published(world), ['731001']);
    await undo(lead, third);
    await undo(lead, second);
    assert.deepEqual(await published(world), ['731001']);
    await chooseSelectedFigures(a, 'headcount', 'public');
    assert.deepEqual(await published(world), ['731001', '731002']);
    await applied(lead, await list(731005));
    assert.deepEqual(await published(world), ['731001', '731005']);
  },
);

onPeople(
  'what an indicator measures is asked when its name does not say, and can be corrected',
  async (world) => {
    const { a, b } = await twoCompanies(world);
    const { team } = a;
    const form = (await team.get('/acteurs/indicateurs/nouveau')).form(figureFormWords.saveDefinition);
    const { mark: _, ...answers } = definition;
    const asked = await team.send(form, { ...answers, nameFr: 'Forces vives' });
    assert.deepEqual(asked.refusals(figureFaultWords), { topic: 'TOPIC_MISSING' });
    const wrong = await team.send(asked.form(figureFormWords.saveDefinition), { topic: 'turnover' });
    assert.deepEqual(wrong.refusals(figureFaultWords), { topic: 'TOPIC_UNIT' });
    await team.send(wrong.form(figureFormWords.saveDefinition), { topic: 'other' });
    await addFigure(a, 'forces-vives', '731001');
    await addFigure(b, 'forces-vives', '731002');
    await chooseOwnFigures(a, 'headcount', 'confidential');
    const setTopic = async (topic) =>
      team.send((await team.get('/acteurs/indicateurs')).form(figureFormWords.saveDefinition), { topic });
    for (const topic of ['staff', 'other', 'staff']) {
      await setTopic(topic);
      assert.deepEqual(await published(world), ['731002']);
    }

    await team.post('/acteurs/indicateurs/nouveau', { ...definition, nameFr: 'Collaborateurs' });
    await addFigure(a, 'collaborateurs', '731003');
    assert.deepEqual(await published(world), ['731002']);
    (await a.manager.get(ownPage)).shows('731 001', '731 003');
    await addFact(team, b.slug, 'headcount', { date: '2025', value: '731004', confidential: 'yes' });
    assert.deepEqual(await published(world), []);
    await chooseOwnFigures(a, 'headcount', 'public');
    assert.deepEqual(await published(world), ['731001', '731003']);
  },
);

onPeople(
  'a correction hides the other sources’ values, and only a correction made public ends the choice',
  async (world) => {
    const { a } = await twoCompanies(world);
    const { team, slug, id } = a;
    const add = (value, fields = {}) => addFact(team, slug, 'headcount', { date: '2025', value, ...fields });
    await add('731001');
    await add('731002', { title: 'Autre source' });
    await add('731003', { date: '2024' });
    await correct(world, a, { number: 731001 }, { confidential: 'yes' });
    assert.deepEqual(await published(world), ['731003']);
    const type = async (text) =>
      save(team, [
        (await rowsOf(team, 'colonne=headcount_2025')).find((row) => row.id === id),
        { headcount_2025: text },
      ]);
    await type('50-99');
    const { id: bracket } = await storedRow(world, 'register.actor_figure');
    await storedRow(world, 'register.figure_visibility', { figure_id: bracket, confidential: true });
    await type('731004');
    assert.deepEqual(await published(world), ['731003']);
    await correct(world, a, { number: 731004 }, { confidential: 'no' });
    await type('731005');
    assert.deepEqual(await published(world), ['731003', '731005']);
  },
);

onPeople(
  'a hidden round can be announced without its amount, and hides no round that is marked as separate',
  async (world) => {
    const { a } = await twoCompanies(world);
    const add = (date, value, fields = {}) => addFact(a.team, a.slug, 'round', { date, value, ...fields });
    await add('2025-01-10', '731001');
    await add('2025-03-10', '731002', { confidential: 'yes' });
    await add('2025-03-10', '');
    await add('2025-03-12', '731003');
    await add('2025-09-01', '731004', { separate: 'yes' });
    await correct(world, a, { cents: 73100100n }, { value: '731005', euros: '' });
    assert.deepEqual(await published(world), ['731004', '731005']);
    await storedRow(world, 'register.company_fact', { cents: null, confidential: false });
  },
);

onPeople('a file that was confidential by mistake can be undone and imported as public', async (world) => {
  const { team } = (await twoCompanies(world)).a;
  const file = 'Company;turnover 2024\nOrvalys;731001\n';
  await undo(team, await importFacts(team, file, { confidential: 'yes' }));
  const list = (accounts) =>
    previewed(team, 'Nom;Site;Ville;CA 2023\nOrvalys;orvalys.example;Meylan;731002', `${accounts}.csv`, {
      accounts,
    });
  await undo(team, await confirmImport(team, await list('confidential')));
  assert.deepEqual(await storedRows(world, 'register.figure_choice'), []);
  await importFacts(team, file, { confidential: '' });
  await confirmImport(team, await list('public'));
  assert.deepEqual(await published(world), ['731001', '731002']);
});

onPeople('an undo leaves hidden the figure of a profile that was merged since', async (world) => {
  const lead = await leadInGrenoble(world);
  const { a, b } = await twoCompanies(world);
  const list = (first) =>
    previewed(
      lead,
      `Nom;Ville;Effectif 2025\nOrvalys;Meylan;${first}\nTalvenor;Meylan;${first + 1}`,
      `${first}.csv`,
    );
  await applied(lead, await list(731001));
  await chooseSelectedFigures(b, 'headcount', 'confidential');
  await mergeProfiles(lead, [a.slug, b.slug], a.name);
  await undo(lead, await confirmImport(lead, await list(731003)));
  assert.deepEqual(await published(world), []);
  await separateProfile(lead, b.slug);
  assert.deepEqual(await published(world), []);
});

onPeople('a hidden round is not published for a new company when its row is renamed', async (world) => {
  const lead = await leadInGrenoble(world);
  const rounds = async (name, amount = 731002) => {
    const rows = [
      'Entreprise;Ville;Date;Montant',
      'Ubrac;Meylan;2025-01-05;731001 €',
      `${name};Meylan;2025-03-10;${amount} €`,
    ];
    return applied(lead, await previewed(lead, rows.join('\n'), `${name}.csv`));
  };
  await rounds('Gravix');
  await correct(world, { team: lead, slug: 'gravix' }, { cents: 73100200n }, { confidential: 'yes' });
  const renamed = await rounds('Quantique des Alpes');
  assert.deepEqual(await published(world), ['731001']);
  await undo(lead, renamed);
  await rounds('Gravix Energy', 731003);
  assert.deepEqual(await published(world), ['731001']);
});

onPeople('a next version and its undo leave each figure as public or as hidden as it was', async (world) => {
  const lead = await leadInGrenoble(world);
  const { a, b } = await twoCompanies(world);
  const list = async (first, second) =>
    confirmImport(
      lead,
      await previewed(
        lead,
        `Nom;Ville;Effectif 2025\nOrvalys;Meylan;${first}\nTalvenor;Meylan;${second}`,
        `${first}.csv`,
      ),
    );
  await list(731001, 731002);
  await chooseSelectedFigures(a, 'headcount', 'confidential');
  await addFact(lead, b.slug, 'headcount', { date: '2025', value: '731003', confidential: 'yes' });
  const second = await list(731004, 731002);
  await chooseSelectedFigures(a, 'headcount', 'public');
  assert.deepEqual(await published(world), ['731002', '731004']);
  await undo(lead, second);
  assert.deepEqual(await published(world), ['731002']);

  const api = await apiAs(world, 'territory-lead');
  const fact = { actorId: a.id, type: 'headcount', date: '2025' };
  await api.done('POST', '/facts', { ...fact, number: 731005 });
  await api.done('POST', '/facts', { ...fact, number: 731006, confidential: false });
  assert.deepEqual(await published(world), ['731002', '731006']);
});

onPeople(
  'a separation gives a profile back its corrected figure, and the choice that hides it',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const { a, b } = await twoCompanies(world);
    const list = async (staff) =>
      confirmImport(
        lead,
        await previewed(
          lead,
          `Nom;Ville;Effectif 2025\nUbrac;Meylan;731001\nTalvenor;Meylan;${staff}`,
          `${staff}.csv`,
        ),
      );
    await list(731002);
    await addFact(lead, a.slug, 'headcount', { date: '2025', value: '731003', confidential: 'yes' });
    await mergeProfiles(lead, [a.slug, b.slug], a.name);
    await list(731004);
    await separateProfile(lead, b.slug);
    await storedRow(world, 'register.standing_figure', { actor_id: b.id, number: '731004' });
    await list(731005);
    assert.deepEqual(await published(world), ['731001']);
  },
);

onPeople(
  'a next version does not publish the amount of a round that was announced without one',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const rounds = async (amount) => {
      const rows = [
        'Entreprise;Ville;Date;Montant',
        'Ubrac;Meylan;2025-01-05;731001 €',
        `Gravix;Meylan;2025-03-10;${amount}`,
      ];
      await applied(lead, await previewed(lead, rows.join('\n'), `levees${amount.length}.csv`));
    };
    await rounds('');
    await addFact(lead, 'gravix', 'round', { date: '2025-03-10', value: '731002', confidential: 'yes' });
    await rounds('731003 €');
    assert.deepEqual(await published(world), ['731001']);
  },
);
