import assert from 'node:assert/strict';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { playedSitting } from '../../../test/harness/played-sitting.ts';
import { rehearsal } from '../../../test/harness/rehearsal.ts';
import { convenedWithTwoItems } from '../../../test/harness/seven-members.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';
import { convocationWords } from '../convocations/messages.ts';
import { resultWords } from '../votes/messages.ts';
import { sittingPageWords } from './messages.ts';

const stagesOf = ({ root }: SeenPage) =>
  root.querySelectorAll('.stages li').map((one) => one.attributes['data-state']);
const countsOf = ({ root }: SeenPage) => root.querySelectorAll('.agenda .parts-key b').map((one) => one.text);
const mainAction = ({ root }: SeenPage) =>
  root.querySelector('.page-actions .button:not([data-kind])')?.attributes['href'];

story(
  'an agenda and a dossier show a secret ballot’s blank votes, and give its resolution’s number',
  async (world) => {
    const [{ rank }] = await sqlOn(
      world,
      `select rank from council.item where subject is not null
      and sitting_id = (select id from council.sitting where slug = 'repetition')`,
    );
    const play = playedSitting(world);
    await play.arrive(1, 64);
    await play.open();
    await play.openItem(rank);
    await play.vote(rank, 'secret', [
      { seats: [1, 2, 3], choice: 'for' },
      { seats: [4], choice: 'against' },
      { seats: [5, 6], choice: 'blank' },
    ]);
    assert.deepEqual(countsOf(await world.visitor().get('/conseil/seances/repetition')), [
      '3',
      '1',
      '0',
      '2',
    ]);
    const lead = await world.enter('mandate/territory-lead');
    const dossier = await lead.get('/candidatures/digital-grenoble-repetition/dossier');
    dossier.shows('Blancs 2', '2026, n° 2026-001', 'l’extrait de la délibération (n° 2026-001)');
  },
);

story(
  'an agenda shows a count once it is proclaimed, and its resolution the vote by group',
  async (world) => {
    const hall = await rehearsal(world);
    const read = () => world.visitor().get(hall.base);
    assert.deepEqual(stagesOf(await read()), ['done', 'to-come', 'to-come']);
    assert.equal(mainAction(await read()), undefined);
    assert.equal(mainAction(await hall.secretariat.get(hall.base)), `${hall.base}/secretariat`);
    assert.equal(mainAction(await (await hall.member(30)).get(hall.base)), `${hall.base}/ma-place`);

    await hall.arrive(1, 64);
    for (const act of ['Ouvrir la séance', 'Ouvrir le point 1', 'Mettre aux voix le point 1'])
      await hall.press(act);
    await hall.vote([1, 2], 'for');
    await hall.vote([30], 'against');
    await hall.press('Clore le scrutin du point 1');
    assert.deepEqual(countsOf(await read()), []);
    await hall.press('Proclamer le résultat du point 1');
    const sitting = await read();
    assert.deepEqual(countsOf(sitting).slice(0, 2), ['2', '1']);
    assert.deepEqual(stagesOf(sitting), ['done', 'current', 'to-come']);

    const resolution = await world.visitor().follow(sitting, resultWords.deliberation);
    const sides = resolution.rows(resultWords.byGroup).map(({ root }) =>
      root
        .querySelectorAll('td')
        .slice(0, 2)
        .map((cell) => cell.text)
        .join(),
    );
    assert.deepEqual(sides.slice(0, 3), ['2,0', '0,1', '0,0']);
  },
);

story('before a sitting, its secretariat reads the replies and a visitor only the rule', async (world) => {
  const { secretary, base } = await convenedWithTwoItems(world);
  const page = (await secretary.get(base)).shows(convocationWords.expected.fr(0, 7));
  assert.equal(mainAction(page), `${base}/convocation`);
  (await world.visitor().get(base))
    .shows(sittingPageWords.presentsNeeded.fr(4, 7))
    .lacks(convocationWords.expectedTitle);
});
