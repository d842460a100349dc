import assert from 'node:assert/strict';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { nominationWords } from '../nominations/messages.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { refusalWords } from '../sittings/refusals.messages.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';

const agenda: readonly Readonly<Record<string, string>>[] = [
  { kind: 'election_bureau', post: 'Vice-président', posts: '3' },
  { kind: 'election_delegates', post: 'Délégué', posts: '3' },
  { kind: 'deliberation' },
  { kind: 'nomination', post: 'Référent', posts: '2' },
  { kind: 'other_business', note: '' },
];

interface Night {
  readonly world: World;
  readonly clerk: Visitor;
  readonly base: string;
}

function desk({ clerk, base }: Night): Promise<SeenPage> {
  return clerk.get(`${base}/secretariat`);
}

/** Enters and proclaims one paper round of ten envelopes. `votes` is by seat; other candidates are left empty. */
async function round(night: Night, votes: Record<number, number>, papers: Record<string, string> = {}) {
  const form = (await desk(night)).form(rollCallWords.proclaim);
  const counts = Object.entries(votes).map(([seat, count]) => [
    form.named(memberName(Number(seat))),
    String(count),
  ]);
  const answers = { envelopes: '10', ...papers, ...Object.fromEntries(counts) };
  const page = await night.clerk.send(form, answers);
  assert.equal(page.status, 200, page.text.slice(0, 900));
  return { form, answers };
}

async function electVicePresidents(night: Night): Promise<void> {
  const { clerk, base } = night;
  const refused = async (path: string, fields: Record<string, string>, code: keyof typeof refusalWords) =>
    (await clerk.post(`${base}/${path}`, fields)).shows(refusalWords[code]);
  await refused('points/1/vote', { mode: 'ordinary', proclaim: 'yes' }, 'ELECTION_SECRET');
  const page = await clerk.follow(await desk(night), nominationWords.enterCandidates);
  await clerk.send(page.form(`${nominationWords.addTicked.fr} (point 1)`), { seats: ['2', '3', '4'] });
  await refused('points/1/effet', {}, 'CANDIDACY_NOT_SINGLE');
  const first = await round(night, { 2: 7 }, { blank: '2', null: '1' });
  await refused('points/1/secret', { against: '0', abstain: '0', noText: 'checked' }, 'ELECTION_SECRET');
  await refused('natures', { rank: '1', kind: 'deliberation' }, 'KIND_AFTER_VOTE');
  await refused('points/1/retrait', {}, 'POST_FILLED');
  await refused('points/1/vote', { ...first.answers, mode: 'secret', ballot: '1-1' }, 'ROUND_CHANGED');
  await round(night, { 3: 5, 4: 5 });
  await round(night, { 3: 4, 4: 6 });
  await round(night, { 3: 9 }, { blank: '1' });
}

onPeople(
  'a night of elections: vice-presidents, delegates, a late change of kind, other business',
  async (world) => {
    const { clerk, base } = await clerkCouncil(world, { members: 10, items: agenda });
    const night = { world, clerk, base };
    await accepted(clerk, `${base}/presences`, { arrived: 'all' });
    await accepted(clerk, `${base}/ouverture`);
    await electVicePresidents(night);

    await accepted(clerk, `${base}/candidatures`, { rank: '2', seats: '5,6,7' });
    await clerk.send((await desk(night)).form(filled(deskWords.appoint, 2)), {});

    // The item turns out to be an information once its vote is called.
    await accepted(clerk, `${base}/points/3/vote`, { mode: 'ordinary' });
    await accepted(clerk, `${base}/points/3/annulation`);
    await accepted(clerk, `${base}/natures`, { rank: '3', kind: 'information' });
    (await clerk.post(`${base}/points/3/vote`, { mode: 'ordinary' })).shows(
      refusalWords.ITEM_DECIDES_NOTHING,
    );
    await clerk.send((await desk(night)).form(filled(deskWords.endWithoutVote, 3)), {});

    await accepted(clerk, `${base}/candidatures`, { rank: '4', seats: '8,9,10' });
    await round(night, { 8: 6, 9: 3, 10: 1 });
    // Secrecy is waived for the second post. The two groups then tie in a roll call.
    await accepted(clerk, `${base}/points/4/secret`, { against: '0', abstain: '0', noText: 'checked' });
    const roll = (await desk(night)).form(rollCallWords.proclaim);
    (await clerk.send(roll, {})).shows(refusalWords.CANDIDATE_MISSING);
    const candidacies = await storedRows(world, 'council.candidacy');
    const vote = (seat: number) =>
      `candidate-${candidacies.find((one) => one['name'] === memberName(seat))?.['id']}`;
    await clerk.send(roll, { others: vote(9), 'group-1': vote(10) });
    assert.equal((await storedRows(world, 'council.ballot', { choice: 'candidate' })).length, 10);
    await clerk.send((await desk(night)).form(filled(deskWords.leave_vacant, 4)), {});
    await clerk.send((await desk(night)).form(filled(deskWords.endWithoutVote, 5)), {});
    await accepted(clerk, `${base}/levee`);

    const { body } = await world.visitor().get(`${base}.votes.json`);
    const verdict = verifyVotes(body);
    assert.equal(verdict.kind === 'checked' && verdict.verdict, 'conforming', JSON.stringify(verdict));
    const tampered = verifyVotes(body.replace(/"postNumber": ?3/, '"postNumber":2'));
    assert.equal(tampered.kind === 'checked' && tampered.verdict, 'differs');

    // Correcting the last round changes its counts, and leaves the names in the deliberation.
    const correction = {
      'candidate-1': '8',
      blank: '2',
      null: '0',
      abstain: '0',
      notTakingPart: '0',
      reason: 'Erreur.',
    };
    await accepted(clerk, `${base}/rectificatifs/points/1/scrutins/4`, correction);
    const wordings = (await storedRows(world, 'council.deliberation_version')).map(
      (row) => row['wording_fr'],
    );
    const [m2, m3, m4, m5, m6, m7, m8] = [2, 3, 4, 5, 6, 7, 8].map(memberName);
    assert.deepEqual([...new Set(wordings)].sort(), [
      `Délégué (3 postes) : nomination de ${m5}, ${m6} et ${m7} sans scrutin, avec effet immédiat, une seule candidature ayant été déposée par poste et la présidence de séance en ayant donné lecture`,
      `Référent (2 postes) : élection de ${m8} ; un poste reste à pourvoir`,
      `Vice-président (3 postes) : élection de ${m2}, ${m4} et ${m3}, dans cet ordre`,
    ]);
    assert.equal((await storedRows(world, 'council.deliberation')).length, 3);
    const slug = base.split('/').at(-1);
    const act = await world.visitor().get(`/conseil/deliberations/${slug}-point-1-scrutin-4`);
    act.shows(
      'Votants 10 Bulletins blancs 2 Bulletins nuls 1 Suffrages exprimés 7 Majorité absolue 4',
      'Votants 10 Bulletins blancs 2 Bulletins nuls 0 Suffrages exprimés 8 Majorité absolue 5',
    );
    for (const rest of ['', '/proces-verbal', '/rejeu', '.akn.xml', '.popolo.json'])
      assert.equal((await clerk.raw(base + rest)).status, 200, rest);
  },
);
