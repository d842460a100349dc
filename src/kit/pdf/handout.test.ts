import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutNotoCjk } from '../../../test/harness/host-fonts.ts';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { canReadPdf, pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { renderHandout, withWordsLeftOut } from './handout.ts';
import { handoutText } from './handout-text.ts';
import { renderPdf } from './pdf.ts';
import type { PdfDocument } from './pdf-document.ts';

function titled(title: string): PdfDocument {
  return { standard: 'ua-1', lang: 'en', title, meta: [], blocks: [], footer: '', at: new Date(0) };
}

test('emoji are left out, and styled letters are plain', () => {
  assert.equal(handoutText('🚀 𝗦𝗺𝗮𝗿𝘁 lamps™ 👩🏽‍⚕️ 🇯🇵 ❤️ 1️⃣ 20 m² ©'), 'Smart lamps™ 1 20 m² ©');
  assert.equal(handoutText('🚀'), '…');
});

test('letters that no font has are left out and reported', async () => {
  const rare = { text: 'Sold by \u{30000}\u{30001} abroad' };
  assert.deepEqual(await withWordsLeftOut([{ text: '🚀 Sensors' }, rare]), [rare]);
  const pdf = await renderHandout(titled(rare.text), sampleLetterhead);
  if (canReadPdf()) assert.match(pdfText(pdf), /Sold by (…|\.\.\.) abroad/);
});

const skip = withoutNotoCjk || withoutPdftotext;

test('a handout takes the host’s fonts, and an act does not', { skip }, async () => {
  const document = titled('青葉 한빛');
  assert.match(pdfText(await renderHandout(document, sampleLetterhead)), /青葉 ?한빛/);
  assert.doesNotMatch(pdfText(await renderPdf(document, sampleLetterhead)), /青葉/);
});
