import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { commandOptions, commonOptions } from '#cli/command-options.ts';
import { features } from './features.ts';
import { projectFiles as tracked } from './project-files.ts';
import { root } from './read-imports.ts';

const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('the README opens with the two commands, and they exist', () => {
  const first = read('README.md').split('```')[1] ?? '';
  assert.match(first, /npm install && npm start/);
  assert.match(first, /npm install && npm test/);
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
  for (const name of ['start', 'test', 'test:all', 'test:rest', 'check', 'bench'])
    assert.ok(scripts[name], `npm run ${name}`);
});

test('.ci/run calls the README’s test command, then what it left out, and nothing else', () => {
  const commands = captures(read('.ci/run'), /^run_part '(.*)'$/gm);
  assert.deepEqual(commands, ['npm install && npm test', 'npm run test:rest']);
});

const documents = tracked.filter((name) => name.endsWith('.md'));
const prose = (file: string): string => read(file).replace(/```[\s\S]*?```/g, '');
const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, first = '']) => first);

const links = documents.flatMap((file) =>
  captures(prose(file).replace(/`[^`\n]*`/g, ''), /\]\((?![a-z]+:)([^)\s]+)[^)]*\)/g).map((href) => {
    const [path, anchor] = href.split('#');
    return { file, href, anchor, target: path ? posix.join(posix.dirname(file), path) : file };
  }),
);

/** The anchors that GitHub gives to a page's headings. */
function anchorsOf(file: string): string[] {
  return captures(prose(file), /^#+ (.*)/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

test('every link in a document leads to a file, and to a heading if it names one', () => {
  const broken = links.filter(
    ({ target, anchor }) =>
      !existsSync(join(root, target)) || (anchor && !anchorsOf(target).includes(anchor)),
  );
  assert.deepEqual(
    broken.map(({ file, href }) => `${file} → ${href}`),
    [],
  );
});

test('every page and picture under docs is linked, apart from decision records', () => {
  const linked = new Set(links.filter(({ file, target }) => file !== target).map(({ target }) => target));
  assert.deepEqual(
    tracked.filter((file) => /^docs\/(?!decisions\/)/.test(file) && !linked.has(file)),
    [],
  );
});

test('every source path that a document cites exists', () => {
  // A path may leave out its first folders. Bare file names and patterns (`*`, `<name>`) are not checked.
  const isSourcePath =
    /^(src|test|bench|bin|docs|example|migrations|templates)\/|^\w.*\/.*\.(tsx?|mjs|css|sql)$/;
  const paths = tracked.map((file) => `/${file}/`).join('\n');
  const stale = documents.flatMap((file) =>
    captures(prose(file), /`([a-z\d_./-]+)`/g)
      .filter((path) => isSourcePath.test(path) && !paths.includes(posix.join('/', path, '/')))
      .map((path) => `${file} → ${path}`),
  );
  assert.deepEqual(stale, []);
});

test('every module has a README', () => {
  const modules = Object.keys(features).filter((name) => name !== 'kit');
  assert.deepEqual(
    modules.filter((name) => !tracked.includes(`src/${name}/README.md`)),
    [],
  );
});

test('the reference index links to every reference page and every module', () => {
  const index = 'docs/reference/README.md';
  const linked = new Set(links.filter(({ file }) => file === index).map(({ target }) => target));
  const pages = documents.filter((file) =>
    /^(docs\/reference\/.+|src\/(?!kit\/)[^/]+\/README\.md)$/.test(file),
  );
  assert.ok(pages.length > 50, 'the pages were found');
  assert.deepEqual(
    pages.filter((page) => page !== index && !linked.has(page)),
    [],
  );
});

function assertMentions(file: string, names: readonly string[]): void {
  assert.ok(names.length > 10, 'the names were found in the source');
  const text = read(file);
  assert.deepEqual(
    names.filter((name) => !new RegExp(`${name}\\b`).test(text)),
    [],
  );
}

test('the help and the configuration reference name every variable that the program reads', () => {
  const variables = captures(read('src/cli/read-call.ts'), /(?:env\[|need\()'([A-Z\d_]+)'/g);
  assertMentions('docs/CONFIGURATION.md', variables);
  assertMentions(
    'src/cli/messages.ts',
    variables.filter((name) => !['LC_ALL', 'LANG'].includes(name)),
  );
});

test('the command reference names every command and option', () => {
  const commands = Object.keys(commandOptions);
  const options = [commonOptions, ...Object.values(commandOptions)].flatMap(Object.keys);
  assertMentions(
    'docs/COMMANDS.md',
    commands.map((name) => `### \`totem ${name}`),
  );
  assertMentions(
    'docs/COMMANDS.md',
    options.map((name) => `--${name}`),
  );
});

test('no page or document asks a registry for `totem`, which is an unrelated package there', () => {
  const byName = /\b(?:npx|bunx|dlx|(?:npm|pnpm|yarn) (?:exec|x|i|install|add))(?: -\S+)* totem(?![\w./-])/;
  const texts = tracked.filter((name) => /\.(?:md|tsx?|mjs|typ|ya?ml|service)$/.test(name));
  assert.deepEqual(
    texts.filter((name) => byName.test(read(name))),
    [],
  );
});
