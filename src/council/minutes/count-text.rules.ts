// A count in words, the same in minutes and in extracts.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { capitalised, citation } from '../core/wording.rules.ts';
import type { BlockLine } from '../deliberations/figures.rules.ts';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { type RoundCounts, roundLines } from '../model/election.rules.ts';
import { type Member, memberList, memberName } from '../model/member-list.rules.ts';
import { attendancePhrases } from './count-phrases.rules.ts';
import type { Count, Figures, MinutesQuorum, MinutesVote, Voter } from './minutes.rules.ts';
import { figurePhrases } from './phrases.rules.ts';

const separator = '\u00a0· ';

function colon(lang: Lang): string {
  return lang === 'fr' ? '\u00a0: ' : ': ';
}

export function semicolon(lang: Lang): string {
  return lang === 'fr' ? '\u00a0; ' : '; ';
}

/** « Présents : 53 », kept on one line. */
function figure(label: string, value: number, lang: Lang): string {
  return `${label}${colon(lang)}${value}`.replaceAll(' ', '\u00a0');
}

/** The known figures among `lines`, each with its note. */
export function figuresLine(
  figures: Figures,
  lines: readonly BlockLine[],
  lang: Lang,
  notes: Partial<Record<BlockLine, string>> = {},
): string {
  return lines
    .flatMap((line) => {
      const value = figures[line];
      const note = notes[line] ? ` (${notes[line]})` : '';
      return value === null ? [] : [figure(figurePhrases[line][lang], value, lang) + note];
    })
    .join(separator);
}

/** The figures of a vote for and against. Only a secret ballot has blanks and nulls. */
export function resultLine(figures: Figures, mode: string | null, lang: Lang): string {
  const papers = mode === 'secret' ? (['blank', 'null'] as const) : [];
  const optional = figures.notTakingPart === 0 ? [] : (['notTakingPart'] as const);
  return figuresLine(figures, ['voters', 'cast', 'for', 'against', 'abstain', ...papers, ...optional], lang);
}

/** Members in office, present and represented, saying whom those figures include. */
export function attendanceFact(count: Count, lang: Lang): PdfFact {
  const w = inLang(attendancePhrases, lang);
  const note = (...parts: readonly (readonly [number, (count: number) => string])[]): string => {
    const said = parts.filter(([size]) => size > 0).map(([size, phrase]) => phrase(size));
    return said.length === 0 ? '' : w[count.mode === null ? 'excluding' : 'including'](said.join(', '));
  };
  const notes = {
    present: note([count.withdrawn.length, w.withdrawnCount], [count.left.length, w.leftCount]),
    represented: note([count.voidProxies.length, w.voidCount]),
  };
  return {
    label: count.mode === null ? w.atDecision : w.atVote,
    value: figuresLine(count.figures, ['inOffice', 'present', 'represented'], lang, notes),
  };
}

export function quorumVerdict({ exempt, reached }: MinutesQuorum, lang: Lang): string {
  const w = inLang(attendancePhrases, lang);
  return exempt === null ? w[reached] : w.notAsked(citation(exempt, lang));
}

/** Each check of the quorum when an item was opened. */
export function quorumFacts(checks: readonly MinutesQuorum[], lang: Lang): PdfFact[] {
  const w = inLang(attendancePhrases, lang);
  return checks.map((one) => {
    const note = one.notCounted > 0 ? ` (${w.notCounted(one.notCounted)})` : '';
    const verdict = capitalised(quorumVerdict(one, lang));
    return {
      label: w.quorum,
      value: `${verdict}${colon(lang)}${w.quorumOf(one.present, one.required)}${note}`,
    };
  });
}

function voterNames(voters: readonly Voter[], lang: Lang): string[] {
  const own = voters.filter((one) => one.by === null).map((one) => one.member);
  const proxied = voters.flatMap(({ member, by }) =>
    by === null ? [] : [attendancePhrases.proxy[lang](memberName(member, lang), memberName(by, lang))],
  );
  return [...(own.length === 0 ? [] : [memberList(own, lang)]), ...proxied];
}

/** Who voted against, abstained and took no part. Every voice that the figures count is named, or said to be unnamed. */
function nameFacts(count: Count, lang: Lang, hidesVotes: boolean): PdfFact[] {
  const w = inLang(attendancePhrases, lang);
  const name = (member: Member): string => memberName(member, lang);
  const { figures, against, abstaining, left, withdrawn, voidProxies, notVoting } = count;
  const row = (
    label: (count: number) => string,
    total: number | null,
    named: number,
    names: readonly string[],
  ): PdfFact[] => {
    const unnamed = (total ?? 0) - named;
    const all = unnamed > 0 && count.mode === 'ordinary' ? [...names, w.unnamed(unnamed)] : names;
    return all.length === 0
      ? []
      : [{ label: label(Math.max(total ?? 0, named)), value: all.join(semicolon(lang)) }];
  };
  const noPart = row(
    w.notTakingPart,
    figures.notTakingPart,
    withdrawn.length + voidProxies.length + notVoting.length,
    [
      ...withdrawn.map((one) => w.withdraws(name(one))),
      ...voidProxies.map(({ member, by }) => w.voidProxy(name(member), name(by ?? member))),
      ...voterNames(notVoting, lang),
    ],
  );
  if (hidesVotes) return noPart;
  return [
    ...row(w.against, figures.against, against.length, voterNames(against, lang)),
    ...row(w.abstaining, figures.abstain, abstaining.length + left.length, [
      ...voterNames(abstaining, lang),
      ...left.map((one) => w.left(name(one))),
    ]),
    ...noPart,
  ];
}

/** In a roll call, who voted for the text or for each candidate (L2121-21 CGCT). */
function supporterFacts({ voices }: Count, lang: Lang): PdfFact[] {
  const supporters = (voices ?? []).filter((one) => one.choice === 'for' || one.choice === 'candidate');
  const label = attendancePhrases.for[lang];
  return [...Map.groupBy(supporters, (one) => one.candidate)].map(([candidate, voters]) => ({
    label: [label(voters.length), candidate].filter(Boolean).join(' '),
    value: voterNames(voters, lang).join(semicolon(lang)),
  }));
}

/** Which votes are named: all those of a roll call, all but the votes for, or none. */
export type NamesShown = 'all' | 'exceptions' | 'none';

/** One proclaimed vote: attendance, figures and names. */
export function voteFacts(vote: MinutesVote, count: Count, lang: Lang, shown: NamesShown): PdfFact[] {
  const { mode } = vote;
  const label = capitalised(ballotModes[mode][lang]);
  return [
    attendanceFact(count, lang),
    ...(vote.round
      ? roundFacts(label, vote.round, lang)
      : [{ label, value: resultLine(count.figures, mode, lang) }]),
    ...(shown === 'all' ? supporterFacts(count, lang) : []),
    ...nameFacts(count, lang, shown === 'none'),
  ];
}

function roundFacts(label: string, round: RoundCounts, lang: Lang): PdfFact[] {
  const w = inLang(attendancePhrases, lang);
  const lines = roundLines(round).flatMap((line) =>
    line.value === null ? [] : figure(line.label[lang], line.value, lang),
  );
  const votes = round.candidates.map(({ name, votes }) => `${name}${colon(lang)}${votes}`);
  return [
    { label, value: lines.join(separator) },
    { label: w.votesOf, value: votes.join(semicolon(lang)) },
  ];
}

/** The member with their commune after the name. */
export function withCommune(member: Member): Member {
  const { commune, name, substituteOf } = member;
  if (!commune) return member;
  if (substituteOf?.name) return { ...member, substituteOf: { name: `${substituteOf.name} (${commune})` } };
  return name === null ? member : { ...member, name: `${name} (${commune})` };
}

/** Present, represented, excused and absent, with each member's commune. `late` are taken out of the last two. */
export function attendanceBlocks(
  count: Count,
  lang: Lang,
  { late = [], proxyDay }: { readonly late?: readonly Member[]; proxyDay?(grantor: Member): string } = {},
): PdfBlock[] {
  const w = inLang(attendancePhrases, lang);
  const line = (label: string, size: number, names: string): PdfBlock => ({
    kind: 'paragraph',
    text: size === 0 ? `${label}${colon(lang)}${w.nobody}.` : `${label} (${size})${colon(lang)}${names}.`,
  });
  const members = (label: string, all: readonly Member[]): PdfBlock =>
    line(label, all.length, memberList(all.map(withCommune), lang));
  const proxies = (label: string, all: readonly Voter[]): PdfBlock => {
    const said = all.map(({ member, by }) =>
      w.gaveProxy(
        memberName(withCommune(member), lang),
        memberName(by ?? member, lang),
        proxyDay?.(member) ?? '',
      ),
    );
    return line(label, all.length, said.join(semicolon(lang)));
  };
  const neverCame = (one: Member): boolean => !late.some((each) => each.seat === one.seat);
  // An empty list may only mean that nobody recorded the excuses, so it has no line.
  const excused = count.excused.filter(neverCame);
  return [
    members(w.present, count.present),
    ...(count.mode === null && count.withdrawn.length > 0 ? [members(w.withdrawnList, count.withdrawn)] : []),
    proxies(w.represented, count.represented),
    ...(count.voidProxies.length > 0 ? [proxies(w.voidProxies, count.voidProxies)] : []),
    ...(late.length > 0 ? [members(w.late, late)] : []),
    ...(count.departed.length > 0 ? [members(w.departed, count.departed)] : []),
    ...(excused.length > 0 ? [members(w.excused, excused)] : []),
    members(w.absent, count.absent.filter(neverCame)),
  ];
}
