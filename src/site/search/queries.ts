import { offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type Actor,
  actorsPerPage,
  countActors,
  everyActor,
  isClosedOn,
  kinds,
  searchDirectory,
} from '#register/public.ts';
import { hostedTerritories, isRoot, sitePath, siteState } from '../core/site.queries.ts';
import { entriesOf, type SearchReader } from './entries.queries.ts';
import { fixedPages } from './fixed-pages.queries.ts';
import { type Entry, inBoth, matchEntries, type ResultKind, resultKinds } from './rules.ts';

export const resultsPerPage = actorsPerPage;

export interface Results {
  readonly kind: ResultKind;
  readonly total: number;
  /** Those of the page asked for, or of the last one. */
  readonly entries: readonly Entry[];
  /** After the last page; not in the total. */
  readonly partial: readonly Entry[];
  /** No actor holds the words as typed: these have a close name. */
  readonly near: boolean;
}

/** The results of each kind. */
export async function searchSite(reader: SearchReader, query: string, page: number): Promise<Results[]> {
  const all: Results[] = [];
  for (const kind of resultKinds) {
    if (kind === 'acteurs') {
      all.push(await searchActors(reader.ctx, query, page));
      continue;
    }
    const entries = [
      ...(await entriesOf[kind](reader)),
      ...(kind === 'pages' ? await fixedPages(reader.ctx) : []),
    ];
    const { full: matches, partial } = matchEntries(offered(reader.ctx, entries), query);
    const from = (Math.min(page, Math.ceil(matches.length / resultsPerPage)) - 1) * resultsPerPage;
    all.push({
      kind,
      total: matches.length,
      entries: matches.slice(from, from + resultsPerPage),
      partial: from + resultsPerPage < matches.length ? [] : partial,
      near: false,
    });
  }
  return all;
}

async function searchActors(ctx: Ctx, q: string, page: number): Promise<Results> {
  if (!ctx.territory) return { kind: 'acteurs', total: 0, entries: [], partial: [], near: false };
  const { list, partial } = await searchDirectory(ctx, {
    filters: { ...everyActor, q },
    sort: 'relevance',
    page,
  });
  const today = civilDay(ctx.now());
  const entryOf = (one: Actor): Entry => ({
    ...actorEntry(one),
    flag: isClosedOn(one.activeUntil, today) ? 'closed' : null,
  });
  return {
    kind: 'acteurs',
    total: list.counts.total,
    entries: list.actors.map(entryOf),
    partial: partial?.actors.map(entryOf) ?? [],
    near: list.counts.match === 'near',
  };
}

export function actorEntry({ slug, name, kind, ownKind, commune, summary }: Actor): Entry {
  return {
    path: `/acteurs/${slug}`,
    title: { fr: name, en: name },
    detail: inBoth((lang) => [(ownKind?.name ?? kinds[kind])[lang], commune].filter(Boolean).join(' · ')),
    summary: inBoth((lang) => summary[lang] ?? summary.fr ?? summary.en ?? ''),
    text: '',
    date: null,
    flag: null,
  };
}

export interface TerritoryResults {
  readonly name: string;
  readonly searchPath: string;
  readonly total: number;
}

/** On the site at `/`, the other territories whose register has results. */
export async function searchOtherTerritories(ctx: Ctx, q: string): Promise<TerritoryResults[]> {
  const state = await siteState(ctx);
  if (!isRoot(state, ctx.territory)) return [];
  const found: TerritoryResults[] = [];
  for (const territory of hostedTerritories(state).filter((one) => one.id !== ctx.territory?.id)) {
    const { total, match } = await countActors({ ...ctx, territory }, { ...everyActor, q });
    if (total > 0 && match === 'exact')
      found.push({ name: territory.name, searchPath: sitePath(state, territory, '/recherche'), total });
  }
  return found;
}
