// What the fonts of signs draw for a character: an `m` in Symbol is a µ, and an `à` in Wingdings an arrow.
import { cleanCharacters } from '../formats/clean-characters.ts';
import type { Xml } from './xml.ts';

/** Each text gives the signs from its code on. A space is a sign that is not known. */
function signsFrom(ranges: Readonly<Record<number, string>>): ReadonlyMap<number, string> {
  return new Map(
    Object.entries(ranges).flatMap(([first, signs]) =>
      [...signs].flatMap((sign, rank): [number, string][] =>
        sign === ' ' ? [] : [[Number(first) + rank, sign]],
      ),
    ),
  );
}

const fonts: Readonly<Record<string, ReadonlyMap<number, string>>> = {
  symbol: signsFrom({
    33: '!∀#∃%&∋()*+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}~',
    160: '€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…',
    196: '⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√·¬∧∨↔←↑→↓◊⟨®©™∑',
    241: '⟩∫',
  }),
  wingdings: signsFrom({
    40: '☎☎✉✉✉✉✉✉',
    70: '☞',
    74: '☺ ☹',
    108: '●○■□□□□◆◆◆◆◆☒',
    128: '⓪①②③④⑤⑥⑦⑧⑨⑩⓪①②③④⑤⑥⑦⑧⑨⑩',
    158: '·•▪○○○◉◎○▪□  ★',
    196: '→',
    215: '◄►▲▼←→↑↓←→↑↓↖↗↙↘←→↑↓↖↗↙↘←→↑↓↔↕↖↗↙↘',
    251: '×✓☒☑',
  }),
  'wingdings 2': signsFrom({ 79: '×✓☒☑☒☒', 151: '●●○', 162: '■□' }),
  'wingdings 3': signsFrom({ 33: '←→↑↓', 112: '▲▼△▽◄►', 124: '◄►', 129: '▲▼◄►' }),
  webdings: signsFrom({ 51: '◄►▲▼', 97: '✓ □', 103: '■', 110: '●', 114: '×' }),
  'mt extra': new Map(),
  marlett: new Map(),
  zapfdingbats: new Map(),
  'monotype sorts': new Map(),
};

export function fontOf(names: Xml | undefined): string {
  return names?.attributes['ascii'] ?? names?.attributes['hAnsi'] ?? '';
}

/** `[?]` stands for a sign that is not known. */
export function drawnText(text: string, font: string): { text: string; isKnown: boolean } {
  const name = font.toLowerCase();
  const signs = Object.hasOwn(fonts, name) ? fonts[name] : undefined;
  const inFont = (sign: string): string => {
    const code = sign.charCodeAt(0) % 256;
    return code === 32 ? ' ' : (signs?.get(code) ?? '\ue000');
  };
  const drawn = cleanCharacters(signs ? text.replace(/[!-~¡-ÿ\uf020-\uf0ff]/g, inFont) : text)
    // Word's own Unicode for the arrows of Wingdings, which few fonts have.
    .replace(/[\u{1f860}-\u{1f87f}]/gu, (arrow) => '←↑→↓↖↗↘↙'.charAt((arrow.codePointAt(0) ?? 0) % 8));
  const known = drawn.replace(/\p{Co}/gu, '[?]');
  return { text: known, isKnown: known === drawn };
}

/** The sign of a `w:sym` or of a SYMBOL field. */
export function signOf(code: number): string {
  return code >= 32 && code <= 0x10ffff ? String.fromCodePoint(code) : '\ue000';
}
