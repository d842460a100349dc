import assert from 'node:assert/strict';
import { mailSaying } from '#label/core/mail.messages.ts';
import { mandateWords } from '#people/mandates/messages.ts';
import { ownFigureWords } from '#register/for-companies/own-page/figures.messages.ts';
import { receiptWords } from '#register/for-companies/submissions/messages.ts';
import { campaignWords, invitationWords } from '#register/for-companies/survey/messages.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { decide, openItem } from '../../../test/harness/inbox-steps.ts';
import { waitAMinute } from '../../../test/harness/publishing-steps.ts';
import { outbox, storedRow } from '../../../test/harness/stored.ts';
import { answerSurvey, createSurvey } from '../../../test/harness/survey-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';

const linksOf = ({ body }: { body: string }): string[] =>
  (body.match(/https?:\/\/\S+/g) ?? []).map((url) => new URL(url).pathname);
const hasEnglishLinks = (mail: { body: string }): boolean =>
  linksOf(mail).length > 0 && linksOf(mail).every((path) => path.startsWith('/en/'));

onPeople(
  'an English reader gets the survey in English, and his pitch leaves the French one',
  async (world) => {
    const french = 'Des bières sans alcool.';
    const { id, manager, team, email } = await companyWithManager(world, { fields: { summary_fr: french } });
    const other = await companyWithManager(world, { name: 'Talvenor', email: 'ana@talvenor.invalid', team });
    await manager.send((await manager.get('/mon-compte')).form(mandateWords.save), { mailLang: 'en' });
    await createSurvey(team, {
      year: '2025',
      closesOn: '2027-02-28',
      title: 'Baromètre',
      titleEn: 'Barometer',
      message: 'Merci de nous répondre.',
    });
    waitAMinute(world);
    await team.send(
      (await team.get('/territoire/acteurs/selection/enquete?selection=tout')).form(invitationWords.send),
    );
    const mail = (await outbox(world, { to: email })).at(-1);
    assert.equal(mail.subject, 'Barometer');
    assert.ok(
      mail.body.startsWith(campaignWords.usualMessage.en) && mail.body.includes('Merci de nous répondre.'),
    );
    assert.ok(hasEnglishLinks(mail));
    assert.equal((await outbox(world, { to: other.email })).at(-1).subject, 'Baromètre');

    const english = 'We brew beer without alcohol.';
    await answerSurvey(world.visitor(), linksOf(mail)[0].slice(3), { summary_fr: english });
    await decide(team, await openItem(team, 'enquetes'), 'accept');
    assert.partialDeepStrictEqual(await storedRow(world, 'register.actor', { id }), {
      summary_fr: french,
      summary_en: english,
    });

    const form = (await manager.get('/en/mon-entreprise/chiffres?type=headcount')).form(ownFigureWords.send);
    await manager.send(form, { value: '12' });
    waitAMinute(world);
    await decide(team, await openItem(team, 'chiffres'), 'accept');
    assert.ok(hasEnglishLinks((await outbox(world, { to: email })).at(-1)));
    const said = { fr: 'Dossier', en: 'Application' };
    assert.ok(hasEnglishLinks(mailSaying(said, said, 'https://totem.invalid/candidatures/x').versions.en));
  },
);

onPeople('a newcomer who asked in English is invited in English, with an English pitch', async (world) => {
  const [email, pitch] = ['tom@wavely.invalid', 'We turn waves into power.'];
  const request = { name: 'Wavely', kind: 'startup', summary_fr: pitch, author: 'Tom', email };
  await world.visitor().post('/en/territoire/ajouter-mon-entreprise', request);
  waitAMinute(world);
  const team = await world.enter('mandate/territory-lead');
  await decide(team, await openItem(team, 'ajouts'), 'accept');
  const [receipt, ...replies] = await outbox(world, { to: email });
  assert.equal(receipt.subject, receiptWords.listing.subject.en);
  assert.deepEqual(replies.map(hasEnglishLinks), [true, true]);
  assert.partialDeepStrictEqual(await storedRow(world, 'register.actor', { name: 'Wavely' }), {
    summary_fr: null,
    summary_en: pitch,
  });
});
