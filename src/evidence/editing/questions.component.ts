import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { type Indicator, marks, type Source } from '../core/figure.rules.ts';
import { entryWords } from '../core/forms.messages.ts';
import { evidenceWords } from '../core/messages.ts';

const optional = true;

export function indicatorQuestions(lang: Lang): Question[] {
  const w = inLang(entryWords, lang);
  return [
    { kind: 'text', name: 'nameFr', label: w.name },
    { kind: 'long', name: 'definitionFr', label: w.definition, hint: w.definitionHint },
    { kind: 'text', name: 'unitFr', label: w.unit, hint: w.unitHint, optional },
  ];
}

export function sourceQuestions(lang: Lang): Question[] {
  const w = inLang(entryWords, lang);
  return [
    { kind: 'text', name: 'sourceTitleFr', label: w.sourceTitle },
    { kind: 'text', name: 'sourcePublisher', label: w.sourcePublisher },
    { kind: 'text', name: 'sourceUrl', label: w.sourceUrl, hint: w.sourceUrlHint, optional },
    { kind: 'date', name: 'sourcePublished', label: w.sourcePublished, hint: w.dateHint, optional },
  ];
}

/** Choose an indicator among these, or describe a new one. */
export function whichIndicator(lang: Lang, known: readonly Indicator[]): Question[] {
  const w = inLang(entryWords, lang);
  const questions = indicatorQuestions(lang);
  if (known.length === 0) return [{ kind: 'group', name: 'newIndicator', label: w.indicator, questions }];
  const choices = known.map((one) => ({ value: one.id, label: one.name[lang] }));
  return [
    { kind: 'choice', name: 'indicator', label: w.knownIndicator, choices, optional },
    { kind: 'group', name: 'newIndicator', label: w.newIndicator, questions, folded: true },
  ];
}

/** The hidden field of a figure form that makes it ask about a percentage above 100. */
export const percentageCheck = { checksPercentage: 'yes' } as const;

export function figureQuestions(lang: Lang, sources: readonly Source[]): Question[] {
  const w = inLang(entryWords, lang);
  const e = inLang(evidenceWords, lang);
  const precisions = choicesOf({ about: w.about, more_than: w.more_than });
  const standings = choicesOf({ most_sources: e.mostSources, minority: e.minority });
  const details: Question[] = [
    { kind: 'choice', name: 'precision', label: w.precision, choices: precisions, optional },
    { kind: 'text', name: 'valueTextFr', label: w.valueText, optional },
    { kind: 'text', name: 'unknownReasonFr', label: w.unknownReason, optional },
    { kind: 'tick', name: 'dateUnknown', label: w.dateUnknown },
    { kind: 'tick', name: 'aboveHundred', label: w.aboveHundred },
    { kind: 'text', name: 'ownUnitFr', label: w.ownUnit, optional },
    { ...markChoice(lang, 'mark'), hint: w.markHint },
    { kind: 'choice', name: 'standing', label: w.standing, choices: standings, optional },
    { kind: 'long', name: 'noteFr', label: w.note, optional },
  ];
  return [
    { kind: 'number', name: 'value', label: w.value, hint: w.valueHint },
    { kind: 'date', name: 'asOf', label: w.asOf, hint: w.dateHint },
    { kind: 'text', name: 'perimeterFr', label: w.perimeter, hint: w.perimeterHint },
    ...(sources.length > 0 ? [sourceChoice(lang, sources)] : []),
    { kind: 'group', name: 'newSource', label: w.newSource, questions: sourceQuestions(lang) },
    { kind: 'group', name: 'more', label: w.more, questions: details, folded: true },
  ];
}

export function eventQuestions(lang: Lang, sources: readonly Source[]): Question[] {
  const w = inLang(entryWords, lang);
  const cited: Question = {
    kind: 'rows',
    name: 'cited',
    label: w.source,
    more: w.anotherSource,
    questions: [sourceChoice(lang, sources)],
  };
  const details: Question[] = [
    { kind: 'date', name: 'notBefore', label: w.notBefore, hint: w.dateHint, optional },
    { kind: 'text', name: 'notAfter', label: w.notAfter, optional },
    { kind: 'text', name: 'dateWordsFr', label: w.dateWords, optional },
    markChoice(lang, 'dateMark'),
    { ...markChoice(lang, 'mark'), hint: w.markHint },
  ];
  return [
    { kind: 'text', name: 'titleFr', label: w.title },
    { kind: 'date', name: 'at', label: w.at, hint: w.dateHint, optional },
    { kind: 'long', name: 'textFr', label: w.text, optional },
    ...(sources.length > 0 ? [cited] : []),
    { kind: 'group', name: 'newSource', label: w.newSource, questions: sourceQuestions(lang) },
    { kind: 'group', name: 'more', label: w.more, questions: details, folded: true },
  ];
}

/** The questions, followed by a folded group with an optional English field for each French one. */
export function withEnglish(lang: Lang, asked: readonly Question[]): Question[] {
  const w = inLang(entryWords, lang);
  const questions = asked
    .flatMap((one) => (one.kind === 'group' ? one.questions : [one]))
    .filter((one) => one.name.endsWith('Fr'))
    .map((one) => ({
      ...one,
      name: one.name.replace(/Fr$/, 'En'),
      label: `${w.inEnglish} ${one.label.toLowerCase()}`,
      hint: undefined,
      optional,
    }));
  return [
    ...asked,
    { kind: 'group', name: 'english', label: w.english, hint: w.englishHint, questions, folded: true },
  ];
}

function sourceChoice(lang: Lang, sources: readonly Source[]): Question {
  const choices = sources.map((one) => ({ value: one.id, label: `${one.publisher}, ${one.title[lang]}` }));
  return { kind: 'choice', name: 'source', label: entryWords.knownSource[lang], choices, optional };
}

function markChoice(lang: Lang, name: 'mark' | 'dateMark'): Question {
  const choices = marks.map((value) => ({ value, label: evidenceWords[value][lang] }));
  return { kind: 'choice', name, label: entryWords[name][lang], choices, optional };
}
