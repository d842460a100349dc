import assert from 'node:assert/strict';
import { asVotedBy } from '#council/deliberations/pledges.rules.ts';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { bringToAdvice } from '../../../../test/harness/decision-steps.ts';
import { gatherPledge } from '../../../../test/harness/dossier-steps.ts';
import { addLabelled, addPromise } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { enterPledge, recordResolution } from '../../../../test/harness/pledge-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { engagementWords } from '../../held/follow-up/messages.ts';
import { commitmentWords } from '../commitments/messages.ts';
import { resolutionWords } from '../commitments/resolution.messages.ts';
import { noteRefusals, noteWords as w } from './messages.ts';
import { awaitedWords, changeWords, ownerWords } from './pledges.messages.ts';
import { councilNotes } from './queries.ts';
import { notePath } from './rules.ts';

const slug = 'digital-grenoble-repetition';
const base = `/candidatures/${slug}`;
const dossierId = exampleId(`candidature/${slug}`);
const council = 'Armor Agglomération';
const post = { owner: council, wording: 'Financer le poste', amount: '50000' };
const denial = 'Aucun engagement financier';

function row(rank: number, wording: string, amount = ''): Record<string, string> {
  return {
    [`pledges-${rank}-wording`]: wording,
    [`pledges-${rank}-kind`]: 'cash',
    [`pledges-${rank}-amount`]: amount,
  };
}

async function create(team: Visitor, answers: Record<string, string> = {}): Promise<SeenPage> {
  return team.send((await team.get(notePath(slug))).form(w.create), { council, ...answers });
}

async function edit(team: Visitor, note: SeenPage, answers: Record<string, string> = {}): Promise<SeenPage> {
  return (await team.send((await team.get(`${note.path}/modifier`)).form(w.save), answers)).withStatus(200);
}

async function recorded(world: World, owner = council): Promise<Commitment[]> {
  return (await commitmentsOf(world.ctx, `label/candidature/${dossierId}`)).filter(
    (one) => one.owner === owner,
  );
}

/** In euros. */
async function amounts(world: World, owner = council): Promise<Record<'note' | 'dossier', number[]>> {
  const note =
    (await councilNotes(world.ctx, dossierId)).find((one) => one.council === owner) ?? assert.fail();
  return {
    note: note.pledges.map((one) => Number(one.amountCents) / 100),
    dossier: (await recorded(world, owner)).map((one) => Number(one.now.amountCents) / 100),
  };
}

async function setAmount(
  team: Visitor,
  { id }: Commitment,
  answers: Record<string, string>,
): Promise<SeenPage> {
  const form = (await team.get(`${base}/dossier/engagements/${id}`)).form(commitmentWords.amend);
  return (
    await team.send(form, { what: 'amount_set', at: '2026-11-10', words: 'Budget', ...answers })
  ).withStatus(200);
}

story('a pledge is one record, whether it is entered before the note, in it or after it', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  await enterPledge(team, base, post);
  for (const doubtful of [row(1, 'Payer un salaire', '50000'), row(1, post.wording, '1')])
    assert.deepEqual((await create(team, doubtful)).refusals(noteRefusals), {
      areDistinct: 'PLEDGE_RESEMBLES',
    });
  const note = await create(team, { ...row(1, 'financer le poste.'), ...row(2, 'Financer le salon', '200') });
  note.lacks(denial, changeWords.sinceWritten);
  const stale = (await team.get(`${note.path}/modifier`)).form(w.save);
  await enterPledge(team, base, { ...post, wording: 'Financer le lieu', amount: '30' });
  assert.equal((await team.send(stale, {})).status, 409);
  (await team.get(note.path)).shows('50 230', changeWords.sinceWritten);
  (await edit(team, note, row(2, 'Financer la foire', '400'))).lacks(changeWords.sinceWritten);
  assert.deepEqual(await amounts(world), { note: [50_000, 400, 30], dossier: [50_000, 400, 30] });
  assert.deepEqual((await storedRow(world, 'label.council_note', { council }))['pledges'], []);

  const renamed = await edit(team, note, { council: 'Pays du Trégor' });
  renamed.shows(filled(ownerWords.question, council, 'Pays du Trégor'));
  assert.deepEqual(await amounts(world, 'Pays du Trégor'), { note: [400], dossier: [400] });
});

story('a pledge of the same amount is added once the team says that it is another', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  await enterPledge(team, base, post);
  await team.send((await create(team, row(1, 'Payer le loyer', '50000'))).form(w.create), {
    areDistinct: true,
  });
  assert.deepEqual(await amounts(world), { note: [50_000, 50_000], dossier: [50_000, 50_000] });
});

story('a note asks about a doubtful owner, and denies nothing meanwhile', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const { path } = (await create(lead)).shows(denial);
  await enterPledge(lead, base, { ...post, owner: 'L’Agglo' });
  const asked = (await lead.get(path)).lacks(denial);
  const recipient = String(asked.root.querySelector('input[name=council]')?.getAttribute('value'));
  const refused = await lead.send(asked.form(w.send), { council: recipient });
  assert.deepEqual(refused.refusals(noteRefusals), { _form: 'OWNER_DOUBTFUL' });
  const form = asked.form(ownerWords.save);
  assert.equal((await lead.send(form, {})).status, 422);
  const question = String(asked.root.querySelector('input[name^=owner-]')?.getAttribute('name'));
  const answered = await lead.send(form, { [question]: 'yes' });
  assert.deepEqual((await amounts(world)).note, [50_000]);
  (await lead.send(answered.form(ownerWords.save), { same: [] })).shows(denial);
});

story('a note of release 0.8 follows what it copied, and keeps what it only asked', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  await enterPledge(team, base, post);
  await enterPledge(team, base, { ...post, wording: 'Financer le lieu', amount: '10' });
  const note = await create(team);
  const stored = Object.entries({
    [post.wording]: '5000000',
    'Financer le lieu': '2000',
    'Financer le salon': '700',
  }).map(([wording, amountCents]) => ({ wording, kind: 'cash', amountCents, due: null }));
  await sqlOn(
    world,
    'update label.council_note set pledges = $1::text::jsonb, owners = null, written = null where council = $2',
    [JSON.stringify(stored), council],
  );
  (await team.get(note.path)).shows(changeWords.differs).lacks(changeWords.sinceWritten);
  await setAmount(team, (await recorded(world))[0], { amount: '60000' });
  (await team.get(note.path)).shows(changeWords.sinceWritten);
  await edit(team, note);
  assert.deepEqual(await amounts(world), { note: [60_000, 20, 7], dossier: [60_000, 10] });
  await recordResolution(team, base, { assembly: council, number: 'D-1' });
  await team.send((await team.get(note.path)).form(w.settle), {});
  assert.deepEqual(await amounts(world), { note: [60_000, 20, 7], dossier: [60_000, 20, 7] });
});

story('an unpriced pledge cites its resolution, and so does its later amount', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  const note = await create(team, row(1, post.wording));
  const vote = (number: string, date: string, outcome = 'adopted') =>
    recordResolution(team, base, { assembly: council, number, date, outcome });
  (await vote('D-1', '2026-10-01', 'rejected')).shows(filled(awaitedWords.notVoted, council));
  await vote('D-2', '2026-11-01');
  (await team.get(`${base}/dossier`)).shows(
    filled(w.toSettle, council),
    filled(awaitedWords.vote, 'Grenoble-Alpes Métropole'),
  );
  await team.send((await team.get(note.path)).form(w.settle), {});
  for (const page of ['dossier/engagements', 'suivi'])
    (await team.get(`${base}/${page}`)).shows(resolutionWords.voted, 'D-2').lacks(resolutionWords.presumed);

  await vote('D-3', '2026-11-10');
  const [pledge] = await recorded(world);
  const { root } = await team.get(`${base}/dossier/engagements/${pledge.id}`);
  const offered = root.querySelectorAll('select[name=source] option').filter((one) => /D-\d/.test(one.text));
  assert.equal(offered.length, 2);
  const source = String(offered[0].getAttribute('value'));
  await setAmount(team, pledge, { amount: '45000', source });
  assert.equal((await recorded(world))[0].events[0].resolutionId, source);
  (await team.get(`${base}/suivi`)).shows('45 000', 'D-2', 'D-3').lacks(resolutionWords.changed);

  await team.post(`${base}/dossier/deliberations/${pledge.resolutionId}/retrait`, { once: 'withdrawal' });
  (await team.get(`${base}/suivi`)).lacks('D-2');
});

story('a figure that has changed since the note was written is flagged', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  const note = (await create(team)).lacks(changeWords.sinceWritten);
  await sqlOn(
    world,
    `update label.figure_choice set figure_id = null, blank_reason = 'Inconnu' where indicator = 'entreprises'`,
  );
  (await team.get(note.path)).shows(changeWords.sinceWritten, changeWords.removed);
});

story('a new note does not ask about a company that pledged by letter', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await gatherPledge(world, team, base);
  const { root } = await create(team);
  assert.equal(root.querySelector('input[name=same]')?.closest('details')?.hasAttribute('open'), false);
});

story('a pledge typed on a note is filed as proposed, with its resolution, or not at all', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const note = await create(team, { ...row(1, post.wording, '70000'), ...row(2, 'Payer la foire', '1234') });
  (await team.get(`${base}/depot`)).shows(post.wording, resolutionWords.awaited);
  (await team.get(`${base}/dossier/engagements`)).shows('71 234');

  await recordResolution(team, base, {
    assembly: council,
    number: 'D-1',
    date: '2026-10-01',
    outcome: 'rejected',
  });
  (await team.get(`${base}/depot`)).lacks(post.wording);
  (await team.get(`${base}/dossier/engagements`)).shows(resolutionWords.notVoted).lacks('71 234');

  await recordResolution(team, base, { assembly: council, number: 'D-2' });
  const page = await team.get(note.path);
  const first = String(page.root.querySelector('input[name=voted]')?.getAttribute('value'));
  await team.send(page.form(w.settle), { voted: [first] });
  await bringToAdvice(world);
  await sqlOn(world, 'update evidence.commitment_resolution set resolution_id = null');
  const filed = pdfText(await team.download(`${base}/depots/1/dossier.pdf`));
  assert.match(filed, /Financer le poste.{0,30}D-2/);
  assert.doesNotMatch(filed, /Payer la foire/);
});

story('a pledge that waits for its vote is not published with the others', async (world) => {
  const { subject } = await addLabelled(world, 'essai');
  await addPromise(world, subject, { key: 'Prêter une salle', owner: 'Banque du Port', cents: 100 });
  const lead = await world.enter('mandate/essai-lead');
  await lead.send((await lead.get(notePath('essai'))).form(w.create), {
    council,
    project: 'Une halle.',
    ...row(1, post.wording),
  });
  const page = (await lead.get('/candidatures/essai/engagements')).shows(
    filled(resolutionWords.unconfirmed, council),
  );
  await lead.send(page.form(engagementWords.publish), {});
  (await world.visitor().get(page.path)).shows('Prêter une salle').lacks(post.wording);
});

story('a published pledge says that its resolution was rejected, and still counts', async (world) => {
  const { subject } = await addLabelled(world, 'essai');
  const id = await addPromise(world, subject, { key: post.wording, owner: council, cents: 4_100_000 });
  const [lead, path] = [await world.enter('mandate/essai-lead'), '/candidatures/essai'];
  await lead.send((await lead.get(`${path}/engagements`)).form(engagementWords.publish), {});
  await recordResolution(lead, path, { assembly: council, number: 'D-1', outcome: 'rejected' });
  for (const page of [`${path}/suivi`, `${path}/engagements`, '/engagements', `/engagements/${id}`])
    (await world.visitor().get(page)).shows(resolutionWords.rejected, '41 000');
  (await world.visitor().get(path)).shows('D-1', resolutionWords.notVotedBadge);
  await recordResolution(lead, path, { assembly: council, number: 'D-2', date: '2026-11-10' });
  (await world.visitor().get(`${path}/suivi`)).lacks(resolutionWords.rejected);
});

story('a pledge that changes after its vote no longer reads as voted', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const note = await create(team, row(1, post.wording, '50000'));
  await recordResolution(team, base, { assembly: council, number: 'D-1' });
  const settle = async (voted: string[]) => team.send((await team.get(note.path)).form(w.settle), { voted });
  const confirm = async () =>
    settle([
      String((await team.get(note.path)).root.querySelector('input[name=voted]')?.getAttribute('value')),
    ]);
  const readsAs = async (expected: 'voted' | 'changed') => {
    for (const page of ['dossier/engagements', 'suivi'])
      (await team.get(`${base}/${page}`))
        .shows(resolutionWords[expected])
        .lacks(resolutionWords[expected === 'voted' ? 'changed' : 'voted']);
  };
  await confirm();
  await readsAs('voted');
  const [pledge] = await recorded(world);
  const path = `${base}/dossier/engagements/${pledge.id}/correction`;
  for (const change of [{ amount: '80000' }, { amount: '' }, { owner: 'Région' }, { kind: 'in_kind' }, {}]) {
    const page = await team.get(path);
    const button = String(page.root.querySelector('main form button[type=submit]')?.text);
    (await team.send(page.form(button), { ...post, kind: 'cash', ...change })).withStatus(200);
    await readsAs(Object.keys(change).length > 0 ? 'changed' : 'voted');
  }
  await edit(team, note, row(1, 'Financer deux postes', '50000'));
  await settle([]);
  await readsAs('changed');
  await confirm();
  await readsAs('voted');

  await setAmount(team, pledge, { amount: '80000' });
  await readsAs('changed');
  assert.equal(
    asVotedBy((await recorded(world))[0], String(pledge.resolutionId)).now.amountCents,
    5_000_000n,
  );
  (await team.get(`${base}/dossier/verification`)).shows(resolutionWords.changed, '50 000');
  const printed = pdfText(await team.download(`${base}/dossier.pdf`));
  assert.match(printed, new RegExp(`${resolutionWords.changed.fr}.{0,100}50\\s?000`));
});

story('a proposed or rejected pledge says so on every page of its team', async (world) => {
  const { subject } = await addLabelled(world, 'essai');
  const [lead, dossier] = [await world.enter('mandate/essai-lead'), '/candidatures/essai'];
  await lead.send((await lead.get(notePath('essai'))).form(w.create), {
    council,
    project: 'Une halle.',
    ...row(1, post.wording, '41000'),
  });
  const pages = ['dossier/engagements', 'suivi', 'engagements', 'fil'].map((page) => `${dossier}/${page}`);
  for (const path of pages) (await lead.get(path)).shows(resolutionWords.awaited);

  await addPromise(world, subject, { key: 'Prêter une salle', owner: council, cents: 100 });
  await recordResolution(lead, dossier, { assembly: council, number: 'D-1', outcome: 'rejected' });
  for (const path of pages)
    (await lead.get(path))
      .shows(resolutionWords.notVoted, resolutionWords.rejected)
      .lacks(resolutionWords.awaited);
});
