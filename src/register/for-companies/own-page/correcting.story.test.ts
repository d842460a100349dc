import assert from 'node:assert/strict';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { readLandscape } from '#register/observatory/charts/landscape.queries.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { chooseOwnFigures, ownFigures, twoCompanies } from '../../../../test/harness/publishing-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { ownFigureWords as w } from './figures.messages.ts';

const list =
  'Nom;Site;Secteur;Effectif 2025\nOrvalys;orvalys.example;Santé, Logiciel;7\nGravix;gravix.example;Logiciel;9';

onPeople(
  '« Corriger » opens the figure that a list gave, even once the company has hidden it',
  async (world) => {
    const { a } = await twoCompanies(world);
    await confirmImport(a.team, await judgeList(a.team, list));
    for (const isHidden of [false, true]) {
      if (isHidden) await chooseOwnFigures(a, 'headcount', 'confidential');
      const link = (await a.manager.get(ownFigures)).root.querySelector('main a[href*="conteste="]');
      const page = await a.manager.get(link?.getAttribute('href') ?? assert.fail('no figure is listed'));
      assert.partialDeepStrictEqual(page.form(w.send).fields, { date: '2025', value: '7' });
    }
  },
);

onPeople(
  'under a filter on sectors, the landscape counts only sectors whose list is that count',
  async (world) => {
    const { a } = await twoCompanies(world);
    await confirmImport(a.team, await judgeList(a.team, list));
    const counted = async (domain: string[]) =>
      (await readLandscape(world.ctx, { ...everyActor, domain })).bands.flatMap(({ boxes }) => boxes);
    assert.ok((await counted([])).length > 1);
    assert.deepEqual(
      (await counted(['health'])).map(({ code, count }) => [code, count]),
      [['health', 1]],
    );
  },
);
