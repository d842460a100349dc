import assert from 'node:assert/strict';
import { verifyJournal } from '#journal/public.ts';
import { runSql } from '../../../test/harness/association-board.ts';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { says } from '../../../test/harness/funding-steps.ts';
import { newAssembly } from '../../../test/harness/real-assembly.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { legalProfileRefusals as refusals } from './messages.ts';

const path = '/conseil/assemblee/correction';
const start = (code: keyof typeof refusals) => refusals[code].fr.slice(0, 40);

onPeople('before any meeting, the clerk corrects the law, the statutes and the seats', async (world) => {
  const clerk = await newAssembly(world, 12);
  linkWith(await clerk.get('/reglages'), path);
  const association = { profile: 'association', statutesQuorum: 'third' };
  assert.equal((await correct(clerk, path, 'save', association)).status, 422, 'a clause needs its article');
  assert.equal((await correct(clerk, path, 'save', { seats: '0' })).status, 422);
  const first = await correct(clerk, path, 'save', { ...association, statutesArticle: 'article 71' });
  says(first, 200, 'article 71');
  says(await correct(clerk, path, 'save', { statutesArticle: 'article 72' }), 200, 'article 72');
  const commune = await correct(clerk, path, 'save', { profile: 'commune', seats: '29' });
  assert.match(commune.text, /Régime : commune/);
  assert.doesNotMatch(commune.text, /article 7[12]/);
  assert.equal((await clerk.get(path)).root.querySelector('[name=seats]')?.getAttribute('value'), '29');
  assert.equal((await verifyJournal(world.ctx)).intact, true);
});

story('what members and meetings depend on is refused, with what to do', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const attempt = (fields: Record<string, string>) => correct(clerk, path, 'save', fields);
  const setMeetings = (state: string) =>
    runSql(world, `update council.sitting set state = '${state}' where state <> 'cancelled'`);
  await runSql(
    world,
    `insert into council.sitting (id, assembly_id, slug, title_fr, title_en, standing, state)
      select gen_random_uuid(), id, 'essai', 'Essai', 'Trial', 'real', 'drafted' from council.assembly
      where slug = 'grenoble-alpes-metropole'`,
  );
  await setMeetings('drafted');
  says(await attempt({ seats: '3' }), 422, 'a déjà été attribué');
  await setMeetings('convened');
  says(await attempt({ profile: 'commune' }), 422, start('MEETING_CONVENED'));
  await setMeetings('closed');
  says(await attempt({ profile: 'commune' }), 422, start('LAW_APPLIED'));
  says(await attempt({ seats: '200' }), 422, start('SEATS_APPLIED'));
  assert.match((await attempt({ sourceTitle: 'Arrêté rectifié' })).text, /Régime : droit commun/);
});
