// Shares the dossier's answers out between the slides' notes. Each goes whole to one slide.
import { markdownTree } from '#kit/formats/markdown-tree.ts';
import { type AnswerOnSubjects, textOf } from '../../model/answer-subjects.rules.ts';
import { coverKey, requestKey } from './plan.rules.ts';

export function paragraphsOf(markdown: string): string[] {
  return markdownTree(markdown).map(textOf);
}

/** An answer goes to a slide on its subject, or else to one whose data it shows, or else to the request. `keys` are the talk's slides. */
export function answerNotes(
  answers: readonly AnswerOnSubjects[],
  keys: readonly string[],
): ReadonlyMap<string, string[]> {
  const notes = new Map<string, string[]>();
  for (const { heading, subjects, text, rich } of answers) {
    const wanted = [...subjects, ...(rich?.blocks ?? []).map(({ id }) => id), requestKey];
    const slide = wanted.find((one) => keys.includes(one)) ?? coverKey;
    notes.set(slide, [...(notes.get(slide) ?? []), heading, ...paragraphsOf(text)]);
  }
  return notes;
}
