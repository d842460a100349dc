import { randomUUID } from 'node:crypto';
import { type RawBuilder, sql } from 'kysely';
import { closePeriod } from '#funding/envelopes/envelope.actions.ts';
import { Stage } from '#funding/example/example.ts';
import type { EntryKind, Posting } from '#funding/model/entry.rules.ts';
import type { Envelope } from '#funding/model/envelope.rules.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';

export const [orderer, approver, payee] = [
  exampleId('person/fund-manager'),
  exampleId('person/operator'),
  exampleId('person/beneficiary-1'),
];

/** Two envelopes, and on the first two awards of two tranches each. The condition of `unmet` is not met. */
export function someIds() {
  const id = (): string => randomUUID();
  const [one, two] = [id(), id()];
  const of = (awardId: string) => ({ awardId, trancheId: id() });
  const tranches = [of(one), of(one), of(two), of(two)] as const;
  return { envelopeId: id(), otherId: id(), tranches, unmet: tranches[3] };
}
export type Ids = ReturnType<typeof someIds>;

export const runSql = (ctx: Ctx, text: string) => sql.raw(text).execute(ctx.writer);

/** A bare statement whose rows are sealed, as an action's would be. */
export async function runSealed<Row>(ctx: Ctx, statement: string | RawBuilder<Row>): Promise<Row[]> {
  const query = typeof statement === 'string' ? sql.raw<Row>(statement) : statement;
  const done = await record(ctx, { event: 'rows.inserted', subject: 'funding/test' }, async (tx) =>
    ok((await query.execute(tx)).rows),
  );
  return done.ok ? done.value : [];
}

/** Their rows, without any entry, where the people of the example are. An award's terms and bank account take its id. */
export async function someBooks(ctx: Ctx, trancheCents = 100): Promise<Ids> {
  const ids = someIds();
  const [siret, dated, cents] = [`'00000010900017'`, `'2015-01-01', now()`, 2 * trancheCents];
  const envelopes = [ids.envelopeId, ids.otherId].map(
    (id) => `
    insert into funding.envelope values ('${id}', '${id}', '{}', 'acceleration', null, 'rehearsal', '', ${siret}, '', null, null, now());
    insert into funding.call values ('${id}', '${id}', '${id}', '{}', 'project', '2015-01-01', null, '{}', now());`,
  );
  const awardIds = [...new Set(ids.tranches.map((one) => one.awardId))];
  const awards = awardIds.map(
    (id) => `
    insert into funding.application values ('${id}', '${ids.envelopeId}', '${exampleId('organisation/fonds-repetition')}',
      '', ${siret}, '', 'Essai', '', 0, 'loan', ${cents}, ${cents}, '[]', null, ${dated});
    insert into funding.proposal values ('${id}', '${id}', 1, ${cents}, ${cents}, null, null, null, '2030-01-01', ${dated});
    insert into funding.decision values ('${id}', 'awarded', '${ids.envelopeId}', '${id}', 'Essai', '', null, ${dated});
    insert into funding.agreement values ('${id}', ${dated});
    insert into funding.bank_account values ('${id}', default, '${id}', '', '${payee}', ${dated});`,
  );
  const tranches = ids.tranches.map(
    ({ awardId, trancheId: id }, rank) => `
    insert into funding.tranche values ('${id}', '${awardId}', ${rank}, ${trancheCents}, '2015-01-01', '');
    insert into funding.report values ('${id}', default, '${awardId}', 'tranche', '${id}', '', null, '{}', ${dated});
    insert into funding.report_review values ('${id}', '${id === ids.unmet.trancheId ? 'returned' : 'accepted'}', '', ${dated});`,
  );
  await runSealed(ctx, `do $$ begin ${[...envelopes, ...awards, ...tranches].join('')} end $$`);
  return ids;
}

/** A posting in the shape that its kind asks for, on the first tranche unless `more` says otherwise. */
export function posting(ids: Ids, kind: EntryKind, cents: number, more: Partial<Posting> = {}): Posting {
  const { awardId, trancheId } = { ...ids.tranches[0], ...more };
  return {
    ...{
      key: randomUUID(),
      kind,
      envelopeId: ids.envelopeId,
      cents: BigInt(cents),
      day: '2025-03-10',
      act: 'Essai',
    },
    counterpartId: kind.endsWith('_transfer')
      ? more.envelopeId === ids.otherId
        ? ids.envelopeId
        : ids.otherId
      : null,
    bankReference: /payment|interest|proceeds/.test(kind) ? 'FICTIF' : null,
    ...more,
    awardId: /^(authorisation|appropriation)/.test(kind) ? null : awardId,
    trancheId: /commitment|validation|order|void|^payment/.test(kind) ? trancheId : null,
  };
}

export function approval(order: string, by = approver): string {
  return `insert into funding.approval select id, award_id, '${by}', on_day, now() from funding.entry where id = '${order}'`;
}

export async function approve(ctx: Ctx, order: string): Promise<void> {
  await runSealed(ctx, approval(order));
}

export function orderersHand(ctx: Ctx): ActionContext {
  const viewer = { personId: orderer, name: null, acting: null, mandates: [] };
  return { ctx, viewer, today: '2026-01-01', publicUrl: null };
}

export async function closeThrough(ctx: Ctx, id: string, day: string): Promise<boolean> {
  const stage = new Stage(ctx);
  return (
    await closePeriod(await stage.hand('operator'), { id } as Envelope, stage.sent({ day, act: 'Essai' }))
  ).ok;
}
