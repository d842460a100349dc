import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { plainText } from '#kit/base/text.ts';
import { onEmpty } from '../../../../test/harness/world.ts';

onEmpty('the database and the program make a text plain in the same way', async ({ ctx }) => {
  const texts = [
    '',
    'ACME 3D',
    'Échirolles',
    'E\u0301\u0302te\u0301',
    'L’Œuf ‘Cæsar’ – Straße‐Süd',
    'ﬁn² 東京 🗳',
  ];
  const { rows } = await sql<{ plain: string }>`
    select register.plain(one) as plain from unnest(${texts}::text[]) as one`.execute(ctx.db);
  assert.deepEqual(
    rows.map((row) => row.plain),
    texts.map(plainText),
  );
});
