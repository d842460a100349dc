// What a public page needs to offer a shortlist. All of it is links, so the page sets no cookie and stays cached by its address.
import type { VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { canonicalQuery } from '#kit/http/canonical.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isActorPath } from '#register/actors/core/actor.rules.ts';
import { shortlistWords } from './messages.ts';
import { readShortlist } from './queries.ts';
import { changedList, companiesIn, shortlistMax, shortlistPath, withCompanies } from './rules.ts';

export interface ShortlistVisit extends Visit {
  /** The slugs on the reader's shortlist. Absent where none is offered, as in an embed. */
  readonly shortlist?: readonly string[];
}

function offersShortlist(address: string): boolean {
  const path = address.replace(/[?#].*/s, '');
  return ['/acteurs', '/acteurs/carte', '/champions'].includes(path) || isActorPath(path);
}

/** The same visit, whose links to the directory, the showcase and companies' pages carry this shortlist. */
export function carrying(visit: Visit, shortlist: readonly string[]): ShortlistVisit {
  const href = (path: string): string =>
    visit.href(shortlist.length > 0 && offersShortlist(path) ? withCompanies(path, shortlist) : path);
  return { ...visit, shortlist, href };
}

/** The same with the shortlist of the visit's address. */
export async function withShortlist(visit: Visit): Promise<ShortlistVisit> {
  if (!visit.ctx.territory) return visit;
  const { companies } = await readShortlist(visit.ctx, companiesIn(visit.url.searchParams));
  return carrying(
    visit,
    companies.map((one) => one.slug),
  );
}

interface ToggleProps {
  readonly visit: ShortlistVisit;
  readonly slug: string;
  readonly name: string;
}

/** Leads to the same page with or without this company. Without scripts, its anchor keeps the reader's place. */
export function ShortlistToggle({ visit, slug, name }: ToggleProps): VNode | null {
  const { shortlist, lang, url } = visit;
  if (!shortlist) return null;
  const w = inLang(shortlistWords, lang);
  const id = `liste-${slug}`;
  const isListed = shortlist.includes(slug);
  const common = { id, class: 'shortlist-toggle no-print', rel: 'nofollow', 'data-turbo-prefetch': 'false' };
  if (!isListed && shortlist.length >= shortlistMax)
    return (
      <a {...common} href={visit.href(withCompanies(shortlistPath, shortlist))}>
        {w.full}
      </a>
    );
  const slugs = changedList(shortlist, isListed ? { remove: [slug] } : { add: [slug] });
  const here = addressIn(lang, visit.address) + canonicalQuery(url.searchParams);
  const undo = isListed && visit.path === shortlistPath;
  const address = undo ? `${addressIn(lang, visit.address)}?removed=${slug}` : `${here}#${id}`;
  return (
    <>
      <a
        {...common}
        href={withCompanies(address, slugs)}
        data-shortlist-add={isListed ? undefined : slug}
        data-shortlist-remove={isListed ? slug : undefined}
        title={isListed ? w.remove : w.add}
        data-turbo-action="replace"
        data-keep-focus={undo ? undefined : ''}
      >
        {isListed ? w.remove : w.add}
        <span class="visually-hidden">, {name}</span>
      </a>
      {isListed && !undo && (
        <a
          class="shortlist-shortcut visually-hidden no-print"
          href={visit.href(withCompanies(shortlistPath, shortlist))}
          rel="nofollow"
        >
          {w.view}
        </a>
      )}
    </>
  );
}

/** For a form sent by GET, which drops the query of its action. */
export function shortlistFields({ shortlist = [] }: ShortlistVisit): [name: string, value: string][] {
  return shortlist.map((slug) => ['company', slug]);
}

/** The attributes by which `shortlist.island.ts` knows a page's shortlist. */
export function shortlistData(visit: ShortlistVisit): Readonly<Record<`data-${string}`, string | undefined>> {
  const { shortlist = [], ctx, lang } = visit;
  const w = inLang(shortlistWords, lang);
  return {
    'data-shortlist': ctx.territory?.slug,
    'data-companies': shortlist.join(' '),
    'data-status': shortlist.length === 0 ? w.empty : `${w.title}, ${w.count(shortlist.length)}`,
  };
}

/** The last element of a page. It stays at the bottom of the window while the list has a company. */
export function ShortlistBar({ visit }: { visit: ShortlistVisit }): VNode | null {
  const { shortlist, lang } = visit;
  if (!shortlist) return null;
  return (
    <p class="shortlist-bar no-print" hidden={shortlist.length === 0} {...shortlistData(visit)}>
      {shortlist.length > 0 && (
        <a class="button" href={visit.href(withCompanies(shortlistPath, shortlist))} rel="nofollow">
          {shortlistWords.view[lang]} <span class="shortlist-count">{shortlist.length}</span>
        </a>
      )}
    </p>
  );
}
