// The organisations that are created only because a link names them.
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { takenSlugs } from '../actors/lookup.queries.ts';
import {
  listAgain,
  showValues,
  storeActors,
  storeValues,
  type ValuesOrigin,
} from '../actors/values.actions.ts';
import { shownColumns } from '../actors/values.rules.ts';
import { stayingTeamOnly } from '../actors/withdrawn.queries.ts';
import { newSlug } from '../core/actor.rules.ts';
import { countingKey } from '../core/counting.rules.ts';
import { type Visibility, visibilityKey } from '../core/visibility.rules.ts';
import { type FieldAuthor, writeOwnValues } from '../fields/values.actions.ts';
import { storeVisibility } from '../fields/visibility.actions.ts';
import { isCompanyKind } from '../figures/data/fact.rules.ts';
import type { NewTarget } from '../model/import-plan.rules.ts';

interface StoredTarget extends NewTarget {
  readonly visibility: Visibility;
  readonly line: number | null;
}

/** Answers their ids, in order. A link does not say where they are: a company does not count, and any other waits for its town. */
export async function storeTargets(
  tx: Tx,
  territoryId: string,
  targets: readonly StoredTarget[],
  origin: ValuesOrigin,
  author: FieldAuthor,
): Promise<string[]> {
  if (targets.length === 0) return [];
  const actors = targets.map((target) => {
    const id = target.withdrawnId ?? newId(origin.at);
    const values = [
      { field: 'name' as const, content: target.name },
      { field: 'kind' as const, content: target.kind },
      ...target.otherNames.map((content) => ({ field: 'other_names' as const, content })),
    ].map((value, rank) => ({
      ...origin,
      ...value,
      id: newId(origin.at),
      actorId: id,
      sourceKey: '',
      rank,
      line: target.line,
    }));
    return { ...target, id, values };
  });
  const slugs = await takenSlugs(tx);
  const fresh = actors
    .filter((one) => !one.withdrawnId)
    .map(({ id, name, values, visibility }) => ({
      id,
      visibility,
      slug: newSlug(name, slugs),
      columns: present(shownColumns(values, new Map()), 'a name and a kind make an actor'),
    }));
  const again = actors.filter((one) => one.withdrawnId);
  const againIds = again.map(({ id }) => id);
  const hidden = await stayingTeamOnly(tx, againIds);
  await storeActors(tx, territoryId, fresh);
  await listAgain(tx, againIds);
  await storeVisibility(
    tx,
    again.map(({ id, visibility }) => ({
      actorId: id,
      key: visibilityKey,
      value: hidden.has(id) ? 'team' : visibility,
    })),
    origin.at,
  );
  await storeValues(
    tx,
    actors.flatMap(({ values }) => values),
    origin,
  );
  await showValues(tx, againIds);
  const counting = actors.map(({ id, kind }) => ({
    actorId: id,
    key: countingKey,
    value: isCompanyKind(kind) ? 'no' : 'by_town',
  }));
  await writeOwnValues(tx, counting, author);
  return actors.map(({ id }) => id);
}
