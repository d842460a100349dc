import { type AskedRequest, listRequests } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { StoredCorrection, StoredStatements } from '../model/application.rules.ts';
import { fundingRequests } from '../model/requests.rules.ts';
import type { FundingTables } from '../model/tables.ts';

type Db = Pick<Ctx, 'db'>;

export function requestsOf(ctx: Db, applicationId: string): Promise<readonly AskedRequest[]> {
  return listRequests(ctx, fundingRequests, applicationId);
}

export interface Correction {
  readonly version: number;
  readonly previous: StoredStatements;
  readonly content: StoredCorrection;
  readonly at: Date;
}

/** Oldest first. */
export function correctionsOf(ctx: Db, applicationId: string): Promise<Correction[]> {
  return ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.application_version')
    .select(['version', 'previous', 'content', 'at'])
    .where('application_id', '=', applicationId)
    .orderBy('version')
    .execute();
}
