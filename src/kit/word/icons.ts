// Word's stock icons, and the other pictures that are no larger than a few letters.
import type { WordPicture } from './model.ts';

const iconMmMax = 10;

/** Word describes a stock icon by its name, then by one of two styles. */
const solid = / (with solid fill|avec un remplissage uni|mit einfarbiger Füllung|con relleno sólido)$/i;
const outline = / (outline|contour|Silhouette|contorno)$/;

const signs: readonly (readonly [RegExp, string])[] = [
  [/^badge (\d+)$/i, '($1)'],
  // Word's second badge has no number in its name.
  [/^badge$/i, '(2)'],
  [/^(checkmark|tick|coche)$/i, '✓'],
  [/^(close|fermer)$/i, '✗'],
  [/^(arrow right|flèche vers la droite)$/i, '→'],
];

/** Undefined for another description. A person's may end with « outline » too, so that style counts only on an SVG. */
export function stockIconName(description: string, isSvg: boolean): string | undefined {
  const style = (isSvg ? [solid, outline] : [solid]).find((one) => one.test(description));
  return style && description.replace(style, '');
}

export function signOfIcon(name: string): string | undefined {
  const found = signs.find(([pattern]) => pattern.test(name));
  return found && name.replace(...found);
}

/** An icon, a rule, or a formula in a line of text. */
export function isNarrow(sidesMm: readonly number[]): boolean {
  return sidesMm.some((side) => side > 0 && side <= iconMmMax);
}

/** A picture that Totem exported is never one, whatever its size. */
export function isIcon({ widthMm, heightMm, name }: WordPicture): boolean {
  return [widthMm, heightMm].every((side) => side > 0 && side <= iconMmMax) && !name.startsWith('Totem ');
}
