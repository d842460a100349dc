// The imports whose file names people, each with a second preview and its undo.
import assert from 'node:assert/strict';
import { toCsv } from '#kit/formats/csv.ts';
import { previewWords } from '#kit/imports/messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { peopleImportWords } from '#register/directory/persons/people-import.messages.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { applyPreview, uploadPeople } from '../test/harness/subscriber-steps.ts';
import type { SeenPage } from '../test/harness/visitor.ts';
import type { Wording } from '../test/harness/wording.ts';
import { nameOf } from './import-file.ts';
import type { MeasuredJob } from './job-memory-site.ts';

interface PeopleFile {
  readonly name: string;
  readonly path: string;
  readonly heads: readonly string[];
  readonly answers: Record<string, string>;
  readonly undo: Wording;
  row(name: string): string[];
}

const files: readonly PeopleFile[] = [
  {
    name: 'people',
    path: personPaths.import,
    heads: ['Email', 'Nom', 'Statut'],
    answers: { agreed: 'site' },
    undo: peopleImportWords.confirmUndo,
    row: (name) => [`${name}@courrier.example`, `Ada ${name}`, 'subscribed'],
  },
  {
    name: 'members',
    path: `${membersPath}/import`,
    heads: ['Organisation', 'Email', 'Cotisation', 'Payé'],
    answers: {},
    undo: memberWords.undo,
    row: (name) => [name, `${name}@membres.example`, '300', 'oui'],
  },
];

export function peopleJobs(count: number): MeasuredJob[] {
  return files.flatMap(({ name, path, heads, answers, undo, row }): MeasuredJob[] => {
    const size = `${count.toLocaleString('en')} rows`;
    const needs = [`${name}-import`];
    const content = (): string =>
      toCsv(
        heads,
        Array.from({ length: count }, (_, rank) => row(nameOf(rank))),
      );
    let imported: SeenPage;
    return [
      {
        name: `${name}-import`,
        size,
        needs: [],
        run: async ({ lead }) => {
          const preview = await uploadPeople(lead, path, content(), answers);
          imported = (await applyPreview(lead, preview)) ?? assert.fail(preview.text);
          return () => void imported.form(undo);
        },
      },
      {
        name: `${name}-again`,
        size,
        needs,
        run: async ({ lead }) => {
          const preview = await uploadPeople(lead, path, content(), answers);
          return () => void preview.shows(previewWords.nothing);
        },
      },
      {
        name: `${name}-undo`,
        size,
        needs,
        run: async ({ lead }) => {
          const form = imported.form(undo);
          const done = await lead.navigate(form.action, form.bodyWith({}));
          return () => void done.withStatus(200).lacks(nameOf(0));
        },
      },
    ];
  });
}
