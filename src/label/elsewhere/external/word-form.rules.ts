// The questions that a blank Word form proposes to an outside call, and what the call keeps of that form.
import type { Lang } from '#kit/base/i18n.ts';
import type { BlankLabel } from '../../candidature/dossier/word/blank-form.rules.ts';
import type { FormItem } from '../../candidature/dossier/word/form-questions.rules.ts';
import { questionFinder, questionsOf } from '../../candidature/dossier/word/headings.rules.ts';
import type { CallContent, CallQuestion } from '../../model/call-content.rules.ts';
import { emptyCall } from '../../model/no-call.rules.ts';
import { formerLines, outlineOf, prefixes } from './outline.rules.ts';

/** The call's lines, then those of the form that it lacks. */
export function proposedOutline(
  items: readonly FormItem[],
  lang: Lang,
  call: CallContent = emptyCall,
): string {
  const findQuestion = questionFinder(call);
  const keys = new Set(questionsOf(call).map(({ key }) => key));
  const isAsked = ({ text, name }: FormItem): boolean =>
    findQuestion(name) !== null ||
    (call.wordForm ?? []).some((label) => label.text === text && keys.has(label.question ?? ''));
  const lines: string[] = [];
  let section: string | null | undefined = keys.size > 0 ? null : undefined;
  for (const item of items.filter((one) => one.kind === 'question' && !isAsked(one))) {
    if (item.section !== section) lines.push('', `# ${item.section ?? 'Questions'}`);
    section = item.section;
    lines.push(item.name);
  }
  const pieces = items
    .filter(({ kind, name }) => kind === 'piece' && !call.pieces.some((one) => one.name[lang] === name))
    .map(({ name }) => prefixes.piece[lang] + name);
  return [outlineOf(call, lang), ...lines, '', ...pieces].join('\n').trim();
}

/** Each label goes to the question that the team kept or reworded, which takes the form's instructions if it has none. */
export function withWordForm(content: CallContent, labels: readonly BlankLabel[], lang: Lang): CallContent {
  const questions = questionsOf(content);
  const asking = labels.filter(({ ask }) => ask !== null);
  const ranks = formerLines(
    questions.map(({ ask }) => ask[lang]),
    asking.map(({ ask }) => ask ?? ''),
  );
  const labelOf = new Map(questions.map(({ key }, rank) => [key, asking[ranks[rank] ?? -1]]));
  const keyOf = new Map([...labelOf].map(([key, label]) => [label, key]));
  const explained = (question: CallQuestion): CallQuestion => {
    const help = labelOf.get(question.key)?.help;
    return help && question.why.fr === '' ? { ...question, why: { fr: help, en: help } } : question;
  };
  return {
    ...content,
    criteria: content.criteria.map((one) => ({ ...one, questions: one.questions.map(explained) })),
    wordForm: labels.map((label) => {
      const { text, depth, hashes } = label;
      return { text, depth, hashes, question: keyOf.get(label) ?? null };
    }),
  };
}
