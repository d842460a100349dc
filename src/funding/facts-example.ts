import { readFile } from 'node:fs/promises';
import type { Ctx } from '#kit/ctx.ts';
import { addFactSheets } from './actions/write-facts.ts';
import { readFactSheets } from './rules/fact-sheet.ts';
import { played, Stage } from './stage-example.ts';
import { listFactSheets } from './views/list-fact-sheets.ts';

/** The programme's money as its sources tell it. Answers the sheets added, 0 when loaded before. */
export async function loadFundingFactsExample(ctx: Ctx): Promise<number> {
  if ((await listFactSheets(ctx)).length > 0) return 0;
  const text = await readFile(new URL('../../example/funding.json', import.meta.url), 'utf8');
  const sheets = readFactSheets(text);
  const stage = new Stage(ctx);
  played(await addFactSheets(await stage.hand('operator'), stage.sent({}), sheets));
  return sheets.length;
}
