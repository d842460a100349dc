import assert from 'node:assert/strict';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { signIn } from '../../../test/harness/real-assembly.ts';
import { onPeople } from '../../../test/harness/world.ts';
import type { RefusalCode } from '../model/refusals.rules.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import { sayRefusal } from '../sittings/refusals.messages.ts';
import { rollCallWords as w } from '../votes/roll-call.messages.ts';

const said = (code: RefusalCode) => sayRefusal({ code }, 'fr').slice(0, 40);

onPeople('the clerk enters a paper secret ballot and the rounds of a nomination', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 10, items: 3 });
  const desk = () => clerk.get(`${base}/secretariat`);
  await accepted(clerk, `${base}/pouvoirs`, { grantor: '10', holder: '3', writtenOn: '2026-11-20' });
  await accepted(clerk, `${base}/interets`, { rank: '1', seat: '6', kind: 'personal_interest' });
  await accepted(clerk, `${base}/nominations`, { rank: '2', post: 'Délégué' });
  for (const seat of ['4', '5']) await accepted(clerk, `${base}/candidatures`, { rank: '2', seat });
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const path of ['ouverture', 'points/1/ouverture']) await accepted(clerk, `${base}/${path}`);
  await accepted(clerk, `${base}/points/1/interventions`, { seat: '7' });
  assert.ok((await world.visitor().get(`${base}/ecran`)).text.includes(memberName(7)));

  // Nine votes: eight members who are not recused, and one proxy. Seat 9 does not vote.
  const action = `${base}/points/1/vote`;
  const count = { mode: 'secret', envelopes: '8', blank: '1', null: '1', for: '4', against: '2', seats: '9' };
  assert.ok((await clerk.post(action, count)).text.includes(said('SECRET_NOT_GRANTED')));
  await accepted(clerk, `${base}/demandes`, { rank: '1', seats: ['2', '3', '4'], wanted: 'secret' });
  for (const [wrong, code] of [
    [{ seats: '' }, 'ENVELOPES_NOT_VOTERS'],
    [{ for: '5' }, 'PAPERS_NOT_ENVELOPES'],
    [{ against: '' }, 'COUNTS_INVALID'],
    [{ seats: '6' }, 'NO_VOICE'],
  ] as const) {
    const refused = await clerk.post(action, {
      ...(await desk()).form(w.save.fr).fields,
      ...count,
      ...wrong,
    });
    assert.ok(refused.text.includes(said(code)), code);
    assert.equal(refused.form(w.save.fr).fields['envelopes'], '8');
  }
  const mistyped = await accepted(clerk, action, { ...count, for: '2', against: '4' });
  await clerk.submit(mistyped, 'Annuler le scrutin du point 1');
  await clerk.submit(await accepted(clerk, action, count), 'Proclamer le résultat du point 1');

  const round = async (first: string, second: string) =>
    clerk.submit(await desk(), w.save.fr, {
      [w.envelopes.fr]: '10',
      [w.blank.fr]: '1',
      [w.null.fr]: '1',
      [memberName(4)]: first,
      [memberName(5)]: second,
    });
  await round('4', '4');
  assert.match((await accepted(clerk, `${base}/points/2/tour`)).text, /personne n'est élu au premier tour/i);
  await round('3', '5');
  const elected = await accepted(clerk, `${base}/points/2/proclamation`);
  assert.match(elected.text, /lection de Membre 05 \(fictif\) au deuxième tour.*un vote blanc ; un vote nul/);

  // Paper and electronic ballots are never mixed in one vote.
  await accepted(clerk, `${base}/points/3/ouverture`);
  await accepted(clerk, `${base}/demandes`, { rank: '3', seats: ['2', '3', '4'], wanted: 'secret' });
  await accepted(clerk, `${base}/points/3/scrutin`, { mode: 'secret' });
  const member = await signIn(world, 'membre-2@exemple.invalid');
  const ballot = (await member.get(`${base}/ma-place`)).form('Voter');
  await accepted(member, ballot.action, { ...ballot.fields, choice: 'for', confirmed: 'yes' });
  const mixed = await clerk.post(`${base}/points/3/vote`, { ...count, envelopes: '9', for: '5' });
  assert.ok(mixed.text.includes(said('VOTE_ALREADY_STARTED')));

  const { body } = await world.visitor().get(`${base}.votes.json`);
  const verdict = verifyVotes(body);
  assert.equal(verdict.kind === 'checked' && verdict.verdict, 'conforming', JSON.stringify(verdict));
  const { votes, nominations } = JSON.parse(body);
  assert.deepEqual(
    [votes.length, votes[0].published.outcome, votes[0].published.represented, votes[0].facts.box],
    [1, 'adopted', 1, { for: 4, against: 2, abstain: 0, blank: 1, null: 1, given: 8, withheld: 1, left: 0 }],
  );
  assert.deepEqual(
    nominations[0].rounds.map((one: { published: { elected: number | null } }) => one.published.elected),
    [null, 2],
  );
});
