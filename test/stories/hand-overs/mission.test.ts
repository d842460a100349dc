import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fundedMissionWords } from '#funding/awards/missions.messages.ts';
import { missionSurveyWords } from '#outreach/mission-survey/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { correct } from '../../harness/corrections.ts';
import { investor } from '../../harness/introduction-steps.ts';
import {
  bookMeeting,
  type FundedProgramme,
  funder,
  fundPavilion,
  linksIn,
  lisbon,
  mailsOf,
} from '../../harness/mission-steps.ts';
import { applyFor, decide, emailOf, openPlaceCall } from '../../harness/place-steps.ts';
import type { StoredMail } from '../../harness/stored.ts';
import { onEmpty, type World } from '../../harness/world.ts';
import { assertWritersCovered } from '../crossed-decisions/writers.ts';
import { FormFiller } from './form-filler.ts';
import { handOverFaults } from './marks.ts';
import { forms, otherRoutes, type Reader, readers, stand } from './mission/forms.ts';
import { inBothLanguages, type Received, readPages, readPdfs } from './reading.ts';

interface Chain extends FundedProgramme {
  readonly world: World;
  readonly filler: FormFiller<keyof typeof forms>;
  compare(reader: Reader, received: Received): void;
}

function mailTo(mails: readonly StoredMail[], to: string): StoredMail {
  return mails.find((one) => one.to === to) ?? assert.fail(`no mail to ${to}`);
}

function textOf({ subject, body }: StoredMail): string {
  return `${subject}\n${body}`;
}

/** The founder reaches her application and the mission from the decision's mail. */
async function chooseWinner({ world, filler, compare, holder, award }: Chain): Promise<void> {
  await filler.fill(holder, 'announcement', (await holder.get(award)).link(fundedMissionWords.announce));
  const call = await openPlaceCall(holder, '/places', { prize: 'mission:salon-de-lisbonne', places: '1' });
  compare('callPage', await readPages(world.visitor(), inBothLanguages(call)));
  const { visitor, id } = await applyFor(world, call, 1);
  const decision = mailTo(await mailsOf(world, () => decide(holder, call, { [id]: 'chosen' })), emailOf(1));
  const [application = '', mission] = linksIn(decision);
  assert.equal(mission, lisbon);
  compare('winnerMail', textOf(decision));
  compare('application', await readPages(visitor, inBothLanguages(application)));
  await holder.send((await holder.get(call)).form(winnerWords.publish), { kind: 'startup' });
}

async function prepareTrip({ world, filler, compare, holder }: Chain): Promise<void> {
  await filler.fill(holder, 'joining', `${lisbon}/ajout`);
  await filler.fill(holder, 'presentation', `${lisbon}/modification?saisie=page`);
  await bookMeeting(world, stand.replace('stand-', ''), emailOf(1));
  const moved = await mailsOf(world, () => filler.fill(holder, 'move', `${lisbon}/modification`));
  compare('delegateMail', textOf(mailTo(moved, emailOf(1))));
  compare('buyerMail', textOf(mailTo(moved, investor.email)));
  compare('buyerPage', await readPages(world.visitor(), linksIn(mailTo(moved, investor.email))));

  const cancelled = await mailsOf(world, () => filler.fill(holder, 'withdrawal', `${lisbon}/annulation`));
  const notice = mailTo(cancelled, emailOf(1));
  compare('cancellation', textOf(notice));
  compare('cancellation', await readPages(world.visitor(), linksIn(notice)));
  await correct(holder, `${lisbon}/annulation`, 'restore');
}

async function reportResults({ world, filler, compare, person, award }: Chain): Promise<void> {
  world.at('2027-04-28T09:00:00Z');
  const [lead, anybody] = [await person('Alix', ['territory_lead', 'armor']), world.visitor()];
  const survey = (await lead.get(`${lisbon}/resultats?saisie=entreprises`)).form(missionSurveyWords.send);
  const asked = mailTo(await mailsOf(world, () => lead.send(survey)), emailOf(1));
  compare('surveyMail', textOf(asked));
  await filler.fill(anybody, 'answer', linksIn(asked)[0] ?? '');
  await filler.fill(lead, 'results', `${lisbon}/resultats`);
  await filler.fill(lead, 'budget', `${lisbon}/resultats?saisie=budget`);
  const page = await readPages(anybody, inBothLanguages(lisbon));
  assert.ok(page.includes(funder));
  compare('page', page);
  const booklet = await readPdfs(anybody, inBothLanguages(`${lisbon}/livret.pdf`));
  assert.ok(booklet === null || booklet.includes(funder));
  compare('booklet', booklet);
  (await anybody.get(`${lisbon}/presse`)).shows(funder);
  compare('report', await readPages(lead, inBothLanguages(`${award}/rapport`)));
}

onEmpty(
  'each value of a mission that is funded reaches those who need it, and no other reader',
  async (world) => {
    const filler = new FormFiller(forms);
    const faults: string[] = [];
    const unread = new Set(readers);
    const compare = (reader: Reader, received: Received): void => {
      unread.delete(reader);
      if (received !== null) faults.push(...handOverFaults(forms, reader, received));
    };
    const chain = { ...(await fundPavilion(world)), world, filler, compare };
    await chooseWinner(chain);
    await prepareTrip(chain);
    await reportResults(chain);

    assert.deepEqual([...unread], []);
    const all = [...filler.faults(), ...faults.sort()];
    assert.ok(all.length === 0, all.join('\n'));
  },
);

test('each form of a mission is marked, or has a reason not to be', () => {
  const routes = Object.values(forms).map(({ route }) => `POST ${route}`);
  assertWritersCovered(
    /^POST \/international\/(nouvelle-mission|missions\/)/,
    { marked: { routes } },
    otherRoutes,
  );
});
