/** One object of the database that decides what is read or written, as PostgreSQL's catalog describes it. */
export interface Definition {
  readonly kind:
    | 'view'
    | 'function'
    | 'trigger'
    | 'rule'
    | 'policy'
    | 'table'
    | 'column'
    | 'type'
    | 'operator'
    | 'cast'
    | 'setting';
  readonly name: string;
  /** Compared as it is. */
  readonly text: string;
  /** A view's query, which each version of PostgreSQL prints in its own way. Empty for other kinds. */
  readonly query: string;
  readonly enabled: boolean;
}

/** What differs from the migrations. It is public: it holds names, never definitions. */
export interface DefinitionFault extends Pick<Definition, 'kind' | 'name'> {
  readonly fault: 'CHANGED' | 'ADDED' | 'REMOVED' | 'DISABLED' | 'VIOLATED';
}

export interface DefinitionsVerdict {
  readonly intact: boolean;
  /** Objects that the migrations define. */
  readonly checked: number;
  readonly faultCount: number;
  readonly faults: readonly DefinitionFault[];
}

/** Adding one of these changes nothing until a view, a function or a trigger uses it. */
const harmlessAdditions: ReadonlySet<Definition['kind']> = new Set(['table', 'column', 'type']);

export function definitionFaults(
  expected: readonly Definition[],
  found: readonly Definition[],
): DefinitionFault[] {
  const keyOf = ({ kind, name }: Definition): string => `${kind} ${name}`;
  const unmatched = new Map(found.map((one) => [keyOf(one), one]));
  const faults: DefinitionFault[] = [];
  for (const wanted of expected) {
    const fault = faultOf(wanted, unmatched.get(keyOf(wanted)));
    if (fault) faults.push({ fault, kind: wanted.kind, name: wanted.name });
    unmatched.delete(keyOf(wanted));
  }
  for (const { kind, name } of unmatched.values())
    if (!harmlessAdditions.has(kind)) faults.push({ fault: 'ADDED', kind, name });
  return faults;
}

function faultOf(wanted: Definition, found: Definition | undefined): DefinitionFault['fault'] | null {
  if (!found) return 'REMOVED';
  if (found.text !== wanted.text || !isSameQuery(wanted.query, found.query)) return 'CHANGED';
  if (found.enabled === wanted.enabled) return null;
  return found.enabled ? 'CHANGED' : 'DISABLED';
}

/** A string, a quoted name, a word, an operator or any other sign. */
const token = /'(?:[^']|'')*'|"(?:[^"]|"")*"|[\p{L}\p{N}_$]+|[-+*/<>=~!@#%^&|`?:]+|\S/gu;

/**
 * Whether two printed queries are the same. In a query of one table, PostgreSQL 15 writes `fact.id` where later versions write
 * `id`: `found` may have such a prefix, which can only be that table. A schema before a function, a type or a collation is a
 * difference. So is one before a table, which a view's `text` lists.
 */
export function isSameQuery(wanted: string, found: string): boolean {
  const tokens: readonly string[] = found.match(token) ?? [];
  const wantedTokens: readonly string[] = wanted.match(token) ?? [];
  let at = 0;
  for (const [rank, next] of wantedTokens.entries()) {
    const hasExtraPrefix =
      tokens[at + 1] === '.' && wantedTokens[rank + 1] !== '.' && /^[\p{L}_"]/u.test(next);
    const namesNoColumn = tokens[at + 3] === '(' || ['::', 'COLLATE'].includes(tokens[at - 1] ?? '');
    if (hasExtraPrefix && !namesNoColumn) at += 2;
    if (tokens[at] !== next) return false;
    at += 1;
  }
  return at === tokens.length;
}
