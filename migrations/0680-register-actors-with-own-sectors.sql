-- Finds the actors that have one of the territory's own sectors without reading the others.
create index actor_with_subdomains on register.actor (territory_id) where subdomains <> '{}';
