/** The columns of `people.address_change`, as a `StoredChange`. */
export const changeColumns = `id, record_id as "recordId", organisation_id as "territoryId", state, former_name as "formerName",
  former_email as "formerEmail", name, email, moves_records as "movesRecords", at`;
