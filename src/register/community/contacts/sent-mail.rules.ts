// What the address of a list says about a mailing that is sent from it.
import { isInvitation } from '#kit/lists/list.ts';

export interface ListAddress {
  readonly path: string;
  /** Its filters, order and columns. */
  readonly query: URLSearchParams;
}

const membersPath = '/territoire/adherents';

/** A filter on membership, dues or the last reminder, with any operator: `membership=unpaid`, `dues_paid-sauf=yes`. */
const duesFilter = /^(membership|member|dues|last_reminder)([-_]|$)/;

/** A mailing can be a dues reminder when it is sent from the members' list, or from a table filtered on dues. */
export function isDuesReminder({ path, query }: ListAddress): boolean {
  if (isInvitation(query)) return false;
  return path === membersPath || [...query].some(([name, value]) => value !== '' && duesFilter.test(name));
}

/** Whether a filter of the members' list or of the table keeps only unpaid dues. */
export function filtersOnUnpaid(query: URLSearchParams): boolean {
  const isOnly = (name: string, values: readonly string[]): boolean =>
    query.getAll(name).every((value) => values.includes(value));
  return [...new Set(query.keys())].some(
    (name) =>
      (/^membership(_\d{4})?$/.test(name) && isOnly(name, ['unpaid'])) ||
      (/^(paiement|dues_paid(_\d{4})?)$/.test(name) && isOnly(name, ['non', 'no'])) ||
      (/^(paiement|dues_paid(_\d{4})?)-sauf$/.test(name) && isOnly(name, ['oui', 'yes'])),
  );
}

/** The year whose dues the address names, as `annee=2027` or in a filter such as `membership_2027=unpaid`. */
export function namedDuesYear({ path, query }: ListAddress): number | null {
  const texts =
    path === membersPath
      ? [query.get('annee') ?? '']
      : [...query].flatMap(([name, value]) => (value !== '' && duesFilter.test(name) ? name : []));
  const [year] = texts.flatMap((text) => /\d{4}/.exec(text)?.[0] ?? []);
  return year ? Number(year) : null;
}

/** The parameters that change how the rows are shown, not which. */
const layoutParameters: ReadonlySet<string> = new Set([
  'tri',
  'colonne',
  'groupe',
  'page',
  'fiche',
  'onglet',
]);

/** A view names the year that the list's address leaves out while it is the main one. */
const mainYear = /(?<=^(?:membership|turnover))_\d{4}/;

function filtersOf(query: URLSearchParams): string {
  return [...query]
    .filter(([name, value]) => value !== '' && name !== 'annee' && !layoutParameters.has(name))
    .map(([name, value]) => JSON.stringify([name.replace(mainYear, ''), value]))
    .sort()
    .join();
}

/** The view that has exactly these filters. Without a filter, the mailing came from the whole table. */
export function viewWithFilters<View extends { readonly id?: string; readonly query: string }>(
  views: readonly View[],
  query: URLSearchParams,
): View | null {
  const filters = filtersOf(query);
  if (filters === '') return null;
  const same = views.filter((view) => filtersOf(new URLSearchParams(view.query)) === filters);
  return same.find((view) => view.id === query.get('onglet')) ?? same[0] ?? null;
}
