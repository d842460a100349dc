/** SQL for the id of the organisation that holds the award whose id is in this column, as `applyAmendments` decides it. */
export function awardHolderSql(column: string): string {
  return `coalesce(
    (select amendment.organisation_id from funding.amendment join funding.amendment_decision as approval using (proposal_id)
      where approval.application_id = ${column} and approval.number is not null order by approval.number desc limit 1),
    (select filed.organisation_id from funding.application as filed where filed.id = ${column}))`;
}
