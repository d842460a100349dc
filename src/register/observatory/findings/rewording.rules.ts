// The team types an ordinary sentence. The finding's figures are recognised in it, and go on following the data.
import { type Lang, languages, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type Finding, inBoth, sentenceOf } from './model/finding.rules.ts';

export interface Rewording {
  /** With `{name}` for each value. Null where Totem's words stay. */
  readonly sentence: Said<string | null>;
  /** It has a figure that cannot follow the data, such as « un quart », so it holds only while no figure changes. */
  readonly isFixed: boolean;
  /** What the finding said when it was reworded. */
  readonly basis: string;
}

export interface UnknownNumber {
  readonly lang: Lang;
  readonly number: string;
}

const numberPattern = /(?<![\p{L}\d])\d+(?:[.,]\d+|\s\d{3}(?!\d))*(?![\p{L}\d]|[.,]\d)/gu;
const ordinalPattern = /(?<![\p{L}\d])\d+(?:i?[eè]me|[eè]re|er|re|e|nde?|st|rd|th|ᵉʳ?|ʳᵉ)(?!\p{L})/giu;
const quantityWords: Said<RegExp> = {
  fr: /\d|(?<!\p{L})(deux|trois|quatre|cinq|six|sept|huit|neuf|dix|onze|douze|treize|quatorze|quinze|seize|vingts?|trente|quarante|cinquante|soixante|cents?|mille|milli(er|on|ard)s?|(diz|douz|quinz|vingt|trent|quarant|cinquant|soixant|cent)aines?|demie?|moitié|tiers|quarts?|\p{L}+ièmes?|(doubl|tripl|quadrupl|décupl)\p{L}*|majorité|plupart)(?!\p{L})/iu,
  en: /\d|\b(one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(twen|thir|for|fif|six|seven|eigh|nine)ty|(dozen|hundred|thousand|million|billion|third|quarter|fifth|sixth|tenth)s?|half|twice|(doubl|tripl|quadrupl)\w*|\w+fold|majority|most)\b/i,
};

function basisOf({ claim, note, values, caption, picture }: Finding, isFixed: boolean): string {
  return JSON.stringify([claim, note.perimeter.fr, isFixed && [values, caption.fr, picture]]);
}

function numbersIn(text: string): string[] {
  return (text.match(numberPattern) ?? []).map((one) => one.replace(/\s/g, ''));
}

/** Any space may be typed as another, or left out. A value is never a part of a longer word or number. */
function patternOf(value: string): RegExp {
  const body = value.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s/g, '\\s?');
  return new RegExp(`(?<![\\p{L}\\d{]|\\d[.,])${body}(?![\\p{L}\\d}]|[.,]\\d|(?<=\\d)\\s(?:\\d{3}|%))`, 'gu');
}

function withLiveValues(typed: string, finding: Finding, lang: Lang): { text: string; isAmbiguous: boolean } {
  const values = Object.entries(finding.values)
    .map(([name, value]) => ({ name, text: value[lang] }))
    .filter(({ text }) => text !== '')
    .sort((a, b) => b.text.length - a.text.length);
  let [text, isAmbiguous] = [typed, false];
  for (const value of values) {
    const replaced = text.replace(patternOf(value.text), `{${value.name}}`);
    isAmbiguous ||= replaced !== text && values.some((one) => one !== value && one.text === value.text);
    text = replaced;
  }
  return { text, isAmbiguous };
}

function printedTexts(finding: Finding, lang: Lang): string {
  const { picture, caption, caveat, note, values } = finding;
  const drawn =
    picture.kind === 'dots'
      ? [picture.count, picture.total]
      : picture.items.flatMap((one) => [one.label[lang], one.text[lang], one.note?.[lang]]);
  const others = [...Object.values(values), caption, caveat, note.definition].map((one) => one?.[lang]);
  return [sentenceOf(finding, lang), ...others, ...drawn].join(' ; ');
}

/** A rank in figures, such as « 1re », that is none of the finding's. */
function unknownRank(text: string, finding: Finding, lang: Lang): string | undefined {
  const ranks = (printedTexts(finding, lang).match(ordinalPattern) ?? []).map((one) =>
    Number.parseInt(one, 10),
  );
  return text.match(ordinalPattern)?.find((one) => !ranks.includes(Number.parseInt(one, 10)));
}

const spaced = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Null if both sentences are Totem's. A number that the finding does not give is refused. */
export function rewordingOf(finding: Finding, typed: Said): Result<Rewording | null, UnknownNumber> {
  const sentence: Record<Lang, string | null> = { fr: null, en: null };
  const unknown: UnknownNumber[] = [];
  let isFixed = false;
  for (const lang of languages) {
    if (['', spaced(sentenceOf(finding, lang))].includes(spaced(typed[lang]))) continue;
    const { text, isAmbiguous } = withLiveValues(typed[lang].replace(/\s*\n\s*/g, ' ').trim(), finding, lang);
    const [constants, printed] = [numbersIn(finding.sentence[lang]), numbersIn(printedTexts(finding, lang))];
    const number =
      text.match(numberPattern)?.find((one) => !printed.includes(one.replace(/\s/g, ''))) ??
      unknownRank(text, finding, lang);
    if (number) unknown.push({ lang, number });
    const rest = text
      .replace(/\{\w+\}/g, '')
      .replace(numberPattern, (one) => (constants.includes(one.replace(/\s/g, '')) ? '' : one));
    isFixed ||= isAmbiguous || quantityWords[lang].test(rest);
    sentence[lang] = text;
  }
  if (unknown.length > 0) return refuse(...unknown);
  return ok((sentence.fr ?? sentence.en) ? { sentence, isFixed, basis: basisOf(finding, isFixed) } : null);
}

export function reworded(finding: Finding, rewording: Rewording | null): Finding {
  return { ...finding, sentence: inBoth((lang) => rewording?.sentence[lang] ?? finding.sentence[lang]) };
}

export function stillHolds(finding: Finding, { sentence, basis, isFixed }: Rewording): boolean {
  const names = [...`${sentence.fr} ${sentence.en}`.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
  return basis === basisOf(finding, isFixed) && names.every((name) => Object.hasOwn(finding.values, name));
}
