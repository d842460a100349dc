import assert from 'node:assert/strict';
import { reportingWords } from '#funding/awards/reporting.messages.ts';
import { pastWords } from '#funding/past/messages.ts';
import { storedWords } from '#funding/past/rules.ts';
import { awardsPath } from '#network/awards/attribution.rules.ts';
import { awardWords } from '#network/awards/messages.ts';
import { nationalWords } from '#network/national/messages.ts';
import { importPath } from '#network/spreadsheet/import.page.ts';
import { fundPeople, openFund } from '../../../test/harness/accelerator-steps.ts';
import { importAnswering, programmeIn, valuesOf } from '../../../test/harness/office-past.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { resultWords } from '../core/messages.ts';
import { programmeWords } from './messages.ts';

onEmpty(
  'an award follows its named territory into a merger, and totals say whom they cover',
  async (world) => {
    const programme = await ownProgramme(world);
    const office = await programme.person('Bruno', ['programme_office', 'office']);
    const people = await fundPeople(programme);
    await openFund(people, programme, '2014-01-01');
    await importAnswering(office, '/labels/imports', [
      'Nom;Date;Fin;Départements',
      'Bocage Tech;2014;2018;14',
      'Caux Tech;2014;2018;76',
      'Sillon;2019;2035;14, 76',
      'Gave;2019;2021;64',
    ]);
    await importAnswering(office, importPath, [
      'Territoire;Année;Emplois',
      'Bocage Tech;2014;200',
      'Caux Tech;2014;300',
      'Silon;2020;700',
      'Gave;2020;100',
    ]);
    const imported = await importAnswering(people.manager, '/financements/enveloppes/fonds/imports', [
      'Bénéficiaire;Objet;Instrument;Montant investi;Date;Montant versé;Date de versement;Territoire',
      'Alpha;Capital;Fonds propres;20000;15/06/2016;20000;15/07/2016;Bocage Tech',
      'Bravo;Atelier;Fonds propres;5000;15/06/2020;5000;15/07/2020;Sillon',
    ]);
    imported.shows(pastWords.territoriesNext);
    (await people.manager.follow(imported, 'Capital'))
      .shows(reportingWords.whoReports)
      .lacks(storedWords.followed);
    const proposals = await office.follow(await office.get(awardsPath), awardWords.confirmProposed);
    await office.send(proposals.form(awardWords.save));

    const page = await office.get('/programme');
    page.row(programmeWords.byTerritory, 'Sillon').shows('500 → 700', '25 000');
    page.shows(filled(resultWords.territoriesCovered, 1, 2)).lacks('Bocage Tech');
    (await office.get('/programme/territoires/sillon-2019')).shows('Alpha', 'Bravo');
    (await office.get('/programme?annee=2017'))
      .row(programmeWords.byTerritory, 'Bocage Tech')
      .shows('20 000');
    const { total, territories } = await programmeIn(world, 2026);
    assert.partialDeepStrictEqual(valuesOf(total), { paid: 25_000_00, jobsTotal: 800 });
    assert.deepEqual(
      territories.map((one) => valuesOf(one.figures)['paid']).filter(Boolean),
      [5000_00, 20_000_00],
    );
    (await office.get('/reseau')).shows(filled(nationalWords.withEnded, 'Gave', '800'));
    (await office.get('/reseau?au=2023-12-31')).shows(filled(nationalWords.includesEnded, 1, 'Gave'));
  },
);
