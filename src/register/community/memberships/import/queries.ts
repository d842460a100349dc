import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { readErasedPeople } from '#people/public.ts';
import { actorFinder } from '#register/actors/actors/finder.queries.ts';
import { planImport } from '../import.rules.ts';
import { duesGains, paymentsNote } from '../import-totals.rules.ts';
import { remarks } from '../import-words.rules.ts';
import { readImportHistory, readMemberships } from '../queries.ts';
import type { ImportedMembership, Recorded } from './entries.rules.ts';

/** What a file would change in the memberships as they are now, with its totals. */
export async function planMemberships(
  ctx: Ctx,
  file: ImportFile,
  given: Pick<Recorded, 'year' | 'organisationOf'>,
): Promise<ImportPlan<ImportedMembership>> {
  const [all, history] = [await readMemberships(ctx), await readImportHistory(ctx)];
  const [isErased, findActor] = [await readErasedPeople(ctx), await actorFinder(ctx)];
  const plan = planImport(
    { all, today: civilDay(ctx.now()), ...history, isErased, findActor, ...given },
    file,
  );
  const totals = duesGains(all, plan.items).map(({ year, cents }) => ({
    label: remarks.gain(year)[file.lang],
    cents,
  }));
  return { ...plan, totals, notes: [paymentsNote(plan, file.lang), ...(plan.notes ?? [])] };
}
