import { meaningColours } from '#kit/base/colours.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ChoiceTag, defaultCell } from '#kit/lists/cells.tsx';
import { fieldColumns } from '#kit/lists/field-column.ts';
import { inviteAction, isInvitation, type List, type ListColumn, type Recipient } from '#kit/lists/list.ts';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { deadAmong } from '#people/public.ts';
import { duesAddressees, generalAddressees } from '../companies/people.rules.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import { isTeam } from '../contacts/forms.page.tsx';
import { readContacts } from '../contacts/queries.ts';
import { undoChange } from './actions.ts';
import { memberExportNames, memberFieldExportNames } from './export-names.rules.ts';
import { memberFields } from './fields.rules.ts';
import { aboutDues } from './mail-topics.queries.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { countChanged } from './queries.ts';
import {
  isYear,
  type Membership,
  membersOfYear,
  membersPath,
  openingYear,
  owesDues,
  withoutDuplicates,
} from './rules.ts';

export function thisYear({ ctx }: Visit): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

/** The year in the address, or else `usual`. Stops anybody outside the team. */
export function askedYear(visit: Visit, usual: number = thisYear(visit)): number {
  if (!isTeam(visit)) throw new Stop('NOT_FOUND');
  const asked = visit.url.searchParams.get('annee') ?? '';
  return isYear(asked) ? Number(asked) : usual;
}

/** The year whose members the list shows. */
export function listedYear(visit: Visit, all: readonly Membership[]): number {
  const recorded = [...new Set(all.map((row) => row.year))];
  return askedYear(visit, openingYear(recorded, thisYear(visit)));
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
  const { year, organisation, name, email, category, duesCents, paid, ...payment } = fieldColumns(
    memberFields,
    lang,
  );
  const paidCell = defaultCell(paid, lang);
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
    { ...email, exportOnly: rows.every((row) => row.email === null) },
    {
      ...category,
      type: 'choice',
      cell: (row) => row.category,
      choices: categories.map((one) => ({ value: one, label: one })),
      choicesFromRows: true,
      value: (row) => row.category,
    },
    duesCents,
    {
      ...paid,
      exported: (row: Membership) =>
        row.partPaidCents ? memberFieldExportNames.paid.values.part[lang] : null,
      cell: (row: Membership) =>
        row.partPaidCents ? <ChoiceTag label={w.partPaid} colour={meaningColours.waiting} /> : paidCell(row),
    },
    { ...payment.paidOn, exportOnly: rows.every((row) => row.paidOn === null) },
    { ...payment.paymentMethod, exportOnly: true },
    { ...payment.paymentReference, exportOnly: true },
  ];
}

function importPathOf({ url }: Visit): string {
  const year = url.searchParams.get('annee') ?? '';
  return `${membersPath}/import${isYear(year) ? `?annee=${year}` : ''}`;
}

async function recipientsOf({ ctx, lang, url }: Visit, rows: readonly Membership[]): Promise<Recipient[]> {
  const contacts = await readContacts(
    ctx,
    rows.flatMap((row) => row.actorId ?? []),
  );
  const { paymentUrl } = await readCompanySettings(ctx);
  const dead = await deadAmong(ctx, [...contacts, ...rows]);
  const byActor = Map.groupBy(contacts, (one) => one.actorId);
  return rows.map((row) => {
    const own = byActor.get(row.actorId ?? '') ?? [];
    // An invitation is not for the billing contact.
    const invited = isInvitation(url.searchParams) ? generalAddressees(own) : [];
    const people = invited.length > 0 ? invited : duesAddressees(own, row, dead);
    return {
      name: memberName(row, lang),
      addresses: people.map((one) => one.email),
      personName: (address) => people.find((one) => one.email === address)?.name ?? null,
      owesDues: owesDues(row),
      ...(owesDues(row) && { about: aboutDues(row), paymentUrl }),
      organisation: row.organisation,
      actorId: row.actorId,
      showAddresses: true,
    };
  });
}

const lapsedView = 'non-renouvelees';

export function isLapsedView({ url }: Visit): boolean {
  return url.searchParams.get('vue') === lapsedView;
}

export function listOf<Row extends Membership>(visit: Visit, rows: readonly Row[], year?: number): List<Row> {
  const w = inLang(memberWords, visit.lang);
  return {
    path: membersPath,
    title: w.title,
    fileName: 'adherents',
    exportNames: memberExportNames,
    count: w.count,
    rows,
    key: (row) => row.id,
    name: (row) => memberName(row, visit.lang),
    columns: columns(visit, rows),
    keptParameters: ['annee', 'vue'],
    keptValues: {
      annee: { label: w.year, accepts: isYear, ...(year && { implied: String(year) }) },
      vue: { label: w.title, accepts: (value) => value === lapsedView },
    },
    empty: isLapsedView(visit)
      ? { title: w.allRenewed, text: w.allRenewedHint }
      : {
          title: w.empty,
          text: w.emptyHint,
          action: { path: importPathOf(visit), label: w.importFirst },
        },
    actions: [
      { path: `${membersPath}/selection/paiement`, label: w.markPaid },
      { path: `${membersPath}/selection/renouvellement`, label: w.renew },
      inviteAction(membersPath, visit.lang),
      { path: `${membersPath}/selection/suppression`, label: w.delete },
    ],
    recipients: (selected) => recipientsOf(visit, selected),
  };
}

export function askedRows(visit: Visit, all: readonly Membership[]): readonly Membership[] {
  const year = listedYear(visit, all);
  const rows = withoutDuplicates(all);
  return isLapsedView(visit) ? membersOfYear(rows, year).notRenewed : rows.filter((row) => row.year === year);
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

export async function noticeOf(visit: Visit, year: number): Promise<NoticeProps | null> {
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
