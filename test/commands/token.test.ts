import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { readCall } from '#cli/read-call.ts';
import { runCommand } from '#cli/run-command.ts';
import { dataFolderOf, startApp } from '../browser/start-app.ts';

const dataFolder = dataFolderOf('token');
after(() => rmSync(dataFolder, { recursive: true, force: true }));

async function token(...args: string[]): Promise<{ code: number; out: string; err: string }> {
  const [out, err]: [string[], string[]] = [[], []];
  const call = readCall(['token', '--data', dataFolder, '--lang', 'en', ...args], {});
  const print = (line: string) => void out.push(line);
  const io = { lang: call.lang, json: call.json, out: print, write: print, input: Readable.from([]) };
  const code = await runCommand(call, {
    io: { ...io, err: (line) => err.push(line) },
    untilStopped: async () => {},
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

test('tokens are created, listed and revoked beside a running server', async () => {
  const email = 'operator@example.org';
  const wrong = await token('create', email, '--scope', 'all', '--days', '0');
  assert.deepEqual([wrong.code, wrong.out], [2, '']);
  assert.match(wrong.err, /--scope read.*--days/);
  const app = await startApp({
    dataFolder,
    args: ['--empty', '--administrator', email],
    env: { TOTEM_API_RATE_LIMIT: '2' },
    timeoutMs: 150_000,
  });
  try {
    assert.equal((await token('create', 'nobody@example.org', '--scope', 'read')).code, 1);
    const made = await token('create', email.toUpperCase(), '--scope', 'read', '--name', 'Map');
    assert.match(made.out, /^totem_[\w-]{43}$/);
    const status = async () =>
      (await fetch(`${app.url}/api/v1/actors`, { headers: { authorization: `Bearer ${made.out}` } })).status;
    assert.deepEqual([await status(), await status(), await status()], [200, 200, 429]);
    const [id = '', ...cells] = (await token('list', email)).out.split('\t');
    assert.match(cells.join(' '), /^operator@example.org read \S+Z \S+Z Map$/);
    assert.deepEqual(
      [(await token('revoke', id)).code, await status(), (await token('revoke', id)).code],
      [0, 401, 1],
    );
  } finally {
    await app.stop();
  }
  assert.match((await token('create', email, '--scope', 'write')).out, /^totem_[\w-]{43}$/);
});
