-- Since when a restored site or a copy has not been confirmed as live. A site that an earlier release restored goes on sending.
alter table totem.site_state add column held_since timestamptz;

-- The site's `held_since` when a person caused this message. While a site has one, other messages wait.
alter table people.outbox_message add column exempt_from_hold timestamptz;
