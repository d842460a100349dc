/** A link that writes to an address or calls a number. Null for a text such as « par le standard ». */
export function contactHref(kind: 'email' | 'phone', text: string): string | null {
  if (kind === 'email') return `mailto:${encodeURIComponent(text).replace('%40', '@')}`;
  const dialled = (/^\+?[\d\s.()-]+$/.exec(text.trim())?.[0] ?? '').replace('(0)', '').replace(/[^\d+]/g, '');
  return dialled.length >= 4 ? `tel:${dialled}` : null;
}
