import type { CitedDeliberation } from '#council/public.ts';
import { sumAmounts, targetText } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Item } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import {
  blockPart,
  type DesignedDocument,
  type DocumentPart,
  numberedNotes,
} from '#kit/pdf/designed-document.ts';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { answerBlocks as replyBlocks } from '#kit/questionnaire/reading/shown.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { blockNotes } from '../../model/block-notes.rules.ts';
import { type CallCriterion, repeatsItsName } from '../../model/call-content.rules.ts';
import type { DepositCommitment, Filled, Frozen } from '../../model/deposit-content.rules.ts';
import { colleges, holders } from '../../model/governance.rules.ts';
import { isSecured } from '../../model/plan.rules.ts';
import { votesText } from '../commitments/resolution.component.tsx';
import { resolutionWords } from '../commitments/resolution.messages.ts';
import { countInBrief } from '../dossier/figures/counts.rules.ts';
import { evidenceSlug } from '../dossier/figures/queries.ts';
import { ruleBlocks } from '../dossier/governance/label-request.component.tsx';
import { governanceWords } from '../dossier/governance/messages.ts';
import { withAnswerKey } from '../dossier/word/keys.rules.ts';
import { filingWords } from '../filing/messages.ts';
import { overviewWords } from '../filing/overview.messages.ts';
import { repeatsPromise } from '../letters/line.rules.ts';
import { pledgeId } from '../letters/pledge.rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { ownerWithState } from '../plan/state-names.rules.ts';
import { type Printing, pictureOf, writtenBlocks } from './answer-blocks.component.ts';
import { attachmentName, attachmentsOf, printedSlotName } from './attachments.component.ts';
import { PrintedFigures } from './figures.component.ts';
import { firstPage } from './first-page.component.ts';
import { amountText, letterBlocks, printedPledge } from './letters.component.ts';
import { downloadWords } from './messages.ts';
import { commitmentsBeside, planChapter } from './plan.component.ts';
import type { PrintedDossier } from './queries.ts';

/** An application as a funder reads it. A chapter with nothing in it is left out. */
export function dossierDocument(dossier: PrintedDossier, given: Printing): DesignedDocument {
  const { lang, look, files } = given;
  const w = inLang(downloadWords, lang);
  const { candidature, content, call, deposit } = dossier;
  const printing = { ...given, notes: blockNotes(content, lang) };
  const figures = new PrintedFigures(call.content, content, lang, printing.notes?.texts);
  const cover = pictureOf(content.cover, content.cover?.alt[lang] ?? '', printing);
  const status = [!deposit && w.draft, candidature.standing === 'rehearsal' && w.fictitious].filter(Boolean);
  return {
    layout: 'designed',
    standard: 'ua-1',
    lang,
    cover: true,
    title: content.title[lang],
    subtitle: w.application,
    coverText: call.name[lang],
    coverPicture: cover && { ...cover, credit: content.cover?.credit ?? '' },
    colour: look.colour ?? undefined,
    status: status.join(' – ') || undefined,
    meta: coverFacts(dossier, lang),
    opening: [
      ...firstPage(dossier, printing),
      // They are in their chapters too, and come first only where the first page has no data.
      ...(content.overview?.length ? [] : chapter(w.keyFigures, figures.keyFigures())),
    ],
    contents: w.contents,
    // With a single criterion, the contents would have one line for all the answers.
    contentsDepth: call.content.criteria.length === 1 ? 2 : 1,
    blocks: chapters(dossier, figures, printing),
    images: files,
    isImportable: true,
    footer: '',
    at: dossier.at,
  };
}

function chapters(dossier: PrintedDossier, figures: PrintedFigures, printing: Printing): DocumentPart[] {
  const { lang } = printing;
  const w = inLang(downloadWords, lang);
  const { content, call, deposit } = dossier;
  const checksum: PdfBlock[] = deposit ? [{ kind: 'hash', label: w.checksum, value: deposit.sha256 }] : [];
  return [
    ...chapter(
      fillingWords.questionnaire[lang],
      content.questionnaire
        ? replyBlocks(content.questionnaire.asked, content.questionnaire.answers, lang)
        : [],
    ),
    ...call.content.criteria.flatMap((criterion, rank) =>
      chapter(`${rank + 1}. ${criterion.name[lang]}`, [
        ...answerBlocks(dossier, criterion, printing),
        ...figures.ofCriterion(criterion.key),
        ...figures.cautions(criterion.key),
        ...missingFigures(dossier, criterion, lang),
      ]),
    ),
    ...chapter(planBlockWords.plan[lang], planChapter(content, lang)),
    ...chapter(w.governance, governanceBlocks(content, lang)),
    ...chapter(labelRequestWords.rules[lang], ruleBlocks(dossier.rules, lang)),
    ...chapter(w.commitments, [...commitmentBlocks(dossier, lang), ...pledgeBlocks(dossier, lang)]),
    ...chapter(filingWords.resolutions[lang], resolutionBlocks(dossier, lang)),
    ...chapter(w.letters, letterBlocks(dossier, lang)),
    ...chapter(filingWords.recommendations[lang], recommendationBlocks(content, lang)),
    ...chapter(w.attachments, attachmentBlocks(dossier, lang)),
    ...chapter(overviewWords.notes[lang], [
      ...(content.territory?.length ? [muted(w.covers(content.territory.join(', ')))] : []),
      ...(figures.notes().length > 0 ? [numberedNotes(figures.notes())] : []),
    ]),
    ...checksum,
  ];
}

function chapter(title: string, blocks: readonly DocumentPart[]): DocumentPart[] {
  return blocks.length === 0 ? [] : [{ kind: 'heading', level: 1, text: title }, ...blocks];
}

function muted(text: string): PdfBlock {
  return { kind: 'paragraph', text, muted: true };
}

function coverFacts({ content, deposit, external, at }: PrintedDossier, lang: Lang): PdfFact[] {
  const w = inLang(downloadWords, lang);
  const sent = deposit && external?.deposit === deposit.number ? external : null;
  return [
    { label: w.applicant, value: content.carrier },
    { label: labelRequestWords.asked[lang], value: content.label?.name[lang] ?? '' },
    { label: w.organiser, value: deposit?.content.organiser ?? external?.organiser ?? '' },
    { label: w.reference, value: sent?.reference ?? '' },
    { label: w.version, value: deposit ? String(deposit.number) : '' },
    {
      label: sent || (deposit && !external) ? w.submittedOn : w.date,
      value: sent ? formatPartialDate(sent.filed_on, lang) : formatDay(at, lang),
    },
  ].filter(({ value }) => value !== '');
}

/** Why an item is empty; null where the team gave no reason. */
function reasonOf(filled: Filled<unknown> | undefined, lang: Lang): string | null {
  if (filled && 'waived' in filled) return downloadWords.waived[lang](filled.waived[lang]);
  return filled && 'blank' in filled && filled.blank !== ''
    ? downloadWords.missingBecause[lang](filled.blank)
    : null;
}

function answerBlocks(
  { content: { answers } }: PrintedDossier,
  criterion: CallCriterion,
  printing: Printing,
): DocumentPart[] {
  const { lang } = printing;
  const asks = !repeatsItsName(criterion);
  return criterion.questions.flatMap(({ key, ask }): DocumentPart[] => {
    const { answer, rich } = answers.find((one) => one.question === key) ?? {};
    return [
      ...(asks ? [{ kind: 'heading', level: 2, text: ask[lang] } as const] : []),
      ...(answer && 'given' in answer
        ? withAnswerKey(writtenBlocks(answer.given, rich, printing), key, rich?.text ?? answer.given)
        : withAnswerKey([muted(reasonOf(answer, lang) ?? downloadWords.missing[lang])], key, '')),
    ];
  });
}

function missingFigures({ call, content }: PrintedDossier, { key }: CallCriterion, lang: Lang): PdfBlock[] {
  const missing = call.content.indicators.flatMap((indicator) => {
    const filled = content.figures.find((one) => one.indicator === indicator.key)?.figure;
    if (indicator.criterion !== key || (filled && 'given' in filled)) return [];
    const count = countInBrief(content.overview ?? [], evidenceSlug(indicator), lang);
    const counted = count ? downloadWords.countedInBrief[lang](count) : null;
    return [{ name: indicator.name[lang], reason: reasonOf(filled, lang) ?? counted }];
  });
  const unexplained = missing.filter((one) => one.reason === null).map((one) => one.name);
  return [
    ...missing.flatMap(({ name, reason }) => (reason === null ? [] : muted(`${name}. ${reason}`))),
    ...(unexplained.length === 0 ? [] : [muted(downloadWords.missingFigures[lang](unexplained))]),
  ];
}

function governanceBlocks({ governance }: Frozen, lang: Lang): DocumentPart[] {
  if (!governance?.seats.length) return [];
  const w = inLang(governanceWords, lang);
  const groups = colleges(governance.seats);
  const total = groups.reduce((sum, one) => sum + one.seats, 0);
  const items = groups.map(({ college, seats }) => ({ label: college, value: exactValue(seats, 'number') }));
  const title = downloadWords.seatsByCategory[lang](formatNumber(total, lang));
  const rows = governance.seats.map((one) => [
    one.college,
    [holders[one.holder][lang], one.name, one.capacity, one.presides && w.presides, one.byRight && w.byRight]
      .filter(Boolean)
      .join(', '),
    formatNumber(one.seats, lang),
  ]);
  return [
    blockPart({ kind: 'chart', shape: 'bars', title, items }),
    { kind: 'table', caption: downloadWords.composition[lang], head: [w.college, w.holder, w.seats], rows },
  ];
}

function pledgeBlocks(dossier: PrintedDossier, lang: Lang): PdfBlock[] {
  const w = inLang(downloadWords, lang);
  const listed = new Set(dossier.content.commitments.map(({ id }) => id));
  const rows = dossier.letters.flatMap((letter) => {
    const pledge = printedPledge(dossier, letter);
    if (!pledge || listed.has(pledgeId(letter))) return [];
    if (dossier.content.commitments.some((one) => repeatsPromise(pledge, one, cents(one)))) return [];
    const amount = amountText(pledge.kind, pledge.amountCents, lang);
    return [[pledge.wording, letter.structureName, amount, formatPartialDate(pledge.due, lang)]];
  });
  const head = [w.commitment, w.owner, w.amount, w.due];
  return rows.length === 0 ? [] : [{ kind: 'table', caption: w.pledgesCaption, head, rows }];
}

function cents({ amountCents }: DepositCommitment): bigint | null {
  return amountCents === null ? null : BigInt(amountCents);
}

/** What a funder has not pledged is in a table of its own. */
export function commitmentTables(
  { commitments, plan }: Pick<Frozen, 'commitments' | 'plan'>,
  lang: Lang,
  isEarlier = false,
): PdfBlock[] {
  const w = inLang(downloadWords, lang);
  const lastYearOf = ({ id }: DepositCommitment): string | null =>
    Object.keys(plan?.funding.find((line) => line.id === id)?.amount.byYear ?? {}).at(-1) ?? null;
  const row = (one: DepositCommitment): string[] => [
    (one.wording[lang] ?? one.wording.fr) +
      (one.target ? `\n${targetText(one.target, lang)}` : '') +
      (one.votes ? `\n${votesText(one.votes, lang)}` : ''),
    ownerWithState(one, plan, lang),
    amountText(one.kind, cents(one), lang),
    formatPartialDate(one.due ?? lastYearOf(one), lang),
  ];
  const table = (caption: string, head: string[], some: readonly DepositCommitment[]): PdfBlock[] =>
    some.length === 0
      ? []
      : [{ kind: 'table', caption, head: [...head, w.amount, w.due], rows: some.map(row) }];
  const sought = commitments.filter(({ id }) =>
    plan?.funding.some((line) => line.id === id && !isSecured(line)),
  );
  const made = commitments.filter((one) => !sought.includes(one));
  return [
    ...table(isEarlier ? w.earlierCommitmentsCaption : w.commitmentsCaption, [w.commitment, w.owner], made),
    ...table(w.soughtCaption, [w.purpose, w.funder], sought),
  ];
}

function commitmentBlocks({ content, deposit }: PrintedDossier, lang: Lang): DocumentPart[] {
  const { overview, plan } = content;
  const commitments = commitmentsBeside(content);
  if (commitments.length === 0) return [];
  const w = inLang(downloadWords, lang);
  const cash = commitments.filter((one) => one.kind === 'cash');
  // Earlier versions printed no such amount.
  const showsKnownPart = !deposit || (deposit.documentVersion ?? 1) >= 3;
  const items = [...Map.groupBy(cash, (one) => one.owner)].map(([label, own]): Item => {
    const { total, known, knownCount } = sumAmounts(own.map(cents));
    if (showsKnownPart && total === null && knownCount > 0)
      return { label, value: { precision: 'atLeast', amount: Number(known), unit: 'cents' } };
    return { label, value: exactValue(total === null ? null : Number(total), 'cents') };
  });
  const isWorthAChart = !plan && items.filter((one) => one.value.amount !== null).length > 1;
  return [
    ...commitmentTables({ ...content, commitments }, lang, deposit !== null && !overview),
    ...(isWorthAChart ? [blockPart({ kind: 'chart', shape: 'bars', title: w.cashByPartner, items })] : []),
  ];
}

export function resolutionBlocks(
  { deliberations }: Pick<PrintedDossier, 'deliberations'>,
  lang: Lang,
): PdfBlock[] {
  const cited = ({ assembly, date, title, wording }: CitedDeliberation): string =>
    `${assembly.name}, ${date === null ? downloadWords.noDate[lang] : formatPartialDate(date, lang)}\n${title[lang]} – ${wording[lang]}`;
  const items = deliberations.map((vote) =>
    vote.number ? `${resolutionWords.numbered[lang](vote.number.text)}, ${cited(vote)}` : cited(vote),
  );
  return items.length === 0 ? [] : [{ kind: 'list', items }];
}

function recommendationBlocks({ recommendations = [] }: Frozen, lang: Lang): PdfBlock[] {
  const w = inLang(filingWords, lang);
  return recommendations.flatMap(({ asked, how, answer }): PdfBlock[] => [
    { kind: 'quote', text: asked },
    how === null
      ? muted(w.unanswered)
      : { kind: 'paragraph', text: how === 'corrected' ? `${w.correctedHere} ${answer}` : answer },
  ]);
}

function attachmentBlocks(dossier: PrintedDossier, lang: Lang): PdfBlock[] {
  const w = inLang(downloadWords, lang);
  const rows = attachmentsOf(dossier).map((file) => [
    file.number,
    attachmentName(dossier, file, lang),
    file.filename,
  ]);
  const table: PdfBlock = {
    kind: 'table',
    caption: w.attachmentsCaption,
    head: [w.number, w.attachment, w.file],
    rows,
  };
  return [
    ...(rows.length === 0 ? [] : [table]),
    ...dossier.content.pieces.flatMap(({ slot, piece }) =>
      'given' in piece
        ? []
        : muted(`${printedSlotName(dossier, slot, lang)}. ${reasonOf(piece, lang) ?? w.missing}`),
    ),
  ];
}
