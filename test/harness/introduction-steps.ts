import assert from 'node:assert/strict';
import { companySettingsPath } from '#register/community/companies/settings.rules.ts';
import { withCompanies } from '#register/community/shortlist-links/rules.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { requestPath } from '#register/for-companies/introductions/rules.ts';
import { companySettingsWords } from '#register/for-companies/own-page/settings.messages.ts';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import type { Answers } from './seen-form.ts';
import { type MailFilter, outbox } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const investor = {
  author: 'Ann Lee (fictitious)',
  email: 'ann@fund.invalid',
  organisation: 'Northfund',
  message: 'May we talk?',
};

/** Sends the English form for these companies. */
export async function askFor(
  world: World,
  slugs: readonly string[],
  answers: Answers = {},
): Promise<SeenPage> {
  const visitor = world.visitor();
  const form = await visitor.get(withCompanies(`/en${requestPath}`, slugs));
  return visitor.send(form.form(submissionWords.send), { ...investor, ...answers });
}

/** The path of the link in the latest such mail. */
export async function mailedLink(world: World, filter: MailFilter): Promise<string> {
  const links = (await outbox(world, filter)).flatMap(
    ({ body }) => /https?:\/\/[^/]+(\S*\/mise-en-relation\/[\w-]{43})/.exec(body)?.[1] ?? [],
  );
  return links.at(-1) ?? assert.fail(`no link of an introduction in ${JSON.stringify(filter)}`);
}

/** Asks, confirms, and answers the visitor's page. */
export async function askAndConfirm(
  world: World,
  slugs: readonly string[],
  email: string = investor.email,
): Promise<SeenPage> {
  await askFor(world, slugs, { email });
  const visitor = world.visitor();
  const page = await visitor.get(await mailedLink(world, { to: email }));
  return visitor.send(page.form(requestWords.confirm));
}

export async function skipApproval(lead: Visitor): Promise<void> {
  const settings = await lead.get(companySettingsPath);
  await lead.send(settings.form(companySettingsWords.save), { introductions: 'direct' });
}
