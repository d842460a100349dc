import type { RawBuilder } from 'kysely';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import type { TableYears } from '../years.rules.ts';

export type Values = StoredActor['values'];

/** The SQL condition that this column names one of the actors to read. */
export type ActorCondition = (column: string) => RawBuilder<boolean>;

/**
 * How to read one column for every actor, from the table that stores it. It must give what `readActors` gives. It ignores merges: a
 * profile that others were merged into is read by `readActors`, and so is one whose rows are not plain.
 */
export interface ValueSource<Row = unknown> {
  /** Which writes it depends on, besides those that mark an actor as changed. */
  readonly family: 'stored' | 'figures' | 'memberships';
  /** The values that it gives. With `years`, they identify it. */
  readonly keys: readonly string[];
  readonly years?: TableYears;
  /** Selects an actor's id and a `Row` as JSON text, on one line. An actor may have several, in any order, or none. */
  select(those: ActorCondition): RawBuilder<unknown>;
  /** False when the rows compete, so that a rule must choose among them. */
  isPlain?(rows: readonly Row[]): boolean;
  values(rows: readonly Row[]): Values;
}
