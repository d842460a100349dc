import assert from 'node:assert/strict';
import { nobody } from '#kit/context/viewer.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { readPersonalData } from '#people/privacy/export.queries.ts';
import { findSubject } from '#people/privacy/subject.queries.ts';
import { openLink } from '../../../test/harness/claim-steps.ts';
import { companyWithManager, followSignInLink } from '../../../test/harness/company-steps.ts';
import { decide, openItem } from '../../../test/harness/inbox-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { peopleWords } from '../people/messages.ts';
import { requestWords } from './messages.ts';

onPeople(
  'an address on the company’s domain gets its pages only once a manager or the team confirms',
  async (world) => {
    const { slug, name, manager, team } = await companyWithManager(world, {
      fields: { website: 'https://brassik.invalid' },
    });
    const asks = async (email: string) => {
      const visitor = world.visitor();
      const token = (await openLink(visitor, slug, email)).path.split('/').at(-1);
      const form = await visitor.get(`/mon-entreprise/demande/${token}`);
      (await visitor.send(form.form(requestWords.title), { name: `${email} (fictif)` })).shows(
        requestWords.sent,
      );
      assert.equal((await storedRows(world, 'people.person', { email })).length, 0);
    };
    assert.equal((await world.visitor().get('/mon-entreprise/demande/inconnu')).status, 404);

    await asks('leo@brassik.invalid');
    const list = await manager.follow(
      await manager.get('/mon-entreprise'),
      (lang) =>
        `${peopleWords.review[lang]} (${peopleWords.requestTask[lang]('leo@brassik.invalid (fictif)')})`,
    );
    await manager.send(list.form((lang) => `${peopleWords.accept[lang]}, leo@brassik.invalid (fictif)`));
    (await followSignInLink(world, 'leo@brassik.invalid')).home.find('heading', name);

    world.at('2026-11-23T09:05:00Z');
    await asks('ana@brassik.invalid');
    await decide(team, await openItem(team, 'acces'), 'accept');
    const { visitor } = await followSignInLink(world, 'ana@brassik.invalid');

    const id = String((await storedRow(world, 'people.person', { email: 'ana@brassik.invalid' }))['id']);
    const subject = (await findSubject(world.ctx, id, false)) ?? assert.fail();
    const exported = JSON.stringify(await readPersonalData(world.ctx, subject, 'administrator'));
    for (const part of ['access_request', 'company_member', 'billing'])
      assert.ok(exported.includes(part), part);
    assert.ok((await erasePerson(world.ctx, nobody, { id, once: 'erasure-of-a-colleague' })).ok);
    for (const table of ['register.access_request', 'register.contact', 'people.person'])
      assert.deepEqual(await storedRows(world, table, { email: 'ana@brassik.invalid' }), []);
    assert.match((await visitor.get('/mon-entreprise')).path, /^\/connexion/);
    (await manager.get('/mon-entreprise/equipe')).lacks('ana@brassik.invalid (fictif)');
  },
);
