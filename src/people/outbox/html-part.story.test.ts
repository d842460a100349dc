import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { type Mail, smtpMailer } from '#kit/context/mail.ts';
import { senderLookOf } from '#site/core/mail-look.queries.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { smtpServer } from '../../../test/harness/smtp-server.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { addBulkMessages, addMessages } from '../writes.ts';
import { deliverOutbox } from './delivery.actions.ts';

const logo = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><circle cx="4" cy="4" r="4"/></svg>';

onPeople(
  'a territory’s mail has its colour and logo beside the same text; other mail is plain',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await lead.send((await lead.get('/territoire/identite')).form(settingsWords.save), {
      colour: '#7a1fa2',
      hidesName: true,
      files: new File([logo], 'logo.svg'),
    });
    const at = world.ctx.now();
    const from = { mandateId: exampleId('mandate/territory-lead') };
    const message = { recipient: 'zoe@exemple.invalid', body: 'Bonjour,\n\n<b>Merci</b>', from, at };
    const content = JSON.stringify({
      title: 'Reçu',
      lang: 'fr',
      standard: 'a-2a',
      meta: [],
      blocks: [],
      footer: '',
    });
    const attachment = { name: 'recu.pdf', content, issuerId: null, at: at.toISOString() };
    await record(world.ctx, [], async (tx) => {
      const council = { mandateId: exampleId('mandate/council-secretariat') };
      await addMessages(tx, [{ ...message, subject: 'council', from: council }]);
      const origin = { publicUrl: 'https://totem.example', lang: 'fr', at } as const;
      return ok(await addBulkMessages(tx, [{ ...message, subject: 'team', attachment }], origin));
    });
    const server = await smtpServer();
    const sent = new Map<string, Mail>();
    const send = (mail: Mail) => {
      sent.set(mail.subject, mail);
      return smtpMailer(server.url, 'totem@example.org').send(mail);
    };
    assert.deepEqual(await deliverOutbox(world.ctx, { send }, undefined, undefined, senderLookOf), {
      sent: 2,
      failed: 0,
    });

    assert.equal(sent.get('council')?.html, undefined);
    const { text = '', html = '', unsubscribeUrl = '' } = sent.get('team') ?? {};
    assert.ok(text.startsWith(message.body) && text.includes(`\n${unsubscribeUrl}`));
    for (const part of ['#7a1fa2', '&lt;b>Merci', `href="${unsubscribeUrl}"`])
      assert.ok(html.includes(part), part);
    assert.deepEqual(html.match(/src="[^"]*"/g), ['src="cid:logo@totem"']);
    assert.match(html, /<img src="cid:logo@totem" alt="[^"]+"[^>]*><\/td>/);
    const raw = server.texts[1] ?? '';
    assert.deepEqual(raw.match(/(?<=^Content-Type: )(text|image|application)\/\w+/gm), [
      'text/plain',
      'text/html',
      'image/png',
      'application/pdf',
    ]);
    assert.match(raw, /^List-Unsubscribe-Post: /m);
    assert.match(raw, /^List-Id: <site\.totem\.example>/im);
  },
);
