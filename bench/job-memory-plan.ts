// The import of a candidature's plan from a workbook, with a second preview, its own workbook sent back, and its undo.
import assert from 'node:assert/strict';
import { previewWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { planTargetsMax, planTextMax } from '#label/candidature/plan/draft.rules.ts';
import { planFaultWords } from '#label/candidature/plan/faults.messages.ts';
import { fileRefusals, spreadsheetWords } from '#label/candidature/plan/spreadsheet/messages.ts';
import { columnNames } from '#label/candidature/plan/spreadsheet/questions.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { planActionsMax, planFundersMax, planYearsMax } from '#label/model/plan.rules.ts';
import type { Answers } from '../test/harness/seen-form.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import type { Wording } from '../test/harness/wording.ts';
import { workbookOf } from '../test/harness/workbook.ts';
import { nameOf } from './import-file.ts';
import type { MeasuredJob } from './job-memory-site.ts';

type Row = (string | number)[];

/** From docs/FORMATS.md. */
const tableRowsMax = 600;

const years = Array.from({ length: planYearsMax }, (_, rank) => `${2027 + rank} (€)`);
const description = 'Les entreprises travaillent avec les laboratoires. '.repeat(
  planTextMax.description / 52,
);

function amountsOf(rank: number): number[] {
  return years.map((_, year) => 20_000 + 37 * rank + year);
}

/** Each funding line and each target belongs to an action. */
function planFile(actions: number, funders: number, targets: number): Buffer<ArrayBuffer> {
  const table = (heads: Row, length: number, row: (rank: number) => Row): Row[] => [
    heads,
    ...Array.from({ length }, (_, rank) => row(rank)),
  ];
  const title = (rank: number): string => `Rencontres d’été de ${nameOf(rank % actions)}`;
  return workbookOf({
    Actions: table(['Action', 'Description', ...years], actions, (rank) => [
      title(rank),
      description,
      ...amountsOf(rank),
    ]),
    Financement: table(['Financeur', columnNames.action.fr, ...years], funders, (rank) => [
      `Banque ${nameOf(rank)}`,
      title(rank),
      ...amountsOf(rank),
    ]),
    Cibles: table(['Cible', columnNames.action.fr, 'Valeur visée'], targets, (rank) => [
      `contrats ${nameOf(rank)}`,
      title(rank),
      10 + rank,
    ]),
  });
}

export function press(
  lead: Visitor,
  page: SeenPage,
  button: Wording,
  answers: Answers = {},
): Promise<SeenPage> {
  const form = page.form(button);
  return lead.navigate(form.action || page.path, form.bodyWith(answers));
}

export function planJobs(share: number): MeasuredJob[] {
  const actions = Math.ceil(planActionsMax * share);
  const funders = Math.ceil(planFundersMax * share);
  const targets = Math.ceil(planTargetsMax * share);
  const rows = Math.ceil(tableRowsMax * share);
  const size = `${actions} actions, ${funders} funding lines, ${targets} targets`;
  let path = '';
  const preview = async (lead: Visitor, bytes: Uint8Array): Promise<SeenPage> => {
    const files = new File([new Uint8Array(bytes)], 'plan.xlsx');
    return press(lead, await lead.navigate(`${path}/import`), uploadWords.next, { files });
  };
  const previewJob = (name: string, of: string, said: Wording, make: () => Uint8Array): MeasuredJob => ({
    name: `plan-${name}`,
    size: of,
    needs: ['plan-import'],
    run: async ({ lead }) => {
      const page = await preview(lead, make());
      return () => void page.shows(said);
    },
  });
  return [
    {
      name: 'plan-import',
      size,
      needs: [],
      prepare: async ({ lead }) => {
        const form = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
        const dossier = await lead.send(form, { title: 'Plan', callName: 'Appel', questions: 'Pourquoi ?' });
        path = `${dossier.path}/plan`;
      },
      run: async ({ lead }) => {
        const shown = await preview(lead, planFile(actions, funders, targets));
        const done = await press(lead, shown, spreadsheetWords.confirm);
        return () => assert.ok(done.path.startsWith(path) && done.body.includes(nameOf(0)), done.path);
      },
    },
    previewJob('again', size, previewWords.nothing, () => planFile(actions, funders, targets)),
    {
      name: 'plan-workbook',
      size,
      needs: ['plan-import'],
      run: async ({ lead }) => {
        const page = await preview(lead, await lead.download(`${path}.xlsx`));
        return () => void page.shows(previewWords.nothing);
      },
    },
    previewJob(
      'rows',
      `3 tables of ${rows} rows`,
      share < 0.5 ? previewWords.title : planFaultWords.TOO_MANY_ACTIONS,
      () => planFile(rows, rows, rows),
    ),
    previewJob('excess', '2,100 rows', fileRefusals.TOO_LARGE, () => planFile(700, 700, 700)),
    {
      name: 'plan-undo',
      size,
      needs: ['plan-import'],
      run: async ({ lead }) => {
        const done = await press(lead, await lead.navigate(`${path}/import`), storedImportWords.undoTitle);
        return async () => {
          done.shows(storedImportWords.undone);
          (await lead.navigate(path)).lacks(nameOf(0));
        };
      },
    },
  ];
}
