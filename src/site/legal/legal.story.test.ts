import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { verifyJournal } from '#journal/public.ts';
import { purposes } from '#kit/context/purposes.ts';
import { accessibilityLevels } from '#kit/http/messages.ts';
import { retentionWords } from '#people/privacy/messages.ts';
import { purposeFaults } from '../../../test/harness/catalogue.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { publishPage } from '../../../test/harness/page-steps.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import { switchArea } from '../../../test/harness/site-steps.ts';
import { lastEntry } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { technicalWords } from '../guides/messages.ts';
import { auditRefusals, auditWords, statementWords } from './accessibility.messages.ts';
import { legalWords, missingWords } from './messages.ts';
import { basisNames, processingWords } from './processing.messages.ts';
import { purposeWords } from './purposes.messages.ts';
import { readLegal, tablesFor } from './queries.ts';
import { legalPaths } from './rules.ts';

const contacts = {
  organisation: 'Métropole *fictive*',
  sector: 'public',
  address: '1 place Fictive, Lannion',
  email: 'accueil@armor.example',
};
const audit = {
  auditor: 'Cabinet fictif',
  auditedOn: '2026-06-01',
  rgaaVersion: '4.1.2',
  rate: '50',
  faults: 'Un <iframe> sans titre',
  environment: 'Firefox et NVDA',
  tools: 'Inspecteur',
  pages: 'Accueil\nContact',
};
const securityPath = '/.well-known/security.txt';

async function save(
  who: Visitor,
  path: string,
  answers: Record<string, string | boolean>,
): ReturnType<Visitor['send']> {
  return who.send((await who.get(path)).form(legalWords.save), answers);
}

async function mailLinks(world: World, path: string): Promise<string[]> {
  return (await world.visitor().get(path)).root.querySelectorAll('a[href^="mailto:"]').map((one) => one.text);
}

async function assertLevel(world: World, level: keyof typeof accessibilityLevels): Promise<void> {
  const link = (await world.visitor().get('/')).root.querySelector('footer a[href="/accessibilite"]');
  // The RGAA sets these words.
  assert.equal(link?.text.replace(/\s/g, ' '), `Accessibilité : ${accessibilityLevels[level].fr}`);
  (await world.visitor().get('/accessibilite')).shows(accessibilityLevels[level]);
}

async function recordText(administrator: Visitor): Promise<string> {
  const files = unzipSync(await administrator.download(`${legalPaths.processing}.docx`));
  return strFromU8(files['word/document.xml'] ?? new Uint8Array());
}

onPeople(
  'no address is public until an administrator enters it, and then each page gives its own',
  async (world) => {
    const administrator = await world.enter('mandate/administrator');
    assert.equal((await world.visitor().raw(securityPath)).status, 404);
    for (const path of ['/contact', '/accessibilite', '/confidentialite']) {
      const page = await world.visitor().get(path);
      assert.doesNotMatch(page.text, /@/);
      page.lacks(missingWords.contacts);
      (await administrator.follow(await administrator.get(path), missingWords.contacts)).form(
        legalWords.save,
      );
    }
    assert.equal(
      (await save(administrator, legalPaths.contacts, { ...contacts, email: 'accueil' })).status,
      422,
    );
    (await save(administrator, legalPaths.contacts, contacts)).shows(missingWords.dpo);
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'site_contacts.saved',
      role: 'administrator',
    });
    for (const path of ['/contact', '/accessibilite', '/confidentialite'])
      assert.deepEqual(await mailLinks(world, path), [contacts.email]);
    (await world.visitor().get('/mentions-legales')).shows(contacts.organisation).lacks(missingWords.phone);
    (await administrator.get('/mentions-legales')).shows(missingWords.phone, missingWords.director);
    const publisher = { phone: '02 96 00 00 00', director: 'Anna Fictive', processorsFr: 'Stockage fictif' };
    await save(administrator, legalPaths.contacts, publisher);
    (await administrator.get('/mentions-legales'))
      .shows(publisher.processorsFr, missingWords.host)
      .lacks(missingWords.phone, missingWords.director, legalWords.editedNotice);
    await save(administrator, '/site/pages/mentions-legales/en-tete', { titleFr: 'Nos mentions' });
    await publishPage(administrator, '/site/pages/mentions-legales');
    (await administrator.get('/mentions-legales')).shows(legalWords.editedNotice);
    (await world.visitor().get('/mentions-legales')).lacks(legalWords.editedNotice);

    await save(administrator, legalPaths.contacts, {
      dpoEmail: 'dpo@armor.example',
      securityEmail: 'rssi@armor.example',
    });
    assert.deepEqual(await mailLinks(world, '/confidentialite'), ['dpo@armor.example']);
    const file = await world.visitor().raw(securityPath);
    assert.equal(file.headers.get('content-type'), 'text/plain; charset=utf-8');
    assert.match(await file.text(), /^Contact: mailto:rssi@armor\.example\nExpires: 2027-05-22T00:00:00Z\n/);
    assert.partialDeepStrictEqual(await verifyJournal(world.ctx), { intact: true });
  },
);

onPeople(
  'the accessibility level follows the audit, which is corrected, expires and is removed',
  async (world) => {
    const administrator = await world.enter('mandate/administrator');
    await save(administrator, legalPaths.statement, {
      multiYearPlan: 'https://armor.example/schema',
      derogationsFr: 'Archives numérisées',
    });
    await assertLevel(world, 'none');
    const refused = await save(administrator, legalPaths.audit, { ...audit, faults: '' });
    assert.deepEqual(refused.refusals(auditRefusals), { faults: 'FAULTS_MISSING' });
    await save(administrator, legalPaths.audit, audit);
    await assertLevel(world, 'partial');
    const page = await world.visitor().get('/accessibilite');
    page.shows(audit.faults, audit.environment, 'Archives numérisées');
    page.find('link', statementWords.multiYearPlan);
    for (const [answers, level] of [
      [{ rate: '49,99' }, 'none'],
      [{ rate: '100', faults: '' }, 'full'],
      [{ auditedOn: '2023-11-23' }, 'none'],
      [{ auditedOn: '2023-11-24', supersededOn: '2025-05-23' }, 'none'],
      [{ supersededOn: '' }, 'full'],
    ] as const) {
      assert.equal((await save(administrator, legalPaths.audit, answers)).status, 200);
      await assertLevel(world, level);
    }
    (await administrator.get('/mon-espace')).shows(auditWords.renew);
    world.at('2026-11-24T10:00:00Z');
    await assertLevel(world, 'none');
    const later = await world.enter('mandate/administrator');
    await later.send((await later.get(legalPaths.auditRemoval)).form(auditWords.remove), {});
    assert.equal((await readLegal(world.ctx)).audit, null);
  },
);

story('the notice and the record follow the areas and the controller’s choices', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const notice = (): ReturnType<Visitor['get']> => world.visitor().get('/confidentialite');
  (await notice()).shows(processingWords.proposedBasis, ...purposes.map((one) => purposeWords[one].aim));
  await save(administrator, legalPaths.contacts, contacts);
  await save(administrator, legalPaths.processing, {
    eventsBasis: 'consent',
    eventsRecipientsFr: 'Le traiteur',
    acceptsProposed: true,
  });
  (await notice()).shows('Le traiteur', basisNames.public_task);
  (await notice()).lacks(processingWords.proposedBasis, basisNames.legitimate_interest);
  assert.match(await recordText(administrator), /accueil@armor\.example.*Le traiteur.*events\.registration/s);

  await switchArea(world, 'events', false);
  await switchArea(world, 'funding', false);
  (await notice()).lacks(purposeWords.events.aim, purposeWords.funding.aim);
  const [pursued, stopped] = (await recordText(administrator)).split(processingWords.stopped.fr);
  assert.ok(
    !pursued?.includes(purposeWords.funding.aim.fr) && stopped?.includes(purposeWords.funding.aim.fr),
  );
  await save(administrator, legalPaths.processing, { isPublished: false });
  assert.equal((await readLegal(world.ctx)).processing?.choices.events?.basis, 'consent');
  (await notice()).lacks(processingWords.purposes);
  (await notice()).shows(retentionWords.title);
});

onPeople('an upgrade adds no legal basis to a notice that the site wrote', async (world) => {
  const migration = new URL('../../../migrations/1935-site-legal-settings.sql', import.meta.url);
  const insert = `${/^insert [^;]*/m.exec(readFileSync(migration, 'utf8'))?.[0]} returning content`;
  assert.deepEqual(await sqlOn(world, insert), []);
  await sqlOn(
    world,
    `insert into site.page_version (page, number, at, content, draft) values ('privacy', 1, now(), '{}', false)`,
  );
  assert.deepEqual(await sqlOn(world, insert), [{ content: { isPublished: false, choices: {} } }]);
});

onPeople('every purpose has tables, and personal data without a purpose is noticed', async ({ ctx }) => {
  assert.deepEqual(
    purposes.filter((one) => tablesFor(ctx, one).length === 0),
    [],
  );
  assert.equal(purposeFaults([...ctx.data, { tables: { 'site.visitor': { personal: 'name' } } }]).length, 1);
});

onPeople('an administrator finds the technical file in the settings', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const page = await administrator.follow(await administrator.get('/reglages'), technicalWords.title);
  page.shows('SMTP_URL', 'npm sbom');
  await save(administrator, legalPaths.contacts, contacts);
  const pdf = await administrator.download(`${page.path}.pdf`);
  if (canReadPdf()) assert.match(pdfText(pdf), /accueil@armor.*npm\ssbom.*SMTP_URL.*security\.txt/s);
});
