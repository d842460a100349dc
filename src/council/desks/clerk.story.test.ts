import assert from 'node:assert/strict';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { signIn } from '../../../test/harness/real-assembly.ts';
import { rehearsal } from '../../../test/harness/rehearsal.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { precedenceRefusals, precedenceWords } from '../members/precedence.messages.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import type { VoteInFile } from '../recount/votes-file.rules.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';

const proclaim = rollCallWords.proclaim.fr;

function countPosts(who: Visitor): () => number {
  const probe = who.beforeSending;
  let posts = 0;
  who.beforeSending = async (form) => {
    posts += 1;
    await probe?.(form);
  };
  return () => posts;
}

async function checkedVotes(world: World, base: string) {
  const { body } = await world.visitor().get(`${base}.votes.json`);
  const verdict = verifyVotes(body);
  assert.equal(verdict.kind === 'checked' && verdict.verdict, 'conforming', JSON.stringify(verdict));
  const file = JSON.parse(body);
  const proclaimed = file.journal.rows
    .map((row: { text: string }) => JSON.parse(row.text))
    .filter((row: string[]) => row[4] === 'vote.proclaimed');
  return { votes: file.votes as VoteInFile[], proclaimed };
}

onPeople('ten uncontested items take the clerk 14 submissions, attendance included', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 40, items: 10 });
  const posts = countPosts(clerk);
  let desk = await clerk.get(`${base}/secretariat`);
  assert.ok(desk.text.includes(memberName(40)));
  assert.doesNotMatch(desk.text, /[Ss]iège \d/);
  desk = await clerk.submit(desk, deskWords.othersArrive.fr, { [memberName(40)]: '40' });
  assert.match(desk.text, /39 présents sur 40/);
  desk = await clerk.submit(desk, 'Ouvrir la séance');
  await accepted(clerk, `${base}/secretaires`, { seats: '5', version: '0' });
  for (let item = 1; item <= 10; item += 1) {
    desk = await clerk.submit(desk, proclaim);
    assert.match(desk.text, new RegExp(`Affaire ${item} – Adopté à l'unanimité`));
  }
  assert.match((await clerk.submit(desk, 'Lever la séance')).text, /levée/);
  assert.equal(posts(), 14);
  const { votes } = await checkedVotes(world, base);
  assert.deepEqual(
    votes.map((one) => [one.mode, one.published.counted.for]),
    Array(10).fill(['ordinary', 39]),
  );
});

story('124 members, unanimity less two abstentions, is one form', async (world) => {
  const play = await rehearsal(world);
  await play.arrive(1, 124);
  await play.press('Ouvrir la séance');
  const form = (await play.secretary()).form(proclaim);
  const fields = { ...form.fields, 'seat-62': 'abstain', 'seat-63': 'abstain' };
  const posts = countPosts(play.secretariat);
  const desk = await accepted(play.secretariat, form.action, fields);
  assert.equal(posts(), 1);
  assert.match(desk.text, /Adopté à l'unanimité moins deux abstentions/);
  await accepted(play.secretariat, form.action, fields);
  const { votes } = await checkedVotes(world, play.base);
  assert.deepEqual(
    votes.map((one) => [one.published.counted.for, one.published.counted.abstain]),
    [[122, 2]],
  );
  assert.match((await world.visitor().get(play.base)).text, /Abstention siège 62, siège 63/);
  assert.equal((await world.visitor().get(`${play.base}/ecran`)).status, 200);
});

onPeople(
  'the president leaves: a vice-president chairs, the clerk corrects a count and enters a roll call',
  async (world) => {
    const { clerk, base } = await clerkCouncil(world, { members: 12, items: 4 });
    const ranks = await clerk.get('/conseil/vice-presidents');
    const person = (seat: number) =>
      ranks.root.querySelectorAll('[name=deputy-1] option')[seat]?.getAttribute('value') ?? '';
    const twice = await clerk.submit(ranks, precedenceWords.save.fr, {
      'Vice-président 1': person(4),
      'Vice-président 2': person(4),
    });
    assert.ok(twice.text.includes(precedenceRefusals.RANKED_TWICE.fr));
    await clerk.submit(ranks, precedenceWords.save.fr, {
      'Vice-président 1': person(12),
      'Vice-président 2': person(4),
      'Vice-président 3': person(2),
    });
    await accepted(clerk, `${base}/pouvoirs`, { grantor: '12', holder: '3', writtenOn: '2026-11-20' });
    await accepted(clerk, `${base}/interets`, { rank: '2', seat: '6', kind: 'personal_interest' });
    const desk = () => clerk.get(`${base}/secretariat`);
    assert.match(
      (await clerk.submit(await desk(), deskWords.everybodyArrives.fr)).text,
      /11 présents sur 12/,
    );
    const president = await signIn(world, 'membre-1@exemple.invalid');
    const deputy = await signIn(world, 'membre-4@exemple.invalid');
    for (const path of ['ouverture', 'points/1/ouverture']) await accepted(president, `${base}/${path}`);
    await accepted(president, `${base}/points/1/scrutin`, { mode: 'ordinary' });
    await accepted(clerk, `${base}/points/1/compte`, {
      against: '9',
      abstain: '0',
      notTakingPart: '0',
      close: 'yes',
    });
    assert.equal((await deputy.get(`${base}/bureau`)).status, 403);

    const left = await clerk.submit(await desk(), `Départ, ${memberName(1)}`);
    assert.ok(left.text.includes(`Proposition : ${memberName(4)}`), 'the first vice-president is away');
    assert.equal((await clerk.post(`${base}/points/1/proclamation`, {})).status, 422);
    const chaired = await clerk.submit(left, voiceWords.setChair.fr);
    assert.ok(chaired.text.includes(`Présidence : ${memberName(4)}`));
    const again = await clerk.submit(chaired, 'Annuler le scrutin du point 1');
    const first = again.form(rollCallWords.save.fr);
    await accepted(clerk, first.action, { ...first.fields, 'seat-9': 'against' });
    await deputy.submit(await deputy.get(`${base}/bureau`), 'Proclamer le résultat du point 1');

    // Odd seats are in the first group. Seat 12 follows its holder, seat 3; seat 6 is recused.
    const roll = (await desk()).form(proclaim);
    const called = {
      ...roll.fields,
      mode: 'public',
      'group-1': 'against',
      'seat-5': 'none',
      'seat-7': 'for',
      'seat-8': 'abstain',
    };
    const refused = await clerk.post(roll.action, { ...called, 'seat-6': 'for' });
    assert.ok(refused.text.includes(`${memberName(6)} — Ce membre ne vote pas`));
    assert.equal(refused.form(proclaim).fields['seat-8'], 'abstain');
    assert.equal((await deputy.post(roll.action, called)).status, 403);
    await accepted(clerk, roll.action, called);
    await accepted(deputy, `${base}/points/3/report`);
    await accepted(deputy, `${base}/levee`);

    const { votes, proclaimed } = await checkedVotes(world, base);
    assert.deepEqual(votes[1]?.published.roll, {
      1: 'absent',
      2: 'for',
      3: 'against',
      4: 'for',
      5: 'silent',
      6: 'recused',
      7: 'for',
      8: 'abstain',
      9: 'against',
      10: 'for',
      11: 'against',
      12: 'against',
    });
    assert.deepEqual([votes[1]?.published.outcome, votes[1]?.published.reason], ['adopted', 'casting_vote']);
    assert.deepEqual(
      proclaimed.map((row: unknown[]) => (row[6] as { decidedBy: number }).decidedBy),
      [4, 4],
    );
    assert.notEqual(proclaimed[0][2], proclaimed[1][2], 'the chair entered one, the clerk the other');
    const minutes = (await clerk.get(`${base}/proces-verbal`)).text;
    assert.match(
      minutes,
      new RegExp(
        `Affaire 1.*?Présidence de séance ${memberName(4).replace(/[()]/g, '.')}.*?voté contre ${memberName(9).slice(0, 9)}`,
      ),
    );
    assert.equal((await world.visitor().get(`${base}/rejeu?etape=12`)).status, 200);
    const followed = (await world.visitor().get(base)).text;
    assert.ok(followed.includes(`${memberName(12)} par ${memberName(3)}`), 'the public page names a proxy');
    assert.doesNotMatch(followed, /[Ss]ièges? \d/);
  },
);

onPeople('at a first sitting the eldest member present is proposed as chair', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 5, items: 1, president: false });
  const ranks = await clerk.get('/conseil/vice-presidents');
  const born = {
    [memberName(2)]: '12/03/1960',
    [memberName(3)]: '1941-07-01',
    [memberName(5)]: '1938-01-01',
  };
  assert.equal(
    (await clerk.submit(ranks, precedenceWords.save.fr, { [memberName(2)]: '2030-01-01' })).status,
    422,
  );
  assert.equal((await clerk.submit(ranks, precedenceWords.save.fr, born)).status, 200);
  const desk = await accepted(clerk, `${base}/presences`, { arrived: 'others', seats: '5' });
  assert.ok(desk.text.includes(`Proposition : ${memberName(3)}, doyen d’âge`));
  assert.match(desk.text, /la date de naissance manque pour 2 présents/);
  await clerk.submit(desk, voiceWords.setChair.fr);
  await clerk.submit(await accepted(clerk, `${base}/ouverture`), proclaim);
  assert.equal((await checkedVotes(world, base)).votes[0]?.chair, 3);
});
