import { shortened } from '#champions/public.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { richParts } from '#kit/formats/rich-text.ts';
import type { Frozen } from '../../model/deposit-content.rules.ts';

/** About two thirds of a page. */
const summaryMax = 2200;
const excerptMin = 550;

function proseOf({ answer, rich }: Frozen['answers'][number]): string {
  if (!rich) return 'given' in answer ? answer.given : '';
  return richParts(rich.text)
    .flatMap((part) => (part.kind === 'text' ? part.source : []))
    .join('\n\n');
}

/** Whole paragraphs without their headings, or the first sentences of a long one. */
function excerptOf(text: string, max: number): string {
  const paragraphs = text
    .replace(/^#{1,6} .*$/gm, '')
    .trim()
    .split(/\n\s*\n/);
  const kept: string[] = [];
  for (const paragraph of paragraphs) {
    if ([...kept, paragraph].join('\n\n').length > max) break;
    kept.push(paragraph);
  }
  // It introduces something that is left out.
  if (kept.at(-1)?.trimEnd().endsWith(':')) kept.pop();
  if (kept.length > 0) return kept.join('\n\n');
  const first = firstParagraph(text);
  const sentences = /^.*[.!?](?= )/s.exec(first.slice(0, max))?.[0];
  return asMarkdown(sentences ?? shortened(first, max), 'plain');
}

/** A first version of the note's summary: the start of each answer, from the one about the project on. */
export function proposedSummary(answers: Frozen['answers']): string {
  const texts = answers
    .toSorted((a, b) => Number(b.question === 'projet') - Number(a.question === 'projet'))
    .map(proseOf)
    .filter((text) => text.trim() !== '');
  const share = Math.max(excerptMin, Math.floor(summaryMax / texts.length) - 2);
  let summary = '';
  for (const text of texts) {
    const longer = `${summary}\n\n${excerptOf(text, share)}`.trim();
    if (longer.length > summaryMax && summary !== '') break;
    summary = longer;
  }
  return summary;
}
