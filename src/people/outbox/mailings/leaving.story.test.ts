import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { mailingsPath } from '#kit/lists/list.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { eraseAddress, eraseAt } from '../../../../test/harness/community-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { privacyWords } from '../../privacy/messages.ts';
import { addMessage } from '../../writes.ts';
import { deliverOutbox } from '../delivery.actions.ts';
import { mailingRefusals, mailingWords as w } from '../mailing.messages.ts';
import { failureWords, mailWords } from '../messages.ts';
import { historyWords as h, stateNames, writingWords } from './messages.ts';
import { readPace } from './pace.queries.ts';

const list = '/territoire/personnes';
const everybody = `${list}/selection/courriel?selection=tout`;
const news = 'Voici les **nouvelles** du mois. '.repeat(20).trim();
const letter = { subject: 'Lettre', text: `Bonjour {nom_du_destinataire},\n\n${news}` };
const names = (mails: readonly Mail[]) => mails.map((one) => one.to.split('@')[0]).sort();

/** Subscribers n1, n2… have the tag « Base ». The speaker has none. */
async function withSubscribers(world: World, count: number) {
  await sqlOn(
    world,
    `insert into register.subscriber (id, territory_id, state, email, name, tags, created_at, active_at, consent_source, consent_text)
     select gen_random_uuid(), register.main_territory(), 'listed', 'n' || n || '@courrier.invalid',
       case n when 0 then 'Hugo Orateur' else 'Zoé Zq' || n end, case n when 0 then '{}' else '{Base}' end::text[], now(), now(), 'team', 'Forum'
     from generate_series(0, ${count}) as n`,
  );
  return world.enter('mandate/territory-lead');
}

/** Delivers in the outbox's own order. `answer` may refuse a message. */
async function deliver(world: World, perHour?: number, answer = (): MailError | null => null) {
  const sent: Mail[] = [];
  const send = async (mail: Mail): Promise<void> => {
    const error = answer();
    if (error) throw error;
    sent.push(mail);
  };
  await deliverOutbox({ ...world.ctx, hosting: { mailLimits: { perHour } } } as World['ctx'], { send });
  return sent;
}

/** As one action of a visitor. */
async function notify(world: World, subject: string, count: number): Promise<void> {
  await record(
    { ...world.ctx, author: { kind: 'system', id: 'visitor', mandateId: null } },
    [],
    async (tx) => {
      for (let rank = 0; rank < count; rank += 1)
        await addMessage(
          tx,
          { recipient: `r${rank}@courrier.invalid`, subject, body: 'Texte' },
          world.ctx.now(),
        );
      return ok(null);
    },
  );
}

const askLink = (world: World) =>
  world.visitor().post('/connexion', { email: 'territory-lead@exemple.invalid' });

onPeople('a link goes first, and notices to many keep to the limit like a mailing', async (world) => {
  const lead = await withSubscribers(world, 3);
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  await notify(world, 'Annulé', 40);
  await notify(world, 'Confirmé', 1);
  await askLink(world);
  const [link, single, ...others] = await deliver(world, 20);
  assert.match(link.text, /\/connexion\//);
  assert.deepEqual(
    [single.subject, ...others.map((one) => one.subject)],
    ['Confirmé', ...Array(16).fill('Annulé')],
  );
  await notify(world, 'Confirmé', 2);
  await askLink(world);
  assert.equal((await deliver(world, 20)).length, 1);
});

onPeople('a limit that the provider showed is kept from then on, with room for a link', async (world) => {
  const lead = await withSubscribers(world, 49);
  await lead.send((await lead.get(everybody)).form(w.send), letter);
  let left = 20;
  const provider = () =>
    left-- > 0 ? null : new MailError('550 5.4.5 Daily user sending limit exceeded', 'quota');
  assert.equal((await deliver(world, undefined, provider)).length, 20);
  assert.equal((await readPace(world.ctx, 0)).seconds, null);
  world.at(new Date(world.ctx.now().getTime() + 25 * 3_600_000).toISOString());
  left = 20;
  assert.equal((await deliver(world, undefined, provider)).length, 18);
  await askLink(world);
  assert.deepEqual(names(await deliver(world, undefined, provider)), ['territory-lead']);

  const administrator = await world.enter('mandate/administrator');
  const page = await administrator.get('/courriels');
  const inHours = (hours: number) =>
    formatInstant(new Date(world.ctx.now().getTime() + hours * 3_600_000), 'fr');
  page.shows(writingWords.perDay.fr('20'), mailWords.overLimit.fr(12, inHours(24)));
  page.shows(mailWords.limitLearnt.fr(inHours(45 * 24 - 25)));
  (await administrator.send(page.form(mailWords.liftLimit))).lacks(mailWords.liftLimit);
  assert.equal((await deliver(world)).length, 12);
});

onPeople('a mailing holds its text once, and does not reach somebody who left the list', async (world) => {
  const lead = await withSubscribers(world, 2);
  const { path } = await lead.send((await lead.get(everybody)).form(w.send), letter);
  assert.deepEqual(await tablesWith(world, 'du mois'), ['people.mailing']);
  await lead.send((await lead.get(path)).form(h.pause));
  await sqlOn(world, `delete from register.subscriber where email = 'n0@courrier.invalid'`);
  await lead.send((await lead.get(path)).form(h.resume));
  const sent = await deliveredMail(world);
  assert.deepEqual(names(sent), ['n1', 'n2']);
  const text = `Bonjour Zoé Zq1,\n\n${news.replaceAll('**', '')}`;
  assert.ok(sent.some((one) => one.text.startsWith(text) && one.isWrittenByPerson));
  (await lead.get(path)).shows(stateNames.sent, failureWords.unlisted);

  await eraseAddress(world, 'n2@courrier.invalid');
  assert.deepEqual(await tablesWith(world, 'Zq2'), []);
  const { id } = await storedRow(world, 'register.subscriber', { email: 'n1@courrier.invalid' });
  (await lead.get(`${list}/${id}`)).shows('Voici les nouvelles du mois.');
});

for (const [length, more] of Object.entries({ short: 'À bientôt.', long: news }))
  onPeople(
    `an erasure cuts short a ${length} mailing that names the person, and its rest is sent`,
    async (world) => {
      const lead = await withSubscribers(world, 3);
      const naming = { ...letter, text: `Le 12 mars, soirée avec HUGO Orateur.\n\n${more}` };
      const form = async () => lead.get(`${everybody}&q=Zq`);
      const { path } = await lead.send((await form()).form(w.send), naming);
      const draft = await lead.send((await form()).form(writingWords.saveDraft), {
        ...naming,
        subject: 'Projet',
      });
      const first = names(await deliver(world, 2));

      const administrator = await world.enter('mandate/administrator');
      const { id } = await storedRow(world, 'register.subscriber', { name: 'Hugo Orateur' });
      (await administrator.get(`/donnees-personnelles/${id}/effacement`)).shows(
        privacyWords.mailingStopped,
        privacyWords.draftShortened,
        'Lettre',
      );
      await eraseAt(administrator, `/donnees-personnelles/${id}`);
      assert.deepEqual([await tablesWith(world, 'Orateur'), await deliveredMail(world)], [[], []]);
      (await lead.follow((await lead.get(draft.path)).shows(h.lostLines), h.edit)).shows(h.lostLines);
      (await lead.get(mailingsPath)).shows(stateNames.interrupted);

      const rest = await lead.follow((await lead.get(path)).shows(failureWords.mention), h.sendRest);
      await lead.send(rest.shows(h.lostLines).form(w.send));
      assert.deepEqual([...first, ...names(await deliveredMail(world))].sort(), ['n1', 'n2', 'n3']);
    },
  );

onPeople('an abandoned mailing lists who got it, and its text is used again', async (world) => {
  const lead = await withSubscribers(world, 1);
  const { path } = await lead.send((await lead.get(everybody)).form(w.send), letter);
  const [got] = await deliver(world, 2);
  const page = await lead.send((await lead.get(path.replace(/\?.*/, '/abandon'))).form(h.stop));
  const row = page.root.querySelectorAll('tr').find((one) => one.text.includes(got.to));
  assert.ok(row?.text.includes(h.wasSent.fr));
  page.shows(failureWords.stopped, h.sendRest);
  await lead.send((await lead.follow(page, h.reuse)).form(w.send));
  assert.deepEqual(names(await deliveredMail(world)), ['n0', 'n1']);
});

onPeople('a draft whose tag is gone opens, and takes other recipients', async (world) => {
  const lead = await withSubscribers(world, 2);
  const later = { when: 'later', sendDay: '24/11/2026', sendHour: '9h' };
  const { path } = await lead.send((await lead.get(`${everybody}&etiquettes=Base`)).form(w.send), {
    ...letter,
    ...later,
  });
  await saveForm(lead, `${list}/selection/etiquettes?selection=tout`, { added: 'Autre', removed: 'Base' });
  const opened = await lead.follow((await lead.get(path)).shows(mailingRefusals.SELECTION_GONE), h.change);
  assert.ok(opened.form(w.send).fields['text']?.includes(news));
  assert.equal(opened.link(writingWords.chooseAgain), list);
  assert.deepEqual((await lead.send(opened.form(w.send))).refusals(mailingRefusals), {
    _form: 'SELECTION_GONE',
  });
  await lead.send((await lead.follow(await lead.get(`${everybody}&q=Zq`), 'Lettre')).form(w.send), {
    when: 'now',
  });
  assert.deepEqual(names(await deliveredMail(world)), ['n1', 'n2']);
  assert.equal((await storedRows(world, 'people.mailing')).length, 1);
});
