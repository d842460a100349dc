import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Source } from '../core/fields.rules.ts';
import type { HubAct } from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';

export interface HubCount {
  readonly what: Said;
  readonly value: number;
  readonly as_of: PartialDate;
  readonly source: Source;
}

/** Every recorded status, oldest first. */
export function readHubActs({ db }: Ctx): Promise<HubAct[]> {
  return db
    .withTables<OutreachTables>()
    .selectFrom('outreach.hub_act')
    .selectAll()
    .orderBy('since')
    .orderBy('seq')
    .execute();
}

export function readHubCounts({ db }: Ctx): Promise<HubCount[]> {
  return db
    .withTables<OutreachTables>()
    .selectFrom('outreach.hub_count')
    .selectAll()
    .orderBy('as_of')
    .execute();
}
