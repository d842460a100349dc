import { communesByDistrict } from '#sirene/public.ts';
import type { Mark } from '../core/actor.rules.ts';
import type { Domain } from '../core/vocabulary.rules.ts';
import {
  type ActorColumns,
  type ActorField,
  type CommuneContent,
  contentKey,
  type FieldContent,
  type FieldValue,
  isDenial,
  type MergedFrom,
  manyFields,
  sameContent,
  textColumns,
  type ValueContent,
} from '../model/actor-fields.rules.ts';
import type { Difference } from '../model/import-plan.rules.ts';
import { noParent, readField } from '../model/subdomain.rules.ts';
import { isBetterCased } from './identity-names.rules.ts';

/**
 * Which of several values of a field is shown: the one that the team chose; else the profile's own rather than a merged one's; else
 * the best established (S read in the source, over P read in the press, over I inferred); else the one read most recently; else the one
 * entered first. One rule for pages, files, search and map: the others stay beside it, with their source and date.
 * A name in capitals gives way to the same name better written. A denial that is picked shows the fact as not known.
 */
export type ShownBecause = 'only' | 'agreed' | 'chosen' | 'kept' | 'mark' | 'latest' | 'first';

export interface Shown<V> {
  readonly value: V;
  readonly because: ShownBecause;
}

const marksByStrength: readonly Mark[] = ['S', 'P', 'I', '?'];

/** The value to show, and why it rather than another; null when there is none. `chosenId` is the team's choice, if any. */
export function shownValue<V extends FieldValue>(
  values: readonly V[],
  chosenId: string | null,
): Shown<V> | null {
  const ordered = values.length > 1 ? [...values].sort(byRule) : values;
  const [first] = ordered;
  if (first === undefined) return null;
  const chosen = values.find((one) => one.id === chosenId);
  if (chosen !== undefined) return { value: chosen, because: 'chosen' };
  if (values.length === 1) return { value: first, because: 'only' };
  const rival = ordered.find((one) => !sameContent(one.content, first.content));
  if (rival === undefined) return { value: first, because: 'agreed' };
  const better =
    first.field === 'name' && ordered.find(({ content }) => isBetterName(content, first.content));
  if (better) return { value: better, because: 'agreed' };
  if (rival.mergedFrom && mergeOrder(rival) !== mergeOrder(first)) return { value: first, because: 'kept' };
  if (rival.mark !== first.mark) return { value: first, because: 'mark' };
  return { value: first, because: rival.readOn !== first.readOn ? 'latest' : 'first' };
}

function isBetterName(name: ValueContent, other: ValueContent): boolean {
  return typeof name === 'string' && typeof other === 'string' && isBetterCased(name, other);
}

function mergeOrder({ mergedFrom, field, mark }: FieldValue): number {
  // A layer that was only inferred gives way to a merged profile's known one.
  if (field === 'layer' && mark === 'I' && !mergedFrom) return 1;
  return mergedFrom ? ['duplicate', 'other_siren'].indexOf(mergedFrom) + 1 : 0;
}

function byRule(a: FieldValue, b: FieldValue): number {
  if (mergeOrder(a) !== mergeOrder(b)) return mergeOrder(a) - mergeOrder(b);
  const strength = marksByStrength.indexOf(a.mark) - marksByStrength.indexOf(b.mark);
  if (strength !== 0) return strength;
  if (a.readOn !== b.readOn) return a.readOn < b.readOn ? 1 : -1;
  return a.rank - b.rank;
}

/** The values of a field that adds up, each content once, in the order in which they were entered. */
export function gatheredValues<V extends FieldValue>(values: readonly V[]): V[] {
  const ordered = [...values].sort((a, b) => a.rank - b.rank);
  return [...byContent(ordered).values()].flatMap(([first]) => first ?? []);
}

function byContent<V extends FieldValue>(values: readonly V[]): Map<string, V[]> {
  return Map.groupBy(values, (one) => contentKey(one.content));
}

/** What a picked value shows of a fact; null where nothing is known, or the value picked says that there is none. */
export function shownContent<V extends FieldValue>(shown: Shown<V> | null): FieldContent | null {
  return shown === null || isDenial(shown.value.content) ? null : shown.value.content;
}

/**
 * Of values that add up, those that are shown no more: a source denies their content, at least as well established as every source that
 * gives it, and read no earlier. At equal mark and day the denial wins: it answers what it has read.
 */
export function deniedValues<V extends FieldValue>(values: readonly V[]): ReadonlySet<V> {
  const denied = new Set<V>();
  if (!values.some((one) => isDenial(one.content))) return denied;
  const groups = byContent(values);
  const domains = values.filter((one) => one.field === 'domains');
  for (const same of groups.values()) {
    const [best] = same.toSorted(byRule);
    if (!best || !isDenial(best.content)) continue;
    const { not } = best.content;
    const exact = not === null ? [] : (groups.get(contentKey(not)) ?? []);
    const given = [...exact, ...domains.filter((one) => isUnder(one, not))];
    const beaten = given.every((one) => byRule({ ...one, rank: best.rank }, best) >= 0);
    for (const one of beaten ? given : []) denied.add(one);
  }
  return denied;
}

/** Who is not of a field is of none of those that the territory put under it. */
function isUnder({ field, content }: FieldValue, denied: string | null): boolean {
  if (field !== 'domains' || typeof content !== 'string') return false;
  const { domain, own } = readField(content);
  return own !== null && domain === denied;
}

/** The values of a field that adds up as they are shown: each content once, without those denied nor the denials. */
export function addedValues<V extends FieldValue>(values: readonly V[]): V[] {
  const denied = deniedValues(values);
  return gatheredValues(values).filter((one) => !isDenial(one.content) && !denied.has(one));
}

/** A district of Paris, Lyon or Marseille that an earlier version entered as a commune is read as its commune. */
export function withoutDistrict(content: ValueContent): ValueContent {
  if (typeof content === 'string' || isDenial(content)) return content;
  const commune = communesByDistrict.get(content.code);
  return commune ? { name: commune.name, code: commune.code } : content;
}

export type Choices = ReadonlyMap<ActorField, string>;

/**
 * The columns of an actor, from all its values that stand and the choices of the team; null when no value names it, which
 * leaves nothing to list. The source of its profile is that of its summary, else of its name.
 */
export function shownColumns(values: readonly FieldValue[], choices: Choices): ActorColumns | null {
  const of = (field: ActorField) => values.filter((one) => one.field === field);
  const shown = (field: ActorField) => {
    const one = shownValue(of(field), choices.get(field) ?? null);
    return shownContent(one) === null ? null : (one?.value ?? null);
  };
  const text = (field: ActorField) => (shown(field)?.content ?? null) as string | null;
  const gathered = (field: ActorField) => addedValues(of(field)).map((one) => one.content as string);
  const name = shown('name');
  const kind = text('kind');
  if (name === null || kind === null) return null;
  const commune = (shown('commune')?.content ?? null) as CommuneContent | null;
  const siren = shown('siren');
  const fields = gathered('domains').map(readField);
  const told = shown('summary_fr') ?? shown('summary_en') ?? name;
  const texts = Object.fromEntries(
    textColumns.map((field) => [field, text(field)]),
  ) as unknown as ActorColumns;
  // Quicker than a spread followed by other keys.
  return Object.assign(texts, {
    other_names: gathered('other_names').filter((one) => one !== name.content),
    siren_source_id: siren?.sourceId ?? null,
    commune: commune?.name ?? null,
    commune_code: commune?.code ?? null,
    domains: [...new Set(fields.map((one) => one.domain))].filter((one) => one !== noParent) as Domain[],
    subdomains: [...new Set(fields.flatMap((one) => (one.own === null ? [] : [one.own.code])))],
    source_id: told.sourceId,
    mark: told.mark,
  });
}

/** Do the values of this field add up rather than rival each other? */
export function addsUp(field: ActorField): boolean {
  return manyFields.includes(field);
}

/** The difference that one value makes among those that stand; null when this very source said it already. */
export function differenceOf(
  standing: readonly FieldValue[],
  choices: Choices,
  value: FieldValue & { readonly content: FieldContent },
): Difference | null {
  const { field, content: after } = value;
  const rivals = standing.filter((one) => one.field === field);
  const same = rivals.filter((one) => sameContent(one.content, after));
  // The name of a profile merged since is another name of the one that stands: its source says nothing new by repeating it.
  const borne = field === 'name' ? standing.filter((one) => one.field === 'other_names') : [];
  const said = [...same, ...borne.filter((one) => sameContent(one.content, after))];
  if (said.some((one) => one.sourceKey === value.sourceKey)) return null;
  // A list that still has a row for the merged company gives the kept one neither its name nor its SIREN.
  const isIdentity = field === 'name' || field === 'siren';
  if (isIdentity && said.length > 0 && said.every((one) => one.mergedFrom === 'other_siren')) return null;
  if (addsUp(field)) {
    const isDenied =
      rivals.some((one) => isDenial(one.content)) && deniedValues([...rivals, value]).has(value);
    return { field, kind: isDenied ? 'beside' : same.length > 0 ? 'confirms' : 'added', before: null, after };
  }
  const chosen = choices.get(field) ?? null;
  const before = shownValue(rivals, chosen)?.value.content ?? null;
  if (before === null) return { field, kind: 'new', before, after };
  if (sameContent(before, after)) return { field, kind: 'confirms', before, after };
  const then = shownValue([...rivals, value], chosen);
  return { field, kind: then?.value.id === value.id ? 'shown' : 'beside', before, after };
}

/**
 * The values of a profile once another is merged into it: its own, and the other's, whose name becomes another name: the profile that
 * stands keeps the name that its own sources give, and is found by both. The view `register.standing_value` says the same in SQL.
 */
export function mergedValues<V extends FieldValue>(
  kept: readonly V[],
  absorbed: readonly V[],
  mergedFrom: MergedFrom,
): V[] {
  const moved = absorbed
    .filter(({ field }) => mergedFrom === 'duplicate' || (field !== 'active_until' && field !== 'position'))
    .map((one) => ({
      ...one,
      field: one.field === 'name' ? ('other_names' as const) : one.field,
      mergedFrom: one.mergedFrom === 'other_siren' ? one.mergedFrom : mergedFrom,
    }));
  return [...kept, ...moved].sort((a, b) => a.rank - b.rank);
}

/** What stands already of an actor: its values, and the team's choices among them. */
export interface Standing {
  readonly values: readonly FieldValue[];
  readonly choices: Choices;
}

/** What a profile shows of each fact; several contents where they add up, none where nothing is known. */
export type ShownFacts = ReadonlyMap<ActorField, readonly FieldContent[]>;
