import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { historyPath, isMember, readTerritories } from '#label/public.ts';
import { placeText } from '#register/public.ts';
import {
  fullAddress,
  isRead,
  type Member,
  membersPath,
  networkPath,
  selectionPath,
} from '../model/member.rules.ts';
import { failureTexts, networkWords, refusals } from '../model/messages.ts';
import { addHostedTerritories } from './actions.ts';
import { applicantWords } from './applicants.messages.ts';
import { figureColumns } from './figure-columns.component.tsx';
import { memberExportNames, memberWords, sourceNames, statusNames } from './messages.ts';
import { activeMembers, givenLabels, listMembers } from './queries.ts';
import { type Outcome, refreshMembers } from './refresh.actions.ts';
import { territoryOfMember } from './sources.rules.ts';
import { sourceOf, sources, statuses, statusOf } from './status.rules.ts';
import { yearWords } from './years.messages.ts';
import { pastYears } from './years.page.tsx';
import { yearsPath } from './years.rules.ts';

export const addPath = `${selectionPath}?act=add`;

export function memberPath(id: string): string {
  return `${selectionPath}?selection=lignes&ligne=${id}`;
}

const statusTones = { asked: 'info', key: 'warning', stale: 'warning', current: 'success' } as const;

async function columnsOf(visit: Visit, members: readonly Member[]): Promise<ListColumn<Member>[]> {
  const { ctx, lang, site } = visit;
  const w = inLang({ ...networkWords, ...memberWords }, lang);
  const today = civilDay(ctx.now());
  const titles = new Map((await givenLabels(ctx)).map((one) => [one.slug, one.title[lang]]));
  return [
    {
      id: 'nom',
      head: w.territory,
      type: 'text',
      value: (row) => row.name,
      cell: (row) => <a href={visit.href(memberPath(row.id))}>{row.name}</a>,
    },
    {
      id: 'etat',
      head: w.status,
      type: 'choice',
      filter: true,
      choices: stateChoices(inLang(statusNames, lang), meaningsOfTones(statusTones), statuses),
      value: (row) => statusOf(row, today),
      cell: (row) => (
        <span class="badge" data-tone={statusTones[statusOf(row, today)]}>
          {statusNames[statusOf(row, today)][lang]}
        </span>
      ),
    },
    ...figureColumns(members, today, lang),
    { id: 'lecture', head: w.updated, type: 'date', value: (row) => row.readAt && civilDay(row.readAt) },
    {
      id: 'probleme',
      head: w.problem,
      type: 'text',
      wraps: true,
      value: (row) => row.failure && failureTexts[row.failure][lang],
      exported: (row) => row.failure,
    },
    { id: 'label', head: w.label, type: 'text', value: (row) => titles.get(row.labelSlug ?? '') ?? null },
    {
      id: 'source',
      head: w.source,
      type: 'choice',
      choices: sources.map((value) => ({ value, label: sourceNames[value][lang], plain: true })),
      value: (row) => (row.state === 'asked' ? null : sourceOf(row)),
    },
    { id: 'adresse', head: w.address, type: 'text', value: (row) => fullAddress(row.url, site.publicUrl) },
    {
      id: 'etranger',
      head: w.abroad,
      type: 'text',
      value: (row) => placeText(row.content?.abroad ?? {}, lang),
    },
  ];
}

export async function memberList(visit: Visit): Promise<List<Member>> {
  const w = inLang(memberWords, visit.lang);
  const rows = await listMembers(visit.ctx);
  return {
    path: membersPath,
    title: w.title,
    fileName: 'territoires',
    exportNames: memberExportNames,
    count: w.count,
    rows,
    key: (row) => row.id,
    name: (row) => row.name,
    columns: await columnsOf(visit, rows),
    opensWhole: true,
    pageSize: 200,
    empty: { title: w.none, text: w.noneHint, action: { path: addPath, label: w.add } },
    actions: [
      { path: selectionPath, label: w.refresh, act: 'refresh' },
      { path: selectionPath, label: applicantWords.confirm[visit.lang], act: 'confirm' },
      { path: selectionPath, label: w.remove, act: 'remove' },
    ],
  };
}

/** The list's address, with how many sites were read, unchanged and in error. */
export function refreshedPath(outcomes: readonly Outcome[]): string {
  const count = (result: Outcome['result']): number => outcomes.filter((one) => one.result === result).length;
  const [read, unchanged] = [count('read'), count('unchanged')];
  return `${membersPath}?lus=${read}-${unchanged}-${outcomes.length - read - unchanged}`;
}

function refreshedNotice({ url, lang }: Visit): NoticeProps | null {
  const counts = /^(\d{1,4})-(\d{1,4})-(\d{1,4})$/.exec(url.searchParams.get('lus') ?? '');
  if (!counts) return null;
  const [read = 0, unchanged = 0, failed = 0] = counts.slice(1).map(Number);
  const text = memberWords.refreshed[lang](read, unchanged, failed);
  return { kind: failed > 0 ? 'warning' : 'success', role: 'status', text };
}

export const refreshAllForm = fieldForm({
  load: () => null,
  form: ({ lang }) => ({
    path: membersPath,
    hidden: { act: 'refresh-all' },
    button: { label: memberWords.refreshAll[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, site }) => {
    await addHostedTerritories(ctx, site);
    return ok(await refreshMembers(ctx, site, await activeMembers(ctx)));
  },
  refusals,
  back: () => membersPath,
  next: (outcomes: readonly Outcome[]) => refreshedPath(outcomes),
});

/** GET /reseau/territoires: who is read, and who is out of date. */
export const showMembers: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(memberWords, lang);
  const members = await activeMembers(ctx);
  const territories = await readTerritories(ctx);
  const followed = new Set(
    members.flatMap((one) => territoryOfMember(one, territories)?.labels ?? []).map((one) => one.slug),
  );
  const awaited = (await givenLabels(ctx)).filter(
    ({ slug, standing, isFictitious }) =>
      !isFictitious &&
      !followed.has(slug) &&
      isMember(standing) &&
      !members.some((one) => one.labelSlug === slug),
  );
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [
      { path: addPath, label: w.add, main: true },
      (members.some(isRead) || awaited.length > 0) && <refreshAllForm.Form visit={visit} thing={null} />,
      { path: `${membersPath}/import`, label: w.import },
      { path: historyPath, label: w.history },
      (await pastYears(visit)).years.length > 0 && { path: yearsPath, label: yearWords.title[lang] },
      { path: networkPath, label: w.publicPage },
    ],
    notice: refreshedNotice(visit),
    body: (
      <>
        {await listView(visit, await memberList(visit))}
        {awaited.length > 0 && (
          <p class="muted">{w.awaited(awaited.map((one) => one.title[lang]).join(' ; '))}</p>
        )}
      </>
    ),
  });
};
