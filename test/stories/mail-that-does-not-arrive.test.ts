import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { agendaWords } from '#events/agenda/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { MailError } from '#kit/context/mail.ts';
import { missingMailWords } from '#kit/forms/mailed.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { historyWords } from '#register/directory/panel/messages.ts';
import { apiAs } from '../harness/api-client.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { companyWithManager } from '../harness/company-steps.ts';
import { openMail } from '../harness/list-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { storedRow } from '../harness/stored.ts';
import { Visitor } from '../harness/visitor.ts';
import { onPeople } from '../harness/world.ts';

onPeople(
  'without a mail server, the form and the history say so, and a selection gives its addresses',
  async (world) => {
    const { id: actorId, slug, email } = await companyWithManager(world);
    const mandate = await storedRow(world, 'people.mandate', { id: exampleId('mandate/territory-lead') });
    const lead = String(
      (await storedRow(world, 'people.person', { id: String(mandate['person_id']) }))['email'],
    );
    const team = new Visitor(createApp({ ...world.parts, demo: false }));
    await team.post((await issuePersonalLinks(world.ctx, lead, '')).link ?? '', {});
    const event = await publishEvent(team, {});
    // A form's notice, a page's own, and pages that have both.
    for (const path of [
      '/territoire/adherents/nouvelle',
      '/mandats/nouveau',
      `/mandats/${exampleId('mandate/territory-editor')}`,
      `/territoire/evenements/${event}/inscrits/nouvelle`,
    ]) {
      const { text } = await team.get(path);
      assert.equal(text.split(missingMailWords.title.fr).length - 1, 1, path);
    }
    await (await apiAs(world, 'territory-lead')).done('POST', '/memberships', { actorId, year: 2027 });
    await runTask(world, 'memberships');
    const record = await team.get(`/acteurs/${slug}`);
    record.shows(historyWords.unsentMail);
    record.lacks(historyWords.mail);
    const mailing = await openMail(team, await team.get('/territoire/contacts'), 'tout');
    assert.equal(mailing.root.querySelector('#addresses')?.text, email);
  },
);

onPeople('a registrant’s address that the mail server refuses is marked', async (world) => {
  const id = await publishEvent(await world.enter('mandate/territory-lead'), {});
  const visitor = world.visitor();
  await visitor.send((await visitor.get(`/agenda/${id}`)).form(agendaWords.register), {
    name: 'Bob',
    email: 'bob@exemple.invalid',
  });
  await deliverOutbox(world.ctx, { send: () => Promise.reject(new MailError('550 5.1.1', 'permanent')) });
  await storedRow(world, 'people.mail_refusal', { status: 'dead' });
});
