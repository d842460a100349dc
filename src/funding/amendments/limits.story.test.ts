import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { form, openCall, request, signUp } from '../../../test/harness/applying-steps.ts';
import { amends } from '../../../test/harness/follow-up-steps.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { runSealed } from '../../../test/ledger/some-books.ts';
import { readAwards } from '../applications/queries.ts';
import { deMinimisCount } from '../calls/ceilings.rules.ts';
import { accountNames, kindNames } from '../core/messages.ts';
import { type Fields, rehearsalSirets } from '../example/example.ts';
import { generalLedger } from '../exports/fec.rules.ts';
import { readExportBooks, readLedger } from '../exports/queries.ts';

const reasons = 'Erreur de saisie.';
const total = (euros: string) => ({ reasons, 'tranche-1-amount': euros });

async function awards(manager: Visitor, path: string, euros: string): Promise<void> {
  const terms = { met0: 'yes', 'tranche-1-day': '2027-01-15', 'tranche-1-condition': 'Lancement' };
  await fills(manager, `${path}/proposition`, { ...terms, ...total(euros), finalReportOn: '2027-06-30' });
  says(await fills(manager, `${path}/attribution`, { act: 'Décision 1', reasons }), 200, `Engagé ${euros} €`);
}

async function applies(world: World, email: string, fields: Fields) {
  const applicant = await signUp(world, email);
  return { applicant, path: (await fills(applicant, form, { ...request, ...fields })).path };
}

onEmpty('an amendment may exceed the request, but not the cost or the envelope', async (world) => {
  const { manager } = await openCall(world, { de_minimis: '', 'track-1-max': '' });
  const { applicant, path } = await applies(world, 'lea@ondine.invalid', { asked: '12 000', cost: '40 000' });
  says(await fills(applicant, `${path}/correction`, { beneficiary: 'Ondine SAS', cost: '1 000 000' }), 200);
  await awards(manager, path, '12 000');
  const draft = (euros: string) => fills(manager, `${path}/avenant`, total(euros));
  says(await draft('1 000 001'), 422, 'du coût du projet, soit 1 000 000 €');
  says(await draft('900 001'), 422, '888 001 € d’autorisations d’engagement ; il en reste 888 000 €');
  says(await draft('900 000'), 200, 'dépasse le montant demandé (12 000 €)');

  await awards(manager, (await applies(world, 'sam@autre.invalid', {})).path, '1');
  const late = await fills(manager, `${path}/approbation-avenant`, { act: 'Décision 2' });
  says(late, 422, 'il en reste 887 999 €');
  says(await manager.get(path), 200, 'Engagé 12 000 €');

  const amended = await amends(manager, path, total('120 000'));
  says(amended, 200, 'Engagé 120 000 €', 'Ondine SAS, SIRET');
  assert.doesNotMatch(
    amended.root.querySelector('#avenants')?.text ?? '',
    /Ondine/,
    'the corrected name is no change',
  );
  const firstTerms = `do $$ begin
    insert into funding.proposal (id, application_id, version, asked_cents, cents, final_report_on, on_day, at)
    select gen_random_uuid(), id, 99, asked_cents, asked_cents + 1, on_day, on_day, at from funding.application;
    set constraints funding.proposal_within_request immediate;
  end $$`;
  await assert.rejects(runSealed(world.ctx, firstTerms), /OVER_ASKED/);
  await assertIntact(world.ctx);
});

onEmpty('de minimis counts a higher declaration, and an increase from its own date', async (world) => {
  const { manager, person } = await openCall(world);
  const { path } = await applies(world, 'lea@ondine.invalid', {});
  await awards(manager, path, '12 000');
  await applies(world, 'sam@autre.invalid', { asked: '1 000', deMinimis: '200 000' });
  says(await fills(manager, `${path}/avenant`, total('120 000')), 422, 'de minimis', '300 000 €');

  world.at('2028-01-10T09:00:00Z');
  says(await amends(await person('Basile', ['fund_manager', 'fund']), path, total('50 000')), 200);
  const [award] = await readAwards(world.ctx);
  assert.ok(award);
  const countedOn = (day: string) => deMinimisCount({ ...award, id: 'another' }, [award], day)?.total;
  assert.deepEqual(['2029-01-10', '2030-06-01', '2031-01-11'].map(countedOn), [5_000_000n, 3_800_000n, 0n]);
});

onEmpty('an award moves abroad and back, and the FEC keeps each holder on its own entries', async (world) => {
  const { manager } = await openCall(world);
  const { path } = await applies(world, 'lea@ondine.invalid', {});
  await awards(manager, path, '12 000');
  const moves = (fields: Fields) => {
    world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
    return amends(manager, path, { ...fields, deMinimis: '0' });
  };
  const abroad = { beneficiary: 'Ondine KK', siret: '', country: 'JP', registration: '0104-01' };
  says(await moves({ ...abroad, ...total('13 000') }), 200, 'Ondine KK, Japon, 0104-01');
  const home = { beneficiary: 'Repreneur', siret: rehearsalSirets[2], country: '', registration: '' };
  says(await moves(home), 200, 'Repreneur, SIRET');

  const books = await readExportBooks(world.ctx, { standing: 'real', year: null }, '');
  assert.deepEqual(
    books.awards.map(({ siret, country, registration }) => [siret, country, registration]),
    [[rehearsalSirets[2], null, null]],
  );
  const file = await text(
    generalLedger(books, await readLedger(world.ctx, books), {
      accounts: accountNames,
      kinds: kindNames,
    }),
  );
  const lines = file.split('\r\n').map((line) => line.split('\t'));
  assert.deepEqual(
    lines
      .slice(1)
      .flatMap((cells) => (cells[6] ? [[cells[6], cells[7], cells[11], cells[12]].join(' ')] : [])),
    [
      `${rehearsalSirets[1]} Ondine 12000,00 0,00`,
      'JP-010401 Ondine KK 12000,00 0,00',
      `${rehearsalSirets[1]} Ondine 0,00 12000,00`,
      'JP-010401 Ondine KK 1000,00 0,00',
      `${rehearsalSirets[2]} Repreneur 13000,00 0,00`,
      'JP-010401 Ondine KK 0,00 13000,00',
    ],
  );
  await assertIntact(world.ctx);
});
