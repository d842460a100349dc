import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { root } from './read-imports.ts';

/** Paths from the root, with forward slashes: what git tracks or, in a downloaded copy, what `.gitignore` leaves. */
export const projectFiles: readonly string[] = trackedFiles() ?? filesNotIgnored();

function trackedFiles(): string[] | null {
  if (!existsSync(join(root, '.git'))) return null;
  const { status, stdout } = spawnSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.split('\0').filter((path) => path && existsSync(join(root, path))) : null;
}

function filesNotIgnored(): string[] {
  const lines = readFileSync(join(root, '.gitignore'), 'utf8').match(/^[^#\s]\S*/gm) ?? [];
  const ignore = ['/.git', ...lines].map((line) => (line.startsWith('/') ? line.slice(1) : `**/${line}`));
  return globSync('**', { cwd: root, dot: true, ignore }).sort();
}
