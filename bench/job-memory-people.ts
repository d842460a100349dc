// The imports of lists, each with a second preview and its undo.
import assert from 'node:assert/strict';
import { registrationWords } from '#events/registrations/messages.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { choiceWords, previewWords } from '#kit/imports/messages.ts';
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
import type { Browsers, MeasuredJob } from './job-memory-site.ts';

export interface ListPlace {
  readonly path: string;
  readonly sender?: Visitor;
}

export interface ListFile {
  readonly name: string;
  /** From docs/FORMATS.md. */
  readonly rowsMax: number;
  /** Prepares what the list belongs to. Answers its page, and who sends it if the lead may not. */
  open(browsers: Browsers): Promise<ListPlace> | ListPlace;
  readonly heads: readonly string[];
  readonly answers: Record<string, string>;
  readonly undo: Wording | null;
  row(name: string, rank: number): string[];
}

export const peopleFiles: readonly ListFile[] = [
  {
    name: 'people',
    rowsMax: 20_000,
    open: () => ({ path: personPaths.import }),
    heads: ['Email', 'Nom', 'Statut'],
    answers: { agreed: 'site' },
    undo: peopleImportWords.confirmUndo,
    row: (name) => [`${name}@courrier.example`, `Ada ${name}`, 'subscribed'],
  },
  {
    name: 'members',
    rowsMax: 20_000,
    open: () => ({ path: `${membersPath}/import` }),
    heads: ['Organisation', 'Email', 'Cotisation', 'Payé'],
    answers: {},
    undo: memberWords.undo,
    row: (name) => [name, `${name}@membres.example`, '300', 'oui'],
  },
  {
    name: 'attendees',
    rowsMax: 5000,
    open: async ({ lead }) => {
      const id = await publishEvent(lead, { day: `10/12/${new Date().getFullYear() + 1}` });
      return { path: `/territoire/evenements/${id}/import` };
    },
    heads: ['Nom', 'Email'],
    answers: {},
    undo: registrationWords.undo,
    row: (name) => [`Ada ${name}`, `${name}@billets.example`],
  },
  {
    name: 'refusals',
    rowsMax: 20_000,
    open: () => ({ path: refusalsImportPath }),
    heads: ['Email', 'Statut'],
    answers: {},
    undo: null,
    row: (name) => [`${name}@refus.example`, 'unsubscribed'],
  },
];

export function listJobs(files: readonly ListFile[], share: number): MeasuredJob[] {
  return files.flatMap(({ name, rowsMax, open, heads, answers, undo, row }): MeasuredJob[] => {
    const count = Math.ceil(rowsMax * share);
    const size = `${count.toLocaleString('en')} rows`;
    const needs = [`${name}-import`];
    const content = (): string =>
      toCsv(
        heads,
        Array.from({ length: count }, (_, rank) => row(nameOf(rank), rank)),
      );
    let place: ListPlace;
    let imported: SeenPage;
    const upload = async (lead: Visitor): Promise<SeenPage> => {
      const page = await uploadPeople(place.sender ?? lead, place.path, content(), answers);
      // A stored file shows its columns before its preview.
      if (!page.path.endsWith('/colonnes')) return page;
      const form = page.form(choiceWords.check);
      return lead.navigate(form.action || page.path, form.bodyWith({}));
    };
    const jobs: MeasuredJob[] = [
      {
        name: `${name}-import`,
        size,
        needs: [],
        prepare: async (browsers) => {
          place = await open(browsers);
        },
        run: async ({ lead }) => {
          const preview = await upload(lead);
          imported = (await applyPreview(place.sender ?? lead, preview)) ?? assert.fail(preview.text);
          return () => void (undo ? imported.form(undo) : imported.withStatus(200));
        },
      },
      {
        name: `${name}-again`,
        size,
        needs,
        run: async ({ lead }) => {
          const preview = await upload(lead);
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
