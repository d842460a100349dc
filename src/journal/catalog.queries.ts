// Reads definitions from PostgreSQL's catalog, in a form that holds no object id, owner or other detail that a restore changes.
// Functions are named with their schema, since one of the same name elsewhere is among the things looked for.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Definition } from './definitions.rules.ts';

/** Objects below this id come with PostgreSQL. */
const firstUserOid = sql.raw(`'16384'::pg_catalog.oid`);

function outsideExtensions(catalog: string, oid: string): RawBuilder<unknown> {
  return sql.raw(`not exists (select from pg_catalog.pg_depend
    where classid = 'pg_catalog.${catalog}'::pg_catalog.regclass::pg_catalog.oid and objid = ${oid} and deptype = 'e')`);
}

const views = sql`
  select 'view' as kind, name, pg_catalog.concat_ws(' ', relkind, reloptions, array(
      select distinct pg_catalog.concat(refobjid::pg_catalog.regclass) collate "C"
      from pg_catalog.pg_rewrite w join pg_catalog.pg_depend on objid = w.oid and classid = w.tableoid
      where ev_class = r.oid and rulename = '_RETURN' and refclassid = r.catalog and refobjid <> r.oid order by 1)) as text,
    pg_catalog.pg_get_viewdef(r.oid, true) as query, true as enabled
  from relation r where relkind in ('v', 'm')`;

const tables = sql`
  select 'table', name, pg_catalog.concat_ws(' ', relkind, relpersistence, relrowsecurity,
    exists (select from pg_catalog.pg_inherits where r.oid in (inhparent, inhrelid)),
    exists (select from pg_catalog.pg_trigger where tgrelid = r.oid and tgisinternal and tgenabled <> 'O')), '', true
  from relation r where relkind in ('r', 'p', 'f')`;

const columns = sql`
  select 'column', pg_catalog.concat(name, '.', attname), pg_catalog.concat_ws(' ', pg_catalog.format_type(atttypid, atttypmod),
    attcollation::pg_catalog.regcollation, attgenerated, pg_catalog.pg_get_expr(adbin, adrelid, true)), '', true
  from relation r join pg_catalog.pg_attribute on attrelid = r.oid and attnum > 0 and not attisdropped
  left join pg_catalog.pg_attrdef on adrelid = attrelid and adnum = attnum where relkind in ('r', 'p', 'f')`;

const types = sql`
  select 'type', pg_catalog.concat(nspname, '.', typname), pg_catalog.concat_ws(' ', pg_catalog.format_type(typbasetype, typtypmod),
    array(select enumlabel from pg_catalog.pg_enum where enumtypid = t.oid order by enumsortorder)), '', true
  from pg_catalog.pg_type t join namespace n on n.oid = typnamespace where is_own and typtype in ('d', 'e')`;

/** Elsewhere on the search path, a function matters when it could be called in the place of PostgreSQL's or an extension's. */
const functions = sql`
  select 'function', pg_catalog.concat(nspname, '.', proname, '(', pg_catalog.oidvectortypes(proargtypes), ')'),
    case prokind when 'a' then 'aggregate' else pg_catalog.pg_get_functiondef(p.oid) end, '', true
  from pg_catalog.pg_proc p join namespace n on n.oid = pronamespace
  where p.oid >= ${firstUserOid} and ${outsideExtensions('pg_proc', 'p.oid')} and (is_own or is_searched and exists (
    select from pg_catalog.pg_proc other where other.proname = p.proname
      and (other.oid < ${firstUserOid} or not ${outsideExtensions('pg_proc', 'other.oid')})))`;

const triggers = sql`
  select 'trigger', pg_catalog.concat(name, '.', pg_catalog.quote_ident(tgname::text)), pg_catalog.pg_get_triggerdef(t.oid, true),
    '', tgenabled in ('O', 'A')
  from relation r join pg_catalog.pg_trigger t on tgrelid = r.oid where not tgisinternal`;

const rules = sql`
  select 'rule', pg_catalog.concat(name, '.', rulename), pg_catalog.pg_get_ruledef(w.oid, true), '', ev_enabled in ('O', 'A')
  from relation r join pg_catalog.pg_rewrite w on ev_class = r.oid where rulename <> '_RETURN'`;

const policies = sql`
  select 'policy', pg_catalog.concat(name, '.', polname), pg_catalog.concat_ws(' | ', polcmd, polpermissive,
    pg_catalog.pg_get_expr(polqual, polrelid, true), pg_catalog.pg_get_expr(polwithcheck, polrelid, true)), '', true
  from relation r join pg_catalog.pg_policy on polrelid = r.oid`;

const operators = sql`
  select 'operator', pg_catalog.concat(nspname, '.', oprname, '(', oprleft::pg_catalog.regtype, ', ', oprright::pg_catalog.regtype, ')'),
    pg_catalog.concat(oprcode), '', true
  from pg_catalog.pg_operator o join namespace n on n.oid = oprnamespace
  where (is_own or is_searched) and o.oid >= ${firstUserOid} and ${outsideExtensions('pg_operator', 'o.oid')}`;

/** A cast from or to a type of the host's is not Totem's concern. */
const casts = sql`
  select 'cast', pg_catalog.concat(castsource::pg_catalog.regtype, ' as ', casttarget::pg_catalog.regtype),
    pg_catalog.concat_ws(' ', castcontext, castfunc::pg_catalog.regprocedure), '', true
  from pg_catalog.pg_cast c where c.oid >= ${firstUserOid} and ${outsideExtensions('pg_cast', 'c.oid')} and not exists (
    select from pg_catalog.pg_type t join namespace n on n.oid = typnamespace
    where t.oid in (castsource, casttarget) and t.oid >= ${firstUserOid} and not is_own)`;

/**
 * A condition that runs before the scan, so that a definition has the same text whatever the server's settings. Extensions are in
 * `public`, in a schema of the host's, or in `totem` when the role has that name: their functions are printed without it.
 */
const withPortableText = sql`(select pg_catalog.concat(
  pg_catalog.set_config('search_path', pg_catalog.concat_ws(', ', 'pg_catalog, totem', (
    select pg_catalog.string_agg(distinct pg_catalog.quote_ident(nspname::text), ', ')
    from pg_catalog.pg_extension join namespace n on n.oid = extnamespace where is_searched and not is_own)), true),
  pg_catalog.set_config('timezone', 'UTC', true), pg_catalog.set_config('datestyle', 'ISO', true),
  pg_catalog.set_config('intervalstyle', 'postgres', true), pg_catalog.set_config('extra_float_digits', '3', true),
  pg_catalog.set_config('bytea_output', 'hex', true), pg_catalog.set_config('quote_all_identifiers', 'off', true))) is not null`;

const everything = sql.join(
  [views, tables, columns, types, functions, triggers, rules, policies, operators, casts],
  sql` union all `,
);

/** The statement that reads the objects of these schemas, and those of the `searched` ones that could stand in for a built-in. */
export function catalogQuery(
  schemas: readonly string[],
  searched: readonly string[],
): RawBuilder<Definition> {
  const isAmong = (names: readonly string[]): RawBuilder<boolean> =>
    sql`nspname::text = any (pg_catalog.string_to_array(${names.join('\n')}::text, pg_catalog.chr(10)))`;
  return sql<Definition>`
    with namespace as (
      select oid, nspname, ${isAmong(schemas)} as is_own, ${isAmong(['pg_catalog', ...searched])} as is_searched
      from pg_catalog.pg_namespace
    ), relation as (
      select c.oid, c.tableoid as catalog, pg_catalog.concat(nspname, '.', relname) as name, relkind, reloptions, relpersistence,
        relrowsecurity
      from pg_catalog.pg_class c join namespace n on n.oid = relnamespace
      where is_own and ${outsideExtensions('pg_class', 'c.oid')}
    )
    select * from (${everything} offset 0) as found where ${withPortableText} order by kind, name collate "C"`;
}

/** The objects of these schemas, and the two settings that change which of them are used. */
export async function readDefinitions(
  { db }: Pick<Ctx, 'db'>,
  schemas: readonly string[],
): Promise<Definition[]> {
  // Uses no operator and no unqualified name: the search path is not trusted yet.
  const { rows } = await sql<{ path: string[]; role: string }>`
    select pg_catalog.to_json(pg_catalog.current_schemas(false)) as path,
      pg_catalog.current_setting('session_replication_role') as role`.execute(db);
  const { path = [], role = '' } = rows[0] ?? {};
  const setting = (name: string, text: string): Definition => ({
    kind: 'setting',
    name,
    text,
    query: '',
    enabled: true,
  });
  return [
    setting(
      'search_path',
      path.indexOf('pg_catalog') > 0 ? 'built-ins after another schema' : 'built-ins first',
    ),
    setting('session_replication_role', role),
    ...(await catalogQuery(schemas, path).execute(db)).rows,
  ];
}
