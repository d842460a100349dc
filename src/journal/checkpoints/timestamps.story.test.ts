import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { ok } from '#kit/base/result.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { journalHead } from '../chain.queries.ts';
import { record } from '../record.ts';
import { timestampJournal } from './timestamps.actions.ts';
import { timestampAuthority } from './timestamps.gateway.ts';

const folder = filesFolder();
const openssl = (args: string): Buffer =>
  execFileSync('openssl', args.split(' '), { cwd: folder, stdio: 'pipe' });

const configuration = `[req]
distinguished_name = req
[extensions]
extendedKeyUsage = critical,timeStamping
[tsa]
default_tsa = tsa
serial = serial
signer_cert = tsa.pem
signer_key = tsa.key
signer_digest = sha256
default_policy = 1.2.3.4
digests = sha256
`;

function reply(query: Buffer): Buffer {
  writeFileSync(join(folder, 'query.tsq'), query);
  return openssl('ts -reply -config tsa.cnf -queryfile query.tsq');
}

const name = 'CRD-18, CRD-19: openssl accepts the day’s timestamp, and a failing authority leaves nothing';

if (spawnSync('openssl', ['version']).status !== 0) test(name, { skip: 'openssl is not here' });
else
  onEmpty(name, async (world) => {
    writeFileSync(join(folder, 'tsa.cnf'), configuration);
    openssl(
      'req -x509 -config tsa.cnf -extensions extensions -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=Test -keyout tsa.key -out tsa.pem',
    );
    let answer = reply;
    const server = createServer(async (request, response) => response.end(answer(await buffer(request))));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const stamp = () => timestampJournal(world.ctx, timestampAuthority(url, new AbortController().signal));
    const write = () =>
      record(world.ctx, { event: 'thing.done', subject: 'test/thing/1' }, async () => ok(null));
    try {
      await write();
      const hash = await journalHead(world.ctx);
      await runTask(world, 'timestamps', { timestampUrl: url });
      const token = Buffer.from(await (await world.visitor().raw('/journal/horodatages/1')).arrayBuffer());
      writeFileSync(join(folder, 'saved.tsr'), token);
      assert.match(String(openssl(`ts -verify -digest ${hash} -in saved.tsr -CAfile tsa.pem`)), /OK/);
      await write();
      assert.equal(await stamp(), false, 'once a day');
      world.at('2026-11-24T09:00:00Z');
      answer = () => token;
      await assert.rejects(stamp(), /another query/);
      answer = () => reply(Buffer.from('not a query'));
      await assert.rejects(stamp(), /refused/);
      answer = () => Buffer.alloc(70_000);
      await assert.rejects(stamp(), /too large/);
    } finally {
      server.close().closeAllConnections();
    }
    await assert.rejects(stamp(), /ECONNREFUSED/);
    assert.match(
      (await world.visitor().get('/en/journal/point-de-controle')).text,
      /Entries after no\. 1 are not timestamped/,
    );
  });
