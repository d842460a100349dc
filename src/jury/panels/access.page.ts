import { conflictOfInterest } from '#kit/context/conflict.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PageOptions } from '#kit/ui/page.tsx';
import {
  type CallKind,
  decisionPath,
  type JuryCall,
  juryPath,
  meetingPath,
  rankingPath,
} from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { ownApplicant } from './interest.queries.ts';
import { juryWords } from './messages.ts';
import { readJury } from './queries.ts';

export interface Managed {
  readonly call: JuryCall;
  /** Null until it is set up. */
  readonly jury: Jury | null;
}

/** The call at `/jurys/:kind/:call`, for its manager. One who is or was in an applicant's team may not read its jury. */
export async function managedCall(kinds: readonly CallKind[], visit: Visit): Promise<Managed> {
  const { ctx, params, viewer } = visit;
  const kind = found(kinds.find((one) => one.key === params['kind']));
  const listed = (await kind.calls(ctx)).find(
    (one) => one.slug === params['call'] && one.isManagedBy(viewer),
  );
  const call = { ...found(listed), hasDecisionPage: kind.deciding !== undefined };
  const jury = await readJury(ctx, call);
  const applications = jury?.applications ?? (await call.applications(ctx));
  const own = await ownApplicant(ctx, applications, found(viewer.personId));
  if (own !== null) throw new Stop('FORBIDDEN', conflictOfInterest(own));
  return { call, jury };
}

export async function managedJury(kinds: readonly CallKind[], visit: Visit): Promise<Jury> {
  return found((await managedCall(kinds, visit)).jury);
}

/** The frame that the manager's pages share. */
export function juryFrame(
  { lang }: Visit,
  { call, jury }: Managed,
): Pick<PageOptions, 'crumbs' | 'tabs' | 'heading'> {
  const tabs = [
    { path: juryPath(call), label: juryWords.jury[lang] },
    { path: rankingPath(call), label: juryWords.ranking[lang] },
    { path: meetingPath(call), label: juryWords.meeting[lang] },
    ...(call.hasDecisionPage ? [{ path: decisionPath(call), label: juryWords.deciding[lang] }] : []),
  ];
  return {
    crumbs: [{ path: call.path, label: call.title[lang] }],
    heading: {},
    tabs: jury ? tabs : [],
  };
}
