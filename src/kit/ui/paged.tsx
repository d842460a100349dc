import type { VNode } from 'preact';
import { addressIn, inLang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import type { Sequence } from '../base/sequence.ts';
import { targetInPlace } from '../http/embeds.ts';
import type { Visit } from '../http/visit.ts';

const words = {
  previous: { fr: 'Page précédente', en: 'Previous page' },
  next: { fr: 'Page suivante', en: 'Next page' },
  page: { fr: (page: string) => `Page ${page}`, en: (page: string) => `Page ${page}` },
  label: { fr: (list: string) => `Pages : ${list}`, en: (list: string) => `Pages: ${list}` },
  range: {
    fr: (first: string, last: string, total: string) => `${first} à ${last} sur ${total}`,
    en: (first: string, last: string, total: string) => `${first} to ${last} of ${total}`,
  },
};

interface Options {
  /** Names the list for screen readers; unlike that of any other list of the page. */
  readonly label: string;
  /** Each list of a page has its own. */
  readonly parameter?: string;
  readonly size?: number;
  /** The id of the element that the links scroll to. */
  readonly anchor?: string;
}

export interface Paged<Row> {
  readonly rows: readonly Row[];
  /** Null when one page holds everything. */
  readonly links: VNode | null;
}

/** An array, or a list that is not in memory. */
export type Pageable<Row> = Pick<Sequence<Row>, 'length' | 'slice'>;

/** The page of a list that the address asks for: the last one past the end, the first one for anything unreadable. */
export function paged<Row>(visit: Visit, all: Pageable<Row>, options: Options): Paged<Row> {
  const { parameter = 'page', size = 50 } = options;
  if (all.length <= size) return { rows: all.slice(0, size), links: null };
  const page = Math.min(askedPage(visit, parameter), Math.ceil(all.length / size));
  return { rows: all.slice((page - 1) * size, page * size), links: pageLinks(visit, all.length, options) };
}

/** The page number in the address, which may be past the end; 1 for anything unreadable. */
export function askedPage({ url }: Visit, parameter = 'page'): number {
  const asked = url.searchParams.get(parameter) ?? '';
  return /^[1-9]\d*$/.test(asked) ? Math.min(Number(asked), 1_000_000) : 1;
}

/** The links between the pages of a list of `total` rows; null when one page holds everything. */
export function pageLinks(visit: Visit, total: number, options: Options): VNode | null {
  const { label, parameter = 'page', size = 50, anchor } = options;
  if (total <= size) return null;
  const pages = Math.ceil(total / size);
  const page = Math.min(askedPage(visit, parameter), pages);
  const number = (value: number): string => formatNumber(value, visit.lang);
  const before = (page - 1) * size;
  const range = words.range[visit.lang];
  const address = (to: number): string => {
    const query = new URLSearchParams(visit.url.searchParams);
    query.set(parameter, String(to));
    return `${visit.address}?${query}${anchor ? `#${anchor}` : ''}`;
  };
  return (
    <PageLinks
      visit={{ lang: visit.lang, href: (path) => addressIn(visit.lang, path) }}
      label={label}
      page={page}
      pages={pages}
      address={address}
      range={range(number(before + 1), number(Math.min(before + size, total)), number(total))}
    />
  );
}

interface LinksProps {
  readonly visit: Pick<Visit, 'lang' | 'href'> & Partial<Pick<Visit, 'path'>>;
  /** Names the list for screen readers. */
  readonly label: string;
  readonly page: number;
  readonly pages: number;
  /** The path and query of a page. */
  readonly address: (page: number) => string;
  /** Which rows this page shows. */
  readonly range?: string;
}

/** For a list that cuts its own pages and writes its own addresses. Nothing when one page holds everything. */
export function PageLinks({ visit, label, page, pages, address, range }: LinksProps): VNode | null {
  if (pages < 2) return null;
  const w = inLang(words, visit.lang);
  const step = (rel: 'prev' | 'next', to: number, text: string): VNode => (
    <li>
      <a rel={rel} href={visit.href(address(to))} target={targetInPlace(visit.path ?? '')}>
        {text}
      </a>
    </li>
  );
  const numbered = (to: number): VNode => {
    const number = formatNumber(to, visit.lang);
    return (
      <a
        href={visit.href(address(to))}
        target={targetInPlace(visit.path ?? '')}
        aria-label={w.page(number)}
        aria-current={to === page ? 'page' : undefined}
      >
        {number}
      </a>
    );
  };
  return (
    <nav class="pagination" aria-label={w.label(label)}>
      <ul>
        {page > 1 && step('prev', page - 1, w.previous)}
        {pagesShown(page, pages).map((one, rank) => (
          <li key={one ?? `gap-${rank}`}>{one === null ? <span>…</span> : numbered(one)}</li>
        ))}
        {page < pages && step('next', page + 1, w.next)}
        {range && (
          <li>
            <span>{range}</span>
          </li>
        )}
      </ul>
    </nav>
  );
}

/** Whether a list in this markup is at this page. Asked for a page past the end, it is at its last one. */
export function isAtPage(markup: string, page: number, lang: Visit['lang']): boolean {
  return markup.includes(`aria-label="${words.page[lang](formatNumber(page, lang))}" aria-current="page"`);
}

/** The page numbers offered: the first, the last, this one and its neighbours; null where numbers are skipped. */
export function pagesShown(page: number, pages: number): (number | null)[] {
  const shown = [...new Set([1, page - 1, page, page + 1, pages])].filter((one) => one >= 1 && one <= pages);
  return shown.flatMap((one, rank) => (one - (shown[rank - 1] ?? 0) > 1 ? [null, one] : [one]));
}
