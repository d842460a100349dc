import { assert } from '#kit/base/result.ts';
import { type Choices, shownColumns } from '#register/actors/actors/values.rules.ts';
import { newSlug } from '#register/actors/core/actor.rules.ts';
import type { Visibility } from '#register/actors/core/visibility.rules.ts';
import type {
  ActorColumns,
  ActorField,
  FieldContent,
  FieldValue,
} from '#register/actors/model/actor-fields.rules.ts';
import type { PlacedLink } from '#register/actors/model/import-plan.rules.ts';
import type { ActorSite } from '#register/actors/model/site.rules.ts';
import type { PlannedRow } from './plan-import.rules.ts';
import { isTeamOnly } from './visibility/rules.ts';

/** What some rows of a plan write, once those they create have an id and an address. */
export interface PlacedRows {
  readonly rows: readonly PlannedRow[];
  readonly created: readonly {
    readonly id: string;
    readonly slug: string;
    readonly columns: ActorColumns;
    readonly visibility: Visibility;
  }[];
  readonly values: readonly {
    readonly id: string;
    readonly actorId: string;
    readonly field: ActorField;
    readonly content: FieldContent;
    readonly line: number;
    readonly sourceId: string;
    readonly mark: FieldValue['mark'];
  }[];
  /** Their other end is as the plan names it, since a later row may create it: see `idOf`. */
  readonly links: readonly PlacedLink[];
  readonly sites: readonly PlacedSite[];
  /** Actors that receive a value, and that are stored already. */
  readonly touched: readonly string[];
  /** Of these, those that had been withdrawn and come back. */
  readonly listedAgain: readonly string[];
}

export interface PlanOrigin {
  readonly sourceId: string;
  readonly sourceKey: string;
  readonly mark: FieldValue['mark'];
  readonly readOn: string;
}

export type PlacedSite = ActorSite &
  Pick<PlacedLink, 'line' | 'sourceId' | 'mark'> & { readonly actorId: string };

export interface Naming {
  readonly idOf: ActorIds;
  newId(): string;
  originOf(row: PlannedRow): PlanOrigin;
  /** Those that are taken. New ones are added. */
  readonly slugs: Set<string>;
  /** The name that a new actor will show, where it is not that of its first row. */
  readonly names: ReadonlyMap<string, string>;
}

/** The id of an actor that a plan names. A new one keeps the id that it is given at first. */
export type ActorIds = (actor: string) => string;

export function actorIds(newId: () => string): ActorIds {
  const ids = new Map<string, string>();
  return (actor) => {
    if (actor.startsWith('line:') && !ids.has(actor)) ids.set(actor, newId());
    return ids.get(actor) ?? actor;
  };
}

/** Gives each actor that a plan creates its address, and the columns that its values show. Rows come in the file's order. */
export function placeRows(planned: readonly PlannedRow[], naming: Naming): PlacedRows {
  const fresh = new Map<string, { readonly first: PlannedRow; readonly values: FieldValue[] }>();
  const { idOf, newId, originOf, slugs, names } = naming;
  for (const row of planned)
    if (row.outcome === 'created' && row.actor === `line:${row.line}`)
      fresh.set(idOf(row.actor), { first: row, values: [] });
  const rows = planned.map((row) => ({ ...row, actor: row.actor && idOf(row.actor) }));
  const values: PlacedRows['values'][number][] = [];
  const touched = new Set<string>();
  for (const row of rows) {
    const { actor: actorId, line } = row;
    if (actorId === null) continue;
    const { sourceId, sourceKey, mark, readOn } = originOf(row);
    const own = fresh.get(actorId)?.values;
    for (const { field, after: content } of row.changes) {
      values.push({ id: newId(), actorId, field, content, line, sourceId, mark });
      if (own) own.push({ id: '', field, content, sourceId, sourceKey, mark, readOn, rank: own.length });
      else touched.add(actorId);
    }
  }
  return {
    rows,
    created: [...fresh].map(([id, { first, values: own }]) => {
      const columns = shownColumns(own, noChoices);
      assert(columns !== null, 'an actor is created with its name and its kind');
      const slug = newSlug(names.get(first.actor ?? '') ?? columns.name, slugs);
      return { id, slug, columns, visibility: isTeamOnly(first) ? 'team' : 'public' };
    }),
    values,
    links: rows.flatMap((row) => linksOf(row, originOf(row))),
    sites: rows.flatMap((row) => siteOf(row, originOf(row))),
    touched: [...touched],
    listedAgain: rows.flatMap(({ outcome, actor }) =>
      outcome === 'created' && actor !== null && !fresh.has(actor) ? [actor] : [],
    ),
  };
}

const noChoices: Choices = new Map();

function linksOf({ actor, line, links }: PlannedRow, { sourceId, mark }: PlanOrigin): PlacedLink[] {
  if (actor === null) return [];
  return links.map(({ type, toId, fromDate, untilDate, target }) => ({
    ...(target && { target }),
    type,
    toId,
    fromId: actor,
    fromDate,
    untilDate,
    line,
    sourceId,
    mark,
  }));
}

/** A list gives an establishment and its place; what it calls it and since when, it does not say. */
function siteOf({ actor, site, line }: PlannedRow, { sourceId, mark }: PlanOrigin): PlacedSite[] {
  if (actor === null || site === null) return [];
  const unsaid = { label: null, role: null, fromDate: null, untilDate: null };
  return [{ actorId: actor, ...site, ...unsaid, line, sourceId, mark }];
}
