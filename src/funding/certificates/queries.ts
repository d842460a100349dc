import { type Piece, piecesOf } from '#evidence/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { documentsOf, type IssuedDocument } from '../agreements/queries.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { applicationsById, findApplication } from '../applications/queries.ts';
import { findEntry } from '../ledger/entries.queries.ts';
import { statementOf } from '../model/account-check.rules.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { hasCertificate } from '../model/certificate.rules.ts';
import { lastCostReport } from '../model/costs.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { contractSlot } from '../model/repayment.rules.ts';
import { oversees } from '../model/rights.rules.ts';
import { copySlot } from '../model/signed-copy.rules.ts';
import type { CertificateContent } from './rules.ts';
import type { CertificateTables } from './tables.ts';

export interface IssuedCertificate {
  readonly order: Order;
  readonly content: CertificateContent;
  readonly version: number;
  readonly day: string;
  readonly at: Date;
  readonly documents: readonly IssuedDocument[];
  readonly pieces: readonly Piece[];
}

/** The last version of an order's certificate. Null unless this person oversees its envelope. */
export async function findCertificate(hand: ActionContext, orderId = ''): Promise<IssuedCertificate | null> {
  const { ctx } = hand;
  const award = await findApplication(hand, (await findEntry(ctx, orderId))?.awardId ?? '');
  if (!award || !oversees(hand, award.call.envelope)) return null;
  return lastCertificate(ctx, award, orderId);
}

/** The same for the file that is stored. Checks no right. */
export async function certificateOf(
  ctx: Pick<Ctx, 'db'>,
  orderId: string,
): Promise<IssuedCertificate | null> {
  const awardId = (await findEntry(ctx, orderId))?.awardId;
  const [award] = await applicationsById(ctx, awardId ? [awardId] : []);
  return award ? lastCertificate(ctx, award, orderId) : null;
}

async function lastCertificate(
  ctx: Pick<Ctx, 'db'>,
  award: Application,
  orderId: string,
): Promise<IssuedCertificate | null> {
  const order = (await readOrders(ctx, [award])).find((one) => one.id === orderId);
  if (!order || !hasCertificate(order)) return null;
  const row = await ctx.db
    .withTables<CertificateTables>()
    .selectFrom('funding.certificate')
    .select(['content', 'version', 'on_day as day', 'at'])
    .where('order_id', '=', orderId)
    .orderBy('version', 'desc')
    .executeTakeFirstOrThrow();
  const pieces = await piecesOf(ctx, applicationSubject(award.id));
  const documents = (await documentsOf(ctx, award.id)).filter((one) =>
    row.content.documentIds.includes(one.id),
  );
  return {
    ...row,
    order,
    documents,
    pieces: row.content.pieceIds.flatMap((id) => pieces.filter((one) => one.id === id)),
  };
}

/** The latest award letter, the amendments, and the latest statement of costs if it is about one of these reports. */
export async function supportingDocuments(
  ctx: Pick<Ctx, 'db'>,
  award: Application,
  reportIds: readonly string[],
): Promise<IssuedDocument[]> {
  const all = await documentsOf(ctx, award.id);
  const letter = all.findLast((one) => one.kind === 'award_letter');
  const hasCosts = reportIds.includes(lastCostReport(award)?.id ?? '');
  const statement = hasCosts && all.findLast((one) => one.kind === 'cost_statement');
  return all.filter((one) => one === letter || one === statement || one.kind === 'amendment');
}

/** The signed agreement and amendments, the receipts of these reports, then the bank's statement of the order's account. */
export async function supportingPieces(
  ctx: Pick<Ctx, 'db'>,
  { award, account }: Order,
  reportIds: readonly string[],
): Promise<Piece[]> {
  const amendments = approvedAmendments(award).map((one) => one.terms.id);
  const slots = [copySlot(award.signedCopies.length || 1), ...amendments, ...reportIds];
  const pieces = await piecesOf(ctx, applicationSubject(award.id));
  const cited = award.proposal?.repayment?.contract?.sha256;
  const contract = pieces.find((one) => one.slot === contractSlot && one.sha256 === cited);
  const statement = statementOf(award, account, pieces);
  return [
    ...slots.flatMap((slot) => pieces.filter((one) => !one.withdrawal && one.slot === slot)),
    ...(contract ? [contract] : []),
    ...(statement ? [statement] : []),
  ];
}
