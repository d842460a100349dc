import assert from 'node:assert/strict';
import { nobody } from '#kit/context/viewer.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { mergeActWords } from '#register/actors/duplicates/merge.messages.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { readContacts, readNotes } from '#register/community/contacts/queries.ts';
import { tableWords } from '#register/team-table/table/messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { sendFacts } from '../../../../test/harness/fact-steps.ts';
import { beginImport, confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decide, decideAll, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { correctedAfter, deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  answerSurvey,
  askToBeListed,
  createSurvey,
  downloadLinks,
} from '../../../../test/harness/survey-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { inboxPath } from './decision.rules.ts';
import { inboxWords as w } from './messages.ts';

const directory =
  'Nom,Type,Site\nAlgolab,PME,https://algolab.example\nBioxa,PME,https://bioxa.example\nBioxa Labs,PME,https://bioxa.example\n';

onPeople(
  'several origins wait in one inbox; each is accepted, amended or refused, and undone',
  async (world) => {
    const [lead, editor, visitor] = [
      await world.enter('mandate/territory-lead'),
      await world.enter('mandate/territory-editor'),
      world.visitor(),
    ];
    await confirmImport(lead, await judgeList(lead, directory));
    const link = await openLink(visitor, 'algolab', 'zoe@algolab.example');
    await visitor.submit(link, 'Envoyer ces corrections', {
      Commune: 'Sète',
      'Résumé en français': 'Des algues',
      'Autres noms': 'ALG',
    });
    await askToBeListed(visitor, { name: 'corolle' });
    const waiting = async () => itemKeys(await lead.get(inboxPath)).map((key) => key.split('.')[0]);
    const algolab = async () => {
      const { commune, summary_fr } = await storedRow(world, 'register.actor', { slug: 'algolab' });
      return [commune, summary_fr];
    };
    assert.deepEqual(await waiting(), ['corrections', 'ajouts', 'doublons']);
    assert.deepEqual(itemKeys(await lead.get(`${inboxPath}?q=corolle`)).length, 1);

    // Two people open the same item. The second is told who decided, and the first sees the next item.
    const first = `${inboxPath}?fiche=${itemKeys(await lead.get(inboxPath))[0]}`;
    const [mine, theirs] = [await lead.get(first), await editor.get(first)];
    const refused = await decide(lead, mine, 'refuse');
    assert.match(refused.path, /fiche=ajouts\./);
    assert.equal((await decide(lead, mine, 'refuse')).status, 200, 'the same form twice is one decision');
    const late = await decide(editor, theirs, 'accept');
    assert.equal(late.status, 409);
    assert.match(late.text, /a déjà traité cet élément \(refusé\)/);
    assert.equal((await storedRows(world, 'register.inbox_decision')).length, 1);

    // A refusal is undone too. A wrong amendment changes nothing; a right one takes some values and corrects one.
    const reopened = await undo(editor, refused);
    assert.ok((await deliveredMail(world)).every((one) => !one.text.includes('refusé')));
    const wrong = await decide(lead, reopened, 'amend', { commune: 'Nulle-Part-sur-Mer' });
    assert.deepEqual([wrong.status, await algolab()], [422, [null, null]]);
    const amended = await decide(lead, wrong, 'amend', { take: ['commune', 'summary_fr'], commune: 'Mèze' });
    assert.deepEqual(await algolab(), ['Mèze', 'Des algues']);
    const again = await undo(lead, amended);
    assert.deepEqual(await algolab(), [null, null]);

    // What changed since is left alone, and named.
    await decide(lead, again, 'accept');
    await saveForm(lead, '/acteurs/algolab/modifier', { summary_fr: 'Des microalgues' });
    const kept = await undo(lead, await openItem(lead, 'corrections', 'vue=traites'));
    assert.deepEqual(await algolab(), [null, 'Des microalgues']);
    assert.match(kept.text, /laissé tel quel : Algolab \(Résumé/);

    await decide(lead, await openItem(lead, 'ajouts'), 'amend', { name: 'Corolle' });
    await decide(lead, await openItem(lead, 'doublons'), 'refuse', { reason: 'Filiale' });
    await decide(lead, await openItem(lead, 'doublons', 'vue=de-cote'), 'amend', { keep: 'bioxa-labs' });
    assert.deepEqual(await listedNames(visitor), ['Algolab', 'Bioxa Labs', 'Corolle']);
    assert.match((await lead.get(`${inboxPath}.csv?vue=traites`)).body, /Refusé,Filiale/);
    const selection = await lead.get(`${inboxPath}/selection?vue=traites&selection=tout`);
    await lead.send(selection.form(w.undoSelection));
    assert.deepEqual(
      [await listedNames(visitor), await waiting()],
      [
        ['Algolab', 'Bioxa', 'Bioxa Labs'],
        ['corrections', 'ajouts', 'doublons'],
      ],
    );

    // One selection, across origins, and one undo.
    const all = await decideAll(lead, '', 'accept');
    assert.deepEqual([(await listedNames(visitor)).length, await waiting()], [3, []]);
    await undo(lead, all);
    assert.equal((await waiting()).length, 3);

    // A merge that is undone from the profile is undone in the inbox too.
    await decide(lead, await openItem(lead, 'doublons'), 'amend', { keep: 'bioxa-labs' });
    await lead.send((await lead.get('/acteurs/bioxa/separation')).form(mergeActWords.undoButton));
    const decisions = await storedRows(world, 'register.inbox_decision', { origin: 'doublons' });
    assert.deepEqual([decisions.filter((one) => one.undone_at === null), (await waiting()).length], [[], 3]);

    // A survey answer is corrected and accepted in one step.
    await createSurvey(lead, { year: '2026', closesOn: '2027-02-28' });
    const links = await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout&q=algolab');
    for (const address of links.values()) await answerSurvey(visitor, address, { headcount: '120' });
    const headcounts = async () =>
      [...(await readFacts(world.ctx, 'team', 'all')).values()].flatMap((one) =>
        one.headcount.map((fact) => String(fact.number)),
      );
    const answered = await decide(lead, await openItem(lead, 'enquetes'), 'amend', { headcount: '12' });
    assert.deepEqual(await headcounts(), ['12']);
    await undo(lead, answered);
    assert.deepEqual([await headcounts(), (await waiting()).includes('enquetes')], [[], true]);

    // A person to confirm.
    await openLink(visitor, 'bioxa', 'leo@bioxa.example');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nZenvia,PME\n'));
    await openLink(visitor, 'zenvia', 'ann@exemple.invalid');
    const confirmed = await decide(lead, await openItem(lead, 'personnes'), 'accept');
    assert.ok(!(await waiting()).includes('personnes'));
    assert.deepEqual(await correctedAfter(world, () => undo(lead, confirmed)), ['ann@exemple.invalid']);
    assert.ok((await waiting()).includes('personnes'));

    world.at(new Date(world.ctx.now().getTime() + 91 * 86_400_000).toISOString());
    await runTask(world, 'retention.inbox-decisions');
    assert.deepEqual(await storedRows(world, 'register.inbox_decision'), []);
  },
);

onPeople(
  'contacts, notes and memberships are undone from the history, which forgets an erased person',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, directory));
    const contacts = async () =>
      (await readContacts(world.ctx, 'all')).map((one) => [one.name, one.phone, one.main]);
    const notes = async () => (await readNotes(world.ctx, 'all')).map((one) => one.body);
    const undoLast = async () =>
      lead.send(
        (await lead.get('/territoire/acteurs/historique')).rows()[0]?.form(tableWords.undo) ?? assert.fail(),
      );
    const add = (values: Record<string, string>) =>
      saveForm(lead, '/acteurs/algolab/contacts/nouveau', values);
    await add({ name: 'Zoé (fictive)', email: 'zoe@algolab.example', phone: '04 00 00 00 01', main: 'yes' });
    const zoe = [['Zoé (fictive)', '04 00 00 00 01', true]];
    await lead.send((await add({ name: 'Léo (fictif)', main: 'yes' })).form(tableWords.undo));
    assert.deepEqual(await contacts(), zoe);
    const id = (await readContacts(world.ctx, 'all'))[0]?.id ?? '';
    const edit = (phone: string) => saveForm(lead, `/acteurs/algolab/contacts/${id}`, { phone });
    await lead.send((await edit('04 00 00 00 02')).form(tableWords.undo));
    assert.deepEqual(await contacts(), zoe);
    const stale = await edit('04 00 00 00 03');
    await edit('04 00 00 00 04');
    assert.equal((await lead.send(stale.form(tableWords.undo))).all('status').length > 0, true);
    assert.equal((await contacts())[0]?.[1], '04 00 00 00 04');

    await saveForm(lead, '/acteurs/algolab/notes/nouvelle', { body: 'Rappeler lundi', contact: id });
    const note = `/acteurs/algolab/notes/${(await readNotes(world.ctx, 'all'))[0]?.id}`;
    await lead.send((await saveForm(lead, note, { body: 'Rappeler mardi' })).form(tableWords.undo));
    assert.deepEqual(await notes(), ['Rappeler lundi']);
    await saveForm(lead, note, { act: 'delete' });
    assert.deepEqual(await notes(), []);
    await undoLast();
    assert.deepEqual(await notes(), ['Rappeler lundi']);

    await saveForm(lead, '/territoire/acteurs/selection/adhesion?selection=tout', {});
    assert.equal((await storedRows(world, 'register.membership')).length, 3);
    await undoLast();
    assert.deepEqual(await storedRows(world, 'register.membership'), []);

    const [subject] = await searchSubjects(world.ctx, 'zoe@algolab.example', false);
    await erasePerson(world.ctx, nobody, { id: subject?.id ?? '', once: 'erase-zoe' });
    assert.doesNotMatch(
      JSON.stringify((await storedRows(world, 'register.change')).map((row) => row['cells'])),
      /Zoé|04 00|Rappeler/,
    );
  },
);

onPeople(
  'a namesake town is the territory’s; an amendment is mailed; a request is attached',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '44, 49, 53' });
    await confirmImport(
      lead,
      await judgeList(lead, 'Nom,Type,Site,Commune\nAlgolab,PME,https://algolab.example,Saint-Nazaire\n'),
    );
    await saveForm(lead, '/acteurs/nouveau', { name: 'Bioxa', kind: 'sme', commune: 'Saint-Nazaire' });
    const actors = await storedRows(world, 'register.actor');
    assert.deepEqual(
      actors.map((one) => one['commune_code']),
      ['44184', '44184'],
    );

    const link = await openLink(visitor, 'algolab', 'zoe@algolab.example');
    await visitor.submit(link, 'Envoyer ces corrections', { Commune: 'Angers' });
    await decide(lead, await openItem(lead, 'corrections'), 'amend', { commune: 'cholet' });
    assert.match((await visitor.get('/boite-locale')).text, /Commune\s: [^.]*«\sCholet\s»/);

    await askToBeListed(visitor, { name: 'Algolab SAS', commune: 'Saint-Nazaire' });
    const { id } = await storedRow(world, 'register.actor', { slug: 'algolab' });
    await decide(lead, await openItem(lead, 'ajouts'), 'accept', { attach: String(id) });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.submission'), {
      state: 'accepted',
      actor_id: id,
      profile: { commune: 'Saint-Nazaire (44184)' },
    });
    assert.deepEqual(await listedNames(visitor), ['Algolab', 'Bioxa']);
  },
);

onPeople('a finished import leaves no task, and an unrelated draft keeps its own', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const tasks = async () => (await lead.get('/mon-espace')).text.match(/Terminer l’import/g)?.length ?? 0;
  await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\n');
  assert.equal(await tasks(), 1);
  await confirmImport(lead, await judgeList(lead, directory));
  assert.equal(await tasks(), 0, 'a preview that a corrected file replaced');
  await beginImport(lead, directory);
  assert.equal(await tasks(), 0, 'the same file again');
  const facts = await sendFacts(lead, 'Entreprise;Date;Montant\nAlgolab;2024;50000\n');
  assert.equal(await tasks(), 1);
  await lead.post(facts.root.querySelector('main form')?.getAttribute('action') ?? '', { act: 'apply' });
  assert.equal(await tasks(), 0, 'funding rounds');
  world.at('2026-11-23T10:00:00Z');
  await judgeList(lead, 'Nom,Type\nZenvia,PME\n');
  assert.equal(await tasks(), 1);
});
