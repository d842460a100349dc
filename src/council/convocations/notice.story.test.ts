import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { runSql } from '../../../test/harness/association-board.ts';
import { addItem, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { replyAddresses } from '../../../test/harness/reply-addresses.ts';
import { convenedWithTwoItems, lawful, sevenMembers } from '../../../test/harness/seven-members.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { story } from '../../../test/harness/world.ts';
import { itemKindWords } from '../law/item-kind.messages.ts';

const save = 'Enregistrer le point';

story(
  'a budget sent under twelve days ahead is warned about, before and after the convocation',
  async (world) => {
    const secretary = await sevenMembers(world);
    const base = await draftSitting(secretary, { day: lawful });
    const { path } = await addItem(secretary, base, 'Budget 2027');
    const edit = async (sentOn: string) =>
      secretary.submit(await secretary.get(path), save, {
        'Délai particulier': 'initial_budget',
        'Projet de budget déjà communiqué le': sentOn,
      });
    assert.match((await edit('2026-11-24')).text, /Cette date est dans le futur/);
    await edit('2026-11-17');
    assert.doesNotMatch((await secretary.get(`${base}/convocation`)).text, /devait être communiqué/);
    await edit('');
    const late =
      /communiqué le 17 novembre 2026 au plus tard \(date d’envoi : 23 novembre 2026.*L1612-26 CGCT.*Depuis le 1er janvier 2026/;
    assert.match((await secretary.get(`${base}/convocation`)).text, late);
    assert.equal((await convene(secretary, base)).status, 200);
    assert.match((await secretary.get(`${base}/secretariat`)).text, late);
    (await secretary.get(`${base}/pouvoirs`)).shows(`Point 1 : ${itemKindWords.initial_budget.fr}`);
  },
);

story('a small commune convenes without a note, except for a classified installation', async (world) => {
  await runSql(world, "update council.assembly set profile = 'commune_under_3500'");
  const secretary = await sevenMembers(world);
  const base = await draftSitting(secretary, { day: '2026-11-27' });
  await addItem(secretary, base, 'Voirie', null);
  const item = await secretary.submit(await addItem(secretary, base, 'Carrière', null), save, {
    'Délai particulier': 'classified_installation',
  });
  assert.match((await secretary.get(`${base}/preparation`)).text, /Note facultative.*Note à écrire/);
  const refused = await convene(secretary, base);
  assert.match(refused.text, /La note explicative de synthèse manque\. Point 2\./);
  assert.match(
    refused.text,
    /Point 2 : pour une installation classée, la convocation devait partir le 21 novembre/,
  );
  await secretary.submit(item, 'Enregistrer la note', { 'Texte de la note': 'Avis sur la **carrière** <b>' });
  const sent = await convene(secretary, base);
  assert.equal(sent.status, 200);
  assert.doesNotMatch(sent.text, /conseillers municipaux/);
  assert.equal((await secretary.get(`${base}/convocation/copie`)).status, 404);
  const published = await world.visitor().get(base);
  assert.match(published.text, /Objet : Voirie.*Avis sur la carrière/);
  assert.match(published.body, /Avis sur la <strong>carrière<\/strong> &lt;b&gt;/);
  const cancelled = await secretary.post(`${base}/annulation`, { reason: 'Neige', confirm: 'yes' });
  assert.equal(cancelled.status, 200);
  const plan = await secretary.get(`${base}/nouvelle-date`);
  const action = plan.root.querySelector('main form button[type=submit]')?.text ?? '';
  const anew = await secretary.submit(plan, action, { 'Jour de la séance': '2026-12-10', Heure: '18h30' });
  assert.match(anew.text, /Note facultative.*Note écrite/);
});

story(
  'an EPCI sends the copy of its convocation to the municipal councillors, or records it',
  async (world) => {
    const { secretary, base } = await convenedWithTwoItems(world);
    assert.match(
      (await secretary.get(`${base}/convocation`)).text,
      /L5211-40-2 CGCT\) Aucun envoi enregistré/,
    );
    const copy = async (fields: Record<string, string>) =>
      secretary.submit(
        await secretary.get(`${base}/convocation/copie`),
        'Envoyer la copie ou enregistrer la date',
        fields,
      );
    assert.match((await copy({})).text, /soit des adresses, soit la date/);
    assert.match(
      (await copy({ Adresses: 'a@example.org\nmairie.example.org' })).text,
      /« mairie\.example\.org » n’est pas/,
    );
    assert.match(
      (await copy({ 'Ou date d’envoi': '2026-11-22' })).text,
      /La copie ne peut pas être antérieure/,
    );
    const sent = await copy({
      Adresses: 'Mairie <Mairie@example.org>; elu@example.org\nDurand\tmairie@example.org',
    });
    assert.match(sent.text, /Envoyée le 23 novembre 2026/);
    const messages = await sql<{ recipient: string; body: string }>`
    select recipient, body from people.outbox_message where subject like 'Pour information%' order by 1`.execute(
      world.ctx.db,
    );
    assert.deepEqual(
      messages.rows.map((one) => one.recipient),
      ['elu@example.org', 'mairie@example.org'],
    );
    assert.deepEqual(await replyAddresses(world, 'elu@example.org'), ['council-secretariat@exemple.invalid']);
    assert.match(messages.rows[0]?.body ?? '', /L5211-40-2.*1\. Soutien à une candidature\n2\. Vœu/s);
    assert.equal((await copy({ 'Ou date d’envoi': '2026-11-23' })).status, 200);
    const many = Array.from({ length: 5001 }, (_, rank) => `elu${rank}@example.org`);
    assert.equal((await copy({ Adresses: many.join('\n') })).status, 422);
    assert.equal((await copy({ Adresses: many.slice(1).join('\n') })).status, 200);
    assert.equal((await storedRows(world, 'people.outbox_message', { recipient: many.at(-1) })).length, 1);
    assert.match((await world.visitor().get(base)).text, /Envoyée le 23 novembre 2026/);
  },
);
