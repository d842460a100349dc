// Bank statements in each format, sent twice. They stay in the same books, since a statement has no undo.
import assert from 'node:assert/strict';
import { zipSync } from 'fflate';
import { rehearsalIbans } from '#funding/example/example.ts';
import { statementsPath } from '#funding/model/paths.rules.ts';
import { bankRefusals, statementWords } from '#funding/payments/messages.ts';
import { zipLimits } from '#funding/payments/statement-file.rules.ts';
import { camt053, cfonb120 } from '../test/harness/bank-statement.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import { nameOf } from './import-file.ts';
import { openEnvelope } from './job-memory-programme.ts';
import type { MeasuredJob } from './job-memory-site.ts';

type Format = (day: string, lines: { cents: bigint; label: string }[]) => string;

const camt: Format = (day, lines) => camt053({ iban: rehearsalIbans[0], day, lines });
const cfonb: Format = (day, lines) => cfonb120({ day, lines });

interface Archive {
  readonly name: string;
  readonly format: Format;
  /** At most, for one movement. */
  readonly lineBytes: number;
  readonly files: number;
  readonly lastDay: string;
}

/** A zip holds five times as much as a file that is sent alone. */
const archives: readonly Archive[] = [
  { name: 'camt', format: camt, lineBytes: 405, files: 1, lastDay: '2025-12-31' },
  { name: 'daily', format: camt, lineBytes: 430, files: zipLimits.files, lastDay: '2024-12-31' },
  { name: 'cfonb', format: cfonb, lineBytes: 123, files: 1, lastDay: '2020-12-31' },
];

/** One statement a day. */
function zipOf({ format, lastDay }: Archive, files: number, linesEach: number): File {
  const members = Array.from({ length: files }, (_, rank) => {
    const day = Temporal.PlainDate.from(lastDay).subtract({ days: rank }).toString();
    const lines = Array.from({ length: linesEach }, (_line, at) => ({
      cents: BigInt(at % 2 === 0 ? 1000 + at : -at),
      label: `VIR ${nameOf(at)}`,
    }));
    return [day, Buffer.from(format(day, lines))];
  });
  return new File([new Uint8Array(zipSync(Object.fromEntries(members)))], 'releves.zip');
}

async function send(lead: Visitor, files: File): Promise<SeenPage> {
  const page = await lead.navigate(`${statementsPath}/depot`);
  const form = page.form(statementWords.reconcile);
  return lead.navigate(form.action || page.path, form.bodyWith({ files, notify: 'no' }));
}

function archiveJobs(archive: Archive, share: number): MeasuredJob[] {
  const name = `statements-${archive.name}`;
  const files = Math.ceil(archive.files * share);
  const linesEach = Math.floor((zipLimits.unpackedBytes * share) / archive.lineBytes / files);
  const size = `${files.toLocaleString('en')} × ${linesEach.toLocaleString('en')} movements`;
  let file: File;
  let list: SeenPage;
  return [
    {
      name: `${name}-import`,
      size,
      needs: ['statements-excess'],
      prepare: () => {
        file = zipOf(archive, files, linesEach);
      },
      run: async ({ lead }) => {
        list = await send(lead, file);
        return () => assert.equal(list.withStatus(200).path.split('?')[0], statementsPath);
      },
    },
    {
      name: `${name}-again`,
      size,
      needs: [`${name}-import`],
      run: async ({ lead }) => {
        const refused = await send(lead, file);
        return () => void refused.shows(bankRefusals.STATEMENT_KNOWN);
      },
    },
    {
      name: `${name}-pages`,
      size,
      needs: [`${name}-import`],
      run: async ({ lead }) => {
        const [latest = ''] = list.body.match(/\/financements\/releves\/[\da-f-]{36}/) ?? [];
        const pages = [await lead.navigate(latest), await lead.navigate('/mon-espace')];
        return () => assert.deepEqual(new Set(pages.map(({ status }) => status)), new Set([200]));
      },
    },
  ];
}

export function statementJobs(share: number): MeasuredJob[] {
  const tooLarge = { 'releve.txt': Buffer.from(nameOf(0).repeat(zipLimits.unpackedBytes / 10)) };
  const excess: MeasuredJob = {
    name: 'statements-excess',
    size: '13 MB',
    needs: [],
    prepare: ({ lead }) => openEnvelope(lead, 'Banque'),
    run: async ({ lead }) => {
      const refused = await send(lead, new File([new Uint8Array(zipSync(tooLarge))], 'releves.zip'));
      return () => void refused.shows(bankRefusals.ZIP_TOO_LARGE);
    },
  };
  return [excess, ...archives.flatMap((archive) => archiveJobs(archive, share))];
}
