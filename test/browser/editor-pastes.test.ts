import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  Document,
  FootnoteReferenceRun,
  ImageRun,
  Packer,
  Paragraph,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from 'docx';
import { zipSync } from 'fflate';
import sharp from 'sharp';
import { editorWords, pasteNotes, pasteRefusals } from '#kit/editor/messages.ts';
import { wordNotices, wordRefusals } from '#kit/word/messages.ts';
import { paragraph, picture, run, wordFile } from '../harness/word-files.ts';
import { png, type Writer, writer } from './editor-stage.ts';
import { paste } from './editor-steps.ts';
import { pasteInFirefox, withoutFirefox } from './firefox.ts';
import { startScreenReader } from './screen-reader.ts';

const shared = (path: string): URL => new URL(`../../../shared/${path}`, import.meta.url);
const without = (path: string): string | false =>
  !existsSync(shared(path)) && `../shared/${path} is not here`;

/** Headings, list items, cells, merged cells, bold runs, and pictures to ask for. */
const counts = {
  'word-lists': [1, 10, 0, 0, 0, 0],
  'word-hidden-items': [0, 4, 0, 0, 0, 0],
  'word-mixed': [1, 3, 13, 1, 5, 1],
  'word-merged-cells': [0, 0, 25, 16, 3, 0],
  'word-picture': [0, 0, 0, 0, 0, 1],
  'google-docs-letter': [1, 3, 12, 0, 4, 0],
  'libreoffice-lists': [0, 28, 0, 0, 0, 0],
  'excel-merged-cells': [0, 0, 25, 16, 3, 0],
};
const levels = {
  'word-lists': 'li li li',
  'word-hidden-items': 'ol + ol[start="6"]',
  'word-mixed': 'p:has(a[href$=France]) ~ ol li li',
  'libreoffice-lists': 'ul ul ul ul',
};

function countsIn(editor: Element): number[] {
  const all = (selector: string): Element[] => [...editor.querySelectorAll(selector)];
  const bold = all('p strong').filter((one) => /[\p{L}\d]/u.test(one.textContent));
  return [
    all('h2, h3'),
    all('li'),
    all('td, th'),
    all('[colspan], [rowspan]'),
    bold,
    all('[data-state=missing]'),
  ].map((found) => found.length);
}

/** Without spaces, and without what is not the author's text. */
function lettersIn(html: string): string {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const one of body.querySelectorAll('style, [style*=Ignore], .editor-embed')) one.remove();
  return body.textContent.replace(/\s/g, '');
}

const clipboard = (name: string): string => readFileSync(shared(`data/clipboard/${name}.html`), 'utf8');

async function assertKept({ page, editor }: Writer, name: string): Promise<void> {
  assert.deepEqual(await editor.evaluate(countsIn), counts[name]);
  assert.equal(
    await page.evaluate(lettersIn, await editor.innerHTML()),
    await page.evaluate(lettersIn, clipboard(name)),
  );
  if (levels[name]) assert.ok(await editor.locator(levels[name]).count());
}

for (const name of Object.keys(counts))
  test(`the paste ${name} keeps its words and structure once saved`, {
    skip: without('data/clipboard'),
  }, async () => {
    const lead = await writer('');
    await paste(lead.editor, clipboard(name));
    await lead.reopen();
    await assertKept(lead, name);
  });

test('a paste from Word keeps as much in Firefox', {
  skip: withoutFirefox || without('data/clipboard'),
}, async () => {
  const lead = await writer('');
  await pasteInFirefox(lead.page, clipboard('word-mixed'));
  await lead.page.reload();
  await assertKept(lead, 'word-mixed');
});

test('plain text keeps its cells, signs, lists and breaks', { skip: without('cases/writing') }, async () => {
  const { editor, reopen } = await writer('');
  for (const name of ['pasted-table', 'signs', 'pasted-lists', 'hidden-breaks']) {
    await paste(editor, readFileSync(shared(`cases/writing/${name}.txt`), 'utf8'), 'text/plain');
    await editor.press('Enter');
  }
  await reopen();
  const texts = (selector: string): Promise<string[]> => editor.locator(selector).allTextContents();
  assert.equal((await texts('td')).join(), 'Logiciel,12,450,120,Santé,8,,300,Énergie,5,210,,Logiciel,450');
  assert.deepEqual(await texts('ul ul ul'), ['et trois dans le diagnostic']);
  assert.equal((await texts('li')).length, 8);
  assert.deepEqual(await editor.locator('> p').allInnerTexts(), [
    'Emplois par filière :',
    'Notre bilan depuis 2020 :\n+ 35 % d’emplois\n- 12 % de défaillances\n+ 40 startups',
    'Salles de 3*4 m et 5*6 m.',
    'Nos priorités :',
    'Laboratoire → prototype → marché',
    'Calendrier :',
    'Le comité fera le point chaque trimestre.',
    'Objectif 2028\n300 emplois\net un lieu\nNouvelle page, Saint-Égrève, un outil efficace.',
  ]);
});

test('a paste joins the sentence, the list or the table at the cursor', async () => {
  const { editor, source } = await writer('fin\n\n| a | b |\n\n- un');
  await paste(editor, 'La ', 'text/plain');
  await editor.press('ControlOrMeta+End');
  await editor.page().waitForFunction(() => getSelection()?.anchorNode?.textContent === 'un');
  await editor.pressSequentially('e\n');
  await paste(editor, '<ul><li>deux<li>trois</ul>');
  await editor.locator('td').first().click();
  await paste(editor, '<ul><li>x<li>y</ul>');
  await editor.press('Tab');
  await paste(editor, '1\t2\n3\t4', 'text/plain');
  assert.equal(await source(), 'La fin\n\n| a• x<br>• y | 1 | 2 |\n|  | 3 | 4 |\n\n- une\n- deux\n- trois');
});

test('pasted markup stays text, and no pasted address is requested', async () => {
  const { page, editor, notice, source } = await writer('');
  const asked: string[] = [];
  page.on('request', (request) => request.url().includes('pasted') && asked.push(request.url()));
  await paste(editor, '<b>a</b> ', 'text/plain');
  await paste(
    editor,
    `<link rel=stylesheet href=/pasted.css><p style="background:url(/pasted.png)">10<sup>3</sup> <s>b</s>
    <a href="javascript:void 0">c</a><script src=/pasted.js></script><img src=/pasted.jpg alt=Plan><iframe src=/pasted></iframe>`,
  );
  for (const note of ['struck', 'links', 'picturesAsked', 'objects'])
    await notice.getByText(pasteNotes[note].fr).waitFor();
  assert.equal(await source(), '<b>a</b> 10³ b c\n\n![Plan](image:)');
  assert.deepEqual(asked, []);
});

test('a footnote from LibreOffice keeps its number apart from its text', async () => {
  const { editor, notice, source } = await writer('');
  await paste(
    editor,
    '<p>450<a href=#sdfootnote1sym><sup>1</sup></a><p><a class=sdfootnotesym href=#sdfootnote1anc>1</a>2013',
  );
  await notice.getByText(pasteNotes.footnotes.fr).waitFor();
  assert.equal(await source(), '450 (note 1)\n\n(note 1) 2013');
});

test('what is too large, too deep or damaged is refused, and the text stays', async () => {
  const { editor, notice, source, choose, press } = await writer('Avant');
  const isRefused = async (reason: string | RegExp): Promise<void> => {
    await notice.getByText(reason).waitFor();
    assert.equal(await source(), 'Avant');
    await press(editorWords.close.fr);
  };
  for (const [reason, content, type] of [
    ['tooLarge', 'mot '.repeat(100_000), 'text/plain'],
    ['tooLarge', '<p>a'.repeat(250_000)],
    ['tooDeep', `${'<div>'.repeat(50_000)}a`],
    ['tooDeep', '<ul><li>a'.repeat(12)],
    ['tooDeep', `a\n${'- '.repeat(30)}b`, 'text/plain'],
    ['tableTooLarge', '<table><tr><td colspan=1000 rowspan=60000>a<td>b'],
  ]) {
    await paste(editor, content, type);
    await isRefused(pasteRefusals[reason].fr);
  }
  await choose(editorWords.docx.fr, 'a.docx', (await sampleDocx()).subarray(0, 2000));
  await isRefused(wordRefusals.damaged.fr);
  await choose(
    editorWords.docx.fr,
    'a.docx',
    Buffer.from(zipSync({ 'word/document.xml': new Uint8Array(21e6) })),
  );
  await isRefused(wordRefusals.tooLarge.fr);
  await editor.evaluate((one) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(50e6)], 'a.png', { type: 'image/png' }));
    one.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await isRefused(new RegExp(editorWords.fileTooLarge.fr('.+', '.+')));
});

function sampleDocx(): Promise<Buffer> {
  const cell = (text: string, columnSpan = 1): TableCell =>
    new TableCell({ columnSpan, children: [new Paragraph(text)] });
  const picture = new ImageRun({
    type: 'png',
    data: png,
    transformation: { width: 80, height: 80 },
    altText: { name: 'plan', description: 'Le plan' },
  });
  const children = [
    new Paragraph({ text: 'Le lieu', heading: 'Heading1' }),
    new Paragraph({
      children: [new TextRun('12\t10'), new TextRun({ text: '3', position: '8' })],
      bullet: { level: 0 },
    }),
    new Paragraph({ children: [picture] }),
    new Table({
      rows: [[cell('Salles', 2)], [cell('12'), cell('450')]].map(
        (cells) => new TableRow({ children: cells }),
      ),
    }),
  ];
  return Packer.toBuffer(new Document({ sections: [{ children }] }));
}

test('a DOCX fills an answer, with its pictures', async () => {
  const { editor, source, choose, reopen } = await writer('');
  await choose(editorWords.docx.fr, 'lieu.docx', await sampleDocx());
  await editor.locator('table').waitFor();
  await reopen();
  assert.equal(
    (await source()).replace(/image:[\w-]+?(?=--)/, 'image:ID'),
    '## Le lieu\n\n- 12 ; 10³\n\n![Le plan](image:ID--21mm)\n\n| Salles | << |\n| --- | --- |\n| 12 | 450 |',
  );
  await editor.locator('.editor-embed img').evaluate((picture: HTMLImageElement) => picture.decode());
});

test('a DOCX keeps the numbers of a resumed list, and its footnotes', async () => {
  const item = (text: string) => new Paragraph({ text, numbering: { reference: 'steps', level: 0 } });
  const noted = new Paragraph({ children: [new TextRun('450'), new FootnoteReferenceRun(1)] });
  const file = new Document({
    numbering: { config: [{ reference: 'steps', levels: [{ level: 0, format: 'decimal', text: '%1.' }] }] },
    footnotes: { 1: { children: [new Paragraph('Insee')] } },
    sections: [{ children: [item('Un'), noted, item('Deux')] }],
  });
  const { page, editor, source, choose } = await writer('');
  const reader = await startScreenReader(page);
  await choose(editorWords.docx.fr, 'plan.docx', await Packer.toBuffer(file));
  await reader.says(`polite: ${editorWords.imported.fr}`);
  await editor.getByText('Insee').waitFor();
  assert.equal(await source(), '1. Un\n\n450 (note 1)\n\n2. Deux\n\n(note 1) Insee');
});

test('a DOCX sends only the visible part of a picture, and its notices outlast a later one', async () => {
  const red = sharp({ create: { width: 40, height: 30, channels: 3, background: 'red' } });
  const gif = await red.extend({ right: 40, background: 'blue' }).gif().toBuffer();
  const cropped = picture('gif', { fill: '<a:srcRect r="50000"/>', shape: '<a:xfrm rot="5400000"/>' });
  const body = paragraph(`${run('Plan')}<w:r><w:commentReference/></w:r>${cropped}${picture('broken')}`);
  const file = wordFile(body, { related: { gif, broken: png.subarray(0, 20) } });
  const { editor, notice, choose } = await writer('');
  await choose(editorWords.docx.fr, 'plan.docx', Buffer.from(file));
  const stored = await editor.locator('.editor-embed img').evaluate(async (shown: HTMLImageElement) => {
    await shown.decode();
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    context?.drawImage(shown, 0, 0, 1, 1);
    const [, , blue = 255] = context?.getImageData(0, 0, 1, 1).data ?? [];
    return [shown.naturalWidth, shown.naturalHeight, blue < 30];
  });
  assert.deepEqual(stored, [30, 40, true]);
  await choose(editorWords.docx.fr, 'plan.docx', Buffer.from('%PDF'));
  await notice.getByText(wordRefusals.notWord.fr).waitFor();
  assert.deepEqual(
    await notice.locator('p').allTextContents(),
    [wordNotices.comments, wordNotices.pictureFormats, wordRefusals.notWord].map(({ fr }) => fr),
  );
});
