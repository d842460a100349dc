/** About how wide a text is in the site's typeface, in the unit of `size`. */
export function nameWidth(text: string, size: number): number {
  const widthOf = (sign: string): number => {
    if (/[ijlftrI .,'’()-]/.test(sign)) return 0.3;
    return /[mwMW]|[^\0-\u2fff]/u.test(sign) ? 0.85 : /\p{Lu}/u.test(sign) ? 0.61 : 0.52;
  };
  return size * [...text].reduce((sum, sign) => sum + widthOf(sign), 0);
}
