// Cuts a Word file into sections: at its headings, and at the bookmarks of a file that Totem exported.
import type { Embed } from '#kit/formats/rich-text.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { answerMax } from '../answers/rules.ts';
import { questionFinder, questionsOf } from './headings.rules.ts';
import { keyOfQuestion, readAnswerKey } from './keys.rules.ts';
import { type Region, regionsOf } from './regions.rules.ts';

export interface Section {
  /** `exported`: an answer of Totem's own file. `generated`: something else of that file, which was changed in Word. */
  readonly kind: 'written' | 'exported' | 'generated';
  readonly title: string;
  /** Null before the first heading, and where a long section goes on. */
  readonly heading: UploadedBlock | null;
  /** The question that its heading names. */
  readonly question: string | null;
  /** The `keyOfText` of the answer that was exported. */
  readonly textKey?: string;
  readonly continues?: true;
  readonly content: (UploadedBlock | Embed)[];
}

/** Each section gets a field in a form. */
const sectionsMax = 300;
/** In Totem's own file, an answer's headings start at this level. */
const answerLevel = 3;

/** By their `keyOfEmbed`. */
export type KnownEmbeds = ReadonlyMap<string, Embed>;

export function sectionsOf(
  blocks: readonly UploadedBlock[],
  call: CallContent,
  embeds: KnownEmbeds,
): Section[] {
  const regions = regionsOf(blocks);
  const isExported = regions.some(({ mark }) => mark !== null);
  const findQuestion = questionFinder(call);
  const keys = new Map(questionsOf(call).map(({ key }) => [keyOfQuestion(key), key]));
  const starts = isExported ? ({ level }: UploadedBlock) => (level ?? 9) < answerLevel : sectionStart(blocks);
  const sections: Section[] = [];
  let open: Section | null = null;
  const start = (section: Omit<Section, 'content'>): Section => {
    open = { ...section, content: [] };
    sections.push(open);
    return open;
  };
  const current = (): Section => open ?? start({ kind: 'written', title: '', heading: null, question: null });
  const write = (block: UploadedBlock): void => {
    const mayName = block.kind === 'heading' || (block.kind === 'paragraph' && isQuestionLike(block));
    const question = mayName && (!isExported || starts(block)) ? findQuestion(block.text) : null;
    if (question !== null || (starts(block) && sections.length < sectionsMax))
      start({ kind: 'written', title: block.text, heading: block, question });
    else current().content.push(block);
  };
  for (const [rank, region] of regions.entries()) {
    const { mark, blocks: own, isChanged } = region;
    const [first] = own;
    const embed = embeds.get(mark?.key ?? '');
    const answer = mark?.kind === 'question' ? readAnswerKey(mark.key) : null;
    const question = keys.get(answer?.question ?? '');
    if (answer && question && first) {
      if (isChanged) sections.push(generated(region));
      start({ kind: 'exported', title: first.text, heading: first, question, textKey: answer.text });
    } else if (mark?.kind === 'generated') {
      if (isChanged) sections.push(generated(region));
      open = null;
    } else if (embed && mark?.kind !== 'title') {
      const title = regions.slice(Math.max(0, rank - 2), rank).find((one) => isTitleOf(one, region));
      current().content.push({ ...embed, label: (title?.isChanged && title.blocks[0]?.text) || embed.label });
      if (isChanged) sections.push(generated(region, title));
    } else if (embed && regions.slice(rank + 1, rank + 3).some((one) => isTitleOf(region, one))) continue;
    else if (mark?.kind !== 'blank' || mark.key !== '') own.forEach(write);
  }
  return sections.flatMap(inPieces);
}

function isTitleOf(title: Region, data: Region): boolean {
  return title.mark?.kind === 'title' && data.mark?.kind === 'data' && title.mark.key === data.mark.key;
}

function generated({ blocks }: Region, title?: Region): Section {
  const named = title?.blocks[0] ?? blocks.find(({ text }) => text !== '');
  return { kind: 'generated', title: named?.text ?? '', heading: null, question: null, content: [...blocks] };
}

const isBoldLine = ({ kind, source }: UploadedBlock): boolean =>
  kind === 'paragraph' && /^\*\*[^*\n]{3,150}\*\*\s?[:?.]?$/.test(source);

/** A form may set its questions as ordinary paragraphs. A word that stands alone is none. */
function isQuestionLike(block: UploadedBlock): boolean {
  return isBoldLine(block) || block.text.split(' ', 5).length > 4;
}

/** The headings, down to the level that keeps the sections few enough. In a file without any, the lines in bold. */
function sectionStart(blocks: readonly UploadedBlock[]): (block: UploadedBlock) => boolean {
  const levels = blocks.flatMap(({ level }) => level ?? []).sort((a, b) => a - b);
  if (levels.every((level) => level === 0)) return (block) => block.level === 0 || isBoldLine(block);
  const deepest = Math.max(levels.find((level) => level > 0) ?? 1, (levels[sectionsMax] ?? 10) - 1);
  return ({ level }) => level !== null && level <= deepest;
}

/** A section that no answer could hold comes in pieces, which can go to different questions. */
function inPieces(section: Section): Section[] {
  const lengthOf = (one: UploadedBlock | Embed): number => ('text' in one ? one.text.length : 0);
  const total = section.content.reduce((sum, one) => sum + lengthOf(one), 0);
  if (section.kind !== 'written' || total <= answerMax) return [section];
  const pieces: Section[] = [{ ...section, content: [] }];
  let length = 0;
  for (const one of section.content) {
    if (length > answerMax / 5) {
      pieces.push({
        kind: 'written',
        title: section.title,
        heading: null,
        question: null,
        continues: true,
        content: [],
      });
      length = 0;
    }
    pieces.at(-1)?.content.push(one);
    length += lengthOf(one);
  }
  return pieces;
}
