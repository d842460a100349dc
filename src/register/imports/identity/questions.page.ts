// The preview's questions about who a row is. None needs an answer.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { rowsInSight } from '#kit/imports/folded-rows.tsx';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { identityWords, matchReasonNames } from './messages.ts';
import type { PairSide, RowPair, RowPairs } from './pairs.queries.ts';
import { isNearSpelling } from './remarks.rules.ts';

const textLengthMax = 90;

function shortened(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > textLengthMax ? `${line.slice(0, textLengthMax).toWellFormed()}…` : line;
}

function describe(where: string, { website, town, summary }: PairSide): string[] {
  const details = [website?.replace(/^https?:\/\/(?:www\.)?/, ''), town, summary].flatMap((one) => one || []);
  return details.length > 0 ? [`${where} ${details.map(shortened).join(' · ')}`] : [];
}

function describeEffects({ effects, reason, row, other }: RowPair, lang: Lang): string[] {
  if (!effects) return [];
  const w = inLang(identityWords, lang);
  const isRenamed = effects.replacesName && !isNearSpelling(reason);
  const name = isRenamed ? w.nameBecomes(shortened(row.name)) : w.nameStays(shortened(other.name));
  const cleared = [
    ...effects.clearedFields.map((field) => actorFieldNames[field][lang]),
    ...effects.clearedFigures,
  ];
  return [
    w.ifTicked([
      ...(row.name === other.name ? [] : [name]),
      ...(effects.replacesWebsite ? [w.websiteReplaced] : []),
      ...cleared.map(w.cleared),
    ]),
  ];
}

function renameQuestions({ pairs }: RowPairs, lang: Lang): Question[] {
  const w = inLang(identityWords, lang);
  const choices = pairs
    .filter(({ reason, effects }) => isNearSpelling(reason) && effects?.replacesName !== false)
    .map(({ line, row, other }) => ({
      value: String(line),
      label: w.rename(shortened(other.name), shortened(row.name)),
    }));
  return choices.length > 0
    ? [{ kind: 'ticks', name: 'rename', label: w.renameLabel, hint: w.renameHint, choices }]
    : [];
}

function choiceOf(pair: RowPair, lang: Lang): Choice {
  const { line, reason, row, other, otherLine } = pair;
  const w = inLang(identityWords, lang);
  const names = w.pair(line, shortened(row.name), shortened(other.name));
  const where = otherLine === null ? w.inDirectory : w.atLine(otherLine);
  return {
    value: String(line),
    label: reason ? `${names} (${matchReasonNames[reason][lang]})` : names,
    hint: [...describe(w.inFile, row), ...describe(where, other), ...describeEffects(pair, lang)].join('\n'),
  };
}

function boxes(name: 'same' | 'apart', { pairs, total }: RowPairs, lang: Lang): Question {
  const w = inLang(identityWords, lang);
  const more = total > pairs.length ? ` ${w.firstOnly(pairs.length, total)}` : '';
  const choices = pairs.map((pair) => choiceOf(pair, lang));
  return { kind: 'ticks', name, label: w[`${name}Label`], hint: w[`${name}Hint`] + more, choices };
}

/** `same`: lines. With many, also `sameAll`: reasons, each for all its listed lines. */
export function doubtQuestions(doubtful: RowPairs, lang: Lang): Question[] {
  if (doubtful.pairs.length === 0) return [];
  const w = inLang(identityWords, lang);
  const choices = [...Map.groupBy(doubtful.pairs, ({ reason }) => reason)].flatMap(([reason, { length }]) =>
    reason ? { value: reason, label: w.group(matchReasonNames[reason][lang], length) } : [],
  );
  const folded = doubtful.total > rowsInSight;
  const groups: Question[] =
    folded && choices.length > 0
      ? [{ kind: 'ticks', name: 'sameAll', label: w.sameAll, hint: w.sameAllHint, choices }]
      : [];
  const questions = [...groups, boxes('same', doubtful, lang), ...renameQuestions(doubtful, lang)];
  return [
    { kind: 'group', name: 'all-same', label: `${w.sameTitle} (${doubtful.total})`, folded, questions },
  ];
}

/** `apart`: the lines whose match is refused. */
export function matchQuestions(matched: RowPairs, lang: Lang): Question[] {
  if (matched.pairs.length === 0) return [];
  const label = `${identityWords.apartTitle[lang]} (${matched.total})`;
  return [
    { kind: 'group', name: 'all-apart', label, folded: true, questions: [boxes('apart', matched, lang)] },
  ];
}

export function linesWithReasons({ pairs }: RowPairs, reasons: readonly string[]): number[] {
  return pairs.flatMap(({ line, reason }) => (reason && reasons.includes(reason) ? line : []));
}
