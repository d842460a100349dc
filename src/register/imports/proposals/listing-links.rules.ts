// Tells companies' websites from the pages of the fair or directory that lists them, and from pictures.
import { readWebsite } from '#kit/base/web-address.ts';
import { mostly } from '#kit/imports/column-values.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { fieldOfHeading, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { deepPage, nameKey, ownHost } from '#sirene/public.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

const picture = /\/.*\.(?:png|jpe?g|gif|svg|webp|avif|ico)(?:[?#]|$)/i;
const fileName =
  /\.(?:[sx]?html?|php|aspx?|jsp|cfm|cgi|do|action|pdf|json|xml|png|jpe?g|gif|svg|webp|avif|ico)$/i;
const otherHeading = /\b(?:logos?|images?|photos?|icon|ancien|old|former|deck|demo|admin|intranet)\b/;
const homeHeading =
  /^(?:company )?(?:home ?page|web ?page|web site|page (?:web|d accueil)|adresse (?:web|internet))(?: url)?$/;

function hostOf(link: string): string {
  return /^(?:https?:\/\/)?(?:www\.)?([^/?#\s]*)/i.exec(link)?.[1]?.toLowerCase() ?? '';
}

function bearsName(link: string, name: string): boolean {
  const start = nameKey(name).slice(0, 5);
  return start !== '' && (ownHost(link) ?? '').replace(/[.-]/g, '').includes(start);
}

/** The site that a listing's link leads to: `fair.example/partners/www.acme.example`, or `fair.example/out?to=https://acme.example`. */
function siteInside(link: string): string | null {
  const whole = readWebsite(link);
  if (whole === null) return null;
  const { pathname, searchParams } = new URL(whole);
  const parts = pathname.replace(/(?:[;,]|%20).*/, '').split('/');
  const at = parts.findIndex((part) => /^(?:[a-z\d-]+\.)+[a-z]{2,}$/i.test(part) && !fileName.test(part));
  if (at >= 0) return readWebsite(parts.slice(at).join('/'));
  const target = [...searchParams].find(([key, value]) => !key.startsWith('utm_') && /^https?:/.test(value));
  return target ? readWebsite(target[1]) : null;
}

/** The different inner pages among these links, by host. */
function pagesByHost(links: readonly string[]): Map<string, string[]> {
  return Map.groupBy(new Set(links.filter((link) => deepPage(link) && /^\S+\.\S+\//.test(link))), hostOf);
}

/** The host of a column that holds little else than different pages of one site. */
function listingHost(links: readonly string[]): string | undefined {
  const count = new Set(links).size;
  const isMost = (pages: readonly string[]): boolean => pages.length > 1 && pages.length > count * 0.8;
  return [...pagesByHost(links)].find(
    ([, pages]) => isMost(pages) && isMost(pages.filter((page) => siteInside(page) === null)),
  )?.[0];
}

/** Of the columns of links, the website is the one whose hosts most often bear the company's name. */
export function websiteColumns(samples: readonly Sample[], rows: readonly SheetRow[]): Changes {
  const nameAt = samples.find(({ field }) => field === 'name')?.index ?? -1;
  const scoreOf = ({ index, heading, words, field, cells }: Sample): number => {
    // An earlier list may have left a private column headed "url" for its own pages.
    const isShadowed = field?.startsWith('column:link:') && fieldOfHeading(heading) === 'website';
    const links = cells.map((cell) => cell.toLowerCase());
    if (field !== 'website' && !((field === null || isShadowed) && mostly('website', links))) return 0;
    const isPictures = shareOf(cells, (cell) => picture.test(cell)) > 0.5;
    if (isPictures || otherHeading.test(words) || listingHost(cells) !== undefined) return 0;
    const own = shareOf(
      rows.filter((row) => row.cells[index]?.includes('.')),
      ({ cells: { [index]: link = '', [nameAt]: name = '' } }) =>
        [link, siteInside(link) ?? ''].some((one) => bearsName(one, name)),
    );
    if (field === 'website' || homeHeading.test(words)) return own + (cells.length > 0 ? 0.5 : 0.1);
    // A website is public, so links under an unknown heading must be the companies', and not all to inner pages.
    const hasHomePages = cells.some((cell) => !deepPage((siteInside(cell) ?? cell).replace(/\?.*/, '')));
    return own > 0.5 && hasHomePages ? own : 0;
  };
  const scores = samples.map(scoreOf);
  const best = scores.indexOf(Math.max(Number.MIN_VALUE, ...scores));
  return samples
    .filter(({ index, field }) => index === best || field === 'website')
    .map(({ index }) => [index, index === best ? 'website' : null]);
}

const rowsRead = 1_000;

/** Whether these pages of one host, among `count` websites, are a listing's: they lead to other sites, or fill one folder. */
function areListed(pages: readonly string[], count: number): boolean {
  if (pages.length < 2) return false;
  if (new Set(pages.flatMap((page) => siteInside(page) ?? []).map(hostOf)).size > 1) return true;
  const folders = Map.groupBy(pages, (page) => page.replace(/[^/]*\/?$/, ''));
  return [...folders.values()].some(({ length }) => length >= 5 && length * 10 >= count);
}

/** Notes the listing's hosts on the column of websites. A column of listing pages that was chosen as the website is taken as it is. */
export function withListingHosts(
  columns: readonly MappedColumn[],
  rows: ChosenRows,
): readonly MappedColumn[] {
  const website = columns.find(({ field }) => field === 'website');
  if (!website || columns.some(({ field }) => field === 'slug')) return columns;
  const linksOf = ({ index }: MappedColumn, count: number): string[] =>
    rows
      .column(index)
      .slice(0, count)
      .filter((cell) => cell !== '' && cell.length <= 500);
  const links = linksOf(website, rowsRead);
  if (listingHost(links) !== undefined) return columns;
  const beside = columns.flatMap((one) => (one.field === null ? (listingHost(linksOf(one, 40)) ?? []) : []));
  const inside = [...pagesByHost(links)].flatMap(([host, pages]) =>
    areListed(pages, links.length) ? host : [],
  );
  // A page on a social network may be all the website that a company has.
  const listingHosts = [...new Set([...beside, ...inside])].filter((host) => ownHost(host) !== null);
  return columns.map((one) => (one === website && listingHosts.length > 0 ? { ...one, listingHosts } : one));
}

/** A row's website cell, with the site that a listing's link leads to. Empty, with a remark, for a mere page of the listing. */
export function withoutListing(
  cell: string,
  name: string,
  columns: readonly MappedColumn[],
  remarks: RowRemark[],
): string {
  if (!columns.some(({ listingHosts }) => listingHosts?.includes(hostOf(cell)))) return cell;
  const site = siteInside(cell) ?? (bearsName(cell, name) && !deepPage(cell) ? cell : '');
  if (site === '') remarks.push({ code: 'WEBSITE_OF_LISTING', field: 'website', text: cell.slice(0, 80) });
  return site;
}
