import assert from 'node:assert/strict';
import { commitmentsOf } from '#evidence/public.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { signPledge } from '../../../../test/harness/dossier-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { editContact } from '../../../../test/harness/person-steps.ts';
import { waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import type { Answers } from '../../../../test/harness/seen-form.ts';
import {
  answerAllPairs,
  askFromTable,
  deliverLetterMail,
  linkOpens,
} from '../../../../test/harness/signatory-steps.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  contactAddress,
  importWorkshops,
  previewAnnouncement,
  signedPdf,
  signer,
  startExternal,
  uploadLetter,
} from '../../../../test/harness/support-steps.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { readFiling } from '../filing/queries.ts';
import { copyWords } from '../letters/copies/messages.ts';
import { deadlineWords } from '../letters/deadline/messages.ts';
import { fileWords } from '../letters/files/messages.ts';
import { listingWords } from '../letters/listing.messages.ts';
import { letterWords } from '../letters/messages.ts';
import { pairWords } from '../letters/pairs/messages.ts';
import { pledgeWords } from '../letters/pledge.messages.ts';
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
  await saveForm(lead, `${letters}/modele`, { summary: 'Un grand port.', model: 'Nous soutenons.' });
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
  assert.equal((await outbox(world)).length, before + 1, 'the signatory gets a copy');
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
    await lead.send(corrected.form(requestWords.remindAll), { reminded: [id] });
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
    const candidature = await findCandidature(world.ctx, dossier.split('/').at(-1));
    const { toFreeze } = await readFiling(world.ctx, candidature);
    assert.deepEqual(
      toFreeze.letters.map((one) => one.structure),
      ['Estival'],
    );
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
  for (const step of ['archiver', 'restaurer']) {
    await lead.post(`/acteurs/atelier-1/${step}`, {});
    (await visitor.get(dossier)).shows(filled(campaignWords.supporterCount, 1));
  }
  await separateProfile(lead, 'atelier-2');
  (await visitor.get(dossier)).shows(filled(campaignWords.supporterCount, 2));
});

async function correctPdf(world: World, letters: string, structure: string, answers: Answers): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: structure });
  (await lead.send((await lead.get(`${letters}/${id}/pdf`)).form(fileWords.save), answers)).withStatus(200);
}

for (const [name, status] of [
  [signer.name, 200],
  ['Gaston Roux', 422],
] as const)
  onPeople(`a kept PDF without an address goes back only to its own signatory: ${name}`, async (world) => {
    const { lead, dossier, invite, visitor } = await started(world);
    const { link } = await invite('Estival');
    await signPledge(visitor, await visitor.get(link), { ...signer, listed: true });
    await answerAllPairs(lead, await uploadLetter(lead, dossier, 'Estival SAS', { name }), 'second');
    (await visitor.send((await visitor.get(link)).withStatus(410).form(copyWords.renew))).withStatus(status);
    const mails = await deliverLetterMail(world);
    assert.deepEqual(
      mails.map((one) => one.to),
      status === 200 ? [email] : [],
    );
  });

onPeople('unticking the agreement on a kept PDF hides the name', async (world) => {
  const { lead, dossier, letters, invite, visitor } = await started(world);
  await signPledge(visitor, await visitor.get((await invite('Estival')).link), { ...signer, listed: true });
  await answerAllPairs(lead, await uploadLetter(lead, dossier, 'Estival SAS'), 'second');
  (await visitor.get(dossier)).shows('Estival');
  await correctPdf(world, letters, 'Estival SAS', { listed: false });
  (await visitor.get(dossier)).lacks('Estival');
});

onPeople('a request stays answered when another copy of its letter is kept', async (world) => {
  const { lead, dossier, invite } = await started(world);
  await invite('Helvane');
  await answerAllPairs(lead, await uploadLetter(lead, dossier, 'Helvane Technologies', { email }), 'same');
  waitAMinute(world);
  const list = await uploadLetter(lead, dossier, 'Helvane Technologies SAS', { email });
  (await answerAllPairs(lead, list, 'second')).shows(letterWords.answered).lacks(requestWords.remindAll);
});

onPeople(
  'correcting a contact closes the link of a copy that went to the mistyped address',
  async (world) => {
    const { lead, dossier } = await started(world);
    await importWorkshops(lead, 1);
    const mistyped = 'soizic.fictive@atelir.invalid';
    await editContact(world, lead, contactAddress(1), { name: signer.name, email: mistyped });
    await uploadLetter(lead, dossier, 'Atelier 1', { email: mistyped, copy: true });
    const [{ link }] = await deliverLetterMail(world);
    const corrected = 'soizic.fictive@atelier.invalid';
    await editContact(world, lead, mistyped, { email: corrected });
    await storedRow(world, 'label.letter_signatory', { email: corrected });
    assert.equal(await linkOpens(world, link), false);
  },
);

onPeople('a copy that waits is dropped when the team corrects its file or its signatory', async (world) => {
  const { lead, dossier, letters } = await started(world);
  const corrections = {
    Criée: { files: signedPdf('another') },
    Voilerie: { name: 'Gaston Roux', email: 'gaston@exemple.invalid' },
    Chantier: { capacity: 'Présidente' },
  };
  for (const [rank, [structure, answers]] of Object.entries(corrections).entries()) {
    await uploadLetter(lead, dossier, structure, { email: contactAddress(rank), copy: true });
    await correctPdf(world, letters, structure, answers);
  }
  assert.deepEqual(
    (await deliverLetterMail(world)).map((one) => one.to),
    [contactAddress(2)],
  );
});

onPeople('a letter signed for another profile does not show the one that was asked', async (world) => {
  const { lead, dossier, visitor } = await started(world);
  await importWorkshops(lead, 2);
  await askFromTable(
    world,
    lead,
    String((await storedRow(world, 'register.actor', { slug: 'atelier-1' }))['id']),
  );
  const [{ link }] = await deliverLetterMail(world);
  await signPledge(visitor, await visitor.get(link), { ...signer, structure: 'Atelier 2', listed: true });
  const shown = (await visitor.get(dossier)).root.querySelector('.campaign-supporters a');
  assert.match(shown?.getAttribute('href') ?? '', /atelier-2$/);
});

onPeople('a supporter that is not named is told that its pledge may be published', async (world) => {
  const { lead, dossier, visitor } = await started(world);
  await uploadLetter(lead, dossier, 'Groupe Muet', { ...pledge, email, copy: true });
  const [{ text, link }] = await deliverLetterMail(world);
  assert.ok(text.includes(pledgeWords.willBeFollowed.fr));
  (await visitor.get(link)).shows(listingWords.unlisted, pledgeWords.willBeFollowed);
});

onPeople(
  'a letter under review comes back by the reminder’s link, and by no other request’s',
  async (world) => {
    const { lead, letters, invite, visitor } = await started(world);
    const { link } = await invite('Estival');
    await visitor.send((await visitor.get(link)).form(letterSigningWords.preview), {
      ...signer,
      body: 'Mon propre texte.',
    });
    await lead.send((await lead.get(letters)).form(requestWords.remindAll));
    const [reminder] = await deliverLetterMail(world);
    assert.doesNotMatch((await visitor.get((await invite('Helvane')).link)).body, /Mon propre texte/);
    (await signPledge(visitor, await visitor.get(reminder.link), {})).shows('Mon propre texte.');
  },
);

onPeople(
  'nobody is reminded twice in a day, unless the deadline moved earlier, which the team is told',
  async (world) => {
    const { lead, dossier, letters, invite } = await started(world);
    const remind = async () => {
      await lead.send((await lead.get(letters)).form(requestWords.remindAll));
      return (await deliverLetterMail(world)).length;
    };
    await saveForm(lead, `${dossier}/externe/appel`, { closes: '2026-11-30' });
    await invite('Hélio Industries');
    assert.deepEqual([await remind(), await remind()], [1, 0]);
    await saveForm(lead, `${dossier}/externe/appel`, { closes: '2026-11-26' });
    for (const path of [letters, '/mon-espace'])
      (await lead.get(path)).shows(filled(deadlineWords.toldLater, 1));
    assert.equal(await remind(), 1);
    (await lead.get(letters)).lacks(filled(deadlineWords.toldLater, 1));
    (await uploadLetter(lead, dossier, 'Helio Industrie SAS'))
      .shows(pairWords.title)
      .lacks(requestWords.remindAll);
  },
);
