import { decisionPath, hasFreedRoom, waitingLists } from '#jury/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Task } from '#kit/http/workspace.ts';
import { rankingWords } from '../decisions/messages.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { steps } from '../model/application-state.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationPath, callSubject, juryKind } from '../model/paths.rules.ts';
import { isInterested, manages } from '../model/rights.rules.ts';

/**
 * Adds one task for each call whose envelope has more left than when its waiting list was confirmed. It replaces the tasks to
 * examine or award the applications on the list.
 */
export async function withWaitingLists(
  hand: ActionContext,
  calls: readonly Call[],
  applications: readonly Application[],
  tasks: readonly Task[],
): Promise<Task[]> {
  const open = applications.filter((one) => one.decision === null);
  const openCalls = new Set(open.map((one) => one.call.id));
  const barred = new Set(applications.filter((one) => isInterested(hand, one)).map((one) => one.call.id));
  const managed = calls.filter(
    ({ id, envelope }) => openCalls.has(id) && !barred.has(id) && manages(hand, envelope),
  );
  const listOf = await waitingLists(
    hand.ctx,
    managed.map((one) => callSubject(one.id)),
  );
  const listed = managed.filter((one) => listOf(callSubject(one.id)).length > 0);
  if (listed.length === 0) return [...tasks];
  const balancesOf = await balancesOn(
    hand.ctx,
    listed.map((one) => one.envelope.id),
    hand.today,
  );
  const openIds = new Set(open.map((one) => one.id));
  const { fr, en } = rankingWords.task;
  const replaced = new Set(
    listed
      .flatMap((one) => listOf(callSubject(one.id)))
      .flatMap(({ applicationId }) =>
        [steps.propose, steps.award].map(({ noun }) => `${applicationPath(applicationId)}/${noun}`),
      ),
  );
  const added = listed
    .filter(({ id, envelope }) =>
      hasFreedRoom(listOf(callSubject(id)), balancesOf(envelope.id).available, (one) => openIds.has(one)),
    )
    .map(({ slug, title }) => ({
      path: decisionPath({ kind: juryKind, slug }),
      label: { fr: `${fr} : ${title.fr}`, en: `${en}: ${title.en}` },
      due: null,
    }));
  return [...tasks.filter((one) => !replaced.has(one.path)), ...added];
}
