import { createReadStream } from 'node:fs';
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import { idempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { stopIfUnreadable } from '#kit/imports/upload.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { reportProgress, takeTurn } from '#kit/jobs/progress.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import { uploadedSheets } from '#kit/tables/recent-files.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { sentFormat, type TextFormat } from '#kit/tables/text-format.ts';
import { sheetKindOf, tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { givenSource, listSourceQuestions } from '#register/actors/sources/form.page.ts';
import { importFaultWords, importWords } from '#register/actors/sources/messages.ts';
import { hasBenchmark } from '#register/observatory/benchmark/queries.ts';
import { looksNational } from './benchmark/questions.rules.ts';
import { actorsTargetOf, formatOf, rowsOfFile, unpackedSheets } from './choices.actions.ts';
import { proposeChoices } from './choices.rules.ts';
import { FactsLayouts, FileNotes, SameFile } from './file-notes.component.tsx';
import { importCrumbs, importsPath } from './layout.page.tsx';
import { nationalWords } from './national/messages.ts';
import { perimeterOffer } from './perimeter/offer.page.tsx';
import {
  draftOfFile,
  type EarlierSource,
  earlierSources,
  fileOfImport,
  findImport,
  findKeptFile,
  type ImportNow,
  importOfFile,
  type KeptFile,
} from './queries.ts';
import { abandonImport } from './undo.actions.ts';
import { keepFile, startImport } from './upload.actions.ts';

const newPath = `${importsPath}/nouveau`;

interface ReadFile {
  readonly file: KeptFile;
  readonly seen: SheetsSeen;
  readonly format: TextFormat;
  /** Where the columns are chosen, when there is no source to ask for. */
  readonly next?: string;
}

/** Reads the whole file and keeps it, then asks where it comes from unless it is the team's own. Nothing is written in the register. */
const fileForm = declareForm<null, keyof typeof importFaultWords, ReadFile>({
  load: () => null,
  form: ({ lang, url }) => {
    const w = inLang(importWords, lang);
    return {
      path: newPath,
      hidden: { ...progressField, contenu: url.searchParams.get('contenu') === 'facts' ? 'facts' : '' },
      questions: [
        { kind: 'files', name: 'file', label: w.file, hint: w.fileHint, accept: tableExtensions },
        {
          kind: 'radio',
          name: 'origin',
          label: w.origin,
          choices: [
            { value: 'own', label: w.originOwn, hint: w.originOwnHint },
            { value: 'cited', label: w.originCited, hint: w.originCitedHint },
          ],
        },
      ],
      values: { origin: url.searchParams.has('citer') ? 'cited' : 'own' },
      button: w.readFile,
      data: { turbo: 'false' },
    };
  },
  act: async (visit, _, { files: [file], form, once }) => {
    const { ctx, viewer, lang } = visit;
    if (!file) return refuse({ field: 'file', code: 'FILE_MISSING' as const });
    const format = sentFormat(form);
    const seen = await readSheets(file, lang, format);
    if (!seen.ok) return seen;
    const read = {
      file: await keepFile(ctx, viewer, file, sheetKindOf(file.type)),
      seen: seen.value,
      format,
    };
    const origin = form.text('origin');
    if (origin !== 'own' && !(origin === 'cited' && (await isNationalFile(visit, read)))) return ok(read);
    const begun = await startImport(ctx, viewer, {
      fileId: read.file.id,
      source: {},
      once: `${once} ${file.sha256}`,
      seen: read.seen,
    });
    // Sent twice, the form leads to the draft that it began the first time.
    const id = begun.ok ? begun.value : await draftOfFile(ctx.db, organisationOf(visit), file.sha256);
    const query = form.text('contenu') === 'facts' ? '?contenu=facts' : '';
    return ok({ ...read, next: id && `${importsPath}/${id}/colonnes${query}` });
  },
  refusals: importFaultWords,
  next: ({ file, seen, format, next }, visit) =>
    next ?? sourceStep(visit, file, format).then((step) => drawSource(visit, step, seen)),
  back: () => newPath,
  files: tableUpload,
  fileField: 'file',
});

/** The page of its questions then asks for its source. That page also says why rows cannot be read. */
async function isNationalFile({ ctx }: Visit, { file, seen }: ReadFile): Promise<boolean> {
  const target = await actorsTargetOf(ctx);
  const { choices } = proposeChoices(target, seen.sheets);
  const rows = await rowsOfFile(ctx, { seen, fileSha256: file.sha256 }, target, choices).catch(() => null);
  return rows !== null && looksNational({ target, choices, rows });
}

export async function readSheets(
  file: IncomingFile,
  lang: Lang,
  format: TextFormat,
): Promise<Result<SheetsSeen, WordedRefusal>> {
  try {
    const sheets = await uploadedSheets(file.sha256, () => createReadStream(file.path), format);
    return ok((await unpackedSheets(sheets)).seen);
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({ field: 'file', code: error.code, sentence: sheetFaultSentence(error, lang) });
  }
}

interface SourceStep {
  readonly file: KeptFile | null;
  readonly format: TextFormat;
  readonly sources: readonly EarlierSource[];
}

function organisationOf({ viewer }: Visit): string {
  return viewer.acting?.organisationId ?? '';
}

async function sourceStep(visit: Visit, file: KeptFile | null, format: TextFormat): Promise<SourceStep> {
  return { file, format, sources: await earlierSources(visit.ctx, organisationOf(visit)) };
}

/** Where the list comes from. The file is already stored, so a refusal does not ask for it again. */
const sourceForm = declareForm<SourceStep, string, string>({
  load: async (visit) => {
    const form = await visit.form();
    const file = await findKeptFile(visit.ctx.db, organisationOf(visit), form.text('file'));
    return sourceStep(visit, file, sentFormat(form));
  },
  form: (visit, { file, format, sources }) => {
    const w = inLang(importWords, visit.lang);
    const choices = sources.map((one) => ({ value: one.importId, label: `${one.title} (${one.publisher})` }));
    const like: Question = {
      kind: 'choice',
      name: 'like',
      label: w.like,
      hint: w.likeHint,
      prompt: w.likeNone,
      choices,
    };
    return {
      path: `${importsPath}/source`,
      hidden: {
        ...progressField,
        file: file?.id ?? '',
        encoding: format.encoding ?? '',
        separator: format.separator ?? '',
      },
      questions: [...(sources.length > 0 ? [like] : []), ...listSourceQuestions(visit.lang)],
      values: { readOn: civilDay(visit.ctx.now()) },
      button: w.goOn,
      beside: <a href={visit.href(newPath)}>{w.otherFile}</a>,
      data: { turbo: 'false' },
    };
  },
  act: async ({ ctx, viewer, lang }, { file, format, sources }, { form, once }) => {
    const like = sources.find((one) => one.importId === form.text('like'));
    const typed = givenSource(form);
    const source = {
      ...typed,
      title: typed.title || (like?.title ?? ''),
      publisher: typed.publisher || (like?.publisher ?? ''),
      url: typed.url || (like?.url ?? ''),
      licence: typed.licence || (like?.licence ?? ''),
    };
    await takeTurn(ctx, { bytes: file?.size ?? 0 });
    reportProgress(ctx, 'reading');
    const begun = await startImport(ctx, viewer, { fileId: file?.id ?? '', source, once, format });
    if (begun.ok) return begun;
    return refuse(
      ...begun.refusals.map((one) =>
        one instanceof SheetFault ? { code: one.code, sentence: sheetFaultSentence(one, lang) } : one,
      ),
    );
  },
  refusals: importFaultWords,
  next: (id) => `${importsPath}/${id}/colonnes`,
  back: () => importsPath,
});

/** Replaces a draft with one that reads its file with the separator that the form names, and answers with its page of columns. */
export async function changeSeparator(visit: Visit, one: ImportNow, form: Form): Promise<Response> {
  const { ctx, viewer } = visit;
  const { url, published, licence } = one.source;
  const begun = await startImport(ctx, viewer, {
    fileId: found(await fileOfImport(ctx.db, one)).id,
    source: { ...one.source, url: url ?? '', published: published ?? '', licence: licence ?? '' },
    once: idempotencyKey(visit, `${form.text('once')} ${form.text('separator')}`, 100),
    format: { ...formatOf(one.seen), separator: sentFormat(form).separator },
  });
  if (!begun.ok) {
    const fault = begun.refusals.find((refusal) => refusal instanceof SheetFault);
    return fault ? stopIfUnreadable(fault) : redirect(visit, importsPath);
  }
  await abandonImport(ctx, viewer, one.id);
  return redirect(
    visit,
    `${importsPath}/${begun.value}/colonnes${form.text('confidential') && '?confidentiel'}`,
  );
}

/** GET /acteurs/imports/nouveau. `?citer=` names an import, whose file is read again with its source. */
export const showNewImport: Screen = async (visit) => {
  const { ctx, url } = visit;
  const one = await findImport(ctx.db, organisationOf(visit), url.searchParams.get('citer') ?? '');
  const file = one && (await fileOfImport(ctx.db, one));
  return file ? drawSource(visit, await sourceStep(visit, file, formatOf(one.seen))) : drawUpload(visit);
};

const drawUpload = async (visit: Visit): Promise<Response> =>
  page(visit, {
    title: importWords.fileTitle[visit.lang],
    heading: { lead: importWords.fileLead[visit.lang] },
    crumbs: importCrumbs(visit),
    body: (
      <>
        {await perimeterOffer(visit)}
        <fileForm.Form visit={visit} thing={null} />
        <FactsLayouts visit={visit} />
      </>
    ),
  });

/** Under the result of a national list, since a case takes several. */
export async function anotherListForm(visit: Visit, { id, state }: ImportNow): Promise<VNode | null> {
  if (state !== 'applied' || !(await hasBenchmark(visit.ctx.db, id))) return null;
  return <fileForm.Form visit={visit} thing={null} folded={nationalWords.another[visit.lang]} />;
}

export const postNewImport: Screen = fileForm.postOn(showNewImport);
export const postSource: Screen = sourceForm.postOn(drawSource);

async function drawSource(visit: Visit, step: SourceStep, seen?: SheetsSeen): Promise<Response> {
  const { lang } = visit;
  const { file } = step;
  if (file === null) return drawUpload(visit);
  const w = inLang(importWords, lang);
  const rows = seen?.sheets.reduce((sum, sheet) => sum + sheet.rowCount, 0) ?? 0;
  return page(visit, {
    title: w.sourceTitle,
    heading: { lead: w.sourceLead },
    crumbs: importCrumbs(visit),
    body: (
      <>
        {seen && (
          <Notice kind="success" text={w.fileRead(file.name, w.rowsCount(rows, formatNumber(rows, lang)))}>
            <FileNotes lang={lang} seen={seen} />
          </Notice>
        )}
        <SameFile visit={visit} before={await importOfFile(visit.ctx, organisationOf(visit), file.sha256)} />
        <sourceForm.Form visit={visit} thing={step} />
      </>
    ),
  });
}
