/**
 * How a website may be shown. The addresses in clear HTTP come from old public lists, as those wrote them: a name may have been
 * sold since, so it is printed and never linked. Anything but a web address is not shown as one.
 */
export type WebsiteStanding = 'linked' | 'unchecked';

export function websiteStanding(website: string): WebsiteStanding {
  return URL.canParse(website) && new URL(website).protocol === 'https:' ? 'linked' : 'unchecked';
}

/**
 * The address of a site as a cell gives it; null when it is none, or two. Without a scheme it is in HTTPS, as in a
 * browser, so the pages link it.
 */
export function readWebsite(cell: string): string | null {
  const text = cell.trim().replace(/[)>.,;]+$/, '');
  if (text.includes('@') || /[\s<>"]/.test(text) || (text.match(/https?:/gi)?.length ?? 0) > 1) return null;
  const whole = /^[a-z][a-z0-9+.-]*:(?!\d)/i.test(text) ? text : `https://${text}`;
  if (!/^https?:\/\//i.test(whole) || !URL.canParse(whole)) return null;
  const url = new URL(whole);
  if (!/^[^.]+(?:\.[^.]+)+$/.test(url.hostname) || /^[\d.]+$/.test(url.hostname) || url.username !== '')
    return null;
  const path = url.pathname === '/' && url.search === '' ? '' : url.pathname + url.search;
  return `${url.protocol}//${url.host}${path}`;
}
