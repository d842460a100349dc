import { type Commitment, type CorrectionRequest, findCommitment } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';
import { commitmentStage } from './correction.queries.ts';
import { type CommitmentStage, correctedColumns, mayCorrectCommitment } from './correction.rules.ts';

export interface CorrectedCommitment {
  readonly candidatureId: string;
  readonly commitment: Commitment;
  readonly stage: CommitmentStage;
}

/** Corrects, withdraws or restores a commitment of the caller's own candidature. Submitted versions keep theirs. */
export function correctCommitment(
  ctx: Ctx,
  { candidatureId, commitment, stage }: CorrectedCommitment,
  request: CorrectionRequest<CommitmentDraft>,
): CorrectionResult<'CORRECTION_CLOSED'> {
  const values = request.values && correctedColumns(commitment, request.values);
  return correctRecord<'CORRECTION_CLOSED'>(
    ctx,
    { ...request, values },
    {
      allowed: those(supportPermissions, 'commitment.manage'),
      subject: `label/${stage === 'published' ? 'candidature' : 'draft'}/${candidatureId}`,
      apply: async (tx) => {
        if (!mayCorrectCommitment(await holdCandidature(tx, candidatureId), commitment))
          return { field: null, code: 'CORRECTION_CLOSED' };
        // The stage decides who reads the reason, and it may have changed since the request was read.
        const reader = { db: readOnly(tx) };
        const held = found(await findCommitment(reader, commitment.id, { withdrawn: true }));
        const isSame = (await commitmentStage(reader, candidatureId, held)) === stage;
        return isSame ? undefined : { field: null, code: 'CORRECTED_MEANWHILE' };
      },
    },
  );
}
