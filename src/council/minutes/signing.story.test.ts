import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { addItem, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { correct } from '../../../test/harness/corrections.ts';
import { accepted, laterOn, publishActs } from '../../../test/harness/own-council.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { correctionWords } from '../members/correction.messages.ts';
import { precedenceWords } from '../members/precedence.messages.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { minutesPhrases } from './phrases.rules.ts';
import { submissionWords } from './submission.messages.ts';

const agenda: readonly Readonly<Record<string, string>>[] = [
  { rapporteur: memberName(3) },
  { note: 'Une aide de 800 € est proposée.' },
  { kind: 'election_bureau', post: 'Vice-président' },
  { kind: 'election_delegates', post: 'Délégué', posts: '3' },
  { kind: 'other_business', note: '' },
];

interface Night {
  readonly world: World;
  readonly clerk: Visitor;
  readonly base: string;
}

async function correctMember(clerk: Visitor, seat: number, fields: Record<string, string>): Promise<void> {
  const form = (await clerk.get(`/conseil/membres/${seat}/correction`)).form(correctionWords.save);
  assert.equal((await clerk.send(form, fields)).status, 200);
}

/** Twelve members. 1 to 8 are there, 9 comes late, 10 gave a proxy to 3, who withdraws from the item they present. */
async function hold({ world, clerk, base }: Night): Promise<void> {
  let minute = 31;
  const post = (path: string, fields: Record<string, string> = {}) => {
    world.at(`2026-11-29T17:${minute++}:00Z`);
    return accepted(clerk, `${base}/${path}`, fields);
  };
  const text = (await clerk.get(`${base}/extraits`)).root.querySelector('a[href*="/textes/"]');
  await accepted(clerk, text?.getAttribute('href') ?? '', { articles: 'Attribue 12 500 € au club.' });
  for (let seat = 1; seat <= 8; seat++) await post('presences', { arrived: String(seat) });
  await post('pouvoirs', { grantor: '10', holder: '3', writtenOn: '2026-11-25' });
  await post('ouverture');
  await post('interets', { rank: '1', seat: '3', kind: 'personal_interest' });
  (await clerk.get(`${base}/secretariat`)).shows(filled(voiceWords.rapporteurWithdraws, memberName(3), 1));
  const voices = await clerk.get(`${base}/pouvoirs`);
  const replaced = await clerk.send(voices.form(voiceWords.replaceRapporteur), { rapporteur: '8' });
  replaced.lacks(voiceWords.replaceRapporteur);
  await post('points/1/amendements', { seat: '5', text: 'Verser en deux fois.' });
  await clerk.send((await clerk.get(`${base}/secretariat`)).form(filled(deskWords.toAmendments, 1)), {});
  const hands = { mode: 'ordinary', proclaim: 'yes' };
  await post('points/1001/vote', { ...hands, 'seat-2': 'against' });
  await post('points/1/vote', { ...hands, 'seat-4': 'against', 'seat-6': 'abstain', 'seat-7': 'none' });
  assert.equal((await clerk.post(`${base}/rapporteurs`, { rank: '1', rapporteur: '2' })).status, 422);
  await post('presences', { arrived: '9' });
  await post('points/2/vote', hands);
  await post('candidatures', { rank: '3', seats: '2' });
  const round = (await clerk.get(`${base}/secretariat`)).form(rollCallWords.proclaim);
  await clerk.send(round, { envelopes: '10', blank: '2', [round.named(memberName(2))]: '8' });
  await post('candidatures', { rank: '4', seats: '5,6,7' });
  await post('points/4/effet');
  const desk = await clerk.get(`${base}/secretariat`);
  assert.match(desk.root.querySelector('p.notice[role=status]')?.text ?? '', /sans scrutin/);
  assert.match(desk.link(precedenceWords.title), /\/conseil\/vice-presidents$/);
  await post('points/5/prise-acte');
  await post('levee');
}

/** Secretaries, write-up and version: three submissions. */
async function settle({ clerk, base }: Night): Promise<void> {
  await accepted(clerk, `${base}/secretaires`, { seats: '2', version: '0' });
  const form = (await clerk.get(`${base}/proces-verbal`)).form(recordWords.saveAll);
  const stale = (await clerk.get(`${base}/proces-verbal`)).form(recordWords.saveAll);
  const desk = await clerk.send(form, { 'excused-11': true, 'summary-5': 'Une question sur la piscine.' });
  assert.equal((await clerk.send(stale, { 'summary-5': 'Autre.' })).status, 409);
  desk.shows(recordWords.unwritten, recordWords.outdated);
  assert.equal((await clerk.send(desk.form(recordWords.settle), {})).status, 200);
}

async function checkDocuments({ clerk, base }: Night): Promise<void> {
  const [m2, m3, m4, m5, m6, m7, m9, m10, m11, m12] = [2, 3, 4, 5, 6, 7, 9, 10, 11, 12].map(memberName);
  const minutes = await clerk.get(`${base}/proces-verbal`);
  const extract = await clerk.get(`/conseil/deliberations/${base.split('/').at(-1)}-point-1/extrait`);
  for (const page of [minutes, extract])
    page.shows(
      'Salle 1 (fictive)',
      `Rapporteur ${memberName(8)}`,
      `${m5} (Plouaret)`,
      `Absents excusés (1) : ${m11}`,
      'Attribue 12 500 € au club',
      filled(minutesPhrases.amendment, 1, `${m5} (Plouaret)`),
      `Pour : 6 · Contre : 1 · Abstentions : 0 · Ne prennent pas part : 2 A voté contre ${m2}`,
      'Présents : 8 (dont 1 en déport) · Pouvoirs : 1 (dont 1 sans effet)',
      '7 présents à l’ouverture du point',
      `Ne prennent pas part : 3 A voté contre ${m4} Abstention ${m6} N’ont pas pris part ${m3} (déport) ; ${m10}`,
      `déport) ; ${m7}`,
    );
  extract.shows(`Représentés : aucun. Pouvoirs sans effet sur ce point (1) : ${m10}`);
  minutes.shows(
    `Arrivés en cours de séance (1) : ${m9}`,
    `Absents (1) : ${m12}`,
    'Une aide de 800 € est proposée',
    'Votants : 10 · Bulletins blancs : 2 · Bulletins nuls : 0 · Suffrages exprimés : 8 · Majorité absolue : 5',
    `nomination de ${m5}, ${m6} et ${m7} sans scrutin`,
    minutesPhrases.noBallot,
    minutesPhrases.noDecision,
  );
}

/** Agenda and signatures: two more submissions. The vote on the item records the adoption. */
async function approveAndSign({ world, clerk, base }: Night): Promise<void> {
  const next = await draftSitting(clerk, { day: '2026-12-20' });
  await addItem(clerk, next, 'Tarifs');
  const preparation = () => clerk.get(`${next}/preparation`);
  await clerk.send((await preparation()).form(submissionWords.submit), {});
  await correctMember(clerk, 6, { commune: 'Trégastel' });
  const desk = await clerk.get(`${base}/proces-verbal`);
  desk.shows(recordWords.changedSince);
  await clerk.send(desk.form(recordWords.settle), {});
  (await clerk.send((await preparation()).form(submissionWords.replace), {})).lacks(submissionWords.replace);
  await convene(clerk, next);
  const attached = await storedRow(world, 'council.convened_piece');
  assert.equal(attached['sha256'], await checksum(clerk, `${base}/proces-verbal.pdf?version=2`));

  await laterOn(world, '2026-12-20T17:30:00Z');
  await accepted(clerk, `${next}/presences`, { arrived: 'all' });
  await accepted(clerk, `${next}/ouverture`);
  await accepted(clerk, `${next}/points/1/vote`, { mode: 'ordinary', proclaim: 'yes', 'seat-12': 'abstain' });
  const adoption = { version: 2, votes_for: 11, votes_against: 0, abstentions: 1 };
  assert.partialDeepStrictEqual(await storedRow(world, 'council.minutes_adoption'), adoption);
  const adoptedText = async () => (await clerk.raw(`${base}/proces-verbal.rtf`)).text();
  assert.doesNotMatch(await adoptedText(), /Lire 900 euros/);
  await correct(clerk, `${base}/proces-verbal/correction`, 'save', { corrections: 'Lire 900 euros' });
  assert.match(await adoptedText(), /Lire 900 euros/);
  const form = (await clerk.get(`${base}/proces-verbal`)).form(recordWords.recordSignatures);
  assert.deepEqual((await clerk.send(form, {})).refusals(recordRefusals), {
    _form: 'SIGNATURE_DATE_MISSING',
  });
  await clerk.send(form, { 'signedOn-president-1': '20/12/2026', 'signedOn-secretary-2': '20/12/2026' });
  assert.equal((await storedRows(world, 'council.minutes_signature')).length, 2);
}

async function checksum(who: Visitor, path: string): Promise<string> {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200, path);
  return sha256(new Uint8Array(await answer.arrayBuffer()));
}

onPeople('from the close of a sitting to signed minutes, which then keep their bytes', async (world) => {
  const night = { world, ...(await clerkCouncil(world, { members: 12, items: agenda })) };
  const { clerk, base } = night;
  await correctMember(clerk, 5, { commune: 'Plouaret' });
  (await clerk.get('/conseil/membres')).shows('Plouaret');
  await hold(night);
  await settle(night);
  await checkDocuments(night);
  const act = `/conseil/deliberations/${base.split('/').at(-1)}-point-1`;
  const writeUp = (await clerk.get(`${base}/proces-verbal`)).form(recordWords.saveAll);
  await publishActs(clerk, `${act}/publicite/publication`, memberName(1), 'président');
  await approveAndSign(night);

  const files = [`${base}/proces-verbal.pdf`, `${base}/proces-verbal.rtf`, `${act}/extrait.pdf`];
  const checksums = () => Promise.all(files.map((path) => checksum(world.visitor(), path)));
  const issued = await checksums();
  world.at('2026-12-21T09:00:00Z');
  await correctMember(clerk, 2, { name: 'Nom corrigé', commune: 'Lannion' });
  await correctMember(clerk, 5, { commune: '' });
  (await clerk.send(writeUp, { 'excused-12': true })).withStatus(422);
  assert.deepEqual(await checksums(), issued);
});
