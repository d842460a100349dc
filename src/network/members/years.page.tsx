import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { labelStarts } from '#label/public.ts';
import { membersPath, yearOf } from '../model/member.rules.ts';
import type { YearStatus } from '../model/year.rules.ts';
import { memberWords } from './messages.ts';
import { everyMember } from './queries.ts';
import { publishYear } from './years.actions.ts';
import { yearStatusText } from './years.component.ts';
import { yearRefusals, yearWords } from './years.messages.ts';
import { yearRows } from './years.queries.ts';
import { networkOwner, yearStatusOf, yearsFrom, yearsPath } from './years.rules.ts';

interface PastYears {
  readonly years: readonly YearStatus[];
  readonly removed: readonly { readonly value: string; readonly label: string }[];
}

export async function pastYears({ ctx }: Visit): Promise<PastYears> {
  const [rows, members] = [await yearRows(ctx, networkOwner), await everyMember(ctx)];
  const starts = [
    ...(await labelStarts(ctx)).flatMap(({ since }) => since ?? []),
    ...members.map((one) => civilDay(one.addedAt)),
  ];
  const gone = new Set(members.filter(({ state }) => state === 'removed').map(({ id }) => id));
  const names = new Map(
    rows.flatMap(({ directoryId, subject }) =>
      subject && gone.has(subject.memberId) ? [[directoryId, subject.name]] : [],
    ),
  );
  return {
    years: yearsFrom(Math.max(1990, Math.min(...starts.map(yearOf))), civilDay(ctx.now()))
      .reverse()
      .map((year) => yearStatusOf(rows, year)),
    removed: [...names].map(([value, label]) => ({ value, label })),
  };
}

/** /reseau/annees */
export const yearsForm: ActScreens = fieldScreens({
  load: pastYears,
  fields: (_, { years, removed }) =>
    ask.group({
      status: ask
        .one(yearWords.year, years, ({ year }) => ({ value: String(year), label: String(year) }))
        .named('year'),
      reason: ask.text(yearWords.reason, { hint: yearWords.reasonHint, max: 300 }),
      leftOut: ask
        .several(yearWords.leftOut, removed, (one) => one)
        .or([])
        .askedIf(removed.length > 0),
    }),
  page: ({ lang, href }, { years }) => {
    const w = inLang(yearWords, lang);
    return {
      title: w.title,
      lead: w.lead,
      button: w.publish,
      crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
      closed: years.length === 0 ? w.none : null,
      after: (
        <DataTable
          caption={w.years}
          rows={years}
          columns={[
            { head: w.year, cell: ({ year }) => <a href={href(`/programme?annee=${year}`)}>{year}</a> },
            { head: w.state, text: true, cell: (one) => yearStatusText(one, lang) },
          ]}
        />
      ),
    };
  },
  act: ({ ctx }, _, { values: { status, reason, leftOut }, key }) =>
    publishYear(ctx, { year: status.year, reason, leftOut: leftOut.map((one) => one.value) }, key),
  next: () => yearsPath,
  refusals: yearRefusals,
});
