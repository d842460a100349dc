import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { arrive } from '../../../test/harness/convocation-steps.ts';
import { names, nominating, round, votes } from '../../../test/harness/nominations.ts';
import { accepted, laterOn, publishActs } from '../../../test/harness/own-council.ts';
import { playedSitting } from '../../../test/harness/played-sitting.ts';
import { signIn } from '../../../test/harness/real-assembly.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import { correctionRefusals, correctionWords as w } from './messages.ts';

type Fields = Record<string, string>;
const reason = 'Erreur de <b>saisie</b>';

function corrector(clerk: Visitor, base: string) {
  const filled = async (path: string, fields: Fields) => {
    const form = (await clerk.get(`${base}/rectificatifs/${path}`)).form(w.save.fr);
    return [form.action, { ...form.fields, reason, ...fields }] as const;
  };
  return {
    saves: async (path: string, fields: Fields) => accepted(clerk, ...(await filled(path, fields))),
    refuses: async (path: string, fields: Fields, code: keyof typeof correctionRefusals) => {
      const answer = await clerk.post(...(await filled(path, fields)));
      assert.equal(answer.status, 422, code);
      for (const part of correctionRefusals[code].fr.split('{text}'))
        assert.ok(answer.text.includes(part.trim()), `${code}: ${answer.text.slice(0, 900)}`);
    },
  };
}

async function bytes(who: Visitor, path: string): Promise<Uint8Array> {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200, path);
  return new Uint8Array(await answer.arrayBuffer());
}

async function counts(world: World, slug: string) {
  const act = await findDeliberation(world.ctx, slug);
  return (['present', 'represented', 'for', 'against', 'abstain'] as const).map(
    (name) => act?.counts[name].value,
  );
}

async function recounted(world: World, base: string) {
  const { body } = await world.visitor().get(`${base}.votes.json`);
  const verdict = verifyVotes(body);
  assert.equal(verdict.kind === 'checked' && verdict.verdict, 'conforming', JSON.stringify(verdict));
  return JSON.parse(body);
}

/** Nine members, of whom 8 and 9 are absent. Item 1 is a show of hands, 6 to 1; item 2 a roll call, 4 to 2 and an abstention. */
async function heldSitting(world: World) {
  const { clerk, base } = await clerkCouncil(world, { members: 9, items: 3 });
  const desk = () => clerk.get(`${base}/secretariat`);
  await arrive(clerk, base, [1, 2, 3, 4, 5, 6, 7]);
  await clerk.submit(await desk(), 'Ouvrir la séance');
  const vote = async (minute: number, fields: Fields) => {
    await laterOn(world, `2026-11-29T17:${minute}:00Z`);
    const form = (await desk()).form(rollCallWords.proclaim.fr);
    await accepted(clerk, form.action, { ...form.fields, ...fields });
    await laterOn(world, `2026-11-29T17:${minute + 2}:00Z`);
  };
  await vote(35, { 'seat-2': 'against' });
  await vote(40, { mode: 'public', 'seat-2': 'against', 'seat-3': 'against', 'seat-4': 'abstain' });
  const slug = (rank: number) => `${base.split('/').at(-1)}-point-${rank}`;
  return { clerk, base, slug, vote, ...corrector(clerk, base) };
}

onPeople('the clerk corrects counts and attendance, and never an outcome', async (world) => {
  const { clerk, base, slug, vote, saves, refuses } = await heldSitting(world);
  const [hands, roll] = ['points/1/scrutins/1', 'points/2/scrutins/1'];
  await refuses(hands, {}, 'NOTHING_CHANGED');
  await refuses(hands, { against: '2' }, 'TOTAL_DIFFERS');
  await refuses(hands, { for: '7', against: '0' }, 'BELOW_KNOWN');
  await refuses(hands, { for: '3', against: '4' }, 'OUTCOME_CHANGES');
  await refuses(roll, { 'seat-5': 'against' }, 'CASTING_VOTE_CHANGES');
  assert.equal((await clerk.post(`${base}/rectificatifs/${roll}`, { 'seat-4': 'for' })).status, 422);
  for (const seat of [1, 2]) {
    const member = await signIn(world, `membre-${seat}@exemple.invalid`);
    assert.equal(
      (await member.post(`${base}/rectificatifs/${roll}`, { 'seat-4': 'for', reason })).status,
      403,
    );
  }
  assert.ok((await saves(hands, { for: '4', against: '3' })).text.includes(w.saved.fr));
  await saves(hands, { for: '5', against: '2' });
  await saves(roll, { 'seat-4': 'for' });
  assert.deepEqual(await counts(world, slug(1)), [7, 0, 5, 2, 0]);
  assert.deepEqual(await counts(world, slug(2)), [7, 0, 5, 2, 0]);

  // During the sitting the desk says who is there; the correction says since when.
  await refuses('presences/8', { status: 'present', position: 'for' }, 'DESK_FIRST');
  await clerk.submit(await clerk.get(`${base}/secretariat`), `Arrivée, ${memberName(8)}`);
  await refuses('presences/8', { 'period-1-from': '18:38' }, 'POSITION_REQUIRED');
  await refuses('presences/8', { 'period-1-from': '23:00' }, 'HOUR_OUTSIDE');
  await saves('presences/8', { 'period-1-from': '18h38', position: 'abstain' });
  await vote(50, {});
  await clerk.submit(await clerk.get(`${base}/secretariat`), 'Lever la séance');
  await refuses('presences/1', { status: 'absent' }, 'CHAIR_ABSENT');
  await saves('presences/9', { status: 'represented', holder: '5', position: 'for' });
  await refuses('presences/7', { status: 'represented', holder: '5' }, 'HOLDER_HAS_PROXY');
  await saves('presences/2', { status: 'absent' });
  await saves('presences/7', { status: 'represented', holder: '6' });
  await refuses('presences/4', { status: 'absent' }, 'SITTING_QUORUM_CHANGES');
  await refuses('presences/4', { 'period-1-to': '18:33' }, 'QUORUM_CHANGES');
  assert.deepEqual(await counts(world, slug(1)), [5, 2, 6, 1, 0]);
  assert.deepEqual(await counts(world, slug(2)), [6, 2, 6, 1, 1]);
  assert.deepEqual(await counts(world, slug(3)), [6, 2, 8, 0, 0]);
  assert.equal((await findDeliberation(world.ctx, slug(1)))?.quorum?.present, 5);

  const citizen = world.visitor();
  const act = `/conseil/deliberations/${slug(2)}`;
  for (const path of [base, act])
    assert.ok((await citizen.get(path)).root.querySelector('a[href$="/rectificatifs#rectificatif-3"]'), path);
  const list = (await citizen.get(`${base}/rectificatifs`)).text;
  assert.match(list, /Motif : Erreur de <b>saisie<\/b>.*Point 2 – Vote – siège 4 Abstention Pour/);
  assert.doesNotMatch(list, /Membre \d/);
  const extract = (await clerk.get(`${act}/extrait`)).text;
  assert.match(extract, /Pour : 6 · Contre : 1 · Abstentions : 1/);
  assert.match(extract, /Absents \(1\) : Membre 02 \(fictif\)\./);
  assert.match(extract, /Membre 07 \(fictif\) \(pouvoir à Membre 06 \(fictif\)\) Pour/);
  const word = unzipSync(await bytes(clerk, `${act}/extrait.docx`))['word/document.xml'] ?? [];
  assert.match(Buffer.from(word).toString(), /Rectificatif n°.3/);
  const minutes = (await clerk.get(`${base}/proces-verbal`)).text;
  assert.match(minutes, /18:38.*Pour : 6 · Contre : 1 · Abstentions : 1.*Rectificatif n° 7/);
  const event = JSON.parse((await citizen.get(`${act}.ocd.json`)).body);
  assert.deepEqual(
    event.counts.slice(0, 3).map((one: { value: number }) => one.value),
    [6, 1, 1],
  );
  assert.equal(event.votes.filter((one: { option: string }) => one.option === 'yes').length, 6);
  const file = await recounted(world, base);
  assert.deepEqual([file.votes[1].published.counted.for, file.corrections.length], [4, 7]);
  assert.equal((await citizen.get('/journal/verification?format=json')).status, 200);
});

onPeople('a published extract stays, and a corrected one is issued beside it', async (world) => {
  const { clerk, base, slug, vote, saves, refuses } = await heldSitting(world);
  const act = `/conseil/deliberations/${slug(2)}`;
  const citizen = world.visitor();
  await publishActs(clerk, `${act}/publicite/publication`, 'A. Fictif', 'président');
  const original = await bytes(citizen, `${act}/extrait.pdf`);

  const numbering = { number: 'DEL_12', matterCode: '7.5', version: '0' };
  (await clerk.post(`${act}/numero`, numbering)).withStatus(422);
  await saves('points/2/texte', { number: 'DEL_12', sameMeaning: 'yes' });
  await vote(50, {});
  const numbers = await Promise.all(
    [2, 3].map(async (rank) => (await findDeliberation(world.ctx, slug(rank)))?.number?.text),
  );
  assert.deepEqual(numbers, ['DEL_12', '2026-003'], 'a number that was published is not given again');
  const first = await bytes(citizen, `${act}/extrait.pdf?rectificatif=1`);

  const text = { titleFr: 'Tarifs 2027', articles: 'Fixe les tarifs.', number: 'DEL_21' };
  await refuses('points/2/texte', text, 'MEANING_UNCONFIRMED');
  const list = await saves('points/2/texte', { ...text, sameMeaning: 'yes' });
  assert.ok(list.text.includes(w.toTransmit.fr));
  assert.match(list.text, /DEL_12 DEL_21.*Affaire 2 Tarifs 2027/);
  assert.deepEqual(await bytes(citizen, `${act}/extrait.pdf`), original);
  assert.deepEqual(await bytes(citizen, `${act}/extrait.pdf?rectificatif=1`), first);
  assert.notDeepEqual(await bytes(citizen, `${act}/extrait.pdf?rectificatif=2`), first);
  assert.equal((await citizen.raw(`${act}/extrait.pdf?rectificatif=3`)).status, 404);
  const sheet = (await citizen.get(`${act}/extrait`)).text;
  assert.match(sheet, /n° DEL_21 – Tarifs 2027.*Article 1\. Fixe les tarifs/);
  assert.ok(sheet.includes(mentionWords.correctedExtract.fr));
  assert.equal(Object.keys(unzipSync(await bytes(clerk, `${base}/extraits.zip`))).length, 4);
  await accepted(clerk, `${base}/rectificatifs/transmissions/1`, { sentOn: '2026-11-29' });
  const sent = await accepted(clerk, `${base}/rectificatifs/transmissions/2`, { sentOn: '2026-11-29' });
  assert.ok(!sent.text.includes(w.toTransmit.fr));
  await recounted(world, base);
  assert.equal((await citizen.get('/journal/verification?format=json')).status, 200);
});

story('a correction names no voter of a secret ballot or a closed session', async (world) => {
  const play = playedSitting(world);
  const base = '/conseil/seances/repetition';
  await play.arrive(1, 70);
  await play.open();
  await play.openItem(1);
  await play.vote(1, 'secret', [{ seats: [1, 2, 3], choice: 'for' }]);
  const clerk = await world.enter('mandate/council-secretariat');
  const { saves, refuses } = corrector(clerk, base);
  const form = await clerk.get(`${base}/rectificatifs/points/1/scrutins/1`);
  assert.equal(form.root.querySelector('[name^=seat-]'), null);
  await refuses('points/1/scrutins/1', { for: '4' }, 'TOTAL_DIFFERS');
  await saves('points/1/scrutins/1', { for: '2', blank: '1' });
  await accepted(clerk, `${base}/huis-clos`, { by: 'president', for: '60', against: '10', abstain: '0' });
  await play.openItem(2);
  await play.vote(2, 'public', [{ seats: [1, 2], choice: 'for' }]);
  await saves('points/2/scrutins/1', { 'seat-5': 'against' });
  const list = (await world.visitor().get(`${base}/rectificatifs`)).text;
  assert.match(list, /Point 2 – Contre 0 1.*Point 1 – Bulletins blancs 0 1/);
  assert.doesNotMatch(list, /siège \d/);
  await accepted(clerk, `${base}/levee`);
  await refuses('presences/2', { status: 'absent' }, 'VOTED_IN_PERSON');
  await recounted(world, base);
});

story('an election’s count is corrected, never its winner; settled minutes get a mention', async (world) => {
  const play = await nominating(world, names);
  const { secretariat: clerk, base } = play;
  await round(play, votes(60, 30, 9));
  await play.press('Proclamer le résultat du point 1');
  await play.press('Lever la séance');
  await accepted(clerk, `${base}/secretaires`, { seats: '2', version: '0' });
  await clerk.submit(await clerk.get(`${base}/proces-verbal/points/1`), 'Enregistrer', {
    'Rapport au vu duquel': 'Rapport n° 1',
    'Teneur des discussions': 'Trois candidatures.',
  });
  await clerk.submit(await clerk.get(`${base}/proces-verbal`), 'Arrêter le projet');
  const settled = await bytes(clerk, `${base}/proces-verbal.rtf?version=1`);
  const { saves, refuses } = corrector(clerk, base);
  await refuses('points/1/scrutins/1', { 'candidate-1': '45', 'candidate-2': '45' }, 'WINNER_CHANGES');
  await saves('points/1/scrutins/1', { 'candidate-1': '58', 'candidate-2': '32' });
  const act = await findDeliberation(world.ctx, 'repetition-point-1');
  assert.match(act?.wording.fr ?? '', /cinquante-huit voix .* trente-deux voix/);
  assert.equal(act?.counts.for.value, null);
  assert.ok((await clerk.get(`${base}/proces-verbal`)).text.includes(mentionWords.notIncluded.fr));
  assert.deepEqual(await bytes(clerk, `${base}/proces-verbal.rtf?version=1`), settled);
  await recounted(world, base);
});
