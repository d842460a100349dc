import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { proposedList } from '../../../../test/harness/proposed-list.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const list = (heading, ...amounts) =>
  [
    `Company Name;${heading}`,
    ...amounts.map((one, at) => `${['Arvelle', 'Brelune', 'Corvane'][at]};${one}`),
  ].join('\n');
const millions = list('Total Funding (EUR)', '7', '32', '1');
const isAsked = (page) => page.form('Aperçu').fields['shown']?.split(' ').includes('u1');

async function shownTotal(lead, preview) {
  await confirmImport(lead, preview);
  return /Fonds levés[^€]*?(\d[\d,]*\s?M?€)/
    .exec((await lead.get('/acteurs/brelune')).text)?.[1]
    .replace(/\s/, ' ');
}

onPeople(
  'millions under a heading in euros wait for their unit, which is not applied blindly to the next file',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const columns = await sendOwnFile(lead, millions);
    assert.ok(isAsked(columns));
    (await checkColumns(lead, columns, { kind: 'startup' })).withStatus(422);
    assert.equal(
      await shownTotal(lead, await checkColumns(lead, columns, { kind: 'startup', u1: '6' })),
      '32 M€',
    );
    assert.ok(!isAsked(await sendOwnFile(lead, list('Total Funding (EUR)', '8', '40', '1'))));
    assert.ok(isAsked(await sendOwnFile(lead, list('Total Funding (EUR)', '8000000', '40000000'))));
  },
);

onPeople('a person may confirm plain euros', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const preview = await checkColumns(lead, await sendOwnFile(lead, millions), {
    kind: 'startup',
    u1: '0',
  });
  assert.equal(await shownTotal(lead, preview), '32 €');
});

onPeople('rounds of a few euros wait for their unit', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rounds = 'Société;Montant levé (€);Date;Tour\nArvelle;7;14/03/2025;Seed\nBrelune;0,5;15/04/2025;Seed';
  assert.ok(isAsked(await sendOwnFile(lead, rounds)));
});

test('only implausible amounts are asked about', async () => {
  const powerOf = async (heading, ...amounts) =>
    (await proposedList(list(heading, ...amounts))).review.choices.columns[1]?.power;
  assert.equal(await powerOf('Fonds levés 2025 (€)', '0,5', '12', '1700'), null);
  assert.equal(await powerOf('Fonds levés 2025', '0,5', '12', '1700'), null);
  assert.equal(await powerOf('CA 2025 (€)', '850', '120'), null);
  assert.equal(await powerOf('CA 2025 (M€)', '850 000', '1 200 000'), null);
  assert.equal(await powerOf('Fonds levés 2025 (€)', '500', '120 000', '1.700.000'), 0);
  assert.equal(await powerOf('Fonds levés 2025 (€)', '0', '0', '50000'), 0);
  assert.equal(await powerOf('Fonds levés 2025 (€)', '7 M€', '500 k€'), 0);
  assert.equal(await powerOf('Fonds levés 2025 (M€)', '0,5', '1700'), 6);
  assert.equal(await powerOf('Effectif 2025', '7', '32'), 0);
});
