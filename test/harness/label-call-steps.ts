import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Visitor } from './visitor.ts';

export const labelCall = '/appels/label-2027';

const template = JSON.parse(
  readFileSync(new URL('../../templates/calls/short.json', import.meta.url), 'utf8'),
);

/** Publishes a version of a call made from the short template, with these parameters and other fields. */
export async function publishLabelCall(
  office: Visitor,
  version: number,
  parameters: object,
  fields: object = {},
): Promise<void> {
  const file = {
    ...template,
    slug: 'label-2027',
    version,
    opens: '2026-01-01',
    closes: null,
    sources: { reglement: { name: 'Règlement', url: null } },
    facts: [],
    conflicts: [],
    unknowns: [],
    effect: version > 1 ? { fr: 'Un changement.', en: 'A change.' } : null,
    parameters: { ...template.parameters, ...parameters },
    ...fields,
  };
  const page = await office.post('/appels/nouveau', {
    act: 'publish',
    once: `publish-${version}`,
    file: JSON.stringify(file),
  });
  assert.equal(page.status, 200, page.root.querySelector('main')?.text.slice(0, 1500));
}
