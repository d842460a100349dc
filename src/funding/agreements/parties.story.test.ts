import assert from 'node:assert/strict';
import { amends } from '../../../test/harness/follow-up-steps.ts';
import { anotherFile, events, fills } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { mailWithAttachments } from '../../../test/harness/sent-mail.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { reportFormWords } from '../calls/messages.ts';
import { selectionWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { rehearsalIbans, rehearseCalls, Stage } from '../example/example.ts';
import { measures } from '../model/results.rules.ts';
import { missingWords } from './parties.messages.ts';

const funder = {
  funderAddress: '1 place Haute, Lyon',
  funderRepresentative: 'Alix Fictive',
  funderCapacity: 'présidente',
};
const beneficiary = {
  beneficiaryAddress: '2 rue Basse, Brest',
  beneficiaryRepresentative: 'Sacha Fictif',
  beneficiaryCapacity: 'gérant',
};
const bothParties = /1 place Haute.*Alix Fictive, présidente.*2 rue Basse.*Sacha Fictif, gérant/;

onPeople(
  'the parties are asked once and named in agreements and amendments, and decisions mail their letter',
  async (world) => {
    await rehearseCalls(new Stage(world.ctx));
    const [manager, holder] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/beneficiary-1'),
    ];
    const textsOf = async (file: string, kind = 'agreement') => {
      const query = `select content ->> 'blocks' as text from funding.document where application_id = $1 and kind = $2 order by seq`;
      return (await sqlOn<{ text: string }>(world, query, [file.split('/').at(-1), kind])).map(
        (one) => one.text,
      );
    };
    const last = async (file: string, kind?: string) => (await textsOf(file, kind)).at(-1) ?? '';
    const attached = async () =>
      (await mailWithAttachments(world)).map((one) =>
        one.attachments?.[0]?.filename.replace(/-\d{4}-.*/, ''),
      );
    const decision = { act: 'Décision 9', reasons: 'Bon projet.' };
    const first = await anotherFile(world, { until: 'proposed' });
    const other = await anotherFile(world, { key: 'other', by: 2, until: 'awarded' });
    await fills(manager, `${first}/attribution`, { ...decision, keptShare: '10' });
    assert.deepEqual(await attached(), ['lettre-attribution']);
    const issued = await last(first);
    assert.ok(Object.values(measures).every((one) => !issued.includes(one.name.fr)));
    (await holder.get(`${first}/convention`)).shows(missingWords.funder, missingWords.beneficiary);
    assert.equal((await holder.get(`${other}/parties`)).status, 403);

    const unnamed = await fills(holder, `${first}/parties`, { ...beneficiary, beneficiaryCapacity: '' });
    assert.deepEqual(Object.keys(unnamed.refusals(fundingRefusals)), ['beneficiaryCapacity']);
    await fills(holder, `${first}/parties`, { ...beneficiary, ...funder, funderAddress: 'Pas la sienne' });
    assert.doesNotMatch(await last(first), /Pas la sienne/);
    (await fills(manager, `${other}/parties`, funder)).lacks(missingWords.funder);
    assert.doesNotMatch(await last(other), /Sacha/);
    assert.match(await last(first), bothParties);
    assert.match(await last(first), /conserver 10/);
    assert.equal((await textsOf(first))[0], issued);

    await fills(holder, `${first}/convention`, { iban: rehearsalIbans[1], attests: 'yes' }, 'signee.pdf');
    assert.deepEqual((await holder.post(`${first}/parties`, beneficiary)).refusals(fundingRefusals), {
      _form: 'NOT_NOW',
    });
    (await manager.get(`${first}/controle`)).lacks(missingWords.beneficiary);
    const neighbour = await world.enter('mandate/beneficiary-2');
    await fills(neighbour, `${other}/convention`, { iban: rehearsalIbans[2], attests: 'yes' }, 'signee.pdf');
    (await manager.get(`${other}/controle`)).shows(missingWords.beneficiary);
    await amends(manager, first, { beneficiaryAddress: '2 rue Basse, bâtiment B, Brest' });
    assert.match(await last(first, 'amendment'), bothParties);

    const indicators = (await manager.get(`/financements/appels/${events}/rapport`)).form(
      reportFormWords.save,
    );
    await manager.send(indicators, { measures: ['press'] });
    const next = await anotherFile(world, { key: 'next', until: 'proposed', tranches: [100, 100] });
    await fills(manager, `${next}/attribution`, decision);
    const agreement = await last(next);
    assert.match(agreement, /Alix Fictive.*bâtiment B.*Sacha Fictif/);
    assert.deepEqual(
      Object.values(measures).filter((one) => agreement.includes(one.name.fr)),
      [measures.press],
    );
    const refused = await anotherFile(world, { key: 'refused', until: 'filed' });
    await fills(manager, `${refused}/refus`, decision);
    assert.deepEqual(
      new Set(await attached()),
      new Set(['convention', 'avenant-1', 'lettre-attribution', 'lettre-refus']),
    );
    await assertIntact(world.ctx);
  },
);

onPeople(
  'a manager’s open form does not put back an address that the beneficiary has corrected',
  async (world) => {
    await rehearseCalls(new Stage(world.ctx));
    const manager = await world.enter('mandate/fund-manager');
    const holder = await world.enter('mandate/beneficiary-1');
    const path = `${await anotherFile(world, { until: 'awarded' })}/parties`;
    const fieldsOf = (page) => page.form(selectionWords.save).fields;
    const address = async () => fieldsOf(await holder.get(path))['beneficiaryAddress'];
    await fills(holder, path, beneficiary);
    const opened = { ...fieldsOf(await manager.get(path)), ...funder };
    await fills(holder, path, { beneficiaryAddress: '3 rue Neuve, Brest' });

    const conflict = (await manager.post(path, opened)).withStatus(409);
    assert.equal(await address(), '3 rue Neuve, Brest');
    await manager.post(path, fieldsOf(conflict));
    assert.partialDeepStrictEqual(fieldsOf(await manager.get(path)), {
      ...funder,
      beneficiaryAddress: '3 rue Neuve, Brest',
    });

    (await manager.postExactly(path, { ...funder, ...beneficiary })).withStatus(409);
    assert.equal(await address(), '3 rue Neuve, Brest');
  },
);
