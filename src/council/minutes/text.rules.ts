import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatHour, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import { capitalised, citation } from '../core/wording.rules.ts';
import { deliberationSentence } from '../deliberations/figures.rules.ts';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import { correctionBlocks } from './corrections.rules.ts';
import {
  type Minutes,
  type MinutesItem,
  type MinutesProxy,
  type MinutesQuorum,
  type MinutesVoice,
  type MinutesVote,
  type Movement,
  standingVote,
} from './minutes.rules.ts';
import {
  countPhrases,
  minutesPhrases,
  quorumMoments,
  recusalPhrases,
  requestPhrase,
  senses,
  speechKinds,
} from './phrases.rules.ts';

/** « Adopté à l'unanimité », « retiré », « reporté »…: what became of an item, in the words of its proclamation. */
export function decisionWords(
  item: Pick<MinutesItem, 'state' | 'votes' | 'withoutVote'>,
  lang: Lang,
): string {
  if (item.withoutVote) return item.withoutVote[lang];
  const result = item.state === 'voted' ? standingVote(item)?.result : null;
  if (item.state === 'scheduled') return minutesPhrases.notReachedItem[lang];
  return result?.wording[lang] ?? itemStates.states[item.state][lang];
}

/** What minutes say of one item: report, discussion, requests, interests, ballots (L2121-15, L2121-21 CGCT). */
export function itemBlocks(item: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const title: PdfBlock = { kind: 'heading', level: 2, text: itemTitle(item, lang) };
  if (item.nature === 'amendment') return [title, ...amendmentBlocks(item, lang)];
  if (item.openedAt === null) return [title, paragraph(sentence(decisionWords(item, lang)))];
  return [
    title,
    {
      kind: 'facts',
      rows: [
        { label: w.object, value: item.object },
        ...(item.rapporteur === null ? [] : [{ label: w.rapporteur, value: item.rapporteur }]),
        ...(item.chair === null ? [] : [{ label: w.president, value: memberName(item.chair, lang) }]),
        { label: w.report, value: item.report ?? w.noReport },
      ],
    },
    { kind: 'heading', level: 3, text: w.discussion },
    ...speechBlocks(item, lang),
    ...(item.closedSession ? [paragraph(w.closedSession)] : []),
    paragraph(item.summary ?? w.noSummary),
    { kind: 'heading', level: 3, text: w.requests },
    ...requestBlocks(item, lang),
    ...recusalBlocks(item, lang),
    ...item.votes.flatMap((vote) => voteBlocks(vote, lang)),
    // A vote may have been annulled, or a round have elected nobody, before the item ended otherwise.
    ...(item.state === 'voted' ? [] : [paragraph(endWords(item, lang))]),
  ];
}

/** How an item ended otherwise than by a vote; what was noted says that there was none. */
function endWords(item: MinutesItem, lang: Lang): string {
  const said = sentence(decisionWords(item, lang));
  return item.state === 'noted' ? `${said} ${minutesPhrases.noVote[lang]}` : said;
}

/** « Point 2 : … »; the title of an amendment already says which one it is, and to which item. */
export function itemTitle(item: Pick<MinutesItem, 'nature' | 'rank' | 'title'>, lang: Lang): string {
  const title = item.title[lang];
  return item.nature === 'amendment' ? title : minutesPhrases.itemTitle[lang](item.rank, title);
}

/** An amendment was discussed with its text: what is told of it is what it said and how it was voted. */
function amendmentBlocks(item: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  return [
    paragraph(item.report ?? w.noReport),
    ...item.votes.flatMap((vote) => voteBlocks(vote, lang)),
    ...(item.votes.length > 0 ? [] : [paragraph(sentence(decisionWords(item, lang)))]),
  ];
}

function speechBlocks({ speeches }: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (speeches.length === 0) return [];
  const rows = speeches.map((one) => [
    formatHour(one.at, lang),
    one.speaker,
    one.group ?? speechKinds[one.kind][lang],
    length(one.seconds),
  ]);
  return [{ kind: 'table', caption: w.speakers, head: [w.hour, w.speaker, w.group, w.duration], rows }];
}

function requestBlocks({ requests }: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (requests === null) return [paragraph(w.unknown)];
  if (requests.length === 0) return [paragraph(w.noRequest)];
  return requests.map((one) => paragraph(requestPhrase[lang](memberList(one.members, lang), one)));
}

function recusalBlocks({ recusals }: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (recusals.length === 0) return [];
  const kinds = [
    'personal_interest',
    'designated_by_law',
    'procurement',
    'accounts_withdrawal',
    'representative',
    'several_mandates',
    'exempt_body',
  ] as const;
  const said = kinds.flatMap((kind) => {
    const members = recusals.filter((one) => one.kind === kind).map((one) => one.member);
    if (members.length === 0) return [];
    return [paragraph(sentence(recusalPhrases[kind][lang](memberList(members, lang), members.length)))];
  });
  return [{ kind: 'heading', level: 3, text: w.recusals }, ...said];
}

function voteBlocks(vote: MinutesVote, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const mode = ballotModes[vote.mode][lang];
  const hour = formatHour(vote.at, lang);
  if (vote.result === null) return [paragraph(w.annulled(mode, hour))];
  const { outcome, wording } = vote.result;
  return [
    { kind: 'heading', level: 3, text: w.ballot(mode, hour) },
    // A nomination is counted by candidate: its wording gives each count, and it has no sides.
    ...(elects(outcome) ? [] : [countTable(vote.mode, vote.result, lang)]),
    paragraph(
      elects(outcome)
        ? sentence(wording[lang])
        : deliberationSentence({ standing: 'real', outcome, wording })[lang],
    ),
    ...(vote.mode === 'secret' ? [paragraph(w.secretBallot)] : []),
    ...voiceBlocks(vote, lang),
  ];
}

function elects(outcome: string): outcome is 'appointed' | 'not_appointed' {
  return outcome === 'appointed' || outcome === 'not_appointed';
}

/** The header block: members, voters, votes cast; blanks and nulls of a secret ballot stand apart. */
function countTable(
  mode: MinutesVote['mode'],
  result: Omit<NonNullable<MinutesVote['result']>, 'outcome' | 'wording'>,
  lang: Lang,
): PdfBlock {
  const w = inLang(minutesPhrases, lang);
  const { counted, inOffice, present, represented } = result;
  const cast = counted.for + counted.against;
  const lines: Readonly<Partial<Record<keyof typeof countPhrases, number>>> = {
    inOffice,
    present,
    represented,
    voters: cast + counted.abstain + counted.blank + counted.null,
    cast,
    for: counted.for,
    against: counted.against,
    abstain: counted.abstain,
    ...(mode === 'secret' ? { blank: counted.blank, null: counted.null } : {}),
    notTakingPart: counted.notTakingPart,
  };
  const rows = Object.entries(lines).map(([key, value]) => {
    const label = countPhrases[key as keyof typeof countPhrases][lang];
    const deemed =
      key === 'abstain' && counted.deemedAbstaining > 0 ? w.deemed(counted.deemedAbstaining) : '';
    return [deemed === '' ? label : `${label} (${deemed})`, String(value)];
  });
  return { kind: 'table', caption: w.count, head: [w.count, w.howMany], rows };
}

function voiceBlocks({ voices, left, silent, named: hands = [] }: MinutesVote, lang: Lang): PdfBlock[] {
  const row = ({ position, members }: (typeof hands)[number]): { label: string; value: string } => ({
    label: (position === 'none' ? minutesPhrases.silent : senses[position])[lang],
    value: memberList(members, lang),
  });
  if (hands.length > 0) return [{ kind: 'facts', rows: hands.map(row) }];
  if (voices === null) return [];
  const w = inLang(minutesPhrases, lang);
  const sides = (['for', 'against', 'abstain'] as const).filter(
    (choice) => choice === 'abstain' || voices.every((one) => one.candidate === null),
  );
  const named = [...new Set(voices.flatMap((one) => one.candidate ?? []))].toSorted();
  const choices = [
    ...sides.map((choice) => ({
      label: senses[choice][lang],
      holds: (one: MinutesVoice) => one.choice === choice,
    })),
    ...named.map((name) => ({ label: name, holds: (one: MinutesVoice) => one.candidate === name })),
  ];
  const rows = choices.map(({ label, holds }) => {
    const given = voices.filter(holds);
    const own = given.filter((one) => one.by === null).map((one) => one.member);
    const proxied = given.flatMap(({ member, by }) =>
      by === null ? [] : [w.byProxy(memberName(member, lang), memberName(by, lang))],
    );
    const said = [...(own.length === 0 ? [] : [memberList(own, lang)]), ...proxied].join(', ');
    return { label, value: said === '' ? w.nobody : said };
  });
  const others = [
    { label: w.leftDeemed, members: left ?? [] },
    { label: w.silent, members: silent ?? [] },
  ].flatMap(({ label, members }) =>
    members.length === 0 ? [] : [{ label, value: memberList(members, lang) }],
  );
  return [
    { kind: 'heading', level: 3, text: w.voices },
    { kind: 'facts', rows: [...rows, ...others] },
  ];
}

function paragraph(text: string): PdfBlock {
  return { kind: 'paragraph', text };
}

/** A fragment as a sentence: a capital, a full stop. */
export function sentence(text: string): string {
  const begun = capitalised(text);
  return begun.endsWith('.') ? begun : `${begun}.`;
}

function length(seconds: number): string {
  return `${Math.floor(seconds / 60)} min ${String(seconds % 60).padStart(2, '0')} s`;
}

/** The text of minutes in one language: what is settled, hashed, then laid out as a page, a PDF, or a text to edit. */
export type MinutesText = Pick<PdfDocument, 'title' | 'meta' | 'blocks'> & { readonly subtitle: string };

/** Words the minutes in the order of the twelve fields of L2121-15 CGCT: the same minutes give the same text. */
export function minutesText(minutes: Minutes, lang: Lang): MinutesText {
  const w = inLang(minutesPhrases, lang);
  const day = minutes.openedAt ?? minutes.lackOfQuorumAt ?? minutes.plannedAt;
  const notes = [minutes.standing === 'rehearsal' ? w.rehearsal : '', w.courtesy].filter((one) => one !== '');
  return {
    title: day === null ? w.untitled : w.title(formatDay(day, lang)),
    subtitle: `${minutes.assembly}, ${minutes.title[lang]}`,
    meta: [],
    blocks: [
      ...(notes.length === 0 ? [] : [{ kind: 'note', text: notes.join(' ') } as const]),
      heading(w.time),
      { kind: 'facts', rows: timeFacts(minutes, lang) },
      heading(w.chair),
      { kind: 'facts', rows: chairFacts(minutes, lang) },
      heading(w.present),
      ...presentBlocks(minutes, lang),
      heading(w.represented),
      ...proxyBlocks(minutes.represented ?? [], lang),
      heading(w.secretaries),
      paragraph(sentence(minutes.secretaries === null ? w.unknown : memberList(minutes.secretaries, lang))),
      heading(w.quorum),
      ...quorumBlocks(minutes.quorum ?? [], lang),
      heading(w.agenda),
      {
        kind: 'list',
        items: minutes.items.filter((item) => item.nature === 'item').map((item) => itemTitle(item, lang)),
      },
      heading(w.deliberations),
      decisionTable(minutes, lang),
      heading(w.examined),
      ...minutes.items.flatMap((item) => itemBlocks(item, lang)),
      ...correctionBlocks(minutes.corrected?.corrections ?? [], lang, minutes.corrected?.members),
    ],
  };
}

function heading(text: string): PdfBlock {
  return { kind: 'heading', level: 1, text };
}

function timeFacts(minutes: Minutes, lang: Lang): PdfFact[] {
  const w = inLang(minutesPhrases, lang);
  const moment = (label: string, at: Date | null) => ({
    label,
    value: at === null ? w.unknown : formatInstant(at, lang),
  });
  return [
    ...(minutes.plannedAt === null ? [] : [moment(w.planned, minutes.plannedAt)]),
    minutes.lackOfQuorumAt === null
      ? moment(w.opened, minutes.openedAt)
      : moment(w.lackOfQuorum, minutes.lackOfQuorumAt),
    ...minutes.suspensions.map(({ from, to }) => ({
      label: w.suspended,
      value: w.from(formatHour(from, lang), to === null ? w.notResumed : formatHour(to, lang)),
    })),
    moment(w.closed, minutes.closedAt),
    { label: w.place, value: w[minutes.venue] },
  ];
}

function chairFacts(minutes: Minutes, lang: Lang): PdfFact[] {
  const w = inLang(minutesPhrases, lang);
  const { president } = minutes;
  return [
    { label: w.president, value: president === null ? w.unknown : memberName(president, lang) },
    ...minutes.items.flatMap(({ rank, chair }) =>
      chair === null ? [] : [{ label: w.chairOf(rank), value: memberName(chair, lang) }],
    ),
  ];
}

function presentBlocks(minutes: Minutes, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const { present, movements } = minutes;
  if (present === null) return [paragraph(w.unknown)];
  return [
    paragraph(w.presentCount(new Set(present.map((one) => one.seat)).size, minutes.inOffice)),
    paragraph(sentence(memberList(present, lang))),
    movements.length === 0 ? paragraph(w.noMovement) : movementTable(movements, lang),
  ];
}

/** Those who arrive or leave at the same minute share a line. */
function movementTable(movements: readonly Movement[], lang: Lang): PdfBlock {
  const w = inLang(minutesPhrases, lang);
  const lines = Map.groupBy(movements, (one) => `${formatHour(one.at, lang)} ${one.kind}`);
  return {
    kind: 'table',
    caption: w.movements,
    head: [w.hour, w.movement, w.members],
    rows: [...lines.values()].map((steps) => {
      const first = steps[0];
      if (first === undefined) return [];
      const members = steps.map((one) => one.member);
      return [formatHour(first.at, lang), w[first.kind], memberList(members, lang)];
    }),
  };
}

function proxyBlocks(proxies: readonly MinutesProxy[], lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (proxies.length === 0) return [paragraph(w.noProxy)];
  const end = ({ state, endedAt }: MinutesProxy) => {
    if (state === 'in_force' || endedAt === null) return w.whole;
    return w[state](formatHour(endedAt, lang));
  };
  const rows = proxies.map((one) => [
    memberName(one.grantor, lang),
    memberName(one.holder, lang),
    formatPartialDate(one.writtenOn, lang),
    end(one),
  ]);
  return [{ kind: 'table', caption: w.proxies, head: [w.grantor, w.holder, w.writtenOn, w.ended], rows }];
}

function quorumBlocks(found: readonly MinutesQuorum[], lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (found.length === 0) return [paragraph(w.unknown)];
  const moment = (one: MinutesQuorum) => quorumMoments[one.on][lang](one.rank ?? 0);
  return [
    {
      kind: 'table',
      caption: w.quorumCaption,
      head: [w.when, w.hour, w.inOffice, w.notCounted, w.presentColumn, w.required, w.result],
      rows: found.map((one) => [
        moment(one),
        formatHour(one.at, lang),
        String(one.inOffice),
        String(one.notCounted),
        String(one.present),
        String(one.required),
        one.exempt !== null
          ? w.notAsked(citation(one.exempt, lang))
          : one.reached === 'reached'
            ? w.reached
            : w.notReached,
      ]),
    },
    { kind: 'heading', level: 2, text: w.counted },
    {
      kind: 'facts',
      rows: found.map((one) => ({
        label: `${moment(one)}, ${formatHour(one.at, lang)}`,
        value: one.members.length === 0 ? w.nobody : memberList(one.members, lang),
      })),
    },
  ];
}

function decisionTable(minutes: Minutes, lang: Lang): PdfBlock {
  const w = inLang(minutesPhrases, lang);
  return {
    kind: 'table',
    caption: w.deliberations.replace(/^8\. /, ''),
    head: [w.item, w.number, w.object, w.decision],
    rows: minutes.items.map((item) => [
      item.nature === 'amendment' ? item.title[lang] : String(item.rank),
      item.number ?? (standingVote(item) === null && item.withoutVote === null ? '' : w.unknown),
      item.object,
      decisionWords(item, lang),
    ]),
  };
}
