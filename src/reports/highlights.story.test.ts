import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { unzipSync } from 'fflate';
import sharp from 'sharp';
import { verifyFiles } from '#journal/stored-files.queries.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { photoBytesMax } from '#kit/files/photo-upload.ts';
import { letterheadWords } from '#people/letterhead/messages.ts';
import { pdfText } from '../../test/harness/pdf-text.ts';
import { askToPublish, draftReport, publishReport } from '../../test/harness/report-steps.ts';
import { storedRow } from '../../test/harness/stored.ts';
import { territoryLead } from '../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { editRefusals, publishWords, editWords as w } from './editing/messages.ts';
import { readingWords } from './reading/messages.ts';

const [draft, published] = ['/territoire/rapports/2026', '/rapports-annuels/2026'];
const refusals = { ...editRefusals, ...imageRefusals, ...photoRefusals };

async function photo(background: string, width = 300): Promise<File> {
  const image = sharp({ create: { width, height: 200, channels: 3, background } });
  return new File(
    [
      await image
        .withExif({ IFD0: { Artist: 'Zqartist' } })
        .jpeg()
        .toBuffer(),
    ],
    'photo.jpg',
  );
}

const highlight = (rank: number, answers: object) =>
  Object.fromEntries(Object.entries(answers).map(([name, one]) => [`highlight-${rank}-${name}`, one]));
const edit = async (lead: Visitor, answers) =>
  lead.send((await lead.get(`${draft}/modifier`)).form(w.save), answers);
const photosOn = (page: SeenPage) =>
  page.root.querySelectorAll('.report-photo img').map((one) => one.attributes);
const bytesAt = async (visitor: Visitor, path: string) =>
  Buffer.from(await (await visitor.raw(path)).arrayBuffer());
const settingsOf = async (world: World) => (await storedRow(world, 'reports.draft')).settings;

async function start(world: World): Promise<Visitor> {
  world.at('2026-12-31T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  await draftReport(lead, 2026);
  await edit(lead, {
    ...highlight(1, { titleFr: 'Forum <b>', titleEn: 'The forum', textFr: 'Salle #panic()\n\ncomble.' }),
    ...highlight(1, { photo: await photo('teal', 3200), altFr: 'Zqsalle', credit: 'Zqcredit' }),
    ...highlight(4, { titleFr: 'Export', textFr: 'Un premier bureau.' }),
    'cover-photo': await photo('navy'),
    'cover-altFr': 'Zqport',
  });
  return lead;
}

onPeople('the team adds, corrects and removes highlights and photographs', async (world) => {
  const lead = await start(world);
  const first = await settingsOf(world);
  assert.partialDeepStrictEqual(first.highlights, [
    { title: { fr: 'Forum <b>', en: 'The forum' }, photo: { width: 1600, height: 100, credit: 'Zqcredit' } },
    { title: { fr: 'Export', en: 'Export' }, photo: null },
  ]);

  const sound = await photo('maroon');
  const heavy = await sharp({ create: { width: 3700, height: 3700, channels: 3, background: 'red' } })
    .png({ compressionLevel: 0 })
    .toBuffer();
  assert.ok(heavy.length > photoBytesMax);
  const refused = await edit(lead, {
    ...highlight(1, { photo: new File([sound.slice(0, 700)], 'cut.jpg') }),
    ...highlight(2, { titleFr: '' }),
    ...highlight(3, { photo: sound }),
    ...highlight(4, { titleFr: 'A', textFr: 'B', altFr: 'Sans fichier' }),
    ...highlight(5, { photo: new File([heavy], 'heavy.png') }),
    'cover-credit': 'Zqkept',
  });
  assert.deepEqual(refused.refusals(refusals), {
    'highlight-1-photo': 'IMAGE_BROKEN',
    'highlight-2-titleFr': 'REQUIRED',
    'highlight-3-altFr': 'REQUIRED',
    'highlight-4-photo': 'PHOTO_MISSING',
    'highlight-5-photo': 'FILE_TOO_LARGE',
  });
  assert.deepEqual(refused.field('cover-credit').values, ['Zqkept']);

  await edit(lead, { ...highlight(1, { altFr: 'La salle' }), 'cover-photo': sound });
  const corrected = await settingsOf(world);
  const alt = { fr: 'La salle', en: 'La salle' };
  assert.deepEqual(corrected.highlights[0].photo, { ...first.highlights[0].photo, alt });
  assert.notEqual(corrected.cover.sha256, first.cover.sha256);
  assert.equal((await verifyFiles(world.ctx)).checked, 2);

  assert.deepEqual(
    photosOn(await edit(lead, { ...highlight(1, { remove: true }), 'cover-removePhoto': true })),
    [],
  );
  assert.deepEqual((await settingsOf(world)).highlights, [first.highlights[1]]);
  assert.equal((await lead.raw(`${published}/photos/${corrected.cover.sha256}`)).status, 404);
});

onPeople(
  'photographs are public only while their report is, in every format, before whom to contact',
  async (world) => {
    const [lead, reader] = [await start(world), world.visitor()];
    const letterhead = (await lead.get('/reglages/en-tete/digital-grenoble')).form(letterheadWords.save);
    await lead.send(letterhead, { address: '1 rue Zqfictive', contact: 'equipe@exemple.invalid' });
    const preview = await lead.get(draft);
    const [cover, inside] = photosOn(preview);
    assert.equal((await lead.raw(cover.src)).headers.get('cache-control'), 'private, no-store');
    for (const other of [reader, await territoryLead(world, 'Ailleurs', 'ailleurs@exemple.invalid')])
      assert.equal((await other.raw(cover.src)).status, 404);
    (await askToPublish(lead, preview)).shows(
      publishWords.photos,
      publishWords.highlights,
      publishWords.contact,
    );
    await publishReport(lead, preview);

    const report = await reader.get(published);
    report.shows('Forum <b>', 'Zqcredit', readingWords.contact, '1 rue Zqfictive');
    assert.equal(report.link('equipe@exemple.invalid'), 'mailto:equipe@exemple.invalid');
    assert.deepEqual(
      photosOn(report).map((one) => one.alt),
      ['Zqport', 'Zqsalle'],
    );
    const pdf = await bytesAt(reader, `/en${published}/rapport.pdf`);
    const docx = await bytesAt(reader, `${published}/rapport.docx`);
    const unzipped = Buffer.concat(Object.values(unzipSync(docx)));
    for (const { src, alt } of [cover, inside]) {
      const jpeg = await bytesAt(reader, src);
      assert.equal((await sharp(jpeg).metadata()).exif, undefined);
      for (const file of [pdf, unzipped]) assert.ok(file.includes(jpeg) && file.includes(alt), alt);
    }
    const texts = ['#panic()', 'Zqcredit', 'Un premier bureau.', '1 rue Zqfictive', 'equipe@exemple.invalid'];
    for (const text of texts) assert.ok(unzipped.includes(text), text);

    // A correction leaves the first edition as it is, and its own photograph is private.
    const [next] = photosOn(await edit(lead, { 'cover-photo': await photo('maroon') }));
    assert.deepEqual([(await reader.raw(next.src)).status, (await reader.raw(cover.src)).status], [404, 200]);
    assert.deepEqual(await bytesAt(reader, `/en${published}/rapport.pdf`), pdf);
    await lead.post(`${draft}/retrait`, { reason: 'Erreur' });
    assert.equal((await reader.raw(inside.src)).status, 404);

    for (const text of [...texts, 'The forum', readingWords.contact.en])
      assert.ok(pdfText(pdf).includes(text), text);
    // The title, the contents, the highlights and the contact details share one page.
    assert.equal(execFileSync('pdftotext', ['-', '-'], { input: pdf }).toString().split('\f').length - 1, 1);
  },
);
