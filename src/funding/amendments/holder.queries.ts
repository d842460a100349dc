/**
 * SQL for the id of the organisation that holds the award whose id is in this column, as `applyAmendments` decides it.
 * Null once the award is cancelled in full, as in `stateOf`.
 */
export function awardHolderSql(column: string): string {
  return `(select coalesce(
    (select amendment.organisation_id from funding.amendment join funding.amendment_decision as approval using (proposal_id)
      where approval.application_id = ${column} and approval.number is not null order by approval.number desc limit 1),
    (select filed.organisation_id from funding.application as filed where filed.id = ${column}))
  where (select sum(case entry.kind when 'commitment' then entry.signed_cents else -entry.signed_cents end)
    from funding.entry where entry.award_id = ${column} and entry.kind in ('commitment', 'decommitment')) > 0)`;
}
