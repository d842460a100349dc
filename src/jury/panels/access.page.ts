import { inLang } from '#kit/base/i18n.ts';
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
  shortlistPath,
} from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { ownApplicant } from './interest.queries.ts';
import { juryWords } from './messages.ts';
import { readJury } from './queries.ts';
import { shortlistOf, withSecondRounds } from './second-round.queries.ts';

export interface Managed {
  readonly call: JuryCall;
  /** Null until it is set up. */
  readonly jury: Jury | null;
}

/** The call or second round at `/jurys/:kind/:call`, for its manager. One who is or was in an applicant's team may not read its jury. */
export async function managedCall(kinds: readonly CallKind[], visit: Visit): Promise<Managed> {
  const { ctx, params, viewer } = visit;
  const kind = found(kinds.find((one) => one.key === params['kind']));
  const hasDecisionPage = kind.deciding !== undefined;
  const calls = withSecondRounds((await kind.calls(ctx)).map((one) => ({ ...one, hasDecisionPage })));
  const call = found(calls.find((one) => one.slug === params['call'] && one.isManagedBy(viewer)));
  const { firstRound } = call;
  if (firstRound && (await shortlistOf(ctx, firstRound)).size === 0) throw new Stop('NOT_FOUND');
  const jury = await readJury(ctx, call);
  const applications = jury && !firstRound ? jury.applications : await (firstRound ?? call).applications(ctx);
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
  const w = inLang(juryWords, lang);
  const { firstRound } = call;
  const whole = firstRound ?? call;
  const own = [
    { path: juryPath(call), label: firstRound ? w.secondJury : w.jury },
    ...(jury
      ? [
          { path: rankingPath(call), label: firstRound ? w.secondRanking : w.ranking },
          { path: meetingPath(call), label: w.meeting },
        ]
      : []),
  ];
  const shortlist = { path: shortlistPath(whole), label: w.secondRound };
  const tabs = [
    ...(firstRound
      ? [{ path: juryPath(firstRound), label: w.firstRound }, { ...shortlist, label: w.shortlist }, ...own]
      : [...own, shortlist]),
    ...(call.hasDecisionPage ? [{ path: decisionPath(whole), label: w.deciding }] : []),
  ];
  const beforeJury = tabs.filter(({ path }) => path === juryPath(call) || path === decisionPath(call));
  return {
    crumbs: [{ path: call.path, label: call.title[lang] }],
    heading: {},
    tabs: [...(whole.tabs?.(lang) ?? []), ...(jury || firstRound ? tabs : beforeJury)],
  };
}
