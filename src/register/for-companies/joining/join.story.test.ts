import assert from 'node:assert/strict';
import { frameWords } from '#kit/http/messages.ts';
import { companySettingsPath, joiningPath, joinPath } from '#register/community/companies/settings.rules.ts';
import { membershipTaskWords } from '#register/directory/inbox/messages.ts';
import { siteWords } from '#site/posts/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { outbox, storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { receiptWords } from '../submissions/messages.ts';
import { joiningWords as w } from './messages.ts';

const company = { name: 'Thau Aqua', kind: 'startup', author: 'Ana (fictive)' };

onPeople(
  'one page takes a membership, a listing and a subscription, each with its receipt',
  async (world) => {
    const [visitor, team] = [world.visitor(), await world.enter('mandate/territory-lead')];
    const email = 'ana@thau.invalid';
    const closed = await visitor.post(joinPath, { ...company, email, wish: 'membership' });
    assert.deepEqual(closed.refusals(), { wish: 'NOT_OFFERED' });
    await saveForm(team, companySettingsPath, {
      joining: 'everybody',
      'rates-1-category': 'Start-up',
      'rates-1-cents': '150',
    });
    const link = (await visitor.get('/')).root.querySelector(`.site-nav a[href="${joinPath}"]`);
    assert.equal(link?.text, frameWords.join.fr);
    const send = async (answers) => visitor.send((await visitor.get(joinPath)).form(w.send), answers);

    assert.deepEqual((await send({ email, kind: 'startup' })).refusals(), {
      name: 'REQUIRED',
      author: 'REQUIRED',
    });
    await send({ ...company, email });
    assert.equal(
      (await storedRow(world, 'register.submission', { email })).membership.rate.category,
      'Start-up',
    );
    const receipt = await storedMail(world, { to: email });
    assert.equal(receipt.subject, receiptWords.membership.subject.fr);
    assert.doesNotMatch(receipt.body, /Thau|Ana/);
    (await team.get('/mon-espace')).shows(membershipTaskWords.one.fr(company.name));

    await send({ ...company, wish: 'listing', email: 'bo@thau.invalid' });
    assert.equal(
      (await storedRow(world, 'register.submission', { email: 'bo@thau.invalid' })).membership,
      null,
    );
    assert.equal(
      (await storedMail(world, { to: 'bo@thau.invalid' })).subject,
      receiptWords.listing.subject.fr,
    );

    const fromNews = await visitor.follow(await visitor.get('/actualites'), siteWords.subscribe);
    await visitor.send(fromNews.form(w.send), { email: 'cy@thau.invalid' });
    assert.match((await storedMail(world, { to: 'cy@thau.invalid' })).body, /territoire\/rejoindre\//);
    assert.equal((await storedRows(world, 'register.submission')).length, 2);
  },
);

onPeople('a mailbox gets two receipts a day', async (world) => {
  const visitor = world.visitor();
  await saveForm(await world.enter('mandate/territory-lead'), companySettingsPath, { joining: 'everybody' });
  await visitor.post(joiningPath, { ...company, email: 'ana@thau.invalid' });
  for (const tag of 'abcd')
    await visitor.post(joinPath, { ...company, wish: 'listing', email: `ana+${tag}@thau.invalid` });
  assert.equal((await storedRows(world, 'register.submission')).length, 5);
  const recipients = (await outbox(world)).map((one) => one.to).filter((one) => one.startsWith('ana'));
  assert.deepEqual(recipients.sort(), ['ana+a@thau.invalid', 'ana@thau.invalid']);
});
