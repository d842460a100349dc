import { extname } from 'node:path';
import { HTMLElement, parse } from 'node-html-parser';
import { routes } from '#app/routes.ts';
import { splitScope } from '#kit/context/scope.ts';
import { formWords } from '#kit/forms/messages.ts';

/** A GET with one person's session, redirects not followed. */
export type FetchPage = (path: string) => Promise<Response>;

export interface Crawl {
  /** Every address that was requested. */
  readonly visited: string[];
  /** One line for each dead link, link to a refusal, and text of the example. */
  readonly problems: string[];
}

interface Options {
  readonly perShape?: number;
  readonly english?: boolean;
  readonly ownText?: RegExp;
  readonly skipped?: ReadonlySet<string>;
}

interface Link {
  readonly path: string;
  /** Where it was found, and under which text. */
  readonly origin: string;
}

const exampleText =
  /grenobl|\bis[eè]re\b|french[\s_-]?tech|minalogic|inovall[eé]e|gr[eé]sivaudan|voironnais|\bmeylan\b|\bcrolles\b|bpifrance|caisse des d[eé]p[oô]ts|investissements d.avenir|\b200\sM€|(?<![\w.-]|\b[xy]=")2014(?!\w|-\d{3}|\/|\.\d)|charge[rz] l.exemple|load the example|totem example load|exemple\.invalid/gi;

// The templates ship with every instance, and name the call that they follow.
const templateOrigin = /\((d’après l’appel French Tech de \d{4}|based on the \d{4} French Tech call)\)/g;

// Links are resolved against this origin, which is never requested.
const base = 'http://site.invalid';
const patterns = routes
  .filter((route) => route.method === 'GET')
  .map(({ path }) => ({
    path,
    matcher: new RegExp(`^${path.replaceAll('.', '\\.').replace(/:\w+(\{.*?\})?/g, '[^/]+')}$`),
  }));

/**
 * Follows the site's links from the home page and the workspace, in French and, by default, English. It requests at most `perShape`
 * addresses of one language, route and set of query parameters. `ownText` matches what users entered themselves and
 * would pass for the example's, such as a year in an imported file. `skipped` are addresses that need no second reading.
 */
export async function crawl(
  name: string,
  fetchPage: FetchPage,
  { perShape = 2, english = true, ownText, skipped }: Options = {},
): Promise<Crawl> {
  const queue: Link[] = [];
  const shapes = new Map<string, Set<string>>();
  const seen = new Set<string>();
  const enqueue = (href: string, from: string, origin: string): void => {
    // Menus repeat the same links on every page.
    if (seen.has(href)) return;
    if (href.startsWith('/')) seen.add(href);
    const url = URL.parse(href, base + from);
    if (url?.origin !== base || (!english && /^\/en(\/|$)/.test(url.pathname))) return;
    const [path, shape] = [url.pathname + url.search, shapeOf(url)];
    const known = shapes.get(shape) ?? new Set<string>();
    if (known.has(path) || known.size >= perShape) return;
    shapes.set(shape, known.add(path));
    if (!skipped?.has(path)) queue.push({ path, origin });
  };
  for (const path of ['/', '/mon-espace', '/en', '/en/mon-espace']) enqueue(path, '/', 'the start');
  const problems: string[] = [];
  for (const { path, origin } of queue) {
    const response = await fetchPage(path);
    const { text, elements } = await contentOf(response);
    const fault = linkFault(response.status, elements);
    if (fault) problems.push(`${name}: ${fault} at ${path}, from ${origin}`);
    if (response.status >= 400) continue;
    // The national editions ship with every instance, under their own names.
    const isEdition = /\/champions\/(\w+\/)?editions\b/.test(path);
    for (const excerpt of isEdition ? [] : exampleExcerpts(text, ownText))
      problems.push(`${name}: example text at ${path}: ${excerpt}`);
    enqueue(response.headers.get('location') ?? path, path, origin);
    for (const [href, label] of linksOf(elements)) enqueue(href, path, `« ${label} » on ${path}`);
  }
  return { visited: queue.map((one) => one.path), problems };
}

/** Combinations of filters are countless: two parameters or more make one shape. */
function shapeOf({ pathname, searchParams }: URL): string {
  const address = pathname.replace(/^\/en(?=\/|$)/, '') || '/';
  const { path, slug } = splitScope(address);
  const route = patterns.find(({ matcher }) => matcher.test(path))?.path ?? path;
  const keys = [...new Set(searchParams.keys())].sort();
  return [
    address === pathname ? 'fr' : 'en',
    slug,
    route,
    extname(path),
    keys.length > 1 ? 'several' : keys,
  ].join(' ');
}

async function contentOf(response: Response): Promise<{ text: string; elements: HTMLElement[] }> {
  const type = response.headers.get('content-type') ?? '';
  if (!/^text\/(html|plain|csv|calendar|turtle|markdown)|[/+](json|xml)/.test(type)) {
    await response.body?.cancel();
    return { text: '', elements: [] };
  }
  const body = await response.text();
  if (!type.startsWith('text/html'))
    return { text: `${response.headers.get('content-disposition') ?? ''} ${body}`, elements: [] };
  const root = parse(body);
  const elements = elementsIn(root);
  const attributes = ['placeholder', 'title', 'alt', 'aria-label', 'content', 'value', 'href'].flatMap(
    (attribute) => elements.flatMap((one) => one.getAttribute(attribute) ?? []),
  );
  return { text: [root.structuredText, ...attributes].join(' '), elements };
}

/** In the order of the page. Each `querySelectorAll` would walk the whole page again, and far more slowly. */
function elementsIn(parent: HTMLElement, found: HTMLElement[] = []): HTMLElement[] {
  for (const child of parent.childNodes) {
    if (!(child instanceof HTMLElement)) continue;
    found.push(child);
    elementsIn(child, found);
  }
  return found;
}

function linkFault(status: number, elements: readonly HTMLElement[]): string | null {
  if (status >= 400) return `${status === 403 ? 'refusal' : 'dead link'} (${status})`;
  // A form that cannot be used now answers 200, with a notice and a way back in its place.
  const backLabels: string[] = Object.values(formWords.back);
  const notice = elements
    .filter((one) => one.classList.contains('notice') && one.parentNode?.closest('main'))
    .find((one) => backLabels.includes(one.querySelector('a')?.text ?? ''));
  return notice ? `refusal (${notice.querySelector('p')?.text})` : null;
}

const addressAttributes: Readonly<Record<string, string>> = {
  a: 'href',
  link: 'href',
  img: 'src',
  iframe: 'src',
};

function linksOf(elements: readonly HTMLElement[]): [href: string, label: string][] {
  const isLink = (one: HTMLElement): boolean => {
    const attribute = addressAttributes[one.localName];
    return attribute !== undefined && one.hasAttribute(attribute);
  };
  return elements
    .filter(isLink)
    .map((one) => [one.getAttribute('href') ?? one.getAttribute('src') ?? '', one.text.trim().slice(0, 60)]);
}

/** The first occurrence of each word of the example, in its context. */
function exampleExcerpts(text: string, ownText?: RegExp): string[] {
  const spaced = text.replace(/\s+/g, ' ').replace(templateOrigin, '');
  const plain = ownText ? spaced.replace(new RegExp(ownText, 'gi'), '') : spaced;
  const excerpts = new Map<string, string>();
  for (const { 0: word, index } of plain.matchAll(exampleText))
    if (!excerpts.has(word)) excerpts.set(word, plain.slice(Math.max(0, index - 50), index + 60));
  return [...excerpts.values()];
}
