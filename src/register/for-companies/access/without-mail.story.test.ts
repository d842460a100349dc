import assert from 'node:assert/strict';
import { scoringWords } from '#jury/scoring/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { missingMailWords } from '#kit/forms/mailed.ts';
import { listWords } from '#kit/lists/messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { invitationWords } from './messages.ts';

onPeople(
  'without a mail server, an invitation offers the survey’s links and announces no mail',
  async (world) => {
    const { id } = await companyWithManager(world, { name: 'Alpha', email: 'a@alpha.invalid' });
    const { email } = await storedRow(world, 'people.person', { id: exampleId('person/territory-lead') });
    const team = world.visitorWithoutMail();
    const { link } = await issuePersonalLinks(world.ctx, String(email), '');
    await team.post(link?.replace(/^https?:..[^/]+/, '') ?? '', {});
    const { rank } = await storedRow(world, 'register.actor', { id });
    const page = await team.get(`/territoire/acteurs/selection/invitation?ligne=${rank}`);
    assert.equal((await team.follow(page, invitationWords.useSurvey)).status, 200);
    const { action, fields } = page.form(invitationWords.giveAccess);
    const done = await team.post(action, { ...fields, again: 'yes' });
    done.shows(missingMailWords.notSent);
    done.lacks(filled(listWords.queued, 1));
    (await world.visitorWithoutMail().get('/evaluation?envoi')).lacks(scoringWords.linkSent);
  },
);

onPeople('an invitation to companies without a contact leads to adding one', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: 'Alpha', kind: 'startup' });
  const path = '/territoire/acteurs/selection/invitation?selection=tout&q=Alpha';
  const page = (await team.get(path)).shows(invitationWords.addContacts);
  const link = page.root.querySelector('main a[href$="/contacts/nouveau"]')?.getAttribute('href');
  await saveForm(team, link ?? '', { email: 'a@alpha.invalid' });
  (await team.get(path)).shows('a@alpha.invalid').lacks(invitationWords.addContacts);
});
