import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import type { DesignedDocument } from '#kit/pdf/designed-document.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { sampleLetterhead } from '../../../../test/harness/letterhead.ts';
import { pdfText, withoutPdftotext } from '../../../../test/harness/pdf-text.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { DepositFigure, Frozen } from '../../model/deposit-content.rules.ts';
import { PrintedFigures } from './figures.component.ts';
import { downloadWords } from './messages.ts';

const said = (text: string) => ({ fr: text, en: text });
const figure = (value: number | null, asOf: string, unit = 'jobs') =>
  ({
    value,
    asOf,
    precision: 'exact',
    text: null,
    unit: said(unit),
    perimeter: said('Armor'),
    source: { name: `Survey ${asOf}`, url: null },
  }) as DepositFigure;

const given = {
  Digital: { ...figure(640, '2026'), earlier: [figure(0, '2024'), figure(510, '2025')] },
  Marine: figure(230, '2026'),
  Health: figure(null, '2026'),
  Campuses: figure(3, '2026', 'sites'),
};
const call = {
  criteria: [{ key: 'size' }],
  indicators: Object.keys(given).map((key) => ({ key, criterion: 'size', name: said(key) })),
} as unknown as CallContent;
const figures = Object.entries(given).map(([indicator, one]) => ({ indicator, figure: { given: one } }));
const printed = new PrintedFigures(call, { figures } as unknown as Frozen, 'en');
const blocks = [...printed.keyFigures(), ...printed.ofCriterion('size'), ...printed.sources()];
const document: DesignedDocument = {
  layout: 'designed',
  subtitle: 'Armor',
  standard: 'ua-1',
  lang: 'en',
  title: 'Application',
  meta: [],
  footer: 'Armor',
  at: new Date('2027-01-15'),
  blocks,
};
const captions = ['Digital (Armor)', downloadWords.comparison.en('Armor')];

test('a figure is charted with its earlier values, and with the known figures of the same unit', () => {
  const charts = blocks.flatMap((one) => (one.kind === 'block' ? one.block : []));
  assert.deepEqual(
    charts.map(({ title, items }) => [title, ...items.map((bar) => `${bar.label} ${bar.value.amount}`)]),
    [
      [captions[0], '2024\u00a0[2] 0', '2025\u00a0[3] 510', '2026\u00a0[1] 640'],
      [captions[1], 'Digital, 2026\u00a0[1] 640', 'Marine, 2026\u00a0[1] 230'],
    ],
  );
});

const expected = [...captions, '510 jobs', 'Marine, 2026', '[3] Survey 2025'];

test('both charts are in the DOCX', async () => {
  const xml = strFromU8(
    unzipSync(await renderDocx(document, sampleLetterhead))['word/document.xml'] ?? assert.fail(),
  );
  for (const text of expected) assert.ok(xml.includes(text), text);
});

test('both charts are in the PDF', { skip: withoutPdftotext }, async () => {
  const text = pdfText(await renderPdf(document, sampleLetterhead));
  for (const one of expected) assert.ok(text.includes(one), `${one} in ${text}`);
});
