import { exampleId } from '#kit/base/ids.ts';
import { anotherFile, fileOf, fills, says } from '../../../test/harness/funding-steps.ts';
import { story } from '../../../test/harness/world.ts';
import { findEntry } from '../ledger/entries.queries.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';

const envelope = '/financements/enveloppes/acceleration-repetition';
const act = 'Avenant 1';

story(
  'minority, seat and co-investment are the rules of the call, whatever their figures (FND-02, FND-03)',
  async (world) => {
    const [manager, applicant] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/beneficiary-1'),
    ];
    const call = {
      titleFr: 'Un tiers',
      titleEn: 'A third',
      purpose: 'accelerator',
      'check-1-textFr': 'Privé',
      'check-1-textEn': 'Private',
      'track-1-name': 'Unique',
    };
    says(
      await fills(manager, `${envelope}/appel`, {
        ...call,
        'track-1-min': '2',
        'track-1-max': '1',
        closesOn: '2020-01-01',
      }),
      422,
      'un instrument',
      'inférieur au plancher',
      'ou une date ultérieure',
    );
    says(
      await fills(manager, `${envelope}/appel`, {
        ...call,
        equity: 'yes',
        seat: 'yes',
        pari_passu: 'yes',
        stakeBelow: '33,33',
        privateShareMin: '40',
      }),
      200,
      '33,33 %',
    );
    says(
      await fills(applicant, '/financements/appels/un-tiers/demande', { kind: 'startup' }),
      422,
      'pas les start-up',
    );
    const file = await anotherFile(world, {
      call: 'un-tiers',
      instrument: 'equity',
      tranches: [60_000],
      days: 0,
      until: 'filed',
    });
    const terms = {
      'tranche-1-amount': '60 000',
      'tranche-1-day': '2027-01-01',
      'tranche-1-condition': 'Signature',
      finalReportOn: '2028-01-01',
      'partner-1-name': 'Banque',
    };
    // The fund holds 22 % of this accelerator already.
    says(
      await fills(manager, `${file}/proposition`, {
        ...terms,
        stake: '11,33',
        'partner-1-amount': '39 999,99',
      }),
      422,
      'moins de 33,33 %',
      'exige un siège',
      'mêmes conditions',
      'en exige 40 %',
      'refusez la demande',
    );
    says(
      await fills(manager, `${file}/proposition`, {
        ...terms,
        met0: 'yes',
        stake: '11,32',
        seat: 'Conseil',
        pariPassu: 'yes',
        'partner-1-amount': '40 000',
      }),
      200,
      '0,66 € d’argent privé',
    );
    const read = (await manager.get(`${file}/attribution`)).form('Attribuer').fields;
    says(await fills(manager, `${file}/proposition`, { stake: '10' }), 200, '10 %');
    says(
      await manager.post(`${file}/attribution`, { ...read, act, reasons: 'Bien.' }),
      422,
      'a changé pendant',
    );
  },
);

story(
  'a sale, a write-off and a repayment never exceed what is outstanding, nor count twice',
  async (world) => {
    const manager = await world.enter('mandate/fund-manager');
    const back = `${fileOf('equity')}/retour`;
    const sale = { kind: 'sale', amount: '180 000', cost: '100 000', bankReference: 'V1', act };
    says(await fills(manager, back, { ...sale, day: '2025-11-01' }), 422, 'Le solde est insuffisant');
    says(await fills(manager, back, sale), 200, 'Produit de cession', 'Payé 250 000 €');
    says(await fills(manager, back, sale), 422, 'déjà enregistré');
    says(
      await fills(manager, back, { kind: 'write_off', amount: '150 000,01', act }),
      422,
      'il ne reste que 150 000 €',
    );
    says(await fills(manager, back, { kind: 'write_off', amount: '150 000', act }), 200, 'Passage en perte');
    says(await fills(manager, `${fileOf('loan')}/retour`, sale), 422, 'Choisissez dans la liste');
  },
);

story(
  'a transfer takes what is left and no more, is reversed once, and a closed period takes nothing',
  async (world) => {
    const operator = await world.enter('mandate/operator');
    const from = (await findEnvelope(world.ctx, 'acceleration-repetition'))?.id ?? '';
    const transfer = (fields: Record<string, string>) =>
      fills(operator, '/financements/enveloppes/attractivite-repetition/dotation', {
        kind: 'authorisation',
        from,
        act,
        ...fields,
      });
    says(await transfer({ amount: '420 000,01' }), 422, 'il en reste 420 000 €');
    const { path } = await transfer({ amount: '419 999' });
    const file = await anotherFile(world, {
      by: 2,
      call: 'premiers-tickets-repetition',
      instrument: 'guarantee',
      tranches: [1, 1],
      until: 'proposed',
    });
    const award = async () =>
      fills(await world.enter('mandate/fund-manager'), `${file}/attribution`, { act, reasons: 'Bien.' });
    says(await award(), 422, 'Il faudrait 2 €', 'il en reste 1 €');
    await fills(operator, `${path}/contrepassation`, { act: 'Erreur' });
    says(await award(), 200, 'Engagé 2 €');
    const again = { day: '2026-11-23', act };
    says(await operator.post(`${path}/contrepassation`, again), 422, 'déjà contre-passée');
    const reversal = (await findEntry(world.ctx, path.split('/').at(-1)))?.reversedBy;
    says(
      await operator.post(`/financements/ecritures/${reversal}/contrepassation`, again),
      422,
      'ne peut pas être contre-passé',
    );
    says(await fills(operator, `${envelope}/cloture`, again), 422, 'antérieure à aujourd’hui');
    await fills(operator, `${envelope}/cloture`, { day: '2026-10-31', act });
    says(await transfer({ amount: '1', day: '2026-10-31' }), 422, 'clos jusqu’au 31 octobre 2026');
  },
);

story('a manager who is replaced stops reading on the day of the act (FND-05)', async (world) => {
  await fills(await world.enter('mandate/operator'), `${envelope}/gestion`, {
    manager: exampleId('organisation/bpifrance'),
    day: '2026-11-24',
    act,
  });
  says(await (await world.enter('mandate/fund-manager')).get(fileOf('filed')), 200);
  world.at('2026-11-24T09:00:00Z');
  const former = await world.enter('mandate/fund-manager');
  says(await former.get(fileOf('filed')), 404);
  says(await former.post(`${fileOf('equity')}/degagement`, { tranche: 'all', act }), 403);
});
