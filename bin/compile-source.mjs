// Compiles one TypeScript or JSON file to a JavaScript module, and keeps the result in .cache/modules until the file changes.
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { version as esbuildVersion, transform } from 'esbuild';

const root = fileURLToPath(new URL('../', import.meta.url));
const compiler = `${esbuildVersion} ${versionOf(fileURLToPath(import.meta.url))}`;

/** @type {import('esbuild').TsconfigRaw} */
export const tsconfigRaw = {
  compilerOptions: { jsx: 'react-jsx', jsxImportSource: 'preact', verbatimModuleSyntax: true },
};

/**
 * Changes whenever the file is written or replaced; empty for a missing file.
 * @type {(path: string) => string}
 */
export function versionOf(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats ? `${stats.ino} ${stats.size} ${stats.mtimeMs}` : '';
}

/**
 * `file` holds the code, beside its source map. A source outside the checkout is not kept.
 * @type {(path: string, version: string) => Promise<{ code: string, file: string }>}
 */
export async function compileSource(path, version) {
  if (!path.startsWith(root)) return { code: (await compile(path)).code, file: path };
  const file = join(root, '.cache/modules', `${path.slice(root.length)}.js`);
  const ending = `// ${compiler} ${version}\n//# sourceMappingURL=${basename(file)}.map\n`;
  const kept = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (kept.endsWith(ending)) return { code: kept, file };
  const { code, map } = await compile(path);
  writeAtomically(`${file}.map`, map);
  writeAtomically(file, code + ending);
  return { code: code + ending, file };
}

/**
 * Another process may be reading the file.
 * @type {(file: string, text: string) => void}
 */
export function writeAtomically(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, text);
  renameSync(`${file}.${process.pid}`, file);
}

/** @type {(path: string) => Promise<import('esbuild').TransformResult>} */
function compile(path) {
  return transform(readFileSync(path), {
    loader: extname(path).slice(1),
    format: 'esm',
    target: 'node26',
    tsconfigRaw,
    sourcefile: pathToFileURL(path).href,
    sourcemap: true,
    sourcesContent: false,
  });
}
