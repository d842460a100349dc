import assert from 'node:assert/strict';
import type { SeenPart } from './seen-part.ts';
import type { SeenPage } from './visitor.ts';

/** On the team's page, the card of the finding with this sentence. */
export function findingCard(page: SeenPage, sentence: string): SeenPart {
  const card = page.all('listitem').find((one) => one.has('heading', sentence));
  return card ?? assert.fail(`No finding reads "${sentence}" in: ${page.content}`);
}
