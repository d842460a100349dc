import { cleanPlainText } from '#kit/formats/clean-text.ts';
import { type Embed, richParts, toSyntax2, visibleLength } from '#kit/formats/rich-text.ts';
import type { CallContent, CallCriterion, CallQuestion } from '../../../model/call-content.rules.ts';

/** The longest answer, in characters that a reader sees: about twenty pages. */
export const answerMax = 50_000;
/** The same with its marks. */
export const sourceMax = 2 * answerMax;
/** In one answer's tables. */
const cellsMax = 3_000;
/** Pictures and data blocks in a whole dossier, whose files are made in memory. */
export const embedsMax = 60;
/** The longest reason for a blank. */
export const reasonMax = 2_000;

/** A question with its criterion and the one that follows. */
export interface QuestionPlace {
  readonly question: CallQuestion;
  readonly criterion: CallCriterion;
  readonly next: CallQuestion | null;
}

/** Where a question stands in the call; null when the call does not ask it. */
export function questionPlace(call: CallContent, key: string): QuestionPlace | null {
  const all = call.criteria.flatMap((criterion) =>
    criterion.questions.map((question) => ({ criterion, question })),
  );
  const index = all.findIndex(({ question }) => question.key === key);
  const here = all[index];
  if (!here) return null;
  return { ...here, next: all[index + 1]?.question ?? null };
}

/** The id of a question's part of the document. */
/** With it, a question's address leads to the first question that has no answer. */
export const resumeParameter = 'suite';

export function questionAnchor(key: string): string {
  return `question-${key}`;
}

export interface WrittenText {
  readonly text: string;
  /** Absent for syntax 1. */
  readonly syntax?: 2 | undefined;
}

/** In syntax 2, as the question's form shows it. */
export function editableText(saved: WrittenText | null): string {
  return saved?.syntax === 2 ? saved.text : toSyntax2(saved?.text ?? '');
}

/** What to store of a text that was posted in syntax 2. Left as it was shown, it stays as it was stored. */
export function postedText(posted: string, saved: WrittenText | null): WrittenText {
  const lines = (text: string): string => text.replace(/\r\n?/g, '\n').replace(/^\n/, '');
  if (saved && lines(posted) === lines(editableText(saved)))
    return { text: saved.text, syntax: saved.syntax };
  if (posted.length > sourceMax) return { text: posted };
  const text = cleanPlainText(posted, 2);
  return richParts(text).some(({ kind }) => kind !== 'text') ? { text, syntax: 2 } : { text };
}

export function embedsOf({ text, syntax }: WrittenText): Embed[] {
  return syntax === 2 ? richParts(text).flatMap((part) => ('id' in part ? part : [])) : [];
}

/** `text` is the count that is over its limit. */
export interface LimitFault {
  readonly code: 'TEXT_TOO_LONG' | 'TOO_MANY_CELLS' | 'TOO_MANY_EMBEDS';
  readonly text: string;
}

export function limitFault({ text, syntax }: WrittenText): LimitFault | null {
  if (text.length > sourceMax) return { code: 'TEXT_TOO_LONG', text: String(text.length) };
  const cells = (syntax === 2 ? richParts(text) : []).flatMap((part) =>
    part.kind === 'table' ? part.rows.flat() : [],
  );
  if (cells.length > cellsMax) return { code: 'TOO_MANY_CELLS', text: String(cells.length) };
  const length = text.length > answerMax ? visibleLength(text, syntax) : 0;
  return length > answerMax ? { code: 'TEXT_TOO_LONG', text: String(length) } : null;
}

/** Where a draft's writers find its pictures. */
export function draftImages(slug: string): string {
  return `/candidatures/${slug}/dossier/images`;
}

const characters = String.raw`(?<![\d.,])(\d{1,2}[\s.,]\d{3}|\d{2,5}) ?(?:caract[èe]res|signes|characters)`;
const statedLimits = [
  new RegExp(String.raw`${characters},?(?: espaces compris,?)? (?:au )?(?:max|plus\b|at most)`, 'i'),
  new RegExp(String.raw`\b(?:max(?:imum|\.)?|au plus|at most|up to)(?: de| of| ?:)? ${characters}`, 'i'),
];

/** What the editor counts up to: the limit that the question states, as in « 1 000 caractères maximum ». It only warns. */
export function countedLimit(question: string): number {
  const text = question.replace(/\s+/g, ' ');
  const stated = statedLimits.flatMap((pattern) => pattern.exec(text)?.[1] ?? [])[0];
  return Math.min(Number(stated?.replace(/\D/g, '')) || answerMax, answerMax);
}
