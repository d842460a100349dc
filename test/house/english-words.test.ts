import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';

const root = join(import.meta.dirname, '../..');
const dropped =
  /(?<![\w./#-])(practice (runs?|accounts|assembly|meetings?)|wave|advice|sittings?(?! on the))(?![\w/-]|\.\w)/i;
const droppedInLabel = /(?<!“)\bjury\b/i;
const hint = 'Write test, round, opinion, meeting and, for the label, committee';

/** Issued documents and import headings keep their words. */
const documentFiles = /(legacy-\w+|print|record|receipt|rules-document)\.messages\.ts$/;
const documentTexts = /this receipt is not|run: these accounts|Having regard to|Real or practice accounts/;

function filesIn(folder: string, names: RegExp): { file: string; text: string }[] {
  return globSync('**', { cwd: join(root, folder) })
    .filter((file) => names.test(file) && !documentFiles.test(file))
    .map((file) => ({ file, text: readFileSync(join(root, folder, file), 'utf8') }));
}

test('English messages use one word for one thing', () => {
  const messages = filesIn('src', /messages\.ts$/).flatMap(({ file, text }) =>
    [...text.matchAll(/\ben:\s+(?:\([^)]*\)(?:: string)? =>\s+)?('[^'\n]*'|`[^`]*`)/g)].map(
      ([, said = '']) => ({
        file,
        said: said.replace(/\{[^}]*\}/g, ''),
      }),
    ),
  );
  const found = messages
    .filter(({ file, said }) => dropped.test(said) || (file.startsWith('label') && droppedInLabel.test(said)))
    .filter(({ said }) => !documentTexts.test(said));
  assert.ok(messages.length > 1000);
  assert.deepEqual(found, [], `${hint}: ${JSON.stringify(found)}`);
});

test('so do the English docs', () => {
  const found = filesIn('docs', /(?<!\.fr|GLOSSARY)\.md$/).flatMap(({ file, text }) => {
    const word = dropped.exec(text.replace(/```[\s\S]*?```|`[^`]*`/g, ''));
    return word ? `${file}: ${word[0]}` : [];
  });
  assert.deepEqual(found, [], `${hint}: ${found}`);
});
