import type { PermissionTable } from '#kit/context/viewer.ts';

/**
 * Who may come to which desk of a sitting; what each may do there is in the state tables (`who`). The president is a
 * member too, and votes from their own seat without changing mandate: the seat gives the voice, not the mandate.
 */
export const councilPermissions = {
  'sitting.conduct': ['council_president', 'council_secretariat'],
  'chair_desk.keep': ['council_president'],
  // A member passes these two only while recorded as chair: see `forChair`.
  'sitting.chair': ['council_president', 'council_secretariat', 'council_member'],
  'chair_desk.open': ['council_president', 'council_member'],
  'presence.note': ['council_secretariat'],
  'seat.take': ['council_member', 'council_president'],
  'ballot.cast': ['council_member', 'council_president'],
  'rehearsal.start': ['council_president', 'council_secretariat'],
} as const satisfies PermissionTable;

/**
 * Who prepares and sends: the secretariat, for the president who convokes (L2121-10 CGCT), or the president;
 * who answers: whoever holds a seat.
 */
export const convocationPermissions = {
  'sitting.prepare': ['council_secretariat', 'council_president'],
  // No text we read organises it: who convenes may take it back (inference).
  'sitting.cancel': ['council_secretariat', 'council_president'],
  // Where the public follows it from afar, and how the assembly reads « semester » (L5211-11-1 CGCT).
  'broadcast.keep': ['council_secretariat', 'council_president'],
  'semester.choose': ['council_secretariat', 'council_president'],
  // Who received, read and replied: for the secretariat alone, the president being a member among others.
  'sending.follow': ['council_secretariat'],
  'convocation.answer': ['council_member', 'council_president'],
} as const satisfies PermissionTable;

/** Who may do what in the debate; the president is a member too, and asks for the floor from their own seat. */
export const debatePermissions = {
  'floor.ask': ['council_member', 'council_president'],
  'presence_code.draw': ['council_secretariat'],
} as const satisfies PermissionTable;

/** Who may add what to a deliberation or to the assembly: its secretariat, under a mandate on that assembly. */
export const deliberationPermissions = {
  'deliberation.number': ['council_secretariat'],
  'deliberation.complete': ['council_secretariat'],
  'deliberation.transmit': ['council_secretariat'],
  'assembly.identify': ['council_secretariat'],
} as const satisfies PermissionTable;

/** Who keeps the members of the assembly: its secretariat, under a mandate on that assembly's organisation. */
export const memberPermissions = {
  'members.keep': ['council_secretariat'],
  'assembly.create': ['council_secretariat'],
} as const satisfies PermissionTable;

/** Who keeps the record of a sitting: its secretariat; the president reads the draft, records the adoption, signs. */
export const recordPermissions = {
  'secretaries.name': ['council_secretariat', 'council_president'],
  'minutes.read': ['council_secretariat', 'council_president'],
  'minutes.write': ['council_secretariat'],
  'minutes.adopt': ['council_secretariat', 'council_president'],
  'act.transmit': ['council_secretariat'],
  'deadlines.read': ['council_secretariat', 'council_president'],
} as const satisfies PermissionTable;
