import type { Lang } from '#kit/base/i18n.ts';
import { eachMandate, type Viewer } from '#kit/context/viewer.ts';
import type { JuryCall, Reader } from '../model/call.rules.ts';
import { ownApplicant } from '../panels/interest.queries.ts';
import { readJury } from '../panels/queries.ts';
import { secondRoundOf, shortlistOf } from '../panels/second-round.queries.ts';
import { type JuryOverview, overviewOf } from './rules.ts';

/** The jury of the call's last round. Null without one, and for whoever may not open its pages. */
export async function juryOverviewFor(
  { ctx, viewer, lang }: { readonly ctx: Reader; readonly viewer: Viewer; readonly lang: Lang },
  call: JuryCall,
): Promise<JuryOverview | null> {
  if (viewer.personId === null || !eachMandate(viewer).some((one) => call.isManagedBy(one))) return null;
  const first = await readJury(ctx, call);
  if (!first || (await ownApplicant(ctx, first.applications, viewer.personId)) !== null) return null;
  const second = (await shortlistOf(ctx, call)).size > 0 ? await readJury(ctx, secondRoundOf(call)) : null;
  return second ? { ...overviewOf(second), title: second.call.title[lang] } : overviewOf(first);
}
