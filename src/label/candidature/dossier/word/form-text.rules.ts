// What the lines of an application form look like: their numbers, their placeholders and their instructions.
import type { UploadedBlock } from '#kit/word/read-child.ts';

const number =
  /^[\s•・●▪►➢>-]*(?:(?:question|crit[eè]re|criterion|partie|part|section|q)\s?)?(?:n\s?°\s?)?(?:[(（]?[A-Z]?\p{Nd}{1,2}(?:\.\p{Nd}{1,2}){0,4}(?:\s?[.)）．°/:–-]+\s*|\s+)|\(?(?:[IVX]{1,5}|[A-Z])(?:\.\d{1,2})*\s?[.)/–-]\s+)|^[\s•・●▪►➢>-]+/iu;

/** The number or the bullet that starts this text, with its spaces. */
export function leadingNumber(text: string): string {
  return number.exec(text.slice(0, 40))?.[0] ?? '';
}

/** Dots or a line to write on. */
export const dots = /(?:[._] ?){4,}|(?:… ?){2,}\.*/g;

const prompt =
  /(?:clique[zr](?: ou appuye[zr])? ici pour|click(?: or tap)? here to|click or tap to|clique[zr] ou appuye[zr] pour)[^.\n]{0,60}\.?|choisissez un élément\.?|choose an item\.?/gi;
const filler =
  /^[\s[<(«]*(?:[àa] (?:compl[ée]ter|remplir|renseigner)|votre (?:r[ée]ponse|texte)(?: ici)?|your (?:answer|text)(?: here)?|r[ée]ponse\s?:|answer:|jj\/mm\/a+|dd\/mm\/y+|x{3,}|[…._/]+\s?€?)?[\s\]>)».:]*$/i;

/** Without dots to write on, and without Word's own prompts. */
export function withoutPlaceholders(text: string): string {
  return text.replace(dots, ' ').replace(prompt, ' ').trim();
}

export function isPlaceholder(text: string): boolean {
  return text.length < 2_000 && filler.test(withoutPlaceholders(text).replace(/\s+/g, ' '));
}

/** Such as « (10 lignes maximum) ». */
export const lengthLimit =
  /[([][^()[\]]{0,40}\d ?(?:lignes?|mots|caract[èe]res|signes|pages?|lines?|words|characters)\b[^()[\]]{0,40}[)\]]/i;

/** How a remark to the applicant starts. */
export const guidance =
  /^(?:attention|n\.?b\b|notes?\b(?! [dc])|à noter|remarque ?:|consignes?|instructions?|guidance|exemple|example|e\.g)/i;

export const hasBoxes = (text: string): boolean => /[☐☒☑□]/.test(text);

export const wordCount = (text: string): number => text.slice(0, 400).match(/[\p{L}\p{N}]+/gu)?.length ?? 0;

/** Without the notes that it calls, and without the parentheses and signs at its end. */
export function withoutAsides(text: string): string {
  let bare = text.replace(/ ?\(note [^)]{1,5}\)/g, '').trim();
  for (let before = ''; before !== bare;) {
    before = bare;
    bare = bare.replace(/(?:[(（][^()（）]*[)）]\.?|\[[^[\]]*\]|[*:：])$/, '').trim();
  }
  return bare;
}

/** Whether its first words, after any number, are bold or in italics. */
export function lookOf({ source }: UploadedBlock): { readonly isBold: boolean; readonly isItalic: boolean } {
  const start = source.slice(0, 80).replace(/\u034f|\\/g, '');
  const signs = /^[*_]*/.exec(start.slice(leadingNumber(start).length))?.[0] ?? '';
  return { isBold: signs.length >= 2, isItalic: signs.length % 2 === 1 };
}

/** The offsets at which the lines of a text start. */
export function lineStarts(text: string): number[] {
  return [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
}
