// The addresses of an import whose draft is stored. Earlier imports are listed, and each can be undone.

import type { VNode } from 'preact';
import { inLang, type Said } from '../base/i18n.ts';
import { newId } from '../base/ids.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { type ActionContext, actionContextOf } from '../context/action-context.ts';
import { formatInstant } from '../dates/instant.ts';
import type { Tx } from '../db/database.ts';
import { actScreens, type Sent } from '../forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '../forms/declare-form.tsx';
import { askEncoding } from '../forms/encoding/question.tsx';
import { codeOf, type FormRefusal } from '../forms/faults.ts';
import { idempotencyKey } from '../forms/idempotency-key.tsx';
import { redirect } from '../http/answers.ts';
import type { Form } from '../http/form.ts';
import type { Gate, Route } from '../http/route.ts';
import { type ActScreens, at, form } from '../http/route-line.ts';
import { found } from '../http/stop.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { reportProgress } from '../jobs/progress.ts';
import { UnknownEncoding } from '../tables/decode-text.ts';
import { lookAtSheets } from '../tables/read-sheets.ts';
import { sentFormat } from '../tables/text-format.ts';
import { tableExtensions, tableUpload } from '../tables/upload.ts';
import { DataTable } from '../ui/data-table.tsx';
import { page } from '../ui/page.tsx';
import { changesSeparator } from './answers.ts';
import { choicesSeen, undoesOtherChoices } from './choices-seen.ts';
import { applyDraft, type Draft, readDraft } from './draft.ts';
import { draftPage, withPlan } from './draft-page.tsx';
import { forgetChoices } from './memory.ts';
import { importRefusals, storedImportWords, uploadWords } from './messages.ts';
import { answeredChoices, hasColumns, openFaults } from './review.ts';
import type { ImportResult, ImportSpec } from './spec.ts';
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
import { readTableUpload, stopIfUnreadable } from './upload.ts';

/** An import, and what it is made into, such as an envelope. */
export interface OpenImport<Place, Source> {
  readonly place: Place;
  readonly stored: StoredImport<Source>;
}

export interface StoredImportSpec<Place, Source, Item, Event>
  extends ImportSpec<Place, OpenImport<Place, Source>, Item, Event> {
  readonly table: ImportTable;
  readonly undoHint: Said;
  readSource(
    form: Form,
    place: Place,
    visit: Visit,
  ): Result<Source, FormRefusal<string>> | ImportResult<Source>;
  /** Whether an import belongs to this place. */
  owns?(place: Place, source: Source): boolean;
  /** The records that it added. */
  added(visit: Visit, stored: StoredImport<Source>): Promise<VNode>;
  undo(tx: Tx, hand: ActionContext, open: OpenImport<Place, Source>): ImportResult<readonly Event[]>;
}

interface Step<Event> {
  readonly from: ImportState;
  readonly to: ImportState;
  readonly event: string;
  readonly once: string | null;
  work?(tx: Tx): ImportResult<ImportChange & { readonly events?: readonly Event[] }>;
}

class StoredImportPages<Place, Source extends object, Item, Event> {
  readonly #spec: StoredImportSpec<Place, Source, Item, Event>;
  readonly #refusals: Readonly<Record<string, Said>>;
  readonly abandonment: DeclaredForm<OpenImport<Place, Source>>;
  readonly undoing: DeclaredForm<OpenImport<Place, Source>>;

  constructor(spec: StoredImportSpec<Place, Source, Item, Event>) {
    this.#spec = spec;
    this.#refusals = { ...spec.refusals, ...importRefusals };
    const common = {
      load: (visit: Visit): Promise<OpenImport<Place, Source>> => this.#load(visit),
      refusals: this.#refusals,
      back: (_: Visit, open: OpenImport<Place, Source>): string => this.#path(open),
    };
    this.abandonment = declareForm({
      ...common,
      form: ({ lang }, open) => ({
        path: `${this.#path(open)}/abandon`,
        button: { label: storedImportWords.abandon[lang], kind: 'quiet' },
      }),
      act: (visit, open, { once }) =>
        this.#change(visit, open, { from: 'draft', to: 'abandoned', event: 'abandoned', once }),
    });
    this.undoing = declareForm({
      ...common,
      form: ({ lang }, open) => ({
        path: `${this.#path(open)}/annulation`,
        folded: storedImportWords.undoTitle[lang],
        intro: spec.undoHint[lang],
        button: { label: storedImportWords.undo[lang], kind: 'danger' },
      }),
      act: (visit, open, { once }) => this.#undo(visit, open, once),
    });
  }

  #path({ place, stored }: OpenImport<Place, Source>): string {
    return `${this.#spec.path(place)}/${stored.id}`;
  }

  async #load(visit: Visit): Promise<OpenImport<Place, Source>> {
    const spec = this.#spec;
    const place = await spec.load(visit);
    const stored = await findImport<Source>(visit.ctx, spec.table, visit.params['id']);
    return { place, stored: found(stored && spec.owns?.(place, stored.source) !== false ? stored : null) };
  }

  #draft(open: OpenImport<Place, Source>): Draft<OpenImport<Place, Source>> {
    const { id, format, choices } = open.stored;
    return { id, open, bytes: bytesOf(open.stored), format, made: choices };
  }

  #change(
    visit: Visit,
    { place, stored: { id } }: OpenImport<Place, Source>,
    step: Step<Event>,
  ): ImportResult<unknown> {
    const { table } = this.#spec;
    const work = async (tx: Tx): ImportResult<readonly Event[]> => {
      if ((await lockState(tx, table, id)) !== step.from) return refuse('IMPORT_CHANGED');
      const done = await step.work?.(tx);
      if (done && !done.ok) return done;
      await updateImport(tx, table, id, step.to, done?.value ?? {});
      return ok(done?.value.events ?? []);
    };
    return this.#spec.write(actionContextOf(visit), { id, event: step.event, once: step.once, work }, place);
  }

  #undo(visit: Visit, open: OpenImport<Place, Source>, once: string): ImportResult<unknown> {
    const hand = actionContextOf(visit);
    return this.#change(visit, open, {
      from: 'applied',
      to: 'undone',
      event: 'undone',
      once,
      work: async (tx) => {
        await this.#spec.lock?.(tx, open.place, hand);
        reportProgress(visit.ctx, 'undoing');
        await forgetChoices(tx, open.stored.id);
        const done = await this.#spec.undo(tx, hand, open);
        return done.ok ? ok({ events: done.value }) : done;
      },
    });
  }

  async #start(visit: Visit, place: Place, { files: [file], form: sent, once }: Sent): ImportResult<string> {
    const spec = this.#spec;
    const source = await spec.readSource(sent, place, visit);
    const format = sentFormat(sent);
    const bytes = await readTableUpload(file, { field: 'file', lang: visit.lang, format });
    if (!file || !bytes.ok || !source.ok)
      return refuse(...(bytes.ok ? [] : bytes.refusals), ...(source.ok ? [] : source.refusals));
    const now = visit.ctx.now();
    const id = newId(now);
    const draft = {
      id,
      file_name: file.name,
      file_sha256: file.sha256,
      file: Buffer.from(bytes.value.bytes).toString('base64'),
      source: source.value,
      format,
      at: now,
    };
    const work = async (tx: Tx): ImportResult<readonly Event[]> => {
      await addDraft(tx, spec.table, draft);
      return ok([]);
    };
    const write = { id, event: 'started', once: `${once}/${file.sha256}`, work };
    const done = await spec.write(actionContextOf(visit), write, place);
    return done.ok ? ok(id) : done;
  }

  uploadForm(): ActScreens {
    const spec = this.#spec;
    return actScreens({
      load: async (visit) => {
        const place = await spec.load(visit);
        const all = await listImports<Source>(visit.ctx, spec.table);
        return { place, earlier: all.filter((one) => spec.owns?.(place, one.source) !== false) };
      },
      page: (visit, { place, earlier }) => {
        const w = inLang({ ...storedImportWords, ...uploadWords }, visit.lang);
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
      act: (visit, { place }, sent) => this.#start(visit, place, sent),
      next: (id, _, { place }) => `${spec.path(place)}/${id}/colonnes`,
      refusals: this.#refusals,
      files: { ...tableUpload, maxBytes: 10_000_000 },
      fileField: 'file',
    });
  }

  /** Shows the draft, or stores the choices that were sent if nothing is left to ask. */
  async #review(
    visit: Visit,
    open: OpenImport<Place, Source>,
    {
      step,
      sent,
      refusals,
    }: { step: 'colonnes' | 'application'; sent?: Form; refusals?: readonly FormRefusal<string>[] },
  ): Promise<Response> {
    const spec = this.#spec;
    const draft = this.#draft(open);
    const planned = await withPlan(spec, visit, draft, await readDraft(spec, visit, draft, sent));
    const stored = open.stored.choices;
    const undoesOthers =
      sent !== undefined && undoesOtherChoices(sent, stored, answeredChoices(planned.review));
    if (sent && planned.plan && !refusals && !undoesOthers) {
      const choices = answeredChoices(planned.review);
      // If it is no longer a draft, its page says what became of it.
      const work = async (): ImportResult<ImportChange> => ok({ choices });
      await this.#change(visit, open, { from: 'draft', to: 'draft', event: 'previewed', once: null, work });
      return redirect(visit, this.#path(open));
    }
    return draftPage(spec, visit, open, planned, {
      fileName: open.stored.file_name,
      path: `${this.#path(open)}/${step}`,
      columnsOnly: step === 'colonnes',
      hidden: choicesSeen(stored),
      sent,
      refusals: refusals ?? (undoesOthers ? ['CHOICES_CHANGED'] : []),
      after: <this.abandonment.Form visit={visit} thing={open} />,
    });
  }

  /** The stored choices are dropped, since they were about other columns. */
  async #changeSeparator(visit: Visit, open: OpenImport<Place, Source>, sent: Form): Promise<Response> {
    const format = { ...open.stored.format, separator: sentFormat(sent).separator };
    await lookAtSheets(bytesOf(open.stored), format).catch(stopIfUnreadable);
    const work = async (): ImportResult<ImportChange> => ok({ format, choices: null });
    await this.#change(visit, open, { from: 'draft', to: 'draft', event: 'previewed', once: null, work });
    return redirect(visit, `${this.#path(open)}/colonnes`);
  }

  readonly columns: Screen = async (visit) => {
    const open = await this.#load(visit);
    if (open.stored.state !== 'draft') return redirect(visit, this.#path(open));
    const sent = visit.request.method === 'POST' ? await visit.form() : undefined;
    if (sent && changesSeparator(sent)) return this.#changeSeparator(visit, open, sent);
    const { format } = open.stored;
    const encoding = sent && !format.encoding && sentFormat(sent).encoding;
    if (!encoding) return this.#review(visit, open, { step: 'colonnes', sent });
    const work = async (): ImportResult<ImportChange> => ok({ format: { ...format, encoding } });
    await this.#change(visit, open, { from: 'draft', to: 'draft', event: 'previewed', once: null, work });
    return this.#review(visit, await this.#load(visit), { step: 'colonnes', sent });
  };

  /** A draft that was stored before release 0.11 has no encoding, which is then asked. */
  askingEncoding(screen: Screen): Screen {
    return async (visit) => {
      try {
        return await screen(visit);
      } catch (error) {
        if (!(error instanceof UnknownEncoding)) throw error;
        return askEncoding(visit, error, { path: `${this.#path(await this.#load(visit))}/colonnes` });
      }
    };
  }

  readonly confirm: Screen = async (visit) => {
    const spec = this.#spec;
    const open = await this.#load(visit);
    if (open.stored.state !== 'draft') return redirect(visit, this.#path(open));
    const posted = await visit.form();
    if (changesSeparator(posted)) return this.#changeSeparator(visit, open, posted);
    // A program sends only `seen`, and imports with the stored choices.
    const sent = hasColumns(posted) ? posted : undefined;
    const draft = this.#draft(open);
    const { review } = await readDraft(spec, visit, draft, posted);
    if (sent && (posted.text('act') === 'preview' || openFaults(review).length > 0))
      return this.#review(visit, open, { step: 'application', sent });
    const done = await this.#change(visit, open, {
      from: 'draft',
      to: 'applied',
      event: 'applied',
      once: idempotencyKey(visit, posted.text('once'), 100),
      work: async (tx) => {
        const applied = await applyDraft(spec, { tx, visit, seen: posted.text('seen') }, draft, review);
        return applied.ok ? ok({ ...applied.value, choices: answeredChoices(review) }) : applied;
      },
    });
    if (done.ok || done.refusals.some((one) => codeOf(one) === 'ALREADY_DONE'))
      return redirect(visit, this.#path(open));
    return this.#review(visit, open, { step: 'application', sent, refusals: done.refusals });
  };

  /** The preview of a draft, or what the import did. */
  readonly show: Screen = async (visit) => {
    const spec = this.#spec;
    const w = inLang(storedImportWords, visit.lang);
    const open = await this.#load(visit);
    const { stored, place } = open;
    if (stored.state === 'draft')
      return stored.choices
        ? this.#review(visit, open, { step: 'application' })
        : redirect(visit, `${this.#path(open)}/colonnes`);
    const outcomes = { applied: w.done(stored.added.length), undone: w.wasUndone, abandoned: w.wasAbandoned };
    const upload = spec.page(visit, place);
    return page(visit, {
      title: upload.title,
      heading: { kicker: stored.file_name },
      crumbs: [...upload.crumbs, { path: spec.path(place), label: upload.title }],
      notice: { kind: 'success', text: outcomes[stored.state] },
      body: (
        <>
          {stored.state === 'applied' && <this.undoing.Form visit={visit} thing={open} />}
          {await spec.added(visit, stored)}
        </>
      ),
    });
  };
}

/** The upload at `path`, and each import at `<path>/:id`. */
export function storedImportRoutes<Place, Source extends object, Item, Event>(
  path: string,
  gate: Gate,
  spec: StoredImportSpec<Place, Source, Item, Event>,
): Route[] {
  const pages = new StoredImportPages(spec);
  const job = { job: true };
  const [show, columns] = [pages.askingEncoding(pages.show), pages.askingEncoding(pages.columns)];
  return [
    ...form(path, gate, pages.uploadForm(), { ...job, unconfirmed: true }),
    at('GET', `${path}/:id`, gate, show, job),
    at('GET', `${path}/:id/colonnes`, gate, columns, { ...job, unconfirmed: true }),
    at('POST', `${path}/:id/colonnes`, gate, columns, job),
    at('POST', `${path}/:id/application`, gate, pages.askingEncoding(pages.confirm), job),
    at('POST', `${path}/:id/abandon`, gate, pages.abandonment.postOn(show)),
    at('POST', `${path}/:id/annulation`, gate, pages.undoing.postOn(show), job),
  ];
}
