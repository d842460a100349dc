import { readFile } from 'node:fs/promises';
import type { SeenPage, Visitor } from './visitor.ts';

/** Uploads a batch of one logo, and answers its preview. */
export async function batchPreview(lead: Visitor): Promise<SeenPage> {
  const body = new FormData();
  body.set(
    'files',
    new File([await readFile(new URL('../fixtures/logos/clean.svg', import.meta.url), 'utf8')], 'soitec.svg'),
  );
  const sent = await lead.raw('/territoire/logos/import', { method: 'POST', body });
  return lead.get(sent.headers.get('location') ?? '');
}
