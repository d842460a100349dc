// Imports a short list of people in two steps. The file travels in the preview's form, so no copy of it is stored.
import { buffer } from 'node:stream/consumers';
import { deflateSync, inflateSync } from 'node:zlib';
import { inLang, type Lang } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { ok, present, type Result, refuse } from '../base/result.ts';
import { tidyValue } from '../base/text.ts';
import { actScreens } from '../forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '../forms/declare-form.tsx';
import type { FormRefusal, WordedRefusal } from '../forms/faults.ts';
import type { FieldRefusal } from '../forms/form-reader.ts';
import type { FormSpec } from '../forms/form-spec.ts';
import type { Question } from '../forms/questions.tsx';
import type { Form } from '../http/form.ts';
import type { Gate, Route } from '../http/route.ts';
import { type ActScreens, at, form } from '../http/route-line.ts';
import { Stop } from '../http/stop.ts';
import type { Visit } from '../http/visit.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import { lookAtSheets } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import { tableExtensions, tableUpload } from '../tables/upload.ts';
import { Notice } from '../ui/notice.tsx';
import { type Crumb, page } from '../ui/page.tsx';
import { choiceFaults, columnName, sentColumns } from './answers.ts';
import { whyUnread } from './cells.ts';
import { choiceFaultWords, choiceWords, shortImportWords, unreadRowWords } from './messages.ts';
import type { Cells } from './person-columns.ts';
import { type PreviewRow, PreviewRows } from './preview-rows.tsx';
import { headerOf, proposeColumns, sheetOf } from './propose.ts';
import { readRows } from './rows.ts';
import type { Choices, ImportTarget } from './target.ts';

export interface FileRow {
  readonly line: number;
  readonly cells: Cells;
}

export interface ImportFile {
  readonly rows: readonly FileRow[];
  /** By question; always one of its choices. */
  readonly answers: Choices['answers'];
}

interface ImportPage {
  readonly path: string;
  readonly title: string;
  readonly back: Crumb;
  /** The first choice is the default. */
  readonly questions: readonly Extract<Question, { kind: 'choice' | 'picker' }>[];
}

export interface ShortImport<Thing> {
  readonly target: ImportTarget;
  load(visit: Visit): Thing | Promise<Thing>;
  page(visit: Visit, thing: Thing): ImportPage;
  preview(visit: Visit, thing: Thing, file: ImportFile): Promise<readonly PreviewRow[]>;
  /** Answers the path to go to. */
  apply(
    visit: Visit,
    thing: Thing,
    file: ImportFile,
    once: string,
  ): Promise<Result<string, FormRefusal<FieldRefusal>>>;
}

interface Draft<Thing> {
  readonly thing: Thing;
  readonly shown: ImportPage;
  readonly packed: string;
  readonly sheets: readonly string[];
  readonly choices: Choices;
  readonly file: ImportFile;
  readonly preview: readonly PreviewRow[];
  /** Why the columns cannot be read as chosen. */
  readonly fault: string | undefined;
}

const bytesMax = 10_000_000;
/** A form may weigh 1 MB. */
const packedMax = 900_000;

function unpack(packed: string): Buffer {
  try {
    return inflateSync(Buffer.from(packed, 'base64url'), { maxOutputLength: bytesMax });
  } catch {
    throw new Stop('BODY_UNREADABLE');
  }
}

/** Throws a `SheetFault`. */
async function readDraft<Thing>(
  spec: ShortImport<Thing>,
  visit: Visit,
  thing: Thing,
  packed: string,
  sent: Form,
): Promise<Draft<Thing>> {
  const { target } = spec;
  const { lang } = visit;
  const bytes = unpack(packed);
  const { sheets } = await lookAtSheets(bytes);
  const sheet = present(sheetOf(target, sheets, sent.values['feuille']), 'a file that was read has a sheet');
  const headerLine = headerOf(target, sheet);
  const columns =
    sent.values['depuis'] === sheet.name
      ? sentColumns(target, sheet, headerLine, sent)
      : proposeColumns(target, sheet, headerLine);
  const shown = spec.page(visit, thing);
  const answers = Object.fromEntries(
    shown.questions.map(({ name, choices }) => [
      name,
      (choices.find((one) => one.value === sent.text(name)) ?? choices[0])?.value ?? '',
    ]),
  );
  const choices = { target: target.name, sheet: sheet.name, headerLine, columns, answers };
  const used = columns.filter((one) => one.field !== null);
  const rows: FileRow[] = [];
  const unread: PreviewRow[] = [];
  for (const row of await readRows(bytes, target, sheet, headerLine)) {
    const texts = used.map((one) => tidyValue(row.cells[one.index] ?? '').toWellFormed());
    const cause = whyUnread(row, used);
    const tooLong = texts.some((text) => text.length > 256) ? shortImportWords.tooLong[lang] : null;
    const detail = cause ? unreadRowWords[cause][lang] : tooLong;
    const cells: Cells = (field) => texts[used.findIndex((one) => one.field === field)] ?? '';
    if (detail === null) rows.push({ line: row.line, cells });
    else unread.push({ line: row.line, name: cells('name').slice(0, 60), outcome: 'skipped', detail });
  }
  const file = { rows, answers };
  const preview = [...unread, ...(await spec.preview(visit, thing, file))].sort((a, b) => a.line - b.line);
  const fault =
    preview.length === 0 ? choiceFaultWords.NO_ROW_BELOW : choiceFaults(target, choices)[0]?.sentence;
  return {
    thing,
    shown,
    packed,
    sheets: sheets.map((one) => one.name),
    choices,
    file,
    preview,
    fault: fault?.[lang],
  };
}

function previewSpec<Thing>(target: ImportTarget, lang: Lang, draft: Draft<Thing>): FormSpec {
  const w = inLang(shortImportWords, lang);
  const { sheets, choices, shown } = draft;
  const fields = target.fields.map(({ name, label }) => ({ value: name, label: label[lang] }));
  const sheet: Question = {
    kind: 'choice',
    name: 'feuille',
    label: choiceWords.sheet[lang],
    choices: sheets.map((name) => ({ value: name, label: name })),
    prompt: false,
  };
  const changes = draft.preview.some((one) => one.outcome === 'added' || one.outcome === 'updated');
  return {
    path: `${shown.path}/apercu`,
    hidden: { file: draft.packed, depuis: choices.sheet, seen: sha256(JSON.stringify(choices)) },
    questions: [
      ...(sheets.length > 1 ? [sheet] : []),
      ...shown.questions,
      {
        kind: 'section',
        name: 'columns',
        label: choiceWords.tableCaption[lang],
        folded: changes && !draft.fault && 'always',
        questions: choices.columns.map((column) => ({
          kind: 'choice',
          name: `c${column.index}`,
          label: columnName(column),
          choices: fields,
          prompt: choiceWords.ignored[lang],
          optional: true,
        })),
      },
    ],
    values: {
      ...choices.answers,
      ...Object.fromEntries(choices.columns.map((one) => [`c${one.index}`, one.field])),
      feuille: choices.sheet,
    },
    button: [
      {
        label: w.import,
        name: 'act',
        value: 'import',
        blocked: draft.fault ?? (changes ? undefined : w.nothing),
      },
      { label: w.update, kind: 'secondary' },
    ],
    data: { turbo: 'false' },
  };
}

function previewPage<Thing>(
  { Form }: DeclaredForm<Draft<Thing>>,
  visit: Visit,
  draft: Draft<Thing>,
): Response {
  const { lang } = visit;
  const { back, path, title } = draft.shown;
  return page(visit, {
    title: choiceWords.check[lang],
    heading: { kicker: title },
    crumbs: [back, { path, label: title }],
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        <Notice kind="info" text={shortImportWords.notYet[lang]} />
        <PreviewRows lang={lang} rows={draft.preview} />
        <Form visit={visit} thing={draft} />
      </>
    ),
  });
}

function uploadForm<Thing>(spec: ShortImport<Thing>, confirmation: DeclaredForm<Draft<Thing>>): ActScreens {
  const refuseFile = (sentence: string): Result<never, WordedRefusal> =>
    refuse({ field: 'files', code: 'FILE_UNREAD', sentence });
  return actScreens({
    load: spec.load,
    files: { ...tableUpload, maxBytes: bytesMax },
    page: (visit, thing: Thing) => {
      const w = inLang(shortImportWords, visit.lang);
      const { title, back, questions } = spec.page(visit, thing);
      return {
        title,
        crumbs: [back],
        questions: [
          { kind: 'files', name: 'files', label: w.file, hint: w.fileHint, accept: tableExtensions },
          ...questions,
        ],
        button: choiceWords.check[visit.lang],
        data: { turbo: 'false' },
      };
    },
    act: async (
      visit,
      thing,
      { files: [file], form: sent },
    ): Promise<Result<Draft<Thing>, FormRefusal<FieldRefusal>>> => {
      if (!file) return refuse({ field: 'files', code: 'REQUIRED' });
      const packed = deflateSync(await buffer(await file.open())).toString('base64url');
      if (packed.length > packedMax) return refuseFile(shortImportWords.tooLarge[visit.lang]);
      try {
        return ok(await readDraft(spec, visit, thing, packed, sent));
      } catch (error) {
        if (error instanceof SheetFault) return refuseFile(sheetFaultSentence(error, visit.lang));
        throw error;
      }
    },
    refusals: {},
    next: (draft, visit) => previewPage(confirmation, visit, draft),
  });
}

/** The upload at `path`, and the preview's form at `<path>/apercu`. */
export function shortImportRoutes<Thing>(path: string, gate: Gate, spec: ShortImport<Thing>): Route[] {
  const confirmation: DeclaredForm<Draft<Thing>> = declareForm<Draft<Thing>, never, string | null>({
    load: async (visit) => {
      const thing = await spec.load(visit);
      const sent = await visit.form();
      return readDraft(spec, visit, thing, sent.text('file'), sent).catch((error: unknown) => {
        if (!(error instanceof SheetFault)) throw error;
        throw new Stop('BODY_UNREADABLE', {
          fr: sheetFaultSentence(error, 'fr'),
          en: sheetFaultSentence(error, 'en'),
        });
      });
    },
    form: ({ lang }, draft) => previewSpec(spec.target, lang, draft),
    act: async (visit, { thing, file, choices, fault }, { form: sent, once }) => {
      // Choices that were changed since the preview are previewed first.
      const isPreviewed = sent.text('seen') === sha256(JSON.stringify(choices));
      return sent.text('act') === 'import' && isPreviewed && !fault
        ? spec.apply(visit, thing, file, once)
        : ok(null);
    },
    refusals: {},
    next: (done, visit, draft) => done ?? previewPage(confirmation, visit, draft),
    back: (_, { shown }) => shown.back.path,
  });
  return [
    ...form(path, gate, uploadForm(spec, confirmation)),
    at(
      'POST',
      `${path}/apercu`,
      gate,
      confirmation.postOn((visit, draft) => previewPage(confirmation, visit, draft)),
    ),
  ];
}
