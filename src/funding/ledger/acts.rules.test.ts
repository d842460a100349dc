import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actSaid, storedActs } from './acts.rules.ts';

test('Totem’s own acts are shown in one language, and typed ones whole', () => {
  for (const act of Object.values(storedActs))
    assert.equal(`${actSaid(act, 'fr')} / ${actSaid(act, 'en')}`, act);
  assert.equal(actSaid(`D-1 (${storedActs.undone})`, 'en'), 'D-1 (Import undone)');
  assert.equal(actSaid('Décision 12 / Avenant 2', 'fr'), 'Décision 12 / Avenant 2');
});
