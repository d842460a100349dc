import assert from 'node:assert/strict';
import sharp from 'sharp';
import { formWords } from '#kit/forms/messages.ts';
import { newsMailPath } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { mailingRefusals, mailingWords } from '#people/outbox/mailing.messages.ts';
import { workspaceWords } from '#people/workspace/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { deliveredMail } from '../../../test/harness/sent-mail.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { siteWords } from '../posts/messages.ts';

const site = 'http://localhost:3000';

onPeople('the month’s news is drafted from what is published, and leaves as cards', async (world) => {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  await saveForm(team, '/acteurs/nouveau', { name: 'Aito', kind: 'startup' });
  await saveForm(team, '/acteurs/aito/contacts/nouveau', { email: 'ana@exemple.invalid' });
  const photo = await sharp({ create: { width: 90, height: 60, channels: 3, background: '#0b5c8a' } })
    .png()
    .toBuffer();
  const writing = await team.get('/actualites/nouvelle');
  await team.send(writing.form(siteWords.publish), {
    titleFr: 'Levée *record*',
    bodyFr: 'Un résumé.',
    altFr: 'La salle',
    files: new File([new Uint8Array(photo)], 'salle.png'),
  });
  await team.send((await team.get('/actualites/nouvelle')).form(formWords.saveDraft), {
    titleFr: 'Secret',
    bodyFr: 'Texte',
  });
  const place = 'https://visio.example/salle';
  const event = { state: 'published', venue: 'online', place, takesRegistrations: true };
  await api.done('POST', '/events', {
    ...event,
    title: 'Apéro',
    startsAt: '2026-12-10T18:00:00Z',
  });
  await api.done('POST', '/events', { ...event, title: 'Lointain', startsAt: '2027-06-10T18:00:00Z' });
  await deliveredMail(world);

  const form = await team.follow(await team.get('/territoire/personnes'), listWords.writeNews);
  const late = await team.get(newsMailPath('/territoire/personnes'));
  const drafted = form.form(mailingWords.send).fields['text'] ?? '';
  const urls = [`${site}/agenda/apero`, `${site}/actualites/levee-record`];
  assert.deepEqual(drafted.match(/^http.*/gm), urls);
  const other = 'https://ailleurs.example/actualites/levee-record';
  const text = [drafted, `${site}/actualites/secret`, `[${other}](${other})`].join('\n\n');
  const preview = await team.send(form.form(mailingWords.preview), { text });
  assert.equal(preview.root.querySelectorAll('.mail-card').length, 2);
  await team.send(preview.form(mailingWords.test));
  await team.send(preview.form(mailingWords.send));

  const [trial, mail] = await deliveredMail(world);
  for (const { html = '', text: plain, pictures } of [trial, mail].map(
    (one) => one ?? assert.fail('no mail'),
  )) {
    assert.deepEqual(html.match(/(?<=<h3[^>]*>)[^<]*/g), ['Apéro', 'Levée *record*']);
    assert.deepEqual([html.match(/src="[^"]*"/g), pictures?.length], [['src="cid:image-1@totem"'], 1]);
    assert.match(plain, /^Levée \*record\*\n.*2026\nUn résumé\.\nhttp:\S+levee-record$/m);
    assert.ok(![html, plain].some((part) => part.includes(place) || part.includes('Secret')));
  }
  assert.match(mail?.listId ?? '', /^[\w-]+\.localhost$/);
  assert.ok(mail?.text.endsWith(`\n${mail.unsubscribeUrl}`));

  (await team.get('/mon-espace'))
    .find('region', workspaceWords.community)
    .shows(mail?.subject ?? '?', 'Levée *record*')
    .lacks('Secret');

  // A colleague had opened the page before it was sent.
  const warned = await team.send(late.form(mailingWords.send));
  assert.deepEqual(warned.refusals(mailingRefusals), { _form: 'SENT_LATELY' });
  assert.deepEqual(await deliveredMail(world), []);
  (await team.get(newsMailPath('/territoire/personnes'))).shows(mail?.subject ?? '?');
  const refused = await team.send(warned.form(mailingWords.send));
  assert.deepEqual(refused.refusals(mailingRefusals), { repeats: 'ALL_GOT_IT' });
  await team.send(refused.form(mailingWords.send), { repeats: true });
  assert.equal((await deliveredMail(world)).length, 1);

  const again = () => team.get(newsMailPath('/territoire/personnes'));
  await saveForm(team, '/acteurs/aito/contacts/nouveau', { email: 'bob@exemple.invalid' });
  await team.send((await again()).form(mailingWords.send));
  assert.equal((await deliveredMail(world)).length, 1);
  const { action, fields } = (await again()).form(mailingWords.send);
  const { recentSeen: _seen, ...unseen } = fields;
  assert.deepEqual((await team.post(action, unseen)).refusals(mailingRefusals), { _form: 'SENT_LATELY' });
  assert.deepEqual(await deliveredMail(world), []);
});
