const namespaces = { xmlns: 'http://www.w3.org/2000/svg', 'xmlns:xlink': 'http://www.w3.org/1999/xlink' };
const variable = /var\(\s*(--[\w-]+)\s*(?:,((?:[^()]|\([^()]*\))*))?\)/g;
const unknownColour = /[:="'\s](var|oklch|oklab|lab|lch|color|color-mix|light-dark)\(|\(\s*from\s/i;

/**
 * Makes an SVG copied from a web page stand alone: adds its namespaces and fills in its CSS variables. Null when it still has a
 * colour that the renderer does not know, and would draw in black.
 */
export function repairSvg(bytes: Buffer): Buffer | null {
  // Latin-1 keeps every byte, whatever the file's encoding.
  let text = bytes.toString('latin1').replace(/<svg(?=[\s>])[^>]*/, (tag) => {
    const missing = Object.entries(namespaces).filter(([name]) => !new RegExp(`\\s${name}\\s*=`).test(tag));
    return `<svg${missing.map(([name, uri]) => ` ${name}="${uri}"`).join('')}${tag.slice(4)}`;
  });
  for (let depth = 0; depth < 4; depth++) {
    const defined = new Map<string, Set<string>>();
    for (const [, name = '', value = ''] of text.matchAll(/(--[\w-]{1,80})\s*:([^;}"'<]{1,100})/g))
      defined.set(name, (defined.get(name) ?? new Set<string>()).add(value.trim()));
    text = text.replace(variable, (whole, name: string, fallback?: string) => {
      const values = defined.get(name) ?? new Set<string>();
      // With several values, the right one depends on the element.
      return values.size > 1 ? whole : ([...values][0] ?? fallback?.trim() ?? whole);
    });
    if (text.length > bytes.length + 5_000_000) return null;
  }
  return unknownColour.test(text) ? null : Buffer.from(text, 'latin1');
}
