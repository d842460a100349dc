import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { type Member, memberName } from '../model/member-list.rules.ts';
import type { Correction, CorrectionLine, CorrectionValue } from '../model/sitting.rules.ts';
import { mentionWords } from './correction-phrases.rules.ts';

/** « Rectificatif n° 1 du 3 décembre 2026 (décompte des voix) ». */
export function correctionTitle({ number, at, kind }: Correction, lang: Lang): string {
  const w = inLang(mentionWords, lang);
  return `${w.numbered(number, formatDay(at, lang))} (${w[kind]})`;
}

/** What a line is about, its value before and its value after. A seat that is not among `members` is given by its number. */
export function lineCells(line: CorrectionLine, lang: Lang, members: readonly Member[] = []): string[] {
  const text = (value: CorrectionValue): string => {
    if (typeof value === 'string') return value || mentionWords.nothing[lang];
    if (!('seat' in value)) return value[lang];
    return memberName(members.find((one) => one.seat === value.seat) ?? { ...value, name: null }, lang);
  };
  const label =
    line.seat === undefined ? text(line.label) : `${text(line.label)} – ${text({ seat: line.seat })}`;
  return [label, text(line.before), text(line.after)];
}

/** The mention that minutes bear, or, with a rank, the extract of that item. */
export function correctionBlocks(
  corrections: readonly Correction[],
  lang: Lang,
  members: readonly Member[] = [],
  rank: number | null = null,
): PdfBlock[] {
  if (corrections.length === 0) return [];
  const w = inLang(mentionWords, lang);
  const row = (line: CorrectionLine): string[] => {
    const [label = '', ...values] = lineCells(line, lang, members);
    const about = rank === null && line.rank !== null ? `${w.item(line.rank)} – ${label}` : label;
    return [about, ...(line.isLong ? [w.formerText, w.correctedText] : values)];
  };
  return [
    { kind: 'heading', level: 1, text: w.corrections },
    ...corrections.flatMap((one): PdfBlock[] => [
      {
        kind: 'table',
        caption: correctionTitle(one, lang),
        head: [w.entry, w.before, w.after],
        rows: one.lines.filter((line) => rank === null || (line.rank ?? rank) === rank).map(row),
      },
      { kind: 'paragraph', text: w.because(one.reason) },
    ]),
  ];
}
