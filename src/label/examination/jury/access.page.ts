import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findJury, type ReviewedJurySession } from './sessions.queries.ts';

/** The session at this address, behind a gate that hides it from anybody but the office, or the authority for its scores. */
export async function officeJury(visit: Visit): Promise<ReviewedJurySession> {
  return found(await findJury(visit.ctx, 'slug', visit.params['session'] ?? ''));
}
