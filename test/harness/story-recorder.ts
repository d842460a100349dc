// Records a story's forms and SQL for `test/story-log.ts`.
import { appendFileSync } from 'node:fs';
import type { Connection } from '#kit/db/connection.ts';
import type { Story } from '../plan.ts';
import type { LoggedStory } from '../story-log.ts';
import { formKey } from '../write-leaks/probe.ts';
import type { SentForm } from './visitor.ts';

type App = (request: Request) => Promise<Response>;

const knownStatements = new Set<string>();

export class StoryRecorder {
  readonly #started = performance.now();
  readonly #forms = new Set<string>();
  readonly #journalled = new Set<string>();
  readonly #statements: string[] = [];
  /** By address, the keys of the forms about to be sent. */
  readonly #sending = new Map<string, string[]>();
  /** For each transaction that wrote and was committed, whether it named an event for the journal. */
  readonly #commits: boolean[] = [];

  /** The same connection, watched. In a story, the program's transactions are savepoints named `act`. */
  watch(connection: Connection): Connection {
    let [wrote, journalled] = [false, false];
    /** After that, the story's statements may need columns or functions that only it has. */
    let changedTables = false;
    const note = (sql: string): void => {
      changedTables ||= /^\s*(?:alter table|create function)/i.test(sql);
    };
    return {
      ...connection,
      query: async (sql, parameters) => {
        const answer = await connection.query(sql, parameters);
        journalled ||= sql.includes('journal.append_sealed') && parameters[0] !== '[]';
        wrote ||= journalled || answer.affectedRows > 0;
        note(sql);
        if (!changedTables && !knownStatements.has(sql)) {
          knownStatements.add(sql);
          this.#statements.push(sql);
        }
        return answer;
      },
      exec: async (sql) => {
        await connection.exec(sql);
        note(sql);
        if (sql.startsWith('savepoint act')) [wrote, journalled] = [false, false];
        else if (sql === 'release savepoint act' && wrote) this.#commits.push(journalled);
      },
    };
  }

  async beforeSending(form: SentForm): Promise<void> {
    const key = formKey(form);
    if (key) this.#sending.set(form.url.href, [...(this.#sending.get(form.url.href) ?? []), key]);
  }

  around(app: App): App {
    return async (request) => {
      const key = request.method === 'POST' ? this.#sending.get(request.url)?.shift() : undefined;
      const before = this.#commits.length;
      const response = await app(request);
      const commits = response.status < 400 ? this.#commits.slice(before) : [];
      if (key && commits.length > 0) this.#forms.add(key);
      if (key && commits.includes(true)) this.#journalled.add(key);
      return response;
    };
  }

  appendTo(log: string, story: Story): void {
    const line: LoggedStory = {
      ...story,
      seconds: Math.round(performance.now() - this.#started) / 1000,
      forms: [...this.#forms],
      journalled: [...this.#journalled],
      statements: this.#statements,
    };
    appendFileSync(log, `${JSON.stringify(line)}\n`);
  }
}
