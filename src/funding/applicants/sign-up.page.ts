import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { callPath } from '../model/paths.rules.ts';

/** GET /financements/appels/:slug/inscription/envoi: an earlier address of what follows a sign-up. */
export const showSignUpSent: Screen = async (visit) => {
  const call = found(await findCall(visit.ctx, visit.params['slug']));
  const next = visit.url.searchParams.has('validation') ? 'validation' : 'courriel';
  return redirect(visit, `${callPath(call)}/inscription?envoi=${next}`);
};
