// The title that the team writes above Totem's statement. It gets a figure only by naming it, as in `{share}`.
import { type Lang, languages, type Said } from '#kit/base/i18n.ts';
import { type Finding, inBoth, sentenceOf } from './model/finding.rules.ts';

/** Stored in the sealed column `rewording`. */
export interface Title {
  /** Null in a language that has no title. */
  readonly sentence: Said<string | null>;
  /** It may spell out a quantity, such as « un quart », so it holds only while no figure changes. */
  readonly isFixed: boolean;
  /** What the finding said when the title was saved. */
  readonly basis: string;
  /** Absent from release 0.11, which put a name in place of any typed number that equalled a figure. */
  readonly isInserted?: true;
}

export interface TitleFault {
  readonly field: Lang;
  readonly code: 'TYPED_NUMBER' | 'UNKNOWN_FIGURE';
  readonly text: string;
}

const insertedName = /\{(\w+)\}/g;
/** Digits that follow a letter are part of a name, such as Next40. */
const typedNumber = /(?<![\p{L}\p{N}])\p{N}\S*/u;
const quantityWords: Said<RegExp> = {
  fr: /\d|(?<!\p{L})(deux|trois|quatre|cinq|six|sept|huit|neuf|dix|onze|douze|treize|quatorze|quinze|seize|vingts?|trente|quarante|cinquante|soixante|cents?|mille|milli(er|on|ard)s?|(diz|douz|quinz|vingt|trent|quarant|cinquant|soixant|cent)aines?|demie?|moitié|tiers|quarts?|\p{L}+ièmes?|(doubl|tripl|quadrupl|décupl)\p{L}*|majorité|plupart)(?!\p{L})/iu,
  en: /\d|\b(one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(twen|thir|for|fif|six|seven|eigh|nine)ty|(dozen|hundred|thousand|million|billion|third|quarter|fifth|sixth|tenth)s?|half|twice|(doubl|tripl|quadrupl)\w*|\w+fold|majority|most)\b/i,
};

function basisOf({ claim, note, values, caption, picture }: Finding, isFixed: boolean): string {
  return JSON.stringify([claim, note.perimeter.fr, isFixed && [values, caption.fr, picture]]);
}

export function titleFaults({ values }: Finding, sentence: Title['sentence']): TitleFault[] {
  return languages.flatMap((field): TitleFault[] => {
    const typed = (sentence[field] ?? '').replace(insertedName, (whole, name: string) =>
      Object.hasOwn(values, name) ? ' ' : whole,
    );
    const unknown = typed.match(/\{[^{}]*\}|[{}]/)?.[0];
    if (unknown) return [{ field, code: 'UNKNOWN_FIGURE', text: unknown }];
    const number = typed.match(typedNumber)?.[0];
    return number ? [{ field, code: 'TYPED_NUMBER', text: number }] : [];
  });
}

/** Null if nothing is typed. */
export function titleOf(finding: Finding, typed: Said): Title | null {
  const { fr, en } = inBoth((lang) => typed[lang].replace(/\s*\n\s*/g, ' ').trim());
  if (!fr && !en) return null;
  const isFixed = languages.some((lang) => quantityWords[lang].test(typed[lang].replace(insertedName, ' ')));
  const sentence = { fr: fr || null, en: en || null };
  return { sentence, isFixed, basis: basisOf(finding, isFixed), isInserted: true };
}

export function withTitle(finding: Finding, title: Title | null): Finding {
  if (!title) return finding;
  return {
    ...finding,
    sentence: inBoth((lang) => title.sentence[lang] ?? finding.sentence[lang]),
    statement: inBoth((lang) => (title.sentence[lang] ? sentenceOf(finding, lang) : '')),
  };
}

/** `lastRead` is how it read when it was saved. */
export function titleHolds(finding: Finding, title: Title, lastRead: Said): boolean {
  const readsAsTyped = languages.every(
    (lang) => !title.sentence[lang] || sentenceOf(withTitle(finding, title), lang) === lastRead[lang],
  );
  return (
    (title.isInserted ?? readsAsTyped) &&
    title.basis === basisOf(finding, title.isFixed) &&
    titleFaults(finding, title.sentence).length === 0
  );
}
