import type { RawBuilder } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';

/** A contact, a membership or a registration. Those of one address are one person's. */
export interface PersonRow {
  readonly id: string;
  readonly kind: 'contact' | 'member' | 'registrant';
  readonly email: string | null;
  readonly name: string | null;
  readonly organisation: string | null;
}

export interface FoundPerson extends Omit<PersonRow, 'kind'> {
  readonly kinds: readonly PersonRow['kind'][];
}

/** What the team says of an address. `allowed` takes back what it said before. */
export interface StatusChange {
  readonly status: 'objected' | 'dead' | 'allowed';
  /** Null for today. */
  readonly since: string | null;
}

export interface PersonEvent {
  readonly title: string;
  readonly startsAt: Date;
  readonly path: string;
  /** As given at the registration. */
  readonly name: string | null;
  readonly state: Said;
}

/** The registrations, which are in a higher module. */
export interface Registrants {
  /** Selects the `id`, `email`, `name` and `organisation` of each. */
  rows(territoryId: RawBuilder<string>): RawBuilder<unknown>;
  eventsOf(ctx: Pick<Ctx, 'db'>, ids: readonly string[]): Promise<PersonEvent[]>;
}
