// The slides that quote the dossier's answers, and the last slide, which recalls them.
import { readAmount } from '#kit/base/money.ts';
import type { RichPart } from '#kit/formats/rich-text.ts';
import type { Slide, SlideBand } from '#kit/pdf/slides.ts';
import {
  type AnswerOnSubjects,
  nodesOf,
  partsOn,
  proseOn,
  sentencesOf,
  textOf,
} from '../../model/answer-subjects.rules.ts';
import { paragraphsOf } from './notes.rules.ts';
import type { Proposal } from './proposals.rules.ts';

const topics = { project: 'Le projet', governance: 'La gouvernance', budget: 'Le budget' } as const;
const [titleMax, sentenceMax, sentencesMax] = [130, 190, 3];
const [labelMax, bandsMax, barsMax] = [60, 6, 8];

/** An amount, a share, an area, or a count with its noun. A year, a day and a duration are none. */
const quantity =
  /(?<![\p{L}\d.,-]|\d\s)(?!(?:19|20)\d\d\b)(?:\d+(?:\s\d{3})*(?:,\d+)?\s?(?:(?:k|M|Md)?€|%|m²|milli(?:on|ard)s? d[’']euros)|(?:\d+(?:\s\d{3})*|deux|trois|quatre|cinq|six|sept|huit|dix|douze|quinze|vingt|trente|quarante|cinquante)\s(?!(?:ans|mois|fois|jours|heures|mars|dans|après|sans|vers|sous|depuis|mais|plus|\p{L}es|milli\p{L}+)\s?(?!\p{L}))(?:start-up|\p{L}{3,}[sx])(?![\p{L}-]))/iu;

/** Out of its paragraph, it would not say what it is about, or it would pass a condition off as a plan. */
const dependent =
  /^(?:Ils?|Elles?|Ce(?:la|ci|t|tte|s)?|Cel(?:ui|les?)|Ceux|Chacune?|Leurs?|Si)[ -]|ci-(?:dess[ou]+s|après|contre)|plus (?:loin|haut|bas)/;

type Words = Pick<Slide, 'title' | 'source' | 'remark'>;

/** An answer's first sentence is the claim. Under it comes its table, its headings or some of its sentences. None is cut. */
export function excerptProposals(answers: readonly AnswerOnSubjects[]): Proposal[] {
  return (['project', 'governance', 'budget'] as const).flatMap((key) => {
    const parts = partsOn(answers, key);
    const paragraphs = proseOn(answers, key).map(sentencesOf);
    const [first = '', ...next] = paragraphs.flat();
    const isClaim = first !== '' && first.length <= titleMax;
    const words = {
      title: isClaim ? first.replace(/\.$/, '') : topics[key],
      source: `${topics[key]}\u00a0: extraits du dossier de candidature.`,
    };
    const [table, headings] = [tableSlide(words, parts), headingsSlide(words, parts)];
    const slide =
      (key === 'project' ? (headings ?? table) : (table ?? headings)) ??
      sentencesSlide(words, isClaim ? next : paragraphs.flat(), paragraphs);
    return slide ? { key, slides: [slide], minutes: 1, notes: [], isExcerpt: true, topic: topics[key] } : [];
  });
}

/** The first table, if all its rows fit. Amounts are drawn, where they are its total or its only column. */
function tableSlide(words: Words, parts: readonly RichPart[]): Slide | null {
  const table = parts.find((part) => part.kind === 'table');
  if (!table?.hasHeader || table.rows.flat().some((cell) => cell.colspan * cell.rowspan > 1)) return null;
  const [heads = [], ...rows] = table.rows.map((row) => row.map(({ text }) => paragraphsOf(text).join(' ')));
  const bars = rows
    .filter(([label = '']) => !/^(?:sous-)?total/i.test(label))
    .map((row) => {
      const [label = '', text = ''] = [row[0], row.at(-1)];
      const amount = readAmount(text);
      return { label, text, value: amount.ok ? Number(amount.value) / 100 : 0, isHighlighted: true };
    });
  const measure = heads.at(-1) ?? '';
  const isDrawn = heads.length === 2 || /^total/i.test(measure);
  if (isDrawn && bars.length > 1 && bars.length <= barsMax && bars.every(({ value }) => value > 0))
    return { ...words, kind: 'chart', isUpright: false, items: bars, remark: `${heads[0]} · ${measure}` };
  const items = rows.map(([label = '', ...cells]) => {
    const named = cells.map((text, at) => (/\d/.test(text) ? `${heads[at + 1]}\u00a0: ${text}` : text));
    return { label, note: named.filter(Boolean).join(' · '), names: [] };
  });
  // The first heading often holds the unit of bare numbers.
  const hasBareNumber = rows.flat().some((text) => /^[\d\s,.]+$/.test(text));
  return bandsSlide({ ...words, ...(hasBareNumber && { remark: heads[0] }) }, items);
}

/** Each heading, with the sentence that follows it. */
function headingsSlide(words: Words, parts: readonly RichPart[]): Slide | null {
  const items = nodesOf(parts).flatMap((node, at, nodes) => {
    const next = nodes[at + 1];
    if (node.kind !== 'heading' || next?.kind !== 'paragraph') return [];
    return { label: textOf(node), note: sentencesOf(textOf(next))[0] ?? '', names: [] };
  });
  return bandsSlide(words, items);
}

function bandsSlide(words: Words, items: readonly SlideBand[]): Slide | null {
  const fits = items.every(({ label, note }) => label.length <= labelMax && note.length <= sentenceMax);
  return fits && items.length > 1 && items.length <= bandsMax ? { ...words, kind: 'bands', items } : null;
}

/** The sentences with a figure, or else the paragraphs' first ones, or the next ones. */
function sentencesSlide(
  words: Words,
  sentences: readonly string[],
  paragraphs: readonly string[][],
): Slide | null {
  const rest = sentences.filter((one) => one.length <= sentenceMax && !dependent.test(one));
  if (rest.length === 0) return null;
  const counted = rest.filter((one) => quantity.test(one));
  if (counted.length > 1 && counted.some((one) => /\d/.test(one)))
    return { ...words, kind: 'points', items: counted.slice(0, sentencesMax) };
  const leads = rest.filter((one) => paragraphs.some(([lead]) => lead === one));
  return {
    ...words,
    kind: 'points',
    items: (leads.length >= sentencesMax ? leads : rest).slice(0, sentencesMax),
  };
}

const reasonsMax = 5;

/** The request over the claims of the slides that the team kept, one for each topic. Its terms go under them. */
export function withReasons(request: Slide, parts: readonly Proposal[]): Slide {
  const reasons = [...Map.groupBy(parts, ({ topic }) => topic)].flatMap(([label, [part]]) => {
    const note = part?.slides[0]?.title;
    return label && note && note !== label ? { label, note, names: [] } : [];
  });
  if (request.kind !== 'request' || reasons.length < 2) return request;
  const { title, source, items } = request;
  return { kind: 'bands', title, source, items: reasons.slice(0, reasonsMax), remark: items.join(' · ') };
}
