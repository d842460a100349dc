// The long jobs that the memory benchmark runs, in their order, each with the check of its result.

import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { unzipSync } from 'fflate';
import { parquetMetadata } from 'hyparquet';
import { pastWords } from '#funding/past/messages.ts';
import { choiceWords, previewWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { downloadWords } from '#register/directory/download/messages.ts';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { importStepsWords } from '#register/imports/steps.messages.ts';
import { versionWords } from '#register/observatory/open-data/messages.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../test/harness/import-steps.ts';
import type { Answers } from '../test/harness/seen-form.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import { filled, type Wording } from '../test/harness/wording.ts';
import { companiesFile } from './import-file.ts';
import { backupJob } from './job-memory-backup.ts';
import { nationalListJob } from './job-memory-council.ts';
import { awardsFile, type BoundariesFile, boundariesFile, factsFile } from './job-memory-files.ts';
import { imageJob, pageJobs, reportJob, selectionJob, visitorJobs } from './job-memory-pages.ts';
import { listJobs, peopleFiles } from './job-memory-people.ts';
import { planJobs } from './job-memory-plan.ts';
import { openEnvelope, programmeFiles } from './job-memory-programme.ts';
import type { MeasuredJob } from './job-memory-site.ts';
import { statementJobs } from './job-memory-statements.ts';
import { wordJob } from './job-memory-word.ts';

/** From docs/FORMATS.md. */
const limits = {
  companies: 100_000,
  facts: 50_000,
  boundaryBytes: 30e6,
  awards: 20_000,
  awardBytes: 10e6,
};

/** The jobs with these names, or with names that start so, and those that they need. */
export function chosenJobs(share: number, names?: readonly string[]): MeasuredJob[] {
  const [companies, facts] = [Math.round(limits.companies * share), Math.round(limits.facts * share)];
  const pages: Pages = new Map();
  const directory = { size: sized(companies, 'companies'), needs: ['companies-writing'] };
  const all = [
    ...companyJobs(pages, companies),
    ...factJobs(pages, facts),
    ...exportJobs(companies),
    ...pageJobs({ ...directory, needs: ['facts-writing'] }),
    reportJob(directory),
    imageJob(directory, share),
    selectionJob(directory, companies),
    // They restart the program, which would lower the next jobs' peaks, so they run only by name.
    ...(names ? visitorJobs(directory) : []),
    backupJob(directory),
    ...undoJobs(pages, companies, facts),
    boundariesJob(share),
    ...awardJobs(pages, share),
    ...listJobs([...peopleFiles, ...programmeFiles], share),
    nationalListJob(share),
    ...planJobs(share),
    wordJob(share),
    ...statementJobs(share),
  ];
  if (!names) return all;
  const isNamed = (job: MeasuredJob, name: string): boolean => `${job.name}-`.startsWith(`${name}-`);
  for (const name of names)
    assert.ok(
      all.some((job) => isNamed(job, name)),
      `${name} is not one of ${all.map((job) => job.name).join(', ')}`,
    );
  const wanted = new Set<string>();
  for (const job of all.toReversed())
    if (wanted.has(job.name) || names.some((name) => isNamed(job, name)))
      for (const name of [job.name, ...job.needs]) wanted.add(name);
  return all.filter((job) => wanted.has(job.name));
}

/** The last page of each import. */
type Pages = Map<string, SeenPage>;

function pageOf(pages: Pages, name: string): SeenPage {
  return pages.get(name) ?? assert.fail(`no page of ${name}`);
}

function press(who: Visitor, page: SeenPage, button: Wording, answers: Answers = {}): Promise<SeenPage> {
  const form = page.form(button);
  return who.navigate(form.action || page.path, form.bodyWith(answers));
}

function sized(count: number, things: string): string {
  return `${count.toLocaleString('en')} ${things}`;
}

async function assertListed(lead: Visitor, count: number): Promise<void> {
  const shown = (await lead.get('/acteurs')).root.querySelector('.results-count')?.text ?? '';
  assert.equal(Number(/\d[\d\s]*/.exec(shown)?.[0].replace(/\s/g, '') ?? 0), count, 'listed companies');
}

function csvRows(bytes: Buffer): number {
  return parse(bytes, { bom: true, from: 2, on_record: () => [] }).length;
}

async function assertFacts(lead: Visitor, count: number): Promise<void> {
  assert.equal(csvRows(await lead.download('/acteurs/faits-entreprises.csv')), count, 'facts');
}

/** The upload of one of the team's files, then its preview. */
function firstSteps(
  pages: Pages,
  name: string,
  size: string,
  needs: string[],
  make: () => string,
): MeasuredJob[] {
  let file = '';
  return [
    {
      name: `${name}-upload`,
      size,
      needs,
      prepare: () => {
        file = make();
      },
      run: async ({ lead }) => {
        const columns = await sendOwnFile(lead, file, `${name.endsWith('facts') ? 'faits' : 'liste'}.csv`);
        pages.set(name, columns);
        return () => assert.match(columns.path, /\/colonnes/, columns.text);
      },
    },
    {
      name: `${name}-preview`,
      size,
      needs: [`${name}-upload`],
      run: async ({ lead }) => {
        const preview = await checkColumns(lead, pageOf(pages, name));
        pages.set(name, preview);
        return () => assert.doesNotMatch(preview.withStatus(200).path, /\/colonnes/, preview.text);
      },
    },
  ];
}

function companyJobs(pages: Pages, count: number): MeasuredJob[] {
  const size = sized(count, 'companies');
  const make = (): string => companiesFile(count, 'Totem');
  const writing = (name: string): MeasuredJob => ({
    name: `${name}-writing`,
    size,
    needs: [`${name}-preview`],
    run: async ({ lead }) => {
      const done = await confirmImport(lead, pageOf(pages, name));
      pages.set(name, done);
      return () => {
        done.form(importStepsWords.undo);
        return assertListed(lead, count);
      };
    },
  });
  // The same file changes nothing, so it ends with its preview.
  return [
    ...firstSteps(pages, 'companies', size, [], make),
    writing('companies'),
    ...firstSteps(pages, 'again', size, ['companies-writing'], make),
  ];
}

function factJobs(pages: Pages, count: number): MeasuredJob[] {
  const size = sized(count, 'facts');
  return [
    ...firstSteps(pages, 'facts', size, ['companies-writing'], () => factsFile(count)),
    {
      name: 'facts-writing',
      size,
      needs: ['facts-preview'],
      run: async ({ lead }) => {
        const done = await press(lead, pageOf(pages, 'facts'), factImportWords.apply);
        pages.set('facts', done);
        return () => void done.form(importStepsWords.undo);
      },
    },
    ...firstSteps(pages, 'again-facts', size, ['facts-writing'], () => factsFile(count)),
    {
      name: 'export-facts',
      size,
      needs: ['facts-writing'],
      run: async ({ lead }) => {
        const file = await lead.download('/acteurs/faits-entreprises.csv');
        return () => assert.equal(csvRows(file), count);
      },
    },
  ];
}

function occurrences(bytes: Buffer, text: string): number {
  let count = 0;
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) count += 1;
  return count;
}

function partOf(zip: Buffer, name: string): Buffer {
  return Buffer.from(
    unzipSync(zip, { filter: (one) => one.name === name })[name] ?? assert.fail(`no ${name}`),
  );
}

const rowCounts = {
  csv: csvRows,
  xlsx: (bytes: Buffer) => occurrences(partOf(bytes, 'xl/worksheets/sheet1.xml'), '</row>') - 1,
  json: (bytes: Buffer) => occurrences(bytes, '\n      "otherNames": '),
  geojson: (bytes: Buffer) => occurrences(bytes, '"type": "Feature"'),
  parquet: (bytes: Buffer) => Number(parquetMetadata(new Uint8Array(bytes).buffer).num_rows),
} as const;

function exportJobs(count: number): MeasuredJob[] {
  const common = { size: sized(count, 'companies'), needs: ['companies-writing'] };
  const file = (
    name: string,
    path: string,
    format: keyof typeof rowCounts,
    who: 'lead' | 'stranger' = 'lead',
  ): MeasuredJob => ({
    ...common,
    name: `export-${name}`,
    run: async (browsers) => {
      const bytes = await browsers[who].download(`${path}.${format}`);
      return () => assert.equal(rowCounts[format](bytes), count);
    },
  });
  return [
    file('table-csv', '/territoire/acteurs', 'csv'),
    file('table-xlsx', '/territoire/acteurs', 'xlsx'),
    ...(['csv', 'json', 'geojson', 'parquet'] as const).map((format) => file(format, '/acteurs', format)),
    file('visitor-json', '/acteurs', 'json', 'stranger'),
    {
      ...common,
      name: 'export-zip',
      run: async ({ lead }) => {
        const form = (await lead.navigate('/territoire/donnees')).form(downloadWords.button);
        const zip = await lead.download('/territoire/donnees', form.bodyWith({}));
        return () => assert.equal(rowCounts.xlsx(partOf(zip, 'organisations.xlsx')), count);
      },
    },
    {
      ...common,
      name: 'export-version',
      run: async ({ lead }) => {
        const version = await press(lead, await lead.navigate('/donnees/registre'), versionWords.publish);
        return async () => assert.equal(csvRows(await lead.download(`${version.path}/acteurs.csv`)), count);
      },
    },
  ];
}

function undoJobs(pages: Pages, companies: number, facts: number): MeasuredJob[] {
  return [
    {
      name: 'undo-facts',
      size: sized(facts, 'facts'),
      needs: ['facts-writing'],
      run: async ({ lead }) => {
        await press(lead, pageOf(pages, 'facts'), importStepsWords.undo);
        return () => assertFacts(lead, 0);
      },
    },
    {
      name: 'undo-companies',
      size: sized(companies, 'companies'),
      needs: ['companies-writing'],
      run: async ({ lead }) => {
        await press(lead, pageOf(pages, 'companies'), importStepsWords.undo);
        return () => assertListed(lead, 0);
      },
    },
  ];
}

function boundariesJob(share: number): MeasuredJob {
  const bytes = limits.boundaryBytes * share;
  let file: BoundariesFile = { text: '', communes: 0 };
  return {
    name: 'boundaries',
    size: sized(bytes / 1e6, 'MB'),
    needs: [],
    prepare: () => {
      file = boundariesFile(share, bytes);
    },
    run: async ({ lead }) => {
      const answers = { source: 'Bench', files: new File([file.text], 'communes.geojson') };
      const page = await lead.navigate('/territoire/contours');
      const done = await press(lead, page, settingsWords.importContours, answers);
      return () =>
        assert.equal(done.path, `/territoire/contours?communes=${file.communes}&ignorees=0`, done.text);
    },
  };
}

function awardJobs(pages: Pages, share: number): MeasuredJob[] {
  const [count, bytes] = [Math.ceil(limits.awards * share), limits.awardBytes * share];
  const size = `${sized(count, 'awards')}, ${sized(bytes / 1e6, 'MB')}`;
  const previewAwards = async (lead: Visitor): Promise<SeenPage> => {
    const file = new File([awardsFile(count, bytes)], 'aides.csv');
    const upload = await lead.navigate('/financements/enveloppes/fonds/imports');
    return press(lead, await press(lead, upload, uploadWords.next, { file }), choiceWords.check);
  };
  return [
    {
      name: 'awards-import',
      size,
      needs: [],
      prepare: ({ lead }) => openEnvelope(lead),
      run: async ({ lead }) => {
        const preview = await previewAwards(lead);
        const done = await press(lead, preview, filled(pastWords.apply, count));
        pages.set('awards', done);
        return () => void done.shows(filled(storedImportWords.done, count));
      },
    },
    {
      name: 'awards-page',
      size,
      needs: ['awards-import'],
      run: async ({ lead }) => {
        const page = await lead.navigate('/financements/enveloppes/fonds');
        return () => void page.withStatus(200);
      },
    },
    {
      name: 'awards-again',
      size,
      needs: ['awards-import'],
      run: async ({ lead }) => {
        const preview = await previewAwards(lead);
        return () => void preview.shows(previewWords.nothing);
      },
    },
    {
      name: 'awards-undo',
      size,
      needs: ['awards-import'],
      run: async ({ lead }) => {
        const done = await press(lead, pageOf(pages, 'awards'), storedImportWords.undo);
        return () => void done.shows(storedImportWords.wasUndone);
      },
    },
  ];
}
