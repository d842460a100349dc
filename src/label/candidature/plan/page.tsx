// /candidatures/:slug/dossier/plan
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Drawing, Question } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { type Paged, paged } from '#kit/ui/paged.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { changePlan } from './actions.ts';
import { cellLabel } from './cell.component.tsx';
import {
  addedField,
  cellName,
  cellOf,
  headRow,
  newActionRow,
  newLineRow,
  rowParameter,
  seenField,
} from './cell-names.rules.ts';
import { type CellFault, cellChanges, cellHash, seenCells, type TypedCell } from './cells.rules.ts';
import { proposedYears } from './draft.rules.ts';
import { planFaultWords } from './faults.messages.ts';
import { planFindings } from './findings.queries.ts';
import { planStage } from './labelled.queries.ts';
import { PlanOverview } from './overview.component.tsx';
import { cellFaultWords, planWords } from './page.messages.ts';
import { planForms, planPath } from './paths.rules.ts';
import { readPlan } from './queries.ts';
import { spreadsheetWords } from './spreadsheet/messages.ts';
import { uploadForm } from './spreadsheet/page.tsx';
import { planSums } from './sums.rules.ts';
import { type PlanView, tableRows } from './tables.component.tsx';

const rowsPerPage = 20;
/** Above the cells of two pages over ten years. */
const cellsMax = 2000;

interface Edited {
  readonly candidature: Candidature;
  /** The cells of the form, with the hash of what each one showed. */
  readonly seen: ReadonlyMap<string, string>;
  /** Absent until the page is drawn: saving a cell does not need it. */
  readonly draw?: (drawing: Drawing) => VNode;
}

async function load(visit: Visit): Promise<Edited> {
  const candidature = await ownDossier(visit);
  const seen = seenCells(await hiddenField(visit, seenField));
  return { candidature, seen: new Map([...seen].slice(0, cellsMax)) };
}

function cellFields({ lang }: Visit, { seen, draw = () => <div /> }: Edited): FormField<TypedCell[]> {
  const names = [...seen.keys()];
  const questions: Question[] = [
    { kind: 'hidden', name: seenField, label: '' },
    ...names.map(
      (name): Question => ({ kind: 'text', name, label: cellLabel('', cellOf(name).column, lang) }),
    ),
  ];
  const asked = (name: string): FormField<string> =>
    ask.hidden().askedAs({ parts: { questions: () => [{ kind: 'hidden', name, label: '' }] } });
  return ask
    .group({
      list: asked(seenField).named(seenField).mustBeSent(),
      texts: ask.each(names, (name) => asked(name).named(name).ifSent()),
    })
    .map(({ texts }) =>
      [...seen].flatMap(([name, hash], rank) => {
        const text = texts[rank];
        return text === undefined ? [] : { name, text, seen: hash };
      }),
    )
    .askedAs({ parts: { questions: () => [{ kind: 'custom', name: 'plan', label: '', questions, draw }] } });
}

function worded({ name, code, rowTitle, text }: CellFault, lang: Lang): WordedRefusal {
  const words = { ...planFaultWords, ...cellFaultWords }[code][lang];
  const label = cellLabel(rowTitle, cellOf(name).column, lang);
  const sentence = `${label} — ${typeof words === 'string' ? words : words(text)}`;
  return { code, field: name, sentence, isOfGroup: true };
}

function addressOf({ url }: Visit, slug: string, added: readonly string[] = []): string {
  const query = new URLSearchParams(
    [...url.searchParams].filter(([name]) => ['page', 'financeurs'].includes(name)),
  );
  for (const id of added) query.append(rowParameter, id);
  return query.size > 0 ? `${planPath(slug)}?${query}` : planPath(slug);
}

const cellsForm = fieldForm({
  load,
  fields: cellFields,
  form: (visit, { candidature: { slug } }) => ({
    path: addressOf(visit, slug),
    button: { label: planWords.save[visit.lang], kind: 'secondary' },
    beside: <a href={visit.href(planPath(slug, planForms.removed))}>{planWords.removed[visit.lang]}</a>,
    data: {
      plan: '',
      saved: planWords.saved[visit.lang],
      keys: planWords.keys[visit.lang],
      'name-first': planWords.nameFirst[visit.lang],
    },
  }),
  act: async (visit, { candidature }, { values, key }) => {
    const { ctx, viewer, lang } = visit;
    const cells = values.filter(({ text, seen }) => cellHash(text) !== seen);
    if (cells.length === 0) return ok<string[]>([]);
    const given = await hiddenField(visit, addedField);
    const rows = new Set(cells.map(({ name }) => cellOf(name).row));
    const idOf = (): string => (isId(given) && rows.size === 1 ? given : newId(ctx.now()));
    const ids = { action: idOf(), line: idOf() };
    const done = await changePlan(ctx, viewer, {
      candidatureId: candidature.id,
      once: key,
      changes: (draft) => {
        const read = cellChanges(draft, cells, ids, lang);
        return read.ok ? read : refuse(...read.refusals.map((fault) => worded(fault, lang)));
      },
    });
    if (!done.ok) return done;
    return ok([...(rows.has(newActionRow) ? [ids.action] : []), ...(rows.has(newLineRow) ? [ids.line] : [])]);
  },
  refusals: { ...planFaultWords, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  statuses: { CHANGED_MEANWHILE: 409, ROW_REMOVED: 409 },
  next: (added, visit, { candidature }) => addressOf(visit, candidature.slug, added),
  back: (visit, { candidature }) => addressOf(visit, candidature.slug),
});

/** A page of a table, and the rows of other pages that the reader added or is editing. */
function withRows<Row extends { readonly id: string }>(
  all: readonly Row[],
  { rows }: Paged<Row>,
  ids: ReadonlySet<string>,
): Row[] {
  return all.filter((row) => ids.has(row.id) || rows.includes(row));
}

async function draw(visit: Visit, { candidature, seen }: Edited): Promise<Response> {
  const { ctx, lang, url } = visit;
  const w = inLang(planWords, lang);
  const { id, slug } = candidature;
  const stage = await planStage(ctx, candidature);
  const isOpen = stage === 'draft';
  const stored = await readPlan(ctx, id);
  const plan =
    isOpen && stored.years.length === 0 ? { ...stored, years: proposedYears(civilDay(ctx.now())) } : stored;
  const asked = new Set([
    ...url.searchParams.getAll(rowParameter),
    ...[...seen.keys()].map((name) => cellOf(name).row),
  ]);
  const actions = paged(visit, plan.actions, { label: w.actions, size: rowsPerPage, anchor: 'actions' });
  const lines = paged(visit, plan.funding, {
    label: w.funders,
    size: rowsPerPage,
    anchor: 'financeurs',
    parameter: 'financeurs',
  });
  const view: PlanView = {
    visit,
    slug,
    hasForms: stage !== 'closed',
    plan,
    sums: planSums(plan),
    findings: isOpen ? await planFindings(visit.ctx, candidature.id) : [],
    actions: withRows(plan.actions, actions, asked),
    lines: withRows(plan.funding, lines, asked),
  };
  const isShort = isOpen && (view.sums.gap.amount ?? 0) > 0;
  const parts = { view, actionPages: actions.links, linePages: lines.links };
  const names = tableRows(view).flatMap((row) =>
    Object.keys(row.texts).map((column) => cellName(row.id, column)),
  );
  const edited: Edited = {
    candidature,
    seen: new Map([cellName(headRow, 'ambition'), ...names].map((name) => [name, ''])),
    draw: (drawing) => <PlanOverview {...parts} state={drawing.state} />,
  };
  const isBlank = isOpen && plan.actions.length + plan.funding.length === 0;
  const importLabel = spreadsheetWords.title[lang];
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[lang] },
    actions: [
      isShort && { path: planPath(slug, planForms.funding), label: w.addFunding, main: true },
      view.hasForms && { path: planPath(slug, planForms.action), label: w.addAction, main: true },
      stage === 'labelled' && { path: planPath(slug, planForms.removed), label: w.removed },
      isOpen && !isBlank && { path: planPath(slug, 'import'), label: importLabel, icon: 'columns' },
      <a
        key="workbook"
        class="button"
        data-kind="secondary"
        href={visit.href(`${planPath(slug)}.xlsx`)}
        data-turbo="false"
      >
        {spreadsheetWords.download[lang]}
      </a>,
    ],
    notice: !isOpen && { kind: 'info', text: view.hasForms ? w.labelled : dossierWords.closed[lang] },
    body: (
      <>
        {isBlank && (
          <uploadForm.Form visit={visit} thing={{ candidature, imports: [] }} folded={importLabel} />
        )}
        {isOpen ? <cellsForm.Form visit={visit} thing={edited} /> : <PlanOverview {...parts} state={null} />}
      </>
    ),
  });
}

export const showPlan: Screen = async (visit) => draw(visit, await load(visit));

export const postPlan: Screen = cellsForm.postOn(draw);
