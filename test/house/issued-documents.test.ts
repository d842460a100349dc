import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataDeclarations } from '#app/data.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import { readSources } from './read-imports.ts';

/** Why these files render a document themselves. Any other declares it: see docs/reference/issued-documents.md. */
const notIssued: Readonly<Record<string, string>> = {
  'it renders the issued documents, and the mail that carries one': `people/documents/actions.ts
    people/documents/render.queries.ts people/outbox/attachment.queries.ts`,
  'its feature stores the file, with its hash in the journal or the edition': `label/examination/decisions/document.page.ts
    council/publication/extract.page.tsx council/publication/publish.page.tsx reports/reading/document.component.ts`,
  'a draft, a model or a sample': `council/minutes/download.page.ts council/publication/text.page.tsx
    funding/applications/issued.queries.ts label/candidature/council-note/note.page.tsx label/candidature/downloads/page.ts
    label/candidature/letters/model/page.ts people/letterhead/page.tsx council/papers/texts.page.tsx`,
  'it describes today': `funding/audit/report.page.tsx register/community/memberships/receipt.page.ts results/core/download.page.ts
    site/guides/technical.page.tsx site/legal/record.page.ts label/examination/committee/briefing/page.tsx`,
  'a copy without names, for a visitor of a demonstration': 'jury/meetings/file.page.ts',
};

const sources = readSources().filter(({ path }) => !path.startsWith('kit/'));

test('a document is declared as issued, or listed with the reason why it is not', () => {
  const renders = /^import \{[^}]*\brender(Pdf|Docx|Rtf|Source)\b|^export async function renderSource/m;
  assert.deepEqual(
    sources
      .filter(({ text }) => renders.test(text))
      .map(({ path }) => path)
      .sort(),
    Object.values(notIssued)
      .flatMap((paths) => paths.split(/\s+/))
      .sort(),
  );
});

test('every kind of issued document is in a feature’s data.ts, once', () => {
  const written = sources.flatMap(({ text }) =>
    [...text.matchAll(/\bname: '([\w.-]+)',\s+issued: /g)].map(([, name]) => name),
  );
  assert.ok(written.length >= 15);
  assert.deepEqual(
    declaredDocuments(dataDeclarations)
      .map(({ name }) => name)
      .sort(),
    written.sort(),
  );
});
