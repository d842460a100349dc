import type { RequestStore } from '#intake/public.ts';
import type { CandidatureState } from './candidature-states.rules.ts';

export const labelRequests: RequestStore = { schema: 'label', ownerColumn: 'candidature_id' };

export type ProposalRefusal = 'NOT_NOW' | 'REQUEST_OPEN' | 'VISIT_OPEN' | 'NOTHING_FILED';

/** Why a file cannot be put before the jury yet (T11), all at once: the page and the act ask the same rule (JRY-01). */
export function proposalRefusals(file: {
  readonly state: CandidatureState;
  readonly open: number;
  readonly lastDeposit: number | null;
  /** Site visits neither closed nor cancelled: the jury reads final reports. */
  readonly visits?: number;
}): ProposalRefusal[] {
  const refusals: ProposalRefusal[] = [];
  if (file.state !== 'co_construction') refusals.push('NOT_NOW');
  if (file.open > 0) refusals.push('REQUEST_OPEN');
  if (file.visits) refusals.push('VISIT_OPEN');
  if (file.lastDeposit === null) refusals.push('NOTHING_FILED');
  return refusals;
}
