import assert from 'node:assert/strict';
import {
  choiceWords,
  importRefusals,
  personWords,
  previewWords,
  questionWords,
  uploadWords,
} from '#kit/imports/messages.ts';
import { mainOrganisation } from '#people/public.ts';
import { actorFinder } from '#register/actors/actors/finder.queries.ts';
import { linkWords } from '#register/actors/links/messages.ts';
import { columnValues, membershipFields, membershipYear } from '#register/public.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { companiesTab, publishCohort, writeRules } from '../../../../test/harness/champions-steps.ts';
import { eraseAddress, previewList } from '../../../../test/harness/community-steps.ts';
import { listFixture } from '../../../../test/harness/import-file.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { exported, mailedTo, openMail, rowNames, sendMail } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { questions, remarks } from './import-words.rules.ts';
import { memberWords as w } from './messages.ts';
import { paymentWords } from './payments/messages.ts';
import { readMemberships } from './queries.ts';

const list = '/territoire/adherents';
const helloAsso = `\ufeffRéférence commande;Statut de la commande;Nom adhérent;Prénom adhérent;Nom payeur;Prénom payeur;Email payeur;Raison sociale;Tarif;Montant tarif
1;Validé;Fictif;Ana;Fictif;Ana;ana@exemple.invalid;ALGOLAB;Start-up;85,00
2;Validé;Zqmark;Zoé;Zqmark;Zoé;zqmark@exemple.invalid;;Individuel;20,50
3;Validé;Fictif;Léo;Zqmark;Zoé;zqmark@exemple.invalid;;Individuel;20,00
4;Remboursé;Fictif;Max;Fictif;Max;max@exemple.invalid;;Individuel;20,00
5;Validé;Fictif;Eva;Fictif;Eva;eva@exemple.invalid;;Individuel;20 USD
`;

onPeople(
  'a HelloAsso export is previewed, imported once, undone, renewed, and erased without changing totals',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgomer SAS,PME\nDataBreizh,PME\n'));
    const found = (await actorFinder(world.ctx))({ name: 'Un homonyme (/acteurs/algolab)' }).actor;
    assert.equal(found?.name, 'Algolab');
    const spelt = await previewList(
      lead,
      `${list}/import`,
      'Organisation;Cotisation\nAlgomer;1\nData Breizh;1\nKerlum;1\n',
      { paid: 'no' },
    );
    assert.match(spelt.text, /Algomer SAS.*DataBreizh.*Kerlum.*absente de l’annuaire/s);
    assert.equal(spelt.text.match(/absente de l’annuaire/g)?.length, 1);
    const preview = () => previewList(lead, `${list}/import`, helloAsso);
    const first = await preview();
    assert.match(first.text, /À ajouter \(3\).*Non importées \(2\).*remboursée.*montant en euros/s);
    assert.equal(await membershipYear(world.ctx, 2026), null);
    const { action, fields } = first.form(w.importCount.fr(3));
    assert.match((await lead.post(action, { ...fields, c9: '' })).text, /À ajouter \(4\)/);
    await lead.submit(await lead.submit(first, w.importCount.fr(3)), w.undo.fr);
    assert.deepEqual(await readMemberships(world.ctx), []);
    assert.deepEqual(await storedRows(world, 'totem.import_choice'), []);
    const imported = await lead.submit(await preview(), w.importCount.fr(3));
    assert.deepEqual(
      (await exported(lead, imported)).map((row) => [row[w.member.fr], row[w.email.fr]]),
      [
        ['Algolab', 'ana@exemple.invalid'],
        ['Léo Fictif', ''],
        ['Zoé Zqmark', 'zqmark@exemple.invalid'],
      ],
    );
    assert.match((await preview()).text, /Déjà enregistrées \(3\).*aucun changement/s);
    const [algolab, , zoe] = await readMemberships(world.ctx);
    const renewal = `${list}/selection/renouvellement?ligne=${algolab?.id}&ligne=${zoe?.id}`;
    for (const _ of [1, 2]) await lead.submit(await lead.get(renewal), w.renew.fr);
    assert.deepEqual(rowNames(await lead.get(`${list}?annee=2027&vue=non-renouvelees`)), ['Léo Fictif']);
    await lead.submit(
      await lead.get(`${list}/selection/paiement?annee=2027&selection=tout&q=zoe`),
      w.markPaid.fr,
    );
    const deleted = await lead.submit(
      await lead.get(`${list}/selection/suppression?annee=2027&selection=tout`),
      w.delete.fr,
    );
    assert.equal(await membershipYear(world.ctx, 2027), null);
    await lead.submit(deleted, w.undo.fr);
    const totals = {
      count: 2,
      byCategory: [
        { category: 'Start-up', count: 1 },
        { category: 'Individuel', count: 1 },
      ],
      duesPaidCents: 2050n,
      paidWithoutAmount: 0,
      unpaid: 1,
      joined: 0,
      notRenewed: 1,
    };
    assert.deepEqual(await membershipYear(world.ctx, 2027), totals);
    await sendMail(lead, await openMail(lead, await lead.get(list), 'tout'));
    assert.deepEqual(await mailedTo(world), ['ana@exemple.invalid', 'zqmark@exemple.invalid']);
    await eraseAddress(world, 'zqmark@exemple.invalid');
    assert.deepEqual(await tablesWith(world, 'zqmark', 'Zqmark'), []);
    assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
    world.at('2031-01-02T09:00:00Z');
    await runTask(world, 'retention.members');
    assert.deepEqual(await tablesWith(world, 'Léo Fictif', 'Ana Fictif'), []);
    assert.deepEqual(await membershipYear(world.ctx, 2027), totals);
  },
);

onPeople(
  'membership is a filter, a criterion and a badge that the team chooses to show, and follows merges',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\nCryo,PME\n'));
    const ctx = {
      db: world.ctx.db,
      territory: (await mainOrganisation(world.ctx, 'territory')) ?? undefined,
    };
    const tested = async (year: number) =>
      (await columnValues(ctx, ['member'], year))
        .sort((a, b) => a.rank - b.rank)
        .map((one) => one.values['member']);
    await saveForm(lead, `${list}/nouvelle`, { organisation: 'bioxa', year: '2025', dues: '4 321' });
    await saveForm(lead, '/territoire/acteurs/selection/adhesion?selection=tout&q=algolab', { dues: '4321' });
    assert.equal((await saveForm(lead, `${list}/nouvelle`, { organisation: 'Algolab' })).status, 422);
    await saveForm(lead, `${list}/${(await readMemberships(ctx))[0]?.id}`, { paid: 'yes' });
    assert.equal((await membershipYear(ctx, 2026))?.duesPaidCents, 432_100n);
    const filtered = async (value: string) =>
      (await exported(lead, await lead.get(`/territoire/acteurs?membership=${value}`))).map(
        (row) => row['Nom'],
      );
    assert.deepEqual([await filtered('yes'), await filtered('lapsed')], [['Algolab'], ['Bioxa']]);
    assert.deepEqual(
      [await tested(2026), await tested(2024)],
      [
        ['yes', 'no', 'no'],
        [null, null, null],
      ],
    );
    assert.equal((await membershipFields(ctx))[0]?.public, false);
    assert.doesNotMatch((await visitor.get('/acteurs')).text, /Adhérent 2026/);
    assert.equal((await listedNames(visitor, '/acteurs.json?member=2026')).length, 3);
    await saveForm(lead, `${list}/affichage`, { year: '2026' });
    assert.deepEqual(await listedNames(visitor, '/acteurs.json?member=2026'), ['Algolab']);
    assert.match((await visitor.get('/acteurs')).root.querySelector('.card')?.text ?? '', /Adhérent 2026/);
    await mergeProfiles(lead, ['algolab', 'bioxa'], 'Bioxa');
    const profile = await visitor.get('/acteurs/bioxa');
    assert.match(profile.text, /Adhérent 2026/);
    assert.doesNotMatch(profile.text, /4 ?321/);
    assert.deepEqual(await listedNames(visitor, '/acteurs.json?member=2026'), ['Bioxa']);
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAbaque,PME\n'));
    assert.deepEqual(await listedNames(visitor, '/acteurs.json?sort=member'), ['Bioxa', 'Abaque', 'Cryo']);
    assert.equal((await membershipYear(ctx, 2026))?.notRenewed, 0);
    await separateProfile(lead, 'algolab');
    assert.deepEqual(await filtered('yes'), ['Algolab']);

    await saveForm(lead, '/acteurs/nouveau', {
      name: 'Cryo',
      kind: 'sme',
      commune: 'Brest',
      distinct: 'yes',
    });
    const link = (await lead.get('/acteurs/abaque/liens')).form(linkWords.save.fr);
    for (const refused of [
      await saveForm(lead, `${list}/nouvelle`, { organisation: 'Cryo' }),
      await lead.post(link.action, { ...link.fields, to: 'Cryo' }),
    ]) {
      assert.equal(refused.status, 422);
      assert.match(refused.text, /\/acteurs\/cryo \(Cryo\), \/acteurs\/cryo-\S+ \(Cryo, Brest\)/);
    }
    await saveForm(lead, `${list}/nouvelle`, { organisation: '/acteurs/cryo' });
    assert.deepEqual(await filtered('yes'), ['Algolab', 'Cryo']);
  },
);

onPeople(
  'an import asks about a shared name and unknown words, remembers the answers, and keeps what was typed since',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await saveForm(lead, `${list}/nouvelle`, { organisation: 'Cryo', year: '2025' });
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nCryo,PME\n'));
    await saveForm(lead, '/acteurs/nouveau', {
      name: 'Cryo',
      kind: 'sme',
      commune: 'Brest',
      distinct: 'yes',
    });
    // As stored before memberships were linked to later profiles.
    await sqlOn(world, 'update register.membership set actor_id = null');
    const preview = (rows: string) =>
      previewList(lead, `${list}/import`, `Organisation;Année;Payée\n${rows}`);
    const asked = await preview('Cryo;2026;oui\nKerlum;2026;oui\n');
    assert.match(asked.text, /\/acteurs\/cryo\).*\/acteurs\/cryo-/s);
    const form = asked.form(choiceWords.check);
    const shared = await lead.send(form, { [form.named(questions.profile('Cryo'))]: 'skip' });
    shared.shows(remarks.ambiguous);
    assert.equal(shared.text.match(/absente de l’annuaire/g)?.length, 1);
    const other = await previewList(
      lead,
      `${list}/import`,
      'Organisation;SIREN;Année\nCryo;732829320;2026\n',
      { [form.named(questions.profile('Cryo'))]: 'none', paid: 'yes' },
    );
    assert.match(other.text, /absente de l’annuaire/);
    const settled = await preview('/acteurs/cryo;2026;oui\nCryo;2025;oui\n');
    assert.doesNotMatch(settled.text, /Non importées|absente de l’annuaire/);
    await lead.submit(settled, w.importCount.fr(2));
    const rows = (await readMemberships(world.ctx)).map((row) => `${row.year} ${row.slug} ${row.paid}`);
    assert.deepEqual(rows.sort(), ['2025 null true', '2026 cryo true']);

    const file = 'Nom;Prénom;Montant;Suivi\nAubrac;Léa;30;Bon\nBelmas;Tom;30;Litige\n';
    const upload = () => previewList(lead, `${list}/import`, file, { year: '2024' });
    const unread = (await upload()).form(choiceWords.check);
    const column = unread.named(questionWords.unreadColumn('D Suivi'));
    const unknown = (await lead.send(unread, { [column]: 'status' })).form(choiceWords.check);
    const ready = await lead.send(unknown, {
      [unknown.named(filled(choiceWords.value, 'Bon', 1))]: 'paid',
      [unknown.named(filled(choiceWords.value, 'Litige', 1))]: 'unpaid',
    });
    await lead.submit(ready, w.importCount.fr(2));
    const [lea, tom] = (await readMemberships(world.ctx)).filter((row) => row.year === 2024);
    assert.deepEqual([lea?.paid, tom?.paid], [true, false]);
    await lead.submit(
      await lead.get(`${list}/${lea?.id}/paiements/${lea?.payments[0]?.id}`),
      paymentWords.remove.fr,
    );
    // The answers are remembered, and the same file does not make her paid again.
    (await upload()).shows(personWords.editedSince, previewWords.nothing);

    const program = await previewList(lead, `${list}/import`, 'Nom;Prénom\nCazal;Eva\n', {
      year: '2023',
      paid: 'yes',
    });
    const { action, fields } = program.form(w.importCount.fr(1));
    const { file: packed = '', depuis = '', seen = '' } = fields;
    await lead.post(action, {
      file: packed,
      depuis,
      seen,
      year: '2023',
      paid: 'yes',
      c0: 'name',
      c1: 'firstName',
      act: 'import',
    });
    assert.partialDeepStrictEqual(await storedRows(world, 'register.membership', { year: 2023 }), [
      { name: 'Eva Cazal', paid: true },
    ]);
  },
);

onPeople(
  'a rule set selects the members of its own year, and names the criterion only if members are public',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\n'));
    await saveForm(lead, `${list}/nouvelle`, { organisation: 'Algolab', year: '2026' });
    const rules = await writeRules(lead, 'Promotion 2025', {
      'criterion-1-fact': 'field:member',
      'criterion-1-op': '=',
      'criterion-1-value': 'oui',
    });
    assert.match((await companiesTab(lead, rules)).text, /Algolab En suspens.*Bioxa En suspens/);
    await saveForm(lead, `${list}/nouvelle`, { organisation: 'Bioxa', year: '2025' });
    const decided = await companiesTab(lead, rules);
    assert.match(decided.text, /Bioxa Retenue.*Algolab Non retenue/);
    const { path } = await publishCohort(lead, decided);
    const cohort = await world.visitor().get(path);
    assert.match(cohort.text, /Bioxa/);
    assert.doesNotMatch(cohort.text, /Adhésion de l’année/);
    await saveForm(lead, `${list}/affichage`, { year: '2025' });
    assert.match((await world.visitor().get(path)).text, /Adhésion de l’année/);
  },
);

onPeople('an old .xls workbook is refused with the way to save it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const form = (await lead.get(`${list}/import`)).form(uploadWords.next);
  const refused = await lead.send(form, {
    files: new File([listFixture('members/legacy.xls')], 'legacy.xls'),
  });
  refused.shows(importRefusals.FILE_TYPE_NOT_ALLOWED);
  assert.deepEqual(await storedRows(world, 'register.membership'), []);
});
