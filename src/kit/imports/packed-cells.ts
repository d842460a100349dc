// Reads the lists and records that programs write in one cell: JSON, Python, PostgreSQL's arrays and hashtags.

const token = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\b(?:None|True|False|nan|NaN)\b/gs;
const constants: Readonly<Record<string, string>> = { True: 'true', False: 'false' };

function jsonToken(text: string): string {
  if (!/^["']/.test(text)) return constants[text] ?? 'null';
  const inside = text.slice(1, -1).replace(/\\.|["\p{Cc}]/gsu, (sign) => {
    if (sign === "\\'") return "'";
    if (sign === '\\x') return '\\u00';
    if (/^\\["\\/bfnrtu]/.test(sign)) return sign;
    return JSON.stringify(sign).slice(1, -1);
  });
  return `"${inside}"`;
}

function parseLiteral(cell: string): unknown {
  if (!/^[[{]/.test(cell)) return undefined;
  try {
    return JSON.parse(cell.replace(token, jsonToken));
  } catch {
    return undefined;
  }
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function textOf(value: unknown): string {
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '').trim();
}

/** A record in a list stands for its name. */
function itemText(item: unknown): string {
  const entries = isRecord(item) ? Object.entries(item) : [];
  const name = entries.find(([key]) => /^(?:name|nom|label|libell[eé]|title|titre)$/i.test(key));
  return textOf(name ? name[1] : item);
}

/** A list as every import reads it. */
export function listText(items: readonly string[]): string {
  return items.filter(Boolean).join(' | ');
}

const depthMax = 20;

/** `JSON.stringify` would overflow the stack on a value nested thousands of times. */
function isShallow(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return depth < depthMax && Object.values(value).every((one) => isShallow(one, depth + 1));
}

/** The items of `['a', 'b']` or `[{"name": "a"}]`; null for any other text. */
export function parseList(cell: string): string[] | null {
  const value = parseLiteral(cell);
  return Array.isArray(value) && isShallow(value) ? value.map(itemText) : null;
}

/** The items of `#a #b`, `[a, b]`, `{a,"b c"}` or `('a', 'b')`. One such cell may be plain text: its column decides. */
export function parseLooseList(cell: string): string[] | null {
  if (/^#(?!N\/A$|NOT-CALCULATED$)[^.!?]*$/.test(cell) && /\p{L}/u.test(cell))
    return cell
      .slice(1)
      .split(/#(?=[\p{L}\d])/u)
      .map((tag) =>
        tag
          .trim()
          .replace(/ ?[,;|/]$/, '')
          .replaceAll('_', ' '),
      );
  if (!/^(?:\[[^[\]:]*\]|\{[^{}:]*\}|\(['"].*\))$/s.test(cell)) return null;
  const items = cell.slice(1, -1).match(/"[^"]*"|'[^']*'|[^\s,][^,]*/g) ?? [];
  return items.map((item) => item.trim().replace(/^(["'])(.*)\1$/s, '$2'));
}

function entriesOf(record: Readonly<Record<string, unknown>>, prefix: string): [string, string][] {
  return Object.entries(record).flatMap(([key, value]): [string, string][] => {
    const name = `${prefix} ${key.trim().replace(/\s?:$/, '')}`.trim();
    if (isRecord(value)) return entriesOf(value, name);
    return [[name, Array.isArray(value) ? listText(value.map(itemText)) : textOf(value)]];
  });
}

/** The texts of `{'Type': 'PME'}` by key; null for any other text. The keys of an inner record follow its own. */
export function parseRecord(cell: string): Map<string, string> | null {
  const value = parseLiteral(cell);
  return isRecord(value) && isShallow(value) ? new Map(entriesOf(value, '')) : null;
}
