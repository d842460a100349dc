import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { ChoicesForm, ReadingForm } from '#kit/imports/choices-form.tsx';
import { readChoices } from '#kit/imports/choose.ts';
import { tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { pastRefusals, pastWords } from '../core/past.messages.ts';
import { labelsWords } from '../network/messages.ts';
import {
  abandonImport,
  applyImport,
  planHash,
  saveChoices,
  startImport,
  undoImport,
} from './import.actions.ts';
import { importRefusals, importWords, rowFaults } from './import.messages.ts';
import {
  bytesOf,
  findImport,
  importContext,
  listImports,
  type PastImport,
  planOf,
  standingLabels,
} from './import.queries.ts';
import { type ImportContext, type ImportPlan, labelsTarget } from './import.rules.ts';
import { importsPath, pastPath } from './paths.rules.ts';
import { markQuestion } from './record.page.tsx';

const texts = { ...pastWords, ...importWords };
const refusals = { ...pastRefusals, ...importRefusals };
const pathOf = ({ id }: { readonly id: string }): string => `${importsPath}/${id}`;

function crumbs(lang: Lang): Crumb[] {
  return [
    { path: '/labels', label: labelsWords.title[lang] },
    { path: pastPath, label: pastWords.title[lang] },
    { path: importsPath, label: importWords.title[lang] },
  ];
}

async function load({ ctx, params }: Visit): Promise<PastImport> {
  return found(await findImport(ctx, params['id']));
}

/** /labels/imports */
export const uploadForm = actScreens({
  load: ({ ctx }) => listImports(ctx),
  page: ({ lang, href }, imports) => {
    const w = inLang(texts, lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: crumbs(lang).slice(0, -1),
      button: w.next,
      questions: [
        { kind: 'files', name: 'file', label: w.file, hint: w.fileHint, accept: tableExtensions },
        { kind: 'text', name: 'name', label: w.sourceName, hint: w.sourceHint },
        { kind: 'text', name: 'url', label: w.url, optional: true },
        markQuestion(lang),
      ],
      values: { mark: 'S' },
      after: (
        <DataTable
          caption={w.earlier}
          rows={imports}
          columns={[
            { head: w.file, cell: (one) => <a href={href(pathOf(one))}>{one.file_name}</a> },
            { head: w.date, cell: (one) => formatInstant(one.at, lang) },
            { head: w.state, cell: (one) => w[one.state] },
          ]}
        />
      ),
    };
  },
  act: ({ ctx, lang }, _, sent) => startImport(ctx, sent, lang),
  next: (id) => `${pathOf({ id })}/colonnes`,
  refusals,
  files: { ...tableUpload, maxBytes: 2_000_000 },
  fileField: 'file',
});

async function chooseColumns(visit: Visit, form?: Form): Promise<Response> {
  const { ctx, lang } = visit;
  const draft = await load(visit);
  if (draft.state !== 'draft') return redirect(visit, pathOf(draft));
  const target = labelsTarget(await importContext(ctx, visit.viewer));
  const asked = { query: visit.url.searchParams, made: draft.choices, form };
  const { view, sheets, faults: open } = found(await readChoices(bytesOf(draft), target, asked));
  const hasTitle = view.choices.columns.some((one) => one.field === 'title');
  const faults = hasTitle ? open : [...open, { field: 'c0', sentence: importWords.noTitleColumn }];
  if (form && faults.length === 0) {
    // If it is no longer a draft, its page says what became of it.
    await saveChoices(ctx, draft.id, view.choices);
    return redirect(visit, pathOf(draft));
  }
  const typed = form && { filterColumn: form.text('filterColumn'), filterValues: form.text('filterValues') };
  return page(visit, {
    title: importWords.columns[lang],
    heading: { kicker: draft.file_name },
    crumbs: crumbs(lang),
    status: form ? 422 : 200,
    body: (
      <>
        <ReadingForm visit={visit} path={visit.path} view={view} targets={[target]} sheets={sheets} />
        <ChoicesForm
          visit={visit}
          path={visit.path}
          view={view}
          faults={form ? faults : []}
          typed={typed}
          questions={() => null}
        />
      </>
    ),
  });
}

export const showColumns: Screen = (visit) => chooseColumns(visit);
export const postColumns: Screen = async (visit) => chooseColumns(visit, await visit.form());

export const application = declareForm({
  load: async (visit) => {
    const draft = await load(visit);
    return { draft, plan: await planOf(visit.ctx, visit.viewer, draft) };
  },
  form: ({ lang }, { draft, plan }) => ({
    path: `${pathOf(draft)}/application`,
    hidden: { seen: plan ? planHash(plan) : '' },
    button: importWords.apply[lang](plan?.labels.length ?? 0),
  }),
  act: ({ ctx, viewer }, { draft }, sent) => applyImport(ctx, viewer, draft, sent),
  refusals,
  back: (_, { draft }) => pathOf(draft),
});

export const abandonment = declareForm({
  load,
  form: ({ lang }, draft) => ({
    path: `${pathOf(draft)}/abandon`,
    button: { label: importWords.abandon[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { id }, sent) => abandonImport(ctx, id, sent),
  refusals,
  back: (_, draft) => pathOf(draft),
});

export const undoing = declareForm({
  load,
  form: ({ lang }, done) => ({
    path: `${pathOf(done)}/annulation`,
    intro: importWords.undoHint[lang],
    button: { label: importWords.undo[lang], kind: 'danger' },
  }),
  act: ({ ctx, viewer }, done, sent) => undoImport(ctx, viewer, done, sent),
  refusals,
  back: (_, done) => pathOf(done),
});

/** GET /labels/imports/:id: the preview of a draft, or what the import did. */
export const showImport: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const w = inLang(texts, lang);
  const one = await load(visit);
  const plan = await planOf(ctx, viewer, one);
  if (one.state === 'draft' && !plan) return redirect(visit, `${pathOf(one)}/colonnes`);
  const added = (await standingLabels(ctx)).filter(({ slug }) => one.added.includes(slug));
  const outcomes = {
    draft: w.summary(plan?.labels.length ?? 0, plan?.skipped.length ?? 0),
    applied: w.done(one.added.length),
    undone: w.wasUndone,
    abandoned: w.wasAbandoned,
  };
  return page(visit, {
    title: plan ? w.preview : w.title,
    heading: { kicker: one.file_name },
    crumbs: crumbs(lang),
    notice: { kind: plan ? 'info' : 'success', text: outcomes[one.state] },
    actions: [plan && { path: `${pathOf(one)}/colonnes`, label: w.columns }],
    body: (
      <>
        {plan && <Preview lang={lang} plan={plan} context={await importContext(ctx, viewer)} />}
        {plan && plan.labels.length > 0 && <application.Form visit={visit} thing={{ draft: one, plan }} />}
        {plan && <abandonment.Form visit={visit} thing={one} />}
        {one.state === 'applied' && <undoing.Form visit={visit} thing={one} />}
        <DataTable
          caption={labelsWords.title[lang]}
          rows={added}
          columns={[
            {
              head: w.name,
              cell: ({ slug, title }) => <a href={visit.href(`/candidatures/${slug}`)}>{title[lang]}</a>,
            },
            { head: w.date, cell: ({ date }) => formatPartialDate(date, lang) },
          ]}
        />
      </>
    ),
  });
};

interface PreviewProps {
  readonly lang: Lang;
  readonly plan: ImportPlan;
  readonly context: ImportContext;
}

function Preview({ lang, plan, context }: PreviewProps): VNode {
  const w = inLang(texts, lang);
  const names = new Map<string | null, string>(
    [...context.calls, ...context.territories].map((one) => [one.value, one.label[lang]]),
  );
  return (
    <>
      <DataTable
        caption={w.leftOut}
        rows={plan.skipped}
        columns={[
          { head: w.line, cell: (one) => one.line },
          { head: w.name, cell: (one) => one.title || '—' },
          { head: w.why, text: true, cell: (one) => rowFaults[one.fault][lang] },
        ]}
      />
      <DataTable
        caption={w.toAdd}
        rows={plan.labels}
        columns={[
          { head: w.name, cell: (one) => one.title },
          { head: w.date, cell: (one) => formatPartialDate(one.date, lang) },
          { head: w.until, cell: (one) => (one.until ? formatPartialDate(one.until, lang) : '—') },
          { head: w.carrier, cell: (one) => one.carrier || '—' },
          { head: w.departments, cell: (one) => one.departments.join(', ') || '—' },
          { head: w.territory, cell: (one) => names.get(one.territoryId) ?? '—' },
          { head: w.call, cell: (one) => names.get(one.callId) ?? (one.callName || '—') },
          { head: w.source, cell: (one) => one.source.name },
        ]}
      />
    </>
  );
}
