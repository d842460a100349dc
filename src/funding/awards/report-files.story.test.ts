import assert from 'node:assert/strict';
import { answerRefusals } from '#kit/questionnaire/messages.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { anotherFile, events } from '../../../test/harness/funding-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { stepTitles } from '../applications/messages.ts';
import { rehearseCalls, Stage } from '../example/example.ts';

const pdf = (name: string): File => new File([new Uint8Array(smallPdf())], name);

onPeople(
  'a report’s file questions are asked for, kept apart from its receipts, and private',
  async (world) => {
    await rehearseCalls(new Stage(world.ctx));
    const file = await anotherFile(world, { until: 'paid' });
    const [applicant, manager] = [
      await world.enter('mandate/beneficiary-1'),
      await world.enter('mandate/fund-manager'),
    ];
    const items: Record<string, string>[] = [
      { labelFr: 'Aviez-vous un stand ?', type: 'boolean' },
      { labelFr: 'Photo du stand', type: 'file', test1: '1 = yes' },
      { labelFr: 'Bilan', type: 'file' },
    ];
    for (const item of items)
      await manager.post(`/financements/appels/${events}/rapport`, { act: 'item', required: 'yes', ...item });
    const form = (await applicant.get(`${file}/rapport`)).form(stepTitles.report);
    const report = { said: 'Fait.', spent: '20 000', files: pdf('factures.pdf'), reply3: pdf('bilan.pdf') };
    const refused = await applicant.send(form, { ...report, reply1: 'yes' });
    assert.deepEqual(refused.refusals(answerRefusals), { reply2: 'DOCUMENT_MISSING' });
    await applicant.send(refused.form(stepTitles.report), {
      ...report,
      reply1: 'no',
      reply2: pdf('masque.pdf'),
    });

    assert.deepEqual(await storedRows(world, 'evidence.piece', { filename: 'masque.pdf' }), []);
    const read = await manager.get(`${file}/examen`);
    read.shows('Bilan', 'bilan.pdf', 'factures.pdf');
    const link = read.root.querySelectorAll('a.piece-name').find((one) => one.text.includes('bilan.pdf'));
    const path = link?.getAttribute('href') ?? '';
    assert.equal((await manager.raw(path)).status, 200);
    assert.notEqual((await world.visitor().raw(path)).status, 200);
    (await world.visitor().get(file)).lacks('bilan.pdf', 'Aviez-vous');
  },
);
