// A team installs the package, starts it empty and runs its own programme, by links and buttons only.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { isCompanyRole, roleNames, roles } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { roleTitle } from '#people/core/roles.messages.ts';
import { launchChromium } from '../browser/chromium.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { asUser, installPackage } from '../harness/installed-package.ts';
import { askForChampions, citeCohort, publishCohort, takeOnMission } from './champions.ts';
import { chromiumWindow } from './chromium-window.ts';
import { councilVotes } from './council.ts';
import { crawl } from './crawl.ts';
import { payAward } from './funding.ts';
import { windowOf } from './in-process.ts';
import { fileCandidature, grantLabel, prepareCandidature } from './label.ts';
import { invitePeople } from './people.ts';
import { checkProofs } from './proof.ts';
import { editActor, importActors } from './register.ts';
import { setUpSite } from './site.ts';
import { type Journey, User } from './user.ts';

// Plain HTTP at a name other than localhost, as on an office network: browsers send no Sec-Fetch headers there.
const host = 'totem.test';
const installed = await installPackage();
const browser = await launchChromium([`--host-resolver-rules=MAP ${host} 127.0.0.1`, '--no-proxy-server']);
let app = await installed.start({ args: ['--empty'] });
const { port } = new URL(app.url);
const users = new Map<string, User>();
const pages = new Map<string, Page>();
let withScripts = false;
let daysLater = 0;

after(async () => {
  await browser.close();
  await app.stop();
  installed.remove();
});

const journey: Journey = {
  submissions: [],
  user: async (name) => {
    const known = users.get(name);
    if (known) return known;
    const page = await browser.newPage({
      baseURL: `http://${host}:${port}`,
      locale: 'fr-FR',
      javaScriptEnabled: withScripts,
      storageState: await pages.get(name)?.context().storageState(),
      reducedMotion: 'reduce',
    });
    await pages.get(name)?.close();
    pages.set(name, page);
    page.setDefaultTimeout(60_000);
    // A slow network: « Enregistrer » is pressed while the answer's autosave is still under way.
    if (withScripts)
      await page.addInitScript(() => {
        const send = window.fetch;
        window.fetch = async (address, options) => {
          const response = await send(address, options);
          if (options?.keepalive) await new Promise((resolve) => window.setTimeout(resolve, 1000));
          return response;
        };
      });
    const user = new User(name, chromiumWindow(page, app.url), journey.submissions);
    users.set(name, user);
    return user;
  },
  setupLink: async () => {
    for (let tries = 0; tries < 300; tries += 1) {
      const link = /http\S+\/installation\/\S+/.exec(app.output());
      if (link) return link[0].replace('/en/', '/');
      await setTimeout(100);
    }
    assert.fail(`no set-up link in: ${app.output()}`);
  },
  signInLink: async (email) => JSON.parse(await installed.run(['sign-in-link', email, '--json'])).link,
  day: (days = 0) => civilDay(new Date(Date.now() + (daysLater + days) * 86_400_000)),
  waitDays: async (days) => {
    daysLater += days;
    await app.stop();
    app = await installed.start({
      args: ['--port', port],
      nodeArgs: ['--import', new URL('./later-clock.mjs', import.meta.url).href],
      env: { DAYS_LATER: String(daysLater) },
    });
  },
};

/** Reopens Anna's window on the home page, still signed in. Live pages redraw between a reading and a click, so most steps run without scripts. */
async function setAnnasScripts(enabled: boolean): Promise<void> {
  withScripts = enabled;
  users.delete('Anna');
  await (await journey.user('Anna')).open('/');
}

async function signIn(user: User, email: string): Promise<void> {
  await user.open(await journey.signInLink(email));
  await user.submit('Me connecter');
}

/** Steps that the way to an award does not need: their forms are left out of its count. */
async function uncounted(steps: () => Promise<void>): Promise<void> {
  const count = journey.submissions.length;
  await steps();
  journey.submissions.length = count;
}

test('a Breton territory goes from a spreadsheet to a paid award', async () => {
  const { submissions } = journey;
  await setUpSite(journey);
  await importActors(journey);
  const untilPublic = submissions.length;
  await editActor(journey);
  await invitePeople(journey);
  await uncounted(() => publishCohort(journey));
  await uncounted(() => takeOnMission(journey));
  await setAnnasScripts(true);
  await prepareCandidature(journey, (bruno) => uncounted(() => askForChampions(bruno)));
  await setAnnasScripts(false);
  await uncounted(() => citeCohort(journey));
  await councilVotes(journey);
  // A week has passed, and their sessions have ended.
  await signIn(await journey.user('Bruno'), 'bruno@example.org');
  await signIn(await journey.user('Chloé'), 'chloe@example.org');
  await fileCandidature(journey);
  (await journey.user('Anna')).sees('2 entreprises', 'Champions d’Armor');
  await grantLabel(journey);
  await payAward(journey);

  process.stderr.write(
    `Forms sent: ${untilPublic} to a public site, ${submissions.length} to a paid award\n`,
  );
  assert.ok(untilPublic <= 8 && submissions.length <= 70, submissions.join('\n'));
  assert.deepEqual(
    submissions.filter((one) => one.endsWith('/mandat)')),
    [],
  );
  await assert.doesNotReject(installed.run(['verify']));
});

test('a visitor follows that label from source to euro, and checks it away from the site', async () => {
  // Credentials are signed at each start, and then every minute.
  await journey.waitDays(0);
  // The command takes the server's clock: on today's, the credential would not be valid yet.
  const clock = [
    `data:text/javascript,process.env.DAYS_LATER=${daysLater}`,
    new URL('./later-clock.mjs', import.meta.url).href,
  ];
  const program = [...clock.flatMap((module) => ['--import', module]), installed.program];
  await checkProofs(journey, (args) => asUser(installed.folder, installed.node, [...program, ...args]));
});

test('no role finds a dead link or text from the example on that instance', async () => {
  const anna = await journey.user('Anna');
  const readers = [await journey.user('Visitor'), anna, await journey.user('Bruno')];
  for (const role of roles.filter((one) => !isCompanyRole(one))) {
    const email = `${role}@example.org`;
    await anna.follow('Mon espace', 'Inviter une personne');
    await anna.submit('Envoyer l’invitation', {
      'Adresse électronique': email,
      'Prénom et nom': `${roleNames[role].fr} (fictif)`,
      ...(role.startsWith('council_')
        ? { Organisation: 'Conseil d’Armor', Rôle: roleNames[role].fr }
        : { [roleTitle(role, 'fr')]: true }),
    });
    const reader = new User(role, windowOf(visitorAt(app.url)), []);
    await signIn(reader, email);
    readers.push(reader);
  }
  const problems: string[] = [];
  let requests = 0;
  // A public file has no link that depends on its reader: the visitor, Anna and Bruno read it for all.
  const publicFiles = new Set<string>();
  for (const { name, window } of readers) {
    // The imported file has a column of years, which its list of refused rows repeats.
    const found = await crawl(name, window.fetch, {
      perShape: name === 'Anna' ? 2 : 1,
      english: users.has(name),
      skipped: users.has(name) ? undefined : publicFiles,
      ownText:
        /,2014,|"col_\d+":"2014"|concours : 2014| 2014 (?=création|en émergence)|en juin 2014|Poool\/FrenchTech/,
    });
    assert.ok(found.visited.length > 100, `${name} reached ${found.visited.length} addresses`);
    if (name === 'Visitor')
      for (const path of found.visited) if (/^[^?]*\.\w+(\?|$)/.test(path)) publicFiles.add(path);
    problems.push(...found.problems);
    requests += found.visited.length;
  }
  process.stderr.write(`Crawl: ${requests} requests as ${readers.length} people\n`);
  assert.equal(problems.length, 0, problems.join('\n'));
});
