// The imports whose file names people, each with a second preview and its undo.
import assert from 'node:assert/strict';
import { registrationWords } from '#events/registrations/messages.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { previewWords } from '#kit/imports/messages.ts';
import { refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { peopleImportWords } from '#register/directory/persons/people-import.messages.ts';
import { personPaths } from '#register/directory/persons/rules.ts';
import { publishEvent } from '../test/harness/community-steps.ts';
import { applyPreview, uploadPeople } from '../test/harness/subscriber-steps.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import type { Wording } from '../test/harness/wording.ts';
import { nameOf } from './import-file.ts';
import type { MeasuredJob } from './job-memory-site.ts';

interface PeopleFile {
  readonly name: string;
  /** From docs/FORMATS.md. */
  readonly rowsMax: number;
  path(lead: Visitor): Promise<string> | string;
  readonly heads: readonly string[];
  readonly answers: Record<string, string>;
  /** Refusals have none. */
  readonly undo: Wording | null;
  row(name: string): string[];
}

const files: readonly PeopleFile[] = [
  {
    name: 'people',
    rowsMax: 20_000,
    path: () => personPaths.import,
    heads: ['Email', 'Nom', 'Statut'],
    answers: { agreed: 'site' },
    undo: peopleImportWords.confirmUndo,
    row: (name) => [`${name}@courrier.example`, `Ada ${name}`, 'subscribed'],
  },
  {
    name: 'members',
    rowsMax: 20_000,
    path: () => `${membersPath}/import`,
    heads: ['Organisation', 'Email', 'Cotisation', 'Payé'],
    answers: {},
    undo: memberWords.undo,
    row: (name) => [name, `${name}@membres.example`, '300', 'oui'],
  },
  {
    name: 'attendees',
    rowsMax: 5000,
    path: async (lead) => {
      const id = await publishEvent(lead, { day: `10/12/${new Date().getFullYear() + 1}` });
      return `/territoire/evenements/${id}/import`;
    },
    heads: ['Nom', 'Email'],
    answers: {},
    undo: registrationWords.undo,
    row: (name) => [`Ada ${name}`, `${name}@billets.example`],
  },
  {
    name: 'refusals',
    rowsMax: 20_000,
    path: () => refusalsImportPath,
    heads: ['Email', 'Statut'],
    answers: {},
    undo: null,
    row: (name) => [`${name}@refus.example`, 'unsubscribed'],
  },
];

export function peopleJobs(share: number): MeasuredJob[] {
  return files.flatMap(({ name, rowsMax, path: pathOf, heads, answers, undo, row }): MeasuredJob[] => {
    const count = Math.ceil(rowsMax * share);
    const size = `${count.toLocaleString('en')} rows`;
    const needs = [`${name}-import`];
    const content = (): string =>
      toCsv(
        heads,
        Array.from({ length: count }, (_, rank) => row(nameOf(rank))),
      );
    let path: string;
    let imported: SeenPage;
    const jobs: MeasuredJob[] = [
      {
        name: `${name}-import`,
        size,
        needs: [],
        run: async ({ lead }) => {
          path = await pathOf(lead);
          const preview = await uploadPeople(lead, path, content(), answers);
          imported = (await applyPreview(lead, preview)) ?? assert.fail(preview.text);
          return () => void (undo ? imported.form(undo) : imported.withStatus(200));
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
    ];
    if (!undo) return jobs;
    return [
      ...jobs,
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
