// What the address of a list says about a mailing that is sent from it.

export interface ListAddress {
  readonly path: string;
  /** Its filters, order and columns. */
  readonly query: URLSearchParams;
}

const membersPath = '/territoire/adherents';

/** A filter on membership, dues or the last reminder, with any operator: `membership=unpaid`, `dues_paid-sauf=yes`. */
const duesFilter = /^(membership|member|dues|last_reminder)([-_]|$)/;

/** A mailing counts as a dues reminder when it is sent from the members' list, or from a table filtered on dues. */
export function isDuesReminder({ path, query }: ListAddress): boolean {
  return path === membersPath || [...query].some(([name, value]) => value !== '' && duesFilter.test(name));
}

/** The parameters that change how the rows are shown, not which. */
const layoutParameters: ReadonlySet<string> = new Set(['tri', 'colonne', 'groupe', 'page', 'fiche']);

function filtersOf(query: URLSearchParams): string {
  return [...query]
    .filter(([name, value]) => value !== '' && !layoutParameters.has(name))
    .map((pair) => JSON.stringify(pair))
    .sort()
    .join();
}

/** The view that has exactly these filters. Without a filter, the mailing came from the whole table. */
export function viewWithFilters<View extends { readonly query: string }>(
  views: readonly View[],
  query: URLSearchParams,
): View | null {
  const filters = filtersOf(query);
  if (filters === '') return null;
  return views.find((view) => filtersOf(new URLSearchParams(view.query)) === filters) ?? null;
}
