// A territory on its own site keeps its past years as its office does, so that both show the same results.

import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  insertYear,
  lockYears,
  type NewVersion,
  numbered,
  versionEvent,
} from '../members/year-versions.actions.ts';
import { yearRows } from '../members/years.queries.ts';
import { dueVersions, yearStatusOf } from '../members/years.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import { territoryLead } from '../model/permissions.ts';
import type { OwnSite } from '../summary/queries.ts';
import { ownDirectoryIn } from './progress.queries.ts';
import { listOffices } from './queries.ts';

async function keepOwnYear(ctx: Ctx, site: OwnSite, asked: NewVersion): Promise<void> {
  const { ownerId, year, cause } = asked;
  const last = (await yearRows(ctx, ownerId)).findLast((one) => one.year === year)?.version ?? 0;
  const directory = await ownDirectoryIn(
    ctx,
    { ...site, example: false },
    ownerId,
    year,
    cause === 'office' ? 'corrected' : 'provisional',
  );
  if (!directory) return;
  await runAction<JournalEvent, 'ALREADY_DONE'>(ctx, {
    allowed: territoryLead,
    once: null,
    isLong: true,
    work: async (tx) => {
      await lockYears(tx);
      const version = await numbered(tx, asked);
      if (version.version !== last + 1) return refuse('ALREADY_DONE');
      await insertYear(tx, version, ownerId, { subject: {}, directory });
      return ok(versionEvent(version));
    },
    events: (event) => [event],
  });
}

/** Call it before the office is read: the last attempt shows that this site was running in the year that ended. */
export async function freezeOwnYears(ctx: Ctx, site: OwnSite): Promise<void> {
  for (const { territoryId: ownerId, triedAt } of await listOffices(ctx))
    for (const due of dueVersions(await yearRows(ctx, ownerId), civilDay(triedAt), civilDay(ctx.now())))
      await keepOwnYear(ctx, site, { ...due, ownerId, reason: null, at: ctx.now() });
}

/** Closes or corrects each year that the office has, with its date and reason. One call adds at most one version to a year. */
export async function followOfficeYears(ctx: Ctx, site: OwnSite): Promise<void> {
  for (const { territoryId: ownerId, content } of await listOffices(ctx))
    for (const { year, versions } of content.parts?.finalYears ?? []) {
      const next = versions[yearStatusOf(await yearRows(ctx, ownerId), year).versions.length];
      if (next && year < yearOf(civilDay(ctx.now())))
        await keepOwnYear(ctx, site, {
          ownerId,
          year,
          cause: 'office',
          reason: next.reason || null,
          at: momentOf(next.on, '12:00') ?? ctx.now(),
        });
    }
}
