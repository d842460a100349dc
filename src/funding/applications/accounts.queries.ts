import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { hasAccount, type RelatedAccount, sinceLastChange } from '../model/account-check.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { accountKey } from '../model/bank-account.rules.ts';
import { type Identity, legalUnitOf } from '../model/beneficiary.rules.ts';
import { accountInForce } from '../model/order.rules.ts';
import { unitApplicationIds } from './queries.ts';

type Owner = Identity & Pick<RelatedAccount, 'title' | 'beneficiary'>;

interface Row extends Omit<RelatedAccount, keyof Owner | 'legalUnit'> {
  readonly asked: string;
  /** As filed, then as last corrected, then as last amended. */
  readonly owner: Owner;
}

/** For each of these awards, the accounts of other awards with the same number or the same legal unit. One statement; checks no right. */
export async function readRelatedAccounts(
  { db }: Pick<Ctx, 'db'>,
  awards: readonly Application[],
): Promise<(award: Application) => RelatedAccount[]> {
  const given = [...new Set(awards)].filter(hasAccount).map((one) => ({
    asked: one.id,
    account: sinceLastChange(one)[0]?.id,
    digits: accountKey(accountInForce(one)),
    unit: legalUnitOf(one),
  }));
  if (given.length === 0) return () => [];
  // By key and without a join, like the other statements of the envelope's queue.
  const { rows } = await sql<Row>`
    ${prepared} select asked, other.*
    from jsonb_to_recordset(${rowsAsJson(given)}::jsonb) as given (asked uuid, account uuid, digits text, unit text),
      regexp_replace(unit, '^(?=[0-9])', 'FR-') as registered,
      unnest(array(select application_id from funding.bank_account where digits =
          coalesce(iban, upper(regexp_replace(split_part(details, chr(10), 1), '[^A-Za-z0-9]', '', 'g') collate "C")))
        || ${unitApplicationIds(sql`true`)}) as related,
      lateral (
        select id, seq::integer, iban, details, holder, application_id as "applicationId",
          seq < (select seq from funding.bank_account where id = given.account) as "isEarlier", "isApproved", filed.*
        from funding.bank_account as theirs,
          lateral (select exists (select from funding.entry where award_id = related and kind = 'order'
            and (select account_id from funding.approval where order_id = entry.id) = theirs.id) as "isApproved") as approved,
          lateral (
            select envelope.id as "envelopeId", standing,
              jsonb_build_object('title', application.title, 'beneficiary', beneficiary, 'siret', siret, 'country', country, 'registration', registration)
              || coalesce((select content - 'description' - 'answers' - 'replies' from funding.application_version
                where application_id = related order by version desc limit 1), '{}')
              || coalesce((select jsonb_build_object('beneficiary', beneficiary, 'siret', siret, 'country', country, 'registration', registration)
                from funding.amendment where proposal_id = (select proposal_id from funding.amendment_decision
                  where application_id = related and number is not null order by number desc limit 1)), '{}') as owner
            from funding.application, funding.envelope
            where application.id = related and envelope.id = (select envelope_id from funding.call where id = application.call_id)
          ) as filed
        where related <> asked and application_id = related
          and ("isApproved" or seq = (select max(seq) from funding.bank_account where application_id = related))
          and not exists (select from funding.amendment_decision where application_id = related
            and (select seq from funding.bank_account where id = closed_account_id) >= theirs.seq)
        offset 0
      ) as other`.execute(db);
  const byAward = Map.groupBy(rows, (one) => one.asked);
  return ({ id }) =>
    (byAward.get(id) ?? []).map(({ asked: _, owner, ...account }) => ({
      ...account,
      title: owner.title,
      beneficiary: owner.beneficiary,
      legalUnit: legalUnitOf(owner),
    }));
}
