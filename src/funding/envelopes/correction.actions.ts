import { sql } from 'kysely';
import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { those } from '#kit/http/route-line.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import type { Axis, Envelope } from '../model/envelope.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

type Refusal = 'FIXED_BY_AWARD';

/** Under the names of the columns that it replaces. */
export interface EnvelopeCorrection {
  readonly name: Said;
  readonly axis: Axis;
  readonly year: number | null;
  readonly funder_name: string;
  readonly funder_siret: string;
  readonly promised_cents: Cents | null;
  readonly promised_for: string | null;
}

/** Corrects what describes an envelope. Amounts are ledger entries, and are reversed instead. */
export function correctEnvelope(
  hand: ActionContext,
  envelope: Envelope,
  request: CorrectionRequest<EnvelopeCorrection>,
): CorrectionResult<Refusal> {
  const { id } = envelope;
  const isNewSiret = 'siret' in request.former;
  // JSON drops what is undefined: a SIRET that was not changed is not stored again.
  const values = request.values && { ...request.values, ...(!isNewSiret && { funder_siret: undefined }) };
  return correctRecord<Refusal>(
    hand.ctx,
    { ...request, values },
    {
      allowed: those(fundingPermissions, 'books.keep'),
      subject: `funding/envelope/${id}`,
      apply: async (tx) => {
        if (!isNewSiret) return undefined;
        await holdEnvelopes(tx, [id]);
        // Published award references contain the SIRET.
        const { rows } = await sql`
        select 1 from funding.decision where envelope_id = ${id} and outcome = 'awarded' limit 1`.execute(tx);
        return rows.length > 0 ? { field: 'siret', code: 'FIXED_BY_AWARD' } : undefined;
      },
    },
  );
}
