// A newcomer is accepted. Its two founders, one of them in English, answer one call, announce a round, rename it and hand over.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { companyWords } from '#company/core/messages.ts';
import { homeWords } from '#company/home/messages.ts';
import { peopleWords } from '#company/people/messages.ts';
import { callWords as grantWords } from '#funding/calls/messages.ts';
import { colleagueWords, signUpWords } from '#intake/parts.tsx';
import { applicationWords } from '#outreach/applications/messages.ts';
import { callWords as placeWords } from '#outreach/calls/messages.ts';
import { reviewWords } from '#outreach/review/messages.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { ownFigureWords } from '#register/for-companies/own-page/figures.messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { decide, decideAll, openItem } from '../harness/inbox-steps.ts';
import { siretOf } from '../harness/place-steps.ts';
import { outbox, storedRow } from '../harness/stored.ts';
import type { Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import * as staff from './company-journey-staff.ts';
import {
  acceptsInvitation,
  answers,
  complaints,
  follows,
  goesHome,
  leavesBy,
  moveClock,
  onPhone,
  presses,
  typed,
  url,
  world,
} from './company-phone.ts';
import type { Walker } from './walk.ts';

const siret = siretOf(1);
const [name, newName] = ['Brassik (fictive)', 'Maltéo (fictive)'];
const zoe = { name: 'Zoé Martin (fictive)', email: 'zoe@brassik.invalid' };
const sam = { name: 'Sam Reed (fictif)', email: 'sam@brassik.invalid' };
const website = 'https://brassik.example';
const englishPitch = 'We brew beer with the bread that bakers have not sold.';
const draft = {
  siret,
  name,
  reply1: 'Des bières au pain invendu.',
  reply2: 'Quarante cavistes.',
  reply4: website,
  reply6: '7',
};

/** One form, and one item in the inbox. */
async function joins(team: Visitor): Promise<Walker> {
  const who = await onPhone();
  await who.opens('/territoire/adherer');
  await answers(who, { name, commune: 'Brest', website, author: zoe.name, email: zoe.email });
  await who.fills({ kind: 'startup' });
  await presses(who, joiningWords.send);
  await decide(team, await openItem(team, 'ajouts'), 'accept');
  const founder = await acceptsInvitation(zoe.email, name);
  (await founder.seen()).find('region', homeWords.todo).link(joiningWords.pay);
  return founder;
}

async function addsCofounder(founder: Walker): Promise<Walker> {
  await follows(founder, companyWords.people);
  await follows(founder, peopleWords.add);
  await answers(founder, sam);
  await founder.fills({ access: 'company_manager' });
  await presses(founder, peopleWords.add);
  return acceptsInvitation(sam.email, name, '/en');
}

async function sendsFigure(
  who: Walker,
  type: 'round' | 'headcount',
  values: Record<string, string>,
): Promise<void> {
  await follows(who, companyWords.figures);
  if (type !== 'round') await follows(who, ownFigureWords[type]);
  await answers(who, values);
  await presses(who, ownFigureWords.send);
  (await who.seen()).shows(ownFigureWords.waiting);
  await follows(who, companyWords.home);
}

async function answerOneCall(founder: Walker, cofounder: Walker): Promise<void> {
  await follows(founder, staff.titles.mission);
  await follows(founder, reviewWords.signUp);
  await presses(founder, filled(signUpWords.applyFor, name));
  await answers(founder, draft);
  await presses(founder, placeWords.saveDraft);

  const { title } = (await storedRow(world, 'outreach.call')) as { title: { fr: string; en: string } };
  await follows(cofounder, companyWords.home);
  const home = await cofounder.seen();
  home.find('region', homeWords.open).lacks(title);
  home.find('region', homeWords.ongoing).shows(filled(colleagueWords.handledBy, zoe.name));
  await follows(cofounder, title);
  await presses(cofounder, peopleWords.askColleague);

  await goesHome(founder);
  await follows(founder, peopleWords.review);
  await presses(founder, colleagueWords.give);

  await follows(cofounder, companyWords.home);
  await leavesBy(cofounder, cofounder.part(homeWords.todo).getByRole('link', { name: title.en }));
  await answers(cofounder, { ...draft, reply1: englishPitch, reply3: 'A distributor in Portugal.' });
  await presses(cofounder, applicationWords.submit);
  await goesHome(cofounder);
}

async function editsPage(founder: Walker, values: Record<string, string>): Promise<void> {
  await follows(founder, companyWords.page);
  await answers(founder, { website, ...values });
  await presses(founder, ownPageWords.save);
}

async function handsOver(founder: Walker): Promise<void> {
  await follows(founder, companyWords.people);
  await follows(founder, (lang) => `${peopleWords.edit[lang]} (${zoe.name})`);
  await follows(founder, peopleWords.leave);
  await founder.ticks(`${sam.name} (${sam.email})`);
  await presses(founder, peopleWords.leave);
}

test('two founders share one application and one page, and type no fact twice', async () => {
  const team = visitorAt(url);
  await staff.setUpSite(world, team, 'everybody');
  const founder = await joins(team);
  const cofounder = await addsCofounder(founder);
  await editsPage(founder, { summary_fr: draft.reply1 });
  await sendsFigure(founder, 'headcount', { value: draft.reply6 });
  await answerOneCall(founder, cofounder);
  await sendsFigure(cofounder, 'round', {
    date: world.ctx.now().toISOString().slice(0, 7),
    value: '4000000',
  });
  await editsPage(founder, { name: newName });
  await decideAll(team, '', 'accept');
  await handsOver(founder);

  const { id, slug } = await storedRow(world, 'register.actor', { name: newName });
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application'), {
    state: 'filed',
    name,
    actor_id: id,
  });
  const page = await visitorAt(url).get(`/acteurs/${slug}`);
  page.shows(newName, draft.reply1);
  (await visitorAt(url).get(`/en/acteurs/${slug}`)).shows(englishPitch);
  assert.match(page.text, /4\s(M\s?€|000\s000)/);
  assert.equal((await founder.page.request.get('/mon-entreprise/equipe')).status(), 404);
  const before = (await outbox(world)).length;
  moveClock();
  await staff.askAboutMission(world, team);
  assert.deepEqual(
    (await outbox(world)).slice(before).map((mail) => mail.to),
    [sam.email],
  );

  await follows(cofounder, companyWords.home);
  await follows(cofounder, staff.titles.grant);
  await follows(cofounder, grantWords.apply);
  await answers(cofounder, { siret, beneficiary: newName, territory: 'Brest', reply103: sam.name });
  const form = await cofounder.seen();
  assert.ok(form.path.startsWith('/en/') && !form.body.includes(name));
  for (const { body } of await outbox(world, { to: sam.email }))
    assert.equal(body.includes(`${url}/en/`), body.includes(url), body);
  assert.deepEqual(
    typed.filter((text, rank) => typed.indexOf(text) < rank),
    [],
    'typed twice',
  );
  assert.deepEqual(complaints, []);
});
