// The extract from the register, in the order of real ones: sitting, attendance, text, vote, signatures, publication.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import {
  type BlockLine,
  blockLinesOf,
  deliberationSentence,
  headerBlock,
  printedLines,
} from '../deliberations/figures.rules.ts';
import { blockWords } from '../deliberations/messages.ts';
import { profiles } from '../law/profiles.rules.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { correctionBlocks, correctionTitle } from '../minutes/corrections.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { type Member, memberList, memberName } from '../model/member-list.rules.ts';
import { modeOf, stampOf } from './extract.component.ts';
import type { ExtractDetails } from './extract.rules.ts';
import { extractNotes, extractTitles, extractWords } from './messages.ts';
import type { ActPublicity } from './publicity.rules.ts';
import { registerWords } from './register.messages.ts';
import { type DeliberationText, numberedArticles, openedWith } from './text.rules.ts';

/** `details` is null for a reader who may not see the names and the text yet. */
export function registerExtract(
  lang: Lang,
  act: Deliberation,
  publicity: ActPublicity,
  details: ExtractDetails | null,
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
  const meeting = act.date && w.meetingOf(formatPartialDate(act.date, lang));
  const numbered = act.number && w.numbered(act.number.text);
  const moments = [act.versions.at(-1)?.at, publicity.notedAt, details?.text?.at, last?.at];
  return {
    standard: 'a-2a',
    lang,
    title: extractTitles[act.standing][lang],
    subtitle: [act.assembly.name, meeting].filter(Boolean).join('\n'),
    centered: true,
    meta: sittingFacts(lang, act, details),
    blocks: [
      ...(notes.length > 0 ? [{ kind: 'note', text: notes.join(' ') } as const] : []),
      ...(details ? attendance(lang, details) : []),
      { kind: 'heading', level: 1, text: [numbered, act.title[lang]].filter(Boolean).join(' – ') },
      { kind: 'facts', rows: subjectFacts(lang, act) },
      ...decision(lang, act, details),
      ...vote(lang, act, details),
      ...correctionBlocks(act.corrections ?? [], lang, details?.members, act.sitting?.rank),
      ...(details ? [signatures(lang, details)] : []),
      ...(stamp?.length ? [{ kind: 'facts', rows: stamp } as const] : []),
      ...(stamp ? [{ kind: 'note', text: w.appeal } as const] : []),
    ],
    footer: [numbered, isDraft && e.draftFooter, act.standing === 'rehearsal' && extractNotes.rehearsal[lang]]
      .filter(Boolean)
      .join(' · '),
    at: new Date(Math.max(...moments.map((one) => one?.getTime() ?? 0))),
  };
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
      ? [...markdown(text.report), ...grounds(text), ...markdown(numberedArticles(text.articles))]
      : [],
    footer: '',
    at,
  };
}

function markdown(text = ''): PdfBlock[] {
  return text === '' ? [] : [{ kind: 'markdown', text }];
}

function grounds({ visas, recitals }: DeliberationText): PdfBlock[] {
  return [...markdown(openedWith('Vu', visas)), ...markdown(openedWith('Considérant', recitals))];
}

/** A fact that is not known has no line. */
function known(rows: readonly (readonly [label: string, value: string | null | undefined])[]): PdfFact[] {
  return rows.flatMap(([label, value]) => (value ? [{ label, value }] : []));
}

const attendanceLines: readonly BlockLine[] = ['inOffice', 'quorum', 'present', 'represented', 'voters'];

function counts(lang: Lang, act: Deliberation, keep: (line: BlockLine) => boolean): string {
  const block = headerBlock(act);
  return printedLines(act.mode, blockLinesOf(act))
    .filter((line) => keep(line) && block[line].value !== null)
    .map((line) => `${blockWords[line][lang]}${colon(lang)}${block[line].value}`.replaceAll(' ', '\u00a0'))
    .join(' · ');
}

function colon(lang: Lang): string {
  return lang === 'fr' ? '\u00a0: ' : ': ';
}

function sittingFacts(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfFact[] {
  const w = inLang(registerWords, lang);
  return known([
    [w.opened, details?.openedAt && formatInstant(details.openedAt, lang)],
    [w.place, details?.place],
    [w.convened, details?.convenedAt && formatDay(details.convenedAt, lang)],
    [w.chair, details?.chair && memberName(details.chair, lang)],
    [w.secretary, details && memberList(details.secretaries, lang)],
    [extractWords.members[lang], counts(lang, act, (line) => attendanceLines.includes(line))],
  ]);
}

function attendance(lang: Lang, { present, represented, absent, recused }: ExtractDetails): PdfBlock[] {
  const w = inLang(registerWords, lang);
  const name = (member: Member): string => memberName(member, lang);
  const proxies = represented.map(({ grantor, holder }) => w.proxy(name(grantor), name(holder)));
  const lines = known([
    [w.present, memberList(present, lang)],
    [w.represented, proxies.join(', ') || w.nobody],
    [w.absent, memberList(absent, lang) || w.nobody],
    [w.recused, memberList(recused, lang)],
  ]);
  return lines.map(({ label, value }) => ({ kind: 'paragraph', text: `${label}${colon(lang)}${value}.` }));
}

function subjectFacts(lang: Lang, { object, title, matter, rapporteur }: Deliberation): PdfFact[] {
  const e = inLang(extractWords, lang);
  return known([
    [e.object, object === title[lang] ? null : object],
    [e.matter, matter && `${matter.code} ${matter.name[lang]}`],
    [e.rapporteur, rapporteur?.name],
  ]);
}

function decision(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfBlock[] {
  const w = inLang(registerWords, lang);
  const text = details?.text;
  const isUnderCode = profiles[act.assembly.profile].rules.legalityControl.value !== 'none';
  const failed = act.outcome === 'rejected' || act.outcome === 'not_adopted';
  const paragraph = (sentence: string): PdfBlock => ({ kind: 'paragraph', text: sentence });
  return [
    ...(details?.closedSession ? [paragraph(w.closedSession)] : markdown(text?.report)),
    ...(isUnderCode && !text?.visas ? [paragraph(usualVisa(lang, act))] : []),
    ...(text ? grounds(text) : []),
    paragraph(deliberationSentence(act)[lang]),
    ...(failed && text?.articles ? [{ kind: 'heading', level: 2, text: w.notAdopted } as const] : []),
    ...markdown(numberedArticles(text?.articles ?? '')),
  ];
}

function usualVisa(lang: Lang, { outcome }: Deliberation): string {
  const e = inLang(extractWords, lang);
  if (outcome === 'noted') return e.recitalNoted;
  return outcome === 'appointed' ? e.recitalAppointed : e.recital;
}

function vote(lang: Lang, act: Deliberation, details: ExtractDetails | null): PdfBlock[] {
  const w = inLang(registerWords, lang);
  const e = inLang(extractWords, lang);
  const choices: Readonly<Record<string, string>> = w.choices;
  const rows = (details?.voices ?? []).map(({ member, by, choice, candidate }) => [
    by ? w.proxy(memberName(member, lang), memberName(by, lang)) : memberName(member, lang),
    candidate ?? choices[choice] ?? '',
  ]);
  const result = counts(lang, act, (line) => !attendanceLines.includes(line));
  return [
    {
      kind: 'facts',
      rows: known([
        [e.mode, modeOf(lang, act.mode)],
        [w.vote, result],
      ]),
    },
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
