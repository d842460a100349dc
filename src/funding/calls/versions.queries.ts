import { sql } from 'kysely';
import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type Questionnaire, questionnaireShape } from '#kit/questionnaire/definition.ts';
import type { Call } from '../model/call.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';

type Db = Pick<Ctx, 'db'>;

/** Locks a call and tells whether it still has this version. Submissions share the lock; a correction takes it alone. */
export async function holdCall(tx: Tx, call: Call, mode: 'share' | 'no key update'): Promise<boolean> {
  await sql`select from funding.call where id = ${call.id} for ${sql.raw(mode)}`.execute(tx);
  const { rows } = await sql`
    select from funding.call_version where call_id = ${call.id} and version > ${call.version}`.execute(tx);
  return rows.length === 0;
}

/** The uploaded rules of every version. A file's slot is the number of the version that brought it. */
export function rulesFiles(ctx: Db, call: Call): Promise<Piece[]> {
  return piecesOf(ctx, callSubject(call.id));
}

export async function rulesFile(ctx: Db, call: Call): Promise<Piece | null> {
  return (await rulesFiles(ctx, call)).findLast((one) => Number(one.slot) <= call.version) ?? null;
}

/** The organisations with a draft, or with an application that is not decided yet. */
export async function waitingOrganisations(ctx: Db, call: Call): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select organisation_id as id from funding.draft where call_id = ${call.id}
    union select organisation_id from funding.application where call_id = ${call.id}
      and not exists (select from funding.standing_decision where application_id = application.id)`.execute(
    ctx.db,
  );
  return rows.map((row) => row.id);
}

/** Whether a rules document may join the current version: it has none, and nobody has applied under it. */
export async function mayAddRules(ctx: Db, call: Call): Promise<boolean> {
  const { rows } = await sql`
    select from funding.application where call_id = ${call.id} and call_version = ${call.version} limit 1`.execute(
    ctx.db,
  );
  return rows.length === 0 && (await rulesFile(ctx, call)) === null;
}

/** The questionnaire that the manager is preparing, or else the published one. */
export async function workingCopy(ctx: Db, call: Call): Promise<Questionnaire> {
  const { rows } = await sql<{ content: unknown }>`
    select content from funding.questionnaire_copy where call_id = ${call.id}`.execute(ctx.db);
  return rows[0] ? questionnaireShape.parse(rows[0].content) : questionnaireOf(call.rules);
}
