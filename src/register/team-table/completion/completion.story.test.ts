import assert from 'node:assert/strict';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { completionWords } from './messages.ts';

onPeople('an open form does not replace what a colleague has filled in since', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom;Type\nAlpha;Start-up\n'));
  const path = '/territoire/pages-a-completer?entreprises=alpha';
  const open = async () => (await lead.get(path)).form(completionWords.save);
  const profile = async () => (await lead.get('/acteurs/alpha')).text;
  const [mine, theirs] = [await open(), await open()];
  for (const _ of ['sent', 'sent twice'])
    assert.equal((await lead.send(theirs, { 'website-alpha': 'https://premier.example' })).status, 200);

  const typed = { 'website-alpha': 'https://second.example', 'summary_fr-alpha': 'Des capteurs.' };
  const conflict = (await lead.send(mine, typed)).withStatus(409);
  await lead.send(conflict.form(completionWords.save), {});
  assert.match(await profile(), /Des capteurs/);
  assert.match(await profile(), /premier\.example/);

  (await lead.post(path, typed)).withStatus(409);
  assert.match(await profile(), /premier\.example/);
});
