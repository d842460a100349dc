// V8 settings shared by the program, its tests and its benchmarks.
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { hostMemory } from './release-memory.mjs';

// Now and then V8 aborts the whole process while it frees WebAssembly code it no longer needs (« Check failed:
// jit_page.has_value() », nodejs/node#64500). The embedded database and Node's type stripping are WebAssembly: keep their code.
setFlagsFromString('--no-wasm-code-gc');

// By default V8 optimises much of PostgreSQL while it merely starts, which takes up to half of a start's processor time.
// With a larger budget it optimises only what stays busy.
setFlagsFromString('--wasm-tiering-budget=200000000');

// Optimising PostgreSQL takes several times the memory that verifying needs.
if (process.argv.includes('verify')) {
  setFlagsFromString('--no-wasm-dynamic-tiering');
  setFlagsFromString('--no-wasm-tier-up');
}

// On a large machine V8 lets the heap reach four times what is live before it collects. On a small one, the embedded database
// leaves little room for garbage.
const isCrowded = !process.env.DATABASE_URL && hostMemory() < 800 * 2 ** 20;
setFlagsFromString(`--heap-growing-percent=${isCrowded ? 10 : 50}`);

// A folder that cannot be written only makes starts slower.
module.enableCompileCache(fileURLToPath(new URL('../node_modules/.cache/totem/compile/', import.meta.url)));
