import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { smtpMailer } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { countMail } from '#people/outbox/failures.queries.ts';
import { openMail, sendMail } from '../harness/list-steps.ts';
import { smtpServer } from '../harness/smtp-server.ts';
import { story } from '../harness/world.ts';

const hourMs = 3_600_000;

story(
  'a mailing of 2,000 through a server that accepts 500 a day arrives whole, once each',
  async (world) => {
    await sql`insert into register.contact (id, actor_id, name, email, main)
    select gen_random_uuid(), (select id from register.actor where slug = 'soitec'), 'Zq ' || n, 'zq' || n || '@exemple.invalid', false
    from generate_series(1, 2000) as n`.execute(world.parts.database);
    const lead = await world.enter('mandate/territory-lead');
    await sendMail(
      lead,
      await openMail(lead, await lead.get('/territoire/contacts?q=zq'), 'tout'),
      'For {nom}',
    );

    // As Gmail does, it counts the last 24 hours.
    const server = await smtpServer();
    const accepted: number[] = [];
    server.answer = (command) => {
      const now = world.ctx.now().getTime();
      if (command === '.') accepted.push(now);
      const isFull = (accepted.at(-500) ?? 0) > now - 24 * hourMs;
      return command === 'DATA' && isFull ? '550 5.4.5 Daily user sending limit exceeded. - gsmtp' : null;
    };
    const mailer = smtpMailer(server.url, 'totem@example.org');
    const start = world.ctx.now().getTime();
    for (let hour = 0; hour <= 96; hour += 6) {
      world.at(new Date(start + hour * hourMs).toISOString());
      let sent = 1;
      while (sent > 0) ({ sent } = await deliverOutbox(world.ctx, mailer));
      // Once refused, Totem leaves a tenth of the limit for sign-in links.
      assert.equal(server.delivered.length, Math.min(2000, 500 + 450 * Math.floor(hour / 24)));
    }
    server.close();
    assert.equal(new Set(server.delivered).size, 2000);
    for (const [rank, address] of server.delivered.entries())
      assert.ok(server.texts[rank]?.includes(`Subject: For Zq ${/\d+/.exec(address)}\n`), address);
    assert.deepEqual(await countMail(world.ctx), { waiting: 0, failed: 0 });
  },
);
