// npm runs this after installing a checkout, before packing it, and when installing from a git URL.
import { existsSync } from 'node:fs';

// An unpacked archive is already built, and has no sources.
if (existsSync(new URL('../src/start.ts', import.meta.url)))
  await (await import('./current-build.mjs')).buildDist();
