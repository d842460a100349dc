function widthOf(sign: string): number {
  if (/[ijlftrI .,'’()-]/.test(sign)) return 0.3;
  return /[mwMW]|[^\0-\u2fff]/u.test(sign) ? 0.85 : /\p{Lu}/u.test(sign) ? 0.61 : 0.52;
}

const latinWidths = Array.from({ length: 256 }, (_, code) => widthOf(String.fromCharCode(code)));

/** About how wide a text is in the site's typeface, in the unit of `size`. */
export function nameWidth(text: string, size: number): number {
  let sum = 0;
  for (const sign of text) sum += latinWidths[sign.charCodeAt(0)] ?? widthOf(sign);
  return size * sum;
}
