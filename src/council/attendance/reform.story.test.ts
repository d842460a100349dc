import assert from 'node:assert/strict';
import { runSql } from '../../../test/harness/association-board.ts';
import { addItem, arrive, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { playedSitting } from '../../../test/harness/played-sitting.ts';
import { rehearsal, seatsFrom } from '../../../test/harness/rehearsal.ts';
import { sevenMembers } from '../../../test/harness/seven-members.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import type { Interest } from './interests.actions.ts';

/** 70 of 124 are present and seats 11 to 18 declare `kind`. Answers the minutes once the votes file has been recounted. */
async function minutesAfter(
  world: World,
  kind: Interest,
  voters: readonly number[],
  before = async () => {},
): Promise<string> {
  const play = playedSitting(world);
  await play.arrive(1, 70);
  for (const seat of seatsFrom(11, 18)) await play.recuse(seat, 1, kind);
  await before();
  await play.open();
  await play.openItem(1);
  await play.vote(1, 'public', [{ seats: voters, choice: 'for' }]);
  await play.close();
  const clerk = await world.enter('mandate/council-secretariat');
  const base = `/conseil/seances/${play.slug}`;
  const recount = verifyVotes((await clerk.get(`${base}.votes.json`)).body);
  assert.equal(recount.kind === 'checked' && recount.verdict, 'conforming');
  return (await clerk.get(`${base}/proces-verbal`)).text;
}

const others = [...seatsFrom(1, 10), ...seatsFrom(19, 70)];

story('on a subsidy, eight designated representatives of 124 vote, and the quorum is 63', async (world) => {
  await runSql(world, "update council.item set matter_code = '7.5', matter_name = 'Subventions'");
  const minutes = await minutesAfter(world, 'designated_by_law', seatsFrom(1, 70));
  assert.match(minutes, /Atteint : 70 présents à l’ouverture du point, \D* 63 requis/);
  assert.match(
    minutes,
    /représentant la collectivité sans rémunération .* n’ont pas à se retirer \(L1111-6 I CGCT/,
  );
});

story('on a public contract they withdraw, and the quorum is 59', async (world) => {
  const minutes = await minutesAfter(world, 'procurement', others);
  assert.match(minutes, /Atteint : 62 présents \D* 59 requis \(8 non comptés/);
  assert.match(minutes, /contrat de la commande publique, ne prennent part ni au débat ni au vote/);
});

story('members of several councils and of an exempt body vote on a public contract', async (world) => {
  await runSql(world, "update council.item set matter_code = '1.1', matter_name = 'Marchés publics'");
  const minutes = await minutesAfter(world, 'procurement', seatsFrom(1, 70), async () => {
    for (const seat of seatsFrom(11, 18))
      await playedSitting(world).recuse(seat, 1, seat < 15 ? 'several_mandates' : 'exempt_body');
  });
  const act = await findDeliberation(world.ctx, 'repetition-point-1');
  assert.partialDeepStrictEqual(act?.quorum, { inOffice: 124, notCounted: 0, present: 70 });
  assert.equal(act?.counts.for.value, 70);
  assert.match(minutes, /L1111-6 I al\. 2 CGCT.*L1111-6 III CGCT/);
});

story(
  'a withdrawal stored under the earlier rule is flagged until the vote, and its count stands',
  async (world) => {
    const minutes = await minutesAfter(world, 'designated_by_law', others, async () => {
      // As the released program stored it, on a subsidy.
      await runSql(world, "update council.item set matter_code = '7.5', matter_name = 'Subventions'");
      const clerk = await world.enter('mandate/council-secretariat');
      for (const page of ['pouvoirs', 'secretariat'])
        assert.match(
          (await clerk.get(`/conseil/seances/repetition/${page}`)).text,
          /Déclarations à revoir, point 1/,
        );
    });
    assert.match(minutes, /Atteint : 62 présents \D* 59 requis \(8 non comptés/);
    assert.match(minutes, /siégeant dans l’organisme concerné en application de la loi, ne prennent part/);
    assert.doesNotMatch(minutes, /à revoir/);
  },
);

story('the forms offer the declarations of the sitting’s day', async (world) => {
  const play = await rehearsal(world);
  const page = () => play.secretariat.get(`${play.base}/pouvoirs`);
  const declare = async (kind: string) => {
    const form = (await page()).form('Enregistrer cette déclaration');
    return play.secretariat.post(form.action, { ...form.fields, seat: '2', kind });
  };
  assert.match((await declare('representative')).text, /Point 1, siège 2 : représentant non rémunéré/);
  const member = await play.member(2);
  assert.match((await member.get(`${play.base}/ma-place`)).text, /\(Représentant non rémunéré/);
  assert.match((await declare('withdrawn')).text, /Aucun intérêt n’est déclaré/);
  assert.match(
    (await page()).text,
    /Depuis le 24 décembre 2025.*Représentant dans l’organisme candidat à un contrat public/,
  );

  await runSql(
    world,
    "update council.sitting set version = version + 1, planned_at = '2025-12-23T17:00:00Z'",
  );
  const earlier = (await page()).text;
  assert.match(earlier, /Désigné par la loi dans l’organisme concerné/);
  assert.doesNotMatch(earlier, /Représentant non rémunéré|Congé de maternité/);
  assert.equal((await declare('representative')).status, 422);
});

story('maternity leave lets a proxy serve a fourth sitting in a row', async (world) => {
  const secretary = await sevenMembers(world);
  const slugs: string[] = [];
  for (const hour of ['10h00', '11h00', '12h00', '13h00']) {
    const base = await draftSitting(secretary, { day: '2026-11-29', hour });
    await addItem(secretary, base, 'Vœu');
    await convene(secretary, base);
    slugs.push(base.split('/').at(-1) ?? '');
  }
  for (const [rank, slug] of slugs.entries()) {
    world.at(`2026-11-29T1${rank}:00:00Z`);
    const play = await rehearsal(world, slug);
    const give = async (more: Record<string, string>) =>
      play.secretariat.submit(await play.secretariat.get(`${play.base}/pouvoirs`), 'Enregistrer ce pouvoir', {
        'Membre qui donne': '7',
        'Membre qui reçoit le pouvoir': '2',
        'Pouvoir daté du': '2026-11-20',
        ...more,
      });
    const plain = await give({});
    if (rank === 3) {
      assert.match(plain.text, /trois séances de suite\. L2121-20 CGCT.*ou congé de maternité/);
      assert.match((await give({ 'Congé de maternité': 'yes' })).text, /4e de suite, congé de maternité/);
    }
    await arrive(play.secretariat, play.base, [1, 2, 3, 4]);
    await play.press('Ouvrir la séance');
    if (rank < 3) {
      await play.press('Lever la séance');
      continue;
    }
    await play.press('Ouvrir le point 1');
    const call = (await play.desk()).form('Mettre aux voix le point 1');
    await play.president.post(call.action, { ...call.fields, mode: 'public' });
    const holder = await play.member(2);
    const ballot = (await holder.get(`${play.base}/ma-place`)).form('Voter pour le siège 7');
    const cast = await holder.post(ballot.action, { ...ballot.fields, choice: 'for', confirm: 'yes' });
    assert.equal(cast.status, 200, cast.text);
  }
});
