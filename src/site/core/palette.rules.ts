import { mix, readableShade } from '#kit/base/colour.ts';

type Shade = `--brand-${'ink' | 'wash' | 'mark'}-${'light' | 'dark'}` | '--deep' | '--deep-light';

/** The contrast of a bar or a dot with its background (WCAG 2.2, criterion 1.4.11). */
const shapeContrast = 3;

/** The CSS variables of a site's colour. No colour can be read on both white and near black, so each theme gets a shade. */
export function paletteOf(colour: string): Record<Shade, string> {
  const lightWash = mix(colour, '#ffffff', 0.91);
  const darkWash = mix(colour, '#14222a', 0.82);
  // The fixed backgrounds are `--stratum-1` of tokens.css, the least favourable surface under text in each theme.
  const [light, dark] = ['#dae5e7', '#1d3038'];
  const lightInk = readableShade(colour, '#000000', [lightWash, light]);
  const darkInk = readableShade(colour, '#ffffff', [darkWash, dark]);
  // The darkest text of a banner is its salmon line.
  const banner = readableShade(colour, '#000000', ['#ffb79a']);
  return {
    '--brand-ink-light': lightInk,
    '--brand-wash-light': lightWash,
    '--brand-mark-light': readableShade(mix(lightInk, '#ffffff', 0.6), lightInk, [light], shapeContrast),
    '--brand-ink-dark': darkInk,
    '--brand-wash-dark': darkWash,
    '--brand-mark-dark': readableShade(mix(darkInk, dark, 0.6), darkInk, [dark], shapeContrast),
    '--deep': mix(banner, '#000000', 0.45),
    '--deep-light': banner,
  };
}
