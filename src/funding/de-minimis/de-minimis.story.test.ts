import assert from 'node:assert/strict';
import { linkTo, payableLoans } from '../../../test/harness/bank-steps.ts';
import { anotherFile, fills, says } from '../../../test/harness/funding-steps.ts';
import { importStockText } from '../../../test/harness/import-stock-text.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { stockCsv, unitColumns, unitRow } from '../../../test/harness/stock-files.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { deMinimisPath } from '../model/paths.rules.ts';
import { aidStateNames, differenceWords, registerWords as w } from './messages.ts';

onPeople('a lower declaration needs a reason, and each aid is declared to the register', async (world) => {
  const { manager } = await payableLoans(world, [2]);
  const first = await anotherFile(world, { until: 'agreed', days: -60, says: { deMinimis: '285 000' } });
  const second = await anotherFile(world, { key: 'second', until: 'proposed', tranches: [5000] });
  const award = () => fills(manager, `${second}/attribution`, { act: 'Décision 9', reasons: 'Bon projet.' });
  const explain = (counted: string) =>
    fills(manager, `${second}/de-minimis`, { counted, reason: 'Aide ancienne' });
  says(await manager.get(`${second}/proposition`), 200, differenceWords.title.fr, '302 000 €');
  says(
    await manager.get('/financements/dossiers/selection/attribution?selection=tout'),
    200,
    differenceWords.title.fr,
  );
  says(await award(), 422, 'Expliquez d’abord l’écart');
  says(await explain('284 000'), 200, 'Aide ancienne');
  says(await award(), 422, 'atteindraient 301 000 €');
  await explain('100 000');
  says(await award(), 200);
  assert.doesNotMatch((await (await world.enter('mandate/beneficiary-1')).get(second)).text, /Aide ancienne/);

  says(await manager.get('/mon-espace'), 200, w.task.fr);
  const rows = async () => exported(manager, await manager.get(deMinimisPath));
  const states = async () => (await rows()).map((one) => one['État']).sort();
  assert.deepEqual(await states(), [aidStateNames.late.fr, aidStateNames.due.fr]);
  assert.deepEqual(
    (await rows()).map((one) => one[w.identifier.fr]),
    ['000000117', '000000117'],
  );
  const unit = unitRow({
    siren: '000000117',
    activitePrincipaleUniteLegale: '62.10Y',
    nomenclatureActivitePrincipaleUniteLegale: 'NAF2025',
  });
  assert.ok((await importStockText(world.ctx, stockCsv(unitColumns, [unit]))).result.ok);
  for (const format of ['xlsx', 'csv'] as const) {
    const [row = {}] = await exported(manager, await manager.get(deMinimisPath), format);
    assert.equal(row[w.sector.fr], '62.10');
    assert.deepEqual(Object.entries(row).at(-2), [w.sectorVersion.fr, 'NACE Rev. 2.1']);
  }
  const [one, two] = [first, second].map((path) => `number-${path.split('/').at(-1)}`);
  const all = `${deMinimisPath}/selection/declaration?selection=tout`;
  says(await fills(manager, all, { [`${one}`]: 'A1', [`${two}`]: 'A1' }), 422);
  says(await fills(manager, all, { [`${one}`]: 'A1', [`${two}`]: 'A2' }), 200, 'A1', 'A2');
  assert.ok(!(await manager.get('/mon-espace')).text.includes(w.task.fr));
  const edit = linkTo(await manager.get(`${deMinimisPath}?q=A2`), w.edit.fr);
  says(await fills(manager, edit, { [`${two}`]: 'A1' }), 422);
  says(await fills(manager, `${second}/degagement`, { tranche: 'all', act: 'Abandon' }), 200);
  assert.deepEqual(await states(), [aidStateNames.declared.fr, aidStateNames.changed.fr]);
  says(await fills(manager, `${deMinimisPath}/selection/retrait?selection=tout`, {}), 200);
  assert.deepEqual(await states(), [aidStateNames.late.fr]);
  assert.equal((await verifyBooks(world.ctx)).intact, true);
});
