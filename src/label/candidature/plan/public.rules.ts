import { isSameOrganisation } from '#register/public.ts';
import type { Plan } from '../../model/plan.rules.ts';

/** The plan with the same sums, but with a blank name and wording for each funder that may not be named. */
export function publicPlan(plan: Plan): Plan {
  const funding = plan.funding.map((line, rank) =>
    line.isNamedInPublic ? line : { ...line, id: `line-${rank}`, funder: '', wording: '', stateDay: null },
  );
  // An action keeps the words that its finding had, which may no longer be true or public.
  const actions = plan.actions.map((action) => ({ ...action, finding: null }));
  const provider = plan.place?.provider;
  const providersLines = plan.funding.filter(
    ({ funder }) => provider && (funder === provider || isSameOrganisation(funder, provider)),
  );
  const isWithheld = providersLines.length > 0 && !providersLines.some((line) => line.isNamedInPublic);
  const place = plan.place && isWithheld ? { ...plan.place, provider: null } : plan.place;
  return { ...plan, actions, funding, place };
}
