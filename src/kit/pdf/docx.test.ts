import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { renderDocx } from './docx.ts';

test('an English document keeps a French heading or paragraph, marked as French', async () => {
  const bytes = await renderDocx(
    {
      standard: 'ua-1',
      lang: 'en',
      title: 'Press kit',
      meta: [],
      footer: 'Footer',
      at: new Date(0),
      blocks: [
        { kind: 'heading', level: 1, text: 'Emplois', lang: 'fr' },
        { kind: 'paragraph', text: 'Un territoire qui invente.', lang: 'fr' },
        { kind: 'paragraph', text: 'In English.' },
      ],
    },
    { logo: null, above: '', name: 'Totem', address: '', contact: '', footer: '' },
  );
  const runs = strFromU8(unzipSync(bytes)['word/document.xml'] ?? assert.fail()).split('<w:r>');
  assert.deepEqual(
    runs
      .filter((run) => run.includes('<w:lang w:val="fr-FR"'))
      .map((run) => /<w:t[^>]*>([^<]*)/.exec(run)?.[1]),
    ['Emplois', 'Un territoire qui invente.'],
  );
});
