import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { atomFeed } from '#kit/formats/atom-feed.ts';
import { iCalendar } from '#kit/formats/icalendar.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { agendaLines, cancelledLines, sittingEntry, titleOf } from '../convocations/calendar.messages.ts';
import { type CalendarSitting, calendarProduct } from '../convocations/calendar.rules.ts';
import { cancellationWords, convocationWords } from '../convocations/messages.ts';
import { calendarSittings } from '../convocations/queries.ts';
import { listDeliberations } from '../deliberations/queries.ts';
import { councilWords } from '../model/messages.ts';
import { addressOf } from '../sittings/request.page.ts';

/** GET /conseil/seances.ics: the sittings convened for today and after, as a calendar (RFC 5545). */
export const showComingCalendar: Screen = async (visit) =>
  calendar(visit, await calendarSittings(visit.ctx, 'coming'), 'seances.ics');

/** GET /conseil/seances/:slug.ics, called by the page of the sitting for that ending. */
export const showSittingCalendar: Screen = async (visit) => {
  const slug = (visit.params['slug'] ?? '').replace(/\.ics$/, '');
  const one = found((await calendarSittings(visit.ctx, { slug }))[0]);
  return calendar(visit, [one], `${slug}.ics`);
};

function calendar(visit: Visit, sittings: readonly CalendarSitting[], name: string): Response {
  const w = inLang(councilWords, visit.lang);
  const body = iCalendar({
    name: `${w.council}, ${w.sittings.toLowerCase()}`,
    product: calendarProduct,
    events: sittings.map((sitting) =>
      sittingEntry(visit.lang, sitting, visit.site.publicUrl + visit.href(addressOf(sitting))),
    ),
  });
  return new Response(body, {
    headers: {
      'content-type': 'text/calendar; charset=utf-8',
      'content-disposition': `attachment; filename="${name}"`,
    },
  });
}

/** GET /conseil/seances.atom: the sittings convened and the deliberations, the last change first (RFC 4287). */
export const showSittingsFeed: Screen = async (visit) => {
  const { lang } = visit;
  const absolute = (path: string) => visit.site.publicUrl + visit.href(path);
  const sittings = await calendarSittings(visit.ctx, 'all');
  const deliberations = await listDeliberations(visit.ctx);
  const entries = [
    ...sittings.map((sitting) => ({
      id: sitting.id,
      address: absolute(addressOf(sitting)),
      title: `${feedWord(sitting)[lang]}${lang === 'fr' ? ' : ' : ': '}${titleOf(lang, sitting)}`,
      text: [
        ...cancelledLines(lang, sitting),
        `${formatInstant(sitting.plannedAt, lang)}, ${sitting.place}`,
        agendaLines(lang, sitting),
      ].join('\n'),
      published: sitting.sentAt,
      updated: sitting.cancelled?.at ?? sitting.closed?.at ?? sitting.sentAt,
    })),
    ...deliberations.map((one) => ({
      id: one.id,
      address: absolute(`/conseil/deliberations/${one.slug}`),
      title:
        one.standing === 'rehearsal'
          ? `${one.title[lang]} (${councilWords.rehearsal[lang]})`
          : one.title[lang],
      text: one.wording[lang],
      published: one.versions[0]?.at ?? visit.ctx.now(),
      updated: one.versions.at(-1)?.at ?? visit.ctx.now(),
    })),
  ].toSorted((a, b) => b.updated.getTime() - a.updated.getTime());
  const name = inLang(convocationWords, lang).feed;
  const body = atomFeed({
    lang,
    title: name,
    self: absolute('/conseil/seances.atom'),
    home: absolute('/conseil/seances'),
    author: sittings[0]?.assembly ?? deliberations[0]?.assembly.name ?? councilWords.council[lang],
    updated: visit.ctx.now(),
    entries: entries.slice(0, 100),
  });
  return new Response(body, { headers: { 'content-type': 'application/atom+xml; charset=utf-8' } });
};

/** What the entry is about: a convocation, or that it is called off. */
function feedWord({ cancelled }: CalendarSitting) {
  return cancelled === null ? convocationWords.title : cancellationWords.cancelled;
}
