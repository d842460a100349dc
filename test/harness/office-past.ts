// An office imports its past labels and its territories' spreadsheets.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import { importWords } from '#label/elsewhere/past/import.messages.ts';
import { spreadsheetWords } from '#network/spreadsheet/messages.ts';
import { programmeFileShape } from '#results/public.ts';
import { networkJson } from './network-site.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import { filled } from './wording.ts';
import type { World } from './world.ts';

/** Each row is « title;start;end;departments ». */
export async function importLabels(
  office: Visitor,
  rows: readonly string[],
  answers: Answers = {},
  headings = 'Nom;Date;Fin;Départements',
): Promise<void> {
  const file = new File([[headings, ...rows].join('\n')], 'labels.csv');
  const columns = await office.send((await office.get('/labels/imports')).form(uploadWords.next), {
    file,
    name: 'Liste fictive',
    ...answers,
  });
  const preview = await office.send(columns.form(choiceWords.check));
  (await office.send(preview.form(filled(importWords.apply, rows.length)))).withStatus(200);
}

/** Each row is « territory;year;jobs ». Answers the preview. */
export async function importDeclared(
  office: Visitor,
  rows: readonly string[],
  headings = 'Territoire;Année;Emplois',
): Promise<SeenPage> {
  const file = new File([[headings, ...rows].join('\n')], 'chiffres.csv');
  const preview = await office.send((await office.get('/reseau/territoires/import')).form(uploadWords.next), {
    file,
  });
  const territories = new Set(rows.map((row) => row.split(';')[0])).size;
  (await office.send(preview.form(filled(spreadsheetWords.apply, territories)))).withStatus(200);
  return preview;
}

export function valuesOf(
  figures: readonly { key: string; value: number | null }[] = [],
): Record<string, number | null> {
  return Object.fromEntries(figures.map((one) => [one.key, one.value]));
}

export async function programmeIn(world: World, year: number) {
  return programmeFileShape.parse(await (await world.visitor().raw(`/programme.json?annee=${year}`)).json());
}

export function officeFixture(name: string): string[] {
  return readFileSync(`test/fixtures/office/${name}.csv`, 'utf8').trim().split(/\r?\n/);
}

/** Imports these lines. `answer` gives, from a question's field name, what to send in place of its suggestion. */
export async function importAnswering(
  who: Visitor,
  path: string,
  lines: readonly string[],
  answer: (name: string, isOpen: boolean) => string | undefined = () => undefined,
  upload: Answers = {},
): Promise<SeenPage> {
  let page = await who.send((await who.get(path)).form(uploadWords.next), {
    file: new File([lines.join('\n')], 'liste.csv'),
    ...upload,
    ...(path === '/labels/imports' && { name: 'Liste fictive' }),
  });
  for (let turn = 0; page.root.querySelector('.import-form'); turn++) {
    assert.ok(turn < 6, page.text);
    const open = page.root.querySelector('[name=shown]').getAttribute('value').split(' ');
    const names = page.root.querySelectorAll('.import-form [name]').map((one) => one.getAttribute('name'));
    const answers = names
      .map((name) => [name, answer(name, open.includes(name))])
      .filter(([, value]) => value !== undefined);
    const button = page.root.querySelector('.import-form button[name=act]').text;
    page = await who.send(page.form(button), Object.fromEntries(answers));
  }
  return page;
}

/** The programme's jobs in that year, once the network is seen to give the same. */
export async function agreedJobs(world: World, year: number): Promise<number | null> {
  const { jobsTotal } = valuesOf((await programmeIn(world, year)).total);
  assert.deepEqual(
    [year, (await networkJson(world, `?annee=${year}`)).territoryTotals.jobs.value],
    [year, jobsTotal],
  );
  return jobsTotal;
}
