import assert from 'node:assert/strict';
import { juryWords } from '#jury/panels/messages.ts';
import { rankingWords } from '#jury/ranking/messages.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { criteria, promised } from '../../../test/harness/grant-jury-steps.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import {
  announceMission,
  decide,
  emailOf,
  openPlaceCall,
  signUpLink,
  siretOf,
} from '../../../test/harness/place-steps.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { callWords } from '../calls/messages.ts';
import { contactExportName } from '../review/export-names.rules.ts';
import { winnerWords } from '../winners/messages.ts';
import { applicationWords } from './messages.ts';

const founder = { name: 'Inès (fictive)', email: emailOf(1), organisation: 'Projet Algues', siret: '' };

onEmpty('a founder applies without a SIRET where the call allows it, and gives it later', async (world) => {
  const team = await leadOfNewTerritory(world, 'Armor');
  await announceMission(team, '/territoires/armor/territoire/missions');
  const prize = `mission:${(await storedRow(world, 'outreach.mission'))['slug']}`;
  const call = await openPlaceCall(team, '/territoires/armor/places', { prize, places: '1' });
  const edit = async (answers: Record<string, boolean>) =>
    team.send((await team.get(`${call}/edition`)).form(callWords.save), answers);
  const ines = world.visitor();
  assert.equal((await fills(ines, `${call}/inscription`, founder)).status, 422);

  (await edit({ allowsFounders: true })).shows(callWords.foundersToo);
  await edit({ places: '2' });
  await storedRow(world, 'outreach.call', { places: 2, allows_founders: true });

  await fills(ines, `${call}/inscription`, founder);
  const form = (await fills(ines, await signUpLink(world, founder.email), {})).form(applicationWords.submit);
  assert.equal((await ines.send(form, { reply1: 'Exporter', siret: '123' })).status, 422);
  await ines.send(form, { reply1: 'Exporter' });
  const filed = { state: 'filed', name: founder.organisation, siret: null, actor_id: null };
  const stored = await storedRow(world, 'outreach.application');
  assert.partialDeepStrictEqual(stored, filed);
  const [row = {}] = await exported(team, await team.get(`${call}/dossiers`));
  assert.deepEqual([row['SIRET'], Object.entries(row).at(-1)], ['', [contactExportName.fr, founder.email]]);

  (await edit({ allowsFounders: false })).lacks(callWords.foundersToo);
  const correct = async (answers: Record<string, string>) =>
    ines.send(
      (await ines.get(`${call}/candidature?dossier=${stored['id']}`)).form(applicationWords.saveCorrection),
      answers,
    );
  assert.equal((await correct({ reply1: 'Vendre' })).status, 200);
  const jury = `/jurys/places/${call.split('/').at(-1)}`;
  await team.send((await team.get(jury)).form(juryWords.invite), {
    ...criteria,
    jurors: 'ana@jury.invalid',
    publicGrid: 'shown',
  });
  (await ines.get(call)).shows(rankingWords.publicGrid, 'Innovation');
  await (await promised(world, 'ana@jury.invalid')).score(String(stored['id']), {
    'score-C1': '4',
    'score-C2': '4',
  });
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  await correct({ siret: siretOf(1) });
  (await team.get(`${jury}/classement`)).shows(founder.organisation).lacks(juryWords.changed);
  await correct({ reply1: 'Recruter' });
  (await team.get(`${jury}/classement`)).shows(juryWords.changed);
  (await team.get(`${jury}/decision`)).shows(winnerWords.staysOpen);
  await storedRow(world, 'outreach.application', { siret: siretOf(1) });
  assert.equal((await correct({ siret: '' })).status, 422);

  await edit({ allowsFounders: true });
  await correct({ siret: '' });
  await decide(team, call, { [String(stored['id'])]: 'chosen' });
  const page = await team.get(call);
  page.shows(winnerWords.noSeatYet.fr(founder.organisation));
  await team.send(page.form(winnerWords.publish), { kind: 'startup' });
  await storedRow(world, 'outreach.application', { seat: 'projet-algues' });
});
