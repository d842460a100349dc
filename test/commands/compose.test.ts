// The real Compose and Caddy read the files that Totem ships. Neither starts anything.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { readCall } from '#cli/read-call.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { root } from '../kinds.ts';
import { condaProgram } from '../programs.ts';

const packages = ['caddy', 'docker-compose'];

test('compose.yaml asks for its two variables, then gives Totem and the proxy valid settings', (t) => {
  const caddy = condaProgram('caddy', packages);
  const compose = caddy && condaProgram('docker-compose', packages);
  if (!caddy || !compose) return t.skip('Caddy or Compose could not be installed');
  const folder = filesFolder();
  const run = (program: string, args: string[], env: Record<string, string> = {}): string =>
    execFileSync(program, args, {
      cwd: folder,
      env: { HOME: folder, ...env },
      encoding: 'utf8',
      stdio: 'pipe',
    });
  for (const path of ['compose.yaml', 'deploy'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  cpSync(join(root, 'deploy/compose.env'), join(folder, '.env'));
  assert.throws(() => run(compose, ['config']), /TOTEM_DOMAIN|POSTGRES_PASSWORD/);

  appendFileSync(join(folder, '.env'), "TOTEM_DOMAIN=totem.example.org\nPOSTGRES_PASSWORD='a/b@c#d'\n");
  const { totem, database, proxy } = JSON.parse(run(compose, ['config', '--format', 'json'])).services;
  const { faults, settings } = readCall(['start'], totem.environment);
  assert.deepEqual([faults, settings.publicUrl], [[], 'https://totem.example.org']);
  assert.deepEqual(
    [totem.environment.PGPASSWORD, database.environment.POSTGRES_PASSWORD],
    ['a/b@c#d', 'a/b@c#d'],
  );
  assert.equal(settings.databaseUrl, 'postgres://totem@database/totem?sslmode=disable');
  assert.deepEqual([totem.ports, database.ports], [undefined, undefined]);

  const config = ['--config', proxy.volumes[0].source];
  run(caddy, ['validate', ...config], proxy.environment);
  assert.match(
    run(caddy, ['adapt', ...config], proxy.environment),
    new RegExp(`"dial":"totem:${settings.port}"`),
  );
});
