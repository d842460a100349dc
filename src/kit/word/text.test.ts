import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawing, field, paragraph, run, style, styled } from '../../../test/harness/word-files.ts';
import { assertImport, documentOf } from '../../../test/harness/word-reading.ts';

const hidden = '<w:vanish/>';

test('hidden text is left out, whether a run or a style hides it', () => {
  const styles =
    style('Secret', 'Secret', `<w:rPr>${hidden}</w:rPr>`) +
    style('Note', 'Note', '<w:basedOn w:val="Secret"/>');
  const body =
    paragraph(run('400 000 €.') + run(' 250 000 €', hidden) + run(' Non', '<w:rStyle w:val="Note"/>')) +
    styled('Note', 'Interne') +
    styled('Note', run('Public', '<w:vanish w:val="0"/>'));
  assertImport(body, '400 000 €.\n\nPublic', ['hidden'], { parts: { styles } });
});

test('text in the colour of its background is left out, and white text on a colour is kept', () => {
  const white = '<w:color w:val="FFFFFF"/>';
  const body =
    paragraph(run('Oui') + run('blanc', white) + run('noir', '<w:highlight w:val="black"/>')) +
    paragraph(run('Bandeau', white), '<w:shd w:val="clear" w:fill="003366"/>');
  assertImport(body, 'Oui\n\nBandeau', ['invisible']);
  const behind = drawing('<wps:wsp/>', '', 'wp:anchor');
  assertImport(paragraph(behind + run('Titre', white)), 'Titre', ['whiteText', 'shapes']);
});

test('tiny and nearly white texts are left out with their notes, and white text in a box is announced', () => {
  const pale = '<w:color w:val="FEFEFE"/>';
  const call = `<w:r><w:rPr>${pale}</w:rPr><w:footnoteReference w:id="1"/></w:r>`;
  const parts = { footnotes: `<w:footnote w:id="1">${paragraph('Interne')}</w:footnote>` };
  const body = paragraph(run('Oui') + run('petit', '<w:sz w:val="2"/>') + run('pâle', pale) + call);
  assertImport(body, 'Oui', ['invisible'], { parts });
  const box = `<wps:wsp><wps:txbx><w:txbxContent>${paragraph(run('Blanc', pale))}</w:txbxContent></wps:txbx></wps:wsp>`;
  assertImport(paragraph(drawing(box)), 'Blanc', ['whiteText', 'textBoxes']);
});

test('tracked changes are accepted with a notice, a deleted end of paragraph too', () => {
  const change = `<w:del><w:r><w:delText>90</w:delText></w:r></w:del><w:ins>${run('40')}</w:ins>`;
  const body =
    paragraph(`${change}<w:moveFrom>${run('ici')}</w:moveFrom>`, '<w:rPr><w:del/></w:rPr>') +
    paragraph(`<w:moveTo>${run(' euros')}</w:moveTo>`);
  assertImport(body, '40 euros', ['trackedChanges']);
});

test('a field shows its result and never its code', () => {
  const nested = field(
    `<w:r><w:instrText>IF </w:instrText></w:r>${field('REF a', run('secret'))}`,
    run(' oui'),
  );
  const total = `<w:fldSimple w:instr="=SUM(ABOVE)">${run('800')}</w:fldSimple>`;
  const link = field('HYPERLINK "https://example.org/a" \\l "b"', run('site'));
  assertImport(
    paragraph(total + nested + field('XE "mot"') + field('SET plan "B"', run('B'))) + paragraph(link),
    '800 oui\n\n[site](https://example.org/a#b)',
  );
  assertImport(paragraph(run('Total ') + field('=SUM(ABOVE)')), 'Total', ['fields']);
  assertImport(paragraph(field('TIME', run('10.06.20'))), '10.06.20', ['dates']);
  assertImport(paragraph(field('SAVEDATE', run('10.06.20'))), '10.06.20', ['dates']);
  assertImport(paragraph(field('COMMENTS', run('Version 1'))), 'Version 1', ['properties']);
  assertImport(paragraph(run('p. ') + field('PAGEREF a', run('4'))), 'p. 4', ['pageNumbers']);
});

test('boxes and lists of a form show what was chosen', () => {
  const box = (state: string): string =>
    field('FORMCHECKBOX', undefined, `<w:checkBox>${state}</w:checkBox>`);
  const entries = '<w:result w:val="1"/><w:listEntry w:val="Société"/><w:listEntry w:val="Association"/>';
  const control = '<w:sdt><w:sdtPr><w14:checkbox><w14:checked w14:val="1"/></w14:checkbox></w:sdtPr></w:sdt>';
  const content = [
    box('<w:default w:val="1"/><w:checked w:val="0"/>'),
    box('<w:default w:val="0"/><w:checked/>'),
    control,
    field('FORMDROPDOWN', undefined, `<w:ddList>${entries}</w:ddList>`),
  ];
  assertImport(paragraph(content.join(run(' '))), '☐ ☒ ☒ Association');
});

test('a table of contents is left out with a notice, and not what follows one that never ends', () => {
  const entry = `<w:hyperlink w:anchor="_Toc1">${run('Projet')}${field('PAGEREF _Toc1', run('2'))}</w:hyperlink>`;
  const contents = field('TOC \\o', entry);
  assertImport(paragraph('Sommaire') + paragraph(contents) + paragraph('Suite'), 'Suite', ['contents']);
  assertImport(paragraph(contents.slice(0, contents.lastIndexOf('<w:r>'))) + paragraph('Suite'), 'Suite', [
    'contents',
  ]);
});

test('only the title of a table of contents is left out, and not the same word elsewhere', () => {
  const contents = paragraph(field('TOC \\o', run('Projet')));
  const [title, heading] = [paragraph('Sommaire'), styled('Heading1', 'Sommaire')];
  const cases = [
    [heading + paragraph('') + contents + paragraph('Suite') + title, ['Suite', 'Sommaire']],
    [title + title + contents + heading, ['Sommaire', 'Sommaire']],
    [contents + heading + paragraph('Suite'), ['Sommaire', 'Suite']],
  ] as const;
  for (const [body, texts] of cases) {
    const { blocks, notices } = documentOf(body);
    assert.deepEqual([blocks.map(({ text }) => text), notices], [texts, ['contents']]);
  }
});

test('the signs of Symbol and Wingdings are read as they are drawn', () => {
  const sign = (code: string, font = 'Wingdings'): string =>
    `<w:r><w:sym w:font="${font}" w:char="${code}"/></w:r>`;
  const signs = ['F0E0', 'F0E8', 'F0FE', 'F0A8', 'F06F', 'F0D8', 'F0FD'].map((code) => sign(code)).join('');
  const micro = run('10 ') + run('m', '<w:rFonts w:ascii="Symbol"/>') + run('m ');
  assertImport(paragraph(micro + signs + sign('F0B3', 'Symbol') + run('\u{1f86a}')), '10 µm →→☑□□►☒≥→');
  assertImport(paragraph(sign('F021', 'Webdings')), '[?]', ['symbols']);
});

test('two figures never join, and only a real exponent or index is one', () => {
  assertImport(
    paragraph('<w:r><w:t>2026</w:t><w:br w:type="page"/><w:t>450</w:t><w:cr/><w:t>3</w:t></w:r>'),
    '2026\n450\n3',
  );
  assertImport(paragraph('120     450'), '120 ; 450');
  assertImport(paragraph(run('100', '<w:dstrike/>') + run('200')), '100 ; 200', ['struck']);
  assertImport(paragraph(run('n°') + run('450', '<w:position w:val="-1"/>')), 'n°450');
  assertImport(paragraph(run('CO') + run('2', '<w:position w:val="-1"/><w:sz w:val="12"/>')), 'CO₂');
  const raised = (text: string): string => run(text, '<w:vertAlign w:val="superscript"/>');
  assertImport(paragraph(run('1') + raised('er') + run(' m') + raised('2')), '1er m²');
  assertImport(paragraph(run('2') + raised('n')), '2n', ['scripts']);
});

test('an equation keeps its parts apart', () => {
  const part = (name: string, text: string): string => `<m:${name}><m:r><m:t>${text}</m:t></m:r></m:${name}>`;
  assertImport(
    paragraph(`<m:oMath><m:f>${part('num', '1')}${part('den', 'n+2')}</m:f></m:oMath>`),
    '(1/(n+2))',
    ['equations'],
  );
});

test('an unknown element is reported wherever it stands, and its text is kept', () => {
  assertImport(`<w:novelty>${paragraph('Un')}</w:novelty>`, 'Un', ['unknown']);
  assertImport(paragraph(`<x:novelty>${run('Un')}</x:novelty>`), 'Un', ['unknown']);
  assertImport(paragraph('<w:r><w:t>Un</w:t><w:dayLong/></w:r>'), 'Un', ['unknown']);
  assertImport(`${paragraph('Un')}<w:altChunk r:id="a"/>`, 'Un', ['unknown']);
});

test('a text box is read once, whichever of its two forms is known', () => {
  const content = `<w:txbxContent>${paragraph('Encadré')}</w:txbxContent>`;
  const modern = drawing(`<wps:wsp><wps:txbx>${content}</wps:txbx></wps:wsp>`).replace(
    /^<w:r>|<\/w:r>$/g,
    '',
  );
  const older = `<w:pict><v:shape><v:textbox>${content}</v:textbox></v:shape></w:pict>`;
  for (const needed of ['wps', 'w99']) {
    const both = `<mc:Choice Requires="${needed}">${modern}</mc:Choice><mc:Fallback>${older}</mc:Fallback>`;
    const body = paragraph(`<w:r><mc:AlternateContent>${both}</mc:AlternateContent></w:r>${run('Texte')}`);
    assertImport(body, 'Texte\n\nEncadré', ['textBoxes']);
  }
});

test('notes follow the text, and comments, headers and other links are announced together', () => {
  const calls =
    '<w:r><w:footnoteReference w:id="7"/><w:endnoteReference w:id="2"/><w:commentReference/></w:r>';
  const link = `<w:hyperlink r:id="disk">${run('Budget ')}</w:hyperlink>`;
  const parts = {
    footnotes: `<w:footnote w:id="7">${paragraph('Insee')}</w:footnote>`,
    endnotes: `<w:endnote w:id="2">${paragraph('Urssaf')}</w:endnote>`,
    header: paragraph('Confidentiel'),
  };
  assertImport(
    `${paragraph(link + run('450') + calls)}<w:sectPr><w:headerReference r:id="header"/></w:sectPr>`,
    'Budget 450 (note 1) (note i)\n\n(note 1) Insee\n\n(note i) Urssaf',
    ['comments', 'headers', 'footnotes', 'links'],
    { parts, related: { disk: 'file:///C:/budget.xlsx' } },
  );
});

test('a block has its style, and the bookmarks and tags around it', () => {
  const control = `<w:sdt><w:sdtPr><w:tag w:val="q1"/></w:sdtPr><w:sdtContent>${styled('Corps', 'Deux')}</w:sdtContent></w:sdt>`;
  const start = '<w:bookmarkStart w:id="1" w:name="part"/>';
  const { blocks } = documentOf(
    start + paragraph('Un') + control + paragraph(`<w:bookmarkEnd w:id="1"/>${run('Trois')}`),
  );
  assert.deepEqual(
    blocks.map(({ style, bookmarks, tags }) => [style, bookmarks, tags]),
    [
      ['', ['part'], []],
      ['Corps', ['part'], ['q1']],
      ['', [], []],
    ],
  );
});
