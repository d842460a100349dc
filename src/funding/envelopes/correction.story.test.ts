import assert from 'node:assert/strict';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { says } from '../../../test/harness/funding-steps.ts';
import { story } from '../../../test/harness/world.ts';

story('an envelope is corrected, except the SIRET that its awards cite', async (world) => {
  const operator = await world.enter('mandate/operator');
  const path = linkWith(
    await operator.get('/financements/enveloppes/acceleration-repetition'),
    '/correction',
  );
  const fields = { nameFr: 'Enveloppe renommée', year: '2031', promised: '1234', promisedFor: '2031-02-03' };
  says(await correct(operator, path, 'save', fields), 200, 'Enveloppe renommée', '2031', 'Erreur de saisie');
  says(await world.visitor().get('/financements'), 200, 'Enveloppe renommée');
  says(
    await correct(operator, path, 'save', { siret: '73282932000074' }),
    422,
    'Le SIRET ne peut plus changer',
  );
  assert.equal((await operator.post(path, { act: 'withdrawn', reason: 'Non' })).status, 422);
});
