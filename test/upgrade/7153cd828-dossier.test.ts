// Release 0.7 had neither tables nor pictures in answers. What looks like them stays text.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { filesFolder } from '../harness/files-folder.ts';
import { signIn } from '../harness/territories.ts';
import { barParagraphs, type DossierReading, readDraft, readFiled } from './dossier-reading.ts';
import { resubmit } from './resubmit.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

const released: DossierReading = JSON.parse(readFileSync(fixture('7153cd828-dossier.json'), 'utf8'));
const world = await upgraded(readSnapshot(fixture('7153cd828-texts.json.br')), filesFolder());
const lead = await signIn(world, 'territory-lead@exemple.invalid');
after(() => world.source.close());

test('a version filed under 0.7 keeps its text and its hash, and its replacement reads as it did', async () => {
  assert.equal(released.filed.html.length, 1);
  const { html, hashes } = await readFiled(lead, released.version);
  assert.deepEqual([html, hashes['content']], [released.filed.html, released.filed.hashes['content']]);
  const paragraphs = await barParagraphs(lead, `${released.version}/dossier.docx`);
  assert.ok(paragraphs.length > 0);
  assert.deepEqual(paragraphs, released.draft.docx.slice(0, paragraphs.length));
});

test('a draft of 0.7 reads as it did, also once its answers are saved again', async () => {
  const { candidature, questions, draft } = released;
  assert.equal(draft.html.length, 2);
  assert.deepEqual(await readDraft(lead, candidature), draft);
  for (const key of questions)
    for (const ready of ['', 'yes'])
      await resubmit(lead, `${candidature}/dossier/questions/${key}`, 'text', { ready });
  assert.deepEqual(await readDraft(lead, candidature), draft);
});
