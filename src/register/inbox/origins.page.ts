import type { Lang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Task } from '#kit/http/workspace.ts';
import { firstRow } from '#kit/lists/first-row.ts';
import { access } from './access.page.ts';
import { answers } from './answers.page.tsx';
import { claimants } from './claimants.page.tsx';
import { corrections } from './corrections.page.tsx';
import { itemKey, type OriginId, originIds, originPath } from './decision.rules.ts';
import { duplicates } from './duplicates.page.tsx';
import { figures } from './figures.page.ts';
import { findings } from './findings.page.tsx';
import { introductions } from './introductions.page.tsx';
import { links } from './links.page.ts';
import { logos } from './logos.page.tsx';
import { originTasks } from './messages.ts';
import type { Item, Origin } from './origin.page.ts';
import { readCounts } from './queries.ts';
import { sirene } from './sirene.page.tsx';
import { submissions } from './submissions.page.tsx';

export const origins: Readonly<Record<OriginId, Origin>> = {
  corrections,
  chiffres: figures,
  personnes: claimants,
  acces: access,
  ajouts: submissions,
  'mises-en-relation': introductions,
  enquetes: answers,
  logos,
  liens: links,
  doublons: duplicates,
  sirene,
  'donnees-ouvertes': findings,
};

/** An item, with its origin and that origin's own record of it. */
export interface Entry extends Item {
  readonly key: string;
  readonly origin: Origin;
  readonly row: unknown;
}

function inUse(ctx: Ctx, ids: readonly OriginId[]): OriginId[] {
  return ids.filter((id) => {
    const { area } = origins[id];
    return area === undefined || hasArea(ctx, area);
  });
}

export async function readEntries(
  ctx: Ctx,
  lang: Lang,
  ids: readonly OriginId[] = originIds,
): Promise<Entry[]> {
  const entriesOf = async (origin: Origin): Promise<Entry[]> =>
    (await origin.rows(ctx)).map((row) => {
      const item = origin.item(row, lang);
      return { ...item, key: itemKey(origin.id, item.id), origin, row };
    });
  return (await Promise.all(inUse(ctx, ids).map((id) => entriesOf(origins[id])))).flat();
}

export async function findEntry(ctx: Ctx, lang: Lang, key: string): Promise<Entry | null> {
  const ids = originIds.filter((id) => key.startsWith(itemKey(id, '')));
  return (await readEntries(ctx, lang, ids)).find((one) => one.key === key) ?? null;
}

/** One task for each origin that has waiting items. It opens the first. */
export async function inboxTasks(ctx: Ctx): Promise<Task[]> {
  const ids = inUse(ctx, originIds);
  const counts = await readCounts(
    ctx,
    ids.map((id) => origins[id].count(ctx)),
  );
  return ids.flatMap((id, rank) => {
    const [count = 0, { fr, en }] = [counts[rank], originTasks[id]];
    const label = { fr: `${fr} (${count})`, en: `${en} (${count})` };
    return count === 0 ? [] : [{ path: `${originPath(id)}&fiche=${firstRow}`, label, due: null, count }];
  });
}
