import assert from 'node:assert/strict';
import { test } from 'node:test';
import { methodSections } from '#evidence/figures/method.rules.ts';
import { languages } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { areaNames } from '#kit/context/areas.ts';
import { type Measurable, measure } from '#register/actors/figures/measure.rules.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { guideHtml } from './html.component.ts';
import { readGuide } from './text.queries.ts';

const [inside, outside] = ['38185', '75056'];

/** What the first cell of a row says in words, by its letter. */
const described: Readonly<Record<string, Partial<Measurable>>> = {
  E: { closedOn: '2025-06' },
  F: { communeCode: outside },
  G: { kind: 'laboratory' },
};

function numbersIn(text: string): number[] {
  return (text.match(/\d+([.,]\d)?/g) ?? []).map((one) => Number(one.replace(',', '.')));
}

function organisationOf([name = '', staff = '', raised = '']: readonly string[]): Measurable {
  return {
    kind: 'sme',
    communeCode: inside,
    foundedOn: null,
    closedOn: null,
    headcounts: [...staff.matchAll(/(\d+)(?:–(\d+))? [ie]n (\d{4})/g)].map(([, low, high, year]) => ({
      year: Number(year),
      value: Number(low),
      high: Number(high ?? low),
    })),
    localJobs: numbersIn(/\d+ loca/.exec(staff)?.[0] ?? '').map((value) => ({
      year: 2025,
      value,
      high: value,
    })),
    raised: numbersIn(raised).map((millions) => ({ year: 2025, cents: BigInt(millions * 1e8) })),
    ...described[name.trim().charAt(0)],
  };
}

for (const lang of languages) {
  test(`the rule gives the totals of the worked example (${lang})`, async () => {
    const text = (await readGuide('figures', lang, {})).replace(/(?<=\d)[,\u00a0](?=000)/g, '');
    const rows = (text.match(/^\| [A-Z],.*/gm) ?? []).map((line) => line.split('|').slice(1));
    const organisations = rows.map(organisationOf);
    const { companies, jobs, funds } = measure(organisations, perimeterOf([inside]), '2025-12-31');
    assert.deepEqual(
      rows.map((cells) => numbersIn(cells[3] ?? '')[0]),
      organisations.map((one) => companies.find((line) => line.organisation === one)?.jobs?.value),
    );
    assert.deepEqual(numbersIn(/^> .*/m.exec(text)?.[0] ?? ''), [
      companies.length,
      jobs.minimum,
      jobs.known,
      jobs.years?.first,
      jobs.years?.last,
      Number(funds.get(2025)?.cents) / 1e8,
      funds.get(2025)?.known,
    ]);
    assert.equal(jobs.inBrackets, 1);
  });

  test(`each link's anchor exists, whichever areas are off (${lang})`, async () => {
    const html = await guideHtml(await readGuide('figures', lang, { areasOff: areaNames }), slugOf);
    for (const heading of Object.values(methodSections))
      assert.ok(html.includes(`<h2 id="${slugOf(heading[lang])}">`), heading[lang]);
  });
}
