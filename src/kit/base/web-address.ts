/**
 * The address of a site as a cell gives it; null when it is none, or two. Without a scheme it is in HTTPS, as in a
 * browser, so the pages link it.
 */
export function readWebsite(cell: string): string | null {
  const text = cell.trim().replace(/(?<![)>.,;])[)>.,;]+$/, '');
  if (text.includes('@') || (text.match(/https?:/gi)?.length ?? 0) > 1) return null;
  const url = webAddress(text);
  if (url === null) return null;
  const query = withoutTracking(url.search);
  const path = url.pathname === '/' && query === '' ? '' : url.pathname + query;
  return `${url.protocol}//${url.host}${path}`;
}

const trackingParameter =
  /^(?:(?:utm|mtm|pk|gad|hsa|mc)_\w+|\w*clid|[gw]braid|gclsrc|srsltid|_g[al]|_+hs\w+|igsh(?:id)?|mkt_tok|xtor|icid|trk|ref_src|referrer)(?:=|$)/i;

/** A query, with its question mark, less the parameters that only say where a visitor came from. The others stay as written. */
export function withoutTracking(query: string): string {
  if (query === '') return '';
  const kept = query
    .slice(1)
    .split(/&|\?(?=utm_)/)
    .filter((parameter) => parameter !== '' && !trackingParameter.test(parameter));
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
