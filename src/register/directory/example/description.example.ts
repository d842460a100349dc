import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import { readDescription } from '#register/actors/core/description.queries.ts';
import { describeRegister } from '#register/observatory/settings/actions.ts';

const file = new URL('../../../../example/register-description.json', import.meta.url);

/** Gives the example's register its description, unless it has one. Answers the rows added. */
export async function loadDescriptionExample(ctx: Ctx): Promise<number> {
  const scope = await findScope(ctx, 'territory', exampleId('organisation/digital-grenoble'));
  const scoped = { ...ctx, territory: present(scope, 'the people of the example are loaded first') };
  if ((await readDescription(scoped)) !== null) return 0;
  const lines = z.array(z.string()).transform((notes) => notes.join('\n'));
  const shape = z.object({
    leadFr: z.string(),
    leadEn: z.string(),
    headingFr: z.string(),
    headingEn: z.string(),
    notesFr: lines,
    notesEn: lines,
    beside: z.string(),
  });
  await describeRegister(scoped, shape.parse(JSON.parse(await readFile(file, 'utf8'))));
  return 1;
}
