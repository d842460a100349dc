import assert from 'node:assert/strict';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { acceptRehearsal, fileRehearsal, rehearsalDesk } from '../../../test/harness/filed-candidature.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { addLabelled } from '../../../test/harness/life-steps.ts';
import { correctionsAfter } from '../../../test/harness/sent-mail.ts';
import { story } from '../../../test/harness/world.ts';
import { recordRefusals } from './messages.ts';

story('a title, a note, a waiver, a session and a meeting are corrected', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const file = '/candidatures/digital-grenoble-repetition';
  const title = linkWith(await lead.get(file), '/intitule');
  says(await correct(lead, title, 'save', { titleFr: 'Nouveau titre' }), 200, 'Nouveau titre');
  await fileRehearsal(world);
  assert.ok(
    (await correct(lead, title, 'save', { titleFr: 'Trop tard' })).text
      .replace(/\s/g, ' ')
      .includes(recordRefusals.ALREADY_SUBMITTED.fr),
  );
  const office = await acceptRehearsal(world);

  await office.post(`${rehearsalDesk}/notes`, { note: 'Mauvais dossier' });
  const note = linkWith(await office.get(rehearsalDesk), '/notes/');
  says(await correct(office, note, 'save', { said: 'Bon dossier' }), 200, 'Bon dossier');
  await correct(office, note, 'withdraw');
  assert.doesNotMatch((await office.get(rehearsalDesk)).text, /Bon dossier/);

  const waivers = await fills(office, `${rehearsalDesk}/dispenses`, {
    item: 'totem',
    reason: 'Motif faux',
    basis: 'Acte 1',
  });
  const waiver = linkWith(waivers, '/dispenses/totem');
  says(await correct(office, waiver, 'save', { whyFr: 'Motif juste' }), 200, 'Motif juste');
  const [withdrawn] = await correctionsAfter(world, () => correct(office, waiver, 'withdraw'));
  assert.match(withdrawn?.text ?? '', /dispense est retirée/);
  assert.doesNotMatch((await office.get(waivers.path)).text, /Motif juste/);

  const session = linkWith(await office.get('/jury/repetition'), '/correction');
  says(await correct(office, session, 'save', { titleFr: 'Session de mars' }), 200, 'Session de mars');

  await addLabelled(world, 'essai');
  const followUp = await office.post('/candidatures/essai/suivi', {
    held_on: '2026-11-23',
    present: 'La Mission',
    said: 'Brouillon',
  });
  const meeting = linkWith(followUp, '/reunions/');
  says(await correct(office, meeting, 'save', { said: 'Compte rendu relu' }), 200, 'Compte rendu relu');
  assert.equal((await lead.get(meeting)).status, 404);
});
