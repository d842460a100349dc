// The pages of an import with a stored draft: upload, choice of columns, preview, confirmation and undo.
import { readFile } from 'node:fs/promises';
import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '../base/i18n.ts';
import { newId, sha256 } from '../base/ids.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { type ActionContext, actionContextOf } from '../context/action-context.ts';
import { formatInstant } from '../dates/instant.ts';
import { readOnly, type Tx } from '../db/database.ts';
import { type ActPage, actScreens, type Sent } from '../forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '../forms/declare-form.tsx';
import type { FormRefusal } from '../forms/faults.ts';
import { redirect } from '../http/answers.ts';
import type { Form } from '../http/form.ts';
import type { Gate, Route } from '../http/route.ts';
import { type ActScreens, at, form } from '../http/route-line.ts';
import { found } from '../http/stop.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import { lookAtSheets } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import { tableExtensions, tableUpload } from '../tables/upload.ts';
import { DataTable } from '../ui/data-table.tsx';
import { type Crumb, page } from '../ui/page.tsx';
import { type ImportRow, importRows } from './cells.ts';
import { choicesPage } from './choices-page.tsx';
import { chosenRows, readChoices } from './choose.ts';
import { importRefusals, storedImportWords } from './messages.ts';
import { PreviewRows } from './preview-rows.tsx';
import {
  addDraft,
  bytesOf,
  findImport,
  type ImportChange,
  type ImportState,
  type ImportTable,
  listImports,
  lockState,
  type StoredImport,
  updateImport,
} from './stored.ts';
import type { ImportTarget } from './target.ts';

export type ImportResult<Value> = Promise<Result<Value, FormRefusal<string>>>;

/** One journalled write on an import. Its work answers the further events to record. */
export interface ImportWrite<Event> {
  readonly id: string;
  readonly event: string;
  readonly once: string | null;
  work(tx: Tx): ImportResult<readonly Event[]>;
}

export interface SkippedRow {
  readonly line: number;
  readonly name: string;
  readonly reason: Said;
}

export interface ImportPlan<Item> {
  readonly items: readonly Item[];
  readonly skipped: readonly SkippedRow[];
}

/** An import, and what it is made into, such as an envelope. */
export interface OpenImport<Place, Source> {
  readonly place: Place;
  readonly stored: StoredImport<Source>;
}

type UploadPage = Pick<ActPage, 'title' | 'lead' | 'kicker' | 'crumbs' | 'values'> &
  Partial<Pick<ActPage, 'questions'>>;

export interface ImportSpec<Place, Source, Item, Event> {
  readonly table: ImportTable;
  /** The fields that need a column. */
  readonly required: readonly string[];
  readonly refusals: Readonly<Record<string, Said>>;
  readonly words: {
    readonly apply: Readonly<Record<Lang, (count: number) => string>>;
    readonly undoHint: Said;
  };
  /** Throws `Stop` for whoever may not. */
  load(visit: Visit): Place | Promise<Place>;
  path(place: Place): string;
  page(visit: Visit, place: Place): UploadPage;
  readSource(form: Form, place: Place): Result<Source, FormRefusal<string>>;
  /** Whether an import belongs to this place. */
  owns?(place: Place, source: Source): boolean;
  target(hand: ActionContext): ImportTarget | Promise<ImportTarget>;
  /** Also runs inside the confirmation's transaction, after `lock`. */
  plan(
    hand: ActionContext,
    open: OpenImport<Place, Source>,
    rows: readonly ImportRow[],
  ): Promise<ImportPlan<Item>>;
  preview(visit: Visit, items: readonly Item[]): VNode | Promise<VNode>;
  /** The records that it added. */
  added(visit: Visit, stored: StoredImport<Source>): Promise<VNode>;
  write(hand: ActionContext, write: ImportWrite<Event>): ImportResult<unknown>;
  lock?(tx: Tx, place: Place): Promise<void>;
  apply(
    tx: Tx,
    hand: ActionContext,
    open: OpenImport<Place, Source>,
    items: readonly Item[],
  ): ImportResult<{ readonly added: readonly string[]; readonly events: readonly Event[] }>;
  undo(tx: Tx, hand: ActionContext, open: OpenImport<Place, Source>): ImportResult<readonly Event[]>;
}

interface Step<Event> {
  readonly from: ImportState;
  readonly to: ImportState;
  readonly event: string;
  readonly once: string | null;
  work?(tx: Tx): ImportResult<ImportChange & { readonly events?: readonly Event[] }>;
}

/** Sent with the button, so that what is imported is what was previewed. */
function planHash({ items }: ImportPlan<unknown>): string {
  return sha256(JSON.stringify(items, (_, value) => (typeof value === 'bigint' ? `${value}` : value)));
}

interface Forms<Place, Source, Item> {
  readonly confirmation: DeclaredForm<OpenImport<Place, Source> & { readonly plan?: ImportPlan<Item> }>;
  readonly abandonment: DeclaredForm<OpenImport<Place, Source>>;
  readonly undoing: DeclaredForm<OpenImport<Place, Source>>;
}

function refusalsOf({
  refusals,
}: {
  readonly refusals: Readonly<Record<string, Said>>;
}): Readonly<Record<string, Said>> {
  return { ...refusals, ...importRefusals };
}

function pathOf<Place>(
  spec: { path(place: Place): string },
  { place, stored }: OpenImport<Place, unknown>,
): string {
  return `${spec.path(place)}/${stored.id}`;
}

async function load<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  visit: Visit,
): Promise<OpenImport<Place, Source>> {
  const place = await spec.load(visit);
  const stored = await findImport<Source>(visit.ctx, spec.table, visit.params['id']);
  return { place, stored: found(stored && spec.owns?.(place, stored.source) !== false ? stored : null) };
}

function crumbs<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  visit: Visit,
  place: Place,
): Crumb[] {
  const shown = spec.page(visit, place);
  return [...shown.crumbs, { path: spec.path(place), label: shown.title }];
}

function change<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  visit: Visit,
  { stored: { id } }: OpenImport<Place, Source>,
  step: Step<Event>,
): ImportResult<unknown> {
  return spec.write(actionContextOf(visit), {
    id,
    event: step.event,
    once: step.once,
    work: async (tx) => {
      if ((await lockState(tx, spec.table, id)) !== step.from) return refuse('IMPORT_CHANGED');
      const done = await step.work?.(tx);
      if (done && !done.ok) return done;
      await updateImport(tx, spec.table, id, step.to, done?.value ?? {});
      return ok(done?.value.events ?? []);
    },
  });
}

/** What a draft would do now. Null before its columns are chosen, and once it is no draft. */
async function planOf<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  hand: ActionContext,
  open: OpenImport<Place, Source>,
): Promise<ImportPlan<Item> | null> {
  const { state, choices } = open.stored;
  if (state !== 'draft' || choices === null) return null;
  const target = await spec.target(hand);
  const rows = await chosenRows(bytesOf(open.stored), target, choices);
  return spec.plan(hand, open, importRows(rows, target, choices));
}

async function start<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  visit: Visit,
  place: Place,
  sent: Sent,
): ImportResult<string> {
  const [file] = sent.files;
  const source = spec.readSource(sent.form, place);
  if (!file) return refuse({ field: 'file', code: 'FILE_MISSING' }, ...(source.ok ? [] : source.refusals));
  if (!source.ok) return source;
  const bytes = await readFile(file.path);
  try {
    await lookAtSheets(bytes);
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({ field: 'file', code: error.code, sentence: sheetFaultSentence(error, visit.lang) });
  }
  const now = visit.ctx.now();
  const id = newId(now);
  const draft = {
    id,
    file_name: file.name,
    file_sha256: file.sha256,
    file: bytes.toString('base64'),
    source: source.value,
    at: now,
  };
  const done = await spec.write(actionContextOf(visit), {
    id,
    event: 'started',
    once: `${sent.once}/${file.sha256}`,
    work: async (tx) => {
      await addDraft(tx, spec.table, draft);
      return ok([]);
    },
  });
  return done.ok ? ok(id) : done;
}

function uploadForm<Place, Source, Item, Event>(spec: ImportSpec<Place, Source, Item, Event>): ActScreens {
  return actScreens({
    load: async (visit) => {
      const place = await spec.load(visit);
      const all = await listImports<Source>(visit.ctx, spec.table);
      return { place, earlier: all.filter((one) => spec.owns?.(place, one.source) !== false) };
    },
    page: (visit, { place, earlier }) => {
      const w = inLang(storedImportWords, visit.lang);
      const shown = spec.page(visit, place);
      return {
        ...shown,
        button: w.next,
        questions: [
          { kind: 'files', name: 'file', label: w.file, hint: w.fileHint, accept: tableExtensions },
          ...(shown.questions ?? []),
        ],
        after: (
          <DataTable
            caption={w.earlier}
            rows={earlier}
            columns={[
              {
                head: w.file,
                cell: (one) => <a href={visit.href(`${spec.path(place)}/${one.id}`)}>{one.file_name}</a>,
              },
              { head: w.date, cell: (one) => formatInstant(one.at, visit.lang) },
              { head: w.state, cell: (one) => w[one.state] },
            ]}
          />
        ),
      };
    },
    act: (visit, { place }, sent) => start(spec, visit, place, sent),
    next: (id, _, { place }) => `${spec.path(place)}/${id}/colonnes`,
    refusals: refusalsOf(spec),
    files: { ...tableUpload, maxBytes: 2_000_000 },
    fileField: 'file',
  });
}

async function chooseColumns<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  visit: Visit,
  sent?: Form,
): Promise<Response> {
  const open = await load(spec, visit);
  const { stored } = open;
  if (stored.state !== 'draft') return redirect(visit, pathOf(spec, open));
  const target = await spec.target(actionContextOf(visit));
  const asked = { query: visit.url.searchParams, made: stored.choices, form: sent };
  const { view, sheets, faults: general } = found(await readChoices(bytesOf(stored), target, asked));
  const { choices } = view;
  const { noColumn } = storedImportWords;
  const missing = target.fields
    .filter(({ name }) => spec.required.includes(name) && !choices.columns.some((one) => one.field === name))
    .map(({ label }) => ({
      field: null,
      sentence: { fr: noColumn.fr(label.fr), en: noColumn.en(label.en) },
    }));
  const faults = [...general, ...missing];
  if (sent && faults.length === 0) {
    // If it is no longer a draft, its page says what became of it.
    const work = async (): ImportResult<ImportChange> => ok({ choices });
    await change(spec, visit, open, { from: 'draft', to: 'draft', event: 'previewed', once: null, work });
    return redirect(visit, pathOf(spec, open));
  }
  return choicesPage(visit, {
    kicker: stored.file_name,
    crumbs: crumbs(spec, visit, open.place),
    view,
    sheets,
    faults: sent ? faults : [],
    sent,
  });
}

function confirmationForm<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
): DeclaredForm<OpenImport<Place, Source> & { readonly plan?: ImportPlan<Item> }> {
  return declareForm({
    load: (visit): Promise<OpenImport<Place, Source> & { readonly plan?: ImportPlan<Item> }> =>
      load(spec, visit),
    form: ({ lang }, open) => ({
      path: `${pathOf(spec, open)}/application`,
      hidden: { seen: open.plan ? planHash(open.plan) : '' },
      button: spec.words.apply[lang](open.plan?.items.length ?? 0),
    }),
    act: (visit, open, sent) =>
      change(spec, visit, open, {
        from: 'draft',
        to: 'applied',
        event: 'applied',
        once: sent.once,
        work: async (tx) => {
          const hand = actionContextOf(visit);
          await spec.lock?.(tx, open.place);
          const plan = await planOf(spec, { ...hand, ctx: { ...hand.ctx, db: readOnly(tx) } }, open);
          if (!plan?.items.length || planHash(plan) !== sent.form.text('seen'))
            return refuse('IMPORT_CHANGED');
          return spec.apply(tx, hand, open, plan.items);
        },
      }),
    refusals: refusalsOf(spec),
    back: (_, open) => pathOf(spec, open),
  });
}

function abandonmentForm<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
): DeclaredForm<OpenImport<Place, Source>> {
  return declareForm({
    load: (visit) => load(spec, visit),
    form: ({ lang }, open) => ({
      path: `${pathOf(spec, open)}/abandon`,
      button: { label: storedImportWords.abandon[lang], kind: 'quiet' },
    }),
    act: (visit, open, { once }) =>
      change(spec, visit, open, { from: 'draft', to: 'abandoned', event: 'abandoned', once }),
    refusals: refusalsOf(spec),
    back: (_, open) => pathOf(spec, open),
  });
}

function undoingForm<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
): DeclaredForm<OpenImport<Place, Source>> {
  return declareForm({
    load: (visit) => load(spec, visit),
    form: ({ lang }, open) => ({
      path: `${pathOf(spec, open)}/annulation`,
      intro: spec.words.undoHint[lang],
      button: { label: storedImportWords.undo[lang], kind: 'danger' },
    }),
    act: (visit, open, { once }) =>
      change(spec, visit, open, {
        from: 'applied',
        to: 'undone',
        event: 'undone',
        once,
        work: async (tx) => {
          await spec.lock?.(tx, open.place);
          const done = await spec.undo(tx, actionContextOf(visit), open);
          return done.ok ? ok({ events: done.value }) : done;
        },
      }),
    refusals: refusalsOf(spec),
    back: (_, open) => pathOf(spec, open),
  });
}

/** The preview of a draft, or what the import did. */
function importPage<Place, Source, Item, Event>(
  spec: ImportSpec<Place, Source, Item, Event>,
  { confirmation, abandonment, undoing }: Forms<Place, Source, Item>,
): Screen {
  return async (visit) => {
    const w = inLang(storedImportWords, visit.lang);
    const open = await load(spec, visit);
    const { stored, place } = open;
    const plan = await planOf(spec, actionContextOf(visit), open);
    if (stored.state === 'draft' && !plan) return redirect(visit, `${pathOf(spec, open)}/colonnes`);
    const outcomes = {
      draft: w.summary(plan?.items.length ?? 0, plan?.skipped.length ?? 0),
      applied: w.done(stored.added.length),
      undone: w.wasUndone,
      abandoned: w.wasAbandoned,
    };
    return page(visit, {
      title: plan ? w.preview : spec.page(visit, place).title,
      heading: { kicker: stored.file_name },
      crumbs: crumbs(spec, visit, place),
      notice: { kind: plan ? 'info' : 'success', text: outcomes[stored.state] },
      actions: [plan && { path: `${pathOf(spec, open)}/colonnes`, label: w.columns }],
      body: plan ? (
        <>
          <PreviewRows
            lang={visit.lang}
            rows={plan.skipped.map(({ line, name, reason }) => ({
              line,
              name,
              outcome: 'skipped',
              detail: reason[visit.lang],
            }))}
          />
          {await spec.preview(visit, plan.items)}
          {plan.items.length > 0 && <confirmation.Form visit={visit} thing={{ ...open, plan }} />}
          <abandonment.Form visit={visit} thing={open} />
        </>
      ) : (
        <>
          {stored.state === 'applied' && <undoing.Form visit={visit} thing={open} />}
          {await spec.added(visit, stored)}
        </>
      ),
    });
  };
}

/** The upload at `path`, and each import at `<path>/:id`. */
export function storedImportRoutes<Place, Source, Item, Event>(
  path: string,
  gate: Gate,
  spec: ImportSpec<Place, Source, Item, Event>,
): Route[] {
  const confirmation = confirmationForm(spec);
  const abandonment = abandonmentForm(spec);
  const undoing = undoingForm(spec);
  const show = importPage(spec, { confirmation, abandonment, undoing });
  return [
    ...form(path, gate, uploadForm(spec)),
    at('GET', `${path}/:id`, gate, show),
    at('GET', `${path}/:id/colonnes`, gate, (visit) => chooseColumns(spec, visit)),
    at('POST', `${path}/:id/colonnes`, gate, async (visit) => chooseColumns(spec, visit, await visit.form())),
    at('POST', `${path}/:id/application`, gate, confirmation.postOn(show)),
    at('POST', `${path}/:id/abandon`, gate, abandonment.postOn(show)),
    at('POST', `${path}/:id/annulation`, gate, undoing.postOn(show)),
  ];
}
