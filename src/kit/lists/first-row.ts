// A task's link opens the panel of a list's first row, whichever it is by then.
import { redirect } from '../http/answers.ts';
import type { Visit } from '../http/visit.ts';
import type { List } from './list.ts';
import { readQuery } from './query.ts';
import { orderedKeys } from './rows.ts';

/** As the value of `fiche`, stands for the first row's key. */
export const firstRow = 'premiere';

/** The redirection to that row, or to the list alone if it is empty. Null if the address does not ask for it. */
export async function toFirstRow<Row>(visit: Visit, list: List<Row>): Promise<Response | null> {
  const { lang, request, url } = visit;
  if (request.method === 'POST' || url.searchParams.get('fiche') !== firstRow) return null;
  const query = new URLSearchParams(url.search);
  query.delete('fiche');
  const [key] = await orderedKeys(list, readQuery(list, query, lang), lang);
  if (key !== undefined) query.set('fiche', key);
  return redirect(visit, `${visit.path}?${query}`);
}
