// Makes the data of exposures.test.ts for release 0.8. Copy this file into a checkout of dca61ab00, and run there:
//   node bin/with-types.mjs test/upgrade/make-returned-figures.ts
import { pathToFileURL } from 'node:url';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { applied, leadInGrenoble, previewed, undo } from '../harness/list-versions.ts';
import { waitAMinute } from '../harness/publishing-steps.ts';
import { storedRow } from '../harness/stored.ts';
import { rowsOf, save, undo as undoCells } from '../harness/table-steps.ts';
import type { SeenPage } from '../harness/visitor.ts';
import { onPeople } from '../harness/world.ts';
import { dump, writeSnapshot } from './snapshot.ts';

onPeople('imports and undos publish what the team hid', async (world) => {
  const lead = await leadInGrenoble(world);
  let files = 0;
  const imported = async (...lines: string[]): Promise<SeenPage> => {
    waitAMinute(world);
    files += 1;
    return applied(lead, await previewed(lead, lines.join('\n'), `liste-${files}.csv`));
  };
  const choose = async (slug: string, group: string, visibility = 'confidential'): Promise<void> => {
    waitAMinute(world);
    const { rank } = await storedRow(world, 'register.actor', { slug });
    const page = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${rank}`);
    await lead.send(page.form(selectedFigureWords.save), { figures: [group], visibility });
    waitAMinute(world);
  };
  const type = async (slug: string, value: string): ReturnType<typeof save> => {
    waitAMinute(world);
    const { id } = await storedRow(world, 'register.actor', { slug });
    const row = (await rowsOf(lead, 'colonne=headcount_2024')).find((one) => one.id === id);
    return save(lead, [row, { headcount_2024: value }]);
  };
  const rounds = (...rows: string[]): Promise<SeenPage> =>
    imported('Entreprise;Ville;Date;Montant;Tour', 'Ubrac;Meylan;2024-01-05;731001;Seed', ...rows);
  const staff = (version: number): Promise<SeenPage> =>
    imported(
      'Nom;Type;Effectif 2025',
      ...['Orvalys', 'Talvenor', 'Norvel', 'Hylde'].map((name, rank) => `${name};PME;731${version}0${rank}`),
    );

  await rounds('Gravix;Meylan;2025-03-10;731002;Série A');
  await choose('gravix', 'funding');
  await rounds('Gravix;Meylan;2025-07-12;731003;Série A');
  await staff(1);
  await choose('orvalys', 'headcount');
  await choose('talvenor', 'headcount');
  await choose('talvenor', 'headcount', 'public');
  await staff(2);
  const third = await staff(3);
  await choose('norvel', 'headcount');
  await undo(lead, third);
  await type('ubrac', '731401');
  const second = await type('ubrac', '731402');
  await choose('ubrac', 'headcount');
  await undoCells(lead, second);

  const stored = await dump(world.source);
  writeSnapshot(pathToFileURL('test/upgrade/returned-figures.json.br'), {
    content: 'own',
    takenAt: world.ctx.now().toISOString(),
    files: {},
    answers: [],
    ...stored,
  });
});
