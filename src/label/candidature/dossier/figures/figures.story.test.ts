import assert from 'node:assert/strict';
import { privateFigureWords, privateFigureRefusals as refusals } from '#evidence/parts.tsx';
import { observatoryWords } from '#register/observatory/dashboards/observatory/messages.ts';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { linkWith } from '../../../../../test/harness/corrections.ts';
import { presentedFigure, presentFigure, takeCount } from '../../../../../test/harness/figure-steps.ts';
import { fileRehearsal, rehearsalFile } from '../../../../../test/harness/filed-candidature.ts';
import { observed } from '../../../../../test/harness/link-steps.ts';
import { storedRow, storedRows } from '../../../../../test/harness/stored.ts';
import { openDraft, territoryLead } from '../../../../../test/harness/territories.ts';
import { story } from '../../../../../test/harness/world.ts';
import { dossierWords as w } from '../../../core/dossier.messages.ts';
import { frozenPart } from '../../../model/deposit-content.rules.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { readFiling } from '../../filing/queries.ts';
import { registerCount } from './counts.queries.ts';
import { proposedCount } from './counts.rules.ts';

const pathOf = (key) => `${rehearsalFile}/dossier/chiffres/${key}`;
const source = { sourceTitleFr: 'Enquête 2026', sourceUrl: 'https://exemple.invalid/enquete' };

async function enter(team, key, answers) {
  const form = (await team.get(pathOf(key))).form(privateFigureWords.saveFigure);
  return team.send(form, { asOf: '2025', ...answers });
}

/** What a submission would hold now. */
async function toFile(world, file = rehearsalFile) {
  const candidature = await findCandidature(world.ctx, file.split('/').at(-1));
  return frozenPart((await readFiling(world.ctx, candidature)).toFreeze);
}

async function figureToFile(world, key, file = rehearsalFile) {
  return (await toFile(world, file)).figures.find((one) => one.indicator === key).figure;
}

story(
  'the figure that was saved last is filed, with its unit, its remark and a source typed once',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    await presentFigure(team, rehearsalFile, 'evenements', 'none', 'Pas encore compté');
    await enter(team, 'evenements', { value: '40', ...source });
    assert.equal((await figureToFile(world, 'evenements')).given.value, 40);
    await enter(team, 'evenements', { value: '41', ...source });
    const aside = await enter(team, 'evenements', { value: '12', ...source, present: false });
    const presented = (await figureToFile(world, 'evenements')).given;
    assert.equal(presented.value, 41);
    assert.equal(presentedFigure(aside, 'evenements'), presented.id, 'the grid selects what is filed');
    await presentFigure(team, rehearsalFile, 'evenements', 'none', 'À recompter');

    const entry = await team.get(pathOf('capital-risque'));
    const offered = entry.root
      .querySelectorAll('[name=source] option')
      .filter((one) => one.text.includes('Enquête 2026'));
    assert.equal(offered.length, 1);
    const known = { source: offered[0].getAttribute('value') };
    const both = await enter(team, 'capital-risque', { value: '3', ...known, sourceTitleFr: 'Autre' });
    assert.deepEqual(both.refusals(refusals), { source: 'CHOSEN_AND_NEW' });
    await enter(team, 'capital-risque', {
      value: '3',
      ...known,
      ownUnitFr: 'gérants',
      noteFr: 'Hors banques.',
    });
    const typed = await enter(team, 'capital-amorcage', { value: '2', sourceTitleFr: 'Erreur' });
    await team.send(
      (await team.get(linkWith(typed, 'capital-amorcage?saisie='))).form(privateFigureWords.saveFigure),
      known,
    );

    await fileRehearsal(world);
    const { content } = (await storedRows(world, 'label.deposit')).find((one) =>
      rehearsalFile.endsWith(one.content.candidature),
    );
    const filed = Object.fromEntries(content.figures.map((one) => [one.indicator, one.figure]));
    assert.deepEqual(filed.evenements, { blank: 'À recompter' });
    assert.partialDeepStrictEqual(filed['capital-risque'].given, {
      value: 3,
      unit: { fr: 'gérants' },
      note: { fr: 'Hors banques.' },
      source: presented.source,
    });
    assert.deepEqual(filed['capital-amorcage'].given.source, presented.source);
    (await team.get(`${rehearsalFile}/depots/1`)).shows('3 gérants', 'Hors banques.');
  },
);

story('a share above 100 % is refused, and another percentage is asked about', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const refused = await enter(team, 'evenements-internationaux', {
    value: '150 %',
    ...source,
    aboveHundred: true,
  });
  assert.deepEqual(refused.refusals(refusals), { value: 'SHARE_OUT_OF_RANGE' });
  await team.send(refused.form(privateFigureWords.saveFigure), { value: '100 %' });
  assert.equal((await figureToFile(world, 'evenements-internationaux')).given.value, 100);

  const record = async (nameFr, more = {}) =>
    team.send((await team.get('/chiffres/gestion/nouveau')).form(privateFigureWords.saveFigure), {
      ...{ nameFr, definitionFr: 'Sur un an.', unitFr: '%', value: '150', asOf: '2025' },
      ...source,
      ...more,
    });
  assert.deepEqual((await record('Part des femmes')).refusals(refusals), { value: 'SHARE_OUT_OF_RANGE' });
  assert.deepEqual((await record('Taux d’emploi')).refusals(refusals), { value: 'PERCENTAGE_UNCONFIRMED' });
  assert.equal((await record('Objectif atteint', { aboveHundred: true })).status, 200);
  assert.equal((await record('Croissance des ventes')).status, 200);
  const figures = await storedRows(world, 'evidence.figure', { value: 150, as_of: '2025' });
  assert.equal(figures.length, 2);

  const chosen = await presentFigure(team, rehearsalFile, 'evenements-internationaux', figures[0].id);
  assert.deepEqual(chosen.refusals(refusals), { 'figure-evenements-internationaux': 'SHARE_OUT_OF_RANGE' });

  await presentFigure(team, rehearsalFile, 'evenements', figures[0].id);
  await team.post(`/chiffres/gestion/valeurs/${figures[0].id}/retrait`, { reason: 'Erreur' });
  assert.deepEqual(await figureToFile(world, 'evenements'), { blank: '' }, 'a withdrawn figure is not filed');
  assert.ok(linkWith(await team.get(`${rehearsalFile}/dossier/verification`), '#chiffre-evenements'));
});

story('a count taken from the directory replaces a blank', async (world) => {
  const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
  const file = await openDraft(lead, 'Iroise', '29019');
  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', commune: 'Brest', kind: 'sme' });
  await presentFigure(lead, file, 'entreprises', 'none', 'Pas encore compté');
  await takeCount(lead, file, 'entreprises');
  assert.equal((await figureToFile(world, 'entreprises', file)).given.value, 1);
  assert.equal(
    (await storedRow(world, 'label.figure_choice', { indicator: 'entreprises', version: 2 })).blank_reason,
    null,
  );
});

story('an indicator of companies from public research is offered the dashboard’s count', async (world) => {
  const candidature = await findCandidature(world.ctx, rehearsalFile.split('/').at(-1));
  const count = await registerCount(
    world.ctx,
    candidature.id,
    proposedCount('start-up-issues-de-la-recherche-publique'),
  );
  assert.equal((await world.visitor().get(count.path)).rows(observatoryWords.companies).length, count.value);
  // The example's candidature names fewer places than its directory has.
  assert.ok(count.value < (await observed(world)).recherche);
});

story('a reason without a text stays a blank under any button, and a text replaces it', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const save = async (answers) => {
    await team.send(
      (await team.get(`${rehearsalFile}/dossier/questions/directeur`)).form(w.saveNext),
      answers,
    );
    return (await toFile(world)).answers.find((one) => one.question === 'directeur').answer;
  };
  assert.deepEqual(await save({ text: '', reason: 'En recrutement' }), { blank: 'En recrutement' });
  assert.deepEqual(await save({}), { blank: 'En recrutement' });
  assert.deepEqual(await save({ text: 'Une directrice.' }), { given: 'Une directrice.' });
});
