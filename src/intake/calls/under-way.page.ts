// The calls that a mandate works on, for the home page.
import type { Lang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { HomeLine } from '#kit/http/workspace.ts';
import type { CallKindPages, CallUnderWay } from './kind.rules.ts';
import { callPageWords } from './messages.ts';
import { keyDate } from './rows.component.tsx';
import { allCallsPath, phaseNames, sortCalls } from './rules.ts';

const callsShown = 5;

function detailOf(call: CallUnderWay, lang: Lang): string {
  const when = call.phase === 'open' || call.phase === 'to_come' ? keyDate(call, lang) : null;
  return [when ?? phaseNames[call.phase][lang], callPageWords.count[lang](call.filed)].join(' · ');
}

export async function callsUnderWay(
  kinds: readonly CallKindPages[],
  ctx: Ctx,
  viewer: Viewer,
): Promise<HomeLine[]> {
  const used = kinds.filter((kind) => isOffered(ctx, kind));
  const calls = (await Promise.all(used.map((kind) => kind.underWay(ctx, viewer))))
    .flat()
    .filter(({ phase, next }) => phase === 'open' || phase === 'to_come' || next !== null);
  const card = callPageWords.underWay;
  // Those with something to do come first.
  const lines = sortCalls(calls)
    .sort((a, b) => Number(a.next === null) - Number(b.next === null))
    .map(
      (call): HomeLine => ({
        card,
        path: call.path,
        label: call.title,
        detail: { fr: detailOf(call, 'fr'), en: detailOf(call, 'en') },
        action: call.next ?? undefined,
      }),
    );
  if (lines.length <= callsShown) return lines;
  return [...lines.slice(0, callsShown), { card, path: allCallsPath, label: callPageWords.seeAll }];
}
