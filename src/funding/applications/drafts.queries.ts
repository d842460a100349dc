import { type Piece, piecesOf } from '#evidence/public.ts';
import { lateUntil } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applicationSubject, callSubject } from '../model/paths.rules.ts';
import type { FundingTables } from '../model/tables.ts';

type Db = Pick<Ctx, 'db'>;

/** An organisation has one draft at most for each call. Only its own people read it. */
export interface Draft {
  readonly id: string;
  readonly callId: string;
  readonly organisationId: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly savedAt: Date;
}

export async function draftsOf(ctx: Db, organisationIds: readonly string[]): Promise<Draft[]> {
  if (organisationIds.length === 0) return [];
  return ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.draft')
    .select(['id', 'call_id as callId', 'organisation_id as organisationId', 'fields', 'at as savedAt'])
    .where(among('organisation_id', organisationIds))
    .orderBy('id')
    .execute();
}

export async function findDraft(ctx: Db, call: Call, organisationId: string): Promise<Draft | null> {
  return (await draftsOf(ctx, [organisationId])).find((one) => one.callId === call.id) ?? null;
}

/** The files attached to a draft, or to the application that it became. */
export async function attachedFiles(ctx: Db, id: string | undefined): Promise<Piece[]> {
  return id ? (await piecesOf(ctx, applicationSubject(id))).filter((one) => !one.withdrawal) : [];
}

/** The last day for this organisation (null for a call without one), or false if it cannot submit at that moment. */
export async function deadlineFor(
  { ctx }: { readonly ctx: Pick<Ctx, 'db' | 'now'> },
  call: Call,
  organisationId: string,
  at: Date = ctx.now(),
): Promise<string | null | false> {
  const state = callState(call, at);
  if (state === 'open') return call.closesOn;
  return (
    state === 'closed' &&
    ((await lateUntil(ctx, callSubject(call.id), organisationId, civilDay(at))) ?? false)
  );
}
