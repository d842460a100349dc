// `.ci/run` repeats only some stories on the server. The SQL of all the others must at least be accepted there.
import assert from 'node:assert/strict';
import { onEmpty } from '../harness/world.ts';
import { testAmongStories as test } from '../plan.ts';
import { readStoryLog } from '../story-log.ts';

const name = 'the server accepts every statement that the stories sent to the embedded database';
/** A temporary table, which only the story had. */
const undefinedTable = '42P01';
const log = readStoryLog();

if (!log) test(name, { skip: '`npm test` has not run on these files' });
else
  onEmpty(name, async ({ source }) => {
    const senders = new Map(log.flatMap(({ file, statements }) => statements.map((sql) => [sql, file])));
    const statements = [...senders.keys()].filter((sql) =>
      /^[\s(]*(select|with|insert|update|delete)\b/i.test(sql),
    );
    assert.ok(statements.length > 1000, `${statements.length} statements`);
    const connection = await source.acquire();
    const refused = [];
    await connection.exec('savepoint statements');
    for (const sql of statements)
      try {
        await connection.exec(`prepare checked as ${sql}\n; deallocate checked`);
      } catch (error) {
        await connection.exec('rollback to savepoint statements');
        if (error.code !== undefinedTable)
          refused.push(`${error.message} (${senders.get(sql)}): ${sql.slice(0, 300)}`);
      }
    source.release(connection);
    assert.deepEqual(refused, []);
  });
