import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { nobody } from '#kit/context/viewer.ts';
import { isStored } from '#kit/files/file-store.ts';
import { missingMailWords } from '#kit/forms/mailed.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { signPledge } from '../../../../test/harness/dossier-steps.ts';
import { rehearsal } from '../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import type { Answers } from '../../../../test/harness/seen-form.ts';
import { answerAllPairs } from '../../../../test/harness/signatory-steps.ts';
import { leadOfNewTerritory } from '../../../../test/harness/site-steps.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  announcement,
  contactAddress,
  externalDossier,
  importWorkshops,
  previewAnnouncement,
  signedPdf,
  signer,
  startExternal,
  uploadLetter,
} from '../../../../test/harness/support-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onEmpty, onPeople, story, type World } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { caseWords } from '../../overview/case.messages.ts';
import { fileWords, teamFileRefusals } from '../letters/files/messages.ts';
import { listingWords } from '../letters/listing.messages.ts';
import { letterWords } from '../letters/messages.ts';
import { modelWords } from '../letters/model/messages.ts';
import { offerWords } from '../letters/offers/messages.ts';
import { pairWords } from '../letters/pairs/messages.ts';
import { requestRefusals, requestWords } from '../letters/requests/messages.ts';
import { letterSigningWords } from '../letters/signing.messages.ts';
import { campaignRefusals, campaignWords as w } from './messages.ts';

const everyone = '/territoire/acteurs/selection/soutien?selection=tout';
const email = 'soizic@exemple.invalid';

async function started(world: World): Promise<{ lead: Visitor; dossier: string; letters: string }> {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  return { lead, dossier, letters: `${dossier}/dossier/lettres` };
}

async function mailedLink(world: World, to: string, pattern = /\/lettres\/[\w-]{43}/): Promise<string> {
  return pattern.exec((await outbox(world, { to })).map((one) => one.body).join())?.[0] ?? assert.fail(to);
}

const offerLink = (world: World, to = email): Promise<string> =>
  mailedLink(world, to, /\/lettres\/propositions\/[\w-]{43}/);

async function announce(lead: Visitor, dossier: string): Promise<void> {
  await lead.send((await previewAnnouncement(lead, dossier)).form(w.publish));
}

async function offer(visitor: Visitor, dossier: string, answers: Answers = {}): Promise<SeenPage> {
  const form = (await visitor.get(`${dossier}/soutenir`)).form(offerWords.send);
  return visitor.send(form, { structure: 'Voilerie du Cap', ...signer, email, listed: true, ...answers });
}

async function isHiddenFrom(reader: Visitor, ...paths: string[]): Promise<void> {
  for (const path of paths) assert.ok([303, 403, 404].includes((await reader.raw(path)).status), path);
}

onPeople(
  'fifty organisations are asked at once, and those who have not answered are reminded',
  async (world) => {
    const { lead, dossier, letters } = await started(world);
    await importWorkshops(lead, 50, 'Sans Contact;Start-up;Brest;\n');
    const page = await lead.get(everyone);
    page.shows(requestWords.noAddress);
    const texts = { summary: 'Un port pour les start-up.', model: '{organisation} soutient ce projet.' };
    const refused = await lead.send(page.form(requestWords.send), { ...texts, message: 'Bonjour {prenom},' });
    assert.deepEqual(refused.refusals(requestRefusals), { message: 'FIELD_UNKNOWN' });
    for (const _twice of [1, 2])
      (
        await lead.send(page.form(requestWords.send), { ...texts, message: 'Merci à {organisation}.' })
      ).withStatus(200);
    assert.equal((await outbox(world, { body: 'Merci à Atelier' })).length, 50);
    (await lead.get(everyone)).shows(requestWords.nobody, requestWords.asked);

    await lead.send((await lead.get(`${letters}/modele`)).form(modelWords.save), {
      summary: 'Un port ouvert.',
    });
    const [visitor, link] = [world.visitor(), await mailedLink(world, contactAddress(1))];
    const asked = await visitor.get(link);
    asked.shows('Un port ouvert.');
    const word = unzipSync(await visitor.download(`${link}/modele.docx`))['word/document.xml'];
    assert.match(new TextDecoder().decode(word), /Atelier 1 soutient/);
    const reminder = (await lead.get(letters)).form(requestWords.remindAll);
    (await signPledge(visitor, asked, signer)).shows('Atelier 1 soutient ce projet.');
    const list = await uploadLetter(lead, dossier, 'ATELIER 2');
    list.shows(filled(requestWords.received, 2), filled(requestWords.awaited, 48));
    for (const form of [list.form(requestWords.remindAll), reminder])
      await lead.send(form, { reminder: 'Plus que trois jours.' });
    assert.equal((await outbox(world, { body: 'Plus que trois jours.' })).length, 2 * 48);

    const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: 'Atelier 3' });
    assert.match((await lead.get(`${letters}/${id}/adresse`)).body, /Merci à \{organisation\}/);
    await lead.send(list.form(requestWords.withdraw), { withdrawn: [String(id)] });
    (await visitor.get(await mailedLink(world, contactAddress(3)))).withStatus(410);
  },
);

onPeople('a signed PDF is corrected, filed and zipped, and only its readers get it', async (world) => {
  const { lead, dossier, letters } = await started(world);
  const photo = await uploadLetter(lead, dossier, 'Banque du Port', { files: new File(['x'], 'scan.docx') });
  assert.deepEqual(photo.refusals(teamFileRefusals), { files: 'FILE_TYPE_NOT_ALLOWED' });
  const list = await uploadLetter(lead, dossier, 'Banque du Port');
  list.shows(filled(fileWords.addedBy, 'Responsable 1 (fictif)'));
  assert.deepEqual((await uploadLetter(lead, dossier, 'Banque du Port')).refusals(teamFileRefusals), {
    files: 'SAME_FILE',
  });
  const letter = await lead.follow(list, letterWords.read);
  const correct = async (answers: Answers): Promise<SeenPage> =>
    lead.send((await lead.follow(letter, fileWords.correct)).form(fileWords.save), answers);
  await correct({ files: signedPdf('corrigée') });
  await correct({ capacity: 'Présidente' });

  await lead.send(list.form(letterWords.invite), { structure: 'Criée', email });
  const [visitor, link] = [world.visitor(), await mailedLink(world, email)];
  const form = (await visitor.follow(await visitor.get(link), fileWords.send)).form(fileWords.save);
  (await visitor.send(form, { ...signer, files: signedPdf('criée') })).shows(letterSigningWords.signedTitle);
  assert.match(Buffer.from(await visitor.download(`${link}/lettre.pdf`)).toString(), /%criée/);
  const { id } = await storedRow(world, 'label.letter_invitation', { recipient_email: email });
  (await lead.get(`${letters}/${id}/pdf`)).lacks(fileWords.save);

  const late = (await lead.follow(letter, fileWords.correct)).form(fileWords.save);
  await lead.send((await lead.get(`${dossier}/externe/depot`)).form(externalWords.save));
  assert.deepEqual((await lead.send(late)).refusals(teamFileRefusals), { _form: 'FILE_CLOSED' });
  const zip = unzipSync(await lead.download(`${dossier}/depots/1/dossier.zip`));
  const pdfs = Object.entries(zip).filter(([name]) => name.includes('-lettre-'));
  assert.deepEqual(pdfs.map(([, bytes]) => Buffer.from(bytes).toString().trim().split('%').at(-1)).sort(), [
    'corrigée',
    'criée',
  ]);

  await announce(lead, dossier);
  const { person } = await ownProgramme(world);
  const rival = await person('Erwan', ['territory_lead', 'iroise']);
  for (const reader of [visitor, rival, await person('Bruno', ['programme_office', 'office'])])
    await isHiddenFrom(reader, letter.path, `${letter.path}/lettre.pdf`, `${letter.path}/pdf`);
  await isHiddenFrom(rival, `${await startExternal(rival)}/dossier/lettres/${id}/lettre.pdf`);
});

onPeople('an announcement publishes what its lead saw, and nothing else of the draft', async (world) => {
  const { lead, dossier, letters } = await started(world);
  const visitor = world.visitor();
  await uploadLetter(lead, dossier, 'Discrète');
  await uploadLetter(lead, dossier, 'Affichée', { listed: true });
  const files = new File([readFileSync('example/dossier-plan.jpg')], 'plan.jpg');
  const stale = await previewAnnouncement(lead, dossier, { ...announcement, files, alt: 'Un plan' });
  await isHiddenFrom(visitor, dossier, `${dossier}/image.jpg`, `${dossier}/soutenir`);
  (await visitor.get('/candidatures')).lacks(externalDossier.title);
  const editor = await world.enter('mandate/territory-editor');
  (await previewAnnouncement(editor, dossier, { hashtag: 'CapArmor' })).shows(w.leadPublishes);
  const refused = await lead.send(stale.form(w.publish));
  assert.equal(refused.status, 422);
  refused.shows(campaignRefusals.PREVIEW_STALE);
  (await lead.send(refused.form(w.publish))).shows(w.isPublic);

  const changed = await previewAnnouncement(lead, dossier, { why: 'Pas encore relu.' });
  await lead.send((await lead.get(`${letters}/modele`)).form(modelWords.save), {
    summary: 'Pas encore relu.',
    model: 'Pas encore relu.',
  });
  const page = await visitor.follow(await visitor.get('/candidatures'), externalDossier.title);
  page.shows('#CapArmor', announcement.why, 'Affichée');
  for (const { body } of [page, await visitor.follow(page.find('region', w.join), offerWords.support)])
    assert.doesNotMatch(body, /Pas encore relu|Discrète|Soizic|Brouillon|Votre projet/);
  assert.equal((await visitor.raw(`${dossier}/image.jpg`, { method: 'HEAD' })).status, 200);
  const below = [
    'dossier',
    'dossier.pdf',
    'lettres',
    'fil',
    'suivi',
    'engagements',
    'dossier/annonce/image.jpg',
  ];
  await isHiddenFrom(visitor, ...below.map((path) => `${dossier}/${path}`));

  const letter = await lead.follow(
    (await lead.get(letters)).row(letterWords.title, 'Affichée'),
    letterWords.read,
  );
  await lead.send(letter.form(listingWords.hide));
  (await visitor.get(dossier)).lacks('Affichée');
  await lead.send(changed.form(w.unpublish));
  await isHiddenFrom(visitor, dossier, `${dossier}/image.jpg`, `${dossier}/soutenir`);
});

onPeople('an offered letter counts once its address is confirmed and the team accepts it', async (world) => {
  const { lead, dossier, letters } = await started(world);
  await announce(lead, dossier);
  const visitor = world.visitor();
  await offer(visitor, dossier, { files: signedPdf('voilerie') });
  const own = await visitor.get(await offerLink(world));
  (await lead.get(`${letters}/propositions`)).shows(offerWords.none);
  const confirmed = await visitor.send(own.form(offerWords.confirm));
  const stale = await lead.follow(await lead.get(letters), filled(offerWords.toRead, 1));
  (await lead.get('/mon-espace')).shows(filled(offerWords.toRead, 1));
  await visitor.send(confirmed.form(offerWords.saveChanges), { capacity: 'Gérante' });
  const current = (await lead.send(stale.form(offerWords.accept))).withStatus(422);
  current.shows('Gérante');
  await lead.send((await lead.get(stale.path)).form(offerWords.decline));
  (await visitor.get(dossier)).lacks('Voilerie du Cap');
  const list = await lead.send((await lead.get(stale.path)).form(offerWords.accept));
  (await visitor.get(dossier)).shows('Voilerie du Cap');

  const link = await mailedLink(world, email);
  assert.match(Buffer.from(await visitor.download(`${link}/lettre.pdf`)).toString(), /%voilerie/);
  await visitor.send((await visitor.get(link)).form(listingWords.hide));
  await lead.post(`${(await lead.follow(list, letterWords.read)).path}/affichage`, { listed: 'yes' });
  (await visitor.get(dossier)).lacks('Voilerie du Cap');

  for (const status of [200, 200, 429]) (await offer(visitor, dossier)).withStatus(status);
  await offer(visitor, dossier, { email: contactAddress(1) });
  await visitor.send(
    (await visitor.get(await offerLink(world, contactAddress(1)))).form(offerWords.withdraw),
  );
  assert.equal((await storedRows(world, 'label.letter_offer')).length, 3);
  const form = (await visitor.get(`${dossier}/soutenir`)).form(offerWords.send);
  await lead.send((await previewAnnouncement(lead, dossier, { takesOffers: false })).form(w.publish));
  (await visitor.send(form, { structure: 'Tardive', ...signer, email: contactAddress(2) })).withStatus(422);
  world.at('2026-12-01T09:00:00Z');
  await runTask(world, 'retention.letter-offers');
  assert.equal((await storedRow(world, 'label.letter_offer'))['state'], 'accepted');
});

onEmpty(
  'without a mail server, requests are recorded, letters arrive, and nothing is queued',
  async (world) => {
    const lead = await leadOfNewTerritory({ ...world, parts: { ...world.parts, demo: false } }, 'Armor');
    await importWorkshops(lead, 2);
    (await lead.get(everyone)).shows(requestWords.noDraft);
    const dossier = await startExternal(lead);
    const list = await lead.send((await lead.get(everyone)).form(requestWords.record), {
      summary: 'Un port.',
    });
    list.shows(missingMailWords.title, requestWords.addresses);
    list.lacks(letterWords.remind, letterWords.invite, letterWords.expired);
    await announce(lead, dossier);
    (
      await offer(world.visitorWithoutMail(), dossier, {
        structure: 'Atelier 1',
        files: signedPdf('sans courriel'),
      })
    ).shows(offerWords.waiting);
    const offers = await lead.get(`${list.path}/propositions`);
    offers.shows(offerWords.uncheckedAddress);
    (await lead.send(offers.form(offerWords.accept))).shows(
      filled(requestWords.received, 1),
      filled(requestWords.awaited, 1),
    );
    const received = await lead.get(list.path);
    for (const page of [received, await lead.follow(received, letterWords.read)])
      page.shows(fileWords.acceptedBy.fr('').trim()).lacks(fileWords.addedBy.fr('').trim());
    assert.deepEqual(await outbox(world), []);
    assert.ok((await world.visitor().get('/sitemap.xml')).body.includes(dossier));
  },
);

onPeople('erasing a signatory removes their name, their offers and their PDFs', async (world) => {
  const { lead, dossier } = await started(world);
  await announce(lead, dossier);
  await offer(world.visitor(), dossier);
  await uploadLetter(lead, dossier, 'Avec adresse', { email });
  await uploadLetter(lead, dossier, 'Même signataire');
  const list = await uploadLetter(lead, dossier, 'Autre signataire', { name: 'Yann Fictif' });
  const keptFiles = async (): Promise<number> => {
    const rows = await storedRows(world, 'label.letter');
    return (
      await Promise.all(rows.map((row) => isStored(world.ctx.files, String(row['file_sha256']))))
    ).filter(Boolean).length;
  };
  const { id } = await storedRow(world, 'label.letter_offer');
  const sameName = await storedRow(world, 'label.letter', { structure_name: 'Même signataire' });
  assert.ok(
    (
      await erasePerson({ ...world.ctx, requester: undefined }, nobody, {
        id: String(id),
        once: 'erase-signatory',
        ticked: [String(sameName['id'])],
      })
    ).ok,
  );
  for (const text of [email, signer.name]) assert.deepEqual(await tablesWith(world, text), []);
  assert.equal(await keptFiles(), 1);
  await runTask(world, 'retention.letter-files');
  assert.equal(await keptFiles(), 1);

  const letter = await lead.follow(list.row(letterWords.title, 'Autre signataire'), letterWords.read);
  (await lead.send(letter.form(fileWords.eraseNow))).shows(fileWords.erased);
  assert.deepEqual([await tablesWith(world, 'Yann Fictif'), await keptFiles()], [[], 0]);
  await isHiddenFrom(lead, `${letter.path}/lettre.pdf`);
});

story(
  'for a call of this site, the page has the chosen figures, and gains its record once filed',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const set = (columns: string): Promise<unknown> =>
      sqlOn(world, `update label.candidature set ${columns} where slug = 'digital-grenoble-repetition'`);
    await set("known_from = 'deposit'");
    await uploadLetter(lead, rehearsal, 'Discrète');
    const form = await lead.follow(await lead.get(rehearsal), w.announce);
    const indicator = form.root.querySelector('[name=indicators]')?.getAttribute('value') ?? assert.fail();
    const preview = await lead.send(form.form(w.showPreview), {
      ...announcement,
      blocks: ['map'],
      indicators: [indicator],
    });
    await lead.send(preview.form(w.publish));
    const page = await visitor.get(rehearsal);
    assert.equal(page.root.querySelectorAll('.campaign .key-figures li').length, 1);
    page.lacks(caseWords.procedure);
    await isHiddenFrom(visitor, `${rehearsal}/fil`, `${rehearsal}/lettres`);
    await set("known_from = 'opening', state = 'filed'");
    const filed = await visitor.get(`/en${rehearsal}`);
    filed.shows(announcement.hashtag, w.map, caseWords.procedure);
    filed.lacks('Discrète');
  },
);

for (const [structure, choice, kept] of [
  ['Atelier 1 SAS', 'first', 1],
  ['Atelier 2', 'different', 2],
] as const)
  onPeople(`a signatory who also uses the public form is a likely duplicate: ${structure}`, async (world) => {
    const { lead, dossier, letters } = await started(world);
    await importWorkshops(lead, 2);
    await announce(lead, dossier);
    const visitor = world.visitor();
    await lead.send((await lead.get(letters)).form(letterWords.invite), {
      structure: 'Atelier 1',
      email: contactAddress(1),
    });
    await signPledge(visitor, await visitor.get(await mailedLink(world, contactAddress(1))), signer);
    waitAMinute(world);
    await offer(visitor, dossier, { structure });
    await visitor.send((await visitor.get(await offerLink(world))).form(offerWords.confirm));
    const offers = (await lead.get(`${letters}/propositions`)).shows(pairWords.likelyDuplicate);
    const list = (await lead.send(offers.form(offerWords.accept))).shows(pairWords.title);
    (await answerAllPairs(lead, list, choice))
      .shows(filled(requestWords.received, kept))
      .lacks(pairWords.title);
  });
