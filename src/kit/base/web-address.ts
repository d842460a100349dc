/**
 * The address of a site as a cell gives it; null when it is none, or two. Without a scheme it is in HTTPS, as in a
 * browser, so the pages link it.
 */
export function readWebsite(cell: string): string | null {
  const text = cell.trim().replace(/(?<![)>.,;])[)>.,;]+$/, '');
  if (text.includes('@') || (text.match(/https?:/gi)?.length ?? 0) > 1) return null;
  const url = webAddress(text);
  if (url === null) return null;
  const query = withoutTracking(url.search, url.pathname);
  const path = url.pathname === '/' && query === '' ? '' : url.pathname + query;
  return `${url.protocol}//${url.host}${path}`;
}

const trackingParameter =
  /^(?:(?:utm|mtm|pk|gad|hsa|mc)_\w+|\w*clid|[gw]braid|gclsrc|srsltid|_g[al]|_+hs\w+|igsh(?:id)?|mkt_tok|xtor|icid|trk|ref_src|referrer)(?:=|$)/i;

const originParameter =
  /^(?:ref(?:err?(?:er|al))?|source|src|via|from|origine?|provenance|campaign|campagne|medium|aff(?:iliate)?|tracking|utm|at_\w+)(?:[_-]?(?:id|url|source))?(?:=|$)/i;

/** On an inner page, a reference such as `ref=A123` may say which page it is. */
function isTracking(parameter: string, path: string): boolean {
  const isReference = path.length > 1 && /^ref(?:[_-]?id)?=[a-z]{0,3}[_-]?\d/i.test(parameter);
  return trackingParameter.test(parameter) || (originParameter.test(parameter) && !isReference);
}

/** A query, with its question mark, less the parameters that only say where a visitor came from. The others stay as written. */
export function withoutTracking(query: string, path: string): string {
  if (query === '') return '';
  const kept = query
    .slice(1)
    .split(/&|\?(?=utm_)/)
    .filter((parameter) => parameter !== '' && !isTracking(parameter, path));
  return kept.length > 0 ? `?${kept.join('&')}` : '';
}

/**
 * The address of any page, with its whole path, query and fragment. Null for an e-mail address, credentials, a scheme other than
 * HTTP(S), or a list of addresses.
 */
export function readLink(cell: string): string | null {
  const text = cell.trim();
  const hasPath = /[/?#]/.test(text.replace(/^https?:\/\//i, ''));
  if (!hasPath) return readWebsite(text);
  const url = /[,;|]https?:/i.test(text) ? null : webAddress(text);
  if (url === null || url.password !== '' || !/^[\w.-]+$/.test(url.hostname)) return null;
  return url.href === `${url.origin}/` ? url.origin : url.href;
}

function webAddress(text: string): URL | null {
  const whole = /^[a-z][a-z0-9+.-]*:(?!\d)/i.test(text) ? text : `https://${text}`;
  if (/[\s<>"]/.test(text) || !/^https?:\/\//i.test(whole) || !URL.canParse(whole)) return null;
  const url = new URL(whole);
  const isDomain = /^[^.]+(?:\.[^.]+)+$/.test(url.hostname) && !/^[\d.]+$/.test(url.hostname);
  return isDomain && url.username === '' ? url : null;
}
