import type { Visit } from '../http/visit.ts';
import type { List } from './list.ts';
import { type ListQuery, queryParameters, withParameters } from './query.ts';

/** What each part of a list's page is drawn from. */
export interface ListProps<Row> {
  readonly visit: Visit;
  readonly list: List<Row>;
  readonly query: ListQuery<Row>;
}

/** The address of the list's first page after a change to its query. */
export function addressWith<Row>(
  { visit, list, query }: ListProps<Row>,
  change: Partial<ListQuery<Row>>,
  ...more: readonly [string, string][]
): string {
  return visit.href(withParameters(list.path, [...queryParameters({ ...query, ...change }), ...more]));
}
