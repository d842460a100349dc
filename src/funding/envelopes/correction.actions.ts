import { sql } from 'kysely';
import type { UntypedCorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, untypedCorrectRecord } from '#evidence/writes.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readSiret } from '#kit/forms/read-siret.ts';
import { those } from '#kit/http/route-line.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { axes, type Envelope } from '../model/envelope.rules.ts';
import type { IdentifierRefusal } from '../model/identifiers.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

type Refusal = IdentifierRefusal | 'FIXED_BY_AWARD';

/** Corrects what describes an envelope. Amounts are ledger entries, and are reversed instead. */
export function correctEnvelope(
  hand: ActionContext,
  envelope: Envelope,
  request: UntypedCorrectionRequest,
): CorrectionResult<Refusal> {
  const { id } = envelope;
  const isNewSiret = 'siret' in request.former;
  return untypedCorrectRecord<Refusal>(hand.ctx, request, {
    allowed: those(fundingPermissions, 'books.keep'),
    subject: `funding/envelope/${id}`,
    read: (read) => ({
      name: read.said('name'),
      axis: read.choice('axis', axes),
      year: read.has('year') ? read.count('year', 1990, 2200) : null,
      funder_name: read.text('funder', 140),
      ...(isNewSiret && { funder_siret: readSiret(read) }),
      promised_cents: read.optional('amount', 'promised'),
      promised_for: read.optional('day', 'promisedFor'),
    }),
    apply: async (tx) => {
      if (!isNewSiret) return undefined;
      await holdEnvelopes(tx, [id]);
      // Published award references contain the SIRET.
      const { rows } = await sql`
        select 1 from funding.decision where envelope_id = ${id} and outcome = 'awarded' limit 1`.execute(tx);
      return rows.length > 0 ? { field: 'siret', code: 'FIXED_BY_AWARD' } : undefined;
    },
  });
}
