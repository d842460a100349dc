import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { labelStarts } from '../audits/starts.queries.ts';
import { DayChoice, dayAsked } from './day-choice.component.tsx';
import { LabelTable, RenewalTable } from './label-table.component.tsx';
import { hasEnded, type LabelRow, labelsOn, mayHoldLabel } from './labels.queries.ts';
import { labelsWords } from './messages.ts';
import { succeededLabels, territoryCount } from './succession.rules.ts';

/** GET /labels?au=2015-06-30: who held the label on a day. */
export const showLabels: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(labelsWords, lang);
  const asked = dayAsked(visit);
  const day = asked ?? civilDay(visit.ctx.now());
  const all = await labelsOn(visit.ctx, day);
  const rows = all.filter((one) => one.renewal === null);
  const requests = all.filter((one) => one.renewal !== null && one.standing.state !== null);
  const starts = await labelStarts(visit.ctx);
  const count = (...kinds: LabelRow['standing']['kind'][]): number =>
    territoryCount(
      rows.filter((one) => kinds.includes(one.standing.kind)),
      starts,
      day,
    );
  const given = rows.filter((one) => one.standing.kind !== 'without' || one.ended).length;
  const succeeded = succeededLabels(starts, day);
  const expired = rows.filter((one) => hasEnded(one) && mayHoldLabel(one) && !succeeded.has(one.slug));
  return page(visit, {
    title: w.title,
    description: w.lead,
    crumbs: [{ path: '/candidatures', label: w.territory }],
    heading: { lead: w.lead },
    body: (
      <>
        <DayChoice visit={visit} path="/labels" asked={asked} />
        <h2 id="labels-on">{w.on(formatPartialDate(day, lang))}</h2>
        {rows.some(hasEnded) && <p>{w.given(given)}</p>}
        <p>{w.count(count('held', 'suspended'), count('perhaps', 'undated'), expired.length)}</p>
        {rows.some(mayHoldLabel) ? (
          <LabelTable
            visit={visit}
            rows={rows.filter(mayHoldLabel)}
            succeeded={succeeded}
            caption={w.on(formatPartialDate(day, lang))}
          />
        ) : (
          <div class="empty">
            <p>{w.none}</p>
          </div>
        )}
        {requests.length > 0 && (
          <>
            <h2 id="labels-renewals">{w.renewals}</h2>
            <RenewalTable visit={visit} rows={requests} labels={rows} />
          </>
        )}
        {rows.some((one) => !mayHoldLabel(one)) && (
          <>
            <h2 id="labels-without">{w.others}</h2>
            <LabelTable visit={visit} rows={rows.filter((one) => !mayHoldLabel(one))} caption={w.others} />
          </>
        )}
        <p class="no-print">
          <a
            href={visit.href(
              visit.url.searchParams.has('au') ? `/labels/reseau?au=${day}` : '/labels/reseau',
            )}
          >
            {w.network}
          </a>
        </p>
        <p class="no-print">
          <a href={visit.href(`/labels.json?au=${day}`)}>{w.asJson}</a>
        </p>
      </>
    ),
  });
};

/** GET /labels.json?au=2015-06-30: the same, each with its sources. Today when no day is asked. */
export const showLabelsJson: Screen = async (visit) => {
  const day = dayAsked(visit);
  if (day === null) return json({ code: 'DAY_INVALID', why: labelsWords.dayInvalid }, 400);
  const labels = (await labelsOn(visit.ctx, day)).map(({ ended: _, kindEn: _en, ...row }) => row);
  return json({ day, labels });
};
