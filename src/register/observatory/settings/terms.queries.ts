import { sql } from 'kysely';
import { type FieldChoice, valueList } from '#kit/fields/field.ts';
import { ownKinds } from '#register/actors/actors/own-kinds.queries.ts';
import { type MovedSector, type OwnSectors, subdomains } from '#register/actors/actors/subdomains.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import type { SectorMove } from './sector-moves.rules.ts';

/** One of the territory's own sectors or kinds. */
export interface Term extends FieldChoice {
  readonly id: string;
  readonly field: Field;
  /** Those that have it, archived ones included. */
  readonly actors: readonly StoredActor[];
}

/** Null when it was removed, or is another territory's. */
export async function findTerm(ctx: Reader, id: string): Promise<Term | null> {
  const sector = (await subdomains(ctx)).find((one) => one.id === id);
  const code = (sector ?? (await ownKinds(ctx)).find((one) => one.id === id))?.code;
  const field = (await actorFields(ctx)).find(({ key }) => key === (sector ? 'domains' : 'kind'));
  const choice = field?.choices.find((one) => one.code === code);
  if (!field || !choice) return null;
  const bearers = sector
    ? sql<{
        id: string;
      }>`select id from register.actor where subdomains <> '{}' and ${choice.code} = any(subdomains)`
    : sql<{
        id: string;
      }>`select actor_id as id from register.standing_own_value where field = 'kind' and value = to_jsonb(${choice.code}::text)`;
  const { rows } = await bearers.execute(ctx.db);
  const actors = (await storedActors(ctx, { ids: rows.map((row) => row.id) })).filter((actor) =>
    valueList(field.read(actor)).includes(choice.code),
  );
  return { ...choice, id, field, actors };
}

/** The sectors that were merged or deleted, each as it was last filed, unless its name is in use again. */
export function restorableSectors({ standing, moved }: OwnSectors): MovedSector[] {
  const taken = new Set(standing.map(({ key }) => key));
  return moved.filter(
    ({ key, code, movedTo }) => !taken.has(key) && movedTo?.split('.')[1] !== code.split('.')[1],
  );
}

/** What undoes the last refiling of each sector, by code. */
export function movesBack({ standing, moved }: OwnSectors): Map<string, SectorMove> {
  const codes = new Map(standing.map(({ key, code }) => [key, code]));
  const refiled = moved
    .filter(({ key, movedTo }) => codes.get(key) === movedTo)
    .sort((a, b) => Number(a.addedAt) - Number(b.addedAt));
  return new Map(refiled.map(({ into, domain }) => [into, { kind: 'refile', parent: domain }]));
}
