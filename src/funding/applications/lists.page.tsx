import { colleagueWords, deskList } from '#intake/parts.tsx';
import type { DeskList } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { beneficiaryColumn, filedName } from '../beneficiaries/beneficiary.component.tsx';
import { callWords } from '../calls/messages.ts';
import { fundingTabs } from '../core/layout.component.tsx';
import { actsDone, fundingWords, totalNames } from '../core/messages.ts';
import { withProjectColumns } from '../core/project-columns.component.ts';
import { DoneNotice } from '../core/selection.page.tsx';
import { type Application, isAward, isImported } from '../model/application.rules.ts';
import { awardTotals, stateOf } from '../model/application-state.rules.ts';
import { isKnownByName } from '../model/beneficiary.rules.ts';
import { awardCosts } from '../model/costs.rules.ts';
import { finalAidOf, repaidOf } from '../model/final-aid.rules.ts';
import { applicationPath, applicationsPath, awardsPath, bulkPaths, callsPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { awaitedColumn, awardActions, stepLinkColumn } from './award-steps.component.tsx';
import { costNames } from './costs.messages.ts';
import { grantDesk } from './desk.component.tsx';
import { applicationExportNames } from './export-names.rules.ts';
import { expectedNow, StateBadge, stateTones, turnOf } from './list.component.tsx';
import { applicationWords, bulkTitles, countWords, stateNames } from './messages.ts';
import { ownApplications, repeatedApplications } from './queries.ts';
import { applicantRecipients } from './recipients.component.ts';
import { waitlistedAmong } from './waiting.queries.ts';

const turnIds = { late: 'en-retard', manager: 'gestionnaire', applicant: 'demandeur', nobody: 'autres' };

/** What this person filed or oversees, by whose turn it is; missing reports first. */
export async function applicationsList(visit: Visit): Promise<DeskList<Application>> {
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  const hand = actionContextOf(visit);
  const rows = await ownApplications(hand);
  const waitlisted = await waitlistedAmong(hand, rows);
  const turns = ['late', 'manager', 'applicant', 'nobody'] as const;
  const list: List<Application> = {
    path: applicationsPath,
    title: w.list,
    fileName: lang === 'fr' ? 'dossiers-de-financement' : 'funding-applications',
    exportNames: applicationExportNames,
    count: countWords.applications[lang],
    rows,
    key: (one) => one.id,
    name: (one) => one.title,
    columns: columnsOf(
      visit,
      rows,
      'applications',
      waitlisted.ids,
      await repeatedApplications(visit.ctx, rows),
    ),
    sections: {
      all: turns.map((turn) => ({ id: turnIds[turn], caption: w[turn] })),
      of: (one) => turnIds[turnOf(one, hand.today)],
    },
    pageSize: 25,
    actions: mayWithAny(visit.viewer, fundingPermissions, 'envelope.manage')
      ? (['award', 'refusal', 'refusalWithdrawal'] as const).map((kind) => ({
          path: bulkPaths[kind],
          label: bulkTitles[kind][lang],
        }))
      : [],
    empty: { title: w.none, text: w.noneHint, action: { path: callsPath, label: w.seeCalls } },
    alsoSearched: filedName,
    recipients: applicantRecipients(visit, (one: Application) => one),
  };
  const desk = { ...(await grantDesk(visit, rows)), waiting: waitlisted.positions };
  return withProjectColumns(visit, deskList(visit, list, desk));
}

/** Those that were granted, whatever the instrument. */
export async function awardsList(visit: Visit): Promise<List<Application>> {
  const w = inLang(applicationWords, visit.lang);
  const rows = (await ownApplications(actionContextOf(visit))).filter(isAward);
  return withProjectColumns<List<Application>>(visit, {
    path: awardsPath,
    title: w.awards,
    fileName: visit.lang === 'fr' ? 'aides' : 'awards',
    exportNames: applicationExportNames,
    count: countWords.awards[visit.lang],
    rows,
    key: (one) => one.id,
    name: (one) => one.title,
    columns: [
      ...columnsOf(visit, rows, 'awards'),
      awaitedColumn(visit),
      ...repaymentColumns(visit.lang),
      stepLinkColumn(visit),
    ],
    actions: awardActions(visit, rows),
    empty: {
      title: w.noAward,
      text: w.noAwardHint,
      action: { path: applicationsPath, label: w.seeApplications },
    },
    alsoSearched: filedName,
    recipients: applicantRecipients(visit, (one: Application) => one),
  });
}

function projectColumn({ lang, href }: Visit, repeated?: ReadonlySet<string>): ListColumn<Application> {
  return {
    type: 'text',
    id: 'projet',
    head: fundingWords.project[lang],
    value: (one) => one.title,
    cell: (one) => (
      <>
        <a href={href(applicationPath(one.id))}>{one.title}</a>
        {repeated?.has(one.id) && <small class="cell-note"> {colleagueWords.sameCompany[lang]}</small>}
      </>
    ),
  };
}

function columnsOf(
  visit: Visit,
  rows: readonly Application[],
  of: 'applications' | 'awards',
  waitlisted: ReadonlySet<string> = new Set(),
  repeated?: ReadonlySet<string>,
): ListColumn<Application>[] {
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  const names = inLang(fundingWords, lang);
  const { today } = actionContextOf(visit);
  const isAwards = of === 'awards';
  // Leaves room for the desk's columns. The exports keep everything.
  const isOneCall =
    !isAwards &&
    visit.url.searchParams.getAll('appel').filter(Boolean).length === 1 &&
    mayWithAny(visit.viewer, fundingPermissions, 'envelope.manage');
  const expected = (one: Application): string | null =>
    expectedNow(one, today, lang, 'parties', waitlisted.has(one.id))[0]?.text ?? null;
  const calls = [...new Set(rows.map((one) => one.call))].map((call) => [call.slug, call.title[lang]]);
  return [
    projectColumn(visit, repeated),
    beneficiaryColumn(visit, (one: Application) => one),
    { type: 'text', id: 'siret', head: 'SIRET', value: (one) => one.siret, exportOnly: true },
    {
      type: 'choice',
      id: 'appel',
      head: names.call,
      value: (one) => one.call.slug,
      choices: choicesOf(Object.fromEntries(calls)),
      choicesFromRows: true,
      filter: true,
      exportOnly: true,
    },
    {
      type: 'choice',
      id: 'etat',
      head: names.state,
      value: stateOf,
      choices: stateChoices(
        inLang(stateNames, lang),
        meaningsOfTones(stateTones),
        isAwards ? ['awarded', 'running', 'cancelled', 'closed'] : undefined,
      ),
      cell: (one) => (
        <>
          <StateBadge lang={lang} application={one} />
          {!isAwards && (!isOneCall || waitlisted.has(one.id)) && <p>{expected(one)}</p>}
        </>
      ),
      filter: true,
    },
    { type: 'text', id: 'attendu', head: w.expected, value: expected, exportOnly: true, searchable: false },
    {
      type: 'date',
      id: 'depot',
      head: w.filedOn,
      value: (one) => (isImported(one) ? null : one.filedOn),
      filter: !isAwards,
      exportOnly: true,
    },
    {
      type: 'date',
      id: 'decision',
      head: w.decidedOn,
      value: (one) => one.decision?.day ?? null,
      filter: isAwards,
      exportOnly: !isAwards,
    },
    ...amountColumns(lang, isAwards, isOneCall),
    {
      type: 'choice',
      id: 'livres',
      head: w.books,
      value: (one) => one.call.envelope.standing,
      choices: choicesOf({ real: w.realBooks, rehearsal: w.rehearsalBooks }),
      exportOnly: true,
    },
    ...abroadColumns(lang),
    ...(isAwards ? costColumns(lang) : []),
  ];
}

function amountColumns(lang: Lang, isAwards: boolean, isOneCall: boolean): ListColumn<Application>[] {
  return [
    {
      type: 'money',
      id: 'demande',
      head: callWords.asked[lang],
      value: (one) => (isImported(one) ? null : one.askedCents),
      filter: !isAwards,
      exportOnly: isAwards,
    },
    {
      type: 'money',
      id: 'engage',
      head: totalNames.committed[lang],
      value: (one) => awardTotals(one).committed,
      filter: isAwards,
      exportOnly: isOneCall,
    },
    {
      type: 'money',
      id: 'paye',
      head: totalNames.paid[lang],
      value: (one) => awardTotals(one).paid,
      exportOnly: isOneCall,
    },
  ];
}

function repaymentColumns(lang: Lang): ListColumn<Application>[] {
  return [
    { type: 'money', id: 'rembourse', head: totalNames.repaid[lang], value: repaidOf },
    { type: 'money', id: 'definitive', head: totalNames.finalAid[lang], value: finalAidOf },
  ];
}

function costColumns(lang: Lang): ListColumn<Application>[] {
  const ids = { claimed: 'declare', rejected: 'ecarte', accepted: 'retenu' };
  return (['claimed', 'rejected', 'accepted'] as const).map((name) => ({
    type: 'money',
    id: ids[name],
    head: costNames[name][lang],
    value: (one) => awardCosts(one)?.[name] ?? null,
    exportOnly: true,
  }));
}

/** What identifies a beneficiary abroad, whose SIRET is an empty cell. */
function abroadColumns(lang: Lang): ListColumn<Application>[] {
  const names = inLang(fundingWords, lang);
  return [
    {
      type: 'text',
      id: 'pays',
      head: names.country,
      value: (one) => one.country ?? 'FR',
      exportOnly: true,
      searchable: false,
    },
    {
      type: 'text',
      id: 'immatriculation',
      head: names.registration,
      value: (one) => (isKnownByName(one) ? null : one.registration),
      exportOnly: true,
    },
  ];
}

/** GET /financements/aides */
export const showAwards: Screen = async (visit) => {
  const w = inLang(applicationWords, visit.lang);
  const body = (
    <>
      <DoneNotice visit={visit} messages={actsDone} />
      {await listView(visit, await awardsList(visit))}
    </>
  );
  return page(visit, {
    title: w.awards,
    heading: { lead: w.awardsLead },
    tabs: fundingTabs(visit),
    body,
  });
};
