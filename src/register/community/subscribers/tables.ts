/** The `Consent` of a row of `register.subscriber`, or null. */
export const consentColumn = `case when consent_source is not null
  then jsonb_build_object('source', consent_source, 'text', consent_text, 'on', consented_on) end`;

/** Selects a `Subscriber`. */
export const subscriberColumns = `id, email, name, first_name as "firstName", organisation, to_jsonb(tags) as tags, lang,
  ${consentColumn} as consent`;

/** Selects a `PersonStatement`. */
export const statementColumns = 'subscriber_id as id, import_id as "importId", said';
