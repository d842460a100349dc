// PGlite's own `query` enters PostgreSQL six times and plans the statement at each call. Here a statement is prepared once,
// then run with one message: https://www.postgresql.org/docs/current/protocol-flow.html#PROTOCOL-FLOW-EXT-QUERY
import { type messages, type PGlite, parse, protocol } from '@electric-sql/pglite';
import type { Connection } from './connection.ts';

interface Statement {
  readonly name: string;
  runs: number;
  readonly parameterTypes: readonly number[];
  readonly columns: readonly { readonly name: string; readonly dataTypeID: number }[];
}

type Answer = Awaited<ReturnType<Connection['query']>>;

/** Longer texts grow with their data and seldom come twice. */
const longestText = 8_000;
/** A plan made for short lists does not suit a long one. */
const longestList = 200;
/** A slower statement is planned again: its tables may have grown, and no autovacuum is there to invalidate its plan. */
const slowMs = 20;
/** PostgreSQL plans a statement at each of its first six runs. One that is slow to plan must get past them, or it never keeps a plan. */
const plannedRuns = 6;
const slowWithPlanningMs = 100;

const { serialize } = protocol;
const bindCode = 'B'.charCodeAt(0);
const dataRow = 'D'.charCodeAt(0);
const commandComplete = 'C'.charCodeAt(0);
const errorResponse = 'E'.charCodeAt(0);

/** Runs statements, one at a time, and keeps the most recently used ones prepared. */
export class PreparedStatements {
  readonly #database: PGlite;
  readonly #kept = new Map<string, Statement>();
  readonly #typeNames = new Map<number, string>();
  readonly #statementsKept: number;
  #count = 0;

  constructor(database: PGlite, statementsKept = 500) {
    this.#database = database;
    this.#statementsKept = statementsKept;
  }

  /** Statements without parameters, whose rows are not wanted. */
  async exec(sql: string): Promise<void> {
    decode(await this.#send(serialize.query(sql)));
  }

  async query(sql: string, parameters: readonly unknown[]): Promise<Answer> {
    if (parameters.some((one) => Array.isArray(one) && one.length > longestList)) await this.#drop(sql);
    const statement = this.#kept.get(sql) ?? (await this.#prepare(sql));
    this.#kept.delete(sql);
    this.#kept.set(sql, statement);
    let keep = false;
    try {
      const values = parameters.map((value, index) => this.#text(value, statement.parameterTypes[index]));
      const started = process.threadCpuUsage();
      const bytes = await this.#send(bind(statement.name, values), serialize.execute({}));
      statement.runs += 1;
      const wasPlanned = statement.runs <= (parameters.length === 0 ? 1 : plannedRuns);
      // Not the clock: on a busy host every statement would seem slow, and planning them again would add to the load.
      const { user, system } = process.threadCpuUsage(started);
      const isQuick = (user + system) / 1000 < (wasPlanned ? slowWithPlanningMs : slowMs);
      const answer = this.#read(bytes, statement);
      keep = isQuick && sql.length <= longestText;
      return answer;
    } finally {
      if (!keep) await this.#drop(sql);
      if (this.#kept.size > this.#statementsKept) await this.#drop(this.#kept.keys().next().value ?? '');
    }
  }

  /** A statement whose columns differ from one run to the next, such as a `fetch`. */
  async queryOnce(sql: string): Promise<Answer> {
    const statement = await this.#prepare(sql, '');
    return this.#read(await this.#send(bind('', []), serialize.execute({})), statement);
  }

  /** Each parameter as PostgreSQL would receive it, with the name of the type that the statement gives it. */
  async typedValues(
    sql: string,
    parameters: readonly unknown[],
  ): Promise<{ text: string | null; type: string }[]> {
    const { parameterTypes } = this.#kept.get(sql) ?? (await this.#prepare(sql, ''));
    const values = [];
    for (const [index, type] of parameterTypes.entries())
      values.push({ text: this.#text(parameters[index], type), type: await this.#typeName(type) });
    return values;
  }

  async #typeName(type: number): Promise<string> {
    const known = this.#typeNames.get(type);
    if (known) return known;
    const { rows } = await this.query('select format_type($1, -1) as name', [type]);
    const { name } = rows[0] as { name: string };
    this.#typeNames.set(type, name);
    return name;
  }

  async #prepare(text: string, name = `s${this.#count++}`): Promise<Statement> {
    const answers = decode(
      await this.#send(serialize.parse({ name, text }), serialize.describe({ type: 'S', name })),
    );
    const row = answers.find((one): one is messages.RowDescriptionMessage => one.name === 'rowDescription');
    return {
      name,
      runs: 0,
      parameterTypes: parse.parseDescribeStatementResults(answers),
      columns: row?.fields ?? [],
    };
  }

  async #drop(sql: string): Promise<void> {
    const name = this.#kept.get(sql)?.name;
    if (this.#kept.delete(sql)) await this.#send(serialize.close({ type: 'S', name }));
  }

  async #send(...requests: Uint8Array[]): Promise<Buffer> {
    const chunks: Buffer[] = [];
    await this.#database.execProtocolRawStream(Buffer.concat([...requests, serialize.sync()]), {
      // Only a browser's storage needs this step: on Node, PostgreSQL writes its files directly.
      syncToFs: false,
      // Copied, because PostgreSQL reuses this memory.
      onRawData: (bytes) => chunks.push(Buffer.from(bytes)),
    });
    return Buffer.concat(chunks);
  }

  #text(value: unknown, type = 0): string | null {
    if (value === null || value === undefined) return null;
    return (this.#database.serializers[type] ?? String)(value);
  }

  #read(bytes: Buffer, { columns }: Statement): Answer {
    const answer: Answer = { rows: [], affectedRows: 0 };
    for (let start = 0; start < bytes.length;) {
      const end = start + 1 + bytes.readInt32BE(start + 1);
      if (bytes[start] === dataRow) answer.rows.push(this.#row(bytes, start + 7, columns));
      else if (bytes[start] === errorResponse) decode(bytes.subarray(start, end));
      else if (bytes[start] === commandComplete) {
        const tag = bytes.toString('latin1', start + 5, end - 1);
        answer.affectedRows = Number(/^(?:INSERT 0|UPDATE|DELETE|MERGE) (\d+)$/.exec(tag)?.[1] ?? 0);
      }
      start = end;
    }
    return answer;
  }

  #row(bytes: Buffer, start: number, columns: Statement['columns']): Record<string, unknown> {
    const row: Record<string, unknown> = {};
    let at = start;
    for (const { name, dataTypeID } of columns) {
      const length = bytes.readInt32BE(at);
      at += 4;
      if (length < 0) row[name] = null;
      else {
        const text = bytes.toString('utf8', at, at + length);
        const parser = this.#database.parsers[dataTypeID];
        row[name] = parser ? parser(text, dataTypeID) : text;
        at += length;
      }
    }
    return row;
  }
}

/** The Bind message, with everything as text. PGlite's own writer allocates four buffers for each. */
function bind(name: string, values: readonly (string | null)[]): Buffer {
  const size = values.reduce((sum, value) => sum + 4 + Buffer.byteLength(value ?? ''), 13 + name.length);
  // The zeros stand for the unnamed portal, the end of the name, and the default formats.
  const message = Buffer.allocUnsafe(size).fill(0);
  message[0] = bindCode;
  message.writeInt32BE(size - 1, 1);
  message.write(name, 6);
  let at = message.writeUInt16BE(values.length, 9 + name.length);
  for (const value of values) {
    const length = message.write(value ?? '', at + 4);
    at = message.writeInt32BE(value === null ? -1 : length, at) + length;
  }
  return message;
}

/** PostgreSQL's messages; throws the first that is an error. */
function decode(bytes: Uint8Array): messages.BackendMessage[] {
  const decoded: messages.BackendMessage[] = [];
  new protocol.Parser().parse(new Uint8Array(bytes), (message) => {
    if (message.name === 'error') throw message;
    decoded.push(message);
  });
  return decoded;
}
