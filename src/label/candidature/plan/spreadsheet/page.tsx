// The import of a plan from a spreadsheet, and its workbook. The file is not stored: it travels in the preview's form.
import { readFile } from 'node:fs/promises';
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { nameBasedId, newId, sha256 } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { textCeilings } from '#kit/forms/text-length.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import { download } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import {
  choiceWords,
  importRefusals,
  previewWords,
  storedImportWords,
  uploadWords,
} from '#kit/imports/messages.ts';
import { bytesMax, pack, unpack } from '#kit/imports/unstored-routes.ts';
import { stopIfUnreadable } from '#kit/imports/upload.ts';
import { UnknownEncoding } from '#kit/tables/decode-text.ts';
import { encodingField } from '#kit/tables/encoding.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { sentFormat } from '#kit/tables/text-format.ts';
import { tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import type { Plan } from '../../../model/plan.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import type { PlanDraft } from '../draft.rules.ts';
import { planFaultWords } from '../faults.messages.ts';
import { planPath } from '../paths.rules.ts';
import { readPlan, readPlanDraft } from '../queries.ts';
import { importPlan, undoPlanImport } from './actions.ts';
import { FileRefusal } from './doubts.rules.ts';
import { fileRefusals, spreadsheetWords } from './messages.ts';
import { ImportPreview } from './preview.component.tsx';
import { listPlanImports, type PlanImport } from './queries.ts';
import { type Reading, readAgainstPlan, readFileSheets } from './questions.component.ts';
import { planWorkbook } from './workbook.component.ts';

const refusals = { ...planFaultWords, ...importRefusals, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED };

function crumbsOf(lang: Lang, candidature: Candidature): Crumb[] {
  return [
    ...dossierFrame(lang, candidature).crumbs,
    { path: planPath(candidature.slug), label: spreadsheetWords.plan[lang] },
  ];
}

/** What the preview's form carries. `draft` tells this upload from another of the same file. */
type Carried = Readonly<Record<'file' | 'fileName' | 'draft' | typeof encodingField, string>>;

interface Previewed {
  readonly candidature: Candidature;
  readonly carried: Carried;
  readonly id: string;
  readonly before: PlanDraft;
  readonly plan: Plan;
  readonly reading: Reading;
}

async function previewOf(
  { ctx }: Visit,
  candidature: Candidature,
  carried: Carried,
  answers?: Form,
): Promise<Previewed> {
  const format = sentFormat({ text: (name) => (name === encodingField ? carried[encodingField] : '') });
  const sheets = await readFileSheets(unpack(carried.file), format);
  const id = nameBasedId(`${candidature.id}/${carried.draft}`);
  const before = await readPlanDraft(ctx, candidature.id);
  const reading = readAgainstPlan(sheets, before, (name) => nameBasedId(`${id}/${name}`), answers);
  return { candidature, carried, id, before, plan: await readPlan(ctx, candidature.id), reading };
}

/** The hash of the changes, or a blank while they cannot be imported. */
function seenOf({ isAnswered, faults, changes }: Reading): string {
  return isAnswered && faults.length === 0 && changes.length > 0 ? sha256(JSON.stringify(changes)) : '';
}

function stopAtFile(error: unknown): never {
  if (error instanceof FileRefusal) throw new Stop('BODY_UNREADABLE', fileRefusals[error.code]);
  if (error instanceof UnknownEncoding) throw new Stop('BODY_UNREADABLE');
  return stopIfUnreadable(error);
}

const previewing: DeclaredForm<Previewed> = fieldForm({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    const carried = {
      file: await hiddenField(visit, 'file'),
      fileName: tidyValue(await hiddenField(visit, 'fileName'))
        .slice(0, 200)
        .toWellFormed(),
      draft: await hiddenField(visit, 'draft'),
      [encodingField]: await hiddenField(visit, encodingField),
    };
    return previewOf(visit, candidature, carried, (await postedForm(visit)) ?? undefined).catch(stopAtFile);
  },
  fields: { act: ask.hidden(), seen: ask.hidden() },
  form: ({ lang }, previewed) => {
    const seen = seenOf(previewed.reading);
    const again = { name: 'act', value: 'preview' };
    return {
      path: planPath(previewed.candidature.slug, 'import/suite'),
      hidden: { ...previewed.carried, seen },
      intro: <ImportPreview lang={lang} {...previewed} />,
      button: seen
        ? [
            { label: spreadsheetWords.confirm[lang], name: 'act', value: 'import' },
            { label: previewWords.update[lang], kind: 'secondary', ...again },
          ]
        : { label: choiceWords.check[lang], ...again },
      data: { import: 'preview', turbo: 'false' },
    };
  },
  act: async (visit, previewed, { values, once }) => {
    const { candidature, carried, id, before, reading } = previewed;
    const isConfirmed = values.act === 'import';
    if (!isConfirmed || values.seen === '' || values.seen !== seenOf(reading))
      return ok<Response | null>(drawPreview(visit, previewed, isConfirmed));
    const given = {
      candidatureId: candidature.id,
      id,
      fileName: carried.fileName,
      before,
      changes: reading.changes,
    };
    return importPlan(visit.ctx, visit.viewer, given, once);
  },
  refusals,
  next: (shown, _, { candidature }) => shown ?? planPath(candidature.slug),
  back: (_, { candidature }) => planPath(candidature.slug),
});

function drawPreview(visit: Visit, previewed: Previewed, hasChanged = false): Response {
  const { lang } = visit;
  const { candidature, carried } = previewed;
  const w = inLang(previewWords, lang);
  return page(visit, {
    title: w.title,
    heading: { kicker: carried.fileName },
    crumbs: [
      ...crumbsOf(lang, candidature),
      { path: planPath(candidature.slug, 'import'), label: spreadsheetWords.title[lang] },
    ],
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        <Notice kind={hasChanged ? 'warning' : 'info'} text={hasChanged ? w.changed : w.notYet} />
        <previewing.Form visit={visit} thing={previewed} />
      </>
    ),
  });
}

interface Uploading {
  readonly candidature: Candidature;
  readonly imports: readonly PlanImport[];
}

async function loadUploading(visit: Visit): Promise<Uploading> {
  const candidature = await ownDossier(visit);
  return { candidature, imports: await listPlanImports(visit.ctx, candidature.id) };
}

const undoing: DeclaredForm<{ readonly candidature: Candidature; readonly imported: PlanImport }> = fieldForm(
  {
    load: async (visit) => {
      const { candidature, imports } = await loadUploading(visit);
      const id = await hiddenField(visit, 'import');
      return { candidature, imported: found(imports.find((one) => one.id === id)) };
    },
    form: ({ lang }, { candidature, imported }) => ({
      path: planPath(candidature.slug, 'import/suite'),
      hidden: { act: 'undo', import: imported.id },
      button: { label: storedImportWords.undoTitle[lang], kind: 'secondary' },
      about: `${imported.fileName}, ${formatInstant(imported.at, lang)}`,
    }),
    act: ({ ctx, viewer }, { candidature, imported }) =>
      undoPlanImport(ctx, viewer, candidature.id, imported.id),
    refusals,
    back: (_, { candidature }) => planPath(candidature.slug, 'import'),
  },
);

function EarlierImports({ visit, candidature, imports }: Uploading & { readonly visit: Visit }): VNode {
  const { lang } = visit;
  const w = inLang(storedImportWords, lang);
  return (
    <DataTable
      caption={w.earlier}
      note={spreadsheetWords.undoMeans[lang]}
      rows={imports}
      columns={[
        { head: uploadWords.file[lang], cell: ({ fileName }) => fileName },
        { head: w.date, cell: ({ at }) => formatInstant(at, lang) },
        {
          head: w.state,
          cell: (imported) => {
            if (imported.isUndone) return w.undone;
            return mayStillChange(candidature.state) ? (
              <undoing.Form visit={visit} thing={{ candidature, imported }} />
            ) : (
              w.applied
            );
          },
        },
      ]}
    />
  );
}

export const uploadForm: FormScreens<Uploading> = fieldScreens({
  load: loadUploading,
  files: { ...tableUpload, maxBytes: bytesMax },
  fields: {
    files: ask.file(uploadWords.file, { hint: uploadWords.notKept, accept: tableExtensions }).optional(),
    pasted: ask.long(uploadWords.paste, { max: textCeilings.long }).asText({ isUntrimmed: true }).or(''),
    encoding: ask.hidden().named(encodingField),
  },
  page: (visit, uploading) => ({
    title: spreadsheetWords.title[visit.lang],
    lead: spreadsheetWords.lead[visit.lang],
    path: planPath(uploading.candidature.slug, 'import'),
    crumbs: crumbsOf(visit.lang, uploading.candidature),
    closed: mayStillChange(uploading.candidature.state) ? null : dossierWords.closed[visit.lang],
    button: uploadWords.next[visit.lang],
    data: { turbo: 'false' },
    after: <EarlierImports visit={visit} {...uploading} />,
  }),
  act: async (visit, { candidature }, { values: { files, pasted, encoding } }) => {
    const { lang } = visit;
    const field = pasted ? 'pasted' : 'files';
    const refused = (sentence: string) => refuse({ field, code: 'FILE_MISSING' as const, sentence });
    if (!files && !pasted) return refused(importRefusals.FILE_MISSING[lang]);
    if (files && pasted) return refused(uploadWords.notBoth[lang]);
    const file = pack(files ? await readFile(files.path) : Buffer.from(pasted));
    if (file === null) return refused(fileRefusals.TOO_LARGE[lang]);
    const fileName = files?.name ?? uploadWords.pasted[lang];
    const carried = { file, fileName, draft: newId(visit.ctx.now()), [encodingField]: encoding };
    try {
      return ok(drawPreview(visit, await previewOf(visit, candidature, carried)));
    } catch (error) {
      if (error instanceof SheetFault) return refused(sheetFaultSentence(error, lang));
      if (error instanceof FileRefusal) return refused(fileRefusals[error.code][lang]);
      throw error;
    }
  },
  refusals,
  next: (preview) => preview,
});

export const postImportStep: Screen = byField('act', {
  undo: undoing.postOn((visit) => uploadForm.show(visit)),
  '': previewing.postOn(drawPreview),
});

export const downloadWorkbook: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const { id, slug } = await ownDossier(visit);
  const { xlsxOfGrids } = await import('#kit/formats/xlsx.ts');
  const sheets = planWorkbook(await readPlan(ctx, id), await readPlanDraft(ctx, id), lang);
  return download(await xlsxOfGrids(sheets), `plan-${slug}.xlsx`, mediaTypes.xlsx);
};
