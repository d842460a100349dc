import assert from 'node:assert/strict';
import { closingText } from '#intake/public.ts';
import { upgradeReminders } from '../../../../test/harness/earlier-reminders.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { outbox } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { draftingWords } from './messages.ts';

const when = closingText({ closesOn: '2026-11-24', closesAt: '12:00' }, 'fr');
const deadline = filled(draftingWords.deadline, when);

async function reminders(world: World, dossier: string): Promise<number> {
  await runTask(world, 'drafts', { publicUrl: 'http://localhost' });
  return (await outbox(world)).filter(({ body }) => body.includes(dossier) && body.includes('12:00')).length;
}

story(
  'every page of a draft gives the deadline, and only a draft opened since the upgrade is reminded',
  async (world) => {
    const slug = 'digital-grenoble-repetition';
    const dated = { slug: 'demain', kind: 'dated', closes: '2026-11-24' };
    await sqlOn(
      world,
      `with dated as (
      insert into label.edition select (jsonb_populate_record(edition, $1::text::jsonb
        || jsonb_build_object('id', gen_random_uuid(), 'content', content || '{"closesAt": "12:00"}'))).*
      from label.edition where id = (select edition_id from label.candidature where slug = $2) returning id)
    update label.candidature set edition_id = (select id from dated), gets_reminder = false where slug = $2`,
      [JSON.stringify(dated), slug],
    );
    const lead = await world.enter('mandate/territory-lead');
    for (const page of [
      'dossier',
      'dossier/questions/projet',
      'dossier/chiffres/emplois',
      'dossier/responsables',
      'dossier/verification',
      'depot',
    ])
      (await lead.get(`/candidatures/${slug}/${page}`)).shows(deadline);
    assert.equal(await reminders(world, slug), 0);
    await sqlOn(world, 'update label.candidature set gets_reminder = default');
    assert.deepEqual([await reminders(world, slug), await reminders(world, slug)], [3, 3]);

    const erratum = { version: 99, closes: '2026-12-20' };
    await sqlOn(
      world,
      `insert into label.edition select (jsonb_populate_record(edition, $1::text::jsonb
        || jsonb_build_object('id', gen_random_uuid()))).* from label.edition where slug = 'demain'`,
      [JSON.stringify(erratum)],
    );
    assert.equal(await reminders(world, slug), 3);
    world.at('2026-12-17T10:00:00Z');
    assert.deepEqual([await reminders(world, slug), await reminders(world, slug)], [6, 6]);
    await upgradeReminders(world);
    assert.equal(await reminders(world, slug), 6);
  },
);

onPeople(
  'an external dossier has its hour and its reminder, and its filing names what is missing',
  async (world) => {
    const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
    const page = await lead.send(
      (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create),
      {
        title: 'Iroise',
        callName: 'Capitales',
        closes: '24/11/2026',
        closesAt: '12h',
        questions: 'Vos atouts ?',
      },
    );
    const file = page.path.replace(/\/dossier$/, '');
    const {
      action,
      fields: { closesAt, _version, ...released },
    } = (await lead.get(`${file}/externe/appel`)).form(externalWords.save);
    (await lead.post(action, { ...released, title: 'Iroise 2027' })).shows('Iroise 2027').shows(deadline);
    assert.equal(await reminders(world, page.path), 1);
    await upgradeReminders(world);
    for (const closes of ['25/11/2026', '24/11/2026']) {
      await lead.send((await lead.get(action)).form(externalWords.save), { closes });
      assert.equal(await reminders(world, page.path), 2);
    }
    const filing = await lead.get(`${file}/externe/depot`);
    assert.ok(filing.root.querySelector(`main a[href="${file}/dossier/questions/vos-atouts"]`));
    (await lead.send(filing.form(externalWords.save))).lacks(deadline);
  },
);
