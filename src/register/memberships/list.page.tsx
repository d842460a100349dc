import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { fieldColumns } from '#kit/lists/field-column.ts';
import type { List, ListColumn, Recipient } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { isTeam } from '../contacts/forms.page.tsx';
import { readContacts } from '../contacts/queries.ts';
import { undoChange } from './actions.ts';
import { memberFields } from './fields.rules.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { countChanged, readMemberships } from './queries.ts';
import {
  isYear,
  type Membership,
  type MembershipYear,
  membersOfYear,
  membersPath,
  yearTotals,
} from './rules.ts';

export function thisYear({ ctx }: Visit): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

/** The year in the address, or else the current one. Stops anybody outside the team. */
export function askedYear(visit: Visit): number {
  if (!isTeam(visit)) throw new Stop('NOT_FOUND');
  const asked = visit.url.searchParams.get('annee') ?? '';
  return isYear(asked) ? Number(asked) : thisYear(visit);
}

export function yearPath(year: number): string {
  return `${membersPath}?annee=${year}`;
}

export function memberName({ organisation, name }: Membership, lang: Lang): string {
  return organisation ?? name ?? memberWords.erased[lang];
}

function columns(visit: Visit, rows: readonly Membership[]): ListColumn<Membership>[] {
  const { lang } = visit;
  const w = inLang(memberWords, lang);
  const { year, organisation, name, email, category, ...others } = fieldColumns(memberFields, lang);
  const categories = [...new Set(rows.flatMap((row) => row.category ?? []))].sort();
  return [
    {
      id: 'adherent',
      head: w.member,
      type: 'text',
      value: (row) => memberName(row, lang),
      cell: (row) => <a href={visit.href(`${membersPath}/${row.id}`)}>{memberName(row, lang)}</a>,
    },
    ...[year, organisation, name].map((column) => ({ ...column, exportOnly: true })),
    email,
    {
      ...category,
      type: 'choice',
      filter: true,
      choices: categories.map((one) => ({ value: one, label: one })),
      value: (row) => row.category,
    },
    ...Object.values(others),
    {
      type: 'links',
      head: w.profile,
      cell: (row) =>
        row.slug ? (
          <a href={visit.href(`/acteurs/${row.slug}`)}>{w.openProfile}</a>
        ) : (
          row.organisation && w.unlisted
        ),
    },
  ];
}

/** The membership's own address, or else the organisation's first contact that has one. */
async function recipientsOf({ ctx, lang }: Visit, rows: readonly Membership[]): Promise<Recipient[]> {
  const contacts = await readContacts(
    ctx,
    rows.flatMap((row) => row.actorId ?? []),
  );
  const byActor = Map.groupBy(
    contacts.filter((one) => one.email !== null),
    (one) => one.actorId,
  );
  return rows.map((row) => {
    const person = row.email === null ? byActor.get(row.actorId ?? '')?.[0] : row;
    return {
      name: memberName(row, lang),
      addresses: person?.email ? [person.email] : [],
      personName: () => person?.name ?? null,
      organisation: row.organisation,
      actorId: row.actorId,
      showAddresses: true,
    };
  });
}

function isLapsedView({ url }: Visit): boolean {
  return url.searchParams.get('vue') === 'non-renouvelees';
}

export function listOf(visit: Visit, rows: readonly Membership[]): List<Membership> {
  const w = inLang(memberWords, visit.lang);
  return {
    path: membersPath,
    title: w.title,
    fileName: 'adherents',
    count: w.count,
    rows,
    key: (row) => row.id,
    name: (row) => memberName(row, visit.lang),
    columns: columns(visit, rows),
    keptParameters: ['annee', 'vue'],
    empty: isLapsedView(visit)
      ? { title: w.allRenewed, text: w.allRenewedHint }
      : { title: w.empty, text: w.emptyHint },
    actions: [
      { path: `${membersPath}/selection/paiement`, label: w.markPaid },
      { path: `${membersPath}/selection/renouvellement`, label: w.renew },
      { path: `${membersPath}/selection/suppression`, label: w.delete },
    ],
    recipients: (selected) => recipientsOf(visit, selected),
  };
}

function askedRows(visit: Visit, all: readonly Membership[]): readonly Membership[] {
  const year = askedYear(visit);
  return isLapsedView(visit) ? membersOfYear(all, year).notRenewed : all.filter((row) => row.year === year);
}

export async function memberList(visit: Visit): Promise<List<Membership>> {
  return listOf(visit, askedRows(visit, await readMemberships(visit.ctx)));
}

export const undoForm: DeclaredForm<{ year: number; changeId: string }> = declareForm({
  load: async (visit) => ({ year: askedYear(visit), changeId: (await visit.form()).text('change') }),
  form: ({ lang }, { year, changeId }) => ({
    path: `${membersPath}/annulation?annee=${year}`,
    hidden: { change: changeId },
    button: { label: memberWords.undo[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { changeId }, { once }) => undoChange(ctx, changeId, once),
  refusals: memberRefusals,
  back: (_, { year }) => `${yearPath(year)}&fait=annulation`,
});

async function noticeOf(visit: Visit, year: number): Promise<NoticeProps | null> {
  const w = inLang(memberWords, visit.lang);
  const [done, changeId] = ['fait', 'modification'].map((name) => visit.url.searchParams.get(name));
  if (done) return { kind: 'success', text: done === 'annulation' ? w.undone : w.done };
  if (!changeId) return null;
  const { saved, deleted } = await countChanged(visit.ctx, changeId);
  if (saved + deleted === 0) return { kind: 'info', role: 'status', text: w.noChange };
  return {
    kind: 'success',
    text: deleted > 0 ? w.deleted(deleted) : w.saved(saved),
    children: <undoForm.Form visit={visit} thing={{ year, changeId }} />,
  };
}

function summary(
  { count, unpaid, joined, duesPaidCents, paidWithoutAmount }: MembershipYear,
  lang: Lang,
): string {
  const w = inLang(memberWords, lang);
  return [
    w.members(count),
    w.paidAndUnpaid(count - unpaid, unpaid),
    joined !== null && w.joined(joined),
    w.duesPaid(formatAmount(duesPaidCents, lang)),
    paidWithoutAmount > 0 && w.withoutAmount(paidWithoutAmount),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** GET /territoire/adherents?annee=&vue=non-renouvelees */
export const showMembers: Screen = async (visit) => {
  const w = inLang(memberWords, visit.lang);
  const year = askedYear(visit);
  const all = await readMemberships(visit.ctx);
  const totals = yearTotals(all, year);
  const years = [...new Set([year, thisYear(visit), ...all.map((row) => row.year)])].sort((a, b) => b - a);
  const isLapsed = isLapsedView(visit);
  return page(visit, {
    title: `${w.title} ${year}`,
    heading: { lead: totals.count > 0 && summary(totals, visit.lang) },
    actions: [
      { path: `${membersPath}/nouvelle?annee=${year}`, label: w.add, main: true },
      { path: `${membersPath}/import?annee=${year}`, label: w.import },
      { path: `${membersPath}/affichage`, label: w.display },
    ],
    tabs: [
      ...years.map((one) => ({
        path: yearPath(one),
        label: String(one),
        current: one === year && !isLapsed,
      })),
      {
        path: `${yearPath(year)}&vue=non-renouvelees`,
        label: w.notRenewed(year),
        count: totals.notRenewed ?? 0,
        current: isLapsed,
      },
    ],
    notice: await noticeOf(visit, year),
    body: await listView(visit, listOf(visit, askedRows(visit, all))),
  });
};
