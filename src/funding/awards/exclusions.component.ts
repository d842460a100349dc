import { type ExclusionCheck, exclusionCheck } from '#jury/parts.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { juryCallOf } from '../applications/jury.queries.ts';
import type { Application } from '../model/application.rules.ts';

/** Whether these applications, of any calls, miss a pass mark or are not shortlisted. */
export function checkExclusions(visit: Visit, applications: readonly Application[]): Promise<ExclusionCheck> {
  const calls = new Map(applications.map(({ call }) => [call.id, call]));
  return exclusionCheck(
    visit,
    [...calls.values()].map((call) => juryCallOf(call, visit.ctx.now())),
    new Set(applications.map((one) => one.id)),
  );
}
