// What a row takes back of the values that its list gave before.
import {
  addedValues,
  addsUp,
  deniedValues,
  type Standing,
  shownValue,
} from '#register/actors/actors/values.rules.ts';
import {
  type ActorField,
  type FieldValue,
  sameContent,
  type ValueContent,
} from '#register/actors/model/actor-fields.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { Difference } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { Stated } from '../batches/given.rules.ts';
import type { GivenValue } from '../read-row.rules.ts';

/** Fields that the same cells may fill. A company that moves abroad loses its commune. */
const groups: readonly (readonly string[])[] = [
  ['commune', 'commune_code', 'postcode', 'address', 'city', 'country'],
  ['siren', 'siret'],
  ['position', 'latitude', 'longitude'],
];

function groupOf(field: string, columns: readonly MappedColumn[]): readonly string[] {
  if (field.startsWith('summary_') && columns.some(({ isBilingual }) => isBilingual))
    return ['summary_fr', 'summary_en'];
  return groups.find((group) => group.includes(field)) ?? [field];
}

export interface NextVersion {
  readonly values: readonly GivenValue[];
  readonly stated: Stated;
  /** No row below is about this organisation. */
  readonly isLast: boolean;
  readonly columns: readonly MappedColumn[];
  /** The ids of the values that the earlier versions gave. */
  readonly earlier: ReadonlySet<string>;
}

/** A merged profile is still recognised by these, and needs them if it is separated. */
const keptWhenMerged: readonly ActorField[] = ['other_names', 'kind', 'siren'];

/** A cell that is blank or says something else corrects; a missing column or an unreadable cell does not. Names stay, as former ones. */
function isOutdated(
  { field, content, mergedFrom }: FieldValue,
  { stated, columns }: Pick<NextVersion, 'columns'> & { readonly stated: Pick<Stated, 'values' | 'filled'> },
): boolean {
  const { values, filled } = stated;
  if (mergedFrom && keptWhenMerged.includes(field)) return false;
  if (field === 'name' || values.some((one) => one.field === field && sameContent(one.content, content)))
    return false;
  const group = groupOf(field, columns);
  const own = columns.filter((one) =>
    group.includes(one.placeRole === 'fallback' ? 'address' : (one.field ?? '')),
  );
  const isBlank = field !== 'kind' && own.every(({ index }) => !filled.has(index));
  return own.length > 0 && (isBlank || values.some((one) => group.includes(one.field)));
}

/** The fields that a row's blank cells would leave without a value. `filled` holds the indexes of its other cells. */
export function clearedFields(
  { values, choices }: Standing,
  earlier: ReadonlySet<string>,
  columns: readonly MappedColumn[],
  filled: Set<number>,
): ActorField[] {
  const goes = (one: FieldValue): boolean =>
    earlier.has(one.id) &&
    choices.get(one.field) !== one.id &&
    isOutdated(one, { columns, stated: { values: [], filled } });
  return [...Map.groupBy(values, ({ field }) => field)].flatMap(([field, own]) =>
    own.every(goes) ? field : [],
  );
}

function shownOf({ values, choices }: Standing, field: ActorField): ValueContent[] {
  const own = values.filter((one) => one.field === field);
  const shown = addsUp(field) ? addedValues(own) : [shownValue(own, choices.get(field) ?? null)?.value];
  return shown.flatMap((one) => one?.content ?? []);
}

/**
 * A new name in a row that may be a merged profile's is one more name of the kept profile. `own` are the values that the list gave:
 * without the kept profile's name among them, or with several rows, the row may be the merged one's.
 */
function withKeptName(
  stored: Standing,
  own: readonly FieldValue[],
  next: NextVersion,
): readonly GivenValue[] {
  const hasMergedName = own.some(({ field, mergedFrom }) => field === 'other_names' && mergedFrom);
  const isOnlyRow = next.isLast && next.stated.values.length === 0;
  if (!hasMergedName || (isOnlyRow && own.some(({ field }) => field === 'name'))) return next.values;
  const [shown] = shownOf(stored, 'name');
  return next.values.map((one) =>
    one.field === 'name' && one.content !== shown ? { ...one, field: 'other_names' } : one,
  );
}

/**
 * `changesOf` plans a row's values among those that stand. A value that the team chose stays, and one that it removed stays out.
 * One that the list had given to a merged profile stays that profile's, so that it does not replace the kept profile's own.
 */
export function correctedValues(
  stored: Standing,
  next: NextVersion,
  changesOf: (values: readonly GivenValue[], standing: Standing) => Difference[],
): { changes: Difference[]; remarks: RowRemark[] } {
  const own = stored.values.filter(({ id }) => next.earlier.has(id));
  if (own.length === 0) return { changes: changesOf(next.values, stored), remarks: [] };
  const denied = [...deniedValues(stored.values)].filter((one) => own.includes(one));
  const given = withKeptName(stored, own, next);
  next.stated.values.push(...given);
  const outdated = own.filter(
    (one) => next.isLast && stored.choices.get(one.field) !== one.id && isOutdated(one, next),
  );
  const merged = own.filter(
    ({ field, mergedFrom }) => mergedFrom && !outdated.some((one) => one.field === field && !one.mergedFrom),
  );
  const values = given.filter(
    ({ field, content }) =>
      ![...denied, ...merged].some((one) => one.field === field && sameContent(one.content, content)),
  );
  if (!next.isLast) return { changes: changesOf(values, stored), remarks: [] };
  const rest = { ...stored, values: stored.values.filter((one) => !outdated.includes(one)) };
  const fields = [...new Set(outdated.map(({ field }) => field))];
  const changes = changesOf(values, rest).map((change): Difference => {
    const { field, kind, after } = change;
    if (!fields.includes(field) || addsUp(field) || kind === 'beside') return change;
    const [before = after] = shownOf(stored, field);
    return { ...change, before, kind: sameContent(before, after) ? 'confirms' : 'shown' };
  });
  const above = next.stated.values.filter((one) => !given.includes(one));
  const gone = fields
    .filter((field) => addsUp(field) || !above.some((one) => one.field === field))
    .filter((field) => !changes.some((one) => one.field === field && one.kind === 'shown'))
    .flatMap((field) =>
      shownOf(stored, field)
        .filter((content) => !shownOf(rest, field).some((kept) => sameContent(kept, content)))
        .map((content) => [field, content] as const),
    );
  const superseded = { table: 'value', ids: outdated.map(({ id }) => id), gone } as const;
  return { changes, remarks: outdated.length > 0 ? [{ code: 'SUPERSEDED', superseded }] : [] };
}
