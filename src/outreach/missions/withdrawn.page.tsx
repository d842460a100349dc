// What the addresses of a withdrawn mission answer, since mails and other sites still link to them.
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { missionPath } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import { whereAndWhen } from '../core/trip.messages.ts';
import { newsWords } from './news.messages.ts';
import { findTrip, findWithdrawal, type Withdrawal } from './withdrawn.queries.ts';

async function withdrawalPage(visit: Visit, slug: string, { at, reason }: Withdrawal): Promise<Response> {
  const { lang } = visit;
  const w = inLang(newsWords, lang);
  const trip = found(await findTrip(visit.ctx, slug));
  const isFrame = visit.path.startsWith('/integrer/');
  if (!isFrame && visit.path !== missionPath(trip)) return redirect(visit, missionPath(trip));
  const title = (trip.isCancelled ? w.cancelledOn : w.withdrawnOn)(formatDay(at, lang));
  return page(visit, {
    title: trip.name[lang],
    heading: { lead: whereAndWhen(trip, lang) },
    ...(isFrame ? { frame: 'lent' as const } : { crumbs: missionCrumbs(lang, trip) }),
    headers: { 'x-robots-tag': 'noindex' },
    body: <Notice kind="warning" title={title} text={reason} />,
  });
}

/** A merged mission leads to the one that was kept. One that nobody ever joined or applied for is simply not found. */
export function orWithdrawn(screen: Screen): Screen {
  return async (visit) => {
    try {
      return await screen(visit);
    } catch (error) {
      const slug = visit.params['slug'] ?? '';
      const isMissing = error instanceof Stop && error.reason === 'NOT_FOUND';
      const withdrawal = isMissing ? await findWithdrawal(visit.ctx, slug) : null;
      if (withdrawal?.mergedInto)
        return redirect(visit, visit.path.replace(`/missions/${slug}`, `/missions/${withdrawal.mergedInto}`));
      if (withdrawal?.wasUsed) return withdrawalPage(visit, slug, withdrawal);
      throw error;
    }
  };
}
