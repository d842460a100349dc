import assert from 'node:assert/strict';
import { onPeople } from '../../../test/harness/world.ts';

const iban = 'FR76 0000 0000 0000 0000 0001 067';

onPeople('a form takes an amount, a SIRET and an IBAN as they are typed or pasted', async (world) => {
  const operator = await world.enter('mandate/operator');
  const send = (fields: Readonly<Record<string, string>>) =>
    operator.post('/financements/enveloppes/nouvelle', {
      axis: 'other',
      amount: '1 234,50',
      act: 'Acte 1',
      funder: 'Cap',
      siret: '356 000 000 09075',
      iban,
      ...fields,
    });
  // Without a name the form comes back, and marks every field that is at fault.
  const faulty = async (fields: Readonly<Record<string, string>>) =>
    (await send(fields)).root
      .querySelectorAll('[aria-invalid="true"]')
      .map((field) => field.getAttribute('name') ?? '')
      .filter((name) => ['amount', 'siret', 'iban'].includes(name));
  for (const siret of [
    '356 000 000 09075',
    '356.000.000.00048',
    '356000000-00048',
    '\u200b35600000000048',
    '\u202a35600000000048',
  ])
    assert.deepEqual(await faulty({ siret }), [], siret);
  for (const typed of [iban.toLowerCase(), `IBAN ${iban}`, `\u200b${iban}`, `\u202a${iban}`])
    assert.deepEqual(await faulty({ iban: typed }), [], typed);
  for (const amount of ['15 k€', '1,5 M€']) assert.deepEqual(await faulty({ amount }), [], amount);
  for (const amount of ['15 k$', '1,500']) assert.deepEqual(await faulty({ amount }), ['amount'], amount);
  assert.deepEqual(await faulty({ siret: '356000000-00049', iban: iban.replace('76', '77') }), [
    'siret',
    'iban',
  ]);
});
