import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strToU8 } from 'fflate';
import { drawing, field, paragraph, picture, row, run, table } from '../../../test/harness/word-files.ts';
import { assertImport, documentOf } from '../../../test/harness/word-reading.ts';
import type { WordPicture } from './model.ts';

const jpeg = Uint8Array.of(0xff, 0xd8, 0xff, 0xe1, 0, 6, ...strToU8('Exif'), 0xff, 0xda);
const parts = {
  related: { a: strToU8('GIF89a'), jpeg, emf: Uint8Array.of(1, 0, 0, 0), far: 'https://example.org/a.png' },
};
const a = picture('a');
const caption = (text: string): string => paragraph(run('Figure ') + field('SEQ Figure', run(text)));
const first = (content: string): WordPicture | undefined =>
  documentOf(paragraph(content), parts).blocks[0]?.pictures[0];

test('a picture has its crop, its turn and its size', () => {
  const turned = first(
    picture('a', { fill: '<a:srcRect r="50000" t="-100"/>', shape: '<a:xfrm rot="5400000" flipV="1"/>' }),
  );
  assert.deepEqual(
    [turned?.crop, turned?.rotation, turned?.isMirrored, turned?.widthMm],
    [{ left: 0, top: 0, right: 0.5, bottom: 0 }, 270, true, 20],
  );
  const older = first(
    '<w:r><w:pict><v:shape style="width:72pt"><v:imagedata r:id="a" cropleft="16384f"/></v:shape></w:pict></w:r>',
  );
  assert.deepEqual([older?.crop?.left, older?.widthMm], [0.25, 25.4]);
  assert.equal(
    first(picture('a', { fill: '<a:stretch><a:fillRect l="-100000"/></a:stretch>' }))?.crop?.left,
    0.5,
  );
  assert.ok(!Buffer.from(first(picture('jpeg'))?.bytes ?? 'Exif').includes('Exif'));
});

test('paths and automatic descriptions are no caption', () => {
  const labelOf = (text: string): string | undefined =>
    first(picture('a', { attributes: `descr="${text}"` }))?.label;
  const dropped = [
    'C:\\Users\\anne\\plan',
    'Plan&#10;Description générée automatiquement',
    'Image 3',
    'Résultat d’images pour port',
    'logo.png',
    'https://example.org/a',
  ];
  assert.deepEqual([...dropped, 'Description : Le plan'].map(labelOf), ['', '', '', '', '', '', 'Le plan']);
});

test('a description that becomes a caption is announced', () => {
  const described = paragraph(picture('a', { attributes: 'descr="À remplacer"' }));
  assertImport(described, '![À remplacer](image:x--30mm)', ['descriptions'], parts);
  assertImport(described + caption('1'), '![Figure 1](image:x--30mm)', [], parts);
  assert.deepEqual(documentOf(described, parts).blocks[0]?.notices, ['descriptions']);
  assert.deepEqual(documentOf(table(row([described, a]), row(['À remplacer', 'B'])), parts).notices, []);
});

test('an icon is a sign in its sentence or is left out, and Word’s name for it is no caption', () => {
  const stock = (name: string): string =>
    picture('a', { attributes: `descr="${name}"` }).replace(
      '"a"/>',
      '"a"><a:extLst><a:ext><asvg:svgBlip/></a:ext></a:extLst></a:blip>',
    );
  const icon = (name: string): string => stock(name).replace(/cx="\d+" cy="\d+"/, 'cx="288000" cy="288000"');
  assertImport(
    paragraph(icon('Badge 1 with solid fill') + run(' : le menu')),
    '(1) : le menu',
    ['icons'],
    parts,
  );
  assertImport(
    paragraph(run('Notre') + icon('Groupe contour') + run('équipe')),
    'Notre équipe',
    ['icons'],
    parts,
  );
  assertImport(table(row(['Wifi', icon('Coche contour')])), '| Wifi | ✓ |', ['icons'], parts);
  assertImport(paragraph(stock('Groupe contour')), '![](image:x--30mm)', [], parts);
  assert.equal(first(picture('a', { attributes: 'descr="Site outline"' }))?.label, 'Site outline');
});

test('an ink dot is left out, with a notice', () => {
  const ink = '<v:shape style="width:1.45pt;height:1.45pt"><v:imagedata r:id="a"/></v:shape>';
  for (const dot of [
    `<w:r><w:pict>${ink}</w:pict></w:r>`,
    a.replace(/cx="\d+" cy="\d+"/, 'cx="360" cy="360"'),
  ])
    assertImport(paragraph('Texte') + paragraph(dot), 'Texte', ['tinyPictures'], parts);
});

test('a caption goes to its own picture, above or below, and not to the next one after a chart', () => {
  const both = '![Figure 1](image:x--30mm)\n\n![Figure 2](image:x--30mm)';
  assertImport(paragraph(a) + caption('1') + paragraph(a) + caption('2'), both, [], parts);
  assertImport(caption('1') + paragraph(a) + caption('2') + paragraph(a), both, [], parts);
  const body = paragraph(drawing('<c:chart/>')) + caption('1') + paragraph(a) + caption('2');
  assertImport(body, 'Figure 1\n\n![Figure 2](image:x--30mm)', ['objects'], parts);
});

test('pictures share a row as in a line or a table, with the names below or beside them', () => {
  const beside = '![Anne](image:x--30mm)\n\n![Badr](image:x--30mm--beside)';
  assertImport(table(row([a, a]), row(['Anne', 'Badr'])), beside, [], parts);
  assertImport(
    table(row([paragraph(a) + paragraph('Anne'), paragraph(a) + paragraph('Badr')])),
    beside,
    [],
    parts,
  );
  assertImport(table(row([a, 'Anne']), row([a, 'Badr'])), beside.replace('--beside', ''), [], parts);
  const { blocks } = documentOf(paragraph(`${a.repeat(7)}<w:r><w:br/></w:r>${a}`), parts);
  assert.deepEqual(
    blocks.map(({ pictures }) => pictures.length),
    [5, 2, 1],
  );
});

test('the pictures of a table of figures go below it, with their row’s name', () => {
  assertImport(
    table(row([a, 'Ville', '40'])),
    '|  | Ville | 40 |\n\n![Ville](image:x--30mm)',
    ['picturesMoved'],
    parts,
  );
});

test('an unreadable figure awaits its file with its caption, unlike an icon or a background', () => {
  const emf = picture('emf');
  assertImport(
    paragraph(emf) + caption('1') + paragraph(a) + caption('2'),
    '![Figure 1](image:--30mm)\n\n![Figure 2](image:x--30mm)',
    ['pictureFormats'],
    parts,
  );
  const icon = emf.replace('cy="720000"', 'cy="288000"');
  const background = emf
    .replace('<wp:inline>', '<wp:anchor behindDoc="1"><wp:wrapNone/>')
    .replace('</wp:inline>', '</wp:anchor>');
  assertImport(paragraph('Texte') + paragraph(icon + background), 'Texte', ['pictureFormats'], parts);
});

test('each drawing that is not kept has its notice', () => {
  const lost = [
    picture('emf'),
    picture('far'),
    picture('a', { attributes: 'hidden="1"' }),
    drawing('<wps:wsp/>'),
    drawing('<dgm:relIds/>'),
  ];
  assertImport(
    paragraph(run('Texte') + lost.join('')),
    'Texte\n\n![](image:--30mm)',
    ['hidden', 'objects', 'shapes', 'pictureFormats', 'linkedPictures'],
    parts,
  );
  assertImport(
    paragraph(picture('a', { shape: '<a:prstGeom prst="ellipse"/>' })),
    '![](image:x--30mm)',
    ['pictureEffects'],
    parts,
  );
});
