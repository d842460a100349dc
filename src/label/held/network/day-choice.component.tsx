import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { labelsWords } from './messages.ts';

/** The day that an address asks for; null when it is none. */
export function dayAsked(visit: Visit): string | null {
  const asked = visit.url.searchParams.get('au');
  if (asked === null) return civilDay(visit.ctx.now());
  return asked.length === 10 && isPartialDate(asked) ? asked : null;
}

/** The day on which the registry is read. `asked` is null when the address names no day that exists: today is shown, and it is said. */
export function DayChoice({ visit, path, asked }: { visit: Visit; path: string; asked: string | null }) {
  const w = inLang(labelsWords, visit.lang);
  return (
    <>
      {asked === null && <Notice kind="warning" role="status" text={w.badDay} />}
      <form method="get" action={visit.href(path)} class="search-box no-print" data-kind="day">
        <div class="field">
          <label for="au">{w.day}</label>
          <input type="date" id="au" name="au" value={asked ?? civilDay(visit.ctx.now())} />
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.show}
        </button>
      </form>
    </>
  );
}
