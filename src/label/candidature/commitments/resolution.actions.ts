import { findCommitment } from '#evidence/public.ts';
import { citeResolution } from '#evidence/writes.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';

/** Reads the commitment inside the action, which may just have corrected it. Null says that no resolution voted it. */
export async function confirmResolution(
  tx: Tx,
  commitmentId: string,
  resolutionId: string | null,
): Promise<void> {
  const commitment = await findCommitment({ db: readOnly(tx) }, commitmentId, { withdrawn: true });
  await citeResolution(tx, found(commitment), resolutionId);
}
