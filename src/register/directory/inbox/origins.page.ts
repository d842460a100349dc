import type { Lang, Said } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { HomeIcon, Task } from '#kit/http/workspace.ts';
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
import { membershipTaskWords, originTasks } from './messages.ts';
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

const taskIcons: Partial<Record<OriginId, HomeIcon>> = {
  chiffres: 'euro',
  personnes: 'people',
  acces: 'people',
  'mises-en-relation': 'handshake',
};
const membershipsNamed = 3;

/** The oldest requests for membership, each by its name. With many, the rest is one task. */
async function membershipTasks(ctx: Ctx): Promise<Task[]> {
  const asked = (await submissions.rows(ctx)).filter((one) => one.membership);
  const task = (id: string, count: number, label: Said): Task => ({
    path: originPath('ajouts', id),
    label,
    due: null,
    count,
    icon: 'euro',
    verb: 'review',
  });
  const { one, others } = membershipTaskWords;
  const rest = asked.slice(membershipsNamed);
  return [
    ...asked
      .slice(0, membershipsNamed)
      .map(({ id, company }) => task(id, 1, { fr: one.fr(company), en: one.en(company) })),
    ...rest
      .slice(0, 1)
      .map(({ id }) => task(id, rest.length, { fr: others.fr(rest.length), en: others.en(rest.length) })),
  ];
}

/** The requests for membership, then one task for each origin that has other waiting items. It opens the first. */
export async function inboxTasks(ctx: Ctx, asked: readonly OriginId[] = originIds): Promise<Task[]> {
  const ids = inUse(ctx, asked);
  const counts = await readCounts(
    ctx,
    ids.map((id) => origins[id].count(ctx)),
  );
  const memberships = counts[ids.indexOf('ajouts')] ? await membershipTasks(ctx) : [];
  const named = memberships.reduce((sum, one) => sum + (one.count ?? 1), 0);
  const queues = ids.flatMap((id, rank): Task[] => {
    const count = (counts[rank] ?? 0) - (id === 'ajouts' ? named : 0);
    const { fr, en } = originTasks[id];
    const label = { fr: `${fr} (${count})`, en: `${en} (${count})` };
    const path = `${originPath(id)}&fiche=${firstRow}`;
    const verb = id === 'corrections' || id === 'mises-en-relation' ? 'reply' : 'review';
    return count > 0 ? [{ path, label, due: null, count, icon: taskIcons[id], verb } as const] : [];
  });
  return [...memberships, ...queues];
}
