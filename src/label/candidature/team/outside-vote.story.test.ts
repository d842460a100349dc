import assert from 'node:assert/strict';
import { piecesOf } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { story } from '../../../../test/harness/world.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { outsideVoteWords as w } from './outside-vote.messages.ts';

const dossier = '/candidatures/digital-grenoble-repetition';
const list = `${dossier}/dossier/deliberations`;
const subject = `label/candidature/${exampleId('candidature/digital-grenoble-repetition')}`;
const pdf = (text: string) => `%PDF-1.7\n${text}\n%%EOF\n`;
const vote = {
  assembly: 'Conseil <fictif> du Val',
  date: '12/03/2026',
  number: 'D-41',
  object: 'Soutien à la candidature',
  outcome: 'adopted',
  for: '38',
};

story(
  'a team records, corrects and withdraws the vote of a council that does not use Totem',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const send = async (path: string, fields: Record<string, string>, file?: string) => {
      const body = new FormData();
      const shown = (await lead.get(path)).form(w.save.fr).fields;
      for (const [name, value] of Object.entries({ ...shown, ...fields }))
        if (name !== 'files') body.set(name, value);
      if (file) body.set('files', new Blob([file]), 'deliberation.pdf');
      return (await lead.raw(path, { method: 'POST', body })).status;
    };
    const attached = async () =>
      (await piecesOf(world.ctx, subject)).filter(
        (one) => one.filename === 'deliberation.pdf' && !one.withdrawal,
      );
    assert.ok((await lead.get(`${dossier}/dossier/lettres`)).root.querySelector(`a[href="${list}"]`));
    assert.equal(await send(list, vote), 422, 'the signed file is required');
    assert.equal(await send(list, vote, 'not a PDF'), 422);
    assert.equal(
      await send(list, { ...vote, against: '40' }, pdf('a')),
      422,
      'the counts contradict the result',
    );
    assert.equal(await send(list, { ...vote, date: '2099-01-01' }, pdf('a')), 422);
    assert.equal(await send(list, vote, pdf('a')), 303);
    assert.deepEqual(
      (await attached()).map((one) => one.slot),
      ['deliberation'],
    );
    for (const path of [dossier, `${dossier}/fil`]) {
      const { text } = await lead.get(path);
      assert.match(text, /élibération n° D-41, adoptée \(pour : 38\)/, path);
      assert.match(text, /Conseil <fictif> du Val/, path);
    }
    const { root } = await lead.get(list);
    const address = root.querySelector('a[href*="/externe-"]')?.getAttribute('href') ?? '';
    const edit = root.querySelector(`a[href^="${list}/"]`)?.getAttribute('href') ?? '';
    assert.equal((await world.visitor().raw(address)).status, (await world.visitor().raw(dossier)).status);
    assert.doesNotMatch((await world.visitor().get('/conseil/deliberations.json')).body, /D-41/);
    assert.equal((await (await world.enter('mandate/council-secretariat')).raw(edit)).status, 403);

    assert.equal(await send(edit, { number: 'D-42' }), 303);
    assert.match((await lead.get(address)).text, /D-42 .*12 mars 2026 .*Adoptée Pour 38/);
    assert.equal(await (await lead.raw(`${address}?fichier`)).text(), pdf('a'));
    assert.equal(await send(edit, {}, pdf('b')), 303);
    assert.equal(await (await lead.raw(`${address}?fichier`)).text(), pdf('b'));
    assert.equal((await attached()).length, 1);

    const card = async () =>
      (await lead.get(`${dossier}/dossier`)).find('region', dossierNavWords.support).content;
    assert.equal((await card()).match(/38/g)?.length, 1, 'without a bar, the sentence has the count');
    assert.equal(await send(edit, { against: '2', abstain: '1' }), 303);
    assert.equal((await card()).match(/38/g)?.length, 1, 'the bar’s count is not said again');

    const withdrawn = await lead.submit(await lead.get(list), `${w.withdraw.fr}, D-42`);
    assert.equal((await lead.raw(`${address}?fichier`)).status, 404);
    assert.doesNotMatch((await lead.get(dossier)).text, /D-42/);
    assert.equal((await attached()).length, 0);
    await lead.submit(withdrawn, `${w.undo.fr}, D-42`);
    assert.equal((await lead.raw(address)).status, 200);
    assert.equal((await attached()).length, 1);
  },
);
