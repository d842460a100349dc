import { type Pair, pairKey } from '../assignment/cover.rules.ts';
import { spread } from '../assignment/spread.rules.ts';
import {
  activeJurors,
  currentAssignments,
  isAbstention,
  type JurorAssignment,
  type Jury,
  keyOf,
  pairOf,
  seatedJurors,
} from '../model/jury.rules.ts';

/** `complete` only adds what is missing. `rebalance` also moves applications that their juror has not started. */
export type PlanMode = 'complete' | 'rebalance';

export interface Plan {
  /** New assignments, and ended ones that come back. */
  readonly added: readonly Pair[];
  readonly endedIds: readonly string[];
}

/** What to change so that the assignments follow the jury's settings. A started review is never taken from its juror, save by a conflict. */
export function planOf(jury: Jury, mode: PlanMode): Plan {
  const barred = new Set(jury.conflicts.map(keyOf));
  const seated = new Set(seatedJurors(jury).map((one) => one.id));
  const active = new Set(activeJurors(jury).map((one) => one.id));
  const isClosed = jury.panel.closedAt !== null;
  const open = new Set(jury.applications.filter((one) => one.isOpen && !isClosed).map((one) => one.id));
  const current = new Set(currentAssignments(jury).map(keyOf));
  const stays = (one: JurorAssignment): boolean => {
    if (!seated.has(one.jurorId) || barred.has(keyOf(one))) return false;
    if (!active.has(one.jurorId)) return one.givenAt !== null;
    if (one.lines.length > 0 || one.byHand) return true;
    return one.endedAt === null && (mode === 'complete' || !open.has(one.applicationId));
  };
  const kept = jury.assignments.filter(stays).map(pairOf);
  // A juror who abstained is not one of the application's readers, and is not asked again.
  const abstained = new Set(
    jury.assignments.filter((one) => stays(one) && isAbstention(jury.panel, one)).map(keyOf),
  );
  const filed = new Set(jury.applications.map((one) => one.id));
  const wanted = [
    ...kept,
    ...spread({
      applications: [...open],
      jurors: [...active],
      readers: jury.panel.readers,
      kept: kept.filter((one) => filed.has(one.dossier) && !abstained.has(pairKey(one))),
      barred: new Set([...barred, ...abstained]),
      preferred: current,
    }),
  ];
  const wantedKeys = new Set(wanted.map(pairKey));
  const stored = jury.assignments.filter((one) => one.endedAt === null);
  const storedKeys = new Set(stored.map(keyOf));
  return {
    added: wanted.filter((pair) => !storedKeys.has(pairKey(pair))),
    endedIds: stored.filter((one) => !wantedKeys.has(keyOf(one))).map((one) => one.id),
  };
}
