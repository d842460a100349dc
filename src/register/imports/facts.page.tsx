import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { csvDownload } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { sentColumns } from '#kit/imports/answers.ts';
import { askedReading } from '#kit/imports/draft.ts';
import { FoldedRows, rowsInSight } from '#kit/imports/folded-rows.tsx';
import { shownField, skipsPage } from '#kit/imports/questions.ts';
import { answeredChoices, hasColumns } from '#kit/imports/review.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { reportProgress, takeTurn } from '#kit/jobs/progress.ts';
import { sentFormat } from '#kit/tables/text-format.ts';
import { sheetKindOf, tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { factText, typeText } from '#register/actors/company-facts/display.rules.ts';
import { FactDetails, FactValue } from '#register/actors/company-facts/facts.component.tsx';
import { factFields } from '#register/actors/company-facts/fields.rules.ts';
import { factFaultWords, factWords, statedTotalWords } from '#register/actors/company-facts/messages.ts';
import { inTotalQuestion, roundBesideTotal } from '#register/actors/company-facts/stated-total.component.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { factKinds, factTypes } from '#register/actors/figures/data/fact.rules.ts';
import { fullSource } from '#register/actors/figures/forms.rules.ts';
import { markQuestion, sourceGiven, sourceQuestions } from '#register/actors/figures/source-form.page.ts';
import { importFaultWords, importWords } from '#register/actors/sources/messages.ts';
import { listedSources } from '#register/actors/sources/queries.ts';
import { importProgressPage, jobOnImport, takeImportTurn } from './batches/job.page.ts';
import { benchmarkNotice } from './benchmark/notice.component.tsx';
import { importResult } from './benchmark/result.component.tsx';
import { faultsOf } from './choice-faults.messages.ts';
import { actorsTargetOf } from './choices.actions.ts';
import { draftChoices, earlierChoices } from './choices.queries.ts';
import { proposeChoices } from './choices.rules.ts';
import { refuseUpload, reviewOf } from './columns.page.tsx';
import { abandonForm } from './detail-forms.page.ts';
import { firstFactsChoices } from './facts/first-choices.rules.ts';
import { isStored } from './facts/outcomes.rules.ts';
import { FactsTotals } from './facts/totals.component.tsx';
import { applyFactsImport, previewFacts, undoFactsImport } from './facts.actions.ts';
import { factImportWords, outcomeWords, rowFaultWords, templateText } from './facts.messages.ts';
import {
  type DraftPlan,
  type FactsImport,
  findFactsImport,
  listFactImports,
  type PlannedImport,
  plannedImport,
} from './facts.queries.ts';
import type { PlannedFact } from './facts-plan.rules.ts';
import { type FactsLayout, namedMax } from './facts-table.rules.ts';
import { factsTarget } from './facts-target.rules.ts';
import { FactsLayouts, FileLeftOut } from './file-notes.component.tsx';
import { headlineTable } from './headline/table.component.tsx';
import { factsImportPath, importCrumbs, importsPath } from './layout.page.tsx';
import { factsPerimeterCounts, NotLocalRows, PerimeterCounts } from './perimeter/counts.component.tsx';
import { perimeterOffer } from './perimeter/offer.page.tsx';
import { findImport, type ImportNow } from './queries.ts';
import { importRefusals, importStepsWords } from './steps.messages.ts';
import { undoBlockers } from './undo/blockers.queries.ts';
import { LaterWork } from './undo/section.page.tsx';
import { keepFile, startImport } from './upload.actions.ts';
import { readSheets } from './upload.page.tsx';
import { versionSummary, withdrawalOffer } from './versions/facts.component.tsx';
import { FactsPublication } from './visibility/publication.component.tsx';

export const showTemplate: Screen = ({ lang }) =>
  csvDownload(templateText[lang].replaceAll('\n', '\r\n'), 'modele-faits.csv');

/** /acteurs/faits-entreprises/import: a file of facts and its source in one post. It goes straight to the preview when nothing is in doubt. */
export const uploadForm: ActScreens = actScreens({
  load: async (visit: Visit) => ({
    sources: await listedSources(visit.ctx),
    offer: await perimeterOffer(visit),
  }),
  page: (visit, { sources, offer }) => {
    const { lang } = visit;
    const w = inLang(factImportWords, lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: importCrumbs(visit),
      before: (
        <>
          {offer}
          <FactsLayouts visit={visit} />
        </>
      ),
      questions: [
        { kind: 'files', name: 'files', label: w.file, hint: w.fileHint, accept: tableExtensions },
        {
          kind: 'tick',
          name: 'confidential',
          label: w.allConfidential,
          hint: factFields.confidential.hint?.[lang] ?? '',
        },
        sourceQuestions(lang, sources, markQuestion(lang)),
      ],
      values: { mark: 'S', readOn: civilDay(visit.ctx.now()) },
      hidden: {
        ...progressField,
        [shownField]: '',
      },
      button: w.preview,
    };
  },
  act: async (visit, { sources }, { form, files: [file], once }) => {
    const { ctx, viewer, lang } = visit;
    if (file === undefined) return refuse({ field: 'files', code: 'FILE_MISSING' as const });
    const seen = await readSheets(file, lang, sentFormat(form));
    if (!seen.ok) return refuse(...seen.refusals.map((one) => ({ ...one, field: 'files' })));
    const kept = await keepFile(ctx, viewer, file, sheetKindOf(file.type));
    const source = fullSource(sourceGiven(form), sources);
    const begun = await startImport(ctx, viewer, { fileId: kept.id, source, once, seen: seen.value });
    return begun.ok ? ok(await firstPreview(visit, begun.value, form)) : begun;
  },
  refusals: importFaultWords as Readonly<Record<string, Said>>,
  next: (answer: string | Response) => answer,
  files: { ...tableUpload, maxCount: 1 },
});

/** Previews a new file as the post says, or else as its headings suggest. Answers the address of the preview, or of the page that asks what is in doubt. */
async function firstPreview(visit: Visit, id: string, form: Form): Promise<string | Response> {
  const confidential = form.text('confidential') ? 'yes' : '';
  const { ctx, viewer } = visit;
  const draft = found(await findImport(ctx.db, viewer.acting?.organisationId ?? '', id));
  const asked = askedReading(visit, null, form);
  const { sheet, choices: proposed } = proposeChoices(factsTarget, draft.seen.sheets, {
    sheet: asked.sheet,
    headerLine: asked.line,
  });
  await takeTurn(ctx, { rows: sheet.rowCount });
  const choices = firstFactsChoices(await actorsTargetOf(ctx), sheet, proposed);
  const columns = hasColumns(form)
    ? sentColumns(factsTarget, sheet, choices.headerLine, form)
    : choices.columns;
  const file = { target: factsTarget, sheet, choices: { ...choices, columns, answers: { confidential } } };
  const review = await reviewOf(visit, draft, file, { form, earlier: await earlierChoices(ctx, draft) });
  if (faultsOf(review).length === 0) {
    await previewFacts(ctx, viewer, id, answeredChoices(review), review.rows);
    return `${factsImportPath}/${id}`;
  }
  if (skipsPage(form)) return refuseUpload(visit, draft, review);
  return `${importsPath}/${id}/colonnes?contenu=facts&questions${confidential && '&confidentiel'}`;
}

export async function earlierImports(visit: Visit): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(factImportWords, lang);
  return (
    <PagedTable<FactsImport>
      visit={visit}
      id="imports"
      size={10}
      caption={w.imports}
      rows={await listFactImports(visit.ctx)}
      columns={[
        {
          head: w.file,
          cell: (one) => <a href={visit.href(`${factsImportPath}/${one.id}`)}>{one.fileName}</a>,
        },
        { head: factWords.date[lang], cell: (one) => formatDay(one.at, lang) },
        { head: w.outcome, cell: (one) => w[one.state] },
      ]}
    />
  );
}

function previewQuestions(lang: Lang, plan: DraftPlan | null): ReturnType<typeof withdrawalOffer> {
  const offer = withdrawalOffer(lang, plan?.dropped);
  if (!plan?.besideTotals.length) return offer;
  const rounds = plan.besideTotals.map(
    ({ actor, content, statedTotal = 0n }) =>
      `${actor.name}, ${roundBesideTotal(content, statedTotal, lang)}.`,
  );
  const hint = [...rounds, statedTotalWords.fileHint[lang]].join(' ');
  const question = inTotalQuestion(statedTotalWords.fileQuestion[lang], hint, lang);
  return { ...offer, questions: [question, ...offer.questions] };
}

function Counts({ lang, plan, table }: { lang: Lang; plan: DraftPlan; table: FactsLayout }): VNode {
  const w = inLang(factImportWords, lang);
  const counts = codesOf(outcomeWords).map(
    (outcome) => [outcomeWords[outcome][lang], plan.counts.get(outcome) ?? 0] as const,
  );
  const completed = [w.completed, plan.companies?.completed ?? 0] as const;
  const leftOut = [
    [w.notCompleted, plan.leftOut.notCompleted.length],
    [w.withoutValue, plan.leftOut.linesWithoutValue.size],
    [w.faults, plan.leftOut.errors.length],
    [w.withoutName, plan.leftOut.withoutName],
  ] as const;
  const names = { ...factTypes, ...factKinds };
  const renamed = table.renamedKinds?.map(([text, code]) => `${text} → ${names[code][lang]}`);
  const lines = [
    ...[...counts, completed, ...leftOut].map(([term, n]) => [term, n > 0 ? formatNumber(n, lang) : '']),
    [w.renamedKinds, renamed?.slice(0, namedMax).join(', ')],
    [w.emptiedKinds, table.emptiedKinds?.slice(0, namedMax).join(', ')],
    [w.setAside, table.setAside.slice(0, namedMax).join(', ')],
    [w.otherSheets, table.otherSheets.join(', ')],
  ];
  return (
    <dl class="facts">
      {lines.map(
        ([term = '', text]) =>
          text && (
            <Fact key={term} term={term}>
              {text}
            </Fact>
          ),
      )}
    </dl>
  );
}

function PlanSummary({ visit, plan, table }: { visit: Visit; plan: DraftPlan; table: FactsLayout }): VNode {
  const { lang } = visit;
  const w = inLang(factImportWords, lang);
  return (
    <>
      <FactsTotals lang={lang} gains={plan.gains} />
      <PerimeterCounts
        lang={lang}
        counts={factsPerimeterCounts(plan.leftOut, plan.companies?.remarkCounts)}
        isDraft
      />
      <Counts lang={lang} plan={plan} table={table} />
      <PagedTable<PlannedFact>
        visit={visit}
        id="doublons"
        size={rowsInSight}
        dense
        caption={w.repeats}
        note={w.repeatsNote}
        rows={plan.repeats}
        columns={[
          { head: factWords.company[lang], cell: (one) => one.actor.name },
          { head: w.line, cell: (one) => formatNumber(one.line, lang) },
          { head: factWords.fact[lang], cell: (one) => factText(one.content, lang), text: true },
        ]}
      />
    </>
  );
}

function Preview({ visit, draft }: { visit: Visit; draft: PlannedImport }): VNode {
  const { lang } = visit;
  const w = inLang(factImportWords, lang);
  const f = inLang(factWords, lang);
  const { plan, leftOut } = draft;
  const facts = plan?.facts ?? [];
  const lineColumn = {
    head: w.line,
    cell: ({ line }: { readonly line: number }): VNode => (
      <span class="nowrap">{`${w.line} ${formatNumber(line, lang)}`}</span>
    ),
  };
  const value = ({ content }: PlannedFact): VNode => (
    <div>
      <FactValue fact={content} lang={lang} />
      <FactDetails visit={visit} fact={content} />
    </div>
  );
  return (
    <>
      {plan && <PlanSummary visit={visit} plan={plan} table={draft.layout} />}
      <PagedTable
        visit={visit}
        id="erreurs"
        size={rowsInSight}
        dense
        caption={w.faults}
        note={w.faultsNote}
        rows={leftOut.errors}
        columns={[
          lineColumn,
          { head: f.company, cell: (one) => one.company },
          { head: w.cell, cell: (one) => [one.column, one.text].filter(Boolean).join(' — '), text: true },
          { head: w.cause, cell: (one) => rowFaultWords[one.code][lang], text: true },
        ]}
      />
      <PagedTable
        visit={visit}
        id="non-realisees"
        size={rowsInSight}
        dense
        caption={w.notCompleted}
        note={w.notCompletedNote}
        rows={leftOut.notCompleted}
        columns={[
          lineColumn,
          { head: f.company, cell: (one) => one.company },
          { head: w.cell, cell: (one) => [one.column, one.text].filter(Boolean).join(' — '), text: true },
        ]}
      />
      {facts.length > 0 && (
        <FoldedRows
          title={`${w.facts} (${formatNumber(facts.length, lang)})`}
          isOpen={facts.length <= rowsInSight || visit.url.searchParams.has('faits')}
        >
          <PagedTable<PlannedFact>
            visit={visit}
            hideCaption
            id="faits"
            size={50}
            caption={w.facts}
            rows={facts}
            columns={[
              lineColumn,
              { head: f.company, cell: (one) => one.actor.name },
              { head: f.fact, cell: (one) => typeText(one.content, lang) },
              { head: f.date, cell: (one) => formatPartialDate(one.content.date, lang) },
              { head: f.value, cell: value, text: true },
              { head: f.source, cell: (one) => one.source.publisher },
              { head: w.outcome, cell: (one) => outcomeWords[one.outcome][lang] },
            ]}
          />
        </FoldedRows>
      )}
    </>
  );
}

/** Null for the facts of a release that kept no import beside them. */
function uploadOf({ ctx, params, viewer }: Visit): Promise<ImportNow | null> {
  return findImport(ctx.db, viewer.acting?.organisationId ?? '', params['id'] ?? '');
}

/** The page of `previewForm`, or the progress of a job on that import. */
export const showPreview: Screen = async (visit) => {
  const job = jobOnImport(visit);
  const upload = job?.state === 'running' ? await uploadOf(visit) : null;
  return job && upload ? importProgressPage(visit, upload, job.progress) : previewForm.show(visit);
};

/** /acteurs/faits-entreprises/import/:id: the preview and its confirmation; once stored, the undo. */
export const previewForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const { ctx, params } = visit;
    const asked = await uploadOf(visit);
    const upload = asked && (await takeImportTurn(visit, asked)) ? await uploadOf(visit) : asked;
    const id = params['id'] ?? '';
    if (asked === null) await takeTurn(ctx, { rows: found(await findFactsImport(ctx, id)).rowsInValue });
    reportProgress(ctx, 'checking');
    const draft = found(await plannedImport(ctx, id, civilDay(ctx.now())));
    const choices = upload && (await draftChoices(ctx.db, upload));
    const blockers = draft.state === 'applied' ? await undoBlockers(ctx.db, id) : null;
    const changes = [await headlineTable(visit, draft.plan?.headline), await versionSummary(visit, draft)];
    if (draft.state === 'applied')
      changes.unshift(await importResult(visit, { id, changesDirectory: draft.standing > 0 }));
    const benchmark = await benchmarkNotice(visit, { id, state: draft.state, source: draft.source });
    return { ...draft, upload, choices, blockers, changes, benchmark };
  },
  page: (visit, draft) => {
    const w = inLang(factImportWords, visit.lang);
    const steps = inLang(importStepsWords, visit.lang);
    const hasFacts = [...(draft.plan?.counts.keys() ?? [])].some(isStored);
    const isEmpty = !hasFacts && !draft.plan?.dropped.length && !draft.benchmark;
    const texts = {
      draft: {
        title: w.previewTitle,
        lead: w.previewLead,
        button: w.apply,
        closed: isEmpty ? w.nothing : null,
      },
      applied: {
        title: w.applied,
        lead: w.appliedLead(formatNumber(draft.standing, visit.lang)),
        folded: steps.undoTitle,
        intro: draft.blockers ? (
          <LaterWork visit={visit} blockers={draft.blockers} />
        ) : (
          `${w.undoLead} ${steps.undoMerges}`
        ),
        button: { label: steps.undo, kind: 'danger' as const },
      },
      undone: { title: w.undone, closed: w.undoneLead },
    };
    const failure = draft.state === 'applied' ? steps.undoFailed : steps.failed();
    const content = (
      <>
        {draft.benchmark}
        {draft.plan && <FactsPublication lang={visit.lang} plan={draft.plan} upload={draft.upload} />}
        <FileLeftOut lang={visit.lang} one={draft.upload} choices={draft.choices} />
        {draft.changes}
        <Preview visit={visit} draft={draft} />
        <NotLocalRows visit={visit} rows={draft.leftOut.notLocal} />
      </>
    );
    const draftButtons = draft.upload?.state === 'draft' && (
      <div class="row">
        <a class="button" data-kind="secondary" href={visit.href(`${importsPath}/${draft.id}/colonnes`)}>
          {importStepsWords.changeColumns[visit.lang]}
        </a>
        <abandonForm.Form visit={visit} thing={draft.upload} />
      </div>
    );
    return {
      ...texts[draft.state],
      kicker: draft.upload
        ? `${importWords.number[visit.lang](draft.upload.number)} · ${draft.fileName}`
        : draft.fileName,
      notice: jobOnImport(visit)?.state === 'failed' && { kind: 'error', role: 'status', text: failure },
      crumbs: importCrumbs(visit),
      // Inside the form, whose button then stays in sight.
      ...(draft.state === 'draft' && !isEmpty
        ? { intro: content, data: { import: 'preview' } }
        : { before: draft.state !== 'undone' && content }),
      ...previewQuestions(visit.lang, draft.plan),
      hidden: {
        ...progressField,
        act: draft.state === 'draft' ? 'apply' : 'undo',
        difference: draft.upload?.judged?.difference ?? '',
      },
      after: draft.state === 'undone' ? content : draftButtons,
    };
  },
  act: async ({ ctx, viewer }, { id }, { form }) => {
    const done = await (form.text('act') === 'undo' ? undoFactsImport : applyFactsImport)(
      ctx,
      viewer,
      id,
      form.text('difference'),
      form.all('withdraw'),
      form.text('inTotal'),
    );
    return done.ok ? { ...done, value: id } : done;
  },
  refusals: { ...factFaultWords, DECISIONS_REST_ON_IT: importRefusals.DECISIONS_REST_ON_IT },
  next: (id: string) => `${factsImportPath}/${id}`,
});
