import type { VNode } from 'preact';
import { JuryCards, StageCounts } from '#jury/parts.tsx';
import { juryOverviewFor } from '#jury/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { juryCallOf } from '../applications/jury.queries.ts';
import { stateNames } from '../applications/messages.ts';
import { ownApplications } from '../applications/queries.ts';
import { stateOf } from '../model/application-state.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { callApplicationsPath, exchangesPath } from '../model/paths.rules.ts';
import { isInterested } from '../model/rights.rules.ts';

/** Each is named after its first state. */
const groups = [
  { states: ['filed'], tone: 'light' },
  { states: ['proposed'], tone: 'medium' },
  { states: ['awarded', 'running', 'closed'], tone: 'dark' },
  { states: ['refused'], tone: 'against' },
  { states: ['withdrawn'], tone: 'rest' },
  { states: ['cancelled'], tone: 'abstention' },
] as const;

/** For those who oversee the call. Only its manager gets the jury's cards. */
export async function callOverview(visit: Visit, call: Call): Promise<{ undecided: number; cards: VNode }> {
  const context = actionContextOf(visit);
  const all = (await ownApplications(context)).filter((one) => one.call.id === call.id);
  const byState = Map.groupBy(all, stateOf);
  const stages = groups.map(({ states, tone }) => ({
    states,
    tone,
    label: stateNames[states[0]][visit.lang],
    count: states.flatMap((state) => byState.get(state) ?? []).length,
  }));
  const expected = all
    .filter((one) => !isInterested(context, one))
    .flatMap(({ id, title, openRequests }) =>
      openRequests.flatMap(({ state, due }) =>
        state === 'asked' ? { title, due, path: exchangesPath(id) } : [],
      ),
    );
  const jury = all.length > 0 && (await juryOverviewFor(visit, juryCallOf(call, visit.ctx.now())));
  const cards = (
    <>
      <StageCounts visit={visit} stages={stages} listPath={callApplicationsPath(call)} expected={expected} />
      {jury && <JuryCards visit={visit} jury={jury} />}
    </>
  );
  return { undecided: all.filter((one) => one.decision === null).length, cards };
}
