/** Selects a `Subscriber` from `register.subscriber`. */
export const subscriberColumns = `id, email, name, first_name as "firstName", organisation, to_jsonb(tags) as tags, lang, imported,
  case when consent_source is not null
    then jsonb_build_object('source', consent_source, 'text', consent_text, 'on', consented_on) end as consent`;
