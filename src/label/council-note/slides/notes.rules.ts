// Shares the dossier's answers out between the slides' notes. Each goes whole to one slide.
import { foldedText } from '#kit/base/text.ts';
import { type MarkdownNode, markdownTree } from '#kit/formats/markdown-tree.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { Frozen } from '../../model/deposit-content.rules.ts';
import { coverKey, requestKey } from './plan.rules.ts';

/** By a slide's key, the words of the questions that it answers. */
const subjects: readonly (readonly [string, RegExp])[] = [
  ['figures', /masse critique|chiffre/],
  ['champions', /champion|croissance|entrepreneur|accelerat/],
  ['landscape', /variete|densite|ecosysteme|atout|filiere/],
  ['supporters', /soutien|partenai|mobilis|gouvernance|reseau/],
  [requestKey, /programme|budget|financ|batiment|achat|engagement|experiment/],
];

function textOf(node: MarkdownNode): string {
  if (node.kind !== 'list') return withoutLiteralMarks(node.runs.map((run) => run.text).join(''));
  const mark = (at: number): string => (node.start === null ? '–' : `${node.start + at}.`);
  return node.items.map((item, at) => `${mark(at)} ${item.map(textOf).join('\n')}`).join('\n');
}

export function paragraphsOf(markdown: string): string[] {
  return markdownTree(markdown).map(textOf);
}

/** An answer goes to a slide whose data it shows, or else to one on its subject, or else to the cover. `keys` are the talk's slides. */
export function answerNotes(
  call: CallContent,
  answers: Frozen['answers'],
  keys: readonly string[],
): ReadonlyMap<string, string[]> {
  const notes = new Map<string, string[]>();
  for (const { key, ask } of call.criteria.flatMap((one) => one.questions)) {
    const { answer, rich } = answers.find((one) => one.question === key) ?? {};
    if (!answer || !('given' in answer)) continue;
    const about = (words: string): string[] =>
      subjects
        .filter(([, subject]) => subject.test(foldedText(words).replaceAll('-', ' ')))
        .map(([slide]) => slide);
    const wanted = [
      ...(rich?.blocks ?? []).map(({ id }) => id),
      ...(key === 'projet' ? [coverKey] : []),
      ...about(key),
      ...about(ask.fr),
    ];
    const slide = wanted.find((one) => keys.includes(one)) ?? coverKey;
    notes.set(slide, [...(notes.get(slide) ?? []), ask.fr, ...paragraphsOf(answer.given)]);
  }
  return notes;
}
