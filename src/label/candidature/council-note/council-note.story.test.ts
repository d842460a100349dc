import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { convocationWords } from '#council/convocations/messages.ts';
import { papersRefusals, papersWords } from '#council/papers/messages.ts';
import { commitmentsOf } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { draftSitting } from '../../../../test/harness/convocation-steps.ts';
import { playedSitting } from '../../../../test/harness/played-sitting.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { voteWarningWords } from '../filing/vote-warnings.messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';
import { noteRefusals, noteWords as w } from './messages.ts';
import { awaitedWords, changeWords } from './pledges.messages.ts';
import { notePath } from './rules.ts';

const slug = 'digital-grenoble-repetition';
const subject = `label/candidature/${exampleId(`candidature/${slug}`)}`;
const exampleNote = notePath(slug, exampleId('council-note'));

async function pledged(world: World, owner: string) {
  return (await commitmentsOf(world.ctx, subject))
    .filter((one) => one.owner === owner)
    .map((one) => one.now.amountCents);
}

async function hasTask(person: Visitor, path: string): Promise<boolean> {
  return (await person.get('/mon-espace')).root.querySelector(`main a[href="${path}"]`) !== null;
}

async function edit(team: Visitor, answers: Record<string, string>) {
  return team.send((await team.get(`${exampleNote}/modifier`)).form(w.save), answers);
}

story('the clerk takes what the lead sent, and reads nothing else of the note', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const clerk = await world.enter('mandate/council-secretariat');
  const preparation = `${await draftSitting(clerk, { day: '2026-12-10' })}/preparation`;
  const stale = (await lead.get(exampleNote)).form(w.send);
  const note = await edit(lead, { project: 'Première version', 'pledges-1-amount': '150 000,50' });
  assert.deepEqual((await lead.send(stale, {})).refusals(noteRefusals), { _form: 'NOTE_CHANGED' });
  (await clerk.get(preparation)).lacks('Première version');

  await lead.send(note.form(w.send), {});
  (await lead.get(`/candidatures/${slug}/depot`)).shows(voteWarningWords.title);
  assert.ok(await hasTask(clerk, preparation));
  assert.ok((await outbox(world)).some((one) => one.subject.includes('Digital Grenoble')));
  const changed = await edit(lead, { project: 'Deuxième version' });
  const offered = await clerk.get(preparation);
  offered.shows('Première version');
  offered.lacks('Deuxième version');
  for (const path of [exampleNote, `${exampleNote}/note.docx`])
    assert.equal((await clerk.raw(path)).status, 404);

  await lead.send(changed.form(w.sendAgain), {});
  const refused = await clerk.send(offered.form(papersWords.add), {});
  assert.deepEqual(refused.refusals(papersRefusals), { _form: 'PAPERS_CHANGED' });
  (await clerk.send(refused.form(papersWords.add), {})).lacks(papersWords.readNote);
  const item = { item_id: (await storedRow(world, 'council.draft_item', { subject }))['id'] as string };
  assert.match(
    String((await storedRow(world, 'council.item_note', item))['text']),
    /150\s000,50.*Deuxième version/s,
  );
  assert.match(String((await storedRow(world, 'council.item_text', item))['articles']), /150\s000,50/);

  const sent = await lead.send((await edit(lead, { project: 'Troisième version' })).form(w.sendAgain), {});
  await clerk.send((await clerk.get(preparation)).form(papersWords.replace), {});
  assert.equal((await storedRows(world, 'council.item_note', item)).length, 2);
  assert.equal((await storedRows(world, 'council.draft_item', { subject })).length, 1);
  await lead.send(sent.form(w.cancel), {});
  assert.equal((await storedRow(world, 'label.council_note'))['sent'], null);
});

story(
  'a vote held here confirms the pledges that were sent, and corrects a commitment without doubling it',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await lead.send((await edit(lead, { 'pledges-1-amount': '1000' })).form(w.send), {});
    await edit(lead, { 'pledges-2-amount': '999' });
    const sitting = playedSitting(world);
    await sitting.arrive(1, 100);
    await sitting.open();
    await sitting.openItem(2);
    await sitting.show(2, { against: 0, abstain: 0, chair: null });
    const team = await world.enter('mandate/territory-editor');
    assert.ok(await hasTask(team, exampleNote));
    await team.send((await team.get(exampleNote)).shows(changeWords.sinceSent).form(w.settle), {});
    assert.deepEqual(await pledged(world, 'Grenoble-Alpes Métropole'), [100_000n, 99_900n]);
    const [voted, changed] = await commitmentsOf(world.ctx, subject);
    await storedRow(world, 'council.deliberation', { id: String(voted.resolutionId) });
    assert.equal(changed.resolutionId, null);
    assert.ok(voted.wording.en, 'its translation stays');
    (await team.get(`/candidatures/${slug}/dossier`)).shows(
      filled(awaitedWords.extract, voted.owner, 'n° 2026-001'),
      filled(awaitedWords.notVoted, voted.owner),
      awaitedWords.fromLead,
    );
    assert.equal(await hasTask(team, exampleNote), false);
  },
);

story(
  'a council that does not use Totem gets files, and its pledges follow an adopted vote only',
  async (world) => {
    const team = await world.enter('mandate/territory-editor');
    await team.post(`/candidatures/${slug}/dossier/engagements`, {
      wording: 'Aider',
      owner: 'Criée',
      kind: 'cash',
      amount: '10',
      once: 'partner',
    });
    const council = 'Pays <fictif> du Val';
    const answers = {
      council,
      'pledges-1-wording': 'Financer le poste',
      'pledges-1-kind': 'cash',
      'pledges-1-amount': '50000',
      'pledges-2-wording': 'Financer le salon',
      'pledges-2-kind': 'cash',
      'pledges-2-amount': '50000',
      'pledges-3-wording': 'Financer le lieu',
      'pledges-3-kind': 'cash',
    };
    const create = () =>
      team.post(notePath(slug), { ...answers, project: 'Projet', once: crypto.randomUUID() });
    const note = await create();
    note.shows('100 000');
    note.lacks(w.send);
    assert.deepEqual((await create()).refusals(noteRefusals), { council: 'NOTE_EXISTS' });
    assert.match(await (await team.raw(`${note.path}/note.pdf`)).text(), /^%PDF/);
    assert.match(await (await team.raw(`${note.path}/deliberation.docx`)).text(), /^PK/);
    await team.send((await team.get(`${exampleNote}/modifier`)).form(w.remove), {});

    const record = async (given: Record<string, string>) =>
      team.send((await team.get(`/candidatures/${slug}/dossier/deliberations`)).form(outsideVoteWords.save), {
        ...given,
        files: new File(['%PDF-1.7\n%%EOF\n'], 'vote.pdf'),
      });
    await record({ date: '2026-10-01', number: 'D-1', outcome: 'rejected' });
    (await team.get(note.path)).lacks(w.settle);
    const recorded = await record({
      assembly: council,
      object: 'Soutien',
      date: '2026-11-01',
      number: 'D-2',
      outcome: 'adopted',
    });
    assert.deepEqual(await pledged(world, council), [5_000_000n, 5_000_000n, null]);
    const form = (await team.follow(recorded, (lang) => w.toSettle[lang](council))).form(w.settle);
    const lowered = { [form.named((lang) => w.votedAmount[lang]('Financer le salon'))]: '40 000' };
    await team.send(form, lowered);
    await team.send(form, lowered);
    (await team.get(note.path)).shows('90 000', 'Financer le salon (50 000 €)').lacks(w.settle);
    assert.deepEqual(await pledged(world, council), [5_000_000n, 4_000_000n, null]);
    const docx = unzipSync(await team.download(`/candidatures/${slug}/dossier.docx`));
    assert.match(
      new TextDecoder().decode(docx['word/document.xml']),
      /au moins 90\sk€/,
      'the chart keeps the known part',
    );
  },
);

story(
  'a supporter who hides after the note was sent is left out, or else the clerk is told',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const clerk = await world.enter('mandate/council-secretariat');
    const sitting = await draftSitting(clerk, { day: '2026-12-10' });
    const names = ['Muet, Fils & Cie', 'Tardive', '3. Rive_Sud *'];
    for (const name of names) await uploadLetter(lead, `/candidatures/${slug}`, name, { listed: true });
    const hide = async (structure_name: string) => {
      const { id } = await storedRow(world, 'label.letter_invitation', { structure_name });
      await lead.post(`/candidatures/${slug}/dossier/lettres/${id}/affichage`, { listed: 'no' });
    };
    await lead.send((await lead.get(exampleNote)).form(w.send), {});
    await hide(names[0]);
    const offered = (await clerk.get(`${sitting}/preparation`))
      .shows(names[1], names[2])
      .lacks('Muet', 'Fils');
    await clerk.send(offered.form(papersWords.add), {});
    (await clerk.get(`${sitting}/convocation`)).lacks(convocationWords.correctNote);
    await hide(names[1]);
    const warned = (await clerk.get(`${sitting}/convocation`)).shows(names[1]);
    await clerk.send(
      (await clerk.follow(warned, convocationWords.correctNote)).form(papersWords.replace),
      {},
    );
    (await clerk.get(`${sitting}/convocation`)).lacks(convocationWords.correctNote);
  },
);
