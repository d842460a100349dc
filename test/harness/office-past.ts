// An office imports its past labels and its territories' spreadsheets.
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import { importWords } from '#label/past/import.messages.ts';
import { spreadsheetWords } from '#network/spreadsheet/messages.ts';
import { programmeFileShape } from '#results/public.ts';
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
