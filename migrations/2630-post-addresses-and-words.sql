-- A post's earlier addresses, and the index with which the site's search finds posts.
alter table site.post add column former_slugs text[] not null default '{}';

select journal.seal_table('site.post#2630', 'mutable', 'id', 'former_slugs');
select journal.seal_existing();

-- Each plain word after `=`, and each of its endings of four letters or more, so that a prefix query finds a part of a word.
-- Those of the title are there again after `!`. Digits in groups and dotted letters also count as one word.
-- The cost keeps the planner from computing this for each row. A tsvector holds less than 1 MB.
create function site.post_words(title text, body text) returns tsvector language sql immutable parallel safe cost 100000 as $$
  with words as (
    select distinct mark, left(word, 40) as word
    from (select '!', register.plain(title) union all
        select '', register.plain(title || ' ' || regexp_replace(body, '\(image:[\w-]*\)', '', 'g'))) as texts (mark, plain),
      lateral (select regexp_split_to_table(plain, '[\x01-\x2f\x3a-\x60\x7b-\xbf\u02bc\u2000-\u2bff]+') union all
        select regexp_replace(run[1], '\W', '', 'g')
        from regexp_matches(plain, '\d+(?:[\s.,/-]\d+)+|\m(?:\w\.){2,}\w?\M', 'g') as run) as parts (word)
    where word <> ''),
  lexemes as (
    select start, mark || case start when 1 then '=' else '' end || substr(word, start) as lexeme
    from words, generate_series(1, greatest(1, length(word) - 3)) as start)
  select array_to_tsvector(array(select lexeme from (
    select lexeme, sum(octet_length(lexeme)) over (order by start rows unbounded preceding) as size from lexemes) as sized
    where size < 900000))
$$;

create index post_version_words on site.post_version
  using gin (site.post_words(title_fr || ' ' || title_en, body_fr || ' ' || coalesce(nullif(body_en, body_fr), '')))
  with (fastupdate = off);
