import { readFile } from 'node:fs/promises';
import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { toCsv } from '#kit/formats/csv.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal, WordedRefusal } from '#kit/forms/faults.ts';
import { formWords } from '#kit/forms/messages.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { csvDownload } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { refusalsIn } from '../core/form.rules.ts';
import { heldFrom } from '../members/faults.rules.ts';
import { RehearsalNotice } from '../members/members.component.tsx';
import { memberWords } from '../members/messages.ts';
import type { MembersFound } from '../members/queries.ts';
import { checkInvited, membersPath, noticeOf, ownMembersOf } from '../members/request.page.ts';
import { importMembers } from './import.actions.ts';
import { columnHints, columnNames, membersImportWords } from './import.messages.ts';
import { judgeMembersFile } from './import.queries.ts';
import { type JudgedImport, type JudgedRow, memberColumns, type RowFault } from './import.rules.ts';
import {
  type MembersTable,
  membersText,
  readMembers,
  type TableFault,
  unknownGroup,
} from './import-file.rules.ts';
import type { ListedAssembly } from './import-rne.rules.ts';

type ImportPreviewProps = { readonly visit: Visit; readonly judged: JudgedImport };

/** A fault of a row in words: « siège déjà donné (ligne 3) ». */
export function rowFaultText(visit: Pick<Visit, 'lang'>, fault: RowFault): string {
  const w = inLang(membersImportWords, visit.lang);
  const sentence = w[fault.code];
  const column = fault.code === 'GARBLED' && fault.column !== null ? `${columnNames[fault.column]}, ` : '';
  return column + sentence + (fault.otherLine === undefined ? '' : w.atLine(fault.otherLine));
}

/** What was read, in figures, and the columns that were left aside. */
export function ImportSummary({ visit, judged, file }: ImportPreviewProps & { file: MembersTable | null }) {
  const w = inLang(membersImportWords, visit.lang);
  const faulty = judged.faulty.length;
  return (
    <Notice kind={faulty > 0 ? 'warning' : 'success'} role="status">
      <p>
        <span class="notice-kind">
          {w.rowsRead(judged.rows.length)}, {w.rowsFaulty(faulty)}.
        </span>{' '}
        {faulty > 0 && w.nothingWritten}
      </p>
      {file?.rne && <p>{w.rneOf(assemblyLabel(file.rne.assembly))}</p>}
      {file?.rne?.proposed.includes('number') && <p>{w.seatsProposed}</p>}
      {file?.rne?.proposed.includes('group') && <p>{w.groupProposed(unknownGroup)}</p>}
      {file?.sheet && <p>{w.sheetRead(file.sheet)}</p>}
      {file?.encoding?.startsWith('utf') === false && <p>{w.encodingGuessed(file.encoding)}</p>}
      {judged.orderAssumed && <p>{w.orderAssumed}</p>}
      {file !== null && file.setAside.length > 0 && <p>{w.setAside(file.setAside.join(', '))}</p>}
      {file !== null && file.ignored.length > 0 && <p>{w.ignored(file.ignored.join(', '))}</p>}
    </Notice>
  );
}

/** The rows to correct, each with everything that is wrong with it. */
export function FaultyRows({ visit, judged }: ImportPreviewProps) {
  const w = inLang(membersImportWords, visit.lang);
  if (judged.faulty.length === 0) return null;
  return (
    <DataTable
      id="faulty"
      caption={w.faultsCaption}
      dense
      rows={judged.faulty}
      columns={[
        { head: w.line, cell: (row) => `${w.line} ${row.line}` },
        ...(['number', 'name', 'group', 'starts'] as const).map((column) => ({
          head: columnNames[column],
          cell: (row: JudgedRow) => row.cells[column] || <span class="muted">{w.notGiven}</span>,
        })),
        {
          head: w.reason,
          cell: (row) => (
            <ul>
              {row.faults.map((fault) => (
                <li key={`${fault.code}${fault.column}`}>{rowFaultText(visit, fault)}</li>
              ))}
            </ul>
          ),
        },
      ]}
    />
  );
}

/** The members that the confirmation will install. */
export function GoodRows({ visit, judged }: ImportPreviewProps) {
  const w = inLang(membersImportWords, visit.lang);
  const good = judged.rows.filter((row) => row.faults.length === 0);
  if (good.length === 0) return null;
  return (
    <DataTable
      id="good"
      caption={w.goodCaption}
      note={w.rowsGood(good.length)}
      dense
      rows={good}
      columns={[
        { head: columnNames.number, cell: (row) => row.number },
        { head: columnNames.name, cell: (row) => row.cells.name },
        {
          head: columnNames.group,
          cell: (row) => (
            <>
              {row.cells.group} {row.newGroup !== null && <small>({w.groupToCreate})</small>}
            </>
          ),
        },
        { head: columnNames.starts, cell: (row) => formatPartialDate(row.startsOn, visit.lang) },
        {
          head: columnNames.email,
          cell: (row) => row.cells.email || <span class="muted">{w.emailUnknown}</span>,
        },
      ]}
    />
  );
}

/** Which columns the file has, and a template to fill in. */
export function ImportColumns({ visit }: { visit: Visit }) {
  const w = inLang(membersImportWords, visit.lang);
  return (
    <section class="stack" aria-labelledby="columns">
      <h2 id="columns">{w.columnsTitle}</h2>
      <p>{w.columnsHint}</p>
      <dl class="facts">
        {memberColumns.map((column) => (
          <Fact key={column} term={columnNames[column]}>
            {columnHints[column][visit.lang]}
          </Fact>
        ))}
      </dl>
      <p>
        <a href={visit.href('/conseil/membres/modele.csv')} data-turbo="false">
          {w.template}
        </a>
      </p>
    </section>
  );
}

function assemblyLabel({ code, name }: ListedAssembly): string {
  return code === '' ? name : `${name} (${code})`;
}

/** No department has more communes. */
const choicesMax = 1000;

const importPath = `${membersPath}/import`;
const refusals = refusalsIn(membersImportWords);

interface Upload {
  readonly members: MembersFound;
  /** The assemblies of the file that was just refused, when one must be chosen. */
  among: readonly ListedAssembly[];
}

/** The text of a file travels with the forms: nothing is kept before the confirmation. */
interface Preview {
  readonly members: MembersFound;
  readonly text: string;
  readonly judged: Result<JudgedImport, TableFault>;
}

export function assemblyQuestion(lang: Lang, among: readonly ListedAssembly[]): Question {
  const w = inLang(membersImportWords, lang);
  const asked = { name: 'assembly', label: w.assembly };
  if (among.length === 0 || among.length > choicesMax)
    return { ...asked, kind: 'text', hint: w.assemblyHint, optional: true, maxlength: 200 };
  const choices = among.map((one) => ({ value: one.code, label: assemblyLabel(one) }));
  return { ...asked, kind: 'picker', choices, prompt: formWords.choose[lang] };
}

export function refuseTable(lang: Lang, faults: readonly TableFault[]): Result<never, WordedRefusal> {
  const w = inLang(membersImportWords, lang);
  const worded = (fault: TableFault): WordedRefusal => {
    if (fault instanceof SheetFault)
      return { code: 'SHEET', field: 'file', sentence: sheetFaultSentence(fault, lang) };
    const sentence = w[fault.code] + ('column' in fault ? ` « ${columnNames[fault.column]} ».` : '');
    return { code: fault.code, field: 'among' in fault ? 'assembly' : 'file', sentence };
  };
  return refuse(...faults.map(worded));
}

const uploadForm: DeclaredForm<Upload> = declareForm({
  load: async (visit): Promise<Upload> => ({ members: await ownMembersOf(visit), among: [] }),
  fileField: 'file',
  files: tableUpload,
  form: ({ lang }, { among }) => {
    const w = inLang(membersImportWords, lang);
    return {
      path: importPath,
      data: { turbo: 'false' },
      questions: [
        { kind: 'files', name: 'file', label: w.file, hint: w.fileHint, accept: tableExtensions },
        assemblyQuestion(lang, among),
      ],
      button: w.read,
    };
  },
  act: async (
    visit,
    upload,
    { form, files: [file] },
  ): Promise<Result<Response, FormRefusal<keyof typeof refusals>>> => {
    const { members } = upload;
    const { assembly, day } = members;
    if (assembly.standing === 'rehearsal') return refuse('IMPORT_NOT_IN_REHEARSAL');
    if (!file) return refuse({ field: 'file', code: 'FILE_MISSING' });
    const seats = Array.from({ length: assembly.seats }, (_, rank) => rank + 1);
    const read = await readMembers(await readFile(file.path), {
      assembly: form.text('assembly'),
      freeSeats: seats.filter((number) => !heldFrom(assembly.holdings, number, day)),
    });
    if (!read.ok) {
      upload.among = read.refusals.find((fault) => 'among' in fault)?.among ?? [];
      return refuseTable(visit.lang, read.refusals);
    }
    const text = membersText(read.value.rows);
    const judged = await judgeMembersFile(visit.ctx.db, assembly, text);
    if (!judged.ok) return refuseTable(visit.lang, judged.refusals);
    return ok(drawPreview(visit, { members, text, judged }, read.value));
  },
  refusals,
  next: (preview) => preview,
  back: () => importPath,
});

async function loadPreview(visit: Visit): Promise<Preview> {
  const members = await ownMembersOf(visit);
  const text = (await visit.form()).values['text'] ?? '';
  return { members, text, judged: await judgeMembersFile(visit.ctx.db, members.assembly, text) };
}

const confirmForm: DeclaredForm<Preview> = declareForm({
  load: loadPreview,
  form: (visit, { text, judged }) => {
    const w = inLang(membersImportWords, visit.lang);
    const { rows, newGroups } = judged.ok ? judged.value : { rows: [], newGroups: [] };
    const choices = newGroups.map((value) => ({ value, label: w.createGroup(value) }));
    return {
      path: `${importPath}/confirmation`,
      hidden: { text },
      intro: (
        <>
          <p>{w.confirmHint}</p>
          <MailNotice visit={visit} />
        </>
      ),
      questions:
        choices.length === 0
          ? []
          : [{ kind: 'ticks', name: 'create', label: w.newGroupsTitle, hint: w.newGroupsHint, choices }],
      button: w.confirm(rows.length),
    };
  },
  act: async (visit, { members: { assembly }, text, judged }, { form, once }) => {
    if (!judged.ok && assembly.standing !== 'rehearsal') return refuseTable(visit.lang, judged.refusals);
    if (judged.ok && visit.site.demo)
      await checkInvited(
        visit,
        judged.value.rows.map((row) => row.cells.email),
      );
    const given = { text, acceptedGroups: form.all('create'), once };
    return await importMembers(visit.ctx, visit.viewer, given, noticeOf(visit, assembly));
  },
  refusals,
  back: () => membersPath,
});

/** The rows to correct as a file, each with its reason. With `all`, every row. */
const downloadForm: DeclaredForm<Preview & { readonly all: boolean }> = declareForm({
  load: async (visit) => ({
    ...(await loadPreview(visit)),
    all: (await visit.form()).text('rows') === 'all',
  }),
  form: ({ lang }, { text, all }) => ({
    path: `${importPath}/refus`,
    data: { turbo: 'false' },
    hidden: { text, ...(all && { rows: 'all' }) },
    button: { label: membersImportWords[all ? 'downloadAll' : 'downloadRefused'][lang], kind: 'secondary' },
  }),
  act: (visit, { judged, all }) =>
    Promise.resolve(ok(judged.ok ? rowsFile(visit, judged.value, all) : importPath)),
  refusals: {},
  next: (answer) => answer,
  back: () => importPath,
});

/** GET /conseil/membres/import: which columns, a template, and the file to send. */
export const showImport: Screen = async (visit) =>
  drawStart(visit, { members: await ownMembersOf(visit), among: [] });

/** POST: reads the file and shows everything it says and everything that is wrong. Nothing is written. */
export const postImport: Screen = uploadForm.postOn(drawStart);

/** POST …/confirmation: installs them all, or shows the same preview with what stands against it. */
export const postImportConfirmation: Screen = confirmForm.postOn(async (visit) =>
  drawPreview(visit, await loadPreview(visit), null),
);

/** POST …/refus: the rows to correct, or all of them, as a file. */
export const downloadRefused: Screen = downloadForm.postOn(showImport);

function drawPreview(visit: Visit, preview: Preview, file: MembersTable | null): Response {
  const { members, judged } = preview;
  const upload = { members, among: [] };
  if (!judged.ok || members.assembly.standing === 'rehearsal') return drawStart(visit, upload);
  const faulty = judged.value.faulty.length > 0;
  const w = inLang(membersImportWords, visit.lang);
  const common = { visit, judged: judged.value };
  return page(visit, {
    ...frameOf(visit),
    title: w.previewTitle,
    heading: { kicker: members.assembly.name },
    status: faulty ? 422 : 200,
    body: (
      <>
        <ImportSummary {...common} file={file} />
        <FaultyRows {...common} />
        {faulty ? (
          <downloadForm.Form visit={visit} thing={{ ...preview, all: false }} />
        ) : (
          <GoodRows {...common} />
        )}
        {file?.rne && <downloadForm.Form visit={visit} thing={{ ...preview, all: true }} />}
        {!faulty && <confirmForm.Form visit={visit} thing={preview} />}
        <uploadForm.Form visit={visit} thing={upload} button={{ label: w.readAgain, kind: 'secondary' }} />
      </>
    ),
  });
}

function drawStart(visit: Visit, upload: Upload): Response {
  const { assembly } = upload.members;
  const w = inLang(membersImportWords, visit.lang);
  return page(visit, {
    ...frameOf(visit),
    title: w.title,
    heading: { kicker: assembly.name, lead: w.lead },
    body: (
      <>
        <RehearsalNotice visit={visit} assembly={assembly} />
        {assembly.standing === 'rehearsal' ? (
          <p>{w.rehearsalOnly}</p>
        ) : (
          <uploadForm.Form visit={visit} thing={upload} />
        )}
        <ImportColumns visit={visit} />
      </>
    ),
  });
}

export function frameOf({ lang }: Visit): Pick<PageOptions, 'crumbs' | 'headers'> {
  const w = inLang(memberWords, lang);
  return {
    crumbs: [
      { path: '/conseil', label: w.council },
      { path: membersPath, label: w.title },
    ],
    headers: { 'cache-control': 'private, no-store' },
  };
}

const head = memberColumns.map((column) => columnNames[column]);

/** GET /conseil/membres/modele.csv: the columns, with one row to replace. */
export const downloadTemplate: Screen = async (visit) => {
  const { day } = await ownMembersOf(visit);
  const w = inLang(membersImportWords, visit.lang);
  return csvDownload(toCsv(head, [[1, w.templateName, w.templateGroup, day, '']]), 'membres-modele.csv');
};

/** Rows to correct get their line and their faults in two last columns. */
function rowsFile(visit: Visit, judged: JudgedImport, everyRow: boolean): Response {
  if (everyRow) {
    const all = judged.rows.map((row) => memberColumns.map((column) => row.cells[column]));
    return csvDownload(toCsv(head, all), 'membres.csv');
  }
  const w = inLang(membersImportWords, visit.lang);
  const rows = judged.faulty.map((row) => [
    ...memberColumns.map((column) => row.cells[column]),
    row.line,
    row.faults.map((fault) => rowFaultText(visit, fault)).join(' ; '),
  ]);
  return csvDownload(toCsv([...head, w.line, w.reason], rows), 'membres-a-corriger.csv');
}
