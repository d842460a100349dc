// Cuts a Word file into sections: at its questions and headings, and at the bookmarks of a file that Totem exported.
import type { Embed } from '#kit/formats/rich-text.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import type { CallContent } from '../../../model/call-content.rules.ts';
import { answerMax } from '../answers/rules.ts';
import { boldHeadings, isBoldLine } from './bold-lines.rules.ts';
import { type Answered, formAnswers, labelOf, withoutFormText } from './form-answers.rules.ts';
import { wordCount } from './form-text.rules.ts';
import { questionFinder, questionsOf } from './headings.rules.ts';
import { keyOfQuestion, readAnswerKey } from './keys.rules.ts';
import { type Found, findLabels, textsIn } from './labels.rules.ts';
import { asAnswer, type OpenedForm, openForm } from './open-form.rules.ts';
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

export interface Divided {
  readonly sections: readonly Section[];
  /** It is the call's own Word form, filled in. */
  readonly isForm: boolean;
}

export function divide(
  blocks: readonly UploadedBlock[],
  call: CallContent,
  embeds: KnownEmbeds,
  keepsFormText = false,
): Divided {
  const isExported = regionsOf(blocks).some(({ mark }) => mark !== null);
  const answers = isExported ? null : formAnswers(blocks, call, keepsFormText);
  if (answers) return { sections: answers.flatMap(formSection).flatMap(inPieces), isForm: true };
  const opened = isExported ? { blocks, labels: new Map() } : withQuestionsOut(blocks, call);
  return { sections: sectionsOf(opened, call, embeds).flatMap(inPieces), isForm: false };
}

function sectionsOf({ blocks, labels }: OpenedForm, call: CallContent, embeds: KnownEmbeds): Section[] {
  const regions = regionsOf(blocks);
  const isExported = regions.some(({ mark }) => mark !== null);
  const findQuestion = questionFinder(call);
  const questionOf = (block: UploadedBlock): string | null =>
    labels.get(block)?.question ?? (mayNameQuestion(block) ? findQuestion(block.text) : null);
  const keys = new Map(questionsOf(call).map(({ key }) => [keyOfQuestion(key), key]));
  const starts = isExported
    ? ({ level }: UploadedBlock) => (level ?? 9) < answerLevel
    : sectionStart(blocks, (block) => questionOf(block) !== null);
  const sections: Section[] = [];
  let open: Section | null = null;
  const start = (section: Omit<Section, 'content'>): Section => {
    open = { ...section, content: [] };
    sections.push(open);
    return open;
  };
  const current = (): Section => open ?? start({ kind: 'written', title: '', heading: null, question: null });
  const write = (block: UploadedBlock): void => {
    const question = !isExported || starts(block) ? questionOf(block) : null;
    if (question !== null || ((starts(block) || labels.has(block)) && sections.length < sectionsMax))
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
  return sections;
}

function isTitleOf(title: Region, data: Region): boolean {
  return title.mark?.kind === 'title' && data.mark?.kind === 'data' && title.mark.key === data.mark.key;
}

function generated({ blocks }: Region, title?: Region): Section {
  const named = title?.blocks[0] ?? blocks.find(({ text }) => text !== '');
  return { kind: 'generated', title: named?.text ?? '', heading: null, question: null, content: [...blocks] };
}

/** A form may set its questions as ordinary paragraphs. A word that stands alone is none. */
function mayNameQuestion(block: UploadedBlock): boolean {
  if (block.kind !== 'paragraph') return block.kind === 'heading';
  return isBoldLine(block) || block.text.split(' ', 5).length > 4;
}

/**
 * Looks in lists, cells and the starts of lines for the questions that no heading or paragraph names. A label of a few words
 * could be a row of somebody's own table, so it counts only if several are found that way.
 */
function withQuestionsOut(blocks: readonly UploadedBlock[], call: CallContent): OpenedForm {
  const findQuestion = questionFinder(call);
  const named = new Set(blocks.filter(mayNameQuestion).flatMap(({ text }) => findQuestion(text) ?? []));
  const sought = questionsOf(call).filter(({ key }) => !named.has(key));
  const found = findLabels(blocks, sought.map(labelOf));
  const isForm = found.length >= Math.min(3, Math.max(named.size, Math.min(2, sought.length)));
  const isSure = ({ block, from, to }: Found): boolean => {
    const label = block.text.slice(from, to);
    return label.includes('?') || wordCount(label) > 4;
  };
  const sure = isForm ? found : found.filter(isSure);
  const form = openForm(blocks, [...sure, ...otherQuestions(blocks, sure)], false);
  if (form.labels.size === 0) return form;
  const cleaned = form.blocks.flatMap((block) => {
    if (form.labels.has(block) || findQuestion(block.text) !== null) return block;
    return withoutFormText(block.text.endsWith('.') ? asAnswer([block]) : [block], new Set());
  });
  return { ...form, blocks: cleaned };
}

/** Where the call's questions are numbered, a numbered question that it does not ask is for the writer to place. */
function otherQuestions(blocks: readonly UploadedBlock[], found: readonly Found[]): Found[] {
  const named = new Set(found.map(({ block }) => block));
  const depths = new Set([...named].flatMap(({ number, listed }) => (number && listed ? listed.depth : [])));
  return textsIn(blocks).flatMap(([block]) => {
    const { number, listed, text } = block;
    const isOther =
      number !== '' && depths.has(listed?.depth ?? 0) && text.endsWith('?') && !named.has(block);
    return isOther ? { label: { texts: [text], question: null }, block, from: 0, to: text.length } : [];
  });
}

/** A question that nobody answered keeps its section. A title with nothing under it needs none. */
function formSection({ label, head, content }: Answered): Section[] {
  const question = label?.question ?? null;
  if (question === null && content.length === 0) return [];
  const heading = head && { ...head, level: null, notes: [] };
  return [{ kind: 'written', title: head?.text ?? '', heading, question, content }];
}

/** The headings, down to the level that keeps the sections few enough. In a file without any, some lines in bold. */
function sectionStart(
  blocks: readonly UploadedBlock[],
  isQuestion: (block: UploadedBlock) => boolean,
): (block: UploadedBlock) => boolean {
  const levels = blocks.flatMap(({ level }) => level ?? []).sort((a, b) => a - b);
  if (levels.every((level) => level === 0)) {
    const bold = boldHeadings(blocks, isQuestion);
    return (block) => block.level === 0 || bold.has(block);
  }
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
