import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { parquetReadObjects } from 'hyparquet';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { inBatches } from './csv-stream.ts';
import { parquetChunks } from './parquet.ts';

async function toParquet(head: string[], rows: (string | null)[][], groupRows?: number) {
  return new Uint8Array(await buffer(parquetChunks(head, inBatches(rows, 300), (row) => row, groupRows)));
}

const back = (bytes: Uint8Array<ArrayBuffer>) => parquetReadObjects({ file: bytes.buffer });

test('what a cell holds comes back, formulas, null and the empty text included', async () => {
  const rows = [
    ['=1+1', null],
    ['é œ 🐧', ''],
    ['one\r\ntwo', 'x | y'],
  ];
  assert.deepEqual(
    await back(await toParquet(['a', 'b'], rows)),
    rows.map(([a, b]) => ({ a, b })),
  );
});

test('no row at all, and many, are tables too; the same rows give the same bytes', async () => {
  assert.deepEqual(await back(await toParquet(['a'], [])), []);
  const many = Array.from({ length: 5000 }, (_one, number) => [
    `row ${number}`,
    number % 7 === 0 ? null : 'same',
  ]);
  const bytes = await toParquet(['a', 'b'], many);
  assert.equal((await back(bytes)).length, 5000);
  assert.deepEqual(await toParquet(['a', 'b'], many), bytes);
});

test('large groups give the bytes that the library writes from a whole table', async () => {
  for (const length of [0, 1000, 1001, 3000, 3456]) {
    const rows = Array.from({ length }, (_one, at) => [`ligne "${at}" é`, at % 7 === 0 ? null : 'same']);
    const columnData = ['a', 'b'].map((name, at) => ({
      name,
      data: rows.map((row) => row[at]),
      type: 'STRING' as const,
      nullable: true,
    }));
    const whole = new Uint8Array(parquetWriteBuffer({ columnData, createdBy: 'totem' }));
    assert.deepEqual(await toParquet(['a', 'b'], rows, 100_000), whole, `${length} rows`);
  }
});
