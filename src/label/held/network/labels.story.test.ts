import assert from 'node:assert/strict';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';

interface Answer {
  readonly day: string;
  readonly labels: readonly {
    slug: string;
    standing: { kind: string; until?: string | null };
    outsideCall: boolean;
  }[];
}

story(
  'the label on a past day: nobody, nine, then seventeen, a term passed is not an expiry',
  async ({ visitor }) => {
    const on = async (day: string) => {
      const answer = (await (await visitor().raw(`/labels.json?au=${day}`)).json()) as Answer;
      assert.equal(answer.day, day);
      return (kind: string) =>
        answer.labels.filter((one) => one.standing.kind === kind).map((one) => one.slug);
    };
    const before = await on('2014-11-11');
    assert.deepEqual(before('held'), []);
    assert.deepEqual(before('undated'), ['paris'], 'labelled outside the call, on a day that nobody gives');
    const first = await on('2014-11-12');
    assert.equal(first('held').length, 9);
    assert.ok(first('held').includes('digital-grenoble-2014'));
    assert.equal((await on('2015-06-25'))('held').length, 17);
    const between = await on('2015-12-31');
    assert.equal(between('past_term').length, 9, 'the first nine, between their year and what 2016 decided');
    const confirmed = await on('2017-01-01');
    assert.equal(confirmed('held').length, 13);
    assert.equal(
      confirmed('past_term').length,
      4,
      'the pilot thematic ones: what became of them is not known',
    );
    assert.equal((await on('2019-01-01'))('past_term').length, 17);
  },
);

story(
  'the page says the same, in both languages, and a day that does not exist is refused without losing the page',
  async ({ visitor }) => {
    const { text } = await visitor().get('/labels?au=2014-12-25');
    assert.match(text, /Le 25 décembre 2014/);
    assert.match(text, /9 territoires labellisés, 1 à confirmer faute de date précise/);
    assert.match(text, /Paris \(attribué hors appel\)/);
    assert.match(text, /12 novembre 2014.*12 novembre 2015/s);
    const english = await visitor().get('/en/labels?au=2016-03-01');
    assert.match(english.text, /On 1 March 2016/);
    const wrong = await visitor().get('/labels?au=2015-02-30');
    assert.equal(wrong.status, 200);
    assert.match(wrong.text, /Cette date n’existe pas/);
    assert.match(wrong.text, /Aucun label en cours connu\s: 17\sexpirés dont la suite .*, 1 à confirmer/);
    assert.match(wrong.text, /18 labels décernés/, 'the figure of the programme’s page, which leads here');
  },
);

story(
  'a candidature of which little is known says so: no carrier, gaps deduced, its source',
  async ({ visitor }) => {
    const { text } = await visitor().get('/candidatures/bordeaux-2014');
    assert.match(text, /porteur non connu/);
    assert.match(text, /Labellisée dans la première vague/);
    assert.match(text, /La Tribune, 12 novembre 2014/);
    const brest = await visitor().get('/candidatures/brest-2014');
    assert.match(brest.text, /Refus ou renvoi avec recommandations : ce n’est pas connu/);
    const list = await visitor().get('/candidatures');
    assert.match(list.text, /Les autres candidatures connues.*Bordeaux, 2014/s);
  },
);

story(
  'what a call declares « not a label » is not in the registry or the network (LBL-18)',
  async (world) => {
    // Signed in, and on another day each time: a visitor's pages and a day's network are remembered until the next act, and this story writes without one.
    const reader = await world.enter('mandate/territory-lead');
    for (const [call, rank, isLabel, day] of [
      ['french-tech-2019', 0, true, 25],
      ['french-tech-reseaux-2016', 0, false, 26],
      ['french-tech-reseaux-2016', null, false, 27],
    ] as const) {
      await sqlOn(
        world,
        `update label.candidature as c set edition_id = e.id, variant = e.content -> 'variants' -> $2::int ->> 'key'
        from label.edition as e where e.slug = $1 and c.slug = 'bordeaux-2014'`,
        [call, rank],
      );
      for (const path of ['/labels', '/labels.json', '/labels/reseau']) {
        const text = await (await reader.raw(`${path}?au=2014-12-${day}`)).text();
        assert.equal(text.includes('bordeaux-2014'), isLabel, `${call} ${path}`);
      }
    }
  },
);

story('the registry as data refuses a day that is none', async ({ visitor }) => {
  for (const day of ['2015-02-30', '2015', 'hier'])
    assert.equal((await visitor().raw(`/labels.json?au=${day}`)).status, 400);
});
