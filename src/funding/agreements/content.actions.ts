// Writes the text of letters, agreements and amendments.

import {
  type LetterTemplate,
  type LetterValues,
  letterAsMail,
  mergedLetter,
  usesField,
  withoutSignatureLine,
} from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { formatSiret } from '#sirene/public.ts';
import { acceptBy } from '../applications/deadlines.rules.ts';
import { filingWords } from '../applications/drafts.messages.ts';
import { applicationWords } from '../applications/messages.ts';
import { deMinimisOn, legalThreshold } from '../calls/ceilings.rules.ts';
import { demandNames } from '../calls/messages.ts';
import { thresholdText } from '../calls/threshold.messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { setApart, withCellsMarked, withPastedTables } from '../core/pasted-tables.rules.ts';
import { repaymentFacts, repaymentNames } from '../core/repayment.messages.ts';
import { conditionSaid } from '../core/tranche.messages.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import {
  type Application,
  type Award,
  type Decision,
  isAward,
  isImported,
} from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { callCitation, conditionIn } from '../model/call.rules.ts';
import { grantEquivalent, isForRegister, regimeOf, suppliedAidNumber } from '../model/de-minimis.rules.ts';
import type { DocumentContent, SpecialClauses } from '../model/document.rules.ts';
import {
  type LetterParties,
  type Parties,
  representedBy,
  type Side,
  type TypedParties,
  unknownParties,
} from '../model/parties.rules.ts';
import { rateOf } from '../model/rate.rules.ts';
import { isRepayable } from '../model/repayment.rules.ts';
import { measures, measuresChosen, namesStartups } from '../model/results.rules.ts';
import { firstYearlyDay } from '../model/yearly-report.rules.ts';
import { quotedAnswer } from './answer-fields.rules.ts';
import { budgetAnnex } from './budget-annex.actions.ts';
import {
  agreementTitles,
  clauses,
  deMinimisRegulations,
  documentNames,
  documentWords,
} from './documents.messages.ts';
import { missingWords, toComplete } from './parties.messages.ts';
import { incompleteSides, partiesWith } from './parties.rules.ts';

/** What the manager chooses for the documents of a decision. */
export interface DocumentOptions extends SpecialClauses {
  readonly template: LetterTemplate;
  /** The name and position of whoever signs for the funder. */
  readonly signatory: string | null;
  /** The jury's score of one application, from `withLetterDetails`. */
  readonly score?: string;
  /** What is not typed comes from `Application.known`. */
  readonly parties: TypedParties;
}

export interface AmendmentText {
  readonly number: number;
  /** The reference of the decision that approves it. */
  readonly act: string;
  readonly reasons: string;
  readonly day: string;
  readonly parties?: Parties | null;
  /** Its draft may have been given out for signature by release 0.8, and keeps the terms that it printed. */
  readonly isBefore09?: boolean;
  /** Worded in the document's language. */
  readonly changes: readonly { readonly label: string; readonly before: string; readonly after: string }[];
}

export type Decided = Application & { readonly decision: Decision };

type Absent = false | null;
type Section = readonly [title: string, ...blocks: (PdfBlock | Absent)[]];

function paragraph(text: string): PdfBlock {
  return { kind: 'paragraph', text };
}

/** So that the signatures are never alone on a page. */
function beforeSignatures(text: string): PdfBlock {
  return { kind: 'paragraph', text, keepWithNext: true };
}

function clausesIn(lang: Lang): (name: keyof typeof clauses, particulars?: Particulars) => PdfBlock {
  return (name, particulars = {}) => paragraph(worded(clauses[name], particulars, lang));
}

function sections(all: readonly (Section | Absent)[], numbered: boolean): PdfBlock[] {
  return all
    .filter((one) => !!one)
    .flatMap(([title, ...blocks], index): PdfBlock[] => [
      { kind: 'heading', level: 1, text: numbered ? `Article ${index + 1}. ${title}` : title },
      ...blocks.filter((one) => !!one),
    ]);
}

export function identities(application: Application, lang: Lang, addressee: string): Record<Side, PdfFact> {
  const { funder } = application.call.envelope;
  return {
    funder: {
      label: documentWords.funder[lang],
      value: `${funder.name}, SIRET ${formatSiret(funder.siret)}`,
    },
    beneficiary: {
      label: addressee,
      value: `${application.beneficiary}, ${formatIdentity(application, lang)}`,
    },
  };
}

export function references(application: Decided, lang: Lang): PdfFact[] {
  const w = inLang(documentWords, lang);
  const { call, decision } = application;
  const { vote } = decision;
  return [
    { label: filingWords.callVersion[lang], value: callCitation(call, lang) },
    { label: w.decision, value: `${decision.act}, ${formatPartialDate(decision.day, lang)}` },
    ...(vote ? [{ label: w.vote, value: `${vote.committee}, ${formatPartialDate(vote.day, lang)}` }] : []),
  ];
}

/** A letter or an agreement that is issued after an amendment gives the amended terms, so it cites each amendment. */
function amendmentReferences(application: Application, lang: Lang): PdfFact[] {
  return approvedAmendments(application).map(({ decision: { number, act, day } }) => ({
    label: worded(documentNames.amendment, { text: `${number}` }, lang),
    value: `${act}, ${formatPartialDate(day, lang)}`,
  }));
}

/** Comes before the text, which may give the amended amount beside the first decision's reference and date. */
function amendedNotice(application: Application, lang: Lang): PdfBlock[] {
  const [first] = approvedAmendments(application);
  if (!first) return [];
  const { terms, holder } = first.before;
  const text = `${holder.beneficiary}, ${formatIdentity(holder, lang)}`;
  return [clausesIn(lang)('amended', { amount: terms.cents, text })];
}

export function frame(
  application: Application,
  lang: Lang,
  title: string,
): Omit<DocumentContent, 'meta' | 'blocks'> {
  const isRehearsal = application.call.envelope.standing === 'rehearsal';
  const footer = isRehearsal ? fundingWords.rehearsalInDocument[lang] : '';
  return { standard: 'a-2a', lang, title, subtitle: application.title, footer };
}

/** A detail that nobody gave has no line. */
function partyFacts(award: Award, side: Side, parties: LetterParties, lang: Lang): PdfBlock {
  const w = inLang(documentWords, lang);
  const { address } = parties[side];
  const person = representedBy(parties[side], side === 'funder' ? parties.signatory : null);
  const rows = [
    identities(award, lang, fundingWords.beneficiary[lang])[side],
    ...(address ? [{ label: w.address, value: address }] : []),
    ...(person ? [{ label: w.representedBy, value: person }] : []),
  ];
  return { kind: 'facts', rows, together: true };
}

/** Puts the parties before the articles, then their signatures and the annex after. */
function betweenParties(
  body: DocumentContent,
  award: Award,
  parties: LetterParties,
  kind: keyof typeof toComplete,
  annex: readonly PdfBlock[] = [],
): DocumentContent {
  const { lang } = body;
  const w = inLang(documentWords, lang);
  const missing = incompleteSides({ ...body, parties: { ...parties, blocks: 0 } });
  const causes = kind === 'agreement' ? missing.map((side) => missingWords[side][lang]) : [];
  const note: PdfBlock = { kind: 'note', text: [...causes, toComplete[kind][lang]].join(' ') };
  const opening: PdfBlock[] = [
    { kind: 'heading', level: 1, text: w.parties },
    partyFacts(award, 'funder', parties, lang),
    partyFacts(award, 'beneficiary', parties, lang),
    ...(missing.length > 0 ? [note] : []),
  ];
  const signers = [
    {
      capacity: w.forFunder,
      name: representedBy(parties.funder, parties.signatory) ?? award.call.envelope.funder.name,
    },
    { capacity: w.forBeneficiary, name: representedBy(parties.beneficiary) ?? award.beneficiary },
  ];
  return {
    ...body,
    parties: { ...parties, blocks: opening.length },
    blocks: [...opening, ...body.blocks, { kind: 'signatures', text: w.signedOn, signers }, ...annex],
  };
}

/** An issued agreement with other details of its parties. The representative that the funder gives replaces its signatory. */
export function agreementWithParties(
  issued: DocumentContent,
  award: Award,
  parties: Parties,
  by: Side,
): DocumentContent {
  const end = issued.blocks.findLastIndex((one) => one.kind === 'signatures');
  const last = issued.blocks[end];
  const signer = last?.kind === 'signatures' ? last.signers[0]?.name : undefined;
  const earlier = issued.parties
    ? issued.parties.signatory
    : signer === award.call.envelope.funder.name
      ? null
      : signer;
  const body = { ...issued, blocks: issued.blocks.slice(issued.parties?.blocks ?? 0, end) };
  return betweenParties(
    body,
    award,
    { ...parties, signatory: by === 'funder' ? null : (earlier ?? null) },
    'agreement',
    issued.blocks.slice(end + 1),
  );
}

/** Tells the beneficiary the amount, that it is de minimis aid, and under which regulation. */
function deMinimisSection(award: Award, lang: Lang, day: string): Section | Absent {
  if (award.deMinimisCents === null) return null;
  const say = clausesIn(lang);
  const { limit, text } = deMinimisOn(day, regimeOf(award));
  const equivalent = grantEquivalent(award, award.proposal.cents);
  const regulation = deMinimisRegulations[text as keyof typeof deMinimisRegulations][lang];
  return [
    documentWords.deMinimis[lang],
    say('deMinimis', { amount: award.proposal.cents, limit, text: regulation }),
    isForRegister(award) &&
      say('aidNumber', { text: award.known?.declaredAidNumber ?? suppliedAidNumber(award) }),
    equivalent === null
      ? award.instrument !== 'grant' && say('faceValue')
      : say('grantEquivalent', { amount: equivalent }),
  ];
}

function paymentClauses({ proposal: { tranches } }: Award, lang: Lang): (PdfBlock | Absent)[] {
  const say = clausesIn(lang);
  return [
    say(tranches.some((one) => one.basis === 'signature') ? 'paymentWithAdvance' : 'payment'),
    tranches.some((one) => one.basis === 'final') && say('paymentOfBalance'),
  ];
}

function yearlyClauses(award: Award, lang: Lang): (PdfBlock | Absent)[] {
  const [say, day] = [clausesIn(lang), firstYearlyDay(award)];
  return day ? [say('yearlyReport', { day }), namesStartups(award.call) && say('namedStartups')] : [];
}

/** Without the tranches that an amendment removed. */
function schedule({ proposal }: Award, lang: Lang, isBefore09 = false): PdfBlock {
  const w = inLang(applicationWords, lang);
  return {
    kind: 'table',
    caption: w.tranches,
    head: [fundingWords.tranche[lang], w.condition, w.dueOn, fundingWords.amount[lang]],
    rows: proposal.tranches
      .filter((one) => one.cents > 0n)
      .map((one) => [
        `${one.rank}`,
        isBefore09 ? conditionIn(one.condition, lang) : conditionSaid(one, lang),
        formatPartialDate(one.dueOn, lang),
        formatAmount(one.cents, lang),
      ]),
  };
}

/** Whatever its template says, an award letter values the aid (loi 2000-321, art. 9-1) and says how it is paid. */
function awardSections(award: Award, { template: { lang }, inKind }: DocumentOptions): (Section | Absent)[] {
  const [w, say] = [inLang(documentWords, lang), clausesIn(lang)];
  const day = acceptBy(award);
  return [
    [applicationWords.terms[lang], ...amountClauses(award, lang, inKind), schedule(award, lang)],
    repaymentSection(award, lang),
    deMinimisSection(award, lang, award.decision.day),
    award.agreedOn === null && [
      w.acceptance,
      say('accept'),
      award.instrument === 'grant'
        ? say('signAbove', { text: thresholdText(award.call.rules.threshold, lang) })
        : say('signAlways'),
      day !== null && say('acceptBy', { day }),
    ],
  ];
}

function amountClauses(
  award: Award,
  lang: Lang,
  inKind: string | null,
  isBefore09 = false,
): (PdfBlock | Absent)[] {
  const say = clausesIn(lang);
  const { cents, stake, seat, pariPassu, partners } = award.proposal;
  const share = award.call.rules.costShareMax;
  const rate = rateOf(award);
  const rows = [
    ...(stake === null ? [] : [{ label: applicationWords.stake[lang], value: formatShare(stake, lang) }]),
    ...(seat === null ? [] : [{ label: demandNames.seat[lang], value: seat }]),
    ...partners.map((one) => ({
      label: applicationWords.partner[lang],
      value: one.cents === null ? one.name : `${one.name} (${formatAmount(one.cents, lang)})`,
    })),
    ...(pariPassu === null || isBefore09
      ? []
      : [{ label: demandNames.pari_passu[lang], value: applicationWords[pariPassu][lang] }]),
  ];
  const text = instrumentNames[award.instrument][lang].toLowerCase();
  return [
    say(isImported(award) ? 'amountWithoutCost' : 'amount', { amount: cents, limit: award.costCents, text }),
    share !== null && say('costShare', { share }),
    rate?.own !== undefined && say('ownRate', { ...rate.own, share: rate.share }),
    inKind !== null && say('inKind', { text: setApart(inKind) }),
    rows.length > 0 && { kind: 'facts', rows },
  ];
}

/** How the money comes back, in the manager's words or by a contract. A loan or an advance without either says so. */
function repaymentSection({ instrument, proposal: { repayment } }: Award, lang: Lang): Section | Absent {
  if (instrument === 'grant' || (!repayment && !isRepayable(instrument))) return null;
  const say = clausesIn(lang);
  const facts = repaymentFacts(instrument, repayment, lang);
  const rows = facts.flatMap(({ name, label, value }) =>
    name === 'rate' || name === 'lastDay' ? { label, value } : [],
  );
  const { conditions, contract } = repayment ?? {};
  return [
    repaymentNames[instrument].title[lang],
    isRepayable(instrument) && say(repayment ? 'repaid' : 'repaymentNotSet'),
    rows.length > 0 && { kind: 'facts', rows },
    !!conditions && paragraph(conditions),
    !!contract && say('contract', { text: contract.name }),
    !!contract && { kind: 'hash', label: documentWords.contractChecksum[lang], value: contract.sha256 },
  ];
}

function passingOnClause({ instrument }: Award, text: string | null, lang: Lang): PdfBlock | Absent {
  const say = clausesIn(lang);
  if (text === null) return instrument === 'grant' && say('noPassingOn');
  return say(instrument === 'grant' ? 'passingOn' : 'passingOnFunds', { text: setApart(text) });
}

function letterValues(application: Decided, options: DocumentOptions): LetterValues & { signatory: string } {
  const { template, signatory, score = '' } = options;
  const { lang } = template;
  const { call, decision } = application;
  const award = isAward(application) ? application : null;
  const person = award ? representedBy(partiesWith(award, options.parties).funder, signatory) : signatory;
  return {
    beneficiary: application.beneficiary,
    project: application.title,
    call: call.title[lang],
    funder: call.envelope.funder.name,
    asked: formatAmount(application.askedCents, lang),
    amount: formatAmount(award?.proposal.cents ?? null, lang),
    reference: decision.act ?? '',
    reasons: decision.reasons,
    date: formatPartialDate(decision.day, lang),
    score,
    signatory: person ?? call.envelope.funder.name,
  };
}

/** The letter's text for its mail. Null for a plain standard letter, whose mail is in each reader's language. */
export function letterMailText(application: Decided, options: DocumentOptions): string | null {
  const { template } = options;
  if (template.id === template.lang) return null;
  const values = letterValues(application, options);
  return letterAsMail(template, values, (name) => quotedAnswer(name, application, template.lang));
}

export function letterContent(application: Decided, options: DocumentOptions): DocumentContent {
  const { template, inKind, passingOn, keptShare } = options;
  const { lang } = template;
  const w = inLang(documentWords, lang);
  const { decision } = application;
  const award = isAward(application) ? application : null;
  const values = letterValues(application, options);
  // The signatory is named once: in the signature block, unless the text names them before its last line.
  const text = withoutSignatureLine(template);
  const body = mergedLetter(text, { ...values, reasons: setApart(decision.reasons) }, (name) => {
    const answer = quotedAnswer(name, application, lang);
    return answer && setApart(answer);
  });
  const signer = { capacity: w.forFunder, name: usesField(text, 'signatory') ? '' : values.signatory };
  const notices: (Section | Absent)[] = [
    !usesField(template, 'reasons') && [applicationWords.reasons[lang], paragraph(decision.reasons)],
    ...(award ? awardSections(award, options) : []),
    [w.appeal, clausesIn(lang)('appeal')],
  ];
  const blocks: PdfBlock[] = [
    ...amendedNotice(application, lang),
    paragraph(body),
    { kind: 'signatures', text: '', signers: [signer] },
    ...sections(notices, false),
  ];
  return {
    ...frame(application, lang, documentNames[award ? 'award_letter' : 'refusal_letter'][lang]),
    meta: [
      ...Object.values(identities(application, lang, w.recipient)),
      ...references(application, lang),
      ...amendmentReferences(application, lang),
    ],
    blocks: withPastedTables(blocks, lang),
    ...(award && { clauses: { inKind, passingOn, keptShare } }),
  };
}

/** Purpose, amount, payment terms, conditions of use, control, evaluation and the unspent part: loi 2000-321, art. 10. */
export function agreementContent(award: Award, options: DocumentOptions): DocumentContent {
  const { template, signatory, inKind, passingOn, keptShare } = options;
  const { lang } = template;
  const [w, say] = [inLang(documentWords, lang), clausesIn(lang)];
  const isGrant = award.instrument === 'grant';
  const results = measuresChosen(award.call).map((name) => measures[name].name[lang]);
  const annex = budgetAnnex(award, lang);
  const articles: (Section | Absent)[] = [
    [
      w.purpose,
      say('project', { text: award.title }),
      award.description !== '' && { kind: 'quote', text: award.description },
      isGrant && say('grant'),
      isGrant && say('required', { limit: BigInt(legalThreshold.cents) }),
    ],
    [
      fundingWords.amount[lang],
      ...amountClauses(award, lang, inKind),
      annex.length > 0 && say('budgetAnnexed'),
    ],
    [w.payment, ...paymentClauses(award, lang), schedule(award, lang), isGrant && say('paymentDelay')],
    repaymentSection(award, lang),
    [w.use, say('use'), passingOnClause(award, passingOn, lang), isGrant && say('republicanContract')],
    [
      w.control,
      ...yearlyClauses(award, lang),
      say('control', { day: award.proposal.finalReportOn }),
      isGrant && say('financialReport'),
      say(results.length > 0 ? 'measures' : 'evaluation'),
      results.length > 0 && { kind: 'list', items: results },
      isGrant && say('disclosure'),
    ],
    [
      isGrant ? w.unspent : w.breach,
      isGrant && (keptShare === null ? say('nothingKept') : say('partKept', { share: keptShare })),
      say('recovery'),
    ],
    deMinimisSection(award, lang, award.decision.day),
    [
      w.duration,
      beforeSignatures(clauses[award.instrument === 'equity' ? 'durationOfStake' : 'duration'][lang]),
    ],
  ];
  const body = {
    ...frame(award, lang, agreementTitles[award.instrument][lang]),
    meta: [...references(award, lang), ...amendmentReferences(award, lang)],
    blocks: [...amendedNotice(award, lang), ...withPastedTables(sections(articles, true), lang)],
  };
  return betweenParties(
    body,
    award,
    { ...partiesWith(award, options.parties), signatory },
    'agreement',
    annex,
  );
}

/** `award` has the terms as amended. */
export function amendmentContent(award: Award, amendment: AmendmentText, lang: Lang): DocumentContent {
  const [w, say] = [inLang(documentWords, lang), clausesIn(lang)];
  const { number, act, reasons, day, changes, isBefore09 = false } = amendment;
  const title = worded(documentNames.amendment, { text: `${number}` }, lang);
  const rows = changes.map(({ label, before, after }) =>
    [label, before, after].map((cell) => withCellsMarked(cell)),
  );
  const articles: (Section | Absent)[] = [
    [
      w.purpose,
      say('amends', { text: award.decision.act, day: award.decision.day }),
      say('amendmentReasons', { text: setApart(reasons) }),
    ],
    rows.length > 0 && [
      w.changes,
      { kind: 'table', caption: title, head: [w.changed, w.before, w.after], rows },
    ],
    [
      applicationWords.terms[lang],
      ...amountClauses(award, lang, null, isBefore09),
      schedule(award, lang, isBefore09),
      ...yearlyClauses(award, lang),
    ],
    award.proposal.repayment !== null && repaymentSection(award, lang),
    deMinimisSection(award, lang, day),
    [w.otherClauses, beforeSignatures(clauses.unchanged[lang])],
  ];
  const blocks = sections(articles, true);
  const approved = { ...award, decision: { ...award.decision, act, day, vote: null } };
  const body = {
    ...frame(award, lang, title),
    meta: references(approved, lang),
    blocks: withPastedTables(blocks, lang),
  };
  return betweenParties(
    body,
    award,
    { ...(amendment.parties ?? unknownParties), signatory: null },
    'amendment',
  );
}
