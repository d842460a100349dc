import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sql } from 'kysely';
import { peopleWords } from '#company/people/messages.ts';
import { record } from '#journal/record.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { eraseRefusals, privacyWords } from '#people/privacy/messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { eraseAddress, publishEvent } from '../../../../test/harness/community-steps.ts';
import { companyWithManager, openPerson } from '../../../../test/harness/company-steps.ts';
import { signPledge } from '../../../../test/harness/dossier-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { editContact, unsubscribeAddress } from '../../../../test/harness/person-steps.ts';
import { waitAMinute } from '../../../../test/harness/publishing-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import {
  askFromTable,
  filedLetterNames,
  letterWithPdf,
  linkOpens,
  mailedLetterLinks,
  openErasure,
  recordFiling,
  sendLetterPdf,
} from '../../../../test/harness/signatory-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { previewAnnouncement, signedPdf, startExternal } from '../../../../test/harness/support-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { erasureWords, fileWords } from '../letters/files/messages.ts';
import { letterRefusals, letterWords } from '../letters/messages.ts';
import { offerWords } from '../letters/offers/messages.ts';
import { requestWords } from '../letters/requests/messages.ts';
import { campaignWords } from './messages.ts';

const zoe = { name: 'Zoé Blanc', email: 'zoe@ubrac.invalid' };
const gaston = 'Gaston Vidal';

async function start(world: World) {
  const [api, lead] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const dossier = await startExternal(lead);
  const letters = `${dossier}/dossier/lettres`;
  const latestLink = async () => (await mailedLetterLinks(world)).at(-1) ?? assert.fail('no link');
  /** Adds a company with this contact, and asks it. */
  const ask = async (name: string, contact: { name?: string; email: string }) => {
    waitAMinute(world);
    const company = await api.done('POST', '/actors', { name, kind: 'startup' });
    await api.done('POST', '/contacts', { actorId: company.id, ...contact });
    await askFromTable(world, lead, company.id);
    const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: name });
    return { company, row: `${letters}/${id}`, link: (await latestLink()).link };
  };
  const add = (structure: string, name: string, email = '') =>
    sendLetterPdf(lead, `${letters}/ajout`, structure, { structure, name, email });
  return { api, lead, dossier, letters, ask, add, latestLink };
}

onPeople(
  'an erasure lists the person’s letters, deletes them, and leaves the others as filed',
  async (world) => {
    const { lead, dossier, ask, add } = await start(world);
    await add('Club', zoe.name, zoe.email);
    const { row, link } = await ask('Ubrac', zoe);
    await sendLetterPdf(lead, `${row}/pdf`, 'Ubrac', { name: gaston });
    assert.equal((await world.visitor().raw(`${link}/lettre.pdf`)).status, 404);
    await add('Rive', zoe.name, 'zblanc@rive.invalid');
    await add('Cercle', zoe.name);
    await recordFiling(lead, dossier);
    const { Ubrac, Rive } = await filedLetterNames(lead, dossier);

    const administrator = await world.enter('mandate/administrator');
    const stale = await openErasure(administrator, zoe.email);
    stale.shows(privacyWords.documents, 'Club', erasureWords.filed).lacks(gaston, erasureWords.unfiled);
    await add('Amicale', zoe.name, zoe.email);
    const page = await administrator.send(stale.form(privacyWords.erase), { confirm: true });
    assert.deepEqual(page.refusals(eraseRefusals), { _form: 'DOCUMENTS_CHANGED' });
    page.shows('Amicale', erasureWords.unfiled, privacyWords.doubtfulDocuments);
    const { id } = await storedRow(world, 'label.letter', { structure_name: 'Cercle' });
    await administrator.send(page.form(privacyWords.erase), { confirm: true, [`document-${id}`]: true });

    for (const mark of ['Club', 'Amicale', 'Cercle'])
      assert.deepEqual(await letterWithPdf(world, mark), [null, false]);
    assert.deepEqual(await letterWithPdf(world, 'Ubrac'), [gaston, true]);
    assert.deepEqual(await filedLetterNames(lead, dossier), { Ubrac, Rive });
    assert.deepEqual(await tablesWith(world, zoe.email), []);
    const { obligations } = await readObligations(world.ctx, neverRestored);
    assert.equal(obligations['label.letter_signatory']?.length, 3);

    const letter = (await lead.get(row)).shows(erasureWords.filed);
    await lead.send(letter.form(fileWords.eraseNow));
    assert.deepEqual(await letterWithPdf(world, 'Ubrac'), [null, false]);
  },
);

onPeople('a director’s letter is not the contact’s, however she sends it', async (world) => {
  const { lead, dossier, letters, ask } = await start(world);
  const { link } = await ask('Ubrac', zoe);
  await sendLetterPdf(world.visitor(), `${link}/pdf`, 'link', { name: gaston });
  const other = await ask('Molvia', zoe);
  // The form of release 0.8 proposed the contact's address.
  await sendLetterPdf(lead, `${other.row}/pdf`, 'team', { name: gaston, email: zoe.email });
  await lead.send((await previewAnnouncement(lead, dossier)).form(campaignWords.publish));
  const visitor = world.visitorWithoutMail();
  await visitor.send((await visitor.get(`${dossier}/soutenir`)).form(offerWords.send), {
    structure: 'Gravix',
    name: gaston,
    capacity: 'Direction',
    email: zoe.email,
    files: signedPdf('offer'),
  });
  await lead.send((await lead.get(`${letters}/propositions`)).form(offerWords.accept));
  await eraseAddress(world, zoe.email);
  for (const mark of ['link', 'team', 'offer'])
    assert.deepEqual(await letterWithPdf(world, mark), [gaston, true]);
  assert.deepEqual([await tablesWith(world, zoe.email), await linkOpens(world, link)], [[], false]);
});

onPeople(
  'a PDF from an address without a name stays unless the address spells its signatory',
  async (world) => {
    const { lead, dossier, ask } = await start(world);
    const nameless = await ask('Ubrac', { email: 'zoe.blanc@ubrac.invalid' });
    await sendLetterPdf(world.visitor(), `${nameless.link}/pdf`, 'director', { name: gaston });
    const spelled = await ask('Molvia', { email: 'paul.rey@molvia.invalid' });
    await sendLetterPdf(world.visitor(), `${spelled.link}/pdf`, 'own', { name: 'Paul Rey' });
    await recordFiling(lead, dossier);
    const administrator = await world.enter('mandate/administrator');
    (await openErasure(administrator, 'zoe.blanc@ubrac.invalid'))
      .shows(privacyWords.doubtfulDocuments)
      .lacks(privacyWords.documents, privacyWords.namedWithoutAccount.fr(gaston));
    await eraseAddress(world, 'zoe.blanc@ubrac.invalid');
    await eraseAddress(world, 'paul.rey@molvia.invalid');
    assert.deepEqual(await letterWithPdf(world, 'director'), [gaston, true]);
    assert.deepEqual(await letterWithPdf(world, 'own'), [null, false]);
    (await administrator.get('/donnees-personnelles?q=Vidal')).shows(privacyWords.signatoryWithoutAddress);
  },
);

onPeople(
  'an erasure takes a letter signed by the person’s own link, and keeps a doubtful PDF',
  async (world) => {
    const { lead, letters, ask, latestLink } = await start(world);
    const typed = await ask('Ubrac', { email: 'contact@ubrac.invalid' });
    const visitor = world.visitor();
    await signPledge(visitor, await visitor.get(typed.link), { name: 'Maud Perrin', capacity: 'Direction' });
    await storedRow(world, 'label.letter_signatory', { name: 'Maud Perrin' });
    await eraseAddress(world, 'contact@ubrac.invalid');
    assert.deepEqual(await tablesWith(world, 'Maud Perrin'), []);

    for (const structure of ['page', 'post']) {
      waitAMinute(world);
      const email = `direction@${structure}.invalid`;
      await lead.send((await lead.get(letters)).form(letterWords.invite), { structure, email });
      await sendLetterPdf(world.visitor(), `${(await latestLink()).link}/pdf`, structure, { name: gaston });
    }
    const administrator = await world.enter('mandate/administrator');
    const page = await openErasure(administrator, 'direction@page.invalid');
    await administrator.send(page.form(privacyWords.erase), { confirm: true });
    const { path } = await openErasure(administrator, 'direction@post.invalid');
    (await administrator.post(path, { confirm: 'yes' })).shows(privacyWords.done);
    for (const mark of ['page', 'post']) assert.deepEqual(await letterWithPdf(world, mark), [gaston, true]);
  },
);

onPeople('an address listed under a role is that of the signatory whom it spells', async (world) => {
  const { lead, ask } = await start(world);
  for (const [mark, name, email] of [
    ['Role', 'Direction générale', 'paul.rey@molvia.invalid'],
    ['Relative', 'Anne Rey', 'rey@pirvo.invalid'],
  ]) {
    const { row } = await ask(mark, { name, email });
    await sendLetterPdf(lead, `${row}/pdf`, mark, { name: 'Paul Rey', email });
    await eraseAddress(world, email);
  }
  assert.deepEqual(await letterWithPdf(world, 'Role'), [null, false]);
  assert.deepEqual(await letterWithPdf(world, 'Relative'), ['Paul Rey', true]);
});

onPeople('a letter’s page erases each of its signatories separately', async (world) => {
  const { lead, letters, add } = await start(world);
  await add('Rive', gaston);
  const row = `${letters}/${(await storedRow(world, 'label.letter_invitation')).id}`;
  await sendLetterPdf(lead, `${row}/pdf`, 'second', { name: 'Hélène Roux' });
  await sendLetterPdf(lead, `${row}/pdf`, 'third', { name: 'ROUX Hélène' });
  (await lead.get(row)).shows(fileWords.erase.fr(gaston), fileWords.erase.fr('ROUX Hélène'));
  const page = await lead.post(`${row}/effacement`, {});
  for (const mark of ['second', 'third']) assert.deepEqual(await letterWithPdf(world, mark), [null, false]);
  assert.deepEqual(await letterWithPdf(world, 'Rive'), [gaston, true]);
  await lead.send(page.form(fileWords.eraseNow));
  assert.deepEqual(await letterWithPdf(world, 'Rive'), [null, false]);
});

onPeople('a letter’s page erases a signatory whose address somebody else took', async (world) => {
  const { lead, ask } = await start(world);
  const { row, link } = await ask('Pirvo', { name: 'Maud Perrin', email: 'contact@pirvo.invalid' });
  await sendLetterPdf(world.visitor(), `${link}/pdf`, 'own', { name: 'Maud Perrin' });
  assert.equal((await lead.post(`${row}/effacement`, {})).status, 404);
  await editContact(world, lead, 'contact@pirvo.invalid', { name: 'Yann Kerbrat' });
  await lead.send((await lead.get(row)).form(fileWords.eraseNow));
  assert.deepEqual(await letterWithPdf(world, 'own'), [null, false]);
  await storedRow(world, 'register.contact', { name: 'Yann Kerbrat', email: 'contact@pirvo.invalid' });
});

onPeople('the period of a letter withdrawn before the upgrade runs from the upgrade', async (world) => {
  const { lead, letters, add } = await start(world);
  await add('Withdrawn', gaston);
  await lead.post(`${letters}/${(await storedRow(world, 'label.letter_invitation')).id}/revocation`, {});
  await sqlOn(world, `update totem.migration set applied_at = '2027-06-01' where left(name, 4)::int > 1935`);
  for (const [day, isKept] of [
    ['2027-06-02', true],
    ['2027-09-01', false],
  ] as const) {
    world.at(`${day}T09:00:00Z`);
    await runTask(world, 'retention.letter-files');
    assert.deepEqual(await letterWithPdf(world, 'Withdrawn'), [gaston, isKept]);
  }
});

onPeople(
  'the team corrects a signatory’s address, which another signatory does not inherit',
  async (world) => {
    const { lead, letters, add } = await start(world);
    await add('Rive', 'Jean Martin', 'jmartn@rive.invalid');
    const { id } = await storedRow(world, 'label.letter_invitation');
    await sendLetterPdf(lead, `${letters}/${id}/pdf`, 'Rive', { email: 'jmartin@rive.invalid' });
    assert.deepEqual(await tablesWith(world, 'jmartn@'), []);
    await sendLetterPdf(lead, `${letters}/${id}/pdf`, 'second', { name: gaston });
    await eraseAddress(world, 'jmartin@rive.invalid');
    assert.deepEqual(
      [await letterWithPdf(world, 'Rive'), await letterWithPdf(world, 'second')],
      [
        [null, false],
        [gaston, true],
      ],
    );
  },
);

onPeople(
  'an erasure reaches former addresses, also before the team has confirmed the change',
  async (world) => {
    const { api, lead, ask } = await start(world);
    const { link } = await ask('Ubrac', zoe);
    await sendLetterPdf(world.visitor(), `${link}/pdf`, 'own', { name: zoe.name });
    await api.done('POST', '/memberships', { year: 2026, ...zoe });
    await editContact(world, lead, zoe.email, { email: 'zoe.blanc@ubrac.invalid' });
    assert.ok(await linkOpens(world, link));
    await editContact(world, lead, 'zoe.blanc@ubrac.invalid', { email: 'direction@ubrac.invalid' });
    await eraseAddress(world, 'direction@ubrac.invalid');
    assert.deepEqual(
      [await letterWithPdf(world, 'own'), await linkOpens(world, link)],
      [[null, false], false],
    );
    assert.deepEqual(await tablesWith(world, '@ubrac.invalid', zoe.name), []);
  },
);

onPeople(
  'an address that a company replaced gives up that company’s letter, and nothing else',
  async (world) => {
    const { api, lead } = await start(world);
    const { id, manager } = await companyWithManager(world, {
      name: 'Ubrac',
      person: 'Léo Garnier',
      email: 'leo@ubrac.invalid',
      team: lead,
    });
    const contact = await api.done('POST', '/contacts', { actorId: id, ...zoe, main: true });
    const registration = await api.done('POST', '/registrations', {
      eventId: await publishEvent(lead, {}),
      ...zoe,
    });
    await askFromTable(world, lead, id);
    const [{ link }] = await mailedLetterLinks(world);
    await sendLetterPdf(world.visitor(), `${link}/pdf`, 'own', { name: zoe.name });
    const person = await openPerson(manager, await manager.get('/mon-entreprise/equipe'), zoe.name);
    await manager.send(person.form(peopleWords.save), { email: 'zoe.blanc@ubrac.invalid' });
    await eraseAddress(world, 'zoe.blanc@ubrac.invalid');
    assert.deepEqual(await letterWithPdf(world, 'own'), [null, false]);
    await storedRow(world, 'label.letter_invitation', { recipient_email: null });
    await storedRow(world, 'events.registration', { id: registration.id, ...zoe });

    // A backup from before the correction has her contact, and no trace of the erasure.
    const erased = await readObligations(world.ctx, neverRestored);
    await sqlOn(world, 'delete from people.erased_address');
    await sqlOn(
      world,
      'insert into register.contact (id, actor_id, name, email, main) values ($1, $2, $3, $4, false)',
      [contact.id, id, zoe.name, zoe.email],
    );
    await finishRestore(world.ctx, {
      backupAt: world.ctx.now(),
      seq: 0,
      found: [{ ...erased, at: 0, seq: 1 }],
      mode: 'live',
    });
    assert.deepEqual(await storedRows(world, 'register.contact', { id: contact.id }), []);
    await storedRow(world, 'events.registration', { id: registration.id, ...zoe });
  },
);

onPeople('both reminders follow a correction, and leave out whoever left or refuses', async (world) => {
  const { lead, letters, ask, latestLink } = await start(world);
  const corrected = await ask('Abrelo', { email: 'contact@abrelo.invalid' });
  const replaced = await ask('Ubrac', zoe);
  const archived = await ask('Jolvex', { email: 'contact@jolvex.invalid' });
  const refusing = await ask('Pirvo', { email: 'contact@pirvo.invalid' });
  await editContact(world, lead, 'contact@abrelo.invalid', { email: 'direction@abrelo.invalid' });
  await editContact(world, lead, zoe.email, { name: 'Yann Kerbrat', email: 'yann@ubrac.invalid' });
  await lead.post(`/acteurs/${archived.company.slug}/archiver`, {});
  await unsubscribeAddress(world, 'contact@pirvo.invalid');
  waitAMinute(world);
  const { length } = await mailedLetterLinks(world);
  const list = await lead.send((await lead.get(letters)).form(requestWords.remindAll));
  assert.deepEqual(
    (await mailedLetterLinks(world)).slice(length).map((one) => one.to),
    ['direction@abrelo.invalid'],
  );
  const opening = [corrected, replaced, await latestLink()].map(({ link }) => linkOpens(world, link));
  assert.deepEqual(await Promise.all(opening), [false, false, true]);
  for (const [{ row, company }, code] of [
    [replaced, 'CONTACT_LEFT'],
    [archived, 'ORGANISATION_CLOSED'],
    [refusing, 'NO_MAILINGS'],
  ] as const) {
    list.row(letterWords.title, company.name).shows(letterRefusals[code]).lacks(letterWords.remind);
    assert.equal((await lead.post(`${row}/rappel`, {})).status, 422);
  }
  waitAMinute(world);
  await askFromTable(world, lead, replaced.company.id);
  assert.equal((await latestLink()).to, 'yann@ubrac.invalid');
  assert.equal((await storedRows(world, 'label.letter_revocation')).length, 1);
});

onPeople(
  'a withdrawn letter’s PDF goes after the period of withdrawn files, unless it was filed',
  async (world) => {
    const { lead, dossier, letters, add } = await start(world);
    await add('Filed', gaston);
    await recordFiling(lead, dossier);
    await add('Withdrawn', gaston);
    const withdrawn = await storedRows(world, 'label.letter_invitation');
    for (const { id } of withdrawn) (await lead.post(`${letters}/${id}/revocation`, {})).withStatus(200);
    await add('Kept', gaston);
    const storedOn = async (day: string) => {
      world.at(`${day}T09:00:00Z`);
      await runTask(world, 'retention.letter-files');
      return Promise.all(
        ['Filed', 'Withdrawn', 'Kept'].map(async (mark) => (await letterWithPdf(world, mark))[1]),
      );
    };
    assert.deepEqual(await storedOn('2027-02-15'), [true, true, true]);
    assert.deepEqual(await storedOn('2027-03-01'), [true, false, true]);
    const { id } = await storedRow(world, 'label.letter', { structure_name: 'Withdrawn' });
    (await (await world.enter('mandate/territory-lead')).get(`${letters}/${id}`)).shows(fileWords.deleted);
    const verdict = await (await world.visitor().raw('/journal/verification?format=json')).json();
    assert.deepEqual([verdict.intact, verdict.records.faults], [true, []]);
  },
);

onPeople('a restore erases again what was the person’s or was ticked, and no other letter', async (world) => {
  const { lead, ask, add } = await start(world);
  const { row } = await ask('Ubrac', zoe);
  await sendLetterPdf(lead, `${row}/pdf`, 'Ubrac', { name: gaston });
  await add('Own', zoe.name, zoe.email);
  await add('Namesake', zoe.name);
  await add('Ticked', zoe.name);
  const at = world.ctx.now();
  const obligations = {
    'people.erased_address': [{ id: newId(at), digest: sha256(`erased ${zoe.email}`), at }],
    'label.letter_signatory': await sqlOn(
      world,
      `select id from label.letter where structure_name = 'Ticked'`,
    ),
  };
  const found = [{ ...(await readObligations(world.ctx, neverRestored)), at: 0, seq: 1, obligations }];
  await finishRestore(world.ctx, { backupAt: at, seq: 0, found, mode: 'live' });
  await runTask(world, 'retention.letter-files');
  assert.deepEqual(
    await Promise.all(['Ubrac', 'Own', 'Namesake', 'Ticked'].map((mark) => letterWithPdf(world, mark))),
    [
      [gaston, true],
      [null, false],
      [zoe.name, true],
      [null, false],
    ],
  );
});

onPeople('the upgrade gives a signatory only an address that is theirs', async (world) => {
  const { lead, letters, ask, add } = await start(world);
  const director = await ask('Director', zoe);
  await sendLetterPdf(lead, `${director.row}/pdf`, '1', { name: gaston });
  await sendLetterPdf(world.visitor(), `${(await ask('Forwarded', zoe)).link}/pdf`, '2', { name: gaston });
  await sendLetterPdf(
    world.visitor(),
    `${(await ask('Corrected', { name: 'Maud Perrin', email: 'maud@a.invalid' })).link}/pdf`,
    '3',
    { name: 'PERRIN Maud' },
  );
  await editContact(world, lead, 'maud@a.invalid', { email: 'maud.perrin@a.invalid' });
  await sendLetterPdf(lead, `${(await ask('Spelled', { email: 'gvidal@b.invalid' })).row}/pdf`, '4', {
    name: gaston,
  });
  await sendLetterPdf(lead, `${(await ask('Shared', { email: 'contact@c.invalid' })).row}/pdf`, '5', {
    name: gaston,
  });
  const nameless = await ask('Nameless', { email: 'zoe.blanc@f.invalid' });
  await sendLetterPdf(world.visitor(), `${nameless.link}/pdf`, '6', { name: gaston });
  const role = await ask('Role', { name: 'Direction générale', email: 'gaston.vidal@g.invalid' });
  await sendLetterPdf(lead, `${role.row}/pdf`, '7', { name: gaston });
  const relative = await ask('Relative', { name: 'Anne Vidal', email: 'vidal@h.invalid' });
  await sendLetterPdf(lead, `${relative.row}/pdf`, '8', { name: gaston });
  await add('Entered', gaston, 'direction@d.invalid');
  const replaced = await ask('Replaced', { name: 'Hugo Marel', email: 'hugo@e.invalid' });
  await editContact(world, lead, 'hugo@e.invalid', { name: 'Yann Kerbrat', email: 'yann@e.invalid' });

  const migration = readFileSync('migrations/1950-letter-signatory-address.sql', 'utf8');
  const asReleased = `update label.letter_signatory set email = null;
    update label.letter_invitation set to_contact = false, recipient_email = replace(recipient_email, 'maud.perrin@', 'maud@');\n`;
  await record(world.ctx, { event: 'letter.corrected', subject: 'label/letter-offers' }, async (tx) => {
    for (const statement of (asReleased + migration).split(/;\n/))
      if (statement.trim() && !/^alter table|journal\.seal/m.test(statement))
        await sql.raw(statement).execute(tx);
    return ok(null);
  });
  const rows = await sqlOn<{ name: string; email: string | null }>(
    world,
    'select structure_name as name, email from label.letter join label.letter_signatory on letter_id = id',
  );
  assert.deepEqual(Object.fromEntries(rows.map(({ name, email }) => [name, email])), {
    Director: null,
    Forwarded: null,
    Corrected: 'maud.perrin@a.invalid',
    Spelled: 'gvidal@b.invalid',
    Shared: null,
    Nameless: null,
    Role: 'gaston.vidal@g.invalid',
    Relative: null,
    Entered: 'direction@d.invalid',
  });
  assert.deepEqual(
    [await linkOpens(world, director.link), await linkOpens(world, replaced.link)],
    [false, false],
  );
  (await lead.get(letters)).row(letterWords.title, 'Replaced').shows(letterRefusals['CONTACT_LEFT']);
});
