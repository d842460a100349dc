import { z } from 'zod';
import { cursorOf, type Page, type PageRequest, pageLimits, readCursor } from '#kit/api/paging.ts';
import { apiFault, Problem } from '#kit/api/problem.ts';
import type { ApiRecord, ApiRequest, Filter, Resource } from '#kit/api/resource.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Scope } from '#kit/context/scope.ts';
import { nobody } from '#kit/context/viewer.ts';
import { namesTag } from '#kit/http/entity-tags.ts';
import { recordsChangedAfter } from '#people/tokens/versions.queries.ts';
import {
  type Answer,
  addressOf,
  apiRoot,
  type Call,
  entityTag,
  parametersOf,
  territoryOf,
  territoryParameter,
} from './call.ts';
import { compareList, type WholeList, wholeList } from './compare-list.ts';
import { followList } from './followed-lists.ts';

const pageParameters: Readonly<Record<string, Filter>> = {
  limit: {
    shape: z.coerce.number().int().min(1).max(pageLimits.most),
    said: {
      fr: `Nombre d’éléments par page : ${pageLimits.usual} par défaut, ${pageLimits.most} au plus`,
      en: `Items per page: ${pageLimits.usual} by default, at most ${pageLimits.most}`,
    },
  },
  cursor: {
    shape: z.string(),
    said: { fr: 'Fourni par l’adresse « next »', en: 'Provided in the “next” URL' },
  },
  changedSince: {
    shape: z.iso.datetime({ offset: true }),
    said: {
      fr: 'Seulement ce qui a été ajouté ou modifié après cet instant, comme 2027-01-15T17:00:00Z. La première page donne aussi « removed », « excluded » avec un filtre, et « asOf » à envoyer la fois suivante',
      en: 'Only what was added or changed after this time, such as 2027-01-15T17:00:00Z. The first page also gives “removed”, “excluded” with a filter, and “asOf” to send next time',
    },
  },
};

export const listParameters = memoize(
  (resource: Resource): Readonly<Record<string, Filter>> => ({
    ...resource.filters,
    ...(resource.byTerritory && { territory: territoryParameter }),
    ...pageParameters,
  }),
);

export function readRequest(
  { parts, viewer, lang, head, hasLimitedToken }: Call,
  territory?: Scope,
): ApiRequest {
  // With `pageRead`, the caches ask once whether the journal has moved.
  const ctx = { ...parts.contextOf(viewer), pageRead: { isOver: false, head }, territory };
  return { ctx, viewer, lang, publicUrl: parts.publicUrl, hasLimitedToken };
}

interface ListPage extends Page<ApiRecord> {
  readonly changes?:
    | { readonly asOf: Date; readonly removed: readonly string[]; readonly excluded?: readonly string[] }
    | undefined;
}

/** A change that only the clock makes shows after this long at most. */
const comparisonAgeMs = 60_000;

async function readPage(
  resource: Resource,
  request: ApiRequest,
  { changedSince, ...filters }: Readonly<Record<string, unknown>>,
  page: PageRequest,
): Promise<ListPage> {
  const list = wholeList(resource, request, filters);
  await followList(list);
  if (typeof changedSince !== 'string') return resource.list(request, filters, page);
  const asOf = page.after === null ? await compareList(list, comparisonAgeMs) : undefined;
  const since = new Date(Math.max(0, Math.min(Date.parse(changedSince), Date.UTC(9999, 0))));
  const { changed, removed } = await recordsChangedAfter(request.ctx, list.key, since);
  const found = await resource.list(list.request, filters, { ...page, only: new Set(changed) });
  if (!asOf) return found;
  if (Object.keys(filters).length === 0) return { ...found, changes: { asOf, removed } };
  const excluded = found.total === changed.length ? [] : await excludedAmong(list, filters, changed);
  return { ...found, changes: { asOf, removed, excluded } };
}

/** Those of these records that do not pass the filters. */
async function excludedAmong(
  { resource, request }: WholeList,
  filters: object,
  ids: readonly string[],
): Promise<string[]> {
  const [only, excluded] = [new Set(ids), new Set(ids)];
  let after: string | null = null;
  do {
    const page: Page<ApiRecord> = await resource.list(request, filters, {
      after,
      limit: pageLimits.most,
      only,
    });
    for (const { id } of page.items) excluded.delete(id);
    after = page.last;
  } while (after !== null);
  return [...excluded].sort();
}

export async function answerList(call: Call): Promise<Answer> {
  const { resource, url } = call;
  const { limit, cursor, territory: _, ...filters } = parametersOf(call, listParameters(resource));
  const after = typeof cursor === 'string' ? readCursor(resource.name, cursor) : null;
  if (cursor !== undefined && after === null)
    throw new Problem('BAD_PARAMETERS', { errors: [apiFault('cursor', 'BAD_CURSOR', call.lang)] });
  const territory = resource.byTerritory ? await territoryOf(call) : undefined;
  const page = { after, limit: Number(limit ?? pageLimits.usual) };
  const reader =
    filters['visibility'] === 'public' ? { ...call, viewer: nobody, hasLimitedToken: false } : call;
  const { items, total, last, changes }: ListPage =
    territory === null
      ? { items: [], total: 0, last: null }
      : await readPage(resource, readRequest(reader, territory), filters, page);
  if (last === null)
    return { status: 200, headers: {}, body: JSON.stringify({ items, total, next: null, ...changes }) };
  const query = new URLSearchParams(url.searchParams);
  query.set('cursor', cursorOf(resource.name, last));
  const next = `${call.parts.publicUrl}${apiRoot}/${resource.name}?${query}`;
  const headers = { link: `<${next}>; rel="next"` };
  return { status: 200, headers, body: JSON.stringify({ items, total, next, ...changes }) };
}

export async function answerRecord(call: Call, id: string): Promise<Answer> {
  parametersOf(call, {});
  const record = await call.resource.find(readRequest(call), id);
  if (record === null) throw new Problem('NOT_FOUND');
  const body = JSON.stringify(record);
  const headers = { etag: entityTag(body), 'content-location': addressOf(call, record) };
  const isKnown = namesTag(call.request.headers.get('if-none-match') ?? '', headers.etag, 'weak');
  return isKnown ? { status: 304, headers, body: null } : { status: 200, headers, body };
}
