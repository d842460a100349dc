// A year's members as a view of the table: one row for each membership, with its organisation's columns.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { foldedText } from '#kit/base/text.ts';
import type { ValuesOf } from '#kit/fields/record.ts';
import type { Visit } from '#kit/http/visit.ts';
import { fieldColumns } from '#kit/lists/field-column.ts';
import type { List, ListColumn, Panel } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { queryParameters, readQuery, withParameters } from '#kit/lists/query.ts';
import { page } from '#kit/ui/page.tsx';
import { mailStatusColumn } from '#people/parts.tsx';
import { formerNames } from '#register/actors/actors/former-names.queries.ts';
import { ClosedTag } from '#register/actors/core/closed-tag.component.tsx';
import type { OpenPanel } from '#register/actors/core/panel.page.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { duesSettingsPath } from '#register/community/companies/settings.rules.ts';
import { isContactKey } from '#register/community/contacts/cells.rules.ts';
import { lastReminders } from '#register/community/contacts/sent-mail.queries.ts';
import {
  membershipColumns,
  membershipKeys,
  membershipRow,
  reminderColumn,
} from '#register/community/memberships/cells.rules.ts';
import { balanceFields, memberFields } from '#register/community/memberships/fields.rules.ts';
import {
  askedRows,
  askedYear,
  isLapsedView,
  listedYear,
  listOf,
  memberName,
  noticeOf,
  thisYear,
  yearPath,
} from '#register/community/memberships/list.page.tsx';
import { memberWords } from '#register/community/memberships/messages.ts';
import { standingText, statusText } from '#register/community/memberships/offer.rules.ts';
import { exportedLines } from '#register/community/memberships/payments/lines.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import {
  amountDue,
  type Membership,
  membersPath,
  surplusOf,
  withoutDuplicates,
  yearTotals,
} from '#register/community/memberships/rules.ts';
import { actingOf } from './change.actions.ts';
import type { GridRow } from './grid.rules.ts';
import { closureOf, type GridSource, gridData, pageColumn } from './grid-data.component.tsx';
import { choiceFilters, removedFilters } from './list.page.tsx';
import { readActors, readTableFields, readTableYears } from './rows.queries.ts';
import { newColumnAction } from './table.page.tsx';

/** `editedId` is the organisation's id, or the membership's for a row that has only the membership's cells. */
type MemberRow = Membership & StoredActor & ValuesOf<typeof balanceFields> & { readonly editedId: string };

interface MemberTable extends GridSource<MemberRow> {
  readonly all: readonly Membership[];
}

/** They are edited in the membership's form. */
const paymentColumns: readonly Field[] = [
  tableField('date_paiement', memberFields.paidOn.label, 'date'),
  tableField('moyen_paiement', memberFields.paymentMethod.label, 'text'),
  tableField('reference_paiement', memberFields.paymentReference.label, 'text'),
  {
    ...tableField('recu', balanceFields.paidCents.label, 'number'),
    show: balanceFields.paidCents.show,
  },
  {
    ...tableField('reste', balanceFields.dueCents.label, 'number'),
    show: balanceFields.dueCents.show,
  },
].map((field) => ({ ...field, editable: false }));

const shownShipped = ['kind', 'commune'];

/** In the order in which they follow the membership's own columns. */
function organisationFields(fields: readonly Field[]): Field[] {
  return [
    reminderColumn,
    ...fields.filter(({ key }) => [...shownShipped, 'domains'].includes(key)),
    ...fields.filter(({ key }) => isContactKey(key)),
    ...fields.filter(({ own }) => own),
  ];
}

async function memberRows(
  visit: Visit,
  memberships: readonly Membership[],
  keys: readonly string[],
  year: number,
): Promise<MemberRow[]> {
  const ids = memberships.flatMap(({ slug, actorId }) => (slug && actorId) || []);
  const actors = new Map((await readActors(visit.ctx, { ids }, keys)).map((one) => [one.id, one]));
  const reminders = await lastReminders(visit.ctx, ids, year);
  const met = new Set<string>();
  return memberships.map((membership) => {
    const actor = actors.get(membership.actorId ?? '');
    // Two merged organisations may each have had a membership. The organisation's cells edit the first.
    const editedId = actor && !met.has(actor.id) ? actor.id : membership.id;
    met.add(editedId);
    const [paidCents, dueCents] = [membership.receivedCents, amountDue(membership)];
    const own = {
      ...membershipRow(membership).values,
      name: memberName(membership, visit.lang),
      courriel: membership.email,
      date_paiement: membership.paidOn,
      moyen_paiement: membership.paymentMethod,
      reference_paiement: membership.paymentReference,
      recu: paidCents?.toString() ?? null,
      reste: dueCents?.toString() ?? null,
      [reminderColumn.key]: reminders.get(membership.actorId ?? '') ?? null,
      archived: membership.actorId && !membership.slug ? 'yes' : null,
    };
    return {
      ...membership,
      paidCents,
      dueCents,
      surplusCents:
        paidCents === null || membership.duesCents === null ? null : (surplusOf(membership) ?? 0n),
      lines: exportedLines(membership),
      editedId,
      slug: actor?.slug ?? '',
      rank: actor?.rank ?? 0,
      values: { ...actor?.values, ...own },
    };
  });
}

/** The membership's own address, or else its main contact's. */
function shownAddress({ email, values }: MemberRow): string | null {
  const contact = values['contact_email'];
  return email ?? (typeof contact === 'string' ? contact : null);
}

function withClosure(visit: Visit, column: ListColumn<MemberRow> | false): ListColumn<MemberRow> | false {
  if (!column || column.type === 'links' || column.id !== 'adherent') return column;
  return {
    ...column,
    cell: (row) => (
      <>
        {column.cell?.(row)}
        <ClosedTag visit={visit} of={closureOf(row)} />
      </>
    ),
  };
}

/** On the page they follow the payment. The export has its own, which come last. */
function shownBalance({ lang }: Visit): ListColumn<MemberRow>[] {
  const { paidCents, dueCents } = fieldColumns(balanceFields, lang);
  return [
    { ...paidCents, id: 'recu', pageOnly: true },
    { ...dueCents, id: 'reste', pageOnly: true },
  ];
}

/** The payment's cell holds yes or no, and a part payment is a no. */
function paymentShownAs({ year, partPaidCents }: Membership, lang: Lang): GridRow['shownAs'] {
  const w = inLang(memberWords, lang);
  return partPaidCents ? { [membershipKeys(year).paid]: { [w.unpaid]: w.partPaid } } : undefined;
}

function readOnly(key: 'email' | 'organisation' | 'name' | 'year', id: string, type: Field['type']): Field {
  return { ...tableField(id, memberWords[key], type), editable: false };
}

export async function memberTable(visit: Visit): Promise<MemberTable> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const [all, tableFields] = [await readMemberships(ctx), await readTableFields(ctx, [])];
  const [listed, years] = [listedYear(visit, all), await readTableYears(ctx, [])];
  const year = listed - Number(isLapsedView(visit));
  const others = organisationFields(tableFields);
  const rows = await memberRows(
    visit,
    askedRows(visit, all),
    others.filter((field) => field !== reminderColumn).map((field) => field.key),
    listed,
  );
  const searched = visit.url.searchParams.get('q') ? rows : [];
  const former = await formerNames(
    ctx,
    searched.map((row) => row.slug),
  );
  const hasParts = rows.some((row) => row.receivedCents && row.receivedCents !== row.duesCents);
  const released = listOf(visit, rows, listed);
  const list: List<MemberRow> = {
    ...released,
    rows,
    columns: [
      ...released.columns.map((column) => withClosure(visit, column)),
      ...(hasParts ? shownBalance(visit) : []),
      ...others.map((field) => ({
        ...pageColumn(field, lang, years),
        exportOnly:
          ![reminderColumn.key, ...shownShipped, 'contact', 'contact_email'].includes(field.key) &&
          (!field.own || field.hidden === true),
        pageOnly: true,
      })),
      { ...(await mailStatusColumn(visit, rows, shownAddress)), exportOnly: true },
      ...Object.values(fieldColumns(balanceFields, lang)).map((column) => ({
        ...column,
        exportOnly: true,
      })),
    ],
    alsoSearched: (row) => foldedText(former.get(row.slug)?.join(' ') ?? ''),
    filters: await choiceFilters(visit, others),
    ...(await removedFilters(visit)),
  };
  const [, category, dues, paid] = membershipColumns(year);
  const own = {
    adherent: tableFields
      .filter(({ key }) => key === 'name')
      .map((field) => ({ ...field, label: memberWords.member }))[0],
    exercice: readOnly('year', 'exercice', 'text'),
    organisation: readOnly('organisation', 'organisation', 'text'),
    nom: readOnly('name', 'nom', 'text'),
    courriel: readOnly('email', 'courriel', 'email'),
    categorie: category && { ...category, label: memberWords.category },
    cotisation: dues && { ...dues, label: memberWords.dues },
    paiement: paid && { ...paid, label: memberWords.payment },
  };
  const fields = new Map([...others, ...paymentColumns].map((field) => [field.key, field]));
  for (const [id, field] of Object.entries(own)) if (field) fields.set(id, field);
  return {
    all,
    list,
    fields,
    query: readQuery(list, visit.url.searchParams, visit.lang),
    edited: ({ editedId, id, slug, rank, values, year: own, organisation, name }) => ({
      id: editedId,
      slug: editedId === id ? '' : slug,
      rank,
      values: { ...values, exercice: String(own), organisation, nom: name },
    }),
    summary: (row) =>
      [row.duesCents !== null && formatAmount(row.duesCents, lang), statusText(row, lang)]
        .filter(Boolean)
        .join(' · '),
    shownAs: (row) => paymentShownAs(row, lang),
    find: async (key) => rows.find((row) => row.id === key),
  };
}

export async function memberList(visit: Visit): Promise<List<MemberRow>> {
  return (await memberTable(visit)).list;
}

/** The organisation's panel, or else the little that is known of the member. */
async function memberPanel(
  visit: Visit,
  row: MemberRow | undefined,
  open?: OpenPanel,
): Promise<Panel | null> {
  if (!row) return null;
  const w = inLang(memberWords, visit.lang);
  const panel = row.slug === '' ? null : await open?.({ slug: row.slug });
  const body = (
    <>
      {!panel && row.organisation && <p class="muted">{w.unlisted}</p>}
      {!panel && <p>{[row.organisation && row.name, row.email].filter(Boolean).join(', ')}</p>}
      <p>{`${w.dues} ${row.year} · ${standingText(row, visit.lang)}`}</p>
      <p>
        <a href={visit.href(`${membersPath}/${row.id}`)} data-turbo-frame="_top">
          {w.edit}
        </a>
      </p>
    </>
  );
  return { title: memberName(row, visit.lang), ...panel, body: [body, panel?.body] };
}

/** The years, and the totals of the one shown. */
function YearSummary({ visit, all }: { visit: Visit; all: readonly Membership[] }): VNode {
  const { lang } = visit;
  const w = inLang(memberWords, lang);
  const year = listedYear(visit, all);
  const { count, unpaid, joined, duesPaidCents, paidWithoutAmount, notRenewed } = yearTotals(all, year);
  const years = [...new Set([year, thisYear(visit), ...all.map((row) => row.year)])].sort((a, b) => b - a);
  const rows = withoutDuplicates(all).filter((row) => row.year === year);
  const inPart = rows.filter((row) => row.partPaidCents).length;
  const owed = rows.map(amountDue);
  const owedCents = owed.reduce((sum: bigint, cents) => sum + (cents ?? 0n), 0n);
  const totals = [
    w.members(count),
    // Merged organisations may both have paid.
    rows.length > count && w.count(rows.length),
    w.paidUp(count - unpaid),
    inPart > 0 && w.paidInPart(inPart),
    w.paidNothing(unpaid - inPart),
    joined !== null && w.joined(joined),
    w.duesPaid(formatAmount(duesPaidCents, lang)),
    paidWithoutAmount > 0 && w.withoutAmount(paidWithoutAmount),
    owedCents > 0n && w[owed.includes(null) ? 'owedAtLeast' : 'owed'](formatAmount(owedCents, lang)),
  ];
  const link = (path: string, label: string, isCurrent: boolean): VNode => (
    <a key={path} href={visit.href(path)} aria-current={isCurrent ? 'true' : undefined}>
      {label}
    </a>
  );
  return (
    <div class="member-years">
      <nav aria-label={w.year}>
        {years.map((one) => link(yearPath(one), String(one), one === year && !isLapsedView(visit)))}
        {link(
          `${yearPath(year)}&vue=non-renouvelees`,
          `${w.notRenewed(year)} (${notRenewed ?? 0})`,
          isLapsedView(visit),
        )}
      </nav>
      <p id="member-totals">{count > 0 && totals.filter(Boolean).join(' · ')}</p>
    </div>
  );
}

/** GET /territoire/adherents?annee=&vue=non-renouvelees */
export async function showMembers(visit: Visit, open?: OpenPanel): Promise<Response> {
  const w = inLang(memberWords, visit.lang);
  const table = await memberTable(visit);
  const year = listedYear(visit, table.all);
  // The list may open on an earlier year, but new memberships are for the current one unless the reader chose.
  const entryYear = askedYear(visit);
  const panel = async (key: string): Promise<Panel | null> => memberPanel(visit, await table.find(key), open);
  return page(visit, {
    title: `${w.title} ${year}`,
    actions: [
      newColumnAction(visit, withParameters(membersPath, queryParameters(table.query))),
      { path: `${membersPath}/import?annee=${entryYear}`, label: w.import },
      { path: duesSettingsPath, label: w.online },
      { path: `${membersPath}/affichage`, label: w.display },
      { path: `${membersPath}/nouvelle?annee=${entryYear}`, label: w.add, main: true },
    ],
    notice: await noticeOf(visit, year),
    body: (
      <div data-grid="">
        {await listView(visit, { ...table.list, panel }, { aboveRows: () => gridData(visit, table) })}
        <YearSummary visit={visit} all={table.all} />
      </div>
    ),
  });
}
