// Whether a row of a file is an award that is already known, resembles one, or is another.

import { memoize } from '#kit/base/memoize.ts';
import type { Cents } from '#kit/base/money.ts';
import { plainWords } from '#kit/base/text.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import { identityOfName, isSameOrganisation } from '#register/public.ts';
import { type Award, isImported } from '../model/application.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import { type Identity, legalUnitOf, sirenOf } from '../model/beneficiary.rules.ts';
import { type Entry, linesOf, signedCents } from '../model/entry.rules.ts';
import {
  type AwardRoom,
  type AwardRow,
  addMovement,
  type InvestmentTerms,
  lastCommitmentDay,
  lastingEntries,
  type Move,
  type PastAward,
  storedWords,
} from './rules.ts';
import { isUnnamed } from './unnamed.rules.ts';
import { barePurpose } from './values.rules.ts';

/** One change of an award's amount, the first included, and the amount after it. */
export interface AmountStep {
  readonly day: string;
  readonly change: Cents;
  readonly total: Cents;
}

/** What is kept of a recorded award while a file is compared with it. Whole awards would take several times the memory. */
interface RecordedAward extends Pick<Award, 'id' | 'call' | 'organisationId' | 'agreedOn' | 'amendments'> {
  /** Empty once all its commitments were reversed: it can then be imported again. */
  readonly entries: readonly Entry[];
  readonly proposal: InvestmentTerms;
}

/** An award that is recorded, or that an earlier row of the file adds. */
export interface KnownAward extends PastAward {
  readonly recorded: RecordedAward | null;
  readonly steps: AmountStep[];
  readonly room: AwardRoom;
  /** The rows of the file that are about it. */
  readonly rows: AwardRow[];
  /** What the import adds to it. */
  readonly moves: Move[];
  terms?: PastAward['terms'];
}

export function amountOf({ steps }: KnownAward): Cents {
  return steps.at(-1)?.total ?? 0n;
}

export function addStep(steps: AmountStep[], day: string, change: Cents): void {
  steps.push({ day, change, total: (steps.at(-1)?.total ?? 0n) + change });
}

/** The entries of one act on one day, such as a commitment for each tranche, are one. */
export function byAct(entries: readonly Entry[]): Entry[][] {
  const actOf = ({ kind, day, key }: Entry): string => [kind, day, key.replace(/\/\d+$/, '')].join();
  return [...Map.groupBy(entries, actOf).values()];
}

/** The day since which a tranche holds what it still has to pay. */
export function openSince({ entries }: Award, trancheId: string): string {
  return lastCommitmentDay({
    entries: entries.filter((one) => one.trancheId === trancheId && one.kind === 'commitment'),
  });
}

function recordedAward(award: Award): RecordedAward {
  const { id, call, organisationId, agreedOn, amendments, entries } = award;
  const stands = entries.some((one) => one.kind === 'commitment' && !one.reverses && !one.reversedBy);
  const proposal = { stake: award.proposal.stake, partners: award.proposal.partners };
  return {
    id,
    call,
    organisationId,
    agreedOn,
    amendments,
    proposal,
    entries: stands ? shareValues(entries) : [],
  };
}

export function knownAward(award: Award): KnownAward {
  const { beneficiary, siret, country, registration, territory, instrument, decision } = award;
  const steps: AmountStep[] = [];
  const changes = lastingEntries(award).filter(
    ({ kind }) => kind === 'commitment' || kind === 'decommitment',
  );
  for (const entries of byAct(changes)) {
    const change = entries.reduce(
      (sum, one) => sum + (one.kind === 'commitment' ? 1n : -1n) * signedCents(one),
      0n,
    );
    addStep(steps, entries[0]?.day ?? decision.day, change);
  }
  const room: AwardRoom = { committed: new Map(), outstanding: new Map() };
  for (const { id, balances } of tranchesNow(award))
    addMovement(room.committed, openSince(award, id), balances.committed);
  for (const entry of award.entries)
    for (const { account, cents } of linesOf(entry))
      if (account === 'outstanding') addMovement(room.outstanding, entry.day, cents);
  return {
    line: 0,
    key: '',
    ...{ beneficiary, siret, country, registration, territory, instrument },
    purpose: award.title,
    reference: decision.act === storedWords.act ? '' : decision.act,
    isDeMinimis: award.deMinimisCents !== null,
    day: decision.day,
    recorded: recordedAward(award),
    steps,
    room,
    rows: [],
    moves: [],
  };
}

type Named = Identity & { readonly beneficiary: string };

/** Up to so many awards of one beneficiary, a row is compared with them all. */
export const comparedMax = 30;

/**
 * Finds records by their beneficiary: by SIREN where both sides have one, else by name. Where a beneficiary has many, a search with
 * traits gives only the latest that share each, so that a row's cost does not grow with the file.
 */
export class ByBeneficiary<Item extends Named> {
  readonly #items = new Map<string, Item[]>();
  readonly #traitsOf: (item: Item) => readonly string[];

  constructor(traits: (item: Item) => readonly string[] = () => []) {
    this.#traitsOf = traits;
  }

  add(item: Item): void {
    for (const key of [sirenOf(item) ?? [], namesOf(item)].flat()) {
      const all = this.#put(key, item);
      // Most beneficiaries have few awards, whose traits would only take memory.
      if (all.length <= comparedMax) continue;
      for (const one of all.length === comparedMax + 1 ? all : [item])
        for (const trait of this.#traitsOf(one)) this.#put(`${key}\n${trait}`, one);
    }
  }

  #put(key: string, item: Item): readonly Item[] {
    const known = this.#items.get(key);
    known?.push(item);
    const items = known ?? [item];
    this.#items.set(key, items);
    return items;
  }

  #under(key: string, traits: readonly string[] | undefined): Item[] {
    const all = this.#items.get(key) ?? [];
    if (!traits || all.length <= comparedMax) return all;
    return traits.flatMap((trait) => this.#items.get(`${key}\n${trait}`)?.slice(-comparedMax) ?? []);
  }

  find(sought: Named, traits?: readonly string[]): Item[] {
    const siren = sirenOf(sought);
    const met = namesOf(sought).flatMap((key) => this.#under(key, traits));
    const named = [...new Set(met)].filter(
      (one) =>
        (siren === null || sirenOf(one) === null) &&
        (one.beneficiary === sought.beneficiary || isSameOrganisation(one.beneficiary, sought.beneficiary)),
    );
    return siren === null ? named : [...new Set(this.#under(siren, traits)), ...named];
  }
}

const namesOf = memoize(({ beneficiary }: Named): readonly string[] => identityOfName(beneficiary).names);

const wordsOf = memoize(({ purpose, reference }: AwardRow | KnownAward) => ({
  purpose: plainWords(purpose),
  bare: barePurpose(purpose),
  reference: plainWords(reference),
}));

/** What a row and an award that it may be, or resemble, have in common. */
export function traitsOf(one: AwardRow | KnownAward): string[] {
  const { bare, reference } = wordsOf(one);
  const steps = 'steps' in one ? one.steps : [{ day: one.day, total: one.cents }];
  const dated = steps.flatMap(({ day, total }) => [day, `${day} ${total}`, `${day} ${total} ${bare}`]);
  return [`for ${bare}`, ...(reference ? [`under ${reference}`] : []), ...dated];
}

/** The same for the rows that give one award again, each with one of its payments. */
export function statementOf(row: AwardRow): string {
  const { purpose, reference } = wordsOf(row);
  const texts = [purpose, reference, plainWords(row.territory), row.rowId];
  return [legalUnitOf(row), row.siret, row.day, row.cents, row.instrument, ...texts].join('\n');
}

/** How many rows have the beneficiary, the purpose and the year of an earlier one, and are not that row again. */
export function countAlike(rows: readonly AwardRow[]): number {
  const subjects = new Set(
    rows.map((row) => [legalUnitOf(row), wordsOf(row).bare, row.day.slice(0, 4)].join('\n')),
  );
  return new Set(rows.map(statementOf)).size - subjects.size;
}

interface Comparison {
  readonly isSamePurpose: boolean;
  /** But for a word such as « solde » or « avenant ». */
  readonly isLikePurpose: boolean;
  readonly reference: 'same' | 'other' | 'unknown';
  readonly isSameDay: boolean;
  readonly isSameAmount: boolean;
  readonly isSameKind: boolean;
}

export function compare(row: AwardRow, known: KnownAward): Comparison {
  const { purpose, reference, bare } = wordsOf(row);
  const { purpose: own, reference: ownReference, bare: ownBare } = wordsOf(known);
  // An SCDL file cuts a long purpose.
  const isCut = row.purpose.length > 200 && row.purpose.endsWith('…') && own.startsWith(purpose);
  const isSamePurpose = purpose === own || isCut;
  const sameOrOther = reference === ownReference ? 'same' : 'other';
  return {
    isSamePurpose,
    isLikePurpose: isSamePurpose || bare === '' || bare === ownBare,
    reference: reference === '' || ownReference === '' ? 'unknown' : sameOrOther,
    isSameDay: row.day === known.day || row.day === known.recorded?.agreedOn,
    isSameAmount: known.steps.some((step) => step.total === row.cents),
    isSameKind: row.instrument === null || row.instrument === known.instrument,
  };
}

function isTakenByOtherRow({ rowId }: AwardRow, known: KnownAward): boolean {
  return rowId !== undefined && known.rows.some((one) => one.rowId !== rowId);
}

/** The row states this award, or a change of its amount that is recorded. Only its payments may be new. */
export function isSame(row: AwardRow, known: KnownAward): boolean {
  const { isSamePurpose, isLikePurpose, reference, isSameDay, isSameAmount, isSameKind } = compare(
    row,
    known,
  );
  if (!isSameKind || isTakenByOtherRow(row, known)) return false;
  const isLaterStep = known.steps
    .slice(1)
    .some(({ day, change, total }) => day === row.day && [change, total].includes(row.cents));
  if (known.recorded && isLikePurpose && isLaterStep) return true;
  // Two establishments of one company may each get the same aid.
  const isOtherPlace =
    known.rows.some((one) => one.siret && row.siret && one.siret !== row.siret) ||
    known.rows.some(
      (one) => one.territory && row.territory && plainWords(one.territory) !== plainWords(row.territory),
    );
  return isSameDay && isSameAmount && isSamePurpose && reference !== 'other' && !isOtherPlace;
}

/** An award decided here has the applicant's title and the manager's act, which a list seldom repeats. */
export function wasDecidedHere(row: AwardRow, known: KnownAward): boolean {
  const { isSameDay, isSameAmount, isSameKind } = compare(row, known);
  const isHere = known.recorded !== null && !isImported(known.recorded);
  return isHere && known.rows.length === 0 && isSameDay && isSameAmount && isSameKind;
}

const nearMs = 300 * 24 * 3600 * 1000;

/** From 0, for another award, to 4. Above 0, the person says what the row is. */
export function resemblance(row: AwardRow, known: KnownAward): number {
  const { isSamePurpose, isLikePurpose, reference, isSameDay, isSameAmount, isSameKind } = compare(
    row,
    known,
  );
  if (isSamePurpose && isTakenByOtherRow(row, known)) return 0;
  // The same aid on another day went to somebody else.
  if (isUnnamed(row) && isSamePurpose && !isSameDay && reference !== 'same') return 0;
  const traits = [isLikePurpose, reference === 'same', isSameDay, isSameAmount].filter(Boolean).length;
  // A file that lists both tells them apart by their purpose, their instrument or their reference.
  const isListed = known.rows.length > 0;
  const isLaterStep = isLikePurpose && !isSamePurpose;
  if (isListed && (!isLikePurpose || !isSameKind || (reference === 'other' && !isLaterStep))) return 0;
  if (isLaterStep || (isLikePurpose && reference === 'same')) return traits;
  if (reference === 'other') return isSameDay && traits > 1 ? traits : 0;
  // The same aid a year later is another.
  const isNear = Math.abs(Date.parse(row.day) - Date.parse(known.day)) < nearMs;
  return (isLikePurpose && isNear) || (traits > 1 && (isSameDay || reference === 'same')) ? traits : 0;
}
