import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { HandoverFile } from '../mandates/handover.rules.ts';
import { listMandates, type MandateHeld } from '../mandates/mandates.queries.ts';

/** What a module knows of the files that a role handles. */
export interface HandoverSource {
  readonly role: Role;
  /** The files of this person, and whether the viewer has a conflict of interest in each. */
  files(hand: ActionContext, from: MandateHeld): Promise<(HandoverFile & { readonly isOwn: boolean })[]>;
  /** Answers those that passed: a conflict of interest, the successor's or the viewer's, leaves a file where it is. */
  handOver(tx: Tx, hand: ActionContext, from: MandateHeld, to: MandateHeld): Promise<HandoverFile[]>;
}

export async function successorsOf(ctx: Pick<Ctx, 'db' | 'now'>, from: MandateHeld): Promise<MandateHeld[]> {
  return (await listMandates(ctx, from.organisationId)).filter(
    (one) => one.role === from.role && one.state === 'in_force' && one.personId !== from.personId,
  );
}
