// The parts of a Word file as they are kept until its import, and the question to which each goes.
import type { WordNotice } from '#kit/word/messages.ts';
import type { AnswerImage } from '../../../model/rich-answer.rules.ts';
import { headingSource, type Pictures, sectionText } from './section-text.rules.ts';
import type { Section } from './sections.rules.ts';

export interface Part extends Pick<Section, 'kind' | 'title' | 'question' | 'continues'> {
  /** In syntax 2, with Word's level. Empty if it has none. */
  readonly heading: string;
  readonly text: string;
  /** The rank of the part under whose heading it comes. */
  readonly parent: number | null;
  /** In syntax 2, the answer as it was exported, if this draft ever had it. */
  readonly base?: string;
  /** Those of the file's notices that are about this part. */
  readonly notices?: readonly WordNotice[];
}

export interface ReadFile {
  readonly parts: readonly Part[];
  readonly notices: readonly WordNotice[];
  /** The dossier gets only those that an accepted answer shows. */
  readonly pictures: readonly AnswerImage[];
  readonly lostPictures: number;
  /** What the call's blank form already said was left out. */
  readonly lacksFormText?: boolean;
}

/** A question, left out, with its parent, with the part before, or not chosen yet. */
export type Place = `q:${string}` | 'out' | 'parent' | 'previous' | '';

export function partsOf(
  sections: readonly Section[],
  pictures: Pictures,
  bases: ReadonlyMap<Section, string>,
): Part[] {
  let above: { rank: number; level: number }[] = [];
  return sections.map((section, rank) => {
    const { kind, title, heading, question, continues } = section;
    // A document's title has no part under it, and Totem's own file has none under another.
    const level = kind === 'written' && (heading?.level || (continues && 10));
    above = above.filter((one) => level && one.level < level);
    const parent = above.at(-1)?.rank ?? null;
    if (kind === 'written' && (heading?.level || !(heading || continues || title)))
      above.push({ rank, level: heading?.level ?? 9 });
    const base = bases.get(section);
    const notices = [heading, ...section.content].flatMap((one) =>
      one && 'notices' in one ? one.notices : [],
    );
    return {
      kind,
      title: title.slice(0, 300).toWellFormed(),
      question,
      parent,
      heading: heading ? headingSource(heading) : '',
      text: sectionText(section, pictures),
      ...(continues && { continues }),
      ...(base !== undefined && { base }),
      ...(notices.length > 0 && { notices: [...new Set(notices)] }),
    };
  });
}

/** A part goes to the question that its heading names, or with its parent. Any other is asked about. */
export function proposedPlaces(parts: readonly Part[]): Place[] {
  const holdsQuestions = new Set<number>();
  for (const [rank, { question, parent }] of [...parts.entries()].reverse())
    if (parent !== null && (question !== null || holdsQuestions.has(rank))) holdsQuestions.add(parent);
  return parts.map(({ kind, question, parent, text, continues }, rank): Place => {
    if (question !== null) return `q:${question}`;
    if (kind === 'generated' || (holdsQuestions.has(rank) && text === '')) return 'out';
    if (parent === null) return continues ? 'previous' : '';
    return holdsQuestions.has(parent) && !continues ? '' : 'parent';
  });
}

/** A heading may name a question that was added after the upload. Places that the writer has confirmed stay as they are. */
export function withNewQuestions(
  stored: readonly Part[],
  places: readonly Place[],
  findQuestion: (heading: string) => string | null,
): { readonly parts: readonly Part[]; readonly places: readonly Place[] } {
  const parts = stored.map((part) =>
    part.question === null && part.heading !== '' ? { ...part, question: findQuestion(part.title) } : part,
  );
  return { parts, places: places.includes('') ? proposedPlaces(parts) : places };
}

/** How many parts come under this one, at any depth. They follow it. */
export function countUnder(parts: readonly Part[], rank: number): number {
  const later = parts.slice(rank + 1);
  const next = later.findIndex(({ parent }) => parent === null || parent < rank);
  return next < 0 ? later.length : next;
}

/** Each part's question. Null for one that is left out. */
export function destinations(parts: readonly Part[], places: readonly Place[]): (string | null)[] {
  const found: (string | null)[] = [];
  for (const [rank, { parent }] of parts.entries()) {
    const place = places[rank] ?? '';
    if (place === 'parent' || place === 'previous')
      found.push(found[place === 'parent' ? (parent ?? -1) : rank - 1] ?? null);
    else found.push(place.startsWith('q:') ? place.slice(2) : null);
  }
  return found;
}

const headings = /^#{1,6}(?= )/gm;

/** The heading that names the question is not repeated in its answer, unless its text would then come under another one. */
function textsIn(parts: readonly Part[], question: string): string[] {
  let isUnderHeading = false;
  return parts.map((part) => {
    const isImplied = !isUnderHeading && (part.question === question || part.kind === 'exported');
    const text = [isImplied ? '' : part.heading, part.text].filter(Boolean).join('\n\n');
    isUnderHeading ||= text.match(headings) !== null;
    return text;
  });
}

/** The parts with a heading below the second level of the answer to which they go. */
export function flattenedParts(parts: readonly Part[], placed: readonly (string | null)[]): Part[] {
  return [...new Set(placed)].flatMap((question) => {
    if (question === null) return [];
    const own = parts.filter((_, rank) => placed[rank] === question);
    const levels = textsIn(own, question).map((text): string[] => text.match(headings) ?? []);
    const deeper = [...new Set(levels.flat())].sort().slice(2);
    return own.filter((_, rank) => levels[rank]?.some((level) => deeper.includes(level)));
  });
}

/** The answer that these parts make. */
export function joinedText(parts: readonly Part[], question: string): string {
  const text = textsIn(parts, question).filter(Boolean).join('\n\n');
  const [highest] = text.match(headings)?.sort() ?? [];
  return text.replace(headings, (signs) => (signs === highest ? '##' : '###'));
}
