import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { appointAdministrator, issuePersonalLinks } from '../sign-in/operator.actions.ts';
import { copiedLinkWords } from './copied-link.messages.ts';
import { mandateWords } from './messages.ts';

onPeople(
  'a copied link opens the inviter’s role once, and nothing else until the address is confirmed',
  async (world) => {
    const open = async (link: string): Promise<Visitor> => {
      const visitor = world.visitorWithoutMail();
      await visitor.post(link.replace(/^https?:..[^/]+/, ''), {});
      return visitor;
    };
    const anna = await open(
      `/connexion/${await appointAdministrator(world.ctx, { email: 'anna@example.org', name: 'Anna' })}`,
    );
    const email = 'bea@example.org';
    const invite = async (role: string): Promise<SeenPage> => {
      const held = await storedRows(world, 'people.mandate', { role });
      const organisation = String(
        role === 'administrator'
          ? (await storedRow(world, 'people.organisation', { slug: 'instance' }))['id']
          : held[0]?.['organisation_id'],
      );
      const { action, fields } = (await anna.get('/mandats/nouveau')).form(mandateWords.grant);
      return anna.post(action, { ...fields, email, name: 'Béa', organisation, role });
    };
    const notHeld = await invite('territory_lead');
    notHeld.lacks(copiedLinkWords.create);
    assert.equal((await anna.post(`${notHeld.path}/lien`, {})).status, 422);

    const form = (await invite('administrator')).form(copiedLinkWords.create);
    const link = (await anna.send(form)).root.querySelector('#share-link')?.getAttribute('value') ?? '';
    const first = await open(link);
    const paths = ['/mandats', '/territoire/contacts', '/mon-compte/donnees/export'];
    const opens = async (visitor: Visitor): Promise<string[]> => {
      const opened: string[] = [];
      for (const path of paths) if ((await visitor.raw(path)).ok) opened.push(path);
      return opened;
    };
    assert.deepEqual([await opens(first), await opens(await open(link))], [['/mandats'], []]);
    assert.equal((await anna.send(form)).status, 422);
    assert.equal((await saveForm(first, '/mon-compte', { email: 'autre@example.org' })).status, 403);

    const owner = await open((await issuePersonalLinks(world.ctx, email, '')).link ?? '');
    assert.deepEqual([await opens(first), await opens(owner)], [[], paths]);
  },
);
