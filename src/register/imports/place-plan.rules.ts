import { assert, present } from '#kit/base/result.ts';
import { type Choices, shownColumns } from '../actors/values.rules.ts';
import { newSlug } from '../core/actor.rules.ts';
import type { Visibility } from '../core/visibility.rules.ts';
import type { ActorColumns, ActorField, FieldContent, FieldValue } from '../model/actor-fields.rules.ts';
import type { PlacedLink } from '../model/import-plan.rules.ts';
import type { ActorSite } from '../model/site.rules.ts';
import type { PlannedRow } from './plan-import.rules.ts';
import { isTeamOnly } from './visibility/rules.ts';

/** What some rows of a plan write, once those they create have an id and an address. */
export interface PlacedRows {
  readonly rows: readonly PlannedRow[];
  /** Those of them that are about a new actor. */
  readonly rowsOfCreated: readonly PlannedRow[];
  readonly created: readonly {
    readonly id: string;
    readonly slug: string;
    readonly columns: ActorColumns;
    readonly visibility: Visibility;
  }[];
  readonly values: readonly {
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
  /** Those that are taken. New ones are added. */
  readonly slugs: Set<string>;
  /** The name that a new actor will show, where it is not that of its first row. */
  readonly names: ReadonlyMap<string, string>;
}

/** Gives each actor that a plan creates its id and its address, and the columns that its values show. Rows come in the file's order. */
export class PlanPlacer {
  readonly #naming: Naming;
  readonly #originOf: (row: PlannedRow) => PlanOrigin;
  readonly #newId: () => string;
  /** By the line that creates the actor. */
  readonly #ids = new Map<number, string>();

  constructor(naming: Naming, originOf: (row: PlannedRow) => PlanOrigin, newId: () => string) {
    this.#naming = naming;
    this.#originOf = originOf;
    this.#newId = newId;
  }

  /** The id of an actor that the plan names. A new one must have been placed. */
  idOf(actor: string): string {
    if (!actor.startsWith('line:')) return actor;
    return present(this.#ids.get(Number(actor.slice(5))), 'a new actor was given its id');
  }

  withId(row: PlannedRow): PlannedRow {
    return row.actor?.startsWith('line:') ? { ...row, actor: this.idOf(row.actor) } : row;
  }

  place(planned: readonly PlannedRow[]): PlacedRows {
    const fresh = new Map<string, { readonly first: PlannedRow; readonly values: FieldValue[] }>();
    for (const row of planned) {
      if (row.outcome !== 'created' || row.actor !== `line:${row.line}`) continue;
      const id = this.#newId();
      this.#ids.set(row.line, id);
      fresh.set(id, { first: row, values: [] });
    }
    const rows = planned.map((row) => this.withId(row));
    const values: PlacedRows['values'][number][] = [];
    const touched = new Set<string>();
    for (const row of rows) {
      const { actor: actorId, line } = row;
      if (actorId === null) continue;
      const { sourceId, sourceKey, mark, readOn } = this.#originOf(row);
      const own = fresh.get(actorId)?.values;
      for (const { field, after: content } of row.changes) {
        values.push({ actorId, field, content, line, sourceId, mark });
        if (own) own.push({ id: '', field, content, sourceId, sourceKey, mark, readOn, rank: own.length });
        else touched.add(actorId);
      }
    }
    return {
      rows,
      rowsOfCreated: rows.filter((row, at) => row !== planned[at]),
      created: [...fresh].map(([id, one]) => this.#newActor(id, one.first, one.values)),
      values,
      links: rows.flatMap((row) => linksOf(row, this.#originOf(row))),
      sites: rows.flatMap((row) => siteOf(row, this.#originOf(row))),
      touched: [...touched],
      listedAgain: rows.flatMap(({ outcome, actor }) =>
        outcome === 'created' && actor !== null && !fresh.has(actor) ? [actor] : [],
      ),
    };
  }

  #newActor(id: string, first: PlannedRow, values: readonly FieldValue[]): PlacedRows['created'][number] {
    const columns = shownColumns(values, noChoices);
    assert(columns !== null, 'an actor is created with its name and its kind');
    const { slugs, names } = this.#naming;
    const slug = newSlug(names.get(first.actor ?? '') ?? columns.name, slugs);
    return { id, slug, columns, visibility: isTeamOnly(first) ? 'team' : 'public' };
  }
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
