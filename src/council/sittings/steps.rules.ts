import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type Checks, eventsFrom, type StateTable } from '../core/state-table.rules.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import type { QuorumCount } from '../law/quorum.rules.ts';
import type { RefusalCode, Refused } from '../model/refusals.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { type SittingEvent, type SittingState, sittingStates } from '../model/sitting-state.rules.ts';
import { quorumCountNow, sittingChecks } from './checks.rules.ts';

/** Who asks, and the quorum at that moment: what a refusal needs to say why. */
export interface Asking {
  readonly role: string | null;
  readonly quorum: QuorumCount;
  /** Nobody in the room is recorded as chair. */
  readonly chairMissing?: boolean;
  /** The secretariat may not proclaim a result in the chair's name. */
  readonly chairOnly?: boolean;
}

/** The clerk records these in the chair's name, so somebody must chair. */
const announcements: readonly string[] = ['proclaim', 'proclaim_round', 'appoint'];

/** One thing that can be done in a state: with its refusals when it cannot be done now, or not by this person. */
export interface Step<State extends string, Event extends string> {
  readonly event: Event;
  readonly to: State;
  readonly refusals: readonly Refused[];
}

/** The events of a state, in the table's order, each with everything that stands against it: buttons and acts read the same. */
export function offeredSteps<State extends string, Event extends string, Guard extends RefusalCode>(
  table: StateTable<State, Event, Guard>,
  state: State,
  checks: Checks<Guard>,
  asking: Asking,
): readonly Step<State, Event>[] {
  return eventsFrom(table, state).map((row) => {
    const raised = row.guards.filter((guard) => checks[guard] !== 'clear');
    const role: RefusalCode[] = row.who.some((one) => one === asking.role) ? [] : ['ROLE_NOT_ALLOWED'];
    if (asking.role === 'council_secretariat' && asking.chairMissing && announcements.includes(row.event))
      role.push('CHAIR_MISSING');
    if (asking.role === 'council_secretariat' && asking.chairOnly && announcements.includes(row.event))
      role.push('CHAIR_ONLY');
    return {
      event: row.event,
      to: row.to,
      refusals: [...role, ...raised].map((code) => refusedFor(code, asking.quorum)),
    };
  });
}

/** Takes one event: the step, or every refusal at once. */
export function takeStep<State extends string, Event extends string, Guard extends RefusalCode>(
  table: StateTable<State, Event, Guard>,
  state: State,
  event: Event,
  checks: Checks<Guard>,
  asking: Asking,
): Result<Step<State, Event>, Refused> {
  const step = offeredSteps(table, state, checks, asking).find((one) => one.event === event);
  if (!step) return refuse<Refused>({ code: 'EVENT_NOT_ALLOWED' });
  return step.refusals.length > 0 ? refuse(...step.refusals) : ok(step);
}

function refusedFor(code: RefusalCode, quorum: QuorumCount): Refused {
  return code === 'QUORUM_NOT_REACHED' ? { code, quorum } : { code };
}

/** The text under which each kind of assembly is convened. */
function convocationArticle(profile: ProfileName): string {
  if (profile === 'association' || profile === 'alsace_moselle')
    return profiles[profile].notice.first.article;
  return profile === 'common' || profile === 'community' ? 'L2121-10 et L5211-1 CGCT' : 'L2121-10 CGCT';
}

/** Refuses a real sitting before the time it was convened for. A fictitious committee is a rehearsal, and is free. */
function tooEarly(sitting: SittingNow, at: Date): Refused[] {
  const { plannedAt, standing, members, assembly, profile } = sitting;
  const rehearsed = standing === 'rehearsal' || (members === 'fictitious' && assembly.openTo === 'members');
  if (rehearsed || plannedAt === null || at >= plannedAt) return [];
  const law = {
    article: convocationArticle(profile),
    fr: 'l’assemblée ne peut pas siéger avant la date indiquée dans la convocation',
    en: 'the assembly cannot meet before the date given in the meeting notice',
  };
  return [{ code: 'SITTING_NOT_DUE', plannedAt, law }];
}

/** What this role can do with the sitting at this moment. No real member is absent before it is due, so a lack of quorum waits too. */
export function sittingSteps(
  sitting: SittingNow,
  role: string | null,
  at: Date,
): Step<SittingState, SittingEvent>[] {
  const asking = { role, quorum: quorumCountNow(sitting) };
  return offeredSteps(sittingStates, sitting.state, sittingChecks(sitting), asking).map((step) =>
    step.event === 'open' || (step.event === 'record_lack_of_quorum' && sitting.members === 'real')
      ? { ...step, refusals: [...tooEarly(sitting, at), ...step.refusals] }
      : step,
  );
}
