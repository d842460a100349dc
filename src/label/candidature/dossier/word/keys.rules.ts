// How the bookmarks of an exported DOCX name a question, the text that it had, and a data block. Files that people keep hold these keys.
import { sha256 } from '#kit/base/ids.ts';
import { type Embed, embedSource } from '#kit/formats/rich-text.ts';

const questionDigits = 8;
export const textDigits = 12;

export function keyOfQuestion(question: string): string {
  return sha256(question).slice(0, questionDigits);
}

/** A text of spaces is printed as no answer. */
export function keyOfText(text: string): string {
  return sha256(text.trim() === '' ? '' : text).slice(0, textDigits);
}

export function keyOfEmbed(embed: Embed): string {
  return keyOfText(embedSource(embed));
}

/** The blocks that print this text, as the answer to this question. */
export function withAnswerKey<Block>(blocks: readonly Block[], question: string, text: string): Block[] {
  const answerKey = keyOfQuestion(question) + keyOfText(text);
  return blocks.map((block) => ({ ...block, answerKey }));
}

export function readAnswerKey(key: string): { readonly question: string; readonly text: string } {
  return { question: key.slice(0, questionDigits), text: key.slice(questionDigits) };
}
