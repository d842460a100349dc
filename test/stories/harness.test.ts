import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressIn, languages } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { mailWords, signInWords } from '#people/core/messages.ts';
import { samplePage, sampleWords as words } from '../harness/sample-page.ts';
import { lastEntries, outbox, storedMail, storedRow, storedRows } from '../harness/stored.ts';
import { SeenPage, Visitor } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { onPeople } from '../harness/world.ts';

for (const lang of languages) {
  const page = new SeenPage(422, '/sample', samplePage(lang), new Headers());

  test(`look-ups by message find what a page holds (${lang})`, () => {
    page
      .shows(words.OVER, filled(words.OVER, { amount: 1234500n }))
      .lacks(words.menu, filled(words.found, 3));
    page.notice('success').is(filled(words.found, 2));
    page.find('status').is((language) => words.found[language](2));
    assert.equal(page.link(words.menu), '/');
    assert.equal(page.rows(filled(words.cities, { day: '2016' })).length, 2);
    page.row(words.cities, 'Cork').cell(words.logo).is(words.no);
    assert.equal(page.row(words.cities, 'Oslo').lacks(words.no).link(words.edit), '/Oslo');
    assert.deepEqual([page.has('textbox', words.city), page.has('checkbox', words.city)], [true, false]);
    assert.deepEqual(page.field('kinds'), { label: words.kind[lang], values: ['grant', 'loan'] });
    assert.deepEqual(
      [words.city, words.kind].map((label) => page.form(words.save).named(label)),
      ['city', 'kinds'],
    );
    assert.deepEqual(page.refusals(words), { logo: 'REQUIRED', _form: 'OVER, OTHER' });
  });

  test(`a look-up that fails says what the page holds instead (${lang})`, () => {
    const form = page.form(words.save);
    const failures: [() => unknown, string][] = [
      [() => page.shows(words.city, filled(words.OVER, { amount: 1n })), 'Oslo'],
      [() => page.shows(words.menu), '/sample (422)'],
      [() => page.shows(''), 'empty'],
      [() => page.lacks(words.OVER), 'is shown'],
      [() => page.notice('error'), 'success: '],
      [() => page.notice().is(filled(words.found, 3)), '2'],
      [() => page.find('heading', words.save), 'It has: '],
      [() => page.link(words.edit), `${words.edit[lang]} (Oslo)`],
      [() => page.form(words.edit), `${words.save[lang]} | ${words.close[lang]}`],
      [() => page.field('town'), 'city, kinds, logo'],
      [() => page.rows(filled(words.cities, { day: '2017' })), '2016'],
      [() => page.row(words.cities, 'Lyon'), `Cork ${words.no[lang]}`],
      [() => page.row(words.cities, words.edit), '2 rows'],
      [() => page.row(words.cities, 'Oslo').cell(words.kind), `${words.city[lang]} | `],
      [() => page.row(words.cities, 'Oslo').cell(words.logo).is(words.no), words.never[lang]],
      [() => form.named(words.edit), words.kind[lang]],
      [() => form.bodyWith({ town: 'Oslo' }), 'city, kinds, logo'],
      [() => form.bodyWith({ kinds: ['gift'] }), 'grant, loan, prize'],
      [() => form.bodyWith({ proof: 'a.pdf' }), 'takes a file'],
      [() => page.form(words.close).bodyWith({}), 'disabled'],
      [() => new SeenPage(200, '/', '<main>Done</main>', new Headers()).refusals(), 'Done'],
    ];
    for (const [lookUp, instead] of failures)
      assert.throws(lookUp, (error: Error) => error.message.includes(instead), `${lookUp}`);
  });

  test(`a form is sent as a browser sends it (${lang})`, async () => {
    const visitor = new Visitor(async (request) => {
      const entries = request.method === 'POST' ? [...(await request.formData())] : [];
      return Response.json(
        entries.map(([name, value]) => `${name}=${value instanceof File ? value.name : value}`),
      );
    });
    const sent = await visitor.send(page.form(words.save), {
      logo: true,
      proof: new File(['%PDF'], 'a.pdf'),
    });
    const expected = ['city=Cork & <Cobh>', 'kinds=grant', 'kinds=loan', 'logo=yes', 'proof=a.pdf'];
    assert.deepEqual(JSON.parse(sent.body), expected);
    assert.equal((await visitor.send(page.form('OK'), { q: 'a b' })).path, '/search?q=a+b');
  });
}

onPeople(
  'stored rows, the journal and the outbox are read after a real form, in both languages',
  async (world) => {
    const to = 'territory-lead@exemple.invalid';
    for (const [rank, lang] of languages.entries()) {
      world.at(`2026-11-2${4 + rank}T09:00:00Z`);
      const visitor = world.visitor();
      const form = (await visitor.get(addressIn(lang, '/connexion'))).form(signInWords.send);
      const refused = await visitor.send(form, { email: 'nobody' });
      assert.deepEqual([refused.lang, refused.refusals(signInWords)], [lang, { email: 'EMAIL_INVALID' }]);
      await visitor.send(form, { email: to });
    }
    const mails = await outbox(world, { to, subject: mailWords.linkSubject, body: '/connexion/' });
    assert.deepEqual(
      mails.map(({ subject }) => subject.startsWith(mailWords.linkSubject.en.replace('{site}', ''))),
      [false, true],
    );
    assert.deepEqual(await storedMail(world, { body: '/en/connexion/' }), mails[1]);
    await assert.rejects(
      storedMail(world, { subject: mailWords.mandateSubject }),
      /0 mails.*territory-lead@/s,
    );

    const person = await storedRow(world, 'people.person', { email: to });
    assert.deepEqual(await storedRows(world, 'people.person', { email: to, name: null }), []);
    await assert.rejects(storedRow(world, 'people.person', { email: 'none' }), /0 rows.*exemple\.invalid/s);

    await (await world.enter('mandate/territory-lead')).post('/sortie', {});
    const [opened, closed] = await lastEntries(world, 2);
    assert.equal(opened?.event, 'session.opened');
    assert.partialDeepStrictEqual(closed, {
      event: 'session.closed',
      author: person['name'],
      mandateId: exampleId('mandate/territory-lead'),
      role: 'territory_lead',
    });
  },
);

test('an error page cannot be read until its status has been', () => {
  for (const status of [403, 404, 500]) {
    const page = new SeenPage(status, '/sample', samplePage('fr'), new Headers());
    for (const read of [() => page.text, () => page.body, () => page.root, () => page.lacks('Cork')])
      assert.throws(read, new RegExp(`/sample answered ${status}`));
    assert.equal(page.status, status);
    page.shows('Cork');
  }
});
