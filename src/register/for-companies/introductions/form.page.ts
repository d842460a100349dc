import { redirect } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { refusals as submissionRefusals } from '../submissions/form.page.tsx';
import { introductionWords } from './messages.ts';
import { requestPath } from './rules.ts';

export const refusals = {
  ...submissionRefusals,
  CLOSED: introductionWords.closed,
  REFUSES_ALL: introductionWords.refusesAll,
  NO_RECIPIENT: introductionWords.skipped,
  ALREADY_ANSWERED: introductionWords.alreadyAnswered,
};

/** GET /acteurs/:slug/mise-en-relation, which people may have kept or shared. */
export const toRequestForm: Screen = async (visit) => {
  // `checkOwner` replaces a team-only slug in `params`: repeating that one would tell that the company exists.
  const [, , company = ''] = visit.path.split('/');
  return redirect(visit, `${requestPath}?${new URLSearchParams({ company })}`);
};
