/** A link that writes to an address or calls a number. Null for a text that is not just one, such as a number and its extension. */
export function contactHref(kind: 'email' | 'phone', text: string): string | null {
  if (kind === 'email')
    return /^[^\s@]+@[^\s@]+$/.test(text)
      ? `mailto:${text.toWellFormed().split('@').map(encodeURIComponent).join('@')}`
      : null;
  const number = text.replace(/\(0\)|[\s.()-]/g, '');
  return /^\+?\d{4,15}$/.test(number) ? `tel:${number}` : null;
}
