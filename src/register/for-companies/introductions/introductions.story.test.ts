import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { findScope } from '#people/public.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { inboxWords, originTasks } from '#register/directory/inbox/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decideAll, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { replyAddresses } from '../../../../test/harness/reply-addresses.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { eraseExpiredIntroductions } from './erase.actions.ts';
import { mailWords } from './mail.messages.ts';
import { readIntroductions } from './queries.ts';
import { requestFromTeam } from './request.actions.ts';

onPeople(
  'the team forwards or declines a stored request to one company, and discloses no address',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\n'));
    await saveForm(lead, '/acteurs/algolab/contacts/nouveau', {
      name: 'Zoé (fictive)',
      email: 'zoe@algolab.example',
    });
    const kept = await visitor.get('/en/acteurs/algolab/mise-en-relation');
    assert.equal(kept.path, '/en/territoire/mise-en-relation?company=algolab');
    assert.doesNotMatch(kept.body, /zoe@/);
    /** Stores it as release 0.10's form for one company did: unconfirmed, and in no request. */
    const ask = async (slug: string, message = 'May we talk?') => {
      const { id, territory_id } = await storedRow(world, 'register.actor', { slug });
      const ctx = { ...world.ctx, territory: await findScope(world.ctx, 'territory', String(territory_id)) };
      const sender = { name: 'Ann (fictitious)', email: 'ann@fund.example', organisation: null, message };
      const done = await requestFromTeam(ctx, { ...sender, lang: 'en' }, [String(id)], crypto.randomUUID());
      await sqlOn(world, 'update register.introduction set request_id = null');
      return done.ok;
    };
    const mails = async () =>
      (await sqlOn(
        world,
        `select recipient, body from people.outbox_message where subject ~ 'Algolab|Bioxa' order by recipient`,
      )) as { recipient: string; body: string }[];
    await ask('algolab');
    await ask('bioxa');
    assert.deepEqual(await mails(), []);
    assert.ok((await lead.get('/mon-espace')).text.includes(`${originTasks['mises-en-relation'].fr} (2)`));
    const queue = '/territoire/mises-en-relation';
    const other = await territoryLead(world, 'Littoral', 'littoral@example.org');
    assert.doesNotMatch((await other.get(`/territoires/littoral${queue}`)).text, /fund\.example/);
    assert.doesNotMatch((await visitor.get('/journal')).text, /fund\.example/);

    const origin = 'origine=mises-en-relation';
    const states = async () =>
      (await readIntroductions(world.ctx))
        .filter((one) => one.sender)
        .map((one) => `${one.slug} ${one.state}`)
        .sort();
    assert.match((await decideAll(lead, origin, 'accept')).notice('warning').content, /non traité.*Bioxa/);
    assert.deepEqual(await states(), ['algolab forwarded', 'bioxa waiting']);
    const [reply, forwarded] = await mails();
    assert.deepEqual([reply?.recipient, forwarded?.recipient], ['ann@fund.example', 'zoe@algolab.example']);
    assert.ok(reply?.body.includes(mailWords.forwarded.en) && !/zo[eé]/i.test(reply.body));
    assert.match(forwarded?.body ?? '', /> May we talk\?.*ann@fund\.example/s);
    assert.deepEqual(await replyAddresses(world, forwarded?.recipient ?? ''), ['ann@fund.example']);
    assert.deepEqual(await replyAddresses(world, 'ann@fund.example'), ['territory-lead@exemple.invalid']);
    assert.ok(!forwarded?.body.includes('territory-lead@') && reply?.body.includes('territory-lead@'));
    const declined = await decideAll(lead, origin, 'refuse');
    assert.deepEqual(await states(), ['algolab forwarded', 'bioxa declined']);
    await undo(lead, declined);
    assert.match((await lead.get(`${queue}.csv`)).body, /May we talk/);

    const statuses = [];
    for (const message of 'ABCDE') statuses.push(await ask('bioxa', message));
    assert.deepEqual(statuses, [true, true, true, true, false]);
    await eraseExpiredIntroductions({
      ...world.ctx,
      now: () => new Date(world.ctx.now().getTime() + 91 * 86_400_000),
    });
    assert.deepEqual(new Set(await states()), new Set(['bioxa waiting']));

    // The same team, on a site with no mail server.
    const team = new Visitor(createApp({ ...world.parts, demo: false }));
    await team.post(
      (await issuePersonalLinks(world.ctx, 'territory-lead@exemple.invalid', '')).link ?? '',
      {},
    );
    await saveForm(lead, '/acteurs/bioxa/contacts/nouveau', { email: 'leo@bioxa.example' });
    const queued = await mails();
    (await decideAll(team, origin, 'accept')).notice('warning').shows(inboxWords.notMailed);
    const { text } = await openItem(team, 'mises-en-relation', 'vue=traites&q=bioxa');
    assert.match(text, /Aucun courriel n’est parti.*Message (May we talk|[A-D]).*leo@bioxa\.example/s);
    assert.deepEqual(await mails(), queued);
    assert.doesNotMatch((await visitor.get('/journal')).text, /(fund|bioxa)\.example|May we talk|Ann \(/);

    const [ann] = await searchSubjects(world.ctx, 'ann@fund.example', false);
    await erasePerson(world.ctx, nobody, { id: ann?.id ?? '', once: 'erase-ann' });
    assert.deepEqual(await mails(), []);
  },
);
