import type { VNode } from 'preact';
import { inLang, type Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { type Result, refuse } from '../base/result.ts';
import { formContent, readSubmitted, type WithValues, withPostedName } from '../fields/field-form.ts';
import type { FormField } from '../fields/form-field.ts';
import type { Submitted } from '../fields/submitted.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '../forms/act-screens.tsx';
import { codeOf, type FormRefusal, faultsOf, type WordedRefusal } from '../forms/faults.ts';
import type { Mailed } from '../forms/mailed.ts';
import type { Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import type { List } from './list.ts';
import { listWords } from './messages.ts';
import { queryParameters, readQuery, withParameters } from './query.ts';
import { selectedRows, withSelection } from './rows.ts';

interface RowRefusal<Row> {
  readonly row: Row;
  readonly refusal: FormRefusal<string>;
}

/** How many rows changed; or, for a list that has its own notice, the parameter of the address that shows it; or both. */
export type Outcome = number | { readonly name: string; readonly value: string; readonly changed?: number };

/** A refusal without a row is about the whole form. */
type BulkResult<Row> = Promise<Result<Outcome, RowRefusal<Row> | FormRefusal<string>>>;

interface Bulk<Row> {
  readonly list: List<Row>;
  /** The other selected rows are named, and left as they are. */
  applies(row: Row): boolean;
  /** Whether the row is already as the form asks. For an action that changes its rows' keys, so that a repeat is recognised. */
  isDone?(row: Row, sent: Sent): boolean;
  /** What the form showed of the row. If it has changed when the form is sent, nothing is done. */
  versionOf?(row: Row): string;
  /** Whom the action mails, for these rows. */
  mails?(rows: readonly Row[]): Mailed | Promise<Mailed>;
  /** What else to know about these rows, shown after their names. */
  about?(rows: readonly Row[]): VNode | false;
  readonly page: Omit<ActPage, 'crumbs' | 'closed' | 'hidden' | 'before'>;
  /** An action built on `runForEach`. */
  act(visit: Visit, rows: readonly Row[], sent: Sent): BulkResult<Row>;
}

interface FieldBulk<Row, Values>
  extends Pick<Bulk<Row>, 'list' | 'applies' | 'versionOf' | 'mails' | 'about'> {
  /** Read once for all the rows. */
  readonly fields: FormField<Values>;
  readonly page: WithValues<Bulk<Row>['page'], Values>;
  /** An action built on `runForEach`. It runs only if every field was read. */
  act(visit: Visit, rows: readonly Row[], sent: Submitted<Values>): BulkResult<Row>;
}

interface Options<Loaded> {
  load(visit: Visit): Promise<Loaded>;
  readonly refusals: Readonly<Record<string, Said>>;
  /** The field beside which each refusal is shown, for an action that names none. */
  readonly faultFields?: Readonly<Record<string, string>>;
}

/** More names would push the form off the screen. */
const namesShown = 10;
/** A selection may be a whole register. */
const foldedNamesMax = 2000;

function FoldedNames({ summary, names }: { summary: string; names: readonly string[] }): VNode {
  return (
    <details>
      <summary>{summary}</summary>
      <ul>
        {names.slice(0, foldedNamesMax).map((name, rank) => (
          <li key={rank}>{name}</li>
        ))}
        {names.length > foldedNamesMax && <li>…</li>}
      </ul>
    </details>
  );
}

function noticeParameters(done: Outcome): [string, string][] {
  if (typeof done === 'number') return [['modifiees', String(done)]];
  return [...(done.changed ? noticeParameters(done.changed) : []), [done.name, done.value]];
}

function isOfRow<Row>(refusal: RowRefusal<Row> | FormRefusal<string>): refusal is RowRefusal<Row> {
  return typeof refusal === 'object' && 'row' in refusal;
}

/** The form of a list's action that does to each selected row what can be done to one. */
export function bulkFieldForm<Row, Values>(options: Options<FieldBulk<Row, Values>>): ActScreens {
  return bulkForm<Row>({
    ...options,
    load: async (visit) => {
      const { fields, page, act, ...bulk } = await options.load(visit);
      const named = (refusal: FormRefusal<string>): FormRefusal<string> =>
        withPostedName(fields, refusal, visit.lang);
      return {
        ...bulk,
        page: { ...page, ...formContent(fields, page, visit.lang) },
        act: async (posted, rows, sent) => {
          const read = await readSubmitted(fields, posted, sent);
          if (!read.ok) return read;
          const done = await act(posted, rows, read.value);
          if (done.ok) return done;
          return refuse(
            ...done.refusals.map((one) =>
              isOfRow(one) ? { ...one, refusal: named(one.refusal) } : named(one),
            ),
          );
        },
      };
    },
  });
}

/** For older forms, which give their questions and read the answers by hand. */
export function bulkForm<Row>({ load, refusals, faultFields }: Options<Bulk<Row>>): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const bulk = await load(visit);
      const { list } = bulk;
      const selected = await selectedRows(visit, list);
      const rows = selected.filter(bulk.applies);
      return {
        bulk,
        rows,
        leftOut: selected.filter((row) => !bulk.applies(row)),
        seen: sha256(
          rows
            .map((row) => list.key(row) + (bulk.versionOf?.(row) ?? ''))
            .sort()
            .join(),
        ),
        query: visit.url.search,
        filters: queryParameters(readQuery(list, visit.url.searchParams, visit.lang)),
      };
    },
    page: ({ lang }, { bulk: { list, page, mails, about }, rows, leftOut, seen, query, filters }) => {
      const w = inLang(listWords, lang);
      const nothing = leftOut.length === 0 ? w.noneSelected : w.noneApplies;
      return {
        mails: mails && (() => mails(rows)),
        ...page,
        crumbs: [{ path: withParameters(list.path, filters), label: list.title }],
        closed: rows.length === 0 ? nothing : null,
        hidden: { list: query, seen },
        before: rows.length > 0 && (
          <>
            {rows.length > namesShown ? (
              <FoldedNames summary={list.count(rows.length)} names={rows.map(list.name)} />
            ) : (
              <p>{w.named(list.count(rows.length), rows.map(list.name))}</p>
            )}
            {about?.(rows)}
            {leftOut.length > namesShown ? (
              <FoldedNames summary={`${w.leftOut} (${leftOut.length})`} names={leftOut.map(list.name)} />
            ) : (
              leftOut.length > 0 && <Notice kind="info" text={w.named(w.leftOut, leftOut.map(list.name))} />
            )}
          </>
        ),
      };
    },
    act: async (visit, { bulk, rows, seen }, sent): Promise<Result<Outcome, FormRefusal<string>>> => {
      const { lang } = visit;
      if (rows.length === 0) return refuse('ALREADY_DONE');
      if (sent.form.text('seen') !== seen)
        return refuse(rows.every((row) => bulk.isDone?.(row, sent)) ? 'ALREADY_DONE' : 'SELECTION_CHANGED');
      const { key, name } = bulk.list;
      // Two selections that overlap then lock their rows in the same order.
      const done = await bulk.act(
        visit,
        rows.toSorted((a, b) => key(a).localeCompare(key(b))),
        sent,
      );
      if (done.ok) return done;
      const byCode = Map.groupBy(done.refusals.filter(isOfRow), (one) => codeOf(one.refusal));
      const worded = [...byCode].map(([code, refused]): WordedRefusal => {
        const first = refused[0]?.refusal ?? code;
        const said = faultsOf([first], refusals, { lang, fields: [], values: {} })[0]?.code ?? code;
        const names =
          refused.length < rows.length ? ` (${refused.map((one) => name(one.row)).join(' ; ')})` : '';
        return { code, field: typeof first === 'string' ? null : first.field, sentence: said + names };
      });
      return refuse(...done.refusals.flatMap((one) => (isOfRow(one) ? [] : [one])), ...worded);
    },
    refusals: { ...refusals, SELECTION_CHANGED: listWords.selectionChanged } as Record<string, Said>,
    faultFields,
    next: (done, _visit, { bulk, filters }) =>
      withParameters(bulk.list.path, [...filters, ...noticeParameters(done)]),
  });
}
