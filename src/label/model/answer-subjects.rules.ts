// What each answer of a dossier is about, from the words of its question.
import { foldedText } from '#kit/base/text.ts';
import { type MarkdownNode, markdownTree } from '#kit/formats/markdown-tree.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { type RichPart, richParts } from '#kit/formats/rich-text.ts';
import { type CallContent, repeatsItsName } from './call-content.rules.ts';
import type { Frozen } from './deposit-content.rules.ts';

const subjects = [
  ['figures', /masse critique|chiffre/],
  ['governance', /gouvernance|pilot|direct(eur|ion)/],
  ['budget', /budget|moyens|financement|ressources|solidite/],
  ['champions', /champion|croissance|entrepreneur|accelerat/],
  ['landscape', /variete|densite|ecosysteme|atout|filiere/],
  ['supporters', /soutien|partenai|mobilis/],
  ['project', /projet|strategie|(?<!principes du )programm|batiment|achat|experiment|lieux/],
] as const;

type Subject = (typeof subjects)[number][0];

interface AnswerOnSubjects {
  readonly heading: string;
  /** The likeliest first. */
  readonly subjects: readonly Subject[];
  readonly text: string;
  readonly rich: Frozen['answers'][number]['rich'];
}

/** The answers that are written, in the call's order. */
function answersOnSubjects(call: CallContent, answers: Frozen['answers']): AnswerOnSubjects[] {
  const about = (words: string): Subject[] =>
    subjects.filter(([, one]) => one.test(foldedText(words).replaceAll('-', ' '))).map(([name]) => name);
  return call.criteria.flatMap((criterion) =>
    criterion.questions.flatMap(({ key, ask }) => {
      const { answer, rich } = answers.find((one) => one.question === key) ?? {};
      if (!answer || !('given' in answer)) return [];
      const heading = repeatsItsName(criterion) ? criterion.name.fr : ask.fr;
      return {
        heading,
        subjects: [key, heading, criterion.name.fr].flatMap(about),
        text: answer.given,
        rich,
      };
    }),
  );
}

/** The parts of the first answer on a subject. */
function partsOn(answers: readonly AnswerOnSubjects[], ...wanted: readonly Subject[]): RichPart[] {
  const { text = '', rich } = answers.find(({ subjects: [first] }) => first && wanted.includes(first)) ?? {};
  return rich ? richParts(rich.text) : [{ kind: 'text', source: text }];
}

function nodesOf(parts: readonly RichPart[]): MarkdownNode[] {
  return parts.flatMap((part) => (part.kind === 'text' ? markdownTree(part.source) : []));
}

/** A list's items are on their own lines. */
function textOf(node: MarkdownNode): string {
  if (node.kind !== 'list') return withoutLiteralMarks(node.runs.map((run) => run.text).join(''));
  const mark = (at: number): string => (node.start === null ? '–' : `${node.start + at}.`);
  return node.items.map((item, at) => `${mark(at)} ${item.map(textOf).join('\n')}`).join('\n');
}

/** Its paragraphs, without its headings, lists, tables and data. */
function proseOn(answers: readonly AnswerOnSubjects[], ...wanted: readonly Subject[]): string[] {
  return nodesOf(partsOn(answers, ...wanted))
    .filter(({ kind }) => kind === 'paragraph')
    .map(textOf);
}

/** Whole sentences: one that only introduces a list is left out. A number such as « 2014. » stays with the sentence that it opens. */
function sentencesOf(paragraph: string): string[] {
  return paragraph
    .replace(/[ \n]+/g, ' ')
    .split(/(?<=(?<!(?<!\p{L})(?:\p{Lu}|Mme|MM|Dr|Pr|St|cf|ex))[.!?])(?<!(?:^|[.!?:] )\d+\.) (?=\p{Lu})/u)
    .map((one) => one.trim())
    .filter((one) => /[^:]$/.test(one));
}

const openingMax = 320;

/** Stands for a summary that was not written: the first sentences on the territory, then on the project. */
export function openingSentences(call: CallContent, given: Frozen['answers']): string {
  const answers = answersOnSubjects(call, given);
  const found = [proseOn(answers, 'figures', 'landscape'), proseOn(answers, 'project')];
  const first = proseOn(
    answers.map((one) => ({ ...one, subjects: ['project'] })),
    'project',
  );
  return (found.flat().length > 0 ? found : [first])
    .flatMap(([paragraph = '']) =>
      sentencesOf(paragraph).filter((_, at, all) => all.slice(0, at + 1).join(' ').length <= openingMax),
    )
    .join(' ');
}
