import assert from 'node:assert/strict';
import { test } from 'node:test';
import { languages } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { brochureContent, plainContent } from '../../../test/harness/report-samples.ts';
import { reportDocument } from './document.component.ts';
import { legacyDocument } from './legacy-document.component.ts';

/** Of the files that each release's own code makes of the samples, passed through `withStableBytes`. */
const checksums = {
  '27228120': {
    fr: '3049bcff410f0a9411482fe4eec022fdbedadb91f4319ea269cefbc2af07935b',
    en: '4277a83629dcbfbf62083ccabc722cdf2a505029aaceeb271c52f43a784019d2',
  },
  b8768ae6: {
    fr: 'ed75cccdfff3b36a58da16767c5be1092f3b8376b1717a8d9ae3fe4461ad8147',
    en: '04a55de8cb0f54d7be71e10cc81b2f3de3a17ba594086b63cb02134956f0ff53',
  },
  d53429cc: {
    fr: '002f09b2902821e3ea1a6af58e779425c6027da4e902b462cf8ce707d2da72bb',
    en: 'cbffc97d97e7a5cde0f5b74be65c4665dc2f15f0eaf0f3805b93fdec70abb3c2',
  },
} as const;

const head = { logo: null, above: '', name: 'Tech Littoral', address: '', contact: '', footer: '' };
const edition = { number: 2, reason: 'Oubli', publishedAt: new Date('2026-12-01T10:00:00Z') };

for (const release of ['27228120', 'b8768ae6'] as const)
  test(`an edition of release ${release} keeps its DOCX`, async () => {
    for (const lang of languages) {
      const document = legacyDocument({ ...edition, content: plainContent }, release, lang);
      assert.equal(sha256(await renderDocx(document, head)), checksums[release][lang]);
    }
  });

test('an edition of release d53429cc keeps its DOCX', async () => {
  const site = { publicUrl: 'https://example.org', identity: { home: '/' } } as Visit['site'];
  for (const lang of languages) {
    const printing = { year: 2026, lang, site, images: new Map() };
    const document = reportDocument({ ...edition, content: brochureContent }, printing, new Date(0));
    assert.equal(
      sha256(await renderDocx({ ...document, issuedBefore09: true }, head)),
      checksums.d53429cc[lang],
    );
  }
});
