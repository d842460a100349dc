// Colours are `#rrggbb`.

/** WCAG 2.2, criterion 1.4.3, for text of normal size. */
export const contrastMin = 4.5;

/** `#rrggbb` in lower case, from three or six hexadecimal digits; null for anything else. */
export function parseColour(text: string): string | null {
  const digits = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/.exec(text.toLowerCase())?.[1];
  if (!digits) return null;
  return `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`;
}

/** The WCAG contrast ratio, from 1 to 21. */
export function contrast(one: string, other: string): number {
  const [a, b] = [luminance(one), luminance(other)];
  return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
}

/** The nearest shade, on the way to `towards`, that can be read on all these backgrounds. */
export function readableShade(
  colour: string,
  towards: string,
  backgrounds: readonly string[],
  least: number = contrastMin,
): string {
  for (let percent = 0; percent < 100; percent += 1) {
    const shade = mix(colour, towards, percent / 100);
    if (backgrounds.every((background) => contrast(shade, background) >= least)) return shade;
  }
  return towards;
}

function channels(colour: string): number[] {
  return [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = channels(colour)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

export function mix(from: string, to: string, share: number): string {
  const target = channels(to);
  const mixed = channels(from).map((value, at) => Math.round(value + ((target[at] ?? 0) - value) * share));
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}
