// The team's working list of a call's applications, on the shared desk.

import { callTabs, colleagueWords, deskList, deskPanel } from '#intake/parts.tsx';
import { type DeskKind, type DeskList, type JuryResult, storedCompleteness } from '#intake/public.ts';
import { figuresOf, ownApplicant, rankingOf } from '#jury/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { foldedText } from '#kit/base/text.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { exportedColumns } from '#kit/lists/exported-columns.ts';
import { type DataColumn, dataColumns, type List, valueSeparator } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { distinct } from '#kit/questionnaire/reading/shown.ts';
import { page } from '#kit/ui/page.tsx';
import { addressesHiddenFromDemo } from '#people/public.ts';
import { ClosedTag } from '#register/parts.tsx';
import { examinedApplication } from '../applications/access.page.ts';
import { askApplicant, checkApplication } from '../applications/actions.ts';
import { filedAnswers, notedOf } from '../applications/answers.component.tsx';
import { repeatedApplications } from '../applications/company.queries.ts';
import { attachedFiles } from '../applications/files.component.ts';
import { applicationRefusals, applicationWords } from '../applications/messages.ts';
import { juryCallOf, openRequests, positionsFor } from '../applications/queries.ts';
import { examines, requestReasons, takesRequests, whyNotFiled } from '../applications/rules.ts';
import { callCrumbs, managedCall } from '../calls/access.page.ts';
import { addressesOfApplicants } from '../calls/addresses.queries.ts';
import { type Application, filedStates, presentName, shownActor } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationsPath,
  applyPath,
  type CallWithQuestions,
  callsPath,
  editPath,
  questionsOf,
} from '../calls/call.rules.ts';
import { toApplicants } from '../calls/mailed.component.ts';
import { callWords, stateNames, stateTones } from '../calls/messages.ts';
import { filedApplications } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { doubtsAbout, type Matcher } from '../winners/links.rules.ts';
import { profileWords } from '../winners/profiles.messages.ts';
import { readMatcher } from '../winners/queries.ts';
import { managerTabPaths } from './call.page.tsx';
import { applicationExportNames, contactExportName, registrationExportNames } from './export-names.rules.ts';
import { reviewWords } from './messages.ts';

const all = { ...callWords, ...applicationWords, ...reviewWords };

type Row = Application & { readonly call: CallWithQuestions };

function ownColumns(visit: Visit, repeated: ReadonlySet<string>, match: Matcher): DataColumn<Row>[] {
  const w = inLang(all, visit.lang);
  return [
    {
      type: 'text',
      id: 'entreprise',
      head: w.company,
      value: presentName,
      exported: (row) => row.name,
      cell: (row) => (
        <>
          <a href={visit.href(applicationPath(row.call, row.id))}>{presentName(row)}</a>
          <ClosedTag visit={visit} of={shownActor(row)} />{' '}
          {repeated.has(row.id) && <small class="cell-note">{colleagueWords.sameCompany[visit.lang]}</small>}
        </>
      ),
    },
    { type: 'number', id: 'numero', head: w.number, value: (row) => row.number, summed: false },
    {
      type: 'choice',
      id: 'etat',
      head: w.state,
      filter: true,
      choices: stateChoices(inLang(stateNames, visit.lang), meaningsOfTones(stateTones), filedStates),
      value: (row) => row.state,
    },
    { type: 'date', id: 'depot', head: w.filedAt, value: (row) => row.filedAt && civilDay(row.filedAt) },
    { type: 'text', id: 'siret', head: 'SIRET', value: (row) => row.siret, exportOnly: true },
    {
      type: 'choice',
      id: 'annuaire',
      head: w.directory,
      choices: stateChoices(
        { linked: w.linked, doubt: w.toConfirm, outside: w.outside },
        { linked: 'good', doubt: 'waiting', outside: 'neutral' },
      ),
      value: (row) => (row.actor ? 'linked' : doubtsAbout(match, row).length > 0 ? 'doubt' : 'outside'),
    },
    {
      type: 'text',
      id: 'organisation',
      head: w.actor,
      value: (row) => row.actor?.name ?? null,
      exportOnly: true,
    },
  ];
}

/** It follows all the others, and a question with the same wording keeps its heading: programs read those. */
function lastColumn(
  list: List<Row>,
  id: string,
  name: Said,
  lang: Lang,
  value: (row: Row) => string | null,
): DataColumn<Row> {
  const taken = exportedColumns(dataColumns(list), list.exportNames, lang).map((one) => one.head);
  const head = distinct([...taken, name[lang]]).at(-1) ?? name[lang];
  return {
    type: 'text',
    id,
    head,
    exportName: { fr: head, en: head },
    exportOnly: true,
    searchable: false,
    value,
  };
}

/** The contact's address, then the country and the number if an applicant gave them. */
async function lastColumns(visit: Visit, list: List<Row>, rows: readonly Row[]): Promise<DataColumn<Row>[]> {
  const { ctx, lang } = visit;
  const [addressesOf, hidden] = [
    await addressesOfApplicants(ctx, rows),
    await addressesHiddenFromDemo(visit),
  ];
  const contact = lastColumn(
    list,
    'courriel-contact',
    contactExportName,
    lang,
    (row) =>
      addressesOf(row)
        .filter((one) => !hidden.has(one))
        .join(valueSeparator) || null,
  );
  if (!rows.some((row) => row.abroad)) return [contact];
  const { country, registration } = registrationExportNames;
  return [
    contact,
    lastColumn(list, 'pays', country, lang, (row) => row.abroad?.country ?? (row.siret && 'FR')),
    lastColumn(list, 'immatriculation', registration, lang, (row) => row.abroad?.registration ?? null),
  ];
}

/** Null without a jury, and for somebody who is or was in an applicant's team. */
async function juryResults(
  { ctx, viewer }: Visit,
  call: CallWithQuestions,
): Promise<Map<string, JuryResult> | null> {
  const ranking = await rankingOf(ctx, juryCallOf(call));
  if (!ranking) return null;
  const ranked = ranking.applications.map((one) => one.application);
  return (await ownApplicant(ctx, ranked, found(viewer.personId))) ? null : figuresOf(ranking);
}

export async function applicationList(visit: Visit): Promise<DeskList<Row> & { call: CallWithQuestions }> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(all, lang);
  const call = await managedCall(visit);
  const filed = await filedApplications(ctx, found(call.state === 'draft' ? null : call));
  const rows = filed.filter((one) => examines(viewer, call, one)).map((one) => ({ ...one, call }));
  const asked = Map.groupBy(await openRequests(ctx, [call.id]), (one) => one.applicationId);
  const completeness = await storedCompleteness(ctx);
  const list: List<Row> = {
    path: applicationsPath(call),
    title: `${w.applications} – ${call.title[lang]}`,
    fileName: `candidatures-${call.slug}`,
    exportNames: applicationExportNames,
    count: w.count,
    rows,
    key: (row) => row.id,
    name: presentName,
    alsoSearched: (row) => foldedText(row.name),
    columns: ownColumns(visit, await repeatedApplications(ctx, rows), await readMatcher(ctx, call)),
    actions:
      call.owner.kind === 'territory' && rows.some((one) => one.state === 'chosen')
        ? [{ path: editPath(call), act: 'profiles', label: profileWords.title[lang] }]
        : [],
    empty: { title: w.empty, text: w.emptyHint },
    recipients: async (selected) => {
      const addressesOf = await addressesOfApplicants(ctx, selected);
      return selected.map((row) => ({
        name: presentName(row),
        organisation: presentName(row),
        addresses: addressesOf(row),
        actorId: call.owner.kind === 'territory' ? (row.actor?.id ?? null) : null,
      }));
    },
    panel: async (key) => {
      const row = rows.find(({ id }) => id === key);
      if (!row) return null;
      return deskPanel(visit, desk, row, notedOf(call, row), await filedAnswers(visit, call, row));
    },
  };
  const of = ({ version, answers }: Row) => ({ questionnaire: questionsOf(call, version), answers });
  const desk: DeskList<Row> = deskList(visit, list, {
    mayRead: () => true,
    mayExamine: (person, row) => examines(person, call, row),
    takes: (_, row) => takesRequests(call, row),
    applicant: presentName,
    calls: [{ title: call.title[lang], source: { versions: call.versions, of } }],
    jury: await juryResults(visit, call),
    waiting: await positionsFor(ctx, call, viewer.personId),
    completeness,
    openRequests: (row) => asked.get(row.id)?.length ?? 0,
  });
  return { ...desk, columns: [...desk.columns, ...(await lastColumns(visit, desk, rows))], call };
}

/** GET /places/:slug/dossiers */
export const showApplications: Screen = async (visit) => {
  const w = inLang(all, visit.lang);
  const list = await applicationList(visit);
  const { call } = list;
  const mayFile = !whyNotFiled(call, { state: 'draft', isByTeam: true }, [], visit.ctx.now());
  return page(visit, {
    title: w.applications,
    crumbs: callCrumbs(visit.lang, call),
    tabs: callTabs(visit.lang, managerTabPaths(call), 'applications'),
    actions: [mayFile && { path: `${applyPath(call)}?pour=${call.owner.id}`, label: w.fileFor, main: true }],
    body: await listView(visit, list),
  });
};

const managers = those(outreachPermissions, 'call.manage');

export const placeDesk: DeskKind<Row> = {
  path: `${callsPath}/:slug/dossiers`,
  keyParameter: 'id',
  readers: managers,
  examiners: managers,
  list: applicationList,
  mails: (visit, rows) => toApplicants(visit, rows),
  noted: async (visit) => {
    const { call, application } = await examinedApplication(visit);
    return notedOf(call, application);
  },
  attachments: attachedFiles,
  outcomes: ['complete', 'incomplete', 'unchecked'],
  reasons: requestReasons,
  check: (visit, row, { values, key }) =>
    checkApplication(actionContextOf(visit), { call: row.call, application: row }, values, key),
  ask: (visit, row, { values, key }) =>
    askApplicant(actionContextOf(visit), { call: row.call, application: row }, values, key),
  refusals: applicationRefusals,
};
