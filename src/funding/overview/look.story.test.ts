import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { recordReturn } from '../awards/investment.actions.ts';
import { reverseEntry } from '../envelopes/entries.actions.ts';
import { closePeriod } from '../envelopes/envelope.actions.ts';
import { loadFundingFactsExample, played, Stage } from '../example/example.ts';
import { groupings } from '../ledger/breakdown.rules.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { entryPath } from '../model/paths.rules.ts';

const envelopeAt = '/financements/enveloppes/acceleration-repetition';

story('the programme’s facts keep their unknowns, and a manager is found at a date', async (world) => {
  const on = async (day: string) => (await world.visitor().get(`/financements/faits?au=${day}`)).text;
  assert.match(
    await on('2016-12-01'),
    /Ticket Dernier gestionnaire désigné au 1er décembre 2016 : non connu/,
  );
  const text = await on('2017-01-01');
  assert.match(text, /Ticket Dernier gestionnaire désigné au 1er janvier 2017 : Bpifrance Financement/);
  assert.match(text, /Part privée minimale ?non connu.*Pari passu ?non connu/);
  assert.match(text, /1 € d’argent privé pour 1 € public \(partiel/);
  assert.equal(await loadFundingFactsExample(world.ctx), 0);
});

story(
  'every grouping adds up to the ledger, on any day, and the real books hold none of it',
  async (world) => {
    const reader = world.visitor();
    const past = new Stage(world.ctx).day(-360);
    const { text } = await reader.get('/financements');
    assert.match(text, /561 000 €.*Autorisé 1 200 000 €.*Engagé 639 000 €.*Payé 466 000 €.*200 000 000 €/);
    assert.match(text, /35 jours de retard 580 000 € 430 000 €/);
    for (const by of groupings) {
      const { rows } = JSON.parse((await reader.get(`/financements/tableau.json?par=${by}`)).body);
      assert.equal(
        rows.reduce((sum: number, row: { paid_eur: string }) => sum + Number(row.paid_eur), 0),
        466_000,
      );
    }
    assert.match(
      (await reader.get(`/financements/tableau.csv?au=${past}`)).body,
      /rehearsal.*,1,400000.00,250000.00,0.00,0.00\s/,
    );
    assert.match(
      (await reader.get('/financements?livres=reels')).text,
      /Voir les comptes d’essai Aucun fonds/,
    );
  },
);

story('a reversal shows on its entry and in the report, from its day on; a closing too', async (world) => {
  const stage = new Stage(world.ctx);
  const [reader, operator, hand] = [
    world.visitor(),
    await world.enter('mandate/operator'),
    await stage.hand('operator'),
  ];
  const { entries, call } = await stage.application(exampleId('application/forum'));
  const payment = found(entries.find((one) => one.kind === 'payment'));
  const path = entryPath(payment.id);
  assert.match((await operator.get(path)).text, /Contre-passer.*Référence bancaire.*Ordre soldé/);
  assert.doesNotMatch((await reader.get(path)).text, /Contre-passer|Référence bancaire/);
  played(await reverseEntry(hand, payment, stage.sent({ day: stage.day(0), act: 'Virement rejeté' })));
  played(await closePeriod(hand, call.envelope, stage.sent({ day: stage.day(-1), act: 'Arrêté 7' })));
  assert.match((await reader.get(path)).text, /Contre-passée par/);
  assert.doesNotMatch((await operator.get(path)).text, /Contre-passer/);
  assert.match(
    (await reader.get('/financements/rapport')).text,
    /Retards.*rapport de la tranche 2.*-24 000 € \(Virement rejeté.*Arrêté 7/,
  );
  assert.doesNotMatch(
    (await reader.get(`/financements/rapport?au=${stage.day(-250)}`)).text,
    /Virement rejeté|rapport de la tranche|Las Vegas/,
  );
  // The envelope's first payment is now the next one.
  assert.match((await reader.get('/financements')).text, /295 jours de retard/);
  assert.doesNotMatch((await reader.get(`/financements?au=${stage.day(-1)}`)).text, /295 jours de retard/);
  assert.match(await (await reader.raw('/financements/rapport.pdf')).text(), /^%PDF/);
});

story('an envelope pages its entries, transfers in included, each once', async (world) => {
  const stage = new Stage(world.ctx);
  const hand = await stage.hand('operator');
  const [to, from] = (await readEnvelopes(world.ctx)).map((one) => one.id);
  const transfer = { kind: 'authorisation_transfer', cents: 1n, day: hand.today, act: 'Avenant' } as const;
  const postings = Array(60).fill({ ...transfer, envelopeId: from, counterpartId: to });
  played(
    await recordAct(hand, 'books.keep', stage.sent({}), async () =>
      ok({ event: 'test.done', subject: 'funding/test', postings }),
    ),
  );
  const first = await world.visitor().get(envelopeAt);
  const second = await world.visitor().get(first.root.querySelector('[rel=next]')?.attributes['href'] ?? '');
  assert.deepEqual(
    [first, second].map((one) => one.text.match(/\(entrant\)/g)?.length),
    [50, 10],
  );
  assert.match(first.text, /Total ?1 000 000,60 € 1 000 000,60 €.*Total ?800 000 € 800 000 €/);
  assert.doesNotMatch(first.text, /Ajouter ou transférer des fonds|Publier un appel/);
  assert.equal((await world.visitor().get(`${envelopeAt}?avant=x`)).status, 404);
});

story('the portfolio gives the gain of a sale to all, a valuation to those who oversee', async (world) => {
  const stage = new Stage(world.ctx);
  const sale = {
    kind: 'sale',
    amount: '80 000',
    cost: '50 000',
    day: stage.day(0),
    act: 'Cession',
    bankReference: 'R',
  };
  await stage.step(recordReturn, await stage.hand('fund-manager'), exampleId('application/equity'), sale);
  const { text } = await world.visitor().get('/financements/portefeuille');
  assert.match(text, /400 000 € 250 000 € 200 000 € 80 000 € 0 € 30 000 €/);
  assert.doesNotMatch(text, /275 000|Las Vegas/);
  assert.match(
    (await (await world.enter('mandate/auditor')).get('/financements/portefeuille')).text,
    /275 000 €/,
  );
});

onEmpty(
  'empty books can be read, and a question that cannot is refused with all its faults',
  async (world) => {
    const get = (path: string) => world.visitor().get(`/financements${path}`);
    for (const path of ['', '/faits', '/portefeuille', '/rapport'])
      assert.equal((await get(path)).status, 200);
    for (const path of ['', '/tableau.csv', '/rapport.pdf'])
      for (const day of ['2026-02-30', '0000-01-01', '2999-01-01', 'hier']) {
        const page = await get(`${path}?au=${day}&par=couleur`);
        assert.equal(page.status, 400);
        assert.match(page.text, /Saisissez une date valide.*Regroupez/);
      }
  },
);
