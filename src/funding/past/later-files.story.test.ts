import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { setRoomMaker } from '#kit/base/memory-room.ts';
import { choiceWords, previewWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { listFixture } from '../../../test/harness/import-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type SeenPage, type Visitor, type World } from '../../../test/harness/world.ts';
import { awardsTo, readAwards } from '../applications/queries.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { rehearsalIbans, rehearsalSirets } from '../example/example.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { totalsOfAwards } from '../model/position.rules.ts';
import { pastWords, undoRefusals } from './messages.ts';
import { storedWords } from './rules.ts';

const path = '/financements/enveloppes/fonds/imports';
const heading = 'Bénéficiaire;Objet;Montant;Date;Montant versé;Date du versement';

function fixture(name: string): Uint8Array {
  return listFixture(`awards/${name}.csv`);
}

async function openFund(world: World, amount = '900 000'): Promise<Visitor> {
  const { person, ids } = await ownProgramme(world);
  const operator = await person('Chloé', ['operator', 'operator']);
  const opened = await fills(operator, '/financements/enveloppes/nouvelle', {
    nameFr: 'Fonds',
    axis: 'other',
    amount,
    credits: amount,
    day: '2020-01-01',
    act: 'A',
    funder: 'Cap',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    manager: ids.get('fund') ?? '',
  });
  says(opened, 200);
  return person('Bruno', ['fund_manager', 'fund']);
}

async function upload(who: Visitor, content: string | Uint8Array, name = 'aides.csv'): Promise<SeenPage> {
  const file = new File([Buffer.from(content)], name);
  return who.send((await who.get(path)).form(uploadWords.next), { file });
}

/** Answers each question with its option that starts with `answer`. Without one, nothing may be asked. */
async function preview(
  who: Visitor,
  content: string | Uint8Array,
  answer?: string,
  name?: string,
): Promise<SeenPage> {
  const page = await upload(who, content, name);
  const options = answer ? page.root.querySelectorAll(`main input[type=radio][value^=${answer}]`) : [];
  assert.equal(page.has('heading', choiceWords.questions), options.length > 0, page.text);
  assert.equal(options.length > 0, answer !== undefined);
  const answers = options.map((one) => [one.getAttribute('name'), one.getAttribute('value')]);
  return who.send(page.form(choiceWords.check), Object.fromEntries(answers));
}

onEmpty(
  'later files amend, pay and repay imported awards, and each import is undone to the cent',
  async (world) => {
    const manager = await openFund(world);
    const imports = async (content: string | Uint8Array, answer?: string, count = 1): Promise<SeenPage> => {
      const page = await preview(manager, content, answer);
      const done = await manager.send(page.form(filled(pastWords.apply, count)));
      says(done, 200);
      return done;
    };
    const changesNothing = async (content: string | Uint8Array, name?: string): Promise<void> =>
      (await preview(manager, content, undefined, name)).shows(previewWords.nothing);
    const undo = (done: SeenPage): Promise<SeenPage> => manager.send(done.form(storedImportWords.undo));
    const totals = async (name: string): Promise<number[]> =>
      (await readAwards(world.ctx))
        .filter((one) => one.beneficiary.startsWith(name))
        .map(awardTotals)
        .flatMap(({ committed, paid, returned }) =>
          [committed, paid, returned].map((cents) => Number(cents) / 100),
        );

    const first = await imports(fixture('amended-first'));
    const lowered = await imports(fixture('amended-second'), 'amendment');
    assert.deepEqual(await totals('Ostrel'), [54000, 0, 0]);
    await changesNothing(fixture('amended-first'));
    const raise = `${heading}\nOSTREL MEDICAL SAS;Essai clinique;70000,01;14/03/2024;65000;20/09/2024`;
    const raised = await imports(raise, 'amendment');
    assert.deepEqual(await totals('Ostrel'), [70000.01, 65000, 0]);
    await changesNothing(raise);
    says(await manager.follow(raised, 'Essai clinique'), 200);
    assert.equal((await undo(first)).status, 422);
    says(await undo(raised), 200);
    assert.deepEqual(await totals('Ostrel'), [54000, 0, 0]);
    says(await undo(lowered), 200);
    assert.deepEqual(await totals('Ostrel'), [60000, 0, 0]);
    says(await undo(first), 200);
    assert.deepEqual(await totals('Ostrel'), [0, 0, 0]);

    await imports(fixture('paid-since-first'));
    const part = await imports(`${heading}\nPradoux Agri;Serre pilote;30000;14/03/2024;10000;20/06/2024`);
    const more = await imports(
      `${heading}\nPradoux Agri;Serre pilote;30000;14/03/2024;15000;20/07/2024`,
      'total',
    );
    assert.deepEqual(await totals('Pradoux'), [30000, 15000, 0]);
    for (const done of [more, part]) says(await undo(done), 200);
    await imports(fixture('paid-since-second'));
    await changesNothing(fixture('paid-since-first'));
    const refund = `${heading}\nPradoux Agri;Trop-perçu;-1200,50;20/10/2024;;`;
    const repaid = await imports(refund, 'repayment');
    assert.deepEqual(await totals('Pradoux'), [30000, 30000, 1200.5]);
    await changesNothing(refund);
    says(await undo(repaid), 200);
    assert.deepEqual(await totals('Pradoux'), [30000, 30000, 0]);

    const files = [
      ['one-row-per-payment', 1],
      ['negative-adjustment', 1, 'decommitment'],
      ['scdl-shared-grant', 2],
      ['siren-for-siret', 2],
      ['loan-and-grant-same-day', 2],
    ] as const;
    for (const [name, count, answer] of files) {
      await imports(fixture(name), answer, count);
      await changesNothing(fixture(name));
    }
    assert.deepEqual(await totals('Rivolet'), [40000, 40000, 0]);
    assert.deepEqual(await totals('Kervadec'), [30000, 0, 0]);
    assert.equal((await awardsTo(world.ctx, '000009076')).length, 1);

    const undated = `${heading}\nSorbel;Essai;5000;14/03/2024;2000;`;
    await imports(undated, 'award');
    await changesNothing(undated);
    const sorbel = (await readAwards(world.ctx)).find((one) => one.beneficiary === 'Sorbel');
    const payment = sorbel?.entries.find((one) => one.kind === 'past_payment');
    assert.deepEqual([payment?.day, payment?.act.includes(storedWords.undated)], ['2024-03-14', true]);

    // A program leaves out the payments here, and does not mention the status.
    const columns = await upload(
      manager,
      `${heading};Statut\nAlpha;Essai;5000;03/04/2024;5000;05/04/2024;Accordée\nBêta;Essai;7000;03/04/2024;;;Refusée`,
    );
    const shown = await manager.post(columns.path, {
      c0: 'beneficiary',
      c1: 'purpose',
      c2: 'amount',
      c3: 'day',
      c4: '',
      c5: '',
      dates: 'day-first',
    });
    const seen = shown.root.querySelector('input[name=seen]')?.getAttribute('value') ?? '';
    says(await manager.post(`${shown.path}/application`, { seen }), 200);
    assert.deepEqual([await totals('Alpha'), await totals('Bêta')], [[5000, 0, 0], []]);
    assert.equal(
      (await readAwards(world.ctx)).find((one) => one.beneficiary === 'Alpha')?.decision.day,
      '2024-04-03',
    );

    for (const address of [
      '/financements/aides.csv',
      '/en/financements/aides.csv',
      '/financements/aides.xlsx',
      '/financements/exports/scdl-subventions.csv?seuil=aucun',
    ]) {
      const exported = await manager.raw(address);
      assert.equal(exported.status, 200, address);
      await changesNothing(
        new Uint8Array(await exported.arrayBuffer()),
        address.endsWith('xlsx') ? 'aides.xlsx' : 'aides.csv',
      );
    }
    assert.equal((await verifyBooks(world.ctx)).intact, true);
  },
);

onEmpty(
  'an import of several batches is refused without memory, and undone whole or not at all',
  async (world) => {
    const manager = await openFund(world, '3 000 000');
    const row = (rank: number): string =>
      `Z${sha256(`${rank}`)
        .slice(0, 12)
        .replace(/\d/g, (digit) => 'gilmnoprsu'.charAt(Number(digit)))};Essai;5000;14/03/2024`;
    const file = [
      'Bénéficiaire;Objet;Montant;Date',
      ...Array.from({ length: 510 }, (_, rank) => row(rank)),
    ].join('\n');
    const committed = async (): Promise<bigint> => totalsOfAwards(await readAwards(world.ctx)).committed;
    const first = await manager.send((await preview(manager, file)).form(filled(pastWords.apply, 510)));
    const payment = `${heading}\n${row(509)};5000;15/03/2024`;
    const columns = [await upload(manager, file), await upload(manager, payment)];
    setRoomMaker(() => false);
    try {
      // The first is refused for its own rows, and the second for the awards that it is compared with.
      for (const page of columns) (await manager.send(page.form(choiceWords.check))).withStatus(503);
    } finally {
      setRoomMaker(null);
    }
    const second = await manager.send((await preview(manager, payment)).form(filled(pastWords.apply, 1)));
    const refused = await manager.send(first.form(storedImportWords.undo));
    assert.deepEqual(refused.refusals(undoRefusals), { _form: 'HAS_LATER_IMPORT' });
    assert.equal(await committed(), 255_000_000n);
    for (const done of [second, first])
      (await manager.send(done.form(storedImportWords.undo))).shows(storedImportWords.wasUndone);
    assert.equal(await committed(), 0n);
  },
);
