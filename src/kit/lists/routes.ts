import { assert, present } from '../base/result.ts';
import type { Viewer } from '../context/viewer.ts';
import type { Gate, Route } from '../http/route.ts';
import { at } from '../http/route-line.ts';
import { Stop } from '../http/stop.ts';
import type { Visit } from '../http/visit.ts';
import { exportFormats, exportList } from './export.ts';
import { dataColumns, type List, type MergeField, type Recipient } from './list.ts';
import { queryParameters, readQuery, withParameters } from './query.ts';
import { type KeptSelection, keptSelection, selectedRows } from './rows.ts';
import { writtenValue } from './values.ts';

/** Whom the selection in an address leads to. */
export interface Audience {
  readonly listTitle: string;
  /** The list's path, with its filters. */
  readonly back: string;
  readonly recipients: readonly Recipient[];
  readonly fields: readonly MergeField[];
  /** To call before a field is asked for a value. */
  readValues?(fields: readonly MergeField[]): Promise<void>;
  readonly kept: KeptSelection;
}

export interface MailedList {
  readonly path: string;
  readonly writers: Gate;
  readonly invitesOnce?: boolean | undefined;
  audience(visit: Visit): Promise<Audience>;
}

interface Options<Row> {
  /** The gate of the list's page. */
  readonly readers: Gate;
  /** Who may write to a selection. */
  readonly writers?: Gate;
  /** An invitation leaves out those who were invited before, unless the sender includes them. */
  readonly invitesOnce?: boolean;
  /** The function that the page calls too. */
  readonly load: (visit: Visit) => Promise<List<Row>>;
  /** For a message, in place of `load`: the same list with `withValues`. */
  readonly loadNames?: (visit: Visit) => Promise<List<Row>>;
}

interface ListRoute extends Route {
  readonly mailed?: MailedList;
  /** The path of the list that it exports. */
  readonly listPath?: string;
}

/** `<path>.xlsx` and `<path>.csv`. With `writers`, the application also mounts the form that writes to a selection. */
export function listRoutes<Row>(
  path: string,
  { readers, writers, invitesOnce, load, loadNames = load }: Options<Row>,
): Route[] {
  const audience = async (visit: Visit): Promise<Audience> => {
    const list = await loadNames(visit);
    if (!list.recipients) throw new Stop('FORBIDDEN');
    let rows = await selectedRows(visit, list);
    const recipients = await list.recipients(rows);
    assert(recipients.length === rows.length, 'a list gives one recipient for each row');
    return {
      listTitle: list.title,
      back: withParameters(list.path, queryParameters(readQuery(list, visit.url.searchParams, visit.lang))),
      recipients,
      fields: mergeFields(list, (rank) => present(rows[rank], 'a selected row'), recipients),
      readValues: async (fields) => {
        const ids = fields.map(({ id }) => id);
        rows = (await list.withValues?.(rows, ids)) ?? rows;
      },
      kept: keptSelection(visit, list, rows),
    };
  };
  return exportFormats.map((format, rank): ListRoute => {
    const route = at('GET', `${path}.${format}`, readers, async (visit) =>
      exportList(visit, await load(visit), format),
    );
    if (rank > 0) return route;
    return { ...route, listPath: path, ...(writers && { mailed: { path, writers, invitesOnce, audience } }) };
  });
}

function mergeFields<Row>(
  list: List<Row>,
  rowAt: (rank: number) => Row,
  recipients: readonly Recipient[],
): MergeField[] {
  return dataColumns(list)
    .filter((column) => !column.isId && !list.notMerged?.includes(column.id))
    .map((column) => {
      const written = { fr: writtenValue(column, 'fr'), en: writtenValue(column, 'en') };
      const value: MergeField['value'] = (rank, lang) => {
        const own = recipients[rank]?.mergeValues ?? {};
        if (Object.hasOwn(own, column.id)) return own[column.id] ?? null;
        return written[lang](rowAt(rank));
      };
      return { id: column.id, head: column.head, value };
    });
}

export function mailedLists(routes: readonly ListRoute[]): MailedList[] {
  return routes.flatMap((one) => one.mailed ?? []);
}

/** Whether `path` is that of a list among these routes, and its gate admits the viewer. */
export function mayReadList(routes: readonly ListRoute[], viewer: Viewer, path: string): boolean {
  return routes.some(
    ({ listPath, gate }) =>
      listPath !== undefined &&
      new RegExp(`^${listPath.replace(/:[^/]+/g, '[\\w-]{1,60}')}$`).test(path) &&
      (gate.kind !== 'permission' || gate.admits(viewer)),
  );
}
