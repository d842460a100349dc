// What the last deposit of each candidature holds, for the office's list. Never a draft.

import { type RawBuilder, sql } from 'kysely';
import { type Piece, piecesBySubject } from '#evidence/public.ts';
import { cached, subjectsAfter } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Answers } from '#kit/questionnaire/answers.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { type PlanSums, planSums } from '../candidature/plan/sums.rules.ts';
import type { DepositContent, DepositPiece } from '../model/deposit-content.rules.ts';
import type { Plan } from '../model/plan.rules.ts';

type Db = Pick<Ctx, 'db'>;

function lastDeposits(where: RawBuilder<unknown>): RawBuilder<unknown> {
  // A dossier for a call that is run elsewhere is its team's alone.
  return sql`label.deposit where id in (select distinct on (candidature_id) id from label.deposit
    where ${where} and candidature_id in (select id from label.candidature where known_from <> 'never')
    order by candidature_id, number desc)`;
}

interface FiledAnswers {
  readonly id: string;
  readonly depositId: string;
  readonly call: string;
  readonly version: number;
  readonly answers: Answers;
}

export interface AskedCall {
  readonly name: Said;
  readonly versions: ReadonlyMap<number, Questionnaire>;
}

export interface TypedAnswers {
  /** By candidature. */
  readonly filed: ReadonlyMap<string, FiledAnswers>;
  /** By slug, with the versions that somebody answered. */
  readonly calls: ReadonlyMap<string, AskedCall>;
}

/** The questions are read once for each version, from one of its deposits. */
async function withDeposits(
  ctx: Db,
  before: TypedAnswers,
  where: RawBuilder<unknown>,
): Promise<TypedAnswers> {
  const { rows } = await sql<FiledAnswers>`
    select candidature_id as id, id as "depositId", content #>> '{call,slug}' as call,
      (content #>> '{questionnaire,version}')::int as version, content #> '{questionnaire,answers}' as answers
    from ${lastDeposits(where)} and content -> 'questionnaire' is not null order by id`.execute(ctx.db);
  if (rows.length === 0) return before;
  const calls = new Map(before.calls);
  for (const { depositId, call, version } of rows) {
    const versions = calls.get(call)?.versions ?? new Map();
    if (versions.has(version)) continue;
    const read = await sql<Said & { asked: Questionnaire }>`
      select content #> '{questionnaire,asked}' as asked, fr, en from label.deposit,
        (select name_fr as fr, name_en as en from label.edition where slug = ${call} order by version desc limit 1) as name
      where id = ${depositId}`.execute(ctx.db);
    for (const { asked, ...name } of read.rows)
      calls.set(call, { name, versions: new Map([...versions, [version, asked]]) });
  }
  return { calls, filed: new Map([...before.filed, ...rows.map((one) => [one.id, one] as const)]) };
}

/** Of every candidature. Checks no right. */
export const typedAnswers: (ctx: Db) => Promise<TypedAnswers> = cached({
  dependsOn: ['label/candidature'],
  load: (ctx: Db) => withDeposits(ctx, { filed: new Map(), calls: new Map() }, sql`true`),
  update: async (before, since, ctx) => {
    const ids = (await subjectsAfter(ctx, since)).map((one) => one.replace('label/candidature/', ''));
    return withDeposits(ctx, before, among('candidature_id', ids.filter(isId)));
  },
});

/** By candidature, for those that filed a plan. Checks no right. */
export const depositedPlanSums: (ctx: Db) => Promise<ReadonlyMap<string, PlanSums>> = cached({
  dependsOn: ['label/candidature'],
  load: async (ctx: Db) => {
    const { rows } = await sql<{ id: string; plan: Plan }>`
      select candidature_id as id, content -> 'plan' as plan
      from ${lastDeposits(sql`true`)} and content -> 'plan' is not null`.execute(ctx.db);
    return new Map(rows.map(({ id, plan }) => [id, planSums(plan)]));
  },
});

/** By candidature. Checks no right. */
export async function depositedPieces(ctx: Db, ids: readonly string[]): Promise<Map<string, Piece[]>> {
  const { rows } = await sql<{ id: string; pieces: readonly DepositPiece[] }>`
    select candidature_id as id, pieces from ${lastDeposits(among('candidature_id', ids))}`.execute(ctx.db);
  const stored = await piecesBySubject(
    ctx,
    ids.map((id) => `label/candidature/${id}`),
  );
  return new Map(
    rows.map(({ id, pieces }) => {
      const filed = new Set(pieces.map((one) => one.id));
      return [id, (stored.get(`label/candidature/${id}`) ?? []).filter((one) => filed.has(one.id))];
    }),
  );
}

type DepositTexts = Pick<DepositContent, 'call' | 'answers' | 'figures'>;

/** By candidature. Checks no right. */
export async function depositedTexts(ctx: Db, ids: readonly string[]): Promise<Map<string, DepositTexts>> {
  const { rows } = await sql<DepositTexts & { id: string }>`
    select candidature_id as id, content -> 'call' as call, coalesce(content -> 'answers', '[]') as answers,
      coalesce(content -> 'figures', '[]') as figures
    from ${lastDeposits(among('candidature_id', ids))}`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row]));
}
