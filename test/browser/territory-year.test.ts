// Two years of a territory that runs no programme, from an empty instance, by links alone.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import { contextOf } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { measureWords } from '#reports/content/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { companies } from '../harness/company-names.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { chromiumWindow } from '../journey/chromium-window.ts';
import { windowOf } from '../journey/in-process.ts';
import { User } from '../journey/user.ts';
import { axeViolations, launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import * as steps from './territory-year-steps.ts';

let clock = Date.parse('2026-12-10T09:00:00Z');
const now = () => {
  clock += 5;
  return new Date(clock);
};
const app = await startPeople(async () => ({ demo: false, example: false, smtp: true, now }));
const browser = await launchChromium();
after(async () => {
  await browser.close();
  await app.stop();
});

const ctx = {
  ...contextOf(app.parts, nobody),
  author: { kind: 'system', id: 'command', mandateId: null },
} as const;
const french = { baseURL: app.url, locale: 'fr-FR', reducedMotion: 'reduce' } as const;
// The team works without scripts, and the company with them.
const laptop = await browser.newPage({ ...french, javaScriptEnabled: false });
const phone = await browser.newPage({ ...french, viewport: { width: 320, height: 720 } });
const submissions: string[] = [];
const team = new User('Anna', chromiumWindow(laptop, app.url), submissions);
const company = new User('A company', chromiumWindow(phone, app.url), []);
const visitor = new User('A visitor', windowOf(visitorAt(app.url)), []);
const teamEmail = 'anna@exemple.invalid';

async function signInOn(day: string): Promise<void> {
  clock = Date.parse(`${day}T09:00:00Z`);
  await team.open((await issuePersonalLinks(ctx, teamEmail, app.url)).link ?? '');
  await team.submit('Me connecter');
}

/** The link of each queued mail with this subject, in the order of the companies. */
async function mailedLinks(subject: string): Promise<string[]> {
  const { rows } = await sql<{ body: string }>`
    select body from people.outbox_message where subject = ${subject} order by recipient`.execute(ctx.db);
  return rows.map(({ body }) => /\/territoire\/questionnaire\/[\w-]+/.exec(body)?.[0] ?? assert.fail(body));
}

/** One company answers on a phone and `others` over HTTP; the team reminds the rest, accepts, and publishes. */
async function surveyAndReport(year: number, others: number, headcount: number): Promise<void> {
  await steps.inviteAll(team);
  const [first = '', ...links] = await mailedLinks(`Enquête annuelle ${year}`);
  assert.equal(new Set([first, ...links]).size, 200);
  await company.open(first);
  company.sees(companies[0] ?? '');
  assert.deepEqual(await axeViolations(phone), []);
  assert.equal(await phone.evaluate(() => document.documentElement.scrollWidth), 320);
  await steps.answerOnPage(company, headcount);
  await steps.answerOverHttp(visitorAt(app.url), links.slice(0, others), headcount);
  await steps.remindOthers(team, 199 - others);
  assert.equal((await mailedLinks(`Rappel : Enquête annuelle ${year}`)).length, 199 - others);
  await steps.acceptAnswers(team, others + 1);
  await steps.publishReport(team);
}

function assertFigures(report: Record<string, string>, expected: Record<string, RegExp>): void {
  for (const [label, value] of Object.entries(expected))
    assert.match(report[label] ?? '', value, `${label} in ${JSON.stringify(report, null, 1)}`);
}

const allJobs = measureWords.inAll.fr(measureWords.jobs.fr);

test('a team surveys 200 companies and publishes a report, then compares the next year with it', async () => {
  await team.open((await issueSetUpLink(ctx)) ?? '');
  await team.submit('Créer le site', {
    'Votre nom': 'Anna (fictive)',
    'Votre adresse': teamEmail,
    'Nom du site': 'Armor',
    [settingsWords.territory.fr]: true,
  });
  const beforeImport = submissions.length;
  await steps.importCompanies(team);
  const imported = submissions.slice(beforeImport);
  await steps.importMembers(team, companies.slice(0, 30));
  await steps.holdEvent(team, visitor, '2026-12-10', ['Ana', 'Bob']);

  await signInOn('2027-01-15');
  const beforeSurvey = submissions.length;
  await steps.createSurvey(team);
  await surveyAndReport(2026, 7, 10);
  // The limit is 15: three for the import, five for the survey and four for the report with its foreword.
  const counted = [...imported, ...submissions.slice(beforeSurvey)];
  assert.equal(counted.length, 12, counted.join('\n'));
  const first = await steps.readReport(visitor, 2026);
  assertFigures(first, {
    Entreprises: /^200$/,
    Emplois: /^50 \| pour 5 entreprises sur 200, chiffres de 2026$/,
    [allJobs]: /^21 056 \| pour 8 entreprises sur 200/,
    Adhérents: /^30$/,
    Présence: /^1$/,
    'Taux de réponse': /^4 %/,
    'Embauches prévues (total)': /^9 \| 8 réponses/,
  });

  await signInOn('2027-12-10');
  await steps.importMembers(team, companies.slice(5, 45));
  await steps.holdEvent(team, visitor, '2027-12-10', ['Ana', 'Bob', 'Cleo']);
  await signInOn('2028-01-15');
  await steps.copySurvey(team);
  await surveyAndReport(2027, 9, 12);
  assertFigures(await steps.readReport(visitor, 2027), {
    Entreprises: /^200 \| 2026 : 200$/,
    Emplois:
      /^84 \| pour 7 entreprises sur 200, chiffres de 2027 \| 2026 : 50 \(pour 5 entreprises sur 200, chiffres de 2026\)/,
    [allJobs]: /^21 090 \| pour 10 entreprises sur 200 \| 2026 : 21 056 \(pour 8 entreprises sur 200\)/,
    Adhérents: /^40 \| 2026 : 30$/,
    Inscriptions: /^3 \| 2026 : 2$/,
    'Taux de réponse': /^5 % \| 2026 : 4 %$/,
    'Embauches prévues (total)': /^11 \| 10 réponses.* \| 2026 : 9 /,
  });
  assert.deepEqual(await steps.readReport(visitor, 2026), first);
});
