import assert from 'node:assert/strict';
import { listedNames, saveForm } from '../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { mailedTo } from '../../../test/harness/list-steps.ts';
import { askToBeListed, respondent } from '../../../test/harness/survey-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { readContacts } from '../contacts/queries.ts';
import { editWords } from '../editing/messages.ts';
import { answerWords } from '../survey/messages.ts';
import { eraseExpiredSubmissions } from './actions.ts';
import { replyWords, submissionWords as w } from './messages.ts';
import { readSubmissions } from './queries.ts';

onPeople(
  'a company asks to be listed; the team accepts, undoes, attaches or refuses, and a flood is stopped',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    const visitor = world.visitor();
    assert.ok((await visitor.get('/acteurs')).text.includes(editWords.addMine.fr));
    assert.doesNotMatch(
      (await visitor.get('/acteurs/algolab/revendication/envoi')).text,
      /totem sign-in-link/,
    );
    assert.equal((await askToBeListed(visitor, { name: 'Bioxa', kind: '', siren: '12' })).status, 422);
    assert.ok((await askToBeListed(visitor, { name: 'Bioxa', commune: 'Sète' })).text.includes(w.sent.fr));
    await askToBeListed(visitor, { name: 'ALGOLAB SAS' });
    assert.deepEqual(await listedNames(visitor), ['Algolab']);
    assert.ok((await lead.get('/mon-espace')).text.includes(`${w.task.fr} (2)`));
    const decide = async (button: string) =>
      lead.submit(await lead.get('/territoire/demandes/selection/decision?selection=tout'), button);
    const contacts = async () => (await readContacts(world.ctx, 'all')).map((one) => one.actorName);
    const accepted = await decide(answerWords.accept.fr);
    assert.ok(accepted.text.includes(w.skipped.fr));
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab', 'Bioxa'], ['Bioxa']]);
    assert.match((await visitor.get('/acteurs/bioxa')).text, /Sète/);
    assert.deepEqual(await mailedTo(world, replyWords.subject.fr('Bioxa')), [respondent['email']]);
    await lead.submit(accepted, answerWords.undo.fr);
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab'], []]);

    const path = `/territoire/demandes/${(await readSubmissions(world.ctx)).find((one) => one.company !== 'Bioxa')?.id}`;
    const actor =
      (await lead.get(path)).root.querySelectorAll('#f-actor option')[1]?.attributes['value'] ??
      assert.fail();
    await lead.submit(await saveForm(lead, path, { actor }), answerWords.accept.fr);
    await decide(answerWords.refuse.fr);
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab'], ['Algolab']]);
    const statuses = [];
    for (const name of 'ABCDEF')
      statuses.push((await askToBeListed(visitor, { name: `Société ${name}` })).status);
    assert.deepEqual(statuses, [200, 200, 200, 200, 200, 429]);
    await eraseExpiredSubmissions({
      ...world.ctx,
      now: () => new Date(world.ctx.now().getTime() + 91 * 86_400_000),
    });
    assert.equal((await readSubmissions(world.ctx)).length, 5);
  },
);
