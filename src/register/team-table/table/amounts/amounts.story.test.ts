import assert from 'node:assert/strict';
import { selectableCompanies } from '#register/actors/company-facts/facts.queries.ts';
import { factWords, overviewWords } from '#register/actors/company-facts/messages.ts';
import { figureWords } from '#register/actors/figures/messages.ts';
import { companiesTab, criteriaFields, writeRules } from '../../../../../test/harness/champions-steps.ts';
import { addFact } from '../../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../../test/harness/import-steps.ts';
import { exported, rowNames } from '../../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { draftReport, reportCard } from '../../../../../test/harness/report-steps.ts';
import { lastEntry, storedRows } from '../../../../../test/harness/stored.ts';
import { rowsOf, save, undo } from '../../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../../test/harness/world.ts';
import { measurerOf } from '../../../../champions/metrics/measure.rules.ts';
import { verdictNames } from '../../../../champions/selection/messages.ts';
import { tableWords } from '../messages.ts';
import { amountFaults, raisedFaults } from './faults.rules.ts';

const table = '/territoire/acteurs';

async function start(world) {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,Start-up\nBioxa,Start-up\n'));
  return lead;
}

const facts = (world) =>
  sqlOn(
    world,
    `select a.slug, f.cents::text, f.confidential, s.title from register.standing_company_fact as f
      join register.actor as a on a.id = f.actor_id join register.source as s on s.id = f.source_id order by a.slug, f.cents`,
  );
const digits = (text) => text?.replace(/\D/g, '');

onPeople(
  'a typed turnover is confidential, a correction replaces, and an undo brings the source back',
  async (world) => {
    const lead = await start(world);
    await addFact(lead, 'algolab', 'turnover', { date: '2024', value: '900000' });
    const before = await facts(world);
    const [algolab, bioxa] = await rowsOf(lead);
    const typed = await save(
      lead,
      [algolab, { turnover_2024: '1,2 M€' }],
      [bioxa, { turnover_2025: '7 654 001' }],
    );
    assert.deepEqual(typed.rows[1]?.row?.confidential, ['turnover_2025']);
    const after = await facts(world);
    assert.partialDeepStrictEqual(after, [
      { slug: 'algolab', cents: '120000000', confidential: false },
      { slug: 'bioxa', cents: '765400100', confidential: true },
    ]);
    assert.deepEqual([after.length, after[0].title === before[0].title], [2, false]);
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'actors.changed',
      role: 'territory_lead',
    });
    const open = (await world.visitor().get('/acteurs/faits-entreprises.csv')).body;
    assert.deepEqual([/1200000/.test(open), /7654001|900000/.test(open)], [true, false]);

    // 2025 has become the main year, and a table opened earlier still writes to 2024.
    assert.deepEqual(rowNames(await lead.get(`${table}?turnover-min=1`)), ['Bioxa']);
    const late = await save(lead, [bioxa, { turnover_2024: '5000' }]);
    assert.equal((await storedRows(world, 'register.company_fact', { cents: 500000n }))[0]?.['date'], '2024');
    await undo(lead, late);

    const rules = await writeRules(lead, 'Champions', {
      ...criteriaFields('turnover >= 5 M€'),
      'rank-fact': 'turnover',
      places: '5',
    });
    const colours = async () => {
      const page = await companiesTab(lead, rules);
      return page.root
        .querySelectorAll('tbody .choice-tag')
        .map((tag) => [tag.text, tag.getAttribute('data-colour')]);
    };
    assert.deepEqual(await colours(), [
      [verdictNames.in.fr, 'green'],
      [verdictNames.undecided.fr, 'orange'],
    ]);
    await undo(lead, typed);
    assert.deepEqual(await facts(world), before);
    assert.ok((await colours()).every(([, colour]) => colour === 'orange'));
  },
);

onPeople('funds raised are the year’s total, which includes its rounds', async (world) => {
  const lead = await start(world);
  await addFact(lead, 'algolab', 'round', { date: '2025-03-01', value: '1,5 M€' });
  const type = async (rank, text) => save(lead, [(await rowsOf(lead))[rank], { raised_2025: text }]);
  const amounts = async () => (await facts(world)).map((one) => Number(one.cents) / 1e8);
  for (const text of ['1 M€', ''])
    assert.deepEqual((await type(0, text)).rows[0]?.faults, {
      raised_2025: raisedFaults.belowRounds(150000000n).fr,
    });
  assert.equal(digits((await type(0, '2 M€')).rows[0]?.row?.cells['funds_raised']), '2000000');
  const corrected = await type(0, '3 M€');
  await type(1, '500 k€');
  assert.deepEqual(await amounts(), [1.5, 3, 0.5]);
  assert.match(reportCard(await draftReport(lead, 2025), 'Fonds levés'), /3 500 000/);
  assert.match((await world.visitor().get('/acteurs/tableau/fonds-leves?annee=2025')).text, /3 500 000/);
  await undo(lead, corrected);
  assert.deepEqual(await amounts(), [1.5, 2, 0.5]);
  await type(0, '1,5 M€');
  await type(1, '');
  assert.deepEqual(await amounts(), [1.5]);

  const added = await save(lead, [
    null,
    { name: 'Dynamo', kind: 'PME', raised_2025: '1 M€', turnover_2025: '0' },
  ]);
  assert.equal((await undo(lead, added)).removed?.length, 1);
});

onPeople(
  'a wrong amount is refused with its cause, and a selection is edited without scripts',
  async (world) => {
    const lead = await start(world);
    const [algolab, bioxa] = await rowsOf(lead);
    const wrong = {
      beaucoup: 'NUMBER_UNREAD',
      '1-2 M€': 'NUMBER_UNREAD',
      '-5000': 'VALUE_NEGATIVE',
      '2 M$': 'CURRENCY_UNKNOWN',
      '99999999999999': 'NUMBER_TOO_LARGE',
    };
    for (const [text, code] of Object.entries(wrong))
      assert.deepEqual(
        (await save(lead, [algolab, { turnover_2025: text, raised_2025: '2,5' }])).rows[0]?.faults,
        {
          turnover_2025: amountFaults[code].fr,
          raised_2025: raisedFaults.TOO_SMALL.fr,
        },
      );
    const faultOf = async (isTyped: boolean): Promise<string> => {
      const rows = [{ id: algolab?.id, cells: [{ column: 'turnover_2025', text: '850,000', isTyped }] }];
      const answer = await lead.post(`${table}/cellules.json`, { rows: JSON.stringify(rows) });
      return JSON.parse(answer.body).rows[0].faults.turnover_2025;
    };
    assert.match(await faultOf(true), /deux façons\. Écrivez 850\s000 ou 850\./);
    assert.equal(await faultOf(false), amountFaults.NUMBER_AMBIGUOUS.fr);
    assert.deepEqual(await facts(world), []);

    const selection = `${table}/selection/valeur?selection=lignes&ligne=${algolab?.key}_${bioxa?.key}`;
    await lead.send((await lead.get(`${selection}&champ=turnover_2023`)).form(tableWords.save), {
      value: '300 k€',
    });
    const panel = await lead.get(`${table}?fiche=${bioxa?.key}`);
    const form = panel.root.querySelectorAll('form').find((one) => one.querySelector('[name=raised_2025]'));
    const fields = form
      ?.querySelectorAll('input')
      .map((one) => [one.getAttribute('name'), one.getAttribute('value') ?? '']);
    await lead.post(form?.getAttribute('action') ?? '', {
      ...Object.fromEntries(fields ?? []),
      raised_2025: '1 M€',
    });
    const [, row = {}] = await exported(lead, await lead.get(table));
    assert.partialDeepStrictEqual(row, {
      'Chiffre d’affaires 2023': '300000',
      'Fonds levés 2025': '1000000',
    });
    assert.equal(row['Fonds levés 2023'], undefined);

    assert.equal((await lead.get('/acteurs/faits-entreprises')).rows(overviewWords.entries).length, 3);
    const links = panel.root.querySelectorAll('.record-menu a').map((one) => one.text);
    assert.deepEqual(
      [links.includes(factWords.manage.fr), links.includes(figureWords.enter.fr)],
      [true, false],
    );
  },
);

onPeople('funds typed for the current year select a champion from the day they were typed', async (world) => {
  const lead = await start(world);
  await save(lead, [(await rowsOf(lead))[0], { raised_2026: '1,2 M€' }]);
  const [company] = await selectableCompanies(world.ctx);
  const raised = (asOf) => measurerOf('raised:2026', { asOf, year: 2025 })(company);
  assert.partialDeepStrictEqual(raised('2026-11-22'), { value: null, gap: 'imprecise_date' });
  for (const day of ['2026-11-23', '2026-12-31']) assert.equal(Number(raised(day).value), 1_200_000, day);
});
