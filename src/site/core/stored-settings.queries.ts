// Every command reads these as it opens the database: this file must import no other module's code.
import type { Ctx } from '#kit/context/ctx.ts';
import { defaultTimeZone, setTimeZone } from '#kit/dates/instant.ts';
import { activities, type SiteSettings } from './settings.rules.ts';
import type { SiteTables } from './tables.ts';

export async function storedSettings(ctx: Pick<Ctx, 'db'>): Promise<SiteSettings & { configured: boolean }> {
  const row = await ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.settings')
    .selectAll()
    .executeTakeFirst();
  return {
    configured: row !== undefined,
    timeZone: row?.time_zone ?? defaultTimeZone,
    runs: row?.runs ?? activities,
    unticked: row?.areas_off ?? undefined,
    opensOnApplication: row?.opens_on_application ?? false,
  };
}

/** Puts this process in the instance's time zone. */
export async function loadTimeZone(ctx: Pick<Ctx, 'db'>): Promise<void> {
  setTimeZone((await storedSettings(ctx)).timeZone);
}
