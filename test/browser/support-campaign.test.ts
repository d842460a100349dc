// On an empty instance, a dossier gathers its letters by link, by upload and from its public page, gets its council's vote, and is filed.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { unzipSync } from 'fflate';
import { sql } from 'kysely';
import { contextOf } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { campaignWords } from '#label/candidature/campaign/messages.ts';
import { noteWords } from '#label/candidature/council-note/messages.ts';
import { fileWords } from '#label/candidature/letters/files/messages.ts';
import { offerWords } from '#label/candidature/letters/offers/messages.ts';
import { requestWords } from '#label/candidature/letters/requests/messages.ts';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { outsideVoteWords } from '#label/candidature/team/outside-vote.messages.ts';
import { dossierNavWords } from '#label/core/dossier.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { sendWithSession } from '../harness/http-visitor.ts';
import { memoryKeyFile } from '../harness/key-file.ts';
import {
  announcement,
  contactAddress,
  externalDossier,
  importWorkshops,
  signer,
} from '../harness/support-steps.ts';
import { Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { smallPdf, streetOf, type Walker } from './walk.ts';

let clock = Date.parse('2026-11-23T09:00:00Z');
const now = (): Date => {
  clock += 5;
  return new Date(clock);
};
const app = await startPeople(async () => ({
  demo: false,
  example: false,
  smtp: true,
  now,
  keyFile: memoryKeyFile(),
}));
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

const ctx = {
  ...contextOf(app.parts, nobody),
  author: { kind: 'system', id: 'command', mandateId: null },
} as const;
const scan = { name: 'scan.pdf', mimeType: 'application/pdf', buffer: smallPdf() };

async function mailedLink(email: string): Promise<string> {
  const { rows } = await sql<{ body: string }>`
    select body from people.outbox_message where recipient = ${email}`.execute(ctx.db);
  return /\/lettres\/[\w/-]+/.exec(rows[0]?.body ?? '')?.[0] ?? assert.fail(`no link for ${email}`);
}

async function isAccessible({ page }: Walker): Promise<void> {
  assert.deepEqual(await axeViolations(page), [], page.url());
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize()?.width);
}

/** The same person, for the steps that need no browser. */
async function withoutBrowser({ page }: Walker): Promise<Visitor> {
  const cookies = await page.context().cookies();
  return new Visitor(
    sendWithSession(app.url, cookies.map(({ name, value }) => `${name}=${value}`).join('; ')),
  );
}

/** Answers the path of its public page. */
async function startDossier(team: Walker): Promise<string> {
  await team.opens((await issueSetUpLink(ctx)) ?? '');
  await team.writes(settingsWords.personName, 'Anna (fictive)');
  await team.writes(settingsWords.email, 'anna@exemple.invalid');
  await team.writes(settingsWords.name, 'Armor Tech');
  await team.fills({ territory: true });
  await team.sends(settingsWords.create);
  await team.page.locator('.shell-menu').waitFor();
  await importWorkshops(await withoutBrowser(team), 30);
  await team.opens('/candidatures/externes/nouveau');
  await team.fills(externalDossier);
  await team.sends(externalWords.create);
  await team.page.waitForURL(/\/dossier$/);
  return new URL(team.page.url()).pathname.replace(/\/dossier$/, '');
}

async function askThirty(team: Walker): Promise<void> {
  await team.follows(dossierNavWords.support);
  await team.follows(requestWords.choose);
  await team.page.locator('.ag-header input[type=checkbox]:visible').first().check();
  await team.presses(requestWords.title);
  await team.fills({ message: 'Nous comptons sur {organisation}.', summary: announcement.pitch });
  await isAccessible(team);
  await team.sends(requestWords.send);
  await team.reads(filled(requestWords.awaited, 30));
}

async function signByLink(phone: Walker): Promise<void> {
  await phone.opens(await mailedLink(contactAddress(1)));
  await phone.reads(announcement.pitch);
  await isAccessible(phone);
  await phone.fills({ ...signer, listed: true });
  await phone.presses(letterSigningWords.preview);
  await phone.sends(letterSigningWords.sign);
  await phone.reads(letterSigningWords.signedTitle);
}

async function upload(who: Walker): Promise<void> {
  await who.page.locator('input[type=file]').setInputFiles(scan);
  await who.fills({ ...signer, listed: true });
  await isAccessible(who);
  await who.sends(fileWords.save);
}

async function sendPdfs(team: Walker, phone: Walker): Promise<void> {
  await phone.opens(await mailedLink(contactAddress(2)));
  await phone.follows(fileWords.send);
  await upload(phone);
  await phone.reads(fileWords.download);
  await team.follows(fileWords.addHere, team.page.getByRole('row').filter({ hasText: contactAddress(3) }));
  await upload(team);
  await team.reads(filled(requestWords.received, 3));
  await team.sends(requestWords.remindAll);
  await team.reads(filled(requestWords.remindedOn, '23 novembre 2026'));
  await isAccessible(team);
}

async function announce(team: Walker): Promise<void> {
  await team.follows(dossierNavWords.documents);
  await team.follows(dossierNavWords.publicPage);
  await team.fills({ ...announcement, alt: 'Dessin d’une ville' });
  await team.page.locator('input[type=file]').setInputFiles('example/dossier-cover.jpg');
  await team.sends(campaignWords.showPreview);
  await team.sends(campaignWords.publish);
  await team.reads(campaignWords.isPublic);
  await isAccessible(team);
}

async function supportFromPublicPage(team: Walker, phone: Walker, dossier: string): Promise<void> {
  const email = 'soizic@exemple.invalid';
  await phone.opens('/');
  await phone.page.locator(`main a[href="${dossier}"]`).click();
  await phone.reads(announcement.hashtag, filled(campaignWords.supporterCount, 3));
  await isAccessible(phone);
  const preview = await phone.page.locator('meta[property="og:image"]').getAttribute('content');
  assert.equal((await phone.page.request.get(preview ?? '')).headers()['content-type'], 'image/png');
  await phone.follows(offerWords.support, phone.part(campaignWords.join));
  await phone.fills({ structure: 'Voilerie du Cap', ...signer, email, listed: true });
  await isAccessible(phone);
  await phone.sends(offerWords.send);
  await phone.reads(filled(offerWords.checkMail, 7));
  await phone.opens(await mailedLink(email));
  await isAccessible(phone);
  await phone.sends(offerWords.confirm);
  await team.opens('/mon-espace');
  await team.follows(filled(offerWords.toRead, 1));
  await team.heading(offerWords.title);
  await isAccessible(team);
  await team.sends(offerWords.accept);
  await team.reads(filled(requestWords.received, 4));
}

async function winVote(team: Walker): Promise<void> {
  const council = 'Armor Agglomération (fictive)';
  await team.follows(dossierNavWords.councilNote);
  await team.heading(noteWords.title);
  await team.page.locator('[contenteditable=true]').fill(announcement.pitch);
  await team.page.getByText(noteWords.morePledges.fr).first().click();
  await team.fills({
    council,
    'pledges-1-wording': 'Financer un poste',
    'pledges-1-kind': 'cash',
    'pledges-1-amount': '45 000',
  });
  await team.sends(noteWords.create);
  await team.reads(/Voilerie du Cap/);
  await isAccessible(team);
  await team.follows(noteWords.recordVote);
  await team.heading(outsideVoteWords.title);
  await team.fills({ date: '2026-11-20', number: 'D-41', outcome: 'adopted' });
  await team.page.locator('input[type=file]').setInputFiles(scan);
  await team.sends(outsideVoteWords.save);
  await team.follows(filled(noteWords.toSettle, council));
  await team.sends(noteWords.settle);
  await team.heading(dossierNavWords.commitments);
}

async function file(team: Walker, dossier: string): Promise<void> {
  await team.follows(dossierNavWords.documents);
  await team.follows(dossierNavWords.outcome, team.page.locator('.dossier-pages'));
  await team.heading(dossierNavWords.outcome);
  await team.follows(externalWords.recordFiling);
  await team.sends(externalWords.save);
  const zip = unzipSync(await (await withoutBrowser(team)).download(`${dossier}/depots/1/dossier.zip`));
  const { letters, votes, commitments } = JSON.parse(new TextDecoder().decode(zip['dossier.json']));
  assert.deepEqual([letters.length, votes.length, commitments.length], [4, 1, 1]);
  assert.equal(Object.keys(zip).filter((name) => name.includes('-lettre-')).length, 2);
}

test('a dossier gathers its support and its vote, and is filed', async () => {
  const team = await street.passerBy({ viewport: { width: 1440, height: 900 } });
  const phone = await street.passerBy({ viewport: { width: 320, height: 700 } });
  const dossier = await startDossier(team);
  await askThirty(team);
  await signByLink(phone);
  await sendPdfs(team, phone);
  await announce(team);
  await supportFromPublicPage(team, phone, dossier);
  await winVote(team);
  await file(team, dossier);
  assert.deepEqual(complaints, []);
});
