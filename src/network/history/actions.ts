// What the office says of a territory's names, duplicates and successors. No label, figure or mandate moves.

import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import {
  entryIds,
  hasCycle,
  type LastingTerritory,
  matchesOf,
  readTerritories,
  type Territories,
} from '#label/public.ts';
import {
  addTerritoryLink,
  lockTerritories,
  removeTerritoryLinks,
  replaceTerritoryNames,
} from '#label/writes.ts';
import { activeMembers } from '../members/queries.ts';
import { territoryOfMember } from '../members/sources.rules.ts';
import { freezeDueYears } from '../members/years.actions.ts';
import { isRead } from '../model/member.rules.ts';
import { office } from '../model/permissions.ts';
import type { historyRefusals } from './messages.ts';

type HistoryRefusal = keyof typeof historyRefusals;

type Done = Promise<Result<unknown, HistoryRefusal | Repeated>>;

type Change = (
  tx: Tx,
  territory: LastingTerritory,
  all: Territories,
) => Promise<JournalEvent[] | HistoryRefusal>;

async function changeTerritory(ctx: Ctx, id: string, once: string, change: Change): Done {
  await freezeDueYears(ctx);
  return runAction<JournalEvent[], HistoryRefusal>(ctx, {
    allowed: office,
    once,
    work: async (tx) => {
      await lockTerritories(tx);
      const all = await readTerritories({ db: readOnly(tx) });
      const territory = all.byId.get(id);
      const events = territory?.id === id ? await change(tx, territory, all) : 'TERRITORY_CHANGED';
      if (typeof events === 'string') return refuse(events);
      if (events.length === 0) return refuse('TERRITORY_CHANGED');
      return hasCycle(await readTerritories({ db: readOnly(tx) })) ? refuse('OWN_SUCCESSOR') : ok(events);
    },
    events: (events) => events,
    constraints: { territory_name_pkey: 'NAME_TAKEN' },
  });
}

export function renameTerritory(
  ctx: Ctx,
  id: string,
  { name, others }: { readonly name: string; readonly others: readonly string[] },
  once: string,
): Done {
  return changeTerritory(ctx, id, once, async (tx, territory, { all }) => {
    const isTaken = (one: string): boolean => {
      const { same } = matchesOf(all, one);
      return same.length > 0 && !same.includes(territory);
    };
    if ([name, ...others].some(isTaken)) return 'NAME_TAKEN';
    const shown = name === territory.name ? null : { name, since: civilDay(ctx.now()) };
    const kept = territory.confirmedNames.filter((one) => one === territory.name);
    return [await replaceTerritoryNames(tx, territory, [...others, ...kept], shown)];
  });
}

/** `otherId` counts as this territory from now on, for all years. */
export function mergeTerritory(ctx: Ctx, id: string, otherId: string, once: string): Done {
  return changeTerritory(ctx, id, once, async (tx, territory, all) => {
    const other = all.byId.get(otherId);
    if (!other || other === territory) return 'TERRITORY_CHANGED';
    const withSite = (await activeMembers({ db: readOnly(tx) }))
      .filter(isRead)
      .map((one) => territoryOfMember(one, all));
    if (withSite.includes(territory) && withSite.includes(other)) return 'TWO_SITES';
    return [await addTerritoryLink(tx, { territoryId: other.id, otherId: id, kind: 'same', since: null })];
  });
}

export function separateTerritory(ctx: Ctx, id: string, otherId: string, once: string): Done {
  return changeTerritory(ctx, id, once, async (tx, { merged }) =>
    merged.some((one) => one.id === otherId) ? removeTerritoryLinks(tx, 'same', [otherId]) : [],
  );
}

/** With a day, they succeeded it on that day. Without, they have nothing to do with it. */
export function linkTerritory(
  ctx: Ctx,
  id: string,
  { otherIds, since }: { readonly otherIds: readonly string[]; readonly since: string | null },
  once: string,
): Done {
  return changeTerritory(ctx, id, once, async (tx) => {
    const events: JournalEvent[] = [];
    for (const otherId of new Set(otherIds))
      events.push(
        await addTerritoryLink(tx, {
          territoryId: id,
          otherId,
          kind: since === null ? 'unrelated' : 'successor',
          since,
        }),
      );
    return events;
  });
}

export function removeSuccessor(ctx: Ctx, id: string, otherId: string, once: string): Done {
  return changeTerritory(ctx, id, once, async (tx, territory, { byId }) => {
    const other = byId.get(otherId);
    return other ? removeTerritoryLinks(tx, 'successor', entryIds(territory), entryIds(other)) : [];
  });
}
