import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { type GridSheet, xlsxOfGrids } from '#kit/formats/xlsx.ts';
import { openSheets } from '#kit/tables/read-sheets.ts';
import { emptyPlan, importedPlan } from '../../../../../test/harness/import-plan.ts';
import { withoutCalc } from '../../../../../test/harness/libreoffice.ts';
import { sampleAction, sampleLine, samplePlan } from '../../../../../test/harness/sample-plan.ts';
import type { Plan } from '../../../model/plan.rules.ts';
import type { PlanDraft } from '../draft.rules.ts';
import { previewedPlan } from './changes.rules.ts';
import { planWorkbook } from './workbook.component.ts';

function draftOf({ ambition, priorities, actions, targets, funding }: Plan): PlanDraft {
  const lines = funding.map(({ state, stateDay, isStatedByTeam, isNamedInPublic, ...line }) => ({
    ...line,
    statedState: state,
    statedDay: stateDay,
    mayBeNamed: isNamedInPublic,
  }));
  return { head: { ambition, priorities, period: null }, actions, targets, funding: lines };
}

const awkward = draftOf({
  ...samplePlan,
  priorities: [...samplePlan.priorities, 'Sans action'],
  actions: [
    ...samplePlan.actions,
    sampleAction('=1+1', { description: '@SUM(A1)\n_x0041_ « 007 »', lead: '0123' }),
    sampleAction('Total', { cost: { totalCents: null, byYear: { 2028: 1250 } } }),
    sampleAction('Dons en nature', { cost: { totalCents: 0, byYear: {} } }),
    sampleAction('2028', { cost: { totalCents: 100_001, byYear: { 2027: 0, 2029: 1 } } }),
  ],
  funding: [...samplePlan.funding, sampleLine('Recettes', { funderKind: null, actionId: 'Total' })],
  targets: [
    ...samplePlan.targets,
    { id: 't', actionId: null, wording: '%', startValue: -0.5, value: 1.125, due: null },
  ],
});

function workbookOf(draft: PlanDraft, lang: 'fr' | 'en' = 'fr'): GridSheet[] {
  return planWorkbook(previewedPlan({ ...samplePlan, funding: [] }, draft), draft, lang);
}

/** An action is named by its title, since an empty plan gives new ids. */
function withoutIds({ head, actions, funding, targets }: PlanDraft): unknown {
  const rows = [...actions, ...funding, ...targets];
  const titleOf = (id: string): string | undefined => actions.find((action) => action.id === id)?.title;
  return [head, rows.map(({ id, actionId, ...row }) => ({ ...row, action: titleOf(actionId) }))];
}

async function assertComesBack(bytes: Uint8Array, draft: PlanDraft): Promise<void> {
  const { questions, changes } = await importedPlan(bytes, {}, draft);
  assert.deepEqual({ questions, changes }, { questions: [], changes: [] });
  const fresh = await importedPlan(bytes);
  assert.deepEqual([fresh.questions, withoutIds(fresh.plan)], [[], withoutIds(draft)]);
}

test('a workbook comes back as the same plan, in both languages', async () => {
  const years = { ...emptyPlan, head: { ...emptyPlan.head, period: { first: 2027, last: 2030 } } };
  for (const lang of ['fr', 'en'] as const)
    for (const draft of [awkward, emptyPlan, years])
      await assertComesBack(await xlsxOfGrids(workbookOf(draft, lang)), draft);
});

test('a year of the Cerfa balances, shows what the team must assign, and keeps contributions in kind apart', () => {
  const sheet = workbookOf(draftOf(samplePlan)).find(({ name }) => name.endsWith('2029'));
  const amounts = sheet.rows.flatMap(([label, amount]) =>
    amount?.value ? `${label.value} ${amount.value}` : [],
  );
  assert.deepEqual(amounts.slice(0, 8), [
    'À répartir par l’équipe 1210000',
    'Total 1210000',
    '74 - Subventions d’exploitation : La Métropole 300000',
    '74 - Subventions d’exploitation : La Région 250000',
    '74 - Subventions d’exploitation : L’État 200000',
    'À répartir par l’équipe 340000',
    'Insuffisance prévisionnelle 120000',
    'Total 1210000',
  ]);
});

test('LibreOffice works out the same sums, and what it saves comes back', {
  skip: withoutCalc,
}, async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'totem-plan-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const sheets = workbookOf(awkward);
  const withoutResults = sheets.map((sheet) => ({
    ...sheet,
    rows: sheet.rows.map((row) => row.map((cell) => (cell.formula ? { ...cell, value: null } : cell))),
  }));
  writeFileSync(join(folder, 'plan.xlsx'), await xlsxOfGrids(withoutResults));
  const options = [`-env:UserInstallation=file://${folder}/profile`, '--headless', '--convert-to', 'xlsx'];
  execFileSync('soffice', [...options, '--outdir', 'saved', 'plan.xlsx'], { cwd: folder, stdio: 'ignore' });
  const saved = readFileSync(join(folder, 'saved/plan.xlsx'));
  await assertComesBack(saved, awkward);
  for (const [rank, sheet] of (await openSheets(saved)).entries())
    for await (const { line, cells } of sheet.rows())
      for (const [column, { formula, value }] of sheets[rank].rows[line - 1].entries())
        if (formula) assert.equal(cells[column], String(value), `${sheet.name}: ${formula}`);
});
