// The answers to the form of an organisation's page, which comes filled in.
import { readLink } from '#kit/base/web-address.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { addsUp, type ShownFacts } from '../actors/values.rules.ts';
import { type ActorField, type FieldContent, isDenial } from '../model/actor-fields.rules.ts';
import {
  type AskedChange,
  type CorrectionFault,
  correctableFields,
  mayBeRemoved,
  readCorrection,
  removalOf,
} from './corrections.rules.ts';

/** By posted name: a text, or the ticked boxes of `remove-<field>`. */
export type PageAnswers = Readonly<Record<string, string | readonly string[]>>;

export interface PageContent {
  readonly facts: ShownFacts;
  readonly links: readonly string[];
}

const linksMax = 5;
const linkLengthMax = 300;

export function answerText(answers: PageAnswers, name: string): string {
  const answer = answers[name];
  return typeof answer === 'string' ? answer : '';
}

function textOf(content: FieldContent | undefined): string {
  return typeof content === 'object' ? content.name : (content ?? '');
}

/** What the form holds for a page. The fields that have several values are added to, and start blank. */
export function pageAnswersOf({ facts, links }: PageContent): Record<string, string> {
  const single = correctableFields.filter((field) => !addsUp(field));
  return {
    ...Object.fromEntries(single.map((field) => [field, textOf(facts.get(field)?.[0])])),
    links: links.join('\n'),
  };
}

export function withChanges(page: PageContent, changes: readonly AskedChange[]): PageContent {
  const facts = new Map(page.facts);
  let { links } = page;
  for (const { field, after } of changes) {
    if (field === 'links') links = typeof after === 'string' ? after.split(' ') : [];
    else if (!addsUp(field)) facts.set(field, isDenial(after) ? [] : [after]);
  }
  return { facts, links };
}

export interface PageEdit {
  readonly changes: readonly AskedChange[];
  readonly faults: readonly CorrectionFault[];
}

function readLinks(typed: string, shown: readonly string[]): PageEdit {
  const texts = typed.split(/\s+/).filter(Boolean);
  const isShort = texts.length <= linksMax && texts.every((text) => text.length <= linkLengthMax);
  const links = isShort ? texts.map((text) => readLink(text)) : [null];
  if (links.includes(null)) return { changes: [], faults: [{ field: 'links', code: 'LINKS_INVALID' }] };
  const [before, after] = [shown.join(' '), [...new Set(links)].join(' ')];
  if (before === after) return { changes: [], faults: [] };
  const change = { field: 'links', item: 1, before: before || null, after: after || { not: null } } as const;
  return { changes: [change], faults: [] };
}

/** What the answers change in the page. A text left as it was is not checked, so an odd imported value blocks nothing. */
export function readPageEdit(
  answers: PageAnswers,
  page: PageContent,
  perimeter: readonly string[],
): PageEdit {
  const shown = pageAnswersOf(page);
  const isEmptied = (field: string): boolean => Boolean(shown[field]) && answers[field] === '';
  const text = (field: string): string => {
    const typed = answerText(answers, field);
    const isOtherTown = field === 'commune' && answerText(answers, 'postcode') !== '';
    const isKept = field in shown && cleanCell(typed).text === cleanCell(shown[field] ?? '').text;
    return isKept && !isOtherTown ? '' : typed;
  };
  const removed = (field: string): readonly string[] =>
    isEmptied(field)
      ? (page.facts.get(field as ActorField) ?? []).map(removalOf)
      : [answers[`remove-${field}`] ?? []].flat();
  const read = readCorrection(text, page.facts, removed, perimeter);
  const links = readLinks(answerText(answers, 'links'), page.links);
  const emptied = correctableFields
    .filter((field) => !mayBeRemoved(field) && isEmptied(field))
    .map((field): CorrectionFault => ({ field, code: field === 'name' ? 'NAME_INVALID' : 'CODE_UNKNOWN' }));
  return {
    changes: [...read.changes, ...links.changes],
    faults: [...emptied, ...read.faults.filter(({ code }) => code !== 'NOTHING_CHANGED'), ...links.faults],
  };
}
