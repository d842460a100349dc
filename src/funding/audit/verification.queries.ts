import { sql } from 'kysely';
import { piecesOf } from '#evidence/public.ts';
import {
  declaredSeals,
  eventRows,
  keysSealedAsFound,
  type SharedVerification,
  shareVerification,
  verifyTable,
} from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { inKindSubject } from '../in-kind/rules.ts';
import { selectEntries } from '../ledger/entries.queries.ts';
import { earlierEntrySeal, piecesSeal, type SealedTable, sealedTables } from '../ledger/seals.rules.ts';
import { accounts } from '../model/accounts.rules.ts';
import { type EntryKind, linesOf, moves } from '../model/entry.rules.ts';
import type { BooksFault } from './faults.rules.ts';

// Each check is one statement, which sees one instant: entries posted meanwhile raise no false alarm. Its rows are faults.

const legs = (Object.keys(moves) as EntryKind[]).flatMap((kind) => {
  const sides = { envelopeId: 'own', counterpartId: kind.endsWith('_transfer') ? 'counterpart' : null };
  return linesOf({ ...sides, kind, cents: 1n, key: '', day: '', act: '' }).map(
    ({ envelopeId, account, cents }) => [kind, envelopeId, account, accounts[account], cents].join(' '),
  );
});

const heldLines = sql`funding.line join unnest(array[envelope_id, award_id, tranche_id]) as holder_id
  on holder_id is not null and (scope = 'award' or holder_id = envelope_id)`;

/** Causes come before their effects: an entry removed also leaves balances wrong. */
export const booksChecks = [
  sql`select 'MOVES_DIFFER' as fault, split_part(leg, ' ', 1) as subject
    from (select concat_ws(' ', kind, side, account, scope, sign) as leg, count(*) from funding.leg group by 1) as stored
    full join string_to_table(${legs.join()}, ',') as meant (leg) using (leg)
    where meant.leg is null or count is distinct from 1 order by leg`,

  sql`select 'ENTRY_MISSING' as fault, right(subject, 36) as subject from ${eventRows('entry.posted')} as seal
    where not exists (select from funding.entry where id = right(subject, 36)::uuid) order by seq`,

  sql`select 'OVERDRAWN' as fault, holder_id || '/' || account as subject, on_day as day from (
      select holder_id, account, on_day, sum(sum(cents)) over (partition by holder_id, account order by on_day) as held
      from ${heldLines} where scope <> 'source' group by 1, 2, 3
    ) as past where held < 0 order by day, subject`,

  sql`select 'BALANCE_DIFFERS' as fault, holder_id || '/' || account as subject from (
      select holder_id, account, -cents as cents from ${heldLines}
      union all select holder_id, account, cents from funding.balance
    ) as compared group by holder_id, account having sum(cents) <> 0 order by subject`,

  sql`select 'TURNOVER_DIFFERS' as fault, envelope_id || '/' || account as subject, starts_on as day from (
      select envelope_id, grain, date_trunc(grain, on_day::timestamp)::date as starts_on, account, -cents as cents
      from funding.line, unnest(array['month', 'day']) as grain
      union all select envelope_id, grain, starts_on, account, cents from funding.turnover
    ) as compared group by envelope_id, grain, starts_on, account having sum(cents) <> 0 order by day, subject`,

  sql`select 'NOT_APPROVED' as fault, id as subject from funding.entry as payment
    where kind = 'payment' and not exists (
      select from funding.approval
      join funding.entry as ordered on ordered.id = order_id
      join funding.bank_account as account on account.id = account_id and application_id = ordered.award_id
      where order_id = payment.resolves and approval.person_id not in (ordered.person_id, given_by)
    ) order by seq`,

  sql`select 'NOT_APPROVED' as fault, id as subject from funding.entry where kind = 'past_payment'
    and not exists (select from funding.imported_award where application_id = award_id and paid_cents = entry.cents)
    and reverses is null and not exists (
      select from funding.imported_payment as stated where entry_key = key and application_id = award_id and stated.cents = entry.cents
    ) order by seq`,

  sql`select 'SETTLED_TWICE' as fault, resolves as subject from funding.entry
    where resolves is not null group by resolves having sum(sign(signed_cents)) > 1 order by subject`,

  // From the turnover, which was just found right.
  sql`select 'CLOSING_DIFFERS' as fault, envelope_id as subject, through as day
    from funding.closing full join (
      select right(subject, 36)::uuid as envelope_id, (data ->> 'through')::date as through, data -> 'balances' as balances
      from ${eventRows('period.closed')} as closed
    ) as told using (envelope_id, through)
    where closing.act is null or exists (
      select from funding.account where balances ->> name is distinct from (
        select coalesce(sum(cents), 0)::text from funding.turnover
        where turnover.envelope_id = closing.envelope_id and grain = 'day' and starts_on <= through and account = name)
    ) order by day, subject`,
];

// What is checked beside the ledger. As above, a check is one statement and its rows are faults.

/**
 * The seals that earlier versions wrote in their events: one row and one seal, alike. A row that the upgrade found must have one,
 * or the upgrade would have covered up what was forged before it.
 */
function earlierSealCheck(table: SealedTable) {
  const { events, key, rest } = sealedTables[table];
  // Through JSON and the epoch, so that neither the session's date style nor its time zone counts.
  const name = key.split(', ').map((column) => sql`to_jsonb(${sql.ref(column)}) #>> '{}'`);
  const content = sql.raw(`jsonb_build_array(${key}, ${rest}, extract(epoch from at))::text`);
  return sql`select ${sql.lit(table)} as "table", sealed as subject, case
      when count(told.sha256) = 0 then 'ROW_UNSEALED' when count(kept.sha256) = 0 then 'ROW_MISSING' else 'ROW_ALTERED'
    end as fault
    from (
      select concat_ws('/', ${sql.join(name)}) as sealed, encode(sha256(convert_to(${content}, 'UTF8')), 'hex') as sha256
      from ${sql.id('funding', table)} where concat_ws('/', ${sql.join(name)}) in ${keysSealedAsFound(`funding.${table}`)}
    ) as kept full join (
      select coalesce(data ->> 'sealed', subject) as sealed, data ->> 'sha256' as sha256
      from ${eventRows(...events)} as seal where data ->> 'sha256' is not null
    ) as told using (sealed)
    group by sealed having count(*) > 1 or bool_or(kept.sha256 = told.sha256) is not true order by sealed`;
}

export const rowsChecks = [
  sql`select 'IN_KIND_UNSOUND' as fault, coalesce(id, in_kind_id) as subject
    from funding.in_kind as given full join funding.in_kind_reversal on in_kind_id = id
    where (
      quantity > 0 and unit <> '' and (value_cents is null or value_cents > 0 and method <> '')
      and (evidence_url is not null or pieces > 0)
      and (award_id is null or exists (
        select from funding.decision
        join funding.application on application.id = application_id
        join funding.envelope on envelope.id = decision.envelope_id
        where application_id = award_id and outcome = 'awarded'
          and envelope.standing = given.standing and (siret = beneficiary_siret or exists (
            select from funding.amendment where amendment.application_id = award_id and amendment.siret = beneficiary_siret) or exists (
            select from funding.application_version as correction
            where correction.application_id = award_id and content ->> 'siret' = beneficiary_siret))))
    ) is not true order by subject`,

  ...(Object.keys(sealedTables) as SealedTable[]).map(earlierSealCheck),

  // An order that no longer looks sent would go to the bank again.
  sql`select 'SENDING_DIFFERS' as fault, coalesce(order_id::text, told.id) as subject
    from (select order_id, file_id from funding.sending union all select order_id, file_id from funding.resending) as sending
    full join (
      select jsonb_array_elements_text(data -> 'orders') as id, coalesce(data ->> 'file', data ->> 'sealed') as file
      from ${eventRows('orders.sent')} as sent
    ) as told on told.id = order_id::text and file = file_id::text
    where order_id is null or told.id is null order by subject`,
];

export type BooksVerdict =
  { readonly intact: true; readonly entries: number } | ({ readonly intact: false } & BooksFault);

const pageSize = 2000;

/** Recomputes the books from their first entry and names the first fault (FND-09). The journal's chain is verified apart. */
export async function verifyBooks(ctx: Pick<Ctx, 'db'>): Promise<BooksVerdict> {
  const sealed = await verifySeals(ctx);
  if (!sealed.intact) return sealed;
  const entry = await alteredRow(ctx, (table) => table === 'funding.entry');
  if (entry) return { intact: false, fault: entryFaults[entry.fault], subject: entry.subject };
  for (const check of [...booksChecks, ...rowsChecks]) {
    const [found] = (await sql<BooksFault>`${check} limit 1`.execute(ctx.db)).rows;
    if (found) return { intact: false, ...found };
  }
  const row = await alteredRow(ctx, (table) => table.startsWith('funding.') && table !== 'funding.entry');
  return row ? { intact: false, ...row } : ((await alteredPieces(ctx)) ?? sealed);
}

const entryFaults = {
  ROW_UNSEALED: 'ENTRY_UNSEALED',
  ROW_MISSING: 'ENTRY_MISSING',
  ROW_ALTERED: 'ENTRY_ALTERED',
} as const;

/** The first row of these tables that differs from the journal's seals. */
async function alteredRow(
  ctx: Pick<Ctx, 'db'>,
  isAsked: (table: string) => boolean,
): Promise<(BooksFault & { fault: keyof typeof entryFaults }) | null> {
  for (const seal of (await declaredSeals()).filter((one) => isAsked(one.table))) {
    const [found] = (await verifyTable(ctx, seal)).faults;
    if (!found) continue;
    const fault =
      found.fault === 'ADDED' ? 'ROW_UNSEALED' : found.fault === 'REMOVED' ? 'ROW_MISSING' : 'ROW_ALTERED';
    return { table: seal.table.slice('funding.'.length), subject: found.key, fault };
  }
  return null;
}

async function alteredPieces(ctx: Pick<Ctx, 'db'>): Promise<BooksVerdict | null> {
  const told = sql<{ id: string; seal: string }>`select right(subject, 36) as id, data ->> 'pieces' as seal
    from ${eventRows('contribution.recorded')} as recorded order by seq`;
  for (const { id, seal } of (await told.execute(ctx.db)).rows) {
    const pieces = (await piecesOf(ctx, inKindSubject(id))).filter((one) => !one.withdrawal);
    if (piecesSeal(pieces) !== seal) return { intact: false, fault: 'PIECES_DIFFER', subject: id };
  }
  return null;
}

async function verifySeals(ctx: Pick<Ctx, 'db'>): Promise<BooksVerdict> {
  // Each entry has one event. Earlier versions put a seal in it; whoever alters the entry could append a second one.
  const seals = sql<
    string | null
  >`(select string_agg(coalesce(data ->> 'sha256', 'posted'), ',') from ${eventRows('entry.posted')} as seal
    where subject = 'funding/entry/' || entry.id)`;
  const first = selectEntries(ctx).select(seals.as('seals')).orderBy('seq').limit(pageSize);
  for (let page = first, entries = 0; ; entries += pageSize) {
    const rows = await page.execute();
    const wrong = rows.find((one) => one.seals !== 'posted' && one.seals !== earlierEntrySeal(one));
    if (wrong)
      return { intact: false, fault: wrong.seals ? 'ENTRY_ALTERED' : 'ENTRY_UNSEALED', subject: wrong.id };
    const last = rows[pageSize - 1];
    if (!last) return { intact: true, entries: entries + rows.length };
    page = first.where('seq', '>', last.seq);
  }
}

export const booksVerification: SharedVerification<BooksVerdict> = shareVerification(verifyBooks);
