import assert from 'node:assert/strict';
import { choiceWords, previewWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { rehearsalFile } from '../../../../../test/harness/filed-candidature.ts';
import { storePlan } from '../../../../../test/harness/store-plan.ts';
import { lastEntry, storedRow } from '../../../../../test/harness/stored.ts';
import { story } from '../../../../../test/harness/world.ts';
import { readPlan } from '../queries.ts';
import { fileRefusals, spreadsheetWords as words } from './messages.ts';

const slug = rehearsalFile.replace('/candidatures/', '');
const path = `${rehearsalFile}/dossier/plan`;

story('a pasted budget is previewed, imported once, updated and undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const { id } = await storedRow(world, 'label.candidature', { slug });
  const before = await readPlan(world.ctx, id);
  const upload = async (pasted: string) =>
    lead.send((await lead.get(`${path}/import`)).form(uploadWords.next), { pasted });
  const preview = async (salon: number) => {
    const asked = await upload(
      `Action\t2027\t2028\nSalon\t${salon}\t20\n\nFinanceur\t2027\t2028\tÉtat\nLe Port\t5\t7\tvoté`,
    );
    const units = asked.root
      .querySelectorAll('input[name^=unit]')
      .map((input) => [input.getAttribute('name'), '3']);
    return lead.send(asked.form(choiceWords.check), Object.fromEntries(units));
  };
  (await upload('La Région apporte 2 M€.')).shows(fileRefusals.NO_TABLE);

  const first = await preview(10);
  const outdated = await preview(12);
  first.shows('30 000 €');
  assert.deepEqual(await readPlan(world.ctx, id), before);
  (await lead.send(first.form(words.confirm), {})).withStatus(200);
  assert.partialDeepStrictEqual(await lastEntry(world), { event: 'plan.imported' });
  const imported = await readPlan(world.ctx, id);
  assert.deepEqual(imported.actions.at(-1).cost, {
    totalCents: 3_000_000,
    byYear: { 2027: 1_000_000, 2028: 2_000_000 },
  });
  assert.partialDeepStrictEqual(imported.funding.at(-1), {
    funder: 'Le Port',
    state: 'voted',
    isStatedByTeam: true,
  });
  (await preview(10)).shows(previewWords.nothing);

  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  const redrawn = await lead.send(outdated.form(words.confirm), {});
  redrawn.shows(previewWords.changed);
  await lead.send(redrawn.form(words.confirm), {});
  const updated = await readPlan(world.ctx, id);
  assert.deepEqual(
    [updated.actions.length, updated.actions.at(-1).cost.totalCents],
    [imported.actions.length, 3_200_000],
  );

  for (const expected of [imported, before]) {
    const list = await lead.get(`${path}/import`);
    list.shows(storedImportWords.undoTitle);
    const latest = list.root.querySelector('input[name=import]').getAttribute('value');
    await lead.post(`${path}/import/suite`, { act: 'undo', import: latest });
    assert.deepEqual(await readPlan(world.ctx, id), expected);
  }
});

story('the plan’s workbook is for its team, and changes nothing when it comes back', async (world) => {
  await storePlan(world.ctx, slug);
  const lead = await world.enter('mandate/territory-lead');
  const files = new File([await lead.download(`${path}.xlsx`)], 'plan.xlsx');
  const upload = await lead.follow(await lead.get(path), words.title);
  const preview = await lead.send(upload.form(uploadWords.next), { files });
  preview.shows(previewWords.nothing);
  const other = await world.enter('mandate/programme-office');
  for (const address of [`${path}.xlsx`, `${path}/import`])
    assert.ok([403, 404].includes((await other.get(address)).status), address);
});
