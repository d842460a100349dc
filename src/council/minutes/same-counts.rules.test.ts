// Random sittings, counted by the rule that closes a vote, then read back from the page, the minutes, the extract and
// the exports.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { actOf, type RandomSitting, randomSittings } from '../../../test/harness/random-sitting.ts';
import { headerBlock } from '../deliberations/figures.rules.ts';
import { actRecord, optionCounts } from '../exports/record.rules.ts';
import { extractDetails } from '../publication/extract.rules.ts';
import { registerExtract } from '../publication/register.component.ts';
import { minutesOf } from './build.rules.ts';
import { figurePhrases } from './phrases.rules.ts';
import { minutesText } from './text.rules.ts';

const lines = [
  'inOffice',
  'present',
  'represented',
  'voters',
  'cast',
  'for',
  'against',
  'abstain',
  'notTakingPart',
] as const;
const unpublished = {
  sentOn: null,
  receivedOn: null,
  receipt: null,
  publishedAt: null,
  author: null,
  notedAt: null,
  transmissions: 0,
};

function factsOf(blocks: readonly PdfBlock[]): PdfFact[] {
  return blocks.flatMap((block) => (block.kind === 'facts' ? block.rows : []));
}

/** The figures as a reader finds them in the text. A line left out counts nobody. */
function printed(facts: readonly PdfFact[]): number[] {
  const text = facts
    .map((one) => `· ${one.value}`)
    .join(' ')
    .replace(/\s/g, ' ');
  return lines.map((line) => Number(new RegExp(`· ${figurePhrases[line].fr} : (\\d+)`).exec(text)?.[1] ?? 0));
}

function checkFigures(played: RandomSitting): void {
  const { record, item } = played;
  const act = actOf(played);
  const page = headerBlock(act);
  const expected = lines.map((line) => page[line].value);
  const minutes = factsOf(minutesText(minutesOf(record), 'fr').blocks);
  assert.deepEqual(printed(minutes), expected, 'minutes');
  for (const details of [extractDetails(record, item), null]) {
    const extract = registerExtract('fr', act, unpublished, details);
    assert.deepEqual(printed([...extract.meta, ...factsOf(extract.blocks)]), expected, 'extract');
  }
  const exported = actRecord(act, record.sitting, 'https://exemple.invalid');
  for (const line of lines)
    if (line !== 'voters' && line !== 'cast') assert.equal(exported.numbers[line], page[line].value, line);
  assert.equal(
    optionCounts(exported).reduce((sum, one) => sum + one.value, 0),
    record.sitting.seats.length,
  );
}

function checkNames({ record, item }: RandomSitting): void {
  const count = minutesOf(record).items[0]?.count;
  assert.ok(count);
  assert.deepEqual(extractDetails(record, item).item.count, count);
  const { figures, present, represented, voidProxies, excused, absent, withdrawn, left } = count;
  const grantors = [...represented, ...voidProxies].map((one) => one.member);
  assert.deepEqual(
    [...present, ...grantors, ...excused, ...absent, ...count.departed]
      .map((one) => one.seat)
      .sort((a, b) => a - b),
    record.sitting.seats.map((one) => one.number),
    'each member is in one list',
  );
  assert.deepEqual([present.length, grantors.length], [figures.present, figures.represented]);
  assert.equal(withdrawn.length + voidProxies.length + count.notVoting.length, figures.notTakingPart);
  const isOut = (seat: number | undefined): boolean => item.recusals.some((one) => one.seatId === `s${seat}`);
  assert.ok(
    represented.every(({ member, by }) => !isOut(member.seat) && !isOut(by?.seat)),
    'a void proxy is kept',
  );
  assert.deepEqual(
    [count.against.length, count.abstaining.length + left.length],
    count.mode === 'secret' ? [0, left.length] : [figures.against, figures.abstain],
  );
}

test('page, minutes, extract and exports give the same counts, and the names add up to them', async () => {
  const seen = { voidProxies: 0, left: 0, withdrawn: 0 };
  const property = fc.property(randomSittings, (played) => {
    checkFigures(played);
    checkNames(played);
    const { count } = extractDetails(played.record, played.item).item;
    for (const key of ['voidProxies', 'left', 'withdrawn'] as const) seen[key] += count?.[key].length ?? 0;
  });
  await fc.assert(property, { numRuns: 150, seed: 1 });
  assert.ok(
    Object.values(seen).every((times) => times > 0),
    JSON.stringify(seen),
  );
});
