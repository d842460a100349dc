import type { Steps } from '#kit/base/steps.ts';
import { communeNames, frenchCommunes } from './communes.rules.ts';
import { everyEpci } from './epci.rules.ts';
import { loadGazetteer } from './gazetteer.rules.ts';
import { loadOutlines } from './outlines.rules.ts';

/** Reads the lists of French places, which are otherwise read at their first use. */
export function* preloadPlaces(): Steps<void> {
  // Without a pause between them, they share one parsed file.
  frenchCommunes();
  everyEpci();
  yield* loadGazetteer();
  communeNames('');
  yield* loadOutlines();
}
