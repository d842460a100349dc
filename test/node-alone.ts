// The second run of the tests that use a program or a font: as on a machine that has Node and nothing else.
import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../', import.meta.url));
/** It starts programs only to install them, or to run a server for the tests. */
const runnerFile = /^test\/(programs\.ts|postgres\/)/;
/** Starts another program than Node, asks for a font, or compares the bytes of a PDF. */
const usesHost =
  /\b(spawn|execFile|execFile\))(Sync)?\(\s*'|\bwithoutFont\(|sha256\(await render(Pdf|Handout)/;

/** Whether this test file uses a program or a font, itself or through a helper in `test/`. */
export function usesProgramOrFont(file: string): boolean {
  const reached = new Set([file]);
  for (const path of reached) for (const helper of sourceOf(path).helpers) reached.add(helper);
  return [...reached].some((path) => sourceOf(path).usesHost);
}

interface Source {
  readonly usesHost: boolean;
  readonly helpers: readonly string[];
}

const sources = new Map<string, Source>();

function sourceOf(path: string): Source {
  return sources.getOrInsertComputed(path, () => {
    const text = readFileSync(join(root, path), 'utf8');
    const helpers = [...text.matchAll(/from '(\.[^']+\.ts)'/g)]
      .map(([, specifier = '']) => posix.join(posix.dirname(path), specifier))
      .filter((one) => one.startsWith('test/') && !runnerFile.test(one) && existsSync(join(root, one)));
    return { usesHost: usesHost.test(text), helpers };
  });
}

/** The variables of a process that finds no program but Node and, on Linux, no font. */
export function nodeAloneVariables(scratch: string): Record<string, string> {
  const programs = join(scratch, 'node-alone');
  if (!existsSync(programs)) {
    mkdirSync(programs);
    symlinkSync(process.execPath, join(programs, basename(process.execPath)));
  }
  const hideFonts = `--import=${new URL('hide-fonts.mjs', import.meta.url)}`;
  return {
    PATH: programs,
    NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} ${hideFonts}`,
    TOTEM_TEST_NODE_ALONE: '1',
  };
}
