// What one write to a record means, given the earlier ones: its name and its address may be saved separately, in either order.
import type { PeopleList } from '#kit/context/declaration-shape.ts';
import { isAnotherPerson, spellsName } from '#kit/imports/person-names.ts';
import { compareNames, comparePeople, type Details, type Verdict } from './same-person.rules.ts';

export interface RecordDetails {
  readonly id: string;
  readonly name: string | null;
  readonly email: string | null;
}

export interface ListedRecord extends RecordDetails {
  readonly kind: PeopleList['kind'];
  readonly territoryId: string;
}

export interface Change {
  readonly recordId: string;
  readonly territoryId: string;
  /**
   * `partial`: the name was replaced or the address cleared, and no new address has come yet. `asked`: the team must say whether it is
   * the same person. `unasked`: in doubt too, but nothing would follow. `assumed`: taken for a correction. `confirmed`: final.
   */
  readonly state: 'partial' | 'asked' | 'unasked' | 'assumed' | 'confirmed';
  readonly formerName: string | null;
  /** Null once its owner is erased. */
  readonly formerEmail: string | null;
  readonly name: string | null;
  readonly email: string | null;
  /** Whether mail and registrations follow the same person, as well as refusals. */
  readonly movesRecords: boolean;
}

export interface StoredChange extends Change {
  readonly id: string;
  readonly at: Date;
}

export interface Write {
  readonly before: RecordDetails;
  readonly after: ListedRecord;
  readonly earlier: readonly StoredChange[];
  readonly mayMoveRecords: boolean;
  readonly at: Date;
  /** The territory's other records that have this address. */
  holders(email: string): readonly ListedRecord[];
  /** Whether anything would follow from this address. */
  hasHistory(email: string, movesRecords: boolean): boolean;
}

export interface Plan {
  readonly removed: StoredChange[];
  /** Removed too, after moving back what followed them. */
  readonly reversed: StoredChange[];
  readonly updated: StoredChange[];
  readonly added: Change[];
  /** Nothing follows these. */
  readonly successions: Change[];
}

const reversibleMs = 86_400_000;

export function planWrite(write: Write): Plan {
  const { before, after, earlier } = write;
  const partial = earlier.find((one) => one.state === 'partial');
  const plan: Plan = {
    removed: partial ? [partial] : [],
    reversed: [],
    updated: [],
    added: [],
    successions: [],
  };
  const email = before.email ?? partial?.formerEmail ?? null;
  if (email === null) return plan;
  const owner = { email, name: partial?.formerEmail === email ? partial.formerName : before.name };
  if (after.email !== null && after.email !== email) {
    planNewAddress(plan, write, owner, { name: after.name, email: after.email });
    return plan;
  }
  const isRenamed =
    owner.name && after.name ? isAnotherPerson(owner.name, after.name) : owner.name !== after.name;
  const isNewOwner = spellsName(email, after.name) && !spellsName(email, owner.name);
  if (after.email === null || (isRenamed && !isNewOwner))
    plan.added.push({ ...changeFrom(write, owner), state: 'partial', name: null, email: null });
  if (after.email !== null && after.name !== null) planNewName(plan, write, { name: after.name, email });
  return plan;
}

function changeFrom({ after, mayMoveRecords, holders }: Write, former: Details): Omit<Change, 'state'> {
  return {
    recordId: after.id,
    territoryId: after.territoryId,
    formerName: former.name,
    formerEmail: former.email,
    name: after.name,
    email: after.email,
    movesRecords: mayMoveRecords && !holders(former.email).some((one) => one.kind === 'contact'),
  };
}

function inDoubt(write: Write, change: Omit<Change, 'state'>): Change {
  return {
    ...change,
    state: write.hasHistory(change.formerEmail ?? '', change.movesRecords) ? 'asked' : 'unasked',
  };
}

/** The new name may tell whose the address that was typed before it is. */
function planNewName(plan: Plan, write: Write, { name, email }: Details): void {
  const isTheirs = spellsName(email, name);
  for (const change of write.earlier.filter((one) => one.email === email && one.state !== 'confirmed')) {
    const names = compareNames(change.formerName, name);
    if (change.state !== 'assumed') {
      if (names === 'other' && isTheirs) plan.removed.push(change);
      else plan.updated.push({ ...change, name });
      continue;
    }
    const isRecent = write.at.getTime() - change.at.getTime() < reversibleMs;
    if (names !== 'same' && isRecent && (isTheirs || !spellsName(email, change.formerName))) {
      plan.reversed.push(change);
      plan.added.push({ ...change, name, state: 'asked' });
    }
  }
}

/** A record without a name takes the one that other records give to its address. */
function withKnownName({ holders, after }: Write, owner: Details): Details {
  const names = holders(owner.email).flatMap((one) => one.name ?? []);
  const closest = names.find((name) => compareNames(name, after.name) !== 'other') ?? names[0];
  return { ...owner, name: owner.name ?? closest ?? null };
}

function verdictOn(write: Write, former: Details, later: Details): Verdict {
  const strangers = write
    .holders(later.email)
    .filter((one) => compareNames(one.name, later.name) === 'other');
  if (strangers.some((one) => one.kind === 'contact')) return 'other';
  const verdict = comparePeople(former, later);
  if (verdict === 'same') return strangers.some((one) => one.kind !== 'member') ? 'unsure' : 'same';
  // The successor was listed under an address such as contact@, so its refusal may be theirs.
  const { name, email } = write.before;
  const wasShared = email === former.email && name !== null && !spellsName(email, former.name);
  return wasShared && later.name !== null && compareNames(name, later.name) === 'same' ? 'unsure' : verdict;
}

function planNewAddress(plan: Plan, write: Write, owner: Details, later: Details): void {
  const record = (verdict: Verdict, change: Omit<Change, 'state'>): void => {
    if (verdict === 'other') plan.successions.push({ ...change, state: 'confirmed' });
    else plan.added.push(verdict === 'same' ? { ...change, state: 'assumed' } : inDoubt(write, change));
  };
  const former = withKnownName(write, owner);
  let verdict = verdictOn(write, former, later);
  const leading = verdict === 'other' ? [] : write.earlier.filter((one) => one.email === owner.email);
  for (const change of leading) {
    const { state, formerName: name, formerEmail: email, movesRecords } = change;
    if (email === null) continue;
    const isUndone = email === later.email;
    if (state === 'assumed' || state === 'confirmed') {
      if (isUndone) plan.removed.push(change);
      if (isUndone && compareNames(name, later.name) === 'same') verdict = 'same';
      continue;
    }
    // The address in between was never known to be theirs, so the one before it is compared with the new one.
    plan.removed.push(change);
    if (!isUndone)
      record(verdictOn(write, { name, email }, later), {
        ...change,
        ...later,
        movesRecords: movesRecords && write.mayMoveRecords,
      });
    if (state === 'asked' || isUndone) verdict = 'unsure';
  }
  record(verdict, changeFrom(write, former));
}
