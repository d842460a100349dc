// Amendments and recoveries for the random histories: bare inserts, which the database must take or refuse as the model does.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { sql } from 'kysely';
import { applicationsById } from '#funding/applications/queries.ts';
import { sign } from '#funding/ledger/locking.queries.ts';
import { insertEntries } from '#funding/ledger/record.actions.ts';
import { aidAmount } from '#funding/model/de-minimis.rules.ts';
import { hasOpenDebt } from '#funding/model/debt.rules.ts';
import { entryEvent, type SignedPosting, signedCents } from '#funding/model/entry.rules.ts';
import { recoveriesNow } from '#funding/model/recovery.rules.ts';
import { record } from '#journal/record.ts';
import { sumCents } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { violatedConstraint } from '#kit/db/database-error.ts';
import type { Chance } from './chance.ts';
import { figures, type Model } from './model.ts';
import { orderersHand, posting } from './some-books.ts';

/** One transaction. Answers `done`, or the name of the refusal. */
function write(ctx: Ctx, statements: string, entries: readonly SignedPosting[] = []): Promise<string> {
  const events = [{ event: 'rows.inserted', subject: 'funding/test' }, ...entries.map(entryEvent)];
  return record(
    ctx,
    () => events,
    async (tx) => {
      await sql.raw(`do $$ begin ${statements} end $$`).execute(tx);
      await insertEntries(tx, entries);
      // A story never commits.
      for (const mode of ['immediate', 'deferred'])
        await sql.raw(`set constraints funding.amendment_booked ${mode}`).execute(tx);
      return ok(null);
    },
  ).then(
    () => 'done',
    (error) => violatedConstraint(error) ?? Promise.reject(error),
  );
}

/** New amounts for both tranches of an award, around the day of the last entry; now and then without its entries. */
export async function playAmendment(ctx: Ctx, chance: Chance, model: Model): Promise<string> {
  const { awardId } = chance.pick(model.ids.tranches);
  const day = addDays(model.list.at(-1)?.day ?? chance.day(), chance.pick([-1, 0, 0, 1, 9]));
  const tranches = model.ids.tranches
    .map((one, rank) => ({ ...one, rank, cents: chance.pick([0, 25, 50, 50, 100, 101]) }))
    .filter((one) => one.awardId === awardId);
  const differences = tranches.flatMap(({ trancheId, cents }) => {
    const more = cents - Number(figures(model.list, trancheId).committed);
    const kind = more > 0 ? 'commitment' : 'decommitment';
    return more === 0 ? [] : posting(model.ids, kind, Math.abs(more), { awardId, trancheId, day });
  });
  const entries = differences.slice(chance.below(6) === 0 ? 1 : 0).map((one) => sign(orderersHand(ctx), one));
  const [id, number] = [randomUUID(), model.amendments.filter((one) => one.awardId === awardId).length + 1];
  const total = tranches.reduce((sum, one) => sum + one.cents, 0);
  const answer = await write(
    ctx,
    `insert into funding.proposal values ('${id}', '${awardId}', ${number + 1}, 200, ${total}, null, null, null, '2030-01-01', '${day}', now());
    ${tranches
      .filter((one) => one.cents > 0)
      .map(
        (one) =>
          `insert into funding.tranche values (gen_random_uuid(), '${id}', ${one.rank}, ${one.cents}, '2015-01-01', '');`,
      )
      .join('')}
    insert into funding.amendment select '${id}', id, 'Essai', organisation_id, beneficiary, siret, null, '${day}', now()
      from funding.application where id = '${awardId}';
    insert into funding.amendment_decision values ('${id}', '${awardId}', ${number}, 'Essai', null, null, '${day}', now());`,
    entries,
  );
  const amendment = {
    awardId,
    day,
    amounts: new Map(tranches.map((one) => [one.trancheId, BigInt(one.cents)])),
  };
  assert.equal(
    answer === 'done',
    model.acceptsAmendment(amendment, entries),
    `amendment of ${day}: ${answer}`,
  );
  if (answer !== 'done') return answer;
  model.amendments.push(amendment);
  model.list.push(...entries);
  const [award] = await applicationsById(ctx, [awardId]);
  assert.deepEqual(
    award?.proposal?.tranches.filter((one) => one.cents > 0n).map((one) => [one.id, one.cents]),
    [...amendment.amounts].filter(([, cents]) => cents > 0n),
  );
  return 'amendment';
}

const noticeCents = 100n;

/** Sends the first award a notice, claims the money or corrects the claim, then sets an entry against it. The claim may come later. */
export async function playRecovery(ctx: Ctx, chance: Chance, model: Model): Promise<string[]> {
  const { awardId } = model.ids.tranches[0];
  const { claims, linked, isNotified } = model.recovery;
  const notice = `insert into funding.recovery
    values ('${awardId}', '${awardId}', 1, ${noticeCents}, '', '2024-06-01', '2024-05-01', now(), 'Calcul', ${noticeCents});`;
  if (!isNotified) assert.equal(await write(ctx, notice), 'done');
  model.recovery.isNotified = true;
  const claimed = claims.length === 0 && chance.below(2) === 0 ? [] : [await playClaim(ctx, chance, model)];
  const limit = claims.at(-1) ?? noticeCents;
  const free = model.list.filter(
    (one) => /repayment|write_off|interest/.test(one.kind) && !linked.has(one.id),
  );
  if (free.length === 0) return claimed;
  const entry = chance.pick(free);
  const answer = await write(ctx, `insert into funding.recovery_entry values ('${entry.id}', '${awardId}');`);
  const isOfKind = entry.kind === 'repayment' || (entry.kind === 'write_off' && claims.length > 0);
  const fits = entry.awardId === awardId && isOfKind && !entry.reverses;
  assert.equal(answer === 'done', fits && model.settled(entry.id) <= limit, `${entry.kind}: ${answer}`);
  if (answer === 'done') linked.add(entry.id);
  const [award] = await applicationsById(ctx, [awardId]);
  assert.ok(award);
  assert.equal(recoveriesNow(award)[0]?.left, limit - model.settled());
  assert.equal(hasOpenDebt(award), limit > model.settled());
  const repaid = model.list.filter(
    (one) =>
      one.kind === 'repayment' &&
      one.awardId === awardId &&
      (award.instrument === 'grant' || linked.has(one.reverses ?? one.id)),
  );
  assert.equal(aidAmount(award), figures(model.list, awardId).committed - sumCents(repaid.map(signedCents)));
  return [...claimed, answer === 'done' ? 'receipt' : answer];
}

async function playClaim(ctx: Ctx, chance: Chance, model: Model): Promise<string> {
  const { awardId } = model.ids.tranches[0];
  const { claims } = model.recovery;
  const cents = chance.pick([1, 25, 50, 100, 101]);
  const claimed = await write(
    ctx,
    `insert into funding.recovery_claim
    values ('${awardId}', ${claims.length + 1}, ${cents}, '', '', '', '', '', '2024-07-01', '2024-06-02', now());`,
  );
  assert.equal(
    claimed === 'done',
    cents <= noticeCents && cents >= model.settled(),
    `claim of ${cents}: ${claimed}`,
  );
  if (claimed === 'done') claims.push(BigInt(cents));
  return claimed;
}
