import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';

const root = join(import.meta.dirname, '../..');

interface Rule {
  /** The paths that it applies to. */
  readonly files: RegExp;
  readonly lang: 'fr' | 'en';
  readonly dropped: RegExp;
  readonly instead: string;
}

const rules: readonly Rule[] = [
  {
    files: /^(?!example)/,
    lang: 'fr',
    dropped: /[Ll]a Mission\b(?! French)|(Mission|équipe) du programme/,
    instead: 'direction du programme',
  },
  {
    files: /^src\/(label|council)/,
    lang: 'fr',
    dropped: /\b(la|sa|une) mission\b/i,
    instead: 'équipe locale',
  },
  { files: /^src\/label/, lang: 'fr', dropped: /\b(le|du|au) jury\b/i, instead: 'comité' },
  {
    files: /^src\/(label\/\w+\/(follow-up|commitments)|evidence\/core)/,
    lang: 'fr',
    dropped: /annoncé/i,
    instead: 'promis',
  },
  {
    files: /^src\/(label\/\w+\/(follow-up|commitments)|evidence\/core)/,
    lang: 'en',
    dropped: /announced/i,
    instead: 'pledged',
  },
  {
    files: /./,
    lang: 'en',
    dropped: /(?<![\w/-])(candidature|deliberation)s?(?![\w/-])/i,
    instead: 'application, resolution',
  },
  {
    files: /^(?!.*(label\/candidature\/filing|funding\/(core|calls|exchanges))\/)/,
    lang: 'fr',
    dropped: /répétition/i,
    instead: 'essai',
  },
  { files: /./, lang: 'en', dropped: /(?<![\w"|])rehears/i, instead: 'test' },
  { files: /./, lang: 'en', dropped: /\bpromise[ds]\b/i, instead: 'pledge' },
  {
    files: /^(src\/(champions|outreach|proof|site)|docs)/,
    lang: 'fr',
    dropped: /\bpromotions?\b(?! internationale)|indécis|voie de sélection/i,
    instead: 'palmarès, en suspens, catégorie',
  },
  {
    files: /^(src\/(funding\/(?!exports|certificates)|network|outreach|site)|docs\/guides\/fund)/,
    lang: 'fr',
    dropped: /enveloppe/i,
    instead: 'fonds',
  },
  { files: /^(src|docs)/, lang: 'fr', dropped: /sourcé/, instead: 'lu dans la source' },
];

/** Issued documents keep their words. */
const documents = ['**/legacy-*', '**/print.messages.ts'];

function textsOf(file: string, lang: Rule['lang'], source: string): string[] {
  if (file.endsWith('.md')) return file.endsWith(`.${lang}.md`) ? source.split('\n') : [];
  const text = new RegExp(
    `\\b${lang}"?:\\s+(?:\\([^)]*\\)(?:: string)? =>\\s+)?('[^'\\n]*'|"[^"\\n]*"|\`[^\`]*\`)`,
    'g',
  );
  return [...source.matchAll(text)].map(([, said = '']) => said.replace(/\{[^}]*\}/g, ''));
}

test('messages, guides, call templates and the example use the glossary’s word for each thing', () => {
  const files = globSync(
    ['src/**/*messages.ts', 'docs/guides/*.md', 'templates/calls/*.json', 'example/*.json'],
    {
      cwd: root,
      ignore: documents,
    },
  );
  const found = files.flatMap((file) => {
    const source = readFileSync(join(root, file), 'utf8');
    return rules
      .filter((rule) => rule.files.test(file) && rule.dropped.test(source))
      .flatMap(({ lang, dropped, instead }) =>
        textsOf(file, lang, source)
          .filter((text) => dropped.test(text))
          .map((text) => `${file}: write “${instead}” in ${text}`),
      );
  });
  assert.ok(files.length > 100);
  assert.deepEqual(found, []);
});
