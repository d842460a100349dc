import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { claimFields, claims } from '../../../test/harness/follow-up-steps.ts';
import { anotherFile, fileOf, fills, says } from '../../../test/harness/funding-steps.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import { taskButtons } from '../../../test/harness/task-pages.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { Stage } from '../example/example.ts';
import { taskWords } from '../overview/workspace.messages.ts';

async function assertMarked(who: Visitor, path: string, fileName: string, title: RegExp): Promise<void> {
  const answer = await who.raw(path);
  assert.ok(answer.headers.get('content-disposition')?.includes(fileName));
  if (canReadPdf()) assert.match(pdfText(Buffer.from(await answer.arrayBuffer())), title);
}

story('a recovery goes from its notice to receipts, a reversal and a write-off', async (world) => {
  const file = await anotherFile(world, { until: 'paid' });
  const [manager, holder] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/beneficiary-1'),
  ];
  const notice = (amount: string) =>
    fills(manager, `${file}/recouvrement`, { amount, grounds: 'SECRET annulé.' });
  const claim = (fields = {}) => fills(manager, `${file}/titre`, { ...claimFields, ...fields });
  const receive = (fields = {}) => fills(manager, `${file}/retour`, { act: 'Titre 42', ...fields });
  says(await notice('6 000,01'), 422, '6 000,01 €, mais 6 000 € au plus');
  says(await notice('5 000'), 200, 'Réponse attendue');
  says(await claim(), 422, 'peut répondre jusqu’au');
  says(await holder.get('/mon-espace'), 200, 'Envoyer vos observations');
  const unread = (await manager.get(`${file}/titre`)).form('Enregistrer le titre de recette').fields;
  says(
    await fills(holder, `${file}/observations`, { said: 'SECRET : frais engagés.' }, 'SECRET.pdf'),
    200,
    'En attente de décision',
  );
  says(await manager.get('/mon-espace'), 200, 'Décider du recouvrement');
  says(
    await manager.post(`${file}/titre`, { ...unread, ...claimFields }),
    422,
    'a changé pendant votre saisie',
  );
  says(await claim({ amount: '5 001' }), 422, 'annonçait 5 000 €');
  says(await claim({ amount: '4 000' }), 200, 'Reste à recouvrer 4 000 €', 'tribunal administratif');
  assert.ok(
    (await taskButtons(holder, taskWords.payClaim)).includes(`${file}/recouvrements/decision-1-1.pdf`),
  );
  for (const name of ['courrier-1.pdf', 'decision-1-1.pdf', 'decision-1-1.docx']) {
    assert.equal((await holder.raw(`${file}/recouvrements/${name}`)).status, 200);
    assert.equal(
      (await (await world.enter('mandate/beneficiary-4')).raw(`${file}/recouvrements/${name}`)).status,
      404,
    );
  }

  says(await receive({ amount: '4 001', bankReference: 'R1' }), 422, 'il reste 4 000 €');
  says(
    await receive({ amount: '1 500', bankReference: 'R1' }),
    200,
    'Remboursée en partie',
    'Reste à recouvrer 2 500 €',
  );
  says(await claim({ amount: '1 000' }), 422, '1 500 € sont déjà encaissés');
  says(await claim({ amount: '3 500' }), 200, 'Reste à recouvrer 2 000 €', 'Version précédente n° 1');
  await assertMarked(
    holder,
    `/en${file}/recouvrements/decision-1-1.pdf`,
    'decision-1-1-version-remplacee.pdf',
    /Décision de recouvrement \(document remplacé le \d/,
  );
  await assertMarked(
    holder,
    `${file}/recouvrements/decision-1-2.pdf`,
    'decision-1-2.pdf',
    /Décision de recouvrement [^(]/,
  );
  const receipt = (await new Stage(world.ctx).application(exampleId('application/another'))).entries.at(-1);
  const operator = await world.enter('mandate/operator');
  await fills(operator, `/financements/ecritures/${receipt?.id}/contrepassation`, { act: 'Virement rejeté' });
  says(await manager.get(file), 200, 'Payée', 'Reste à recouvrer 3 500 €');
  await receive({ amount: '500', bankReference: 'R2' });
  says(
    await receive({ kind: 'write_off', amount: '3 000' }),
    200,
    'Soldé avec une perte',
    'Passé en perte 3 000 €',
  );
  assert.doesNotMatch((await world.visitor().get(file)).text, /SECRET|Recouvrement|T-42/);
  await assertIntact(world.ctx);
});

story('a recovery is abandoned or repaid in full, and an insolvency has its deadline', async (world) => {
  const file = await anotherFile(world, { until: 'paid' });
  const manager = await world.enter('mandate/fund-manager');
  await fills(manager, `${file}/recouvrement`, { amount: '100', grounds: 'Facture manquante.' });
  says(await fills(manager, `${file}/abandon-recouvrement`, { reasons: 'Facture reçue.' }), 200, 'Abandonné');
  await assertMarked(
    manager,
    `${file}/recouvrements/courrier-1.pdf`,
    'courrier-1-version-retiree.pdf',
    /remboursement \(document retiré le \d/,
  );
  await claims(manager, file, '6 000');

  const insolvency = (fields = {}) => fills(manager, `${file}/procedure-collective`, fields);
  says(await insolvency({ publishedOn: '2026-11-15' }), 200, 'd’ici le 15 janvier 2027');
  says(await manager.get('/mon-espace'), 200, 'Déclarer la créance');
  says(await insolvency({ publishedOn: '2026-08-31' }), 200, 'forclusion est le 28 février 2027');
  says(await insolvency({ declaredOn: '2026-09-15' }), 200, 'créance déclarée le 15 septembre 2026');
  assert.doesNotMatch((await insolvency({ publishedOn: '', declaredOn: '' })).text, /Procédure collective :/);

  const repaid = await fills(manager, `${file}/retour`, {
    amount: '6 000',
    bankReference: 'R1',
    act: 'Titre 42',
  });
  says(repaid, 200, 'Montant versé : 6 000 €', 'Montant remboursé : 6 000 €', 'Reste à recouvrer 0 €');
  says(
    await world.visitor().get(fileOf('loan')),
    200,
    'Remboursée en partie',
    'Montant remboursé : 30 000 €',
  );
});
