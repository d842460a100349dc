import assert from 'node:assert/strict';
import { commitmentsOf } from '#evidence/public.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { signPledge } from '../../../test/harness/dossier-steps.ts';
import { mergeProfiles, separateProfile } from '../../../test/harness/merge-steps.ts';
import { waitAMinute } from '../../../test/harness/publishing-steps.ts';
import { answerAllPairs, deliverLetterMail, linkOpens } from '../../../test/harness/signatory-steps.ts';
import { outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import {
  contactAddress,
  importWorkshops,
  previewAnnouncement,
  signer,
  startExternal,
  uploadLetter,
} from '../../../test/harness/support-steps.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { copyWords } from '../letters/copies/messages.ts';
import { deadlineWords } from '../letters/deadline/messages.ts';
import { listingWords } from '../letters/listing.messages.ts';
import { letterWords } from '../letters/messages.ts';
import { pairWords } from '../letters/pairs/messages.ts';
import { refusalWords } from '../letters/refusals/messages.ts';
import { requestRefusals, requestWords } from '../letters/requests/messages.ts';
import { letterSigningWords } from '../letters/signing.messages.ts';
import { campaignWords } from './messages.ts';

const email = 'soizic@exemple.invalid';
const pledge = { promise: 'cash', promise_wording: 'Financer le lieu', promise_amount: '20000' };
const neededBy = (day: string, lang: 'fr' | 'en' = 'fr') =>
  deadlineWords.neededBy[lang](formatPartialDate(day, lang));

async function started(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  await lead.send((await previewAnnouncement(lead, dossier)).form(campaignWords.publish));
  const letters = `${dossier}/dossier/lettres`;
  const invite = async (structure: string, answers = {}) => {
    await lead.send((await lead.get(letters)).form(letterWords.invite), { structure, email, ...answers });
    waitAMinute(world);
    return (await deliverLetterMail(world))[0];
  };
  return { lead, dossier, letters, invite, visitor: world.visitor() };
}

onPeople('a supporter learns the deadline, gets a copy, and gets a new link later', async (world) => {
  const { lead, dossier, letters, invite, visitor } = await started(world);
  await saveForm(lead, `${dossier}/externe/appel`, { closes: '2026-11-30' });
  const asked = await invite('Voilerie', { message: 'Bonjour à tous,\nOn compte sur vous.' });
  assert.equal(asked.text.split('\n\n')[1], neededBy('2026-11-30'));
  await saveForm(lead, `${letters}/modele`, { summary: 'Un port.', neededBy: '2026-11-25' });
  // A post of release 0.8 has no such field.
  await lead.post(`${letters}/modele`, { summary: 'Un grand port.', model: 'Nous soutenons.' });
  for (const path of [asked.link, `${asked.link}/pdf`, dossier, `${dossier}/soutenir`])
    (await visitor.get(path)).shows(neededBy('2026-11-25'));
  const english = await invite('Harbour', { lang: 'en', email: contactAddress(1) });
  assert.equal(english.text.split('\n\n')[1], neededBy('2026-11-25', 'en'));
  world.at('2026-11-26T09:00:00Z');
  await signPledge(visitor, (await visitor.get(asked.link)).shows(neededBy('2026-11-30')), {
    ...signer,
    ...pledge,
    listed: true,
  });
  const [thanks] = await deliverLetterMail(world);
  for (const text of ['Nous soutenons.', pledge.promise_wording, formatAmount(2_000_000n, 'fr')])
    assert.ok(thanks.text.includes(text), text);
  assert.ok(
    Buffer.from(await visitor.download(`${thanks.link}/lettre.pdf`)).equals(thanks.attachments[0].content),
  );

  world.at('2027-01-02T09:00:00Z');
  const renew = async (link: string) =>
    visitor.send((await visitor.get(link)).withStatus(410).form(copyWords.renew));
  (await renew(asked.link)).shows(copyWords.renewed);
  const [again] = await deliverLetterMail(world);
  assert.equal(again.to, email);
  await visitor.send((await visitor.get(again.link)).form(listingWords.hide));
  (await visitor.get(dossier)).lacks('Voilerie');
  for (const status of [200, 200, 200, 429]) (await renew(english.link)).withStatus(status);
  const [{ link }] = await deliverLetterMail(world);
  const before = (await outbox(world)).length;
  await visitor.post(link, { ...signer, structure: 'Harbour', body: 'Yes.', step: 'sign', version: '0' });
  (await visitor.get(link)).shows(letterSigningWords.signedTitle);
  assert.equal((await outbox(world)).length, before, 'a post of release 0.8 mails nobody');
});

onPeople(
  'a request that bounced goes to a corrected address, and one that is declined is left alone',
  async (world) => {
    const { lead, letters, invite, visitor } = await started(world);
    await invite('Dalmire', { email: 'inconnu@dalmire.invalid' });
    const row = async () => (await lead.get(letters)).row(letterWords.title, 'Dalmire');
    const address = await lead.follow(
      (await row()).shows(letterWords.undelivered),
      requestWords.otherAddress,
    );
    assert.deepEqual((await lead.send(address.form(requestWords.sendNow))).refusals(requestRefusals), {
      email: 'NO_MAILINGS',
    });
    const list = await lead.send(address.form(requestWords.sendNow), { email });
    const [{ link }] = await deliverLetterMail(world);
    const { id } = await storedRow(world, 'label.letter_invitation');
    const recorded = await lead.send(list.form(refusalWords.save), { declined: [id] });
    (await row()).shows(letterWords.declined);
    const corrected = await lead.send(recorded.form(refusalWords.save), { declined: [] });
    await lead.send(corrected.form(requestWords.remindAll));
    await visitor.send((await visitor.get(link)).form(refusalWords.decline));
    assert.deepEqual(await deliverLetterMail(world), [], 'the reminder that waited is dropped');
    await lead.post(`${letters}/refus`, {});
    (await row()).shows(letterWords.declined).lacks(letterWords.remind);
    await lead.send((await lead.get(address.path)).form(requestWords.sendNow), { email: contactAddress(1) });
    assert.equal(await linkOpens(world, link), false);
  },
);

onPeople(
  'of a letter that came twice, the PDF can be kept, with its pledge and its signatory’s choice',
  async (world) => {
    const { lead, dossier, invite, visitor } = await started(world);
    const { link } = await invite('Estival');
    await invite('Club du Port');
    await signPledge(visitor, await visitor.get(link), { ...signer, ...pledge });
    const list = await uploadLetter(lead, dossier, 'Estival SAS', { ...pledge, email, listed: true });
    (await lead.get(`${dossier}/externe/depot`)).shows(pairWords.warning);
    const kept = await answerAllPairs(lead, list, 'second');
    kept.shows(filled(requestWords.received, 1), filled(requestWords.awaited, 1)).lacks(pairWords.title);
    const [{ candidature_id }] = await storedRows(world, 'label.letter');
    const commitments = await commitmentsOf(world.ctx, `label/candidature/${candidature_id}`);
    assert.deepEqual(
      commitments.map((one) => [one.owner, one.now.amountCents]),
      [['Estival SAS', 2_000_000n]],
    );
    (await visitor.get(dossier)).lacks('Estival');
    await visitor.send((await visitor.get(link)).withStatus(410).form(copyWords.renew));
    const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: 'Estival SAS' });
    await lead.send(kept.form(copyWords.send), { copies: [id] });
    const mails = await deliverLetterMail(world);
    assert.deepEqual(
      mails.map((one) => /%Estival SAS/.test(Buffer.from(one.attachments[0].content).toString())),
      [true, true],
    );
    assert.ok(await linkOpens(world, mails[0].link));
  },
);

onPeople(
  'a letter under another name is proposed as the answer, and that can be corrected',
  async (world) => {
    const { lead, dossier, invite } = await started(world);
    await invite('Helvane');
    const list = (await uploadLetter(lead, dossier, 'Helvane Technologies', { email, copy: true })).lacks(
      requestWords.remindAll,
    );
    assert.equal((await deliverLetterMail(world))[0].to, email);
    const answered = (await lead.send(list.form(pairWords.save))).lacks(
      requestWords.remindAll,
      pairWords.title,
    );
    const name = answered.root.querySelector('input[value=different]')?.getAttribute('name');
    (await lead.send(answered.form(pairWords.change), { [name]: 'different' })).shows(requestWords.remindAll);
  },
);

onPeople('merged profiles are one supporter, until they are separated', async (world) => {
  const { lead, dossier, visitor } = await started(world);
  await importWorkshops(lead, 2);
  for (const name of ['Atelier 1', 'Atelier 2']) await uploadLetter(lead, dossier, name, { listed: true });
  await mergeProfiles(lead, ['atelier-1', 'atelier-2'], 'Atelier 1');
  (await visitor.get(dossier)).shows(filled(campaignWords.supporterCount, 1));
  await separateProfile(lead, 'atelier-2');
  (await visitor.get(dossier)).shows(filled(campaignWords.supporterCount, 2));
});
