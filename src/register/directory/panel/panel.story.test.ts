import assert from 'node:assert/strict';
import { participationWords } from '#events/registrations/history.messages.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { addMessage } from '#people/writes.ts';
import { lastReminders } from '#register/community/contacts/sent-mail.queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { eraseAddress, publishEvent } from '../../../../test/harness/community-steps.ts';
import { anotherFile } from '../../../../test/harness/funding-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { sendMail } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { SeenForm } from '../../../../test/harness/seen-form.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { historyWords, panelWords } from './messages.ts';

const email = 'zoe.zqmark@exemple.invalid';

/** Sends the page's form of this kind for the row with this id; without an id, the one that adds a row. */
function send(
  who: Visitor,
  page: SeenPage,
  [kind, id = '']: readonly [string, string?],
  answers: Readonly<Record<string, string>> = {},
): Promise<SeenPage> {
  const form = page.root
    .querySelectorAll('form')
    .find(
      (one) =>
        one.querySelector('input[name=act]')?.getAttribute('value') === kind &&
        (one.querySelector('input[name=id]')?.getAttribute('value') ?? '') === id,
    );
  const button = form?.querySelector('button');
  assert.ok(form && button, `no ${kind} form for « ${id} » on ${page.path}`);
  const { action, fields } = new SeenForm(form, button);
  return who.post(action, { ...fields, ...answers });
}

function history(page: SeenPage): string[] {
  return page.root.querySelectorAll('[data-kind=history] > li > div strong').map((one) => one.text);
}

onPeople(
  'the team works on an organisation beside its table, and reads one history that nobody else sees',
  async (world) => {
    let minute = 10;
    const later = (): void => world.at(`2026-11-25T09:${minute++}:00Z`);
    later();
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\n'));
    await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Stade', type: 'text' });
    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Bioxa', dues: '100' });
    const actor = await storedRow(world, 'register.actor', { slug: 'algolab' });
    const view = `/territoire/acteurs?q=algo&fiche=${actor['rank']}`;
    const isBack = (page: SeenPage): SeenPage => {
      assert.ok(page.status === 200 && page.path.startsWith(`${view}&`), `${page.status} ${page.path}`);
      return page;
    };

    let panel = await send(lead, await lead.get(view), ['contact'], { name: 'Zoé zqmark', email: 'zoe' });
    assert.deepEqual(Object.keys(panel.refusals()), ['email']);
    panel = isBack(await send(lead, panel, ['contact'], { email, phone: '01 99 00 12 34' }));
    assert.deepEqual(
      [panel.link(email), panel.link('01 99 00 12 34')],
      [`mailto:${email}`, 'tel:0199001234'],
    );
    const contactId = String(
      (await storedRow(world, 'register.contact', { name: 'Zoé zqmark', main: true }))['id'],
    );
    panel = isBack(await send(lead, panel, ['contact', contactId], { delete: 'yes' }));
    panel.lacks(email);
    panel = isBack(await lead.send(panel.form(panelWords.undo), {}));

    later();
    assert.equal((await send(lead, panel, ['cell', 'commune'], { commune: 'Nulle-Part' })).status, 422);
    const stale = panel;
    panel = isBack(await send(lead, panel, ['cell', 'col_1'], { col_1: 'Amorçage zqprivate' }));
    assert.equal(
      (await send(lead, await lead.get(view), ['cell', 'col_1'], { col_1: 'Série A zqprivate' })).status,
      200,
    );
    assert.equal((await send(lead, stale, ['cell', 'col_1'], { col_1: 'Autre' })).status, 409);
    panel = isBack(await send(lead, panel, ['cell', 'kind'], { kind: 'startup' }));
    await storedRow(world, 'register.actor', { slug: 'algolab', kind: 'startup' });
    panel = isBack(await lead.send(panel.form(panelWords.undo), {}));
    await storedRow(world, 'register.actor', { slug: 'algolab', kind: 'sme' });
    panel.shows('Amorçage zqprivate → Série A zqprivate');

    later();
    panel = isBack(await send(lead, panel, ['dues'], { dues: '150' }));
    const mailForm = await lead.get(
      '/territoire/acteurs/selection/courriel?membership=unpaid&selection=tout',
    );
    await sendMail(lead, mailForm, 'Cotisation zqmark');
    assert.deepEqual([...(await lastReminders(world.ctx, [String(actor['id'])])).values()], ['2026-11-25']);
    panel = isBack(await lead.send(panel.form(panelWords.markPaid), {}));
    await storedRow(world, 'register.membership', { actor_id: actor['id'], paid: true, year: 2026 });

    later();
    const event = await publishEvent(lead, { title: 'Café' });
    await world.visitor().post(`/agenda/${event}`, { name: 'Zoé zqmark', email });
    later();
    const survey = await createSurvey(lead, { year: '2025', closesOn: '2027-02-28' });
    const links = await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout');
    await answerSurvey(world.visitor(), links.get('Algolab') ?? '', { email });
    const from = { mandateId: exampleId('mandate/territory-lead') };
    await record(world.ctx, [], async (tx) =>
      ok(await addMessage(tx, { recipient: email, subject: 'Expertise', body: 'b', from }, world.ctx.now())),
    );
    const answer = await storedRow(world, 'register.survey_answer', { email });
    const member = await storedRow(world, 'register.membership', { dues_cents: 15_000 });
    const others = [
      `/territoire/adherents?fiche=${member['id']}`,
      `/territoire/contacts?fiche=${contactId}`,
      `${survey}/reponses?fiche=${answer['id']}`,
    ];
    for (const path of [...others, '/acteurs/algolab']) {
      const noted = await send(lead, await lead.get(path), ['note'], {
        body: 'Appel zqprivate',
        notedOn: '2026-01-05',
      });
      assert.ok(noted.status === 200 && noted.path.startsWith(path), noted.path);
    }

    const { answer: answered, mail, reminder, edited, imported, note } = historyWords;
    const expected = [
      participationWords.registered,
      answered,
      mail,
      reminder,
      edited,
      edited,
      edited,
      imported,
    ];
    panel = await lead.get(view);
    assert.deepEqual(
      history(panel),
      expected.map((one) => one.fr),
    );
    panel.shows('Cotisation zqmark');
    panel.lacks('Expertise');
    const older = await lead.follow(panel, historyWords.older);
    assert.deepEqual(history(older).slice(expected.length), Array(4).fill(note.fr));
    assert.deepEqual(history(await lead.get('/acteurs/algolab')), history(panel));

    const [stranger, claimant] = [await territoryLead(world, 'Armor', 'lead@armor.invalid'), world.visitor()];
    const claim = await openLink(claimant, 'algolab', 'patron@exemple.invalid');
    for (const reader of [stranger, claimant, world.visitor(), await world.enter('mandate/expert')]) {
      for (const path of [
        view,
        ...others,
        '/acteurs/algolab?historique=50',
        '/acteurs/algolab.json',
        claim.path,
      ])
        assert.doesNotMatch(await (await reader.raw(path)).text(), /zqmark|zqprivate|record-history/, path);
      for (const path of [view, '/acteurs/algolab'])
        await reader.post(path, { act: 'note', actor: 'algolab', body: 'Intrus', notedOn: '2026-01-05' });
    }
    assert.deepEqual(await storedRows(world, 'register.note', { body: 'Intrus' }), []);

    later();
    await mergeProfiles(lead, ['algolab', 'bioxa'], 'Bioxa');
    const merged = await lead.get('/acteurs/bioxa?historique=50');
    assert.deepEqual(history(merged).toSorted(), [...history(older), historyWords.merged.fr].toSorted());
    await separateProfile(lead, 'algolab');
    (await lead.get('/acteurs/bioxa?historique=50')).lacks(reminder, 'Appel zqprivate');

    await eraseAddress(world, email);
    assert.deepEqual(await tablesWith(world, 'zqmark'), []);
    (await lead.get('/acteurs/algolab')).shows(historyWords.failedMail, historyWords.erasedMail);
    assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
  },
);

story(
  'a team sees an organisation’s awards, and not the applications that it sent to a fund',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const siren = rehearsalSirets[1].slice(0, 9);
    await confirmImport(lead, await judgeList(lead, `Nom,Type,SIREN\nZqlab,PME,${siren}\n`));
    await anotherFile(world, { key: 'waiting', title: 'Salon en attente', until: 'proposed' });
    const award = await anotherFile(world, { key: 'granted', title: 'Salon financé', until: 'awarded' });
    const page = await lead.get('/acteurs/zqlab?historique=50');
    assert.equal(page.link('Salon financé'), award);
    page.lacks('Salon en attente');
    assert.match(
      (await lead.get('/acteurs/lumivane-fictive?historique=50')).root.querySelector('[data-kind=history]')
        ?.innerHTML ?? '',
      /href="\/champions/,
    );
  },
);
