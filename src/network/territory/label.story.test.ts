import assert from 'node:assert/strict';
import { reportedWords } from '#evidence/commitments/reports.messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { commitmentWords } from '#label/candidature/commitments/messages.ts';
import { labelRequestWords } from '#label/core/label-request.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { officeCallWords } from '#label/elsewhere/external/office-call.messages.ts';
import { officeRecordWords } from '#label/elsewhere/external/office-record.messages.ts';
import { externalTasks } from '#label/elsewhere/external/workspace.page.ts';
import { standingNames } from '#label/held/follow-up/messages.ts';
import { sharingWords } from '#label/held/follow-up/sharing.messages.ts';
import { ownSiteCommitments, publicCommitments, territoryCommitments } from '#label/public.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { ownResultsPath } from '#results/core/period.rules.ts';
import { territoryWords as resultWords } from '#results/territory/messages.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { addFiled, addLabelled, addPromise, stepOn } from '../../../test/harness/life-steps.ts';
import { allowLoopback, order, SimulatedTerritory, startSite } from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { followOfficeAt, noteOutcome, shareProgress } from '../../../test/harness/own-site-steps.ts';
import { draftReport } from '../../../test/harness/report-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import { night, serve, withOtherSite } from '../../../test/harness/two-sites.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import type { Receiver } from '../../../test/harness/webhook-receiver.ts';
import { filled } from '../../../test/harness/wording.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { memberWords } from '../members/messages.ts';
import { ownNetworkPath } from '../model/member.rules.ts';
import { failureTexts } from '../model/messages.ts';
import { summaryPath } from '../model/summary.rules.ts';
import { taskWords } from '../workspace/messages.ts';
import { checkedLabel } from './label.queries.ts';
import { territoryWords } from './messages.ts';
import { readWhatIsDue } from './nightly.actions.ts';

interface Sites {
  readonly lead: Visitor;
  readonly editor: Visitor;
  /** A lead who has just signed in: `lead` is signed out after a night. */
  readonly newLead: (name: string) => Promise<Visitor>;
  readonly territoryId: string;
  readonly dossier: string;
  readonly label: { readonly id: string; readonly subject: string };
  readonly officeSite: Receiver;
}

/** Armor has a dossier at home, and the label `essai` at the office that it follows. */
async function twoSites(
  world: World,
  home: World,
  callName?: string,
  isIssued: boolean = true,
): Promise<Sites> {
  const label = await addLabelled(world, 'essai');
  const { person, ids } = await ownProgramme(home);
  const [lead, editor] = [
    await person('Léa', ['territory_lead', 'armor']),
    await person('Éric', ['territory_editor', 'armor']),
  ];
  const { name_fr } = await storedRow(world, 'label.edition', { slug: 'appel-essai' });
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const { path } = await lead.send(form, {
    title: 'Armor',
    callName: callName ?? String(name_fr),
    questions: '# Projet\nLequel ?',
  });
  const officeSite = await serve(world);
  await order(world, 'add', (await serve(home)).url, { label: 'essai' });
  if (isIssued) await issueCredentials(world.ctx, world.parts.publicUrl);
  await followOfficeAt(lead, officeSite.url);
  return {
    lead,
    editor,
    newLead: (name) => person(name, ['territory_lead', 'armor']),
    label,
    officeSite,
    territoryId: ids.get('armor') ?? '',
    dossier: path.replace(/\/dossier$/, ''),
  };
}

story('each decision reaches the territory’s record and its public pages', (world) =>
  withOtherSite(world, async (home) => {
    const { lead, newLead, dossier, territoryId, officeSite } = await twoSites(world, home, 'Un autre nom');
    const record = async (): Promise<unknown[]> => {
      const { decision, label_from, label_until } = await storedRow(home, 'label.external_call');
      return [decision, label_from, label_until];
    };
    const choose = async (slug: string) =>
      lead.send((await lead.get(ownNetworkPath)).form(territoryWords.saveDossier), { dossier: slug });
    (await lead.get('/mon-espace')).shows(taskWords.chooseDossier);
    await openTasks(lead, await lead.get('/mon-espace'));
    const slug = dossier.replace('/candidatures/', '');
    await choose(slug);
    await choose('');
    assert.deepEqual(await record(), [null, null, null]);
    await choose(slug);
    assert.deepEqual((await record()).slice(0, 2), ['awarded', '2026-11-23']);
    const credential = `${officeSite.url}/attestations/label_essai`;
    const isShown = async (path: string): Promise<boolean> =>
      (await home.visitor().get(path)).body.includes(credential);
    assert.deepEqual([await isShown('/'), await isShown('/territoire/presse')], [true, true]);
    assert.ok((await draftReport(lead, 2026)).body.includes(credential));
    assert.ok(!(await draftReport(lead, 2025)).body.includes(credential));

    const label = { key: 'capitale', name: { fr: 'Capitale', en: 'Capital' } };
    for (const [opening, event, until] of [
      ['audit_opened', 'confirmed', '2028-12-31'],
      ['put_back_in_play', 'renewed', '2034-12-31'],
    ] as const) {
      await stepOn(world, 'essai', opening);
      await stepOn(world, 'essai', event, { until, ...(event === 'renewed' && { label }) });
      await issueCredentials(world.ctx, world.parts.publicUrl);
      await night(world, home);
      assert.deepEqual(await record(), ['awarded', '2026-11-23', until]);
      assert.partialDeepStrictEqual((await storedRow(home, 'network.office'))['content'], {
        label: { until, isValid: true },
      });
    }

    const afterRenewal = await newLead('Lou');
    (await afterRenewal.get(`${dossier}/externe`)).shows(filled(labelRequestWords.grantedIs, 'Capitale'));

    const { answer } = officeSite;
    officeSite.answer = (response) => response.writeHead(500).end();
    await night(world, home);
    assert.ok(await isShown('/'));
    assert.equal(await checkedLabel({ ...home.ctx, now: () => new Date('2035-01-02') }, territoryId), null);
    officeSite.answer = answer;
    await stepOn(world, 'essai', 'revoked');
    await night(world, home);
    assert.deepEqual(await record(), ['awarded', '2026-11-23', '2026-11-26']);
    assert.deepEqual([await isShown('/'), await isShown('/territoire/presse')], [false, false]);
    const afterWithdrawal = await newLead('Maël');
    (await afterWithdrawal.get(`${dossier}/externe`))
      .shows(officeRecordWords.title)
      .lacks(officeCallWords.renew);
    assert.equal((await home.visitor().get('/journal/verification?format=json')).status, 200);
  }),
);

story('progress is entered at home, and stands beside the office’s finding', (world) =>
  withOtherSite(world, async (home) => {
    const { lead, editor, dossier, label } = await twoSites(world, home);
    const ids: string[] = [];
    for (const wording of ['Lieu', 'Fonds', 'Ajout', 'Secret']) {
      const form = (await lead.get(`${dossier}/dossier/engagements`)).form(commitmentWords.add);
      await lead.send(form, { wording, owner: 'Métropole', kind: 'result' });
      ids.push(String((await storedRow(home, 'evidence.commitment', { wording_fr: wording }))['id']));
      await noteOutcome(editor, `${dossier}/suivi/${ids.at(-1)}`, 'kept', 'Commentaire', '2026-11-20');
    }
    const promise = (key: string) =>
      addPromise(world, label.subject, { key, owner: 'Métropole', due: '2026-10' });
    const [place, fund] = [await promise('Lieu'), await promise('Fonds')];
    await addFiled(world, label.id, { jobs: 1, commitments: [] });
    await (await world.enter('mandate/essai-lead')).post('/candidatures/essai/engagements', {});
    const office = await world.enter('mandate/programme-office');
    await noteOutcome(office, `/candidatures/essai/suivi/${fund}`, 'partly_kept', 'La moitié', '2026-11-10');
    const standings = async (): Promise<unknown[]> => {
      await order(world, 'refresh');
      const all = (await publicCommitments(world.ctx, '2026-11-23')).get('essai') ?? [];
      return [place, fund].map((id) => all.find((one) => one.id === id)?.standing);
    };
    assert.equal((await editor.post(`${dossier}/externe`, { act: 'share', shared: ids[0] })).status, 404);
    assert.deepEqual(await standings(), ['late', 'partly_kept']);

    const shared = await shareProgress(lead, dossier, ids.slice(0, 3));
    assert.doesNotMatch((await home.visitor().get(summaryPath)).body, /Secret|Commentaire|privee/);
    assert.deepEqual(await standings(), ['kept', 'partly_kept']);
    (await world.visitor().get('/candidatures/essai/suivi')).shows(reportedWords.term, 'La moitié', 'Ajout');
    for (const path of ['/candidatures/essai', `/engagements/${place}`])
      (await world.visitor().get(path)).shows(reportedWords.term);
    world.at('2027-11-01T09:00:00Z');
    await (await world.enter('mandate/programme-office')).post('/instruction/essai/audit', {});
    const { after } = await storedRow(world, 'label.audit', { candidature_id: label.id });
    assert.partialDeepStrictEqual(after, {
      commitments: [{ id: place, standing: 'kept', facts: [{ at: '2026-11-20' }] }],
    });

    const ticked = async () => (await storedRow(home, 'label.external_call'))['shared_commitments'];
    const tick = (ids) =>
      sqlOn(home, `update label.external_call set shared_commitments = '${JSON.stringify(ids)}'`);
    const backedUp = await ticked();
    await lead.send(shared.form(sharingWords.save), { shared: [] });
    assert.deepEqual(await standings(), ['late', 'partly_kept']);

    // A restore does not share again what was unticked after the backup.
    await tick(backedUp.slice(0, 1));
    const found = [{ ...(await readObligations(home.ctx, neverRestored)), at: 0, seq: 1 }];
    await tick(backedUp);
    await finishRestore(home.ctx, { backupAt: home.ctx.now(), seq: 0, found, mode: 'live' });
    assert.deepEqual([backedUp.length, await ticked()], [3, backedUp.slice(0, 1)]);
  }),
);

story('progress on another’s label, or in a wrong form, is ignored and stops no reading', async (world) => {
  allowLoopback(world, true);
  await addLabelled(world, 'essai');
  const territory = new SimulatedTerritory('Tiers', []);
  const kept = {
    application: 'essai',
    id: crypto.randomUUID(),
    wording: { fr: '<b>Lieu</b>\0', en: null },
    owner: 'Métropole',
    due: null,
    isPostponed: false,
    outcome: 'kept',
    happened: '2026-11',
  };
  const { url } = await startSite(() => territory.files());
  const reportsAfter = async (commitment: object, label: string | null): Promise<number> => {
    Object.assign(territory.outline, { commitments: [commitment] });
    await order(world, 'remove', url);
    assert.partialDeepStrictEqual(await order(world, 'add', url, { label }), {
      territories: [{ result: 'read' }],
    });
    return (await storedRows(world, 'evidence.commitment_report')).length;
  };
  assert.equal(await reportsAfter(kept, null), 0);
  assert.equal(await reportsAfter(kept, 'essai'), 1);
  (await world.visitor().get('/candidatures/essai/suivi')).shows('<b>Lieu</b>');
  assert.equal(await reportsAfter({ ...kept, happened: '2026-02-31' }, 'essai'), 0);
});

story(
  'a label read before its credential shows the same day, and a failed reading is not confirmed',
  (world) =>
    withOtherSite(world, async (home) => {
      const { lead, territoryId, officeSite } = await twoSites(world, home, undefined, false);
      const waiting = await lead.get(ownNetworkPath);
      waiting.shows(territoryWords.credentialToCome);
      await issueCredentials(world.ctx, world.parts.publicUrl);
      await readWhatIsDue(home.ctx, home.parts);
      assert.equal((await checkedLabel(home.ctx, territoryId))?.slug, 'essai');

      officeSite.answer = (response) => response.writeHead(500).end();
      const failed = await lead.send(waiting.form(memberWords.refresh), {});
      failed.shows(failureTexts.HTTP_ERROR);
      failed.lacks(frameWords.recorded);

      const tasks = await externalTasks(
        { ...home.ctx, now: () => new Date('2027-10-01') },
        territoryId,
        'territory_lead',
      );
      assert.deepEqual(
        tasks.map((one) => one.label.en),
        [`${officeRecordWords.prepareAudit.en}: Armor`],
      );
    }),
);

story('a pledge has the same amount and the same outcome on both sites', (world) =>
  withOtherSite(world, async (home) => {
    const { lead, dossier, label, territoryId } = await twoSites(world, home);
    const form = (await lead.get(`${dossier}/dossier/engagements`)).form(commitmentWords.add);
    await lead.send(form, { wording: 'Lieu', owner: 'Métropole', kind: 'cash' });
    const { id } = await storedRow(home, 'evidence.commitment');
    const atOffice = await addPromise(world, label.subject, { key: 'Lieu', owner: 'Métropole' });
    await (await world.enter('mandate/essai-lead')).post('/candidatures/essai/engagements', {});
    await addPromise(world, label.subject, { key: 'Non publié' });
    const office = await world.enter('mandate/programme-office');
    const onBothSites = async (day = '2026-11-23') => {
      await order(world, 'refresh');
      await lead.send((await lead.get(ownNetworkPath)).form(memberWords.refresh));
      const [here, there] = [
        await ownSiteCommitments(home.ctx, territoryId, day),
        (await publicCommitments(world.ctx, day)).get('essai'),
      ].map((all) => all.map((one) => [one.amountCents, one.standing, one.otherOutcome]));
      assert.deepEqual(here, there);
      return here;
    };

    const amendment = (await lead.get(`${dossier}/dossier/engagements/${id}`)).form(commitmentWords.amend);
    await lead.send(amendment, { what: 'amount_set', at: '2026-11-05', amount: '75 000', words: 'Budget' });
    await noteOutcome(lead, `${dossier}/suivi/${id}`, 'kept', 'Ouvert', '2026-11-10');
    assert.deepEqual(await onBothSites(), [[null, 'announced', null]]);
    await shareProgress(lead, dossier);
    assert.deepEqual(await onBothSites(), [[75_000_00n, 'kept', null]]);
    for (const page of ['', '/suivi', '/engagements'])
      (await world.visitor().get(`/candidatures/essai${page}`)).shows('75 000');

    await noteOutcome(office, `/candidatures/essai/suivi/${atOffice}`, 'not_kept', 'Fermé', '2026-11-20');
    assert.deepEqual(await onBothSites(), [[75_000_00n, 'not_kept', 'kept']]);
    (await home.visitor().get(ownResultsPath))
      .row(resultWords.means, 'Lieu')
      .shows(standingNames.not_kept, filled(resultWords.otherOutcome, standingNames.kept.fr));
    (await lead.get(`${dossier}/suivi`)).shows(sharingWords.officeFinding);
    await sqlOn(home, `update label.candidature set standing = 'real'`);
    assert.equal((await territoryCommitments(home.ctx, territoryId, '2026-11-23'))[0].standing, 'not_kept');
    assert.deepEqual(await onBothSites('2026-11-06'), [[75_000_00n, 'valued', null]]);
    assert.deepEqual(await onBothSites('2026-11-04'), [[null, 'announced', null]]);
  }),
);
