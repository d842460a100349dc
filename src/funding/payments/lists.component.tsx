import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Column } from '#kit/ui/data-table.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { signatureNames, signatureWords } from '../core/signature.messages.ts';
import { actSaid } from '../ledger/acts.rules.ts';
import { presentName } from '../model/application.rules.ts';
import {
  type CertificateStep,
  certificatePath,
  certificateStepPath,
  certificateSteps,
  hasCertificate,
} from '../model/certificate.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import {
  accountInForce,
  certificateReference,
  hasAccountChanged,
  isPaidByCertificate,
  isWithAccountant,
  mandateOf,
  mayPay,
  type Order,
  type OrderVerb,
  orderObstacle,
  orderVerbs,
} from '../model/order.rules.ts';
import { applicationPath, entryPath, paymentsPath, statementsPath } from '../model/paths.rules.ts';
import { isInterested, keepsBooks, withAnyMandate } from '../model/rights.rules.ts';
import { lacksSignature, signatureOf } from '../model/signature.rules.ts';
import { findingWords, orderStateWords, paymentWords, statementWords } from './messages.ts';
import { isSendable, transferObstacle } from './pain-001.rules.ts';
import type { PaymentObstacles } from './queries.ts';
import type { ReconciledLine } from './statements.queries.ts';
import { type FileState, fileName, fileStates, isReplaceable } from './transfer-file.rules.ts';

/** What an order and a payable tranche have in common. */
export type Owed = Pick<Order, 'award' | 'rank' | 'cents'>;

export function owedColumns(visit: Visit): Column<Owed>[] {
  const { lang } = visit;
  const f = inLang(fundingWords, lang);
  return [
    { head: f.beneficiary, cell: ({ award }) => presentName(award) },
    {
      head: f.project,
      cell: ({ award, rank }) => (
        <a href={visit.href(applicationPath(award.id))}>
          {award.title}, tranche&nbsp;{rank}
        </a>
      ),
    },
    { head: f.envelope, cell: ({ award }) => award.call.envelope.name[lang] },
    { head: f.instrument, cell: ({ award }) => instrumentNames[award.instrument][lang] },
    {
      head: signatureWords.agreement[lang],
      cell: ({ award }) => (
        <a href={visit.href(`${applicationPath(award.id)}?onglet=decision`)}>
          {signatureNames[signatureOf(award)][lang]}
        </a>
      ),
    },
    { head: f.amount, num: true, cell: ({ cents }) => formatAmount(cents, lang) },
  ];
}

export function Links({ visit, links }: { readonly visit: Visit; readonly links: readonly Crumb[] }) {
  return (
    <div class="stack" data-gap="small">
      {links.map(({ path, label }) => (
        <p key={path}>
          <a href={visit.href(path)}>{label}</a>
        </p>
      ))}
    </div>
  );
}

export function whyHeldBack({ state }: Order, lang: Lang): string {
  return paymentWords[state === 'voided' ? 'voidedMark' : 'accountChangedMark'][lang];
}

const namedMax = 5;

/** For an order that waits in this file. */
function fileWarnings(order: Order, state: FileState, lang: Lang): string[] {
  const { heldBack, hasPayment, isReplaced, hasFormerPayment } = state;
  const w = inLang(paymentWords, lang);
  const ofFile: string[] = hasPayment ? [w.stale] : isReplaced ? [w.fileReplaced] : [];
  if (hasFormerPayment) ofFile.push(w.formerFilePaid);
  if (hasAccountChanged(order))
    return [
      worded(paymentWords.ownAccountChanged, { day: accountInForce(order.award).day }, lang),
      ...ofFile,
    ];
  if (ofFile.length > 0 || heldBack.length === 0) return ofFile;
  const names = heldBack
    .slice(0, namedMax)
    .map((one) => `${presentName(one.award)} (${whyHeldBack(one, lang)})`);
  const text = [...names, ...(heldBack.length > namedMax ? ['…'] : [])].join(', ');
  return [worded(paymentWords.heldBackBy, { text }, lang)];
}

/** Draws the state of one of these orders. */
export function orderStateCell(visit: Visit, orders: readonly Order[]): (order: Order) => VNode {
  const { lang } = visit;
  const w = inLang(paymentWords, lang);
  const stateOfFile = fileStates(orders);
  return (order) => {
    const { settlement, approval } = order;
    const mandate = mandateOf(order);
    const fileId = order.state === 'sent' && approval?.fileId;
    const warnings = fileId ? fileWarnings(order, stateOfFile(fileId), lang) : [];
    const obstacle = order.state === 'approved' && !isPaidByCertificate(order) && transferObstacle(order);
    return (
      <div>
        <a href={visit.href(entryPath((settlement ?? order).id))}>
          {worded(orderStateWords[order.state], stateDetails(order, lang), lang)}
        </a>
        {!settlement && isInterested(actionContextOf(visit), order.award) && (
          <p>{conflictOfInterest(order.award.organisationName)[lang]}</p>
        )}
        {mandate?.number && mandate.issuedOn && (
          <p>{worded(paymentWords.mandateLine, { text: mandate.number, day: mandate.issuedOn }, lang)}</p>
        )}
        {obstacle && <p>{w[obstacle]}</p>}
        {(isWithAccountant(order) || order.state === 'rejected') && hasAccountChanged(order) && (
          <p class="field-error">{w.certificateStale}</p>
        )}
        {warnings.map((text) => (
          <p key={text} class="field-error">
            {text}
          </p>
        ))}
        {approval?.unsigned ? (
          <p>{signatureWords.unsignedApproval[lang]}</p>
        ) : (
          !settlement &&
          lacksSignature(order.award) && <p>{signatureNames[signatureOf(order.award)][lang]}</p>
        )}
      </div>
    );
  };
}

function stateDetails(order: Order, lang: Lang): Particulars {
  const { settlement, approval } = order;
  if (settlement)
    return { day: settlement.day, text: settlement.bankReference ?? actSaid(settlement.act, lang) };
  const mandate = mandateOf(order);
  if (mandate?.rejectedOn) return { day: mandate.rejectedOn, text: mandate.reason ?? '' };
  return { day: (approval?.certificate ?? approval ?? order).day, text: certificateReference(order) };
}

export function certificateStepLabel(step: CertificateStep, { state }: Order): Said {
  if (step === 'certify' && state !== 'approved') return paymentWords.recertify;
  return step === 'mandate' && (state === 'mandated' || state === 'paid')
    ? paymentWords.editMandate
    : paymentWords[step];
}

export function mayApprove(visit: Visit, order: Order): boolean {
  const context = actionContextOf(visit);
  return (
    !orderObstacle(context, order, 'approve') && withAnyMandate(context, (one) => mayPay(one, order.award))
  );
}

/** Who must approve this order; null unless it waits for somebody other than the reader. */
export function awaitedApprover(visit: Visit, order: Order): string | null {
  if (order.state !== 'prepared' || mayApprove(visit, order)) return null;
  const { envelope } = order.award.call;
  const { name } = managerOn(envelope, actionContextOf(visit).today) ?? envelope.funder;
  return worded(paymentWords.awaitsApproval, { text: name }, visit.lang);
}

export function linksOf(
  visit: Visit,
  order: Order,
  obstacles: PaymentObstacles,
  stateOfFile: (fileId: string) => FileState,
): Crumb[] {
  const [hand, w] = [actionContextOf(visit), inLang(paymentWords, visit.lang)];
  const file = order.approval?.fileId;
  const state = file ? stateOfFile(file) : null;
  const isArchive = order.settlement || state?.isReplaced || state?.heldBack.length;
  const links = file
    ? [
        {
          path: `${paymentsPath}/fichiers/${file}`,
          label: `${isArchive ? w.archive : w.download} ${fileName(file)}`,
        },
      ]
    : [];
  if (hasCertificate(order))
    links.push(
      { path: `${certificatePath(order)}/certificat.pdf`, label: w.certificatePdf },
      { path: `${certificatePath(order)}/pieces.zip`, label: w.certificateZip },
    );
  if (!withAnyMandate(hand, (one) => mayPay(one, order.award))) return links;
  for (const step of ['certify', 'recordPayment', 'mandate', 'reject'] as const) {
    const needsOperator = step === 'reject' && order.state === 'paid';
    if (certificateSteps[step].allows(order) && (!needsOperator || withAnyMandate(hand, keepsBooks)))
      links.push({
        path: certificateStepPath(step, order),
        label: certificateStepLabel(step, order)[visit.lang],
      });
  }
  if (state?.sound.includes(order) && isReplaceable(state))
    links.push({ path: `${paymentsPath}/fichiers/${file}/remplacement`, label: w.replace });
  if (isSendable(order)) links.push({ path: `${paymentsPath}/envois/${order.envelopeId}`, label: w.send });
  for (const verb of Object.keys(orderVerbs) as OrderVerb[])
    if (!orderObstacle(hand, order, verb) && !(verb === 'void' && obstacles.wasDebited(order.id)))
      links.push({ path: `${paymentsPath}/ordres/${order.id}/${orderVerbs[verb]}`, label: w[verb] });
  return links;
}

export const isUnexplained = (line: ReconciledLine) =>
  line.finding !== 'matched' && line.explanation === null && !line.repeats;

interface Props {
  readonly visit: Visit;
  readonly caption: string;
  readonly lines: readonly ReconciledLine[];
}

export function BankLines({ visit, caption, lines }: Props) {
  const { lang } = visit;
  const [w, f] = [inLang(statementWords, lang), inLang(fundingWords, lang)];
  const finding = (line: ReconciledLine) => {
    const entries = line.order ? [line.order.settlement ?? line.order] : line.entries;
    const links = entries.map(({ id }): Crumb => ({ path: entryPath(id), label: w.entry }));
    if (line.repeats)
      links.push({ path: `${statementsPath}/${line.repeats.statementId}`, label: w.countedIn });
    const path = `${statementsPath}/lignes/${line.id}`;
    const isOwn = line.order !== null && isInterested(actionContextOf(visit), line.order.award);
    const mayExplain = !isOwn && withAnyMandate(actionContextOf(visit), keepsBooks);
    if (isUnexplained(line) && mayExplain && path !== visit.path) links.push({ path, label: w.explain });
    return (
      <div class="stack" data-gap="small">
        <p>{line.repeats ? w.repeated : findingWords[line.finding][lang]}</p>
        {isUnexplained(line) && !mayExplain && <p>{w.awaitsExplanation}</p>}
        {line.explanation && <p>{worded(statementWords.explained, { text: line.explanation }, lang)}</p>}
        <Links visit={visit} links={links} />
      </div>
    );
  };
  return (
    <PagedTable
      visit={visit}
      id="lignes"
      size={100}
      caption={caption}
      note={w.linesNote}
      empty={w.noneOpen}
      rows={lines}
      columns={[
        { head: f.day, cell: (one) => formatPartialDate(one.day, lang) },
        {
          head: w.label,
          cell: (one) => (
            <>
              {one.label} <span class="hash">{one.references[0]}</span>
            </>
          ),
        },
        { head: f.amount, num: true, cell: (one) => formatAmount(one.cents, lang) },
        { head: w.finding, cell: finding },
      ]}
    />
  );
}
