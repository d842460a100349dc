// `npm run schema`: writes schema/ from the migrations.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { openInThread, preparedArchive } from '../harness/test-database.ts';
import { describeSchemas, schemaFolder } from './describe.ts';

const source = await openInThread(await preparedArchive());
const files = await describeSchemas(source).finally(() => source.close());
rmSync(schemaFolder, { recursive: true, force: true });
mkdirSync(schemaFolder);
for (const [name, text] of files) writeFileSync(new URL(name, schemaFolder), text);
process.stdout.write(`Wrote ${files.size} files in schema/.\n`);
