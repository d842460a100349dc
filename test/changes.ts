// Asks git what changed, so that those features' repeats run first.
import { spawnSync } from 'node:child_process';

export interface Changes {
  readonly commit: string;
  /** Paths from the root, the most recently changed first. */
  readonly files: readonly string[];
}

/** A clone of a branch has no base to compare with: the commits this close to the last one are taken as one piece of work. */
const recentHours = 12;

/** Uncommitted changes, then the commits since `base`, or else the recent ones. Outside a git checkout, nothing changed. */
export function readChanges(folder: string, base?: string): Changes {
  const git = (...args: string[]): string[] | null => {
    const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 });
    return status === 0 ? stdout.split('\n').filter(Boolean) : null;
  };
  const [commit = '', time = '0'] = git('log', '-1', '--format=%H%n%ct') ?? [];
  const range = base ? `${base}..HEAD` : `--since=@${Number(time) - recentHours * 3600} +0000`;
  const committed = git('log', '--format=', '--name-only', '--no-renames', range);
  if (base && !committed) throw new Error(`TOTEM_TEST_BASE is ${base}, which is no commit of this checkout.`);
  const files = [
    git('diff', '--name-only', 'HEAD'),
    git('ls-files', '--others', '--exclude-standard'),
    committed,
  ].flatMap((paths) => paths ?? []);
  return { commit, files: [...new Set(files)] };
}

/** The start of the commit's hash, as a number. Null outside a git checkout. */
export function commitSeed(folder: string): number | null {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' });
  return status === 0 ? Number.parseInt(stdout.slice(0, 7), 16) : null;
}
