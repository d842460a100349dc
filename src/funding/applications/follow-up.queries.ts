// The columns that `readSequels` reads for amendments and recoveries, where `asked` is the application's id.

export const one = (query: string): string => `(select to_json(one) from (${query}) as one)`;
export const all = (query: string): string => `to_json(array(select one from (${query}) as one))`;

/** Of the row `proposal`. */
export const termsColumns = `id, version, cents, stake, seat, pari_passu as "pariPassu", repayment, final_report_on as "finalReportOn",
  yearly_report_on as "yearlyReportOn",
  ${all('select name, cents from funding.partner where proposal_id = proposal.id order by rank')} as partners,
  ${all('select id, rank, cents, due_on as "dueOn", condition, basis from funding.tranche where proposal_id = proposal.id order by rank')} as tranches`;

const holderColumns = `organisation_id as "organisationId", beneficiary, siret, country, registration, de_minimis_cents as "deMinimisCents"`;
const correctedIdentity = (name: string): string =>
  `case when content -> 'legalUnit' is null then ${name} else content ->> '${name}' end as ${name}`;
/** The applicant as its last correction, if any, states it. */
const correctedApplicant = `(
  select organisation_id, coalesce(content ->> 'beneficiary', beneficiary) as beneficiary,
    ${['siret', 'country', 'registration'].map(correctedIdentity).join()},
    coalesce((content ->> 'deMinimisCents')::bigint, de_minimis_cents) as de_minimis_cents
  from funding.application left join funding.application_version on application_id = id
  where id = asked order by version desc limit 1) as corrected`;
const ofRecovery = 'where recovery_id = recovery.id';

export const followUpColumns = `
  ${all(`select reasons, parties, on_day as day, at, ${one(`select ${holderColumns}`)} as holder,
      ${one(`select ${termsColumns} from funding.proposal where id = amendment.proposal_id`)} as terms,
      ${one(`select number, act, vote, closed_account_id as "closedAccountId", on_day as day, at
        from funding.amendment_decision where proposal_id = amendment.proposal_id`)} as decision,
      ${one(`select ${holderColumns} from ${correctedApplicant}`)} as applicant
    from funding.amendment where application_id = asked`)} as amendments,
  ${all(`select id, number, cents, grounds, calculation, parties, overpaid_cents as "overpaidCents", reply_until as "replyUntil", on_day as day, at,
      ${all(`select id, said, is_copied as "isCopied", on_day as day from funding.recovery_reply ${ofRecovery} order by seq`)} as replies,
      ${all(`select version, cents, reference, grounds, calculation, appeal, parties, signatory, capacity, due_on as "dueOn", on_day as day, at
        from funding.recovery_claim ${ofRecovery} order by version`)} as claims,
      ${one(`select reasons, on_day as day from funding.recovery_abandonment ${ofRecovery}`)} as abandonment,
      array(select entry_id from funding.recovery_entry ${ofRecovery}) as "entryIds"
    from funding.recovery where application_id = asked order by number`)} as recoveries`;
