import assert from 'node:assert/strict';
import { correctionRefusals, correctionWords, draftCorrectionWords } from '#evidence/corrections/messages.ts';
import { commitmentsOf, findCommitment } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { correct, linkWith } from '../../../../test/harness/corrections.ts';
import { fileRehearsal, rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { addLabelled, addPromise } from '../../../../test/harness/life-steps.ts';
import { lastEntry, storedRows } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { commitmentRefusals } from './messages.ts';

const list = `${rehearsalFile}/dossier/engagements`;
const id = exampleId('commitment/repetition/E1');
const form = `${list}/${id}/correction`;

story(
  'a commitment is corrected and deleted freely in a draft, then with a reason that examiners read',
  async (world) => {
    const team = await world.enter('mandate/territory-editor');
    assert.equal(linkWith(await team.get(list), `${id}/correction`), form);
    await team.post(`${list}/${id}`, { what: 'amount_set', at: '2026', words: 'Voté', amount: '5 000' });
    const refused = await correct(team, form, 'save', { amount: 'beaucoup', owner: '' });
    assert.deepEqual(refused.refusals(commitmentRefusals), {
      amount: 'AMOUNT_INVALID',
      owner: 'OWNER_REQUIRED',
    });
    await correct(team, form, 'save', { wording: 'Financer deux postes', amount: '50 000', reason: '' });
    await correct(team, form, 'save', { due: '12/2027', reason: 'Motif du brouillon' });
    const same = await correct(team, form, 'save', { amount: '50 000 €', due: 'décembre 2027' });
    assert.deepEqual(same.refusals(correctionRefusals), { _form: 'NOTHING_CHANGED' });
    const other = (await commitmentsOf(world.ctx, (await findCommitment(world.ctx, id)).subject))[1];
    await team.send((await team.get(`${list}/${other.id}/correction`)).form(draftCorrectionWords.withdraw));

    await fileRehearsal(world);
    const filed = async () =>
      (await storedRows(world, 'label.deposit')).find((one) =>
        rehearsalFile.endsWith(one.content.candidature),
      ).content.commitments;
    const expected = [
      { id, wording: { fr: 'Financer deux postes' }, amountCents: '5000000', due: '2027-12' },
    ];
    assert.partialDeepStrictEqual(await filed(), expected);
    assert.equal((await filed()).length, 1);

    const unexplained = await correct(team, form, 'withdraw', { reason: '' });
    assert.deepEqual(unexplained.refusals(), { reason: 'REQUIRED' });
    await correct(team, form, 'withdraw', { reason: 'Partenaire parti' });
    assert.equal(await findCommitment(world.ctx, id), null);
    assert.partialDeepStrictEqual(await filed(), expected);
    const office = await world.enter('mandate/programme-office');
    const version = await office.get(`${rehearsalFile}/depots/1`);
    version.shows('Partenaire parti');
    version.lacks('Motif du brouillon');
    const open = await world.visitor().get(rehearsalFile);
    assert.equal(open.status, 200);
    open.lacks('Partenaire parti', 'Motif du brouillon', 'Financer deux postes');

    await correct(team, linkWith(await team.get(list), `${id}/correction`), 'restore');
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'commitment.restored',
      role: 'territory_editor',
    });
    assert.equal((await office.get('/journal/verification?format=json')).status, 200);
  },
);

story(
  'a published commitment is corrected or withdrawn in public, and a deleted one is not published',
  async (world) => {
    const { subject } = await addLabelled(world, 'essai');
    const kept = await addPromise(world, subject, { key: 'E8' });
    const deleted = await addPromise(world, subject, { key: 'E9' });
    const lead = await world.enter('mandate/essai-lead');
    const formOf = (one) => `/candidatures/essai/dossier/engagements/${one}/correction`;
    await correct(lead, formOf(kept), 'save', { owner: 'La Région', reason: 'Motif du brouillon' });
    await lead.send((await lead.get(formOf(deleted))).form(draftCorrectionWords.withdraw));
    await lead.post('/candidatures/essai/engagements', { once: 'publication' });
    await correct(lead, formOf(deleted), 'restore');
    assert.equal((await findCommitment(world.ctx, deleted)).publishedAt, null);

    world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
    await correct(lead, formOf(kept), 'save', { owner: 'La Métropole', reason: 'Mauvais signataire' });
    for (const path of ['/candidatures/essai', `/engagements/${kept}`]) {
      const page = await world.visitor().get(path);
      page.shows('La Métropole');
      page.row(correctionWords.corrections, 'Mauvais signataire');
      page.lacks('Motif du brouillon');
    }
    await correct(lead, formOf(kept), 'withdraw', { reason: 'Saisi deux fois' });
    (await world.visitor().get('/candidatures/essai')).row(correctionWords.corrections, 'Saisi deux fois');
    assert.equal((await lead.get('/candidatures/essai/suivi')).status, 200);

    for (const path of [form, formOf(id)])
      assert.equal((await lead.post(path, { act: 'withdrawn', reason: 'Non' })).status, 404, path);
    const past = `/candidatures/digital-grenoble-2014/dossier/engagements/${exampleId('commitment/E1')}/correction`;
    const closed = await (await world.enter('mandate/territory-lead')).post(past, {
      act: 'withdrawn',
      reason: 'Non',
    });
    assert.deepEqual(closed.refusals(commitmentRefusals), { _form: 'CORRECTION_CLOSED' });
  },
);
