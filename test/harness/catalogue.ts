// Compares the data declarations with the database's catalogue.
import { sql } from 'kysely';
import { columnsIn, type DeclaredTable, declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { statementKeys } from '#kit/db/statement-keys.ts';
import type { World } from './world.ts';

/** Ids that name their target, which is no person. */
const otherId =
  /^(id|salt|(organisation|message|piece|commitment|figure|envelope|edition|question|actor)_id)$/;

interface Column {
  readonly name: string;
  readonly type: string;
  /** The table that its foreign key points to. */
  readonly target: string | null;
}

export async function columnsOf(world: World): Promise<Column[]> {
  const { rows } = await sql<Column>`
    select schemaname || '.' || tablename || '.' || attname as name,
      (select coalesce(nullif(typbasetype, 0), oid)::regtype::text from pg_type where oid = atttypid) as type,
      (select min(confrelid::regclass::text) from pg_constraint
        where contype = 'f' and conrelid = attrelid and attnum = any (conkey)) as target
    from pg_tables join pg_attribute on attrelid = format('%I.%I', schemaname, tablename)::regclass
    where schemaname not in ('pg_catalog', 'information_schema') and attnum > 0 and not attisdropped
    order by 1`.execute(world.parts.database);
  const connection = await world.source.acquire();
  const keys = await statementKeys(connection).finally(() => world.source.release(connection));
  const targets = new Map(
    keys.flatMap((key) => key.columns.map((name) => [`${key.table}.${name}`, key.parent])),
  );
  return rows.map((row) => ({ ...row, target: row.target ?? targets.get(row.name) ?? null }));
}

const personTables = /^(people\.(person|mandate|session)|council\.(seat|substitute))$/;
const personalName =
  /person|mandate|seat|expert|author(?!ity)|contact|member|signator|recipient|rapporteur|speaker|reader|mail|phone|birth|born|device|(^|_)(by|ip|names?|user)$/;

/** A key to a person, an id without a foreign key, or a text whose name suggests a person. */
function mayReferToPerson({ name, type, target }: Column): boolean {
  const column = name.split('.')[2] ?? '';
  if (target !== null) return personTables.test(target);
  if (type.startsWith('uuid')) return !otherId.test(column);
  return /^(text|jsonb|date|inet|character)/.test(type) && personalName.test(column);
}

function faultOf(column: Column, table: DeclaredTable): string | null {
  const name = column.name.slice(table.table.length + 1);
  const reference = referencesIn(table).find((one) => one.column === name);
  const isPersonal = reference !== undefined || columnsIn(table.personal).includes(name);
  // An array of a domain keeps the domain's name.
  const isText = /^(text|json|character|bytea|xml)|\..*\[\]$/.test(column.type);
  const isAddress = isText && /(^|_)e?mails?$/.test(name);
  if (!isPersonal && (isAddress || personTables.test(column.target ?? '')))
    return 'needs `people` or `authors`';
  if (isAddress && ![table.address].flat().some((one) => one?.email === name)) return 'needs `address`';
  if ((column.target === 'register.actor' || name === 'actor_id') && !table.merge?.[name])
    return 'needs `merge`';
  const isNamed = isPersonal || columnsIn(table.plain, table.text, table.erasedText).includes(name);
  return !isNamed && (isText || mayReferToPerson(column)) ? 'is not declared' : null;
}

function namedColumns(table: DeclaredTable): string[] {
  const references = referencesIn(table);
  const removals = [...references.map((one) => one.erase), table.expires?.erase];
  return columnsIn(
    table.plain,
    table.text,
    table.erasedText,
    table.personal,
    table.expires?.from,
    ...Object.keys(table.merge ?? {}),
    ...references.flatMap((one) => [one.column, one.omit]),
    ...removals.map((one) => (typeof one === 'object' ? one.clear : '')),
  );
}

/** The tables with personal data that the privacy notice and the record of processing would leave out. */
export function purposeFaults(data: World['ctx']['data']): string[] {
  return declaredTables(data.filter(({ purpose }) => !purpose))
    .filter((one) => referencesIn(one).length > 0 || one.personal || one.erasedText || one.expires)
    .map(({ table }) => `${table} needs its feature's \`purpose\``);
}

/** One line for each difference. */
export async function declarationFaults(world: World): Promise<string[]> {
  const stored = Map.groupBy(await columnsOf(world), ({ name }) => name.replace(/\.\w+$/, ''));
  const declared = Map.groupBy(declaredTables(world.ctx.data), (one) => one.table);
  const faults = [...stored.keys()]
    .filter((name) => !declared.has(name))
    .map((name) => `${name} is not declared`);
  for (const [name, [table, second]] of declared) {
    const columns = stored.get(name);
    if (second) faults.push(`${name} is declared twice`);
    if (!table || !columns) {
      faults.push(`${name} does not exist`);
      continue;
    }
    if ((table.personal || table.address) && !table.people) faults.push(`${name} needs \`people\``);
    if (table.address && !table.addressFrom) faults.push(`${name} needs \`addressFrom\``);
    for (const column of columns) {
      const fault = faultOf(column, table);
      if (fault) faults.push(`${column.name} ${fault}`);
    }
    for (const column of namedColumns(table))
      if (!columns.some((one) => one.name === `${name}.${column}`))
        faults.push(`${name}.${column} does not exist`);
  }
  return [...faults, ...purposeFaults(world.ctx.data)];
}
