// One item in words. Extracts print its amendments, its decision and its votes with the same functions as the minutes.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { capitalised } from '../core/wording.rules.ts';
import { deliberationSentence } from '../deliberations/figures.rules.ts';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import { groundsOf, markdownBlocks, numberedArticles } from '../model/resolution-text.rules.ts';
import {
  attendanceFact,
  type NamesShown,
  quorumFacts,
  semicolon,
  voteFacts,
  withCommune,
} from './count-text.rules.ts';
import {
  adoptedAmendments,
  isTextOutdated,
  type MinutesItem,
  type MinutesVote,
  standingVote,
} from './minutes.rules.ts';
import { minutesPhrases, recusalPhrases, requestPhrase, speechKinds } from './phrases.rules.ts';

export function paragraph(text: string): PdfBlock {
  return { kind: 'paragraph', text };
}

/** A fragment as a sentence: a capital, a full stop. */
export function sentence(text: string): string {
  const begun = capitalised(text);
  return begun.endsWith('.') ? begun : `${begun}.`;
}

/** A fact that is not known has no line. */
export function knownFacts(
  rows: readonly (readonly [label: string, value: string | null | undefined])[],
): PdfFact[] {
  return rows.flatMap(([label, value]) => (value ? [{ label, value }] : []));
}

function facts(rows: readonly PdfFact[]): PdfBlock[] {
  return rows.length === 0 ? [] : [{ kind: 'facts', rows }];
}

/** A count stays on one page, unless its names would fill much of it. */
function countBlock(rows: readonly PdfFact[]): PdfBlock {
  const length = rows.reduce((sum, row) => sum + row.value.length, 0);
  return { kind: 'facts', rows, ...(length < 1500 && { together: true }) };
}

/** The sentence of a decision, on the same page as the count that follows it. */
export function decisionParagraph(text: string): PdfBlock {
  return { kind: 'paragraph', text, keepWithNext: true };
}

export function annexFacts({ annexes }: MinutesItem, lang: Lang): PdfFact[] {
  return knownFacts([[minutesPhrases.annexes[lang](annexes.length), annexes.join(semicolon(lang))]]);
}

/** How an item ended when nothing was decided: « retiré », « reporté », « non examiné ». */
export function stateWords({ state }: Pick<MinutesItem, 'state'>, lang: Lang): string {
  return state === 'scheduled' ? minutesPhrases.notReachedItem[lang] : itemStates.states[state][lang];
}

/** What the minutes say of one item, in the order in which it happened (L2121-15, L2121-21 CGCT). */
export function itemBlocks(item: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const title: PdfBlock = { kind: 'heading', level: 2, text: w.itemTitle(item.rank, item.title[lang]) };
  if (item.openedAt === null) return [title, paragraph(sentence(stateWords(item, lang)))];
  return [
    title,
    ...facts([
      ...knownFacts([
        [w.resolution, item.number && w.numbered(item.number)],
        [w.object, item.object === item.title[lang] ? null : item.object],
        [w.rapporteur, item.rapporteur],
        [w.president, item.chair && memberName(item.chair, lang)],
        [w.report, item.decision && item.report],
      ]),
      ...annexFacts(item, lang),
      ...quorumFacts(item.quorum, lang),
    ]),
    ...interestBlocks(item, lang),
    ...(item.closedSession
      ? [paragraph(w.closedSession)]
      : markdownBlocks(item.text?.report || item.note, 2)),
    ...discussionBlocks(item, lang),
    ...(item.requests ?? []).map((one) => paragraph(requestPhrase[lang](memberList(one.members, lang), one))),
    ...amendmentBlocks(item, lang, 'all'),
    ...earlierVoteBlocks(item, lang, 'all'),
    ...decisionBlocks(item, lang),
  ];
}

function decisionBlocks(item: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const { decision, text } = item;
  if (decision === null)
    return [paragraph(item.state === 'noted' ? w.noDecision : sentence(stateWords(item, lang)))];
  return [
    { kind: 'heading', level: 3, text: w.decision },
    ...markdownBlocks(text && groundsOf(text), 2),
    decisionParagraph(deliberationSentence({ standing: 'real', ...decision })[lang]),
    ...resultBlocks(item, lang, 'all'),
    ...articleBlocks(item, lang),
  ];
}

/** The articles, and whether they already include the adopted amendments. */
export function articleBlocks(item: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const articles = item.text?.articles ?? '';
  const numbers = adoptedAmendments(item).map((one) => one.number);
  const amended = isTextOutdated(item) ? w.amendedBy : w.asAmended;
  const isRejected = item.decision?.outcome === 'rejected' || item.decision?.outcome === 'not_adopted';
  if (articles === '') return [];
  return [
    ...(isRejected ? [paragraph(w.notAdopted)] : []),
    ...markdownBlocks(numberedArticles(articles), 2),
    ...(numbers.length > 0 ? [paragraph(amended(numbers))] : []),
  ];
}

function discussionBlocks({ speeches, summary, closedSession }: MinutesItem, lang: Lang): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  const speakers = new Set(
    speeches.map((one) => `${one.speaker} (${one.group ?? speechKinds[one.kind][lang]})`),
  );
  if (summary === null && speakers.size === 0) return closedSession ? [] : [paragraph(w.noSpeech)];
  return [
    { kind: 'heading', level: 3, text: w.discussion },
    ...(speakers.size > 0 ? [paragraph(w.speakers([...speakers].join(semicolon(lang))))] : []),
    ...(summary === null ? [] : [paragraph(summary)]),
  ];
}

/** Who declared an interest in the item, by kind. */
export function interestBlocks({ recusals }: MinutesItem, lang: Lang): PdfBlock[] {
  return [...Map.groupBy(recusals, (one) => one.kind)].map(([kind, declared]) => {
    const members = declared.map((one) => one.member);
    return paragraph(sentence(recusalPhrases[kind][lang](memberList(members, lang), members.length)));
  });
}

/** Each amendment with its author, its text and its own vote. */
export function amendmentBlocks({ amendments }: MinutesItem, lang: Lang, shown: NamesShown): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  return amendments.flatMap((one): PdfBlock[] => {
    const author = typeof one.author === 'string' ? one.author : memberName(withCommune(one.author), lang);
    const vote = standingVote(one);
    return [
      { kind: 'heading', level: 3, text: w.amendment(one.number, author) },
      { kind: 'quote', text: one.text },
      ...earlierVoteBlocks(one, lang, shown),
      decisionParagraph(
        sentence(w.amendmentResult(one.number, vote?.result?.wording[lang] ?? stateWords(one, lang))),
      ),
      ...voteBlocks(vote, lang, shown),
    ];
  });
}

/** Cancelled votes, and every round of an election. */
export function earlierVoteBlocks(
  item: Pick<MinutesItem, 'votes'> & Partial<Pick<MinutesItem, 'decision'>>,
  lang: Lang,
  shown: NamesShown,
): PdfBlock[] {
  const w = inLang(minutesPhrases, lang);
  return item.votes.flatMap((vote): PdfBlock[] => {
    const { result, round } = vote;
    if (result === null)
      return [paragraph(w.annulled(ballotModes[vote.mode][lang], formatHour(vote.at, lang)))];
    if (round === null) return [];
    const isDecision = result.wording.fr === item.decision?.wording.fr;
    return [
      {
        kind: 'heading',
        level: 3,
        text: [round.post?.[lang], w.round(round.round)].filter(Boolean).join(', '),
      },
      ...voteBlocks(vote, lang, shown),
      ...(isDecision ? [] : [paragraph(sentence(result.wording[lang]))]),
    ];
  });
}

/** The count of the vote that decided the item, or the attendance where there was none. Rounds are given earlier. */
export function resultBlocks(item: MinutesItem, lang: Lang, shown: NamesShown): PdfBlock[] {
  const vote = standingVote(item);
  if (vote) return vote.round ? [] : voteBlocks(vote, lang, shown);
  const w = inLang(minutesPhrases, lang);
  const how =
    item.decision?.mode === 'no_ballot'
      ? { label: w.mode, value: `${w.noBallot} (L2121-21 CGCT)` }
      : { label: w.vote, value: w.noVote };
  return item.count ? [countBlock([attendanceFact(item.count, lang), how])] : [];
}

function voteBlocks(vote: MinutesVote | null, lang: Lang, shown: NamesShown): PdfBlock[] {
  return vote?.count ? [countBlock(voteFacts(vote, vote.count, lang, shown))] : [];
}
