import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import type { Call, CallContent } from '../model/call.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { fundingPermissions, manages } from '../model/rights.rules.ts';

/** A call that its manager has not published. */
export interface CallDraft {
  readonly id: string;
  readonly envelope: Envelope;
  readonly call: CallContent;
  readonly questionnaire: Questionnaire;
}

export type DraftRef = Pick<CallDraft, 'id' | 'envelope'>;

/** The drafts on the envelopes that the acting mandate manages, oldest first. */
export async function managedDrafts(hand: ActionContext): Promise<CallDraft[]> {
  if (!may(hand.viewer, fundingPermissions, 'envelope.manage')) return [];
  const { rows } = await sql<Omit<CallDraft, 'envelope'> & { envelopeId: string }>`
    select call_id as id, envelope_id as "envelopeId", call, content as questionnaire
    from funding.questionnaire_copy where call is not null order by call_id`.execute(hand.ctx.db);
  if (rows.length === 0) return [];
  const envelopes = (await readEnvelopes(hand.ctx)).filter((one) => manages(hand, one));
  return rows.flatMap(({ envelopeId, ...draft }) =>
    envelopes.filter(({ id }) => id === envelopeId).map((envelope) => ({ ...draft, envelope })),
  );
}

/** What a new call starts with. It has a report form only if it was copied from a call that has one. */
export interface DraftForms extends Pick<Call, 'reportForm' | 'startingGrid'> {
  readonly questionnaire: Questionnaire;
}

/** Locks a draft and reads its forms. Null if it was published or deleted meanwhile. */
export async function holdDraft(tx: Tx, { id, envelope }: DraftRef): Promise<DraftForms | null> {
  const { rows } = await sql<DraftForms>`
    select content as questionnaire, call -> 'reportForm' as "reportForm", call -> 'startingGrid' as "startingGrid"
    from funding.questionnaire_copy where call_id::text = ${id} and envelope_id = ${envelope.id} for update`.execute(
    tx,
  );
  return rows[0] ?? null;
}
