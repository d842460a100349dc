import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { personCards } from '#people/public.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { type JudgedImport, judgeMembers } from './import.rules.ts';
import { readMembers, type TableFault } from './import-file.rules.ts';

/** The text of a file of members, read and judged against those who sit: the same for the preview and for the act. */
export async function judgeMembersFile(
  db: ReadDb,
  assembly: AssemblyNow,
  text: string,
): Promise<Result<JudgedImport, TableFault>> {
  const table = await readMembers(Buffer.from(text));
  if (!table.ok) return refuse(...table.refusals);
  const cards = await personCards(
    { db },
    assembly.holdings.map((one) => one.personId),
  );
  const known = [...cards].map(([personId, { name, email }]) => ({ personId, name, email }));
  return ok(judgeMembers(assembly, known, table.value.rows));
}
