import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import sharp from 'sharp';
import { agendaWords } from '#events/agenda/messages.ts';
import { attendanceWords } from '#events/attendance/messages.ts';
import { eventWords } from '#events/core/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';

const app = await startPeople();
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
});

const team = { mandate: exampleId('mandate/territory-lead') };

async function eventWithQuestions(): Promise<string> {
  const lead = visitorAt(app.url);
  await lead.post('/entrer-comme', team);
  const id = await publishEvent(lead, { day: '2099-06-01' });
  const base = `/territoire/evenements/${id}`;
  const editor = `${base}/questionnaire`;
  await lead.send((await lead.get(editor)).form(editorWords.addPasted), {
    list: 'Déjeuner\n- Oui\n- Non',
    type: 'text',
  });
  await lead.send((await lead.get(`${editor}?ajout=question`)).form(editorWords.save), {
    labelFr: 'Menu',
    test1: '1 = c2',
  });
  const image = sharp({ create: { width: 1200, height: 630, channels: 3, background: 'teal' } });
  const files = new File([await image.png().toBuffer()], 'salle.png');
  await lead.send((await lead.get(`${base}/image`)).form(eventWords.save), { files, altFr: 'La salle' });
  return id;
}

test('on a phone, a visitor answers an event’s questions and the team checks them in', async () => {
  const id = await eventWithQuestions();
  const page = await (await browser.newContext({ viewport: { width: 320, height: 720 } })).newPage();
  const checkPage = async (): Promise<void> => {
    assert.deepEqual(await axeViolations(page), [], page.url());
    assert.ok(
      await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth),
      page.url(),
    );
  };
  await page.goto(`${app.url}/agenda`);
  await checkPage();
  await page.goto(`${app.url}/agenda/${id}`);
  await page.locator('[name=name]').fill('Ana Fictive');
  await page.locator('[name=email]').fill('ana@exemple.invalid');
  await page.getByRole('radio', { name: 'Oui' }).check();
  await page.locator('[name=reply4]').fill('Poisson');
  await checkPage();
  await page.getByRole('button', { name: agendaWords.register.fr }).click();
  await page.getByRole('img', { name: attendanceWords.qrCode.fr }).waitFor();
  await page.getByText(agendaWords.correct.fr).click();
  assert.equal(await page.locator('[name=reply4]').inputValue(), 'Poisson');
  await checkPage();

  await page.request.post(`${app.url}/entrer-comme`, { form: team, headers: { origin: app.url } });
  const door = `${app.url}/territoire/evenements/${id}/presences`;
  await page.goto(door);
  await page.goto(`${door}?billet=${await page.locator('[name=registration]').inputValue()}`);
  await checkPage();
  await page.getByRole('button', { name: attendanceWords.checkIn.fr }).click();
  await page.locator('.check-in [data-state=present]').waitFor();
});
