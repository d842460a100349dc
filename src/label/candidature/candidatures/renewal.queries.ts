import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastEdition, type OpenEdition, openEditions } from '../../call/calls/queries.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { isGrantedRenewal } from './label-facts.queries.ts';
import type { Candidature } from './queries.ts';
import { isSpent } from './renewal.rules.ts';

/** A candidature that asks for a label again. */
export interface RenewalFile {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly state: CandidatureState;
  readonly filed: 'yes' | 'no';
  /** The slug of the call it answers. */
  readonly call: string;
  /** When it was opened. */
  readonly at: Date;
  readonly spent: boolean;
  readonly granted: boolean;
}

/** The candidatures that ask for this label again, the latest first. */
export async function renewalsOf(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<RenewalFile[]> {
  const rows = await ctx.db
    .withTables<LabelTables & LifeTables>()
    .selectFrom('label.renewal as renewal')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'renewal.candidature_id')
    .innerJoin('label.edition as edition', 'edition.id', 'renewal.edition_id')
    .select(['edition.slug as call', 'renewal.at'])
    .select(['candidature.id', 'candidature.slug', 'title_fr', 'title_en', 'candidature.state'])
    .select(isGrantedRenewal('candidature').as('granted'))
    .select(({ exists, selectFrom }) =>
      exists(
        selectFrom('label.deposit as deposit')
          .select('deposit.id')
          .whereRef('deposit.candidature_id', '=', 'candidature.id'),
      ).as('filed'),
    )
    .where('renewal.renews', '=', candidatureId)
    .orderBy('renewal.at', 'desc')
    .execute();
  const renewed = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature_transition')
    .select('at')
    .where('candidature_id', '=', candidatureId)
    .where('event', '=', 'renewed')
    .orderBy('number', 'desc')
    .executeTakeFirst();
  return rows.map(({ title_fr: fr, title_en: en, filed, ...row }) => ({
    ...row,
    spent: isSpent(row, renewed?.at ?? null),
    title: { fr, en },
    filed: filed ? 'yes' : 'no',
  }));
}

/** The last day that the office gave for renewing this label; null while its renewal is not open. */
export async function renewalDeadline(ctx: Pick<Ctx, 'db'>, labelSlug: string): Promise<string | null> {
  const row = await ctx.db
    .withTables<LabelTables & LifeTables>()
    .selectFrom('label.deadline as deadline')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'deadline.candidature_id')
    .select('deadline.due')
    .where('candidature.slug', '=', labelSlug)
    .where('deadline.kind', '=', 'renewal_end')
    .where('deadline.ended_at', 'is', null)
    .executeTakeFirst();
  return row?.due ?? null;
}

/** The calls that a renewal request may answer: the open ones. With none, the label's own, once the office has opened its renewal. */
export async function renewalCalls(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { state, call }: Pick<Candidature, 'state' | 'call'>,
): Promise<OpenEdition[]> {
  const open = await openEditions(ctx);
  if (open.length > 0 || state !== 'back_in_play') return open;
  return [(await lastEdition(ctx, call.slug)) ?? call];
}
