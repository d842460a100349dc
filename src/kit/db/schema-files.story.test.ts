import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { openInThread, preparedArchive } from '../../../test/harness/test-database.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { describeSchemas, schemaFolder } from '../../../test/schema-files/describe.ts';

onEmpty('schema/ describes what the migrations make', async ({ source }) => {
  // Each version of PostgreSQL prints definitions in its own way, and the files are the embedded one's.
  const embedded = source.kind === 'pglite' ? null : await openInThread(await preparedArchive());
  const made = await describeSchemas(embedded ?? source).finally(() => embedded?.close());
  const kept = new Map(
    readdirSync(schemaFolder).map((name) => [name, readFileSync(new URL(name, schemaFolder), 'utf8')]),
  );
  const outdated = [...new Set([...made.keys(), ...kept.keys()])].filter(
    (name) => made.get(name) !== kept.get(name),
  );
  assert.deepEqual(outdated, [], `Run \`npm run schema\`. Outdated: ${outdated.join(', ')}`);
  assert.match(made.get('journal.sql') ?? '', /CREATE TABLE journal\.entry \(/);
  assert.doesNotMatch([...made.values()].join(), /FUNCTION journal\."seal /);
});
