import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok } from '#kit/base/result.ts';
import { type Mail, smtpMailer } from '#kit/context/mail.ts';
import { senderLookOf } from '#site/core/mail-look.queries.ts';
import { openMail } from '../../../test/harness/list-steps.ts';
import { smtpServer } from '../../../test/harness/smtp-server.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople, type World } from '../../../test/harness/world.ts';
import { mailWords } from '../core/messages.ts';
import { mandateRefusals, mandateWords } from '../mandates/messages.ts';
import { addMessage, type Message } from '../writes.ts';
import { deliverOutbox } from './delivery.actions.ts';
import { mailingRefusals, mailingWords as w } from './mailing.messages.ts';
import { languagesOf } from './queries.ts';

const lead = 'territory-lead@exemple.invalid';
const expert = 'expert@exemple.invalid';

async function delivered(world: World): Promise<Mail[]> {
  const taken: Mail[] = [];
  await deliverOutbox(
    world.ctx,
    { send: async (mail) => void taken.push(mail) },
    undefined,
    undefined,
    senderLookOf,
  );
  return taken;
}

async function queue(world: World, message: Partial<Message>): Promise<void> {
  const whole = { recipient: expert, subject: 's', body: 'b', ...message };
  await record(world.ctx, [], async (tx) => ok(await addMessage(tx, whole, world.ctx.now())));
}

onPeople('replies go to the author, else to their office, else to the administrator', async (world) => {
  const replyTo = async (message: Partial<Message>) => {
    await queue(world, message);
    return (await delivered(world))[0]?.replyTo;
  };
  const mandateId = exampleId('mandate/territory-lead');
  const { rows } = await sql<{
    id: string;
  }>`select organisation_id as id from people.mandate where id = ${mandateId}`.execute(world.ctx.db);
  const office = { role: 'territory_lead', organisationId: rows[0]?.id } as const;
  assert.equal(await replyTo({ from: office }), lead);
  assert.equal(await replyTo({}), 'administrator@exemple.invalid');
  await world.visitor().post('/connexion', { email: expert });
  assert.deepEqual(
    (await delivered(world)).map((one) => one.replyTo),
    [null],
  );
  const content = JSON.stringify({ contact: '04 00 00 00 00\nÉcrire à accueil@exemple.invalid.' });
  await record(world.ctx, [], async (tx) =>
    ok(
      await sql`insert into people.letterhead (organisation_id, content, at) values (${office.organisationId}, ${content}::jsonb, now())`.execute(
        tx,
      ),
    ),
  );
  assert.equal(await replyTo({ from: office }), 'accueil@exemple.invalid');
  assert.equal(await replyTo({ from: { mandateId } }), lead);
  await sql`update people.person set email = null where email = ${lead}`.execute(world.parts.database);
  assert.equal(await replyTo({ from: { mandateId } }), 'accueil@exemple.invalid');

  const secretariat = await world.enter('mandate/council-secretariat');
  await secretariat.submit(await secretariat.get('/mandats/nouveau'), 'Envoyer l’invitation', {
    'Adresse électronique': 'siege-125@exemple.invalid',
    'Prénom et nom': 'Siège 125 (fictif)',
    Rôle: 'council_member',
  });
  const server = await smtpServer();
  await deliverOutbox(
    world.ctx,
    smtpMailer(server.url, 'totem@example.org'),
    undefined,
    undefined,
    senderLookOf,
  );
  assert.match(server.texts[0] ?? '', /^Reply-To: council-secretariat@exemple\.invalid$/m);
});

onPeople(
  'mail is in the language that an account chose, else that of its last sign-in, else in both',
  async (world) => {
    const text = async () => {
      await queue(
        world,
        translatedMail((lang) => ({ subject: lang, body: lang })),
      );
      const [mail] = await delivered(world);
      return mail?.text.replace(`\n\n${mail.fromName}`, '');
    };
    assert.equal(await text(), 'Bonjour,\n\nfr\n\n---\n\nHello,\n\nen');
    const visitor = world.visitor();
    await visitor.post('/en/connexion', { email: expert });
    const link = /\/en\/connexion\/[\w-]{43}/.exec((await delivered(world))[0]?.text ?? '')?.[0] ?? '';
    await visitor.post(link, {});
    assert.equal(await text(), 'Hello,\n\nen');
    await visitor.send((await visitor.get('/mon-compte')).form(mandateWords.save), { mailLang: 'fr' });
    assert.equal(await text(), 'Bonjour,\n\nfr');
  },
);

onPeople(
  'a mailing is previewed, tested, then sent with each recipient’s values and language',
  async (world) => {
    const author = await world.enter('mandate/administrator');
    const opened = await openMail(author, await author.get('/mandats?role=council_member'), [0, 1]);
    await sql`update people.person set mail_lang = 'en' where name = 'Siège 2 (fictif)'`.execute(
      world.parts.database,
    );
    const unknown = await author.send(opened.form(w.send), { subject: 'Pour {nom}', text: 'Cher {surnom}' });
    assert.deepEqual(unknown.refusals(mailingRefusals), { text: 'UNKNOWN_FIELD' });
    unknown.shows(filled(mailingRefusals.UNKNOWN_FIELD, { text: '{surnom}' }));
    const previewed = await author.send(unknown.form(w.preview), {
      text: 'Fin : {fin}.',
      otherSubject: 'For {nom}',
      otherText: 'See you.',
    });
    assert.deepEqual(
      previewed.root.querySelectorAll('.panel h3').map((one) => one.text),
      ['Pour Siège 1 (fictif)', 'For Siège 2 (fictif)'],
    );
    previewed.shows({ fr: w.versions.fr(1, 1), en: w.versions.en(1, 1) });
    previewed.shows({ fr: w.readers.fr(1, 1), en: w.readers.en(1, 1) });
    assert.ok(previewed.body.indexOf('name="missing"') < previewed.body.indexOf('name="subject"'));
    assert.deepEqual(await delivered(world), []);
    const tested = await author.submit(previewed, w.test.fr);
    assert.deepEqual((await delivered(world)).map((one) => `${one.to} ${one.subject}`).sort(), [
      `administrator@exemple.invalid ${w.testMark.fr} Pour Siège 1 (fictif)`,
      `administrator@exemple.invalid ${w.testMark.en} For Siège 2 (fictif)`,
    ]);
    const asked = await author.submit(tested, w.send.fr);
    assert.deepEqual(asked.refusals(mailingRefusals), { missing: 'VALUE_MISSING' });
    assert.deepEqual(await delivered(world), []);
    await author.send(asked.form(w.send), { missing: 'skip' });
    const [mail, ...others] = await delivered(world);
    assert.deepEqual(
      [mail?.subject, mail?.replyTo, others],
      ['For Siège 2 (fictif)', 'administrator@exemple.invalid', []],
    );
    assert.ok(
      mail?.text.startsWith('Hello,\n\nSee you.') &&
        mail.text.endsWith(`${w.replyTo.en('administrator@exemple.invalid')}\n\n${mail.fromName}`),
    );
  },
);

onPeople(
  'an invitation names its author and its site, in a language that the new account keeps',
  async (world) => {
    const author = await world.enter('mandate/territory-lead');
    const invite = async (email: string, mailLang: string) =>
      author.send((await author.get('/mandats/nouveau')).form(mandateWords.grant), {
        email,
        name: 'Ann (fictive)',
        role: 'territory_editor',
        mailLang,
      });
    const langOf = async (email: string) => (await languagesOf(world.ctx, [email])).get(email);
    const { action, fields } = (await author.get('/mandats/nouveau')).form(mandateWords.grant);
    const german = {
      ...fields,
      email: 'ann@exemple.invalid',
      name: 'Ann',
      role: 'territory_editor',
      mailLang: 'de',
    };
    assert.deepEqual((await author.post(action, german)).refusals(mandateRefusals), {
      mailLang: 'LANGUAGE_UNKNOWN',
    });
    await invite('ann@exemple.invalid', 'en');
    const { rows } = await sql<{
      name: string;
    }>`select name from people.person where email = ${lead}`.execute(world.ctx.db);
    const text = (await delivered(world))[0]?.text ?? '';
    assert.ok(text.includes(mailWords.invitedBy.en(rows[0]?.name ?? '', '').slice(0, -1)), text);
    assert.equal(await langOf('ann@exemple.invalid'), 'en');
    await sql`update people.person set sign_in_lang = 'fr' where email = ${expert}`.execute(
      world.parts.database,
    );
    await invite(expert, 'en');
    assert.equal((await delivered(world)).length, 1);
    assert.equal(await langOf(expert), 'fr');
  },
);

onEmpty(
  'a signed message that an earlier release left waiting gets its author’s address for replies',
  async (world) => {
    const body = `Texte\n\n-- \nAnna\nArmor\nPour répondre, écrivez à ${lead}\n\nPour ne plus recevoir…`;
    await queue(world, { from: 'site', body });
    const migration = readFileSync(
      new URL('../../../migrations/0760-people-mail-senders.sql', import.meta.url),
      'utf8',
    );
    await sql
      .raw(/^update .*?;$/ms.exec(migration)?.[0] ?? assert.fail(migration))
      .execute(world.parts.database);
    assert.equal((await delivered(world))[0]?.replyTo, lead);
  },
);
