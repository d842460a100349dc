import assert from 'node:assert/strict';
import { test } from 'node:test';
import { foreignTags, linksTo } from './checks.rules.ts';
import { lastPriority, quotaShown, sendingSeconds, withQuota } from './pace.rules.ts';
import { priorities } from './priority.rules.ts';

test('other tools’ merge tags are found, also as an editor escapes them', () => {
  for (const tag of [
    '*|FNAME|*',
    '\\*|FNAME|\\*',
    '_|MERGE1|_',
    '*|IF:FNAME|*',
    '[[data:firstname:""]]',
    '\\[\\[UNSUB\\_LINK\\_FR\\]\\]',
    "{$name|default('vous')}",
    '[firstname,fallback=vous]',
    '[firstname]',
    '[subscriber:firstname | default:vous]',
    '<unsubscribe>',
    '«Prénom»',
    '«Nom_de_famille»',
    '<<Prenom>>',
    '%FIRSTNAME%',
    '%%First Name%%',
    '$[FNAME]$',
    '__FIRSTNAME__',
  ])
    assert.equal(foreignTags(`Bonjour ${tag},`).length, 1, tag);
});

test('ordinary text is no merge tag', () => {
  for (const text of [
    'Bonjour {prenom|à vous}, le champ « Prénom » et le projet «Alpha».',
    '| NOM | VILLE |\n|---|---|\n|*A*|*B*|',
    '[email](mailto:a@exemple.invalid), [1], 10% ou 20%, a << b >> c, __nom__',
    'https://exemple.invalid/caf%C3%A9%20%E9TUDE%20',
  ])
    assert.deepEqual(foreignTags(text), [], text);
});

test('the site’s addresses are found within a sentence or a link', () => {
  const text =
    'Voir https://a.invalid/agenda/x. [Ici](https://a.invalid/actualites/y?z=1) https://b.invalid/agenda/x';
  assert.deepEqual(linksTo('https://a.invalid', text), [
    'https://a.invalid/agenda/x',
    'https://a.invalid/actualites/y',
  ]);
});

test('mailings use nine tenths of the host’s limits, and wait behind the earlier ones', () => {
  const idle = { perHour: 0, perDay: 0, waiting: 0 };
  assert.equal(sendingSeconds(20_000, undefined, idle), 800);
  assert.equal(sendingSeconds(900, { perDay: 1000 }, idle), 36);
  assert.equal(sendingSeconds(900, { perDay: 1000 }, { ...idle, waiting: 1 }), 86_400);
  assert.equal(sendingSeconds(20_000, { perHour: 1000, perDay: 100_000 }, idle), 22 * 3600);
  assert.deepEqual(
    [899, 900, 950].map((perDay) => lastPriority({ perHour: 100, perDay: 1000 }, { perHour: 10, perDay })),
    [priorities.bulk, priorities.single, priorities.link],
  );
});

test('a refusal shows a limit if it names its period or lasts, until the host declares another', () => {
  const shown = (answer: string, minutes: number, perHour = 200) =>
    quotaShown(answer, { perHour, perDay: 500 }, minutes * 60_000, undefined);
  const daily = { period: 'perDay', count: 500, declared: null } as const;
  assert.deepEqual([shown('550 5.4.5 Daily limit', 0), shown('Quota exceeded', 120)], [daily, daily]);
  assert.deepEqual(shown('Quota exceeded', 16), { period: 'perHour', count: 200, declared: null });
  assert.deepEqual([shown('Too fast', 1), shown('Hourly limit', 1, 3)], [null, null]);
  assert.deepEqual(withQuota({ perHour: 50 }, daily), { perHour: 50, perDay: 500 });
  assert.deepEqual(withQuota({ perDay: 2000 }, daily), { perDay: 2000 });
});
