// TypeScript files for a child process, which cannot import the sources.
import { fileURLToPath, pathToFileURL } from 'node:url';
import { buildScript } from '../../bin/build-scripts.mjs';

/** Node options for a script that needs what the tests have: Totem's V8 settings and its places. */
export const beforeScript: readonly string[] = [
  '--import',
  new URL('../../bin/script-start.mjs', import.meta.url).href,
];

const built = new Map<string, Promise<string>>();

/** The address of the file's build, made once in this process. */
export async function builtUrl(source: URL): Promise<string> {
  const path = built.get(source.href) ?? buildScript(fileURLToPath(source));
  built.set(source.href, path);
  return pathToFileURL(await path).href;
}
