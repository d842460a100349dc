import assert from 'node:assert/strict';
import { after, afterEach, test } from 'node:test';
import { closeWindows, launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';
import { streetOf, type Walker } from './walk.ts';
import { sitting } from './walk-council.ts';

// A page follows a sitting while its reader acts: neither may lose what the other does.
const app = await startApp();
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
after(async () => {
  await browser.close();
  await app.stop();
});

let president: Walker;
afterEach(() => closeWindows(browser, president.page));

async function openVote(): Promise<void> {
  const secretariat = await street.silently('council-secretariat');
  await secretariat.opens(`${sitting}/secretariat`);
  await secretariat.presses('Noter l’arrivée de tous les membres');
  await secretariat.reads('124 présents sur 124. Quorum atteint (63 requis).');
  president = await street.silently('council-president');
  await president.opens(`${sitting}/bureau`);
  for (const act of ['Ouvrir la séance', 'Ouvrir le point 1', 'Mettre aux voix le point 1'])
    await president.presses(act);
  await president.reads('0 bulletin reçu sur 124 attendus.');
}
await openVote();

async function seated(seat: number): Promise<Walker> {
  const member = await street.silently(`council-member-${seat}`);
  await member.opens(`${sitting}/ma-place`);
  await member.page.getByRole('radio', { name: 'Pour', exact: true }).check();
  return member;
}

/** Something that others wait for. */
function gate() {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}

test('a vote on its way is not dropped because another member voted meanwhile', async () => {
  const slow = await seated(11);
  const quick = await seated(12);
  const [held, line] = [gate(), gate()];
  await slow.page.route('**/bulletin', async (route) => {
    held.open();
    await line.opened;
    await route.continue();
  });
  await slow.presses('Voter');
  await held.opened;
  await quick.presses('Voter');
  await president.reads('1 bulletin reçu sur 124 attendus.');
  line.open();
  await slow.reads('Votre vote est enregistré');
  await president.reads('2 bulletins reçus sur 124 attendus.');
});

test('what happens while a page is fetching itself is shown all the same', async () => {
  const hall = await street.silently('council-secretariat');
  await hall.opens(`${sitting}/ecran`);
  await hall.reads('2 bulletins reçus sur 124 attendus.');
  const [first, second] = [await seated(13), await seated(14)];
  const [fetched, line] = [gate(), gate()];
  await hall.page.route(
    '**/ecran',
    async (route) => {
      const response = await route.fetch();
      fetched.open();
      await line.opened;
      await route.fulfill({ response });
    },
    { times: 1 },
  );
  await first.presses('Voter');
  await fetched.opened;
  // Under way, the page is as valid as at rest: nothing that ARIA refuses on its root.
  assert.equal(await hall.page.locator('html').getAttribute('aria-busy'), null);
  await second.presses('Voter');
  await president.reads('4 bulletins reçus sur 124 attendus.');
  line.open();
  await hall.reads('4 bulletins reçus sur 124 attendus.');
});

test('a vote that interrupts a half-read refresh raises no error', async () => {
  const [member, other] = [await seated(15), await seated(16)];
  // The next refresh gets its headers, then a body that fails when the request is cancelled, as a slow one does.
  await member.page.evaluate(`{
    const real = window.fetch;
    window.fetch = async (_url, { signal }) => {
      window.fetch = real;
      window.halfRead = true;
      const text = () => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
      return Object.assign(new Response('', { headers: { 'content-type': 'text/html' } }), { clone: () => ({ text }) });
    };
    addEventListener('unhandledrejection', ({ reason }) => { window.rejected = reason.name; });
  }`);
  await other.presses('Voter');
  await member.page.waitForFunction(() => 'halfRead' in window);
  await member.presses('Voter');
  await member.reads('Votre vote est enregistré');
  assert.equal(await member.page.evaluate('window.rejected'), 'AbortError');
  assert.deepEqual(complaints, []);
});

test('what is typed or unfolded stays while others act, until it is sent', async () => {
  const secretariat = await street.silently('council-secretariat');
  await secretariat.opens(`${sitting}/secretariat`);
  await secretariat.unfolds('simuler les arrivées');
  const bulk = secretariat.page.locator('#desk-attendance');
  await secretariat.writes('Du siège', '64', bulk);
  await secretariat.writes('au siège', '124', bulk);
  await president.presses('Annuler le scrutin du point 1');
  await president.unfolds('Inscrire un orateur');
  await president.writes('Nom de l’orateur', '40');
  await secretariat.page.getByRole('button', { name: 'Reporter le point 1' }).waitFor();
  assert.equal(await bulk.getByLabel('Du siège').inputValue(), '64');
  await secretariat.presses('Noter le départ de ces membres');
  await president.reads('63 présents sur 124. Quorum atteint (63 requis).');
  await president.presses('Inscrire');
  await president.reads('Siège 40');
  await president.presses('Reporter le point 1');
});

test('an act sent in the wake of others is neither dropped, nor its refusal', async () => {
  const secretariat = await street.silently('council-secretariat');
  await secretariat.opens(`${sitting}/secretariat`);
  await secretariat.unfolds('Liste des membres');
  const refused = president.page.getByRole('alert');
  for (let round = 0; round < 4; round += 1) {
    await president.presses('Suspendre la séance');
    await president.presses('Reprendre la séance');
    await secretariat.presses('Départ du siège 63');
    await president.presses('Constater le défaut de quorum au point 2');
    await refused.getByText('Quorum de 63 non atteint (62 présents)').waitFor();
    await secretariat.presses('Arrivée du siège 63');
  }
  await secretariat.reads('63 présents sur 124. Quorum atteint (63 requis).');
});

test('a click is neither lost nor given to another button when the page redraws under it', async () => {
  const other = await street.silently('council-president');
  await other.opens(`${sitting}/bureau`);
  const suspend = president.page.getByRole('button', { name: 'Suspendre la séance', exact: true });
  await suspend.focus();
  await other.presses('Suspendre la séance');
  const resume = president.page.getByRole('button', { name: 'Reprendre la séance', exact: true });
  await resume.waitFor();
  assert.notEqual(await president.page.evaluate(() => document.activeElement?.tagName), 'BUTTON');

  // The press is made in the page, at the very moment when it is about to redraw.
  await resume.evaluate((button) => {
    const press = () => button.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
    const release = (event: Event) => {
      Object.assign(window, { waited: event.defaultPrevented && button.isConnected });
      button.dispatchEvent(new MouseEvent('mouseup', { bubbles: true }));
    };
    window.addEventListener('turbo:before-render', press, { capture: true, once: true });
    window.addEventListener('turbo:before-render', release, { once: true });
  });
  await other.presses('Reprendre la séance');
  await suspend.waitFor();
  assert.equal(await president.page.evaluate('window.waited'), true);
});
