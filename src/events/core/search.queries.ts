import { sql } from 'kysely';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readEvents } from './queries.ts';
import { isOver, publicEventPath, registrationsPath, type TerritoryEvent } from './rules.ts';

/**
 * The events whose title has each of these words, with the page that this person may open: those to come first, then the latest.
 * Only the team gets its drafts.
 */
export async function eventsTitled(
  ctx: Ctx,
  words: readonly string[],
  { isTeam }: { readonly isTeam: boolean },
): Promise<(TerritoryEvent & { readonly path: string })[]> {
  if (!ctx.territory || !hasArea(ctx, 'events') || words.length === 0) return [];
  const found = await readEvents(
    ctx,
    sql`(${isTeam} or e.state <> 'draft') and not exists (select from unnest(${words}::text[]) as word
      where strpos(register.plain(concat_ws(' ', e.title, e.title_en)), register.plain(word)) = 0)`,
  );
  const past = found.filter((one) => isOver(one, ctx.now()));
  return [...found.filter((one) => !past.includes(one)), ...past.reverse()].map((event) => ({
    ...event,
    path: isTeam ? registrationsPath(event) : publicEventPath(event),
  }));
}
