import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatHour, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import { capitalised } from '../core/wording.rules.ts';
import { categoryOf } from '../law/item-kind.rules.ts';
import { type Member, memberList, memberName } from '../model/member-list.rules.ts';
import { correctionBlocks } from './corrections.rules.ts';
import { attendancePhrases } from './count-phrases.rules.ts';
import { attendanceBlocks, figuresLine, quorumVerdict } from './count-text.rules.ts';
import { itemBlocks, knownFacts, paragraph, stateWords } from './item-text.rules.ts';
import type { Minutes, MinutesItem } from './minutes.rules.ts';
import { minutesPhrases, outcomePhrases } from './phrases.rules.ts';

/** The text of minutes in one language: what is settled, hashed, then laid out as a page, a PDF, or a text to edit. */
export type MinutesText = Pick<PdfDocument, 'title' | 'meta' | 'blocks' | 'centered'> & {
  readonly subtitle: string;
  /** Absent from texts settled earlier, whose adoption and signatures keep their first wording. */
  readonly wording?: 2;
};

/** Words the minutes, with the twelve fields of L2121-15 CGCT: the same minutes give the same text. */
export function minutesText(minutes: Minutes, lang: Lang): MinutesText {
  const w = inLang(minutesPhrases, lang);
  const day = minutes.openedAt ?? minutes.lackOfQuorumAt ?? minutes.plannedAt;
  const notes = [minutes.standing === 'rehearsal' ? w.rehearsal : '', w.courtesy].filter((one) => one !== '');
  const hasRequest = minutes.items.some((item) => item.requests?.length);
  return {
    title: day === null ? w.untitled : w.title(formatDay(day, lang)),
    subtitle: `${minutes.assembly}, ${minutes.title[lang]}`,
    centered: true,
    wording: 2,
    meta: [],
    blocks: [
      ...(notes.length === 0 ? [] : [{ kind: 'note', text: notes.join(' ') } as const]),
      { kind: 'facts', rows: sittingFacts(minutes, lang) },
      heading(w.attendance),
      ...openingBlocks(minutes, lang),
      ...movementBlocks(minutes, lang),
      heading(w.agenda),
      decisionTable(minutes, lang),
      heading(w.examined),
      { kind: 'paragraph', muted: true, text: attendancePhrases.definitions[lang] },
      paragraph(hasRequest ? w.someRequests : w.noRequest),
      ...minutes.items.flatMap((item) => itemBlocks(item, lang)),
      paragraph(minutes.closedAt === null ? w.notClosed : w.closedAt(formatHour(minutes.closedAt, lang))),
      ...correctionBlocks(minutes.corrected?.corrections ?? [], lang, minutes.corrected?.members),
      signatureBlock(minutes, lang),
    ],
  };
}

function heading(text: string): PdfBlock {
  return { kind: 'heading', level: 1, text };
}

function sittingFacts(minutes: Minutes, lang: Lang): PdfFact[] {
  const w = inLang(minutesPhrases, lang);
  const moment = (at: Date | null): string => (at === null ? w.unknown : formatInstant(at, lang));
  const { place, venue, president, secretaries, lackOfQuorumAt } = minutes;
  const where = [place, venue === 'video' && w.video].filter(Boolean).join(', ');
  return knownFacts([
    [w.place, where || w.hall],
    [w.convened, minutes.convenedAt && formatDay(minutes.convenedAt, lang)],
    lackOfQuorumAt === null ? [w.opened, moment(minutes.openedAt)] : [w.lackOfQuorum, moment(lackOfQuorumAt)],
    [w.closed, moment(minutes.closedAt)],
    [w.president, president === null ? w.unknown : memberName(president, lang)],
    [
      w.secretaries(secretaries?.length ?? 1),
      secretaries ? memberList(secretaries, lang) : lackOfQuorumAt ? null : w.unknown,
    ],
  ]);
}

/** The attendance at the opening. It is given once: afterwards the minutes only tell what changes. */
function openingBlocks({ opening, quorum, represented, movements }: Minutes, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const check = quorum?.find((one) => one.on === 'opening');
  if (opening === null || !check) return [paragraph(capitalised(w.unknown))];
  const away = new Set([...opening.excused, ...opening.absent].map((one) => one.seat));
  const arrivals = movements.filter((one) => one.kind === 'arrived' && away.has(one.member.seat));
  const late = [...new Map(arrivals.map(({ member }) => [member.seat, member])).values()];
  const proxyDay = (grantor: Member): string => {
    const proxy = represented?.findLast(
      (one) => one.grantor.seat === grantor.seat && one.givenAt <= check.at,
    );
    return proxy ? formatPartialDate(proxy.writtenOn, lang) : '';
  };
  return [
    paragraph(figuresLine(opening.figures, ['inOffice', 'present', 'represented'], lang)),
    ...attendanceBlocks(opening, lang, { late, proxyDay }),
    paragraph(w.quorum(quorumVerdict(check, lang), check.present, check.required)),
  ];
}

interface Change {
  readonly at: Date;
  readonly text: string;
}

/** Arrivals, departures, proxies and suspensions after the opening, each placed against the agenda. */
function movementBlocks(minutes: Minutes, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  if (minutes.openedAt === null) return [];
  const changes = [
    ...presenceChanges(minutes, lang),
    ...proxyChanges(minutes, lang),
    ...suspensions(minutes, lang),
  ];
  if (changes.length === 0) return [paragraph(w.noMovement)];
  const rows = changes
    .toSorted((a, b) => a.at.getTime() - b.at.getTime())
    .map(({ at, text }) => [formatHour(at, lang), momentOf(minutes.items, at, lang), text]);
  return [{ kind: 'table', caption: w.movements, head: [w.hour, w.when, w.movement], rows }];
}

function momentOf(items: readonly MinutesItem[], at: Date, lang: Lang): string {
  const w = inLang(minutesPhrases, lang);
  const opened = items
    .flatMap(({ rank, openedAt, endedAt }) => (openedAt ? [{ rank, openedAt, endedAt }] : []))
    .sort((a, b) => a.openedAt.getTime() - b.openedAt.getTime());
  const next = opened.find((one) => one.endedAt === null || one.endedAt > at);
  if (!next) return w.afterItems;
  return next.openedAt < at ? w.duringItem(next.rank) : w.beforeItem(next.rank);
}

/** Those who arrive or leave in the same minute and at the same point of the agenda share a line. */
function presenceChanges({ movements, items }: Minutes, lang: Lang): Change[] {
  const lines = Map.groupBy(
    movements,
    ({ at, kind }) => `${formatHour(at, lang)} ${momentOf(items, at, lang)} ${kind}`,
  );
  return [...lines.values()].flatMap((steps) => {
    const who = memberList(
      steps.map((one) => one.member),
      lang,
    );
    return steps.slice(0, 1).map(({ at, kind }) => ({ at, text: minutesPhrases[kind][lang](who) }));
  });
}

function proxyChanges({ represented, opening, openedAt, closedAt }: Minutes, lang: Lang): Change[] {
  const w = inLang(minutesPhrases, lang);
  if (openedAt === null) return [];
  const listed = new Set(opening?.represented.map((one) => one.member.seat));
  return (represented ?? []).flatMap((one): Change[] => {
    const { givenAt, endedAt, state } = one;
    if (endedAt !== null && endedAt <= openedAt) return [];
    const [grantor, holder] = [memberName(one.grantor, lang), memberName(one.holder, lang)];
    const given = attendancePhrases.gaveProxy[lang](grantor, holder, formatPartialDate(one.writtenOn, lang));
    const hasEnded = state !== 'in_force' && endedAt !== null && (closedAt === null || endedAt <= closedAt);
    return [
      ...(givenAt > openedAt ? [{ at: givenAt, text: given }] : []),
      ...(givenAt <= openedAt && !listed.has(one.grantor.seat)
        ? [{ at: openedAt, text: w.notInUse(given) }]
        : []),
      ...(hasEnded ? [{ at: endedAt, text: w[state](grantor, holder) }] : []),
    ];
  });
}

function suspensions(minutes: Minutes, lang: Lang): Change[] {
  const w = inLang(minutesPhrases, lang);
  const resumed = (minutes.quorum ?? []).filter((one) => one.on === 'resumption');
  return [
    ...minutes.suspensions.map(({ from }) => ({ at: from, text: w.suspended })),
    ...resumed.map((one) => ({
      at: one.at,
      text: `${w.resumed} ${w.quorum(quorumVerdict(one, lang), one.present, one.required)}`,
    })),
  ];
}

function decisionTable({ items }: Minutes, lang: Lang): PdfBlock {
  const w = inLang(minutesPhrases, lang);
  const outcome = (item: MinutesItem): string => {
    if (item.decision === null)
      return item.state === 'noted' ? w.noVote : capitalised(stateWords(item, lang));
    if (item.decision.mode === 'no_ballot') return w.noBallot;
    return capitalised(
      outcomePhrases[categoryOf(item.kind) === 'election' ? 'elected' : item.decision.outcome][lang],
    );
  };
  return {
    kind: 'table',
    caption: w.deliberations,
    head: [w.item, w.object, w.resolution, w.decision],
    rows: items.map((item) => [
      String(item.rank),
      item.title[lang],
      item.number ? w.numbered(item.number) : '',
      outcome(item),
    ]),
  };
}

/** The president and the secretaries sign (L2121-15 CGCT). */
function signatureBlock({ president, secretaries }: Minutes, lang: Lang): PdfBlock {
  const w = inLang(minutesPhrases, lang);
  return {
    kind: 'signatures',
    text: w.signers,
    signers: [
      { capacity: w.president, name: president ? memberName(president, lang) : '' },
      ...(secretaries ?? []).map((one) => ({ capacity: w.secretaries(1), name: memberName(one, lang) })),
    ],
  };
}

/** Both languages as canonical JSON: what a settled version stores and hashes. */
export function minutesContent(minutes: Minutes): string {
  const text = { fr: minutesText(minutes, 'fr'), en: minutesText(minutes, 'en') };
  // Through JSON once: what is hashed is what will be read back, nothing else.
  return canonicalJson(JSON.parse(JSON.stringify(text)) as Json);
}
