import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { exampleId, newSecret } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { hashedAddress } from '#people/mail-status/rules.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { mailingRefusals, mailingWords as w } from '#people/outbox/mailing.messages.ts';
import { mailWords, ownMailWords, readdressRefusals } from '#people/outbox/messages.ts';
import { findUnsubscribeLink } from '#people/outbox/unsubscribe.queries.ts';
import { privacyWords } from '#people/privacy/messages.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { addBulkMessages, addMessage } from '#people/writes.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { openMail } from '../../../../test/harness/list-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const wrong = 'wrong@exemple.invalid';
const right = 'right@exemple.invalid';
const ownMail = '/mon-espace/courriels';

onPeople(
  'a mailing to a contact without a name is refused by the server, then sent to the right address',
  async (world) => {
    const db = world.parts.database;
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { email: wrong });
    await sql`update register.contact set main = true`.execute(db);
    await sql`insert into register.contact (id, actor_id, name, email, main)
    select gen_random_uuid(), (select actor_id from register.contact), 'Zq ' || n, 'zq' || n || '@exemple.invalid', false
    from generate_series(1, 12) as n`.execute(db);

    const contacts = await openMail(lead, await lead.get('/territoire/contacts'), 'tout');
    assert.ok(contacts.text.includes(w.showRest.fr(3)));
    for (const text of ['{contact_principal}', '{surnom}']) {
      const unknown = await lead.send(contacts.form(w.send), { subject: 's', text });
      unknown.shows(filled(mailingRefusals.UNKNOWN_FIELD, { text }));
    }
    const named = await lead.send(contacts.form(w.preview), {
      subject: '{recipient_name|Zq 0}, {recipient_organisation}',
      text: 't',
    });
    assert.match(named.root.querySelector('.panel h3')?.text ?? '', /^Zq \d+, Algolab$/);
    const table = await openMail(lead, await lead.get('/territoire/acteurs?q=algolab'), 'tout');
    const asked = await lead.send(table.form(w.send), {
      subject: 'Réunion',
      text: 'Bonjour {contact_principal}',
    });
    assert.deepEqual(asked.refusals(mailingRefusals), { missing: 'VALUE_MISSING' });
    await lead.send(asked.form(w.send), {
      text: 'Bonjour {contact_principal|à vous} {nom_du_destinataire|tous}',
    });

    assert.partialDeepStrictEqual(await storedRow(world, 'register.sent_mail', {}), {
      list: '/territoire/acteurs',
      is_reminder: false,
      mandate_id: exampleId('mandate/territory-lead'),
    });

    const at = world.ctx.now();
    const from = { mandateId: exampleId('mandate/territory-lead') };
    await record(world.ctx, [], async (tx) => {
      const survey = {
        recipient: 'survey@exemple.invalid',
        subject: 's',
        body: `/enquete/${newSecret()}\n\nMerci`,
        from,
      };
      await addBulkMessages(tx, [survey], { publicUrl: 'http://localhost', lang: 'fr', at });
      return ok(
        await addMessage(tx, { recipient: 'expert@exemple.invalid', subject: 's', body: 'b', from }, at),
      );
    });
    await deliverOutbox(world.ctx, {
      send: () => Promise.reject(new MailError('550 5.1.1 Unknown', 'permanent')),
    });
    const failed = await lead.get(ownMail);
    assert.ok(
      failed.text.includes(wrong) && failed.text.includes('Réunion') && !failed.text.includes('expert@'),
    );
    const { rows } = await sql<{
      id: string;
      recipient: string;
    }>`select id, recipient from people.outbox_message where state = 'given_up'`.execute(db);
    const form = failed.form(`${ownMailWords.sendThere.fr}, ${wrong}`);
    const stranger = await world.enter('mandate/expert');
    for (const { id, recipient } of rows) {
      for (const act of ['readdress', 'discard'])
        await stranger.post(ownMail, { act, message: id, email: right });
      if (recipient !== wrong) await lead.post(ownMail, { act: 'readdress', message: id, email: right });
    }
    assert.ok((await lead.get('/mon-espace')).text.includes(ownMailWords.failed.fr(3)));
    assert.deepEqual((await lead.send(form, { email: 'right' })).refusals(readdressRefusals), {
      email: 'EMAIL_INVALID',
    });
    await sql`insert into people.unsubscription values (${hashedAddress('no@exemple.invalid').mailboxHash}, ${at})`.execute(
      db,
    );
    assert.deepEqual((await lead.send(form, { email: 'no@exemple.invalid' })).refusals(readdressRefusals), {
      email: 'UNSUBSCRIBED',
    });
    await lead.send(form, { email: right });
    await lead.send(form, { email: right });
    const sent: Mail[] = [];
    await deliverOutbox(world.ctx, { send: async (mail) => void sent.push(mail) });
    assert.deepEqual(
      sent.map((one) => [one.to, one.text.split('\n')[0], one.text.split('/desabonnement/').length]),
      [[right, 'Bonjour à vous tous', 2]],
    );
    const link = await findUnsubscribeLink(world.ctx, sent[0]?.text.slice(-43) ?? '');
    assert.equal(link?.mailboxHash, hashedAddress(right).mailboxHash);
    await lead.submit(await lead.get(ownMail), `${mailWords.dismiss.fr}, survey@exemple.invalid`);
    assert.ok((await lead.get('/mon-espace')).text.includes(ownMailWords.failed.fr(1)));

    const [subject] = await searchSubjects(world.ctx, wrong, false);
    const shown = await (await world.enter('mandate/administrator')).get(
      `/donnees-personnelles/${subject?.id}`,
    );
    shown.shows(privacyWords.exportHint);
    assert.ok(!shown.text.includes(privacyWords.ownDetails.fr));
  },
);
