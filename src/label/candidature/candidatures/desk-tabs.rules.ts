import type { CandidatureState } from '../../model/candidature-states.rules.ts';

/** The pages on which the office and the State work on one file, in the order of its life; `decision` has an address of its own. */
export const deskRooms = [
  'desk',
  'completeness',
  'requests',
  'waivers',
  'visits',
  'proposal',
  'decision',
  'audit',
  'label',
] as const;
export type DeskRoom = (typeof deskRooms)[number];

const checked: readonly CandidatureState[] = ['filed', 'to_complete'];
const decided: readonly CandidatureState[] = ['advised', 'refused'];
const held: readonly CandidatureState[] = [
  'labelled_trial',
  'in_audit',
  'confirmed',
  'back_in_play',
  'suspended',
  'not_confirmed',
  'expired',
];

/** Those that exist for a file that stands there: nobody is sent to a page with nothing to do or to read. */
export function roomsOf(state: CandidatureState): readonly DeskRoom[] {
  const exists: Partial<Readonly<Record<DeskRoom, boolean>>> = {
    visits: !checked.includes(state),
    decision: decided.includes(state) || held.includes(state),
    audit: held.includes(state),
    label: state === 'confirmed' || state === 'back_in_play',
  };
  return deskRooms.filter((room) => exists[room] ?? true);
}

/** These pages share one tab. */
export const checkRooms: readonly DeskRoom[] = ['completeness', 'requests', 'waivers', 'visits'];

/** The page on which that tab opens. */
export function firstCheckRoom(state: CandidatureState): DeskRoom {
  return state === 'filed' ? 'completeness' : 'requests';
}
