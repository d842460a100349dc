import assert from 'node:assert/strict';
import { settled, someSource } from './import-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

/** Fills in the form of one type of fact, public unless `fields` say otherwise, and answers the page that follows. */
export async function addFact(lead: Visitor, slug: string, type: string, fields: Fields): Promise<SeenPage> {
  const form = (await lead.get(`/acteurs/${slug}/faits/nouveau?type=${type}`)).form('Enregistrer');
  return lead.post(form.action, { ...form.fields, confidential: 'no', ...someSource, ...fields });
}

/** Uploads a table of facts, and answers its preview or the refused form. */
export async function sendFacts(lead: Visitor, text: string, fields: Fields = {}): Promise<SeenPage> {
  const form = (await lead.get('/acteurs/faits-entreprises/import')).form('Voir l’aperçu');
  const { files: _, ...texts } = { ...form.fields, ...someSource, ...fields };
  const body = new FormData();
  for (const [name, value] of Object.entries(texts)) body.append(name, value);
  body.append('files', new Blob([text]), 'faits.csv');
  return lead.navigate(form.action, body);
}

/** As a program would, so that nothing is asked that has a released default. */
export async function importFacts(lead: Visitor, text: string, fields: Fields = {}): Promise<SeenPage> {
  const preview = await sendFacts(lead, text, { asks: '', ...fields });
  const stored = await settled(lead, await lead.submit(preview, 'Importer ces données'));
  assert.match(stored.text, /Import enregistré/);
  return stored;
}
