import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { axeViolations, launchChromium, shoot } from './chromium.ts';
import { startWorld } from './start-world.ts';
import { streetOf } from './walk.ts';
import {
  commitmentsArePublic,
  labelIsConfirmed,
  refusedTeamAnswers,
  stateDecides,
  totemIsLate,
  totemOpens,
} from './walk-label-year.ts';
import {
  directorIsWaived,
  grenobleIsFollowed,
  missionGoesThere,
  teamCompletesItsFile,
  totemIsAskedAbout,
} from './walk-wave.ts';
import {
  acceptFiles,
  adviseFiles,
  callCommittee,
  draftDecisions,
  hearFiles,
  hearRefused,
  keysBut,
  placeFiles,
  proposeFiles,
  session,
  signDecisions,
} from './wave-office.ts';
import type { Look, Stage } from './wave-stage.ts';

// The wave of 2014 played again, from fifteen files to nine labels, then the year of one of them. Grenoble, Brest (to complete, then sent
// back) and Toulon (refused) are walked in a browser; the same clicks on the twelve others go through the same forms without one.
const world = await startWorld('2014-06-16T09:00:00Z');
const browser = await launchChromium();
const complaints: string[] = [];
const stage: Stage = { world, street: streetOf(browser, world.url, complaints) };
after(async () => {
  await browser.close();
  await world.stop();
});

const refused = ['rouen', 'saint-etienne', 'toulon', 'cote-d-azur', 'lor-n-tech'];
const labelled = keysBut('brest', ...refused);

/** Where to leave pictures, for somebody who wants to see what the test saw. */
const pictures = process.env['TOTEM_PICTURES'];
const look: Look = async ({ page }, name) => {
  assert.deepEqual(await axeViolations(page), [], name);
  if (!pictures) return;
  await shoot(page, join(pictures, `${name}-320.png`), { width: 320, colorScheme: 'dark' });
  await shoot(page, join(pictures, `${name}.png`), { width: 1440, colorScheme: 'light' });
};

test('fifteen files are examined, heard and decided: nine labels, one sent back, five refused', async () => {
  const office = await stage.street.as('Chargé de mission 1 (fictif)');
  await office.opens('/instruction');
  await office.presses('Rejouer la vague de 2014');
  await office.reads('15 dossiers', 'Les quinze dossiers sont déposés.');
  await look(office, 'quinze-dossiers');

  world.at('2014-06-20T09:00:00Z');
  await acceptFiles(world, keysBut('grenoble', 'brest'));
  await grenobleIsFollowed(stage);
  await teamCompletesItsFile(stage, look);
  await acceptFiles(world, ['brest']);
  world.at('2014-07-10T09:00:00Z');
  await directorIsWaived(stage);
  await totemIsAskedAbout(stage);
  world.at('2014-09-02T09:00:00Z');
  await missionGoesThere(stage, look);

  world.at('2014-10-06T09:00:00Z');
  await proposeFiles(world, keysBut());
  await placeFiles(world, keysBut());
  await callCommittee(world);
  // They keep the committee's secretariat too from now on: « Entrer comme… » shows them twice.
  const secretary = await stage.street.silently('programme-office');
  await secretary.opens(`${session}/seance`);
  await look(secretary, 'seance');
  await hearFiles(world);
  await adviseFiles(world, labelled, 'favourable');
  await adviseFiles(world, ['brest'], 'back_to_co_construction');
  await adviseFiles(world, refused, 'unfavourable');

  world.at('2014-11-05T09:00:00Z');
  await draftDecisions(world, labelled, 'labelled');
  await draftDecisions(world, ['brest'], 'sent_back');
  await draftDecisions(world, refused, 'refused');
  await hearRefused(
    world,
    refused.filter((key) => key !== 'toulon'),
  );
  await refusedTeamAnswers(stage, look);
  world.at('2014-11-12T09:00:00Z');
  await stateDecides(stage, look);
  await signDecisions(world, keysBut('grenoble', 'brest', 'toulon'));

  const list = await world.enter('mandate/programme-office');
  for (const [state, count] of [
    ['labelled_trial', 9],
    ['co_construction', 1],
    ['refused', 5],
  ] as const)
    assert.match(
      (await list.get(`/instruction?etat=${state}`)).text,
      new RegExp(`\\b${count} dossier`),
      state,
    );
  // The registry tells what happened, and a rehearsal did not.
  const anybody = await stage.street.passerBy();
  await anybody.opens('/labels?au=2014-11-12');
  await anybody.reads(/^9 territoires labellisés/, 'Digital Grenoble, 2014');
  assert.equal(await anybody.page.getByText('(essai)').count(), 0);
});

test('the year after: the totem promised for January opens in August, and the label is confirmed', async () => {
  world.at('2014-11-20T09:00:00Z');
  await commitmentsArePublic(stage);
  world.at('2015-03-10T09:00:00Z');
  await totemIsLate(stage, look);
  world.at('2015-08-26T15:00:00Z');
  await totemOpens(stage, look);
  world.at('2015-11-12T09:00:00Z');
  await labelIsConfirmed(stage, look);
  assert.deepEqual(complaints, []);
});
