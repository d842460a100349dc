import { journalHead } from '#journal/public.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { readAwards } from '../applications/queries.ts';
import type { Look } from '../ledger/breakdown.rules.ts';
import { balancesOn, selectEntries } from '../ledger/entries.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Account, balancesOf, totalsOf } from '../model/accounts.rules.ts';
import { booksShown } from '../model/envelope.rules.ts';
import { awardsAsOf, type Position } from '../model/position.rules.ts';
import type { FundingTables } from '../model/tables.ts';

export async function readPosition(
  ctx: Pick<Ctx, 'db'>,
  { day, books }: Pick<Look, 'day' | 'books'>,
): Promise<Position> {
  const all = await readEnvelopes(ctx);
  const standing = booksShown(books, all);
  const shown = all.filter((one) => one.standing === standing);
  const ids = shown.map((one) => one.id);
  const balances = await balancesOn(ctx, ids, day);
  const awards = awardsAsOf(await readAwards(ctx, (call) => ids.includes(call.envelope.id)), day);
  const lines = ids.flatMap((id) => Object.entries(balances(id)) as [Account, Cents][]);
  return {
    day,
    standing,
    awards,
    hasOtherBooks: shown.length < all.length,
    totals: totalsOf(balancesOf(lines.map(([account, cents]) => ({ account, cents })))),
    envelopes: shown.map((envelope) => ({
      ...envelope,
      totals: totalsOf(balances(envelope.id)),
      awards: awards.filter((one) => one.call.envelope.id === envelope.id),
    })),
  };
}

export type Audit = Awaited<ReturnType<typeof readAudit>>;

/** The books with their corrections and closings. `moved`: somebody wrote meanwhile, so the head may not be that of the figures. */
export async function readAudit(ctx: Pick<Ctx, 'db'>, look: Look) {
  const head = await journalHead(ctx);
  const position = await readPosition(ctx, look);
  const ours = among(
    'envelope_id',
    position.envelopes.map((one) => one.id),
  );
  const reversals = await selectEntries(ctx)
    .where(ours)
    .where('reverses', 'is not', null)
    .where('on_day', '<=', look.day)
    .orderBy('seq')
    .execute();
  // Later closings too: they are what makes the figures of that day final.
  const closings = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.closing')
    .select(['envelope_id as envelopeId', 'through', 'act'])
    .where(ours)
    .orderBy('through')
    .execute();
  return { ...position, reversals, closings, head, moved: head !== (await journalHead(ctx)) };
}
