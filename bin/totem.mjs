#!/usr/bin/env node
import { existsSync, readFileSync } from 'node:fs';

const root = new URL('../', import.meta.url);
const [major] = process.versions.node.split('.').map(Number);

if (process.argv.slice(2).includes('--version')) {
  process.stdout.write(`${JSON.parse(readFileSync(new URL('package.json', root), 'utf8')).version}\n`);
} else if (major < 26) {
  process.stderr.write(
    `Totem : Node ${process.versions.node} est trop ancien, il faut 26 ou plus récent.\n` +
      `Totem: Node ${process.versions.node} is too old, 26 or newer is needed.\n`,
  );
  process.exitCode = 1;
} else if (!globalThis.Temporal) {
  process.stderr.write(
    'Totem : cette installation de Node n’a pas Temporal, qui sert au calcul des dates. Installez celle de https://nodejs.org.\n' +
      'Totem: this build of Node has no Temporal, which computes dates. Install the one from https://nodejs.org.\n',
  );
  process.exitCode = 1;
} else {
  (await import('./release-memory.mjs')).releaseFreedMemory();
  if (process.argv.includes('start')) await import('./preload-builtins.mjs');
  await import('./engine.mjs');
  (await import('./follow-launcher.mjs')).followLauncher();
  const isCheckout = existsSync(new URL('src/start.ts', root));
  const build = isCheckout
    ? await (await import('./current-build.mjs')).currentBuild()
    : new URL('dist/', root);
  await import(new URL('start.js', build).href);
}
