import { runAction } from '#journal/action.ts';
import { ok } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { those } from '#kit/http/route-line.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import type { Application, NamedStartup } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { fundingPermissions, stopUnlessMayTake } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';

export function importStartups(
  context: ActionContext,
  { once, work }: Pick<ImportWrite<never>, 'once' | 'work'>,
  application: Application,
): ImportResult<unknown> {
  stopUnlessMayTake(context, application, 'report');
  return runAction<unknown, FormRefusal<string>>(context.ctx, {
    allowed: those(fundingPermissions, 'funding.apply'),
    once,
    work,
    events: { event: 'startups.listed', subject: applicationSubject(application.id) },
  });
}

export async function storeStartups(
  tx: Tx,
  { ctx }: ActionContext,
  { id }: Application,
  startups: readonly NamedStartup[],
): ImportResult<never[]> {
  await tx
    .withTables<FundingTables>()
    .insertInto('funding.startup_list')
    .values({ application_id: id, startups: JSON.stringify(startups), at: ctx.now() })
    .execute();
  return ok([]);
}
