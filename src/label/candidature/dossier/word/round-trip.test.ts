// Random dossiers go through the export, the reader and the preview's rules.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { sha256 } from '#kit/base/ids.ts';
import { writeText } from '#kit/editor/write-text.ts';
import { type Embed, embedSource, richParts } from '#kit/formats/rich-text.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { readWord } from '#kit/word/read-word.ts';
import { deepList, editorDocument } from '../../../../../test/harness/editor-documents.ts';
import { sampleLetterhead } from '../../../../../test/harness/letterhead.ts';
import { bodyOf, withBody } from '../../../../../test/harness/word-import-files.ts';
import { dataBlock, writtenBlocks } from '../../downloads/answer-blocks.component.ts';
import { embedWords } from '../embeds/messages.ts';
import { withWordEdits } from './edits.rules.ts';
import { keyOfEmbed, withAnswerKey } from './keys.rules.ts';
import { partsOf, proposedPlaces } from './parts.rules.ts';
import { proposalsOf } from './proposals.rules.ts';
import { divide } from './sections.rules.ts';

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
const numRuns = Number(process.env['TOTEM_TEST_LIVES'] ?? 8);
const questions = ['q1', 'q2', 'q3', 'q4'];
const said = (text: string) => ({ fr: text, en: text });
const call = {
  criteria: [
    { name: said('Projet'), questions: questions.map((key) => ({ key, ask: said(`Sujet ${key} ?`) })) },
  ],
};

// The reader knows a JPEG by its first bytes, and decodes none.
const images = [
  [1600, 900],
  [300, 400],
  [90, 30],
].map(([width, height], rank) => {
  const jpeg = Buffer.from([0xff, 0xd8, 0xff, 0xe0, ...Array(20).fill(rank)]);
  return { id: `a${rank + 1}`, sha256: sha256(jpeg), width, height, jpeg };
});
const items = [
  { label: 'Logiciel', value: 12, text: '12', note: 'en 2026' },
  { label: 'Énergie', value: 5, text: '5', note: '' },
];
const counted = { title: 'Entreprises', items, source: 'Annuaire', perimeter: 'Ville', definition: '' };
const blocks = ['figures', 'chart', 'map', 'champions'].map((kind) => ({
  ...{ id: kind, kind, date: '2026-01-05', day: '2026-01-05' },
  ...{ fr: counted, en: counted },
}));
const printing = {
  look: { colour: null, logo: null, maps: [] },
  files: new Map(images.map((image) => [image.sha256, image.jpeg])),
};

const word = fc.noBias(fc.integer({ min: 100_000, max: 999_999 })).map((number) => `w${number}`);
const picture = fc.record({
  kind: fc.constant('image'),
  id: fc.constantFrom('a1', 'a2', 'a3', 'a2', ''),
  label: fc.oneof(
    fc.constant(''),
    word,
    word.map((one) => `Figure 1 : ${one}, 3*4`),
  ),
  width: fc.option(fc.integer({ min: 5, max: 170 }), { freq: 3 }),
  isBeside: fc.boolean(),
});
const block = fc.record({
  kind: fc.constant('block'),
  id: fc.constantFrom(...blocks.map(({ id }) => id), 'gone'),
  label: fc.oneof(fc.constant(''), word),
});
/** What a text area allows, and the editor would write otherwise. */
const typed = fc
  .tuple(word, word, word)
  .chain(([a, b, c]) =>
    fc.constantFrom(
      `_${a}_ et [${b}](mailto:a@exemple.invalid), __${c}__`,
      `* ${a}\n* ${b}\n    + [${c}](/annuaire)`,
      `1) ${a}\n1) ${b}\n\n\n# ${c}`,
      `|${a}|**${b}**|\n|:--|--:|\n|${c}|`,
      `Figure 2 : ${a}`,
      `![${a} ${'très longue légende '.repeat(16).trim()}](image:a1)`,
    ),
  );
const piece = fc.oneof(
  { arbitrary: editorDocument.map((doc) => writeText(doc, 2)), weight: 4 },
  {
    arbitrary: fc
      .array(picture, { minLength: 1, maxLength: 4 })
      .map((row) => row.map(embedSource).join('\n')),
    weight: 2,
  },
  { arbitrary: typed, weight: 2 },
  block.map(embedSource),
  deepList.map((list) => list.split('\n').slice(0, 9).join('\n')),
);
const dossier = fc.record({
  lang: fc.constantFrom('fr', 'en'),
  texts: fc.array(
    fc.array(piece, { maxLength: 3 }).map((pieces) => pieces.join('\n\n')),
    { minLength: questions.length, maxLength: questions.length },
  ),
  edits: fc.array(fc.noBias(fc.nat()), { minLength: 3, maxLength: 3 }),
});

function exported(texts: readonly string[], lang: string): Promise<Uint8Array> {
  const answers = texts.flatMap((text, rank) => [
    { kind: 'heading', level: 2, text: `Sujet ${questions[rank]} ?` },
    ...withAnswerKey(
      text === ''
        ? [{ kind: 'paragraph', muted: true, text: 'Non renseigné.' }]
        : writtenBlocks(text, { text, images, blocks }, { ...printing, lang }),
      questions[rank],
      text,
    ),
  ]);
  const document = {
    ...{
      layout: 'designed',
      isImportable: true,
      lang,
      cover: true,
      title: 'Dossier fictif',
      subtitle: 'Candidature',
      coverText: 'Appel',
    },
    ...{ contents: 'Sommaire', coverPicture: null, meta: [], opening: [], footer: '', at: new Date(0) },
    blocks: [
      { kind: 'heading', level: 1, text: '1. Projet' },
      ...answers,
      dataBlock(blocks[1], 'Emplois', { ...printing, lang }),
      { kind: 'heading', level: 1, text: 'Lettres' },
      { kind: 'heading', level: 2, text: 'Banque du Port' },
      { kind: 'paragraph', text: 'Nous soutenons ce projet.' },
    ],
  };
  return renderDocx(document, sampleLetterhead);
}

/** By question, the text that accepting would store. */
function imported(docx: Uint8Array, texts: readonly string[]): Record<string, string> {
  const read = readWord(docx).document.blocks;
  const embeds = new Map(
    texts
      .flatMap(richParts)
      .flatMap((part): [string, Embed][] => ('id' in part ? [[keyOfEmbed(part), part]] : [])),
  );
  const { sections } = divide(read, call, embeds);
  assert.deepEqual(
    sections.map(({ kind, question }) => [kind, question]),
    questions.map((question) => ['exported', question]),
  );
  const idOf = ({ bytes }) => images.find((image) => image.sha256 === sha256(bytes))?.id ?? null;
  const bases = new Map(sections.map((section, rank) => [section, texts[rank]]));
  const parts = partsOf(sections, { idOf, embeds, defaultLabels: Object.values(embedWords.picture) }, bases);
  const answers = texts.map((text, rank) => ({ question: questions[rank], text, syntax: 2, version: 1 }));
  const proposals = proposalsOf(questions, parts, proposedPlaces(parts), answers);
  return Object.fromEntries(proposals.map(({ question, take }) => [question, take.written.text]));
}

/** The words that are printed once, as the team's own text. A link's address is not. */
function editableWords(texts: readonly string[], xml: string): string[] {
  const parts = texts.flatMap(richParts);
  const fixed = parts.filter((part) => 'id' in part && ['', 'gone'].includes(part.id));
  const all = texts.join(' ');
  return (all.match(/w\d{6}/g) ?? []).filter(
    (one) =>
      all.split(one).length === 2 &&
      !fixed.some(({ label }) => label.includes(one)) &&
      !new RegExp(`https?:\\S*${one}`).test(all) &&
      xml.includes(one),
  );
}

test('a dossier that is exported and imported again is unchanged, and one edit shows only that edit', async () => {
  let edited = 0;
  for (const { lang, texts, edits } of await fc.sample(dossier, { seed, numRuns })) {
    const docx = await exported(texts, lang);
    const unchanged = imported(docx, texts);
    for (const [question, text] of Object.entries(unchanged))
      assert.equal(text, texts[questions.indexOf(question)], `seed ${seed}`);
    const words = editableWords(texts, bodyOf(docx));
    for (const one of edits.flatMap((rank) => words[rank % words.length] ?? [])) {
      const changed = withBody(docx, (xml) =>
        xml.replace(new RegExp(`(<w:t [^>]*>[^<]*)${one}`), '$1corrigé2'),
      );
      const rank = texts.findIndex((text) => text.includes(one));
      assert.deepEqual(imported(changed, texts), { [questions[rank]]: texts[rank].replace(one, 'corrigé2') });
      edited += 1;
    }
  }
  assert.ok(edited >= numRuns);
});

test('doubled spaces, and a picture that its row makes tiny, come back unchanged', async () => {
  const row = ['170mm', '170mm--beside', '170mm--beside', '5mm--beside'].map(
    (size) => `![a](image:a1--${size})`,
  );
  const texts = ['[Voir\u00a0](https://b.example/)\u00a0!', row.join('\n\n'), '', ''];
  assert.deepEqual(imported(await exported(texts, 'fr'), texts), {});
});

test('a caption stays a caption, however long, with an address in it, or before a table', async () => {
  const long = 'très longue légende '.repeat(16).trim();
  const texts = [
    `![Port ${long}](image:a1)\n\n![Gare](image:a3--beside)`,
    `![Usine ${long}](image:a1)`,
    '![Tableau de bord](image:a1)\n\n|a|b|\n|--|--|\n|1|2|',
    '',
  ];
  const docx = await exported(texts, 'fr');
  const edits = [
    ['Gare', 'Quai', 'Quai'],
    ['Port', 'Quai', 'Quai'],
    ['Usine', 'Quai', 'Quai'],
    ['Gare', long, long],
    [
      'Gare',
      '</w:t></w:r><w:fldSimple w:instr="HYPERLINK http://b.example/"><w:r><w:t>b.example</w:t></w:r></w:fldSimple><w:r><w:t>',
      'b.example',
    ],
  ];
  for (const [one, typedXml, shown] of edits) {
    const changed = withBody(docx, (xml) => xml.replace(new RegExp(`(<w:t [^>]*>)${one}`), `$1${typedXml}`));
    const rank = texts.findIndex((text) => text.includes(one));
    assert.deepEqual(imported(changed, texts), { [questions[rank]]: texts[rank].replace(one, shown) });
  }
});

test('a caption that is deleted in Word is removed, although the alternative text still has it', async () => {
  const texts = [
    '![Port](image:a1)\n\nFigure 2 : suite',
    '![Usine](image:a2--40mm)\n\n![Halle](image:a1)',
    '![Gare](image:a1)\n\n![Quai](image:a2--beside)\n\n![](image:a3--beside)',
    '![Tableau de bord](image:a1)\n\n|a|b|\n|--|--|\n|1|2|\n\n![](image:a2)',
  ];
  const docx = await exported(texts, 'fr');
  assert.deepEqual(imported(docx, texts), {});
  for (const caption of ['Port', 'Usine', 'Halle', 'Gare', 'Quai', 'Tableau de bord']) {
    const rank = texts.findIndex((text) => text.includes(caption));
    const words = `>${caption}</w:t>`;
    const deletions = [
      (xml: string) => xml.replace(words, '></w:t>'),
      (xml: string) => xml.replace(/<w:p>.*?<\/w:p>/gs, (one) => (one.includes(words) ? '' : one)),
    ];
    for (const deletion of deletions)
      assert.deepEqual(imported(withBody(docx, deletion), texts), {
        [questions[rank]]: texts[rank].replace(caption, ''),
      });
  }
});

test('an alternative text that is written in Word for a picture without a caption is proposed', async () => {
  const texts = ['![](image:a1)', '', '', ''];
  const docx = withBody(await exported(texts, 'fr'), (xml) => xml.replace(/descr="[^"]*"/, 'descr="Port"'));
  assert.deepEqual(imported(docx, texts), { q1: '![Port](image:a1)' });
});

test('the bookmarks that LibreOffice starts twice, or does not end, still place everything', async () => {
  const texts = ['Un.\n\n![](block:figures)\n\nDeux.', '', '![](block:chart)', '## Titre\n\nTrois.'];
  const docx = withBody(await exported(texts, 'fr'), (xml) =>
    xml.replace(/<w:bookmarkEnd w:id="(\d+)"\/>/g, (end, id) => {
      const name = new RegExp(`w:name="(_Tm[^"]*)" w:id="${id}"`).exec(xml)?.[1];
      if (!name) return end;
      return name.startsWith('_Tm5')
        ? `<w:bookmarkStart w:name="${name}" w:id="9${id}0"/><w:bookmarkEnd w:id="9${id}0"/>`
        : '';
    }),
  );
  assert.deepEqual(imported(docx, texts), {});
});

test('what is added, removed or restyled in Word leaves the source of its neighbours', () => {
  const cases = [
    ['* _a_\n* b\n\nc', '- *a*\n- neuf\n- b\n\nc', '* _a_\n* neuf\n* b\n\nc'],
    ['1) a\n2) _b_\n3) c', '1. *b*\n2. c', '1) _b_\n2) c'],
    ['# A\n\n_b_', '## A\n\n*b*\n\n## C', '# A\n\n_b_\n\n# C'],
    ['[Écrire](mailto:a@b.invalid) ici', 'Écrire **ici**', '[Écrire](mailto:a@b.invalid) **ici**'],
    ['Écrire ici', '[Écrire](mailto:a@b.invalid) ici', '[Écrire](mailto:a@b.invalid) ici'],
    [
      '|a|b|\n|--|--|\n|1|2|',
      '| **a** | **b** |\n| --- | --- |\n| 0 | 0 |\n| 1 | 2 |',
      '|a|b|\n|--|--|\n| 0 | 0 |\n|1|2|',
    ],
    ['![Le  port nord](image:a1)', '![Le port sud](image:a1)', '![Le  port sud](image:a1)'],
    [
      '| a|\u034f[**b**](https://b.example/) |',
      'a|**[c](https://b.example/)**',
      '| a|\u034f[**c**](https://b.example/) |',
    ],
    ['| **a** b |\n| ^^ |', '**a** c', '| **a** c |\n| ^^ |'],
    [
      '_a_  [b](https://b.example/b) &  b',
      '*a* [b](https://b.example/b) & c',
      '_a_  [b](https://b.example/b) &  c',
    ],
    ['_a_\n\n![](block:map)\n\n_b_', '*b*\n\n![](block:map)', '_b_\n\n![](block:map)'],
  ];
  for (const [stored, edited, expected] of cases) assert.equal(withWordEdits(stored, edited), expected);
});
