import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { csvChunks } from '#kit/formats/csv-stream.ts';
import { download, redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { FoldedRows, rowsInSight } from '#kit/imports/folded-rows.tsx';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { PreviewTotals } from '#kit/imports/preview-totals.tsx';
import type { JobOnRecord } from '#kit/jobs/progress.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { logoOffer } from '#register/actors/logos/download.page.tsx';
import { type Outcome, outcomes } from '#register/actors/model/import-plan.rules.ts';
import { isAlert, isFault } from '#register/actors/model/import-row.rules.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { hasBenchmark } from '#register/observatory/benchmark/queries.ts';
import { importProgressPage, jobOnImport } from './batches/job.page.ts';
import { benchmarkNotice } from './benchmark/notice.component.tsx';
import { listResult } from './benchmark/result.component.tsx';
import { amountTotals } from './changes/amount-totals.queries.ts';
import { Closed } from './changes/closed.component.tsx';
import { isContactColumn } from './changes/contacts.rules.ts';
import { appliedHeadings, isExport } from './changes/edits.queries.ts';
import { remarkHeadings } from './changes/export-names.rules.ts';
import { NextSteps } from './changes/next-steps.component.tsx';
import { departures, undatedClosures } from './changes/same-list.queries.ts';
import { Changes, Dropped, doubtfulCodes, Left } from './changes/summary.component.tsx';
import { summaryWords } from './changes/summary.messages.ts';
import {
  countContacts,
  countRemarks,
  firstRemarkedRows,
  type RemarkCount,
  withoutAccepted,
} from './changes/summary.queries.ts';
import { draftChoices } from './choices.queries.ts';
import { ChangeCounts, ImportRows, ImportSource, OutcomeLinks, rowsTitle } from './detail.component.tsx';
import {
  abandonForm,
  confirmForm,
  outdatedQuery,
  type Preview,
  previewOf,
  undoForm,
  unseenRows,
} from './detail-forms.page.ts';
import { duesWords } from './dues/messages.ts';
import { type DuesPreview, duesSection, previewDues } from './dues/summary.page.tsx';
import { FileLeftOut, SameFile } from './file-notes.component.tsx';
import { storedGain } from './headline/rules.ts';
import { headlineTable } from './headline/table.component.tsx';
import { factsImportPath, importCrumbs, importsPath, ownImport } from './layout.page.tsx';
import { linksSummary } from './links/summary.component.tsx';
import { PerimeterCounts } from './perimeter/counts.component.tsx';
import {
  countChanges,
  type ImportNow,
  type ImportRow,
  importOfFile,
  type Judged,
  lineRanges,
  listChangingRows,
  listImportRows,
  listRemarkedRows,
} from './queries.ts';
import { remarkText } from './remarks.component.tsx';
import { importRefusals, importStepsWords } from './steps.messages.ts';
import { undoSection } from './undo/section.page.tsx';
import { anotherListForm } from './upload.page.tsx';
import { ListPublication } from './visibility/publication.component.tsx';
import { readPublication } from './visibility/published.queries.ts';
import { publishesTags } from './visibility/rules.ts';

const pageSize = 50;

/** GET /acteurs/imports/:id?voir=&page=: what each row would become, or became; then writing it, or undoing it. */
export const showImport: Screen = async (visit) => {
  const job = jobOnImport(visit);
  const one = await ownImport(visit);
  if (job?.state === 'running') return importProgressPage(visit, one, job.progress);
  if (one.holdsFacts) return redirect(visit, `${factsImportPath}/${one.id}`);
  if (one.judged === null && one.state === 'draft')
    return redirect(visit, `${importsPath}/${one.id}/colonnes`);
  return drawImport(visit, one);
};

export const postApplication: Screen = confirmForm.postOn((visit, { draft }) => drawImport(visit, draft));
export const postUndo: Screen = undoForm.postOn(drawImport);
export const postAbandon: Screen = abandonForm.postOn(drawImport);

async function drawImport(visit: Visit, one: ImportNow): Promise<Response> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(importStepsWords, lang);
  const job = jobOnImport(visit);
  if (job?.state === 'running') return importProgressPage(visit, one, job.progress);
  const { judged } = one;
  const isDraft = one.state === 'draft';
  const before = isDraft
    ? await importOfFile(ctx, viewer.acting?.organisationId ?? '', one.fileSha256)
    : null;
  return page(visit, {
    title: importWords.number[lang](one.number),
    heading: { kicker: one.source.title, lead: isDraft && w.dryRun },
    crumbs: importCrumbs(visit),
    notice: stateNotice(visit, one, job),
    body: (
      <>
        <SameFile visit={visit} before={before} />
        {await benchmarkNotice(visit, one)}
        {one.state === 'applied' && (await listResult(visit, one))}
        {await anotherListForm(visit, one)}
        {one.state === 'applied' && (await logoOffer(visit))}
        {judged !== null && !one.holdsFacts && (await drawJudged(visit, one, judged))}
        <ImportSource visit={visit} one={one} />
        {one.state === 'applied' && (await undoSection(visit, one))}
      </>
    ),
  });
}

async function confirmation(visit: Visit, judged: Judged, preview: Preview): Promise<VNode> {
  const w = inLang(importStepsWords, visit.lang);
  const { created, updated, unchanged } = judged.counts;
  const noRow = created + updated === 0 && !preview.dues?.items.length && !preview.content?.refusesMail;
  const nothing =
    noRow && !publishesTags(judged.columns) && !(await hasBenchmark(visit.ctx.db, preview.draft.id));
  const why = isExport(preview.draft, judged.columns) ? summaryWords.unedited[visit.lang] : w.nothing;
  const hasForm = !nothing || preview.acceptable.length + preview.asked.length > 0;
  return (
    <>
      {nothing && preview.asked.length === 0 && (
        <Notice kind="info" role="status" text={unchanged > 0 ? why : w.nothingGood} />
      )}
      {hasForm ? (
        <confirmForm.Form visit={visit} thing={preview} />
      ) : (
        [preview.content?.summary, preview.content?.rows]
      )}
    </>
  );
}

async function drawJudged(visit: Visit, one: ImportNow, judged: Judged): Promise<VNode> {
  const remarks = await countRemarks(visit.ctx, one.id);
  const dues = await previewDues(visit, one);
  const summary = await drawSummary(visit, one, judged, remarks, dues);
  const rows = await drawRows(visit, one, judged, remarks);
  const left = one.state !== 'undone' && <Left visit={visit} left={await departures(visit.ctx, one)} />;
  if (one.state !== 'draft') return <>{[summary, left, rows]}</>;
  const refusesMail = remarks.some(({ code }) => code === 'MAIL_REFUSED');
  const preview = { ...(await previewOf(visit, one)), dues, content: { summary, rows, refusesMail } };
  return (
    <>
      {await confirmation(visit, judged, preview)}
      <div class="row">
        <a class="button" data-kind="secondary" href={visit.href(`${importsPath}/${one.id}/colonnes`)}>
          {importStepsWords.changeColumns[visit.lang]}
        </a>
        <abandonForm.Form visit={visit} thing={one} />
      </div>
      {left}
    </>
  );
}

/** One page of the rows of an outcome, or of those to check. It is folded, unless it was asked for or is short. */
async function drawRows(
  visit: Visit,
  one: ImportNow,
  judged: Judged,
  remarks: readonly RemarkCount[],
): Promise<VNode> {
  const { ctx, lang, url } = visit;
  const chosen = url.searchParams.get('voir') === 'doubtful' ? 'doubtful' : chosenOutcome(visit, judged);
  const read = async (number: number) => {
    const part = { limit: pageSize, offset: (number - 1) * pageSize };
    return chosen === 'doubtful'
      ? listRemarkedRows(ctx, one.id, doubtfulCodes(remarks), part)
      : { rows: await listImportRows(ctx, one.id, [chosen], part), total: judged.counts[chosen] };
  };
  const asked = await read(askedPage(visit));
  const pages = Math.max(1, Math.ceil(asked.total / pageSize));
  const number = Math.min(askedPage(visit), pages);
  const { rows, total } = number === askedPage(visit) ? asked : await read(number);
  const isOpen = url.searchParams.has('voir') || url.searchParams.has('page') || total <= rowsInSight / 2;
  return (
    <FoldedRows id="lignes" title={summaryWords.rowDetails[lang](rowsTitle(chosen, lang))} isOpen={isOpen}>
      <ImportRows visit={visit} outcome={chosen} columns={judged.columns} rows={rows} />
      <PageLinks
        visit={visit}
        label={importStepsWords[one.state === 'draft' ? 'whatWould' : 'whatHappened'][lang]}
        address={(to) => `${importsPath}/${one.id}?voir=${chosen}&page=${to}#lignes`}
        page={number}
        pages={pages}
      />
    </FoldedRows>
  );
}

async function drawChanges(
  visit: Visit,
  one: ImportNow,
  judged: Judged,
  remarks: readonly RemarkCount[],
): Promise<VNode> {
  const pages = Math.ceil((judged.counts.updated - unseenRows(remarks)) / pageSize);
  const number = Math.min(askedPage(visit, 'changements'), pages);
  const rows =
    pages > 0
      ? await listChangingRows(visit.ctx, one.id, { limit: pageSize, offset: (number - 1) * pageSize })
      : [];
  return (
    <Changes
      visit={visit}
      one={one}
      path={`${importsPath}/${one.id}`}
      judged={judged}
      rows={rows}
      page={number}
      pages={pages}
    />
  );
}

async function drawClosed(
  visit: Visit,
  one: ImportNow,
  remarks: readonly RemarkCount[],
): Promise<VNode | null> {
  if (one.state === 'undone' || !remarks.some(({ code }) => code === 'LISTED_HAS_CLOSED')) return null;
  return <Closed visit={visit} actors={await undatedClosures(visit.ctx, one.id)} />;
}

/** What a draft brings besides its organisations. */
async function drawCounts(
  { ctx, lang }: Visit,
  one: ImportNow,
  remarks: readonly RemarkCount[],
  dues: DuesPreview | null,
): Promise<VNode | null> {
  if (one.state !== 'draft') return null;
  const hasContacts = remarks.some(({ code }) => code === 'CONTACT');
  const counts = [
    ...(hasContacts ? [summaryWords.contactCount[lang](await countContacts(ctx, one))] : []),
    ...(dues ? [duesWords.toStore[lang](dues.items.length)] : []),
  ];
  return counts.length > 0 ? <p>{counts.join(' ')}</p> : null;
}

async function drawSummary(
  visit: Visit,
  one: ImportNow,
  judged: Judged,
  remarks: readonly RemarkCount[],
  dues: DuesPreview | null,
): Promise<VNode> {
  const w = inLang(importStepsWords, visit.lang);
  const path = `${importsPath}/${one.id}`;
  const draft = one.state === 'draft';
  const outside = judged.counts.refused + judged.counts.alert;
  const nameIndex = judged.columns.find((column) => column.field === 'name')?.index ?? null;
  const named = await firstRemarkedRows(visit.ctx, one.id, nameIndex);
  const standing = await withoutAccepted(visit.ctx, one.id, remarks);
  const counts = await countChanges(visit.ctx, one.id);
  // The other columns of an export repeat or describe those that are read.
  const isDescriptive = (heading: string): boolean =>
    isExport(one, judged.columns) && /_|^(?:mark|profile|source|Fonds levés|Funds raised)$/.test(heading);
  const applied = isExport(one, judged.columns) ? await appliedHeadings(visit.ctx, judged.columns) : [];
  const made = await draftChoices(visit.ctx.db, one);
  const refusing = remarks.find(({ code }) => code === 'MAIL_REFUSED');
  const choices = made && {
    ...made,
    columns: made.columns.filter(
      ({ field, heading }) => field !== null || !(isDescriptive(heading) || applied.includes(heading)),
    ),
  };
  return (
    <section class="stack" aria-labelledby="fate">
      <h2 id="fate">{draft ? w.whatWould : w.whatHappened}</h2>
      {draft && (
        <ListPublication
          lang={visit.lang}
          one={one}
          judged={judged}
          publication={await readPublication(visit.ctx, one.id, judged, remarks)}
        />
      )}
      <OutcomeLinks
        visit={visit}
        path={path}
        counts={judged.counts}
        chosen={outcomes.find((outcome) => outcome === visit.url.searchParams.get('voir')) ?? null}
        unseen={unseenRows(remarks)}
      />
      {await drawCounts(visit, one, remarks, dues)}
      <PerimeterCounts
        lang={visit.lang}
        counts={new Map(remarks.map(({ code, rows }) => [code, rows]))}
        isDraft={draft}
      />
      {draft && (
        <PreviewTotals
          lang={visit.lang}
          totals={[...(await amountTotals(visit.ctx.db, one.id, made, visit.lang)), ...(dues?.totals ?? [])]}
        />
      )}
      {draft && (await headlineTable(visit, storedGain(made)))}
      {await drawClosed(visit, one, remarks)}
      {await linksSummary(visit, one)}
      {refusing && <Notice kind="info" text={refusalWords.note[visit.lang](refusing.rows)} />}
      {await drawChanges(visit, one, judged, remarks)}
      <ChangeCounts visit={visit} counts={counts} />
      <Dropped
        lang={visit.lang}
        isDraft={draft}
        remarks={standing}
        named={named}
        hidden={counts.get('beside') ?? 0}
      />
      {doubtfulCodes(standing).length > 0 && (
        <p>
          <a href={visit.href(`${path}?voir=doubtful#lignes`)}>{summaryWords.seeDoubtful[visit.lang]}</a>
        </p>
      )}
      {one.state === 'applied' && <NextSteps visit={visit} columns={judged.columns} />}
      <FileLeftOut lang={visit.lang} one={one} choices={choices} />
      {draft && judged.columns.some(isContactColumn) && <p>{summaryWords.contactsToRemove[visit.lang]}</p>}
      {one.state !== 'undone' && one.seen.sheets.length === 0 && (
        <p>{summaryWords.contactsRemoved[visit.lang]}</p>
      )}
      {outside > 0 && (
        <p>
          <a href={visit.href(`${path}/refus.csv`)} data-turbo="false">
            {w.downloadRefused}
          </a>
        </p>
      )}
      {await duesSection(visit, one, dues)}
    </section>
  );
}

/** The outcome asked for, else the first that has rows: what changes before what does not. */
function chosenOutcome(visit: Visit, judged: Judged): Outcome {
  const asked = visit.url.searchParams.get('voir');
  return (
    outcomes.find((one) => one === asked) ?? outcomes.find((one) => judged.counts[one] > 0) ?? 'unchanged'
  );
}

/** Whether the import failed, is done or undone, or was previewed again because the register changed. */
function stateNotice(visit: Visit, one: ImportNow, job: JobOnRecord | null): NoticeProps | null {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  if (job?.state === 'failed')
    return { kind: 'error', role: 'status', text: one.state === 'applied' ? w.undoFailed : w.failed() };
  if (one.undoneAt !== null)
    return { kind: 'warning', role: 'status', text: w.undoneNotice(formatDay(one.undoneAt, lang)) };
  if (one.appliedAt !== null) {
    const link = <a href={visit.href('/acteurs')}>{w.seeActors}</a>;
    return { kind: 'success', text: [w.appliedNotice(formatDay(one.appliedAt, lang)), ' ', link] };
  }
  if (visit.url.searchParams.get('registre') !== 'change' && !job?.location?.endsWith(outdatedQuery))
    return null;
  return { kind: 'warning', role: 'status', text: importRefusals.REGISTER_MOVED[lang] };
}

/**
 * GET /acteurs/imports/:id/refus.csv: the rows that stayed outside, with the cells that are kept, their line in the file and the reason
 * in two last columns. Corrected, it can be imported as it is.
 */
export const downloadRefused: Screen = async (visit) => {
  const one = await ownImport(visit);
  const judged = found(one.judged);
  const outside = ['refused', 'alert'] as const;
  const ranges = await lineRanges(visit.ctx.db, one.id, outside);
  // A row with cells too many keeps them: they are why it is here.
  const width = Math.max(judged.columns.length, ...ranges.map((range) => range.width));
  const headings = Array.from({ length: width }, (_, index) => judged.columns[index]?.heading ?? '');
  async function* batches(): AsyncGenerator<ImportRow[]> {
    for (const range of ranges) yield await listImportRows(visit.ctx, one.id, outside, range);
  }
  const chunks = csvChunks([...headings, ...remarkHeadings[visit.lang]], batches(), (row) => [
    ...Array.from({ length: width }, (_, index) => row.cells[index] ?? ''),
    row.line,
    [...row.remarks.filter(isFault), ...row.remarks.filter(isAlert)]
      .map((each) => remarkText(each, visit.lang))
      .join(' ; '),
  ]);
  return download(streamOf(chunks), `import-${one.number}-refus.csv`, 'text/csv; charset=utf-8');
};
