import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { linkTopic } from '../links/mail-topic.queries.ts';
import { deliverOutbox } from '../outbox/delivery.actions.ts';
import { countMail } from '../outbox/failures.queries.ts';
import { aboutRole } from '../public.ts';
import { addMessages } from '../writes.ts';

const mailer = { send: async () => {} };

onPeople(
  'whatever its topic, a message about a record that is gone is dropped, and is no failure',
  async (world) => {
    const { ctx } = world;
    const at = ctx.now();
    const topics = [...ctx.data.flatMap((one) => one.mail ?? []), ...declaredLinks(ctx.data).map(linkTopic)];
    assert.equal(new Set(topics.map((one) => one.name)).size, topics.length);
    const messages = topics.map((topic) => ({
      recipient: 'a@exemple.invalid',
      subject: topic.name,
      body: 'b',
      about: mailAbout(topic, newId(at)),
      at,
    }));
    await record(ctx, [], async (tx) => ok(await addMessages(tx, messages)));
    await deliverOutbox(ctx, mailer);
    const stored = await storedRows(world, 'people.outbox_message', { recipient: 'a@exemple.invalid' });
    assert.deepEqual(
      stored
        .filter((one) => one['failure'] !== 'outdated')
        .map((one) => [one['subject'], one['state']])
        .sort(),
      // A cancellation announces that the event is gone. The others are about no record.
      [
        ['announcement', 'sent'],
        ['event.cancellation', 'sent'],
        ['latest', 'sent'],
        ['signInRequest', 'sent'],
      ],
    );
    assert.deepEqual(await countMail(ctx), { waiting: 0, failed: 0 });
  },
);

onPeople(
  'one role that is held is enough, and a check that fails delays only its own message',
  async (world) => {
    const { rows } = await sql<{ recipient: string; organisationId: string }>`
    select email as recipient, organisation_id as "organisationId"
    from people.mandate join people.person on person.id = person_id where role = 'territory_lead'`.execute(
      world.ctx.db,
    );
    const { recipient, organisationId } = rows[0] ?? assert.fail();
    const held = aboutRole({ organisationId, role: 'territory_lead' });
    const lacking = aboutRole({ organisationId, role: 'expert' });
    const messages = [mailAbout({ name: 'undeclared' }, ''), [lacking, held], lacking].map((about) => ({
      recipient,
      subject: 's',
      body: 'b',
      about,
      at: world.ctx.now(),
    }));
    await record(world.ctx, [], async (tx) => ok(await addMessages(tx, messages)));
    assert.deepEqual(await deliverOutbox(world.ctx, mailer), { sent: 1, failed: 1 });
  },
);
