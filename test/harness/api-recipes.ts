// Runs the recipes of docs/reference/api.md as they are printed, against a server on the loopback address.

import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createServedApp } from '#app/app.ts';
import { startHttpServer } from '#cli/http-server.ts';
import { journalHead } from '#journal/public.ts';
import { MissingProgram } from '../programs.ts';
import { apiAs } from './api-client.ts';
import { storedRows } from './stored.ts';
import type { World } from './world.ts';

export async function serving(world: World, tokenRateLimit: number, work: (url: string) => Promise<void>) {
  const log = () => {};
  const appAt = (port: number) =>
    createServedApp({ ...world.parts, log, tokenRateLimit, publicUrl: `http://127.0.0.1:${port}` });
  const server = await startHttpServer(
    { port: 0, host: '127.0.0.1', trustedProxies: [] },
    { appAt, log, databaseAnswers: async () => true },
  );
  await work(`http://127.0.0.1:${server.port}`).finally(server.close);
}

async function scriptOf(title: string): Promise<string> {
  const manual = await readFile(new URL('../../docs/reference/api.md', import.meta.url), 'utf8');
  const [shared, ...recipes] =
    manual
      .split(/^## /m)
      .find((one) => one.startsWith('Recipes\n'))
      ?.split(/^### /m) ?? [];
  const recipe = recipes.find((one) => one.startsWith(`${title}\n`)) ?? assert.fail(`no recipe “${title}”`);
  return [...`${shared}${recipe}`.matchAll(/^```bash\n(.*?)^```/gms)].map(([, lines]) => lines).join('');
}

/**
 * Runs the recipe with this heading, and again once idempotency keys have expired. The second run must write and mail nothing.
 * `variables` may replace `TOKEN`, the territory lead's; `files` are put in its folder. Answers what each run printed.
 */
export async function runRecipeTwice(
  world: World,
  title: string,
  variables: Readonly<Record<string, string>> = {},
  files: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  const missing = ['bash', 'curl', 'jq'].find((program) => spawnSync(program, ['--version']).error);
  if (missing) throw new MissingProgram(`${missing} is not here`);
  const script = `curl() { command curl -q --noproxy '*' "$@"; }\n${await scriptOf(title)}`;
  const { token } = await apiAs(world, 'territory-lead');
  const cwd = await mkdtemp(join(tmpdir(), 'totem-recipe-'));
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const printed: string[] = [];
  await serving(world, 1000, async (url) => {
    const env = { PATH: process.env['PATH'], TOTEM: url, TOKEN: token ?? '', ...variables };
    const run = async (): Promise<unknown> => {
      const { stdout } = await promisify(execFile)('bash', ['--norc', '-c', script], { env, cwd }).catch(
        (error) => assert.fail(`${error.stderr}${error.stdout}`),
      );
      printed.push(stdout);
      return [await journalHead(world.ctx), (await storedRows(world, 'people.outbox_message')).length];
    };
    const first = await run();
    world.at(new Date(world.ctx.now().getTime() + 25 * 3_600_000).toISOString());
    assert.deepEqual(await run(), first, 'the second run changes nothing');
  }).finally(() => rm(cwd, { recursive: true }));
  return printed;
}
