// The extract from the register, in the order of real ones: sitting, attendance, text, vote, signatures, publication.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import { deliberationSentence } from '../deliberations/figures.rules.ts';
import { isCommune, requiresBallot } from '../law/item-kind.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { correctionBlocks, correctionTitle } from '../minutes/corrections.rules.ts';
import { figuresOf } from '../minutes/count.rules.ts';
import { attendancePhrases } from '../minutes/count-phrases.rules.ts';
import {
  attendanceBlocks,
  attendanceFact,
  figuresLine,
  type NamesShown,
  quorumFacts,
  resultLine,
} from '../minutes/count-text.rules.ts';
import {
  amendmentBlocks,
  annexFacts,
  articleBlocks,
  decisionParagraph,
  earlierVoteBlocks,
  interestBlocks,
  knownFacts,
  paragraph,
  resultBlocks,
} from '../minutes/item-text.rules.ts';
import { type Deliberation, hasSides } from '../model/deliberation.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import {
  type DeliberationText,
  groundsOf,
  markdownBlocks,
  numberedArticles,
} from '../model/resolution-text.rules.ts';
import { modeOf, stampOf } from './extract.component.ts';
import type { ExtractContent, ExtractDetails } from './extract.rules.ts';
import { extractNotes, extractTitles, extractWords } from './messages.ts';
import type { ActPublicity } from './publicity.rules.ts';
import { registerWords } from './register.messages.ts';

/** `details` is null for a reader who may not see the names and the text yet. */
export function extractContent(
  lang: Lang,
  act: Deliberation,
  details: ExtractDetails | null,
): ExtractContent {
  const w = inLang(registerWords, lang);
  const meeting = act.date && w.meetingOf(formatPartialDate(act.date, lang));
  const numbered = act.number && w.numbered(act.number.text);
  return {
    subtitle: [act.assembly.name, meeting].filter(Boolean).join('\n'),
    meta: sittingFacts(lang, act, details),
    blocks: [
      ...(details?.item.count ? attendanceBlocks(details.item.count, lang) : []),
      { kind: 'heading', level: 1, text: [numbered, act.title[lang]].filter(Boolean).join(' – ') },
      {
        kind: 'facts',
        rows: [...subjectFacts(lang, act), ...(details ? annexFacts(details.item, lang) : [])],
      },
      ...decision(lang, act, details),
      ...vote(lang, act, details),
      ...correctionBlocks(act.corrections ?? [], lang, details?.members, act.sitting?.rank),
      ...(details ? [signatures(lang, details)] : []),
    ],
    appeal: appealNotice(lang, act, details),
  };
}

/** `content` is the stored one, for a published extract. */
export function registerExtract(
  lang: Lang,
  act: Deliberation,
  publicity: ActPublicity,
  details: ExtractDetails | null,
  content: ExtractContent = extractContent(lang, act, details),
): PdfDocument {
  const w = inLang(registerWords, lang);
  const e = inLang(extractWords, lang);
  const stamp = stampOf(lang, act, publicity);
  const isDraft = stamp !== null && publicity.publishedAt === null;
  const last = act.corrections?.at(-1);
  const notes = [
    act.standing === 'rehearsal' && extractNotes.rehearsal[lang],
    isDraft && !details && `${e.unpublished} ${w.untilPublished}`,
    last && `${mentionWords.correctedExtract[lang]}. ${correctionTitle(last, lang)}.`,
    e.courtesy,
  ].filter(Boolean);
  const numbered = act.number && w.numbered(act.number.text);
  const moments = [act.versions.at(-1)?.at, publicity.notedAt, details?.text?.at, last?.at];
  return {
    standard: 'a-2a',
    lang,
    title: extractTitles[act.standing][lang],
    subtitle: content.subtitle,
    centered: true,
    meta: content.meta,
    blocks: [
      ...(notes.length > 0 ? [{ kind: 'note', text: notes.join(' ') } as const] : []),
      ...content.blocks,
      ...(stamp?.length ? [{ kind: 'facts', rows: stamp } as const] : []),
      ...(stamp && content.appeal ? [{ kind: 'note', text: content.appeal } as const] : []),
    ],
    footer: [numbered, isDraft && e.draftFooter, act.standing === 'rehearsal' && extractNotes.rehearsal[lang]]
      .filter(Boolean)
      .join(' · '),
    at: new Date(Math.max(...moments.map((one) => one?.getTime() ?? 0))),
  };
}

/**
 * The election of the president or the executive committee is challenged within five days (L2122-13, D2122-2, L5211-2 CGCT).
 * The period for an election of delegates was not confirmed, so none is printed.
 */
function appealNotice(lang: Lang, act: Deliberation, details: ExtractDetails | null): string | null {
  const w = inLang(registerWords, lang);
  if (act.outcome !== 'appointed') return w.appeal;
  if (!details || details.item.kind === 'election_delegates') return null;
  if (!requiresBallot(details.item.kind)) return w.appeal;
  return w.electionAppeal(
    isCommune(act.assembly.profile) ? 'L2122-13, D2122-2' : 'L2122-13, D2122-2, L5211-2',
  );
}

/** An item's text before any vote. */
export function draftText(lang: Lang, title: string, text: DeliberationText | null, at: Date): PdfDocument {
  return {
    standard: 'ua-1',
    lang,
    title: registerWords.draft[lang],
    subtitle: title,
    centered: true,
    meta: [],
    blocks: text
      ? [text.report, groundsOf(text), numberedArticles(text.articles)].flatMap((part) =>
          markdownBlocks(part),
        )
      : [],
    footer: '',
    at,
  };
}

function sittingFacts(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfFact[] {
  const w = inLang(registerWords, lang);
  const count = details?.item.count;
  if (!details || !count) {
    const figures = figuresLine(figuresOf(act), ['inOffice', 'quorum', 'present', 'represented'], lang);
    return knownFacts([[extractWords.members[lang], figures]]);
  }
  return [
    ...knownFacts([
      [w.opened, details.openedAt && formatInstant(details.openedAt, lang)],
      [w.place, details.place],
      [w.convened, details.convenedAt && formatDay(details.convenedAt, lang)],
      [w.chair, details.chair && memberName(details.chair, lang)],
      [w.secretary, memberList(details.secretaries, lang)],
    ]),
    ...quorumFacts(details.item.quorum.slice(-1), lang),
    attendanceFact(count, lang),
  ];
}

function subjectFacts(lang: Lang, { object, title, matter, rapporteur }: Deliberation): PdfFact[] {
  const e = inLang(extractWords, lang);
  return knownFacts([
    [e.object, object === title[lang] ? null : object],
    [e.matter, matter && `${matter.code} ${matter.name[lang]}`],
    [e.rapporteur, rapporteur?.name],
  ]);
}

function decision(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfBlock[] {
  const w = inLang(registerWords, lang);
  const text = details?.text;
  const isUnderCode = profiles[act.assembly.profile].rules.legalityControl.value !== 'none';
  const item = details?.item;
  const before = item
    ? [...amendmentBlocks(item, lang, namesShown(item)), ...earlierVoteBlocks(item, lang, namesShown(item))]
    : [];
  return [
    ...(item ? interestBlocks(item, lang) : []),
    ...(item?.closedSession ? [paragraph(w.closedSession)] : markdownBlocks(text?.report)),
    ...before,
    ...(before.length > 0 ? [{ kind: 'heading', level: 2, text: w.decision } as const] : []),
    ...(isUnderCode && !text?.visas ? [paragraph(usualVisa(lang, act))] : []),
    ...markdownBlocks(text && groundsOf(text)),
    decisionParagraph(deliberationSentence(act)[lang]),
    ...(item ? [...resultBlocks(item, lang, namesShown(item)), ...articleBlocks(item, lang)] : []),
  ];
}

/** An extract does not say how anybody voted in closed session. */
function namesShown({ closedSession }: ExtractDetails['item']): NamesShown {
  return closedSession ? 'none' : 'exceptions';
}

function usualVisa(lang: Lang, { outcome }: Deliberation): string {
  const e = inLang(extractWords, lang);
  if (outcome === 'noted') return e.recitalNoted;
  return outcome === 'appointed' ? e.recitalAppointed : e.recital;
}

function vote(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfBlock[] {
  const w = inLang(registerWords, lang);
  const definitions: PdfBlock = { kind: 'paragraph', muted: true, text: attendancePhrases.definitions[lang] };
  if (!details) {
    const result = hasSides(act) ? resultLine(figuresOf(act), act.mode, lang) : null;
    const rows = knownFacts([
      [extractWords.mode[lang], modeOf(lang, act.mode)],
      [w.vote, result],
    ]);
    return [{ kind: 'facts', rows }, ...(result ? [definitions] : [])];
  }
  const { item } = details;
  const choices: Readonly<Record<string, string>> = w.choices;
  const voices = item.closedSession ? [] : (item.count?.voices ?? []);
  const rows = voices.map(({ member, by, choice, candidate }) => [
    by
      ? attendancePhrases.proxy[lang](memberName(member, lang), memberName(by, lang))
      : memberName(member, lang),
    candidate ?? choices[choice] ?? '',
  ]);
  return [
    ...(item.state === 'voted' ? [definitions] : []),
    ...(rows.length > 0
      ? [{ kind: 'table', caption: w.rollCall, head: [w.member, w.vote], rows } as const]
      : []),
  ];
}

/** The chair and the secretaries sign (L2121-23 CGCT). */
function signatures(lang: Lang, { chair, secretaries }: ExtractDetails): PdfBlock {
  const w = inLang(registerWords, lang);
  const names = secretaries.length > 0 ? secretaries.map((one) => memberName(one, lang)) : [''];
  const signers = [
    { capacity: w.chairSigns, name: chair ? memberName(chair, lang) : '' },
    ...names.map((name) => ({ capacity: w.secretarySigns, name })),
  ];
  return { kind: 'signatures', text: w.certified, signers };
}
