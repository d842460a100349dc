import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { filesFolder } from '../../test/harness/files-folder.ts';
import { askSite, siteUrlOn } from './control.ts';

test('commands reach the running site at the address it listens on', () => {
  assert.equal(siteUrlOn('localhost', 3000), 'http://localhost:3000');
  assert.equal(siteUrlOn('192.0.2.11', 3000), 'http://192.0.2.11:3000');
  assert.equal(siteUrlOn('2001:db8::11', 3000), 'http://[2001:db8::11]:3000');
  for (const every of ['0.0.0.0', '::']) assert.equal(siteUrlOn(every, 3000), 'http://localhost:3000');
});

test('commands reach a site on a port that `fetch` refuses', async (t) => {
  const server = createServer((request, response) => request.pipe(response.writeHead(422)));
  t.after(() => server.close());
  // The first of them that is free.
  for (const port of [10080, 6566, 4190, 6679])
    if (await once(server.listen(port, '127.0.0.1'), 'listening').catch(() => null)) break;
  const folder = filesFolder();
  writeFileSync(
    join(folder, 'control.json'),
    JSON.stringify({ url: siteUrlOn('127.0.0.1', server.address().port) }),
  );
  const answer = await askSite(folder, '/', { method: 'POST', body: 'é' });
  assert.deepEqual([answer.status, await answer.text()], [422, 'é']);
});
