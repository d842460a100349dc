import { type Award, type Call, type MeasureName, type Standing, stateOf } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Scope } from '#kit/context/scope.ts';
import { addDays, lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Source } from '#kit/fields/source-field.ts';
import { isSameCity, type LabelRow, type PlaceAbroad } from '#label/public.ts';
import type { Actor } from '#register/public.ts';

/** `reported`: a label of the past that a source tells. A new label is given by the label's own decision. */
export interface HubAct extends PlaceAbroad {
  readonly status: 'project' | 'ended' | 'reported';
  readonly since: PartialDate;
  readonly until: PartialDate | null;
  readonly source: Source;
}

/** The right to the logo that each status gives. Of two statuses of one city, the first here prevails. */
export const logoRights = {
  held: 'yes',
  suspended: 'no',
  perhaps: 'unknown',
  undated: 'unknown',
  project: 'no',
  past_term: 'unknown',
  ended: 'no',
} as const;

export interface Hub extends Omit<HubAct, 'status' | 'since' | 'source'> {
  readonly status: keyof typeof logoRights;
  readonly since: PartialDate | null;
  readonly source: Source | LabelRow;
}

/** Each city once, as it stood on a day. `labels`: the registry of that day; `acts`: from the oldest. */
export function hubsOn(labels: readonly LabelRow[], acts: readonly HubAct[], day: string): Hub[] {
  const labelled = labels.flatMap((source): Hub[] => {
    const { abroad, standing } = source;
    if (abroad === null || standing.kind === 'without') return [];
    return [{ since: null, until: null, ...standing, ...abroad, status: standing.kind, source }];
  });
  const begun = acts.filter((one) => earliestDay(one.since) <= day);
  const acted = firstOfEachCity(begun.toReversed()).map((act) => ({ ...act, status: statusOn(act, day) }));
  const rank = ({ status }: Hub) => Object.keys(logoRights).indexOf(status);
  return firstOfEachCity(
    [...labelled, ...acted].sort((a, b) => rank(a) - rank(b) || a.city.localeCompare(b.city, 'fr')),
  );
}

function statusOn({ status, since, until }: HubAct, day: string): Hub['status'] {
  const isOver = until !== null && earliestDay(until) < day;
  if (status !== 'reported') return isOver ? 'ended' : status;
  if (!isOver) return lastDay(since) > day ? 'perhaps' : 'held';
  return lastDay(until) >= day ? 'perhaps' : 'past_term';
}

function firstOfEachCity<T extends PlaceAbroad>(all: readonly T[]): T[] {
  return all.filter((one) => all.find((other) => isSameCity(one, other)) === one);
}

/** What may fund a competition or a mission: a call or an award, or nothing of these books (`id` null). */
export interface Tie {
  readonly id: string | null;
  readonly title: Said | null;
  readonly standing: Standing;
  /** The call behind it, which decides who may write. */
  readonly call?: Call;
  /** The territory that runs the mission, with its own funds or with its award. */
  readonly owner?: { readonly id: string; readonly name: string };
  /** The organisation that holds the award, when it is the one that writes. */
  readonly holderId?: string;
}

export const stages = ['expressions', 'candidates', 'laureates', 'mid_term'] as const;
export type FunnelStage = (typeof stages)[number];
export type Unit = 'expression' | 'person' | 'project' | 'startup';

export interface Count {
  readonly id: string;
  readonly stage: FunnelStage;
  readonly unit: Unit;
  readonly value: number;
  readonly asOf: PartialDate;
  readonly source: Source | 'ledger';
  readonly isCorrected: boolean;
}

export interface Competition {
  readonly slug: string;
  readonly name: Said;
  readonly standing: Standing;
  readonly call: Call | null;
  readonly awards: readonly Award[];
  readonly counts: readonly Count[];
}

/** The laureates of a call are its awards, save those cancelled in full. */
export function ledgerCount(awards: readonly Award[], asOf: string): Count {
  const value = awards.filter((one) => stateOf(one) !== 'cancelled').length;
  return { id: '', stage: 'laureates', unit: 'project', value, asOf, source: 'ledger', isCorrected: false };
}

export function correctable({ counts }: Competition): Count[] {
  return counts.filter((one) => !one.isCorrected && one.source !== 'ledger');
}

/** Against the nearest earlier stage counted in the same unit, never another unit (FND-19): a rate for each rival that fits. */
export function ratesOf(count: Count, counts: readonly Count[]): { of: Count; share: number }[] {
  const alike = counts.filter((one) => !one.isCorrected && one.unit === count.unit);
  const before = stages
    .slice(0, stages.indexOf(count.stage))
    .findLast((stage) => alike.some((one) => one.stage === stage));
  return alike
    .filter((one) => !count.isCorrected && one.stage === before && one.value >= Math.max(1, count.value))
    .map((of) => ({ of, share: Math.round((count.value * 10_000) / of.value) }));
}

export type NamedTerritory = Scope & { readonly name: string };

export const budgetLines = ['planned', 'spent'] as const;
export type MissionMeasure = MeasureName | 'contracts' | (typeof budgetLines)[number];

export interface MissionPicture {
  readonly sha256: string;
  readonly width: number;
  readonly height: number;
  readonly alt: Said | null;
  readonly credit: string | null;
}

/** What a delegation's page shows besides its companies. */
export interface Presentation {
  readonly intro: Said | null;
  readonly picture: MissionPicture | null;
  /** By delegate's key. */
  readonly stands: Readonly<Record<string, string>> | null;
}

/** Who is mailed at once about a request for a meeting. With `nobody`, the territory's settings decide. */
export type RequestsTo = 'company' | 'team' | 'nobody';

/** In the Americas, a show's last afternoon is already the next day here. */
export function mayStillRun({ endsOn }: Pick<MissionPlan, 'endsOn'>, today: string): boolean {
  return today <= addDays(endsOn, 1);
}

export interface MissionPlan extends PlaceAbroad, Presentation {
  readonly requestsTo: RequestsTo;
  /** The territory that runs it: the holder of its award, or without one its announcer. Null if that is no territory. */
  readonly owner: NamedTerritory | null;
  /** The organisation that holds its award today. */
  readonly holderId: string | null;
  /** No territory announced it. */
  readonly isProgrammes: boolean;
  readonly slug: string;
  readonly name: Said;
  readonly standing: Standing;
  readonly startsOn: string;
  readonly endsOn: string;
}

export interface Mission extends MissionPlan {
  readonly award_id: string | null;
  readonly award: Award | null;
  /** The territory that announced it. */
  readonly announcerId: string | null;
  /** The last turn of each profile ever added, with who goes for it today: null once it left the mission or the register. */
  readonly turns: readonly { actor: string; turn: number; goes: Actor | null }[];
  /** The last turn of each company that was added without a profile. An odd one is in the delegation. Once a `profile` has its SIREN, only `goes` is shown. */
  readonly companies: readonly {
    siren: string;
    name: string;
    turn: number;
    /** The award's holder that added it. */
    teamId: string | null;
    profile: string | null;
    goes: Actor | null;
  }[];
  /** The latest count of each measure and of each line of the budget: each counts from the beginning. */
  readonly results: readonly MissionResult[];
}

/** Null once the award is cancelled in full. */
export function fundingAward({ award }: Pick<Mission, 'award'>): Award | null {
  return award && stateOf(award) !== 'cancelled' ? award : null;
}

/** The territory or the award's holder that runs it. Null for the programme. */
export function organiserName(mission: Pick<Mission, 'owner' | 'award'>): string | null {
  return mission.owner?.name ?? fundingAward(mission)?.beneficiary ?? null;
}

export interface MissionResult {
  readonly id: string;
  readonly measure: MissionMeasure;
  readonly value: bigint;
  readonly asOf: string;
  readonly source: Source;
  /** For a total of the delegates' answers: how many gave one, and how many there were. */
  readonly answered: number | null;
  readonly delegates: number | null;
  /** A merge had copied it from a mission that was restored since. */
  readonly isGivenBack?: true;
}

/** The latest of each measure. `all` is in the order of entry. */
export function latestResults(all: readonly MissionResult[]): MissionResult[] {
  const latestFirst = all.toReversed().sort((a, b) => b.asOf.localeCompare(a.asOf));
  return latestFirst.filter((one) => latestFirst.find(({ measure }) => measure === one.measure) === one);
}

/** A member of a delegation. `key` is the slug of its profile, or `siren:` and its SIREN when it has none. */
export interface Delegate {
  readonly key: string;
  readonly name: string;
  readonly siren: string | null;
  readonly actor: Actor | null;
}

export function delegatesOf(mission: Mission): Delegate[] {
  return [
    ...delegationOf(mission).map((actor) => ({
      key: actor.slug,
      name: actor.name,
      siren: actor.siren,
      actor,
    })),
    ...mission.companies
      .filter(({ turn, profile }) => turn % 2 === 1 && profile === null)
      .map(({ siren, name }) => ({ key: `siren:${siren}`, name, siren, actor: null })),
  ].sort((a, b) => a.name.localeCompare(b.name, 'fr'));
}

/** Two profiles may share a SIREN, as the sites of one company do. */
export function isDelegate(mission: Mission, { actor, siren }: Pick<Delegate, 'actor' | 'siren'>): boolean {
  return delegatesOf(mission).some((one) =>
    actor && one.actor ? one.key === actor.slug : siren !== null && one.siren === siren,
  );
}

/** The members that have a profile. Two profiles merged since are one member. */
export function delegationOf({ turns, companies }: Mission): Actor[] {
  const bySlug = new Map(
    [...turns, ...companies].flatMap(({ goes }) => (goes ? [[goes.slug, goes] as const] : [])),
  );
  return [...bySlug.values()].sort((a, b) => a.name.localeCompare(b.name, 'fr'));
}

/** A member's key, then those that it had before a merge, or before it had a profile. */
export function keysOf({ turns }: Mission, { key, siren }: Pick<Delegate, 'key' | 'siren'>): string[] {
  const merged = turns.filter((one) => one.goes?.slug === key).map((one) => one.actor);
  const isOnlyHolder =
    siren !== null && turns.every(({ goes }) => goes?.siren !== siren || goes.slug === key);
  return [key, ...merged, ...(isOnlyHolder ? [`siren:${siren}`] : [])];
}

export function standOf(mission: Mission, delegate: Pick<Delegate, 'key' | 'siren'>): string | null {
  const stands = new Map(Object.entries(mission.stands ?? {}));
  return keysOf(mission, delegate).flatMap((key) => stands.get(key) ?? [])[0] ?? null;
}
