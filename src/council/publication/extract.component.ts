import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { present } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import {
  blockLinesOf,
  deliberationSentence,
  headerBlock,
  printedLines,
} from '../deliberations/figures.rules.ts';
import { blockWords, deliberationWords, markWords, positionWords } from '../deliberations/messages.ts';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { extractNotes, extractTitles, extractWords } from './messages.ts';
import { type ActPublicity, executoryOf } from './publicity.rules.ts';

/**
 * The stamp of an extract, as far as it is recorded: sent, received, identifier, put online, author (R2131-1 CGCT), executory
 * (L2131-1). Null where none is due: an act known from an account only, or one that no préfet receives.
 */
export function stampOf(lang: Lang, act: Deliberation, publicity: ActPublicity): PdfFact[] | null {
  if (act.standing === 'historical') return null;
  if (profiles[act.assembly.profile].rules.legalityControl.value === 'none') return null;
  const w = inLang(extractWords, lang);
  const { sentOn, receivedOn, receipt, publishedAt, author } = publicity;
  const on = (day: string | null): string | null => day && w.on(formatPartialDate(day, lang));
  const publishedOn = publishedAt === null ? null : civilDay(publishedAt);
  const executory = executoryOf({ sentOn, receivedOn, publishedOn });
  return [
    { label: w.sent, value: on(sentOn) },
    { label: w.received, value: on(receivedOn) },
    { label: w.actId, value: receipt },
    { label: w.online, value: on(publishedOn) },
    { label: w.author, value: author && `${author.name}, ${author.capacity}` },
    {
      label: w.executory,
      value: executory.state === 'executory' && w.since(formatPartialDate(executory.since, lang)),
    },
  ].flatMap(({ label, value }) => (value ? [{ label, value }] : []));
}

/** A deliberation known from its sources only. It is no extract from the register, and says so. */
export function reportedExtract(lang: Lang, deliberation: Deliberation): PdfDocument {
  const w = inLang(extractWords, lang);
  const note = `${extractNotes.historical[lang]} ${w.courtesy}`.trim();
  const heading = (text: string): PdfBlock => ({ kind: 'heading', level: 1, text });
  return {
    standard: 'a-2a',
    lang,
    title: extractTitles.historical[lang],
    subtitle: deliberation.title[lang],
    meta: metaOf(lang, deliberation),
    at: present(deliberation.versions.at(-1), 'a deliberation has a first version').at,
    footer: note,
    blocks: [
      { kind: 'note', text: note },
      heading(w.members),
      { kind: 'facts', rows: membersOf(lang, deliberation) },
      heading(w.decision),
      { kind: 'paragraph', text: deliberationSentence(deliberation)[lang] },
      ...positionBlocks(lang, deliberation),
      heading(w.sources),
      {
        kind: 'list',
        items: deliberation.sources.map(({ title, url }) => (url === '' ? title : `${title}, ${url}`)),
      },
    ],
  };
}

function metaOf(lang: Lang, deliberation: Deliberation): PdfFact[] {
  const w = inLang(extractWords, lang);
  const { assembly, number, matter, rapporteur, mode } = deliberation;
  const capacity = rapporteur?.capacity ? `, ${rapporteur.capacity[lang]}` : '';
  return [
    { label: w.assembly, value: assembly.name },
    { label: w.date, value: dayOf(lang, deliberation) },
    { label: w.number, value: number?.text ?? w.unknown },
    { label: w.object, value: deliberation.object },
    { label: w.matter, value: matter === null ? w.unknown : `${matter.code} ${matter.name[lang]}` },
    { label: w.rapporteur, value: rapporteur === null ? w.unknown : rapporteur.name + capacity },
    ...durationsOf(lang, deliberation),
    {
      label: w.mode,
      value: modeOf(lang, mode),
    },
  ];
}

export function modeOf(lang: Lang, mode: Deliberation['mode']): string {
  const w = inLang(extractWords, lang);
  if (mode === null) return w.unknown;
  if (mode === 'noted') return w.noted;
  return mode === 'no_ballot' ? inLang(deliberationWords, lang).noBallotMode : ballotModes[mode][lang];
}

// « environ » when the source says so (GRE-12).
function durationsOf(lang: Lang, { minutes }: Deliberation): PdfFact[] {
  const w = inLang(extractWords, lang);
  const words = inLang(deliberationWords, lang);
  const spoken = (value: number) =>
    minutes.precision === 'about' ? words.about(value) : words.exactly(value);
  return [
    { label: w.presentation, value: minutes.presentation },
    { label: w.total, value: minutes.total },
  ].map(({ label, value }) => ({ label, value: value === null ? w.unknown : spoken(value) }));
}

function dayOf(lang: Lang, { date, bounds }: Deliberation): string {
  const w = inLang(extractWords, lang);
  const day = (text: string) => formatPartialDate(text, lang);
  if (date !== null) return day(date);
  return bounds === null ? w.unknown : w.unknownDate(day(bounds.after), day(bounds.before));
}

// The header block that minutes bear in use: in office, present, represented, voters, votes cast, for, against…
function membersOf(lang: Lang, deliberation: Deliberation): PdfFact[] {
  const w = inLang(extractWords, lang);
  const block = headerBlock(deliberation);
  return printedLines(deliberation.mode, blockLinesOf(deliberation)).map((line) => {
    const { value, mark } = block[line];
    const inferred = mark === 'I' ? ` (${markWords.I[lang]})` : '';
    return {
      label: blockWords[line][lang],
      value: value === null ? w.unknown : formatNumber(value, lang) + inferred,
    };
  });
}

function positionBlocks(lang: Lang, { positions }: Deliberation): PdfBlock[] {
  if (positions.length === 0) return [];
  const w = inLang(extractWords, lang);
  const rows = positions.map((one) => [
    one.group,
    `${positionWords[one.position][lang]} (${markWords[one.mark][lang]})`,
  ]);
  return [
    { kind: 'heading', level: 1, text: w.positions },
    { kind: 'paragraph', text: w.positionsNote },
    { kind: 'table', caption: w.positionsCaption, head: [w.group, w.position], rows },
  ];
}
