import type { Piece } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatSiret } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import { documentNames } from '../agreements/documents.messages.ts';
import type { IssuedDocument } from '../agreements/queries.ts';
import { receiptColumns } from '../applications/abroad.component.tsx';
import { abroadWords } from '../applications/abroad.messages.ts';
import { costNames, costTable, costWords, rejectionReasons } from '../applications/costs.messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { isStatement } from '../model/account-check.rules.ts';
import { approvedAmendments, holderAt } from '../model/amendment.rules.ts';
import type { ApprovedAmendment } from '../model/application.rules.ts';
import { accountNumber } from '../model/bank-account.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { type Costs, costsOf } from '../model/costs.rules.ts';
import { certificateReference } from '../model/order.rules.ts';
import { paymentWords } from '../payments/messages.ts';
import { accountCauses, documentWords } from './messages.ts';
import type { IssuedCertificate } from './queries.ts';
import { leftToPay, paymentKind } from './rules.ts';

/** What a public accountant checks before paying a grant (code général des collectivités territoriales, annexe I, rubrique 72). */
export function certificateDocument(certificate: IssuedCertificate, lang: Lang): PdfDocument {
  const { order, content, version, day, at, documents, pieces } = certificate;
  const { award, account } = order;
  const { envelope } = award.call;
  const [w, names] = [inLang(documentWords, lang), inLang(fundingWords, lang)];
  const reference = certificateReference(order);
  const kind = paymentKind(content, order.cents);
  const numbering = worded(documentWords.numbering, { text: reference }, lang);
  const causes = (content.accountWarnings ?? (['unknown'] as const)).map((one) => accountCauses[one][lang]);
  const notes = [
    ...(envelope.standing === 'rehearsal' ? [names.rehearsalInDocument] : []),
    ...(order.approval?.accountReason
      ? [worded(documentWords.accountChecked, { day: order.approval.day, text: causes.join(' ') }, lang)]
      : []),
    ...(version > 1 ? [worded(documentWords.version, { text: `${version}` }, lang)] : []),
  ];
  const acts = [award.decision, ...amendmentDecisions(certificate)].map((one) => one?.act);
  const decision = worded(documentWords.attachDecision, { text: acts.join(', ') }, lang);
  return {
    standard: 'a-2a',
    lang,
    title: `${w.title} ${reference}`,
    subtitle: w[kind === 'last' && isFirstLayout(certificate) ? 'later' : kind],
    meta: [
      { label: w.funder, value: `${envelope.funder.name}, SIRET ${formatSiret(envelope.funder.siret)}` },
      { label: w.envelope, value: envelope.name[lang] },
      {
        label: names.beneficiary,
        value: `${content.beneficiary}, ${formatIdentity(holderAt(award, at), lang)}`,
      },
      { label: names.holder, value: account.holder ?? content.beneficiary },
      { label: paymentWords.account[lang], value: accountNumber(account) },
    ],
    blocks: [
      ...notes.map((text): PdfBlock => ({ kind: 'note', text })),
      { kind: 'heading', level: 1, text: w.award },
      { kind: 'facts', rows: awardFacts(certificate, lang) },
      ...costLines(certificate, lang),
      statementOfPayments(certificate, lang),
      ...foreignReceipts(certificate, lang),
      { kind: 'heading', level: 1, text: w.documents },
      {
        kind: 'list',
        items: [
          decision,
          ...documents.map((one) => documentName(one, lang)),
          ...pieces.map((one, index) => pieceName(certificate, one, index, lang)),
        ],
      },
      { kind: 'paragraph', text: isFirstLayout(certificate) ? w.law : `${w.law} ${numbering}` },
      {
        kind: 'signatures',
        text: worded(documentWords.certifies, { amount: order.cents, text: content.beneficiary, day }, lang),
        signers: [content.signatory],
      },
    ],
    footer: `${w.title} ${reference}`,
    at,
  };
}

/** Issued by release 27228120, which stored no version of the costs. It keeps the lines that it had. */
function isFirstLayout({ content }: IssuedCertificate): boolean {
  return content.costVersion === undefined;
}

export function documentName({ kind, number }: IssuedDocument, lang: Lang): string {
  if (kind === 'cost_statement') return documentNames[kind][lang];
  return number === null ? documentWords.letter[lang] : `${documentWords.amendment[lang]} ${number}`;
}

/** The same in the certificate's list and in the zip. The number keeps two files of one name apart. */
export function pieceName(
  { content }: IssuedCertificate,
  { slot, filename }: Piece,
  index: number,
  lang: Lang,
): string {
  if (isStatement({ slot })) return `${index + 1} - ${documentWords.bankDetails[lang]} - ${filename}`;
  const signed = slot.startsWith('agree') ? 'agreement' : 'signedAmendment';
  return `${index + 1} - ${documentWords[content.reportIds.includes(slot) ? 'receipt' : signed][lang]} - ${filename}`;
}

/** The decisions that approved the amendments issued before this certificate. */
function amendmentDecisions({ order, documents }: IssuedCertificate): ApprovedAmendment['decision'][] {
  return approvedAmendments(order.award)
    .map((one) => one.decision)
    .filter(({ number }) => documents.some((one) => one.number === number));
}

function awardFacts(certificate: IssuedCertificate, lang: Lang): PdfFact[] {
  const {
    order: { award },
    content,
  } = certificate;
  const w = inLang(documentWords, lang);
  const { decision } = award;
  const report = award.reports.find((one) => one.id === content.reportIds.at(-1));
  const costs = certifiedCosts(certificate);
  return [
    {
      label: w.decision,
      value: worded(documentWords.dated, { text: decision?.act ?? '', day: decision?.day ?? '' }, lang),
    },
    ...amendmentDecisions(certificate).map(({ number, act, day }) => ({
      label: `${w.amendment} ${number}`,
      value: worded(documentWords.dated, { text: act, day }, lang),
    })),
    { label: w.purpose, value: `${award.title} (${instrumentNames[award.instrument][lang]})` },
    { label: w.acceptedOn, value: formatPartialDate(award.agreedOn, lang) },
    { label: w.condition, value: content.condition },
    ...(report || isFirstLayout(certificate)
      ? [{ label: w.reportAcceptedOn, value: formatPartialDate(report?.review?.day ?? null, lang) }]
      : []),
    ...(costs && content.costVersion
      ? (['claimed', 'rejected'] as const).map((name) => ({
          label: costNames[name][lang],
          value: formatAmount(costs[name], lang),
        }))
      : []),
    ...(costs
      ? [
          {
            label: content.costVersion ? costNames.accepted[lang] : w.spent,
            value: formatAmount(costs.accepted, lang),
          },
        ]
      : []),
  ];
}

/** As they stood when the certificate was issued. */
function certifiedCosts({ order, content }: IssuedCertificate): Costs | null {
  const report = order.award.reports.find((one) => one.id === content.reportIds.at(-1));
  const review = report?.costReviews.find((one) => one.version === content.costVersion);
  return report ? costsOf(report, review?.rejections ?? []) : null;
}

function costLines(certificate: IssuedCertificate, lang: Lang): PdfBlock[] {
  const costs = certifiedCosts(certificate);
  if (!costs || isFirstLayout(certificate)) return [];
  const reasons = rejectionReasons(costs, lang);
  const table: PdfBlock = { kind: 'table', caption: costWords.table[lang], ...costTable(costs, lang) };
  const rejections: PdfBlock[] = [
    { kind: 'heading', level: 2, text: costWords.reasons[lang] },
    { kind: 'list', items: reasons },
  ];
  return [...(costs.lines.length > 1 ? [table] : []), ...(reasons.length > 0 ? rejections : [])];
}

function statementOfPayments({ order, content }: IssuedCertificate, lang: Lang): PdfBlock {
  const w = inLang(documentWords, lang);
  const [awarded, released] = [BigInt(content.awardedCents), BigInt(content.releasedCents ?? 0)];
  const earlier = content.earlier.map(({ rank, cents, paidOn, mandate }) => {
    const what = worded(
      documentWords[paidOn ? 'paid' : 'pending'],
      { text: `${rank}`, day: paidOn ?? '' },
      lang,
    );
    const label = mandate ? `${what}, ${worded(documentWords.mandate, { text: mandate }, lang)}` : what;
    return { label, cents: BigInt(cents) };
  });
  const lines = [
    { label: w.awarded, cents: awarded + released },
    ...(released > 0n ? [{ label: w.released, cents: released }] : []),
    ...(earlier.length > 0 ? earlier : [{ label: w.nonePaid, cents: 0n }]),
    { label: worded(documentWords.due, { text: `${order.rank}` }, lang), cents: order.cents },
    { label: w.balance, cents: leftToPay(content, order.cents) },
  ];
  return {
    kind: 'table',
    caption: w.statement,
    head: [w.item, fundingWords.amount[lang]],
    rows: lines.map((one) => [one.label, formatAmount(one.cents, lang)]),
  };
}

function foreignReceipts({ order, content }: IssuedCertificate, lang: Lang): PdfBlock[] {
  const reports = order.award.reports.filter((one) => content.reportIds.includes(one.id));
  const columns = receiptColumns(lang);
  const rows = reports
    .flatMap((one) => one.foreignReceipts)
    .map((one) => columns.map(({ cell }) => cell(one)));
  const head = columns.map((one) => one.head);
  return rows.length > 0 ? [{ kind: 'table', caption: abroadWords.receipts[lang], head, rows }] : [];
}
