// Puts the sources' lines in a stack trace of built tests. Node's own source maps would be decoded in every run, passed or not.
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

const maps = new Map<string, SourceMap | null>();

export function withSourceLines(stack: string): string {
  return stack.replace(
    /(file:\/\/\S+\.js):(\d+):(\d+)/g,
    (place, built: string, line: string, column: string) => {
      const entry = mapOf(built)?.findEntry(Number(line) - 1, Number(column) - 1);
      if (!entry || !('originalSource' in entry)) return place;
      const source = fileURLToPath(new URL(entry.originalSource, built));
      return `${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
    },
  );
}

function mapOf(built: string): SourceMap | null {
  const file = new URL(`${built}.map`);
  if (!maps.has(built))
    maps.set(built, existsSync(file) ? new SourceMap(JSON.parse(readFileSync(file, 'utf8'))) : null);
  return maps.get(built) ?? null;
}
