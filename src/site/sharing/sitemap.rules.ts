import { addressIn, languages } from '#kit/base/i18n.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { xml, xmlDocument } from '#kit/formats/xml.ts';

/** Each page has two addresses. The protocol allows 50,000 a file (sitemaps.org); fewer keep a file quick to write. */
export const pagesPerSitemap = 2500;

const xmlns = 'http://www.sitemaps.org/schemas/sitemap/0.9';

/** These pages, in both languages, each naming its translation. */
export function sitemap(origin: string, pages: readonly PageAddress[]): string {
  const urls = pages.flatMap(({ path, changedAt }) => {
    const alternates = [...languages, 'x-default' as const].map((hreflang) =>
      xml('xhtml:link', {
        rel: 'alternate',
        hreflang,
        href: origin + addressIn(hreflang === 'x-default' ? 'en' : hreflang, path),
      }),
    );
    const lastmod = changedAt ? [xml('lastmod', {}, civilDay(changedAt))] : [];
    return languages.map((lang) =>
      xml('url', {}, xml('loc', {}, origin + addressIn(lang, path)), lastmod, alternates),
    );
  });
  return xmlDocument(xml('urlset', { xmlns, 'xmlns:xhtml': 'http://www.w3.org/1999/xhtml' }, urls));
}

export function sitemapIndex(origin: string, parts: number): string {
  const files = Array.from({ length: parts }, (_, at) =>
    xml('sitemap', {}, xml('loc', {}, `${origin}/sitemap.xml?page=${at + 1}`)),
  );
  return xmlDocument(xml('sitemapindex', { xmlns }, files));
}

/** Personal links, sign-in, search results, shortlists, and pages that are costly to compute. */
const notCrawled = [
  '/connexion',
  '/entrer-comme',
  '/parcours',
  '/mon-espace',
  '/reglages',
  '/installation/',
  '/convocations/',
  '/lectures/',
  '/lettres/',
  '/pilotes/',
  '/recherche',
  // `*` spans slashes, so a rule must end where the search page's path does.
  '/territoires/*/recherche$',
  '/territoires/*/recherche?',
  '/en-direct',
  '/journal',
  '/financements/verification',
  '/territoire/suivre-une-recherche',
  '/territoire/rejoindre/',
  '/*?company=',
];

/** The longest rule wins, so each must be longer than `/*?*&` and shorter than those of `notCrawled`. */
const campaignLinks = ['utm_', 'mtm_', 'pk_', 'mc_', 'at_'].flatMap((tag) => [`/*?${tag}`, `/*&${tag}`]);

/** RFC 9309. Addresses with two parameters or more are left out, since filters combine without end. A campaign's link needs its preview. */
export function robots(origin: string): string {
  const rules = [
    ...languages.flatMap((lang) => notCrawled.map((path) => `Disallow: ${addressIn(lang, path)}\n`)),
    ...campaignLinks.map((path) => `Allow: ${path}\n`),
    'Disallow: /*?*&\n',
  ].join('');
  return `User-agent: *\n${rules}\nSitemap: ${origin}/sitemap.xml\n`;
}
