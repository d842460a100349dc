// /territoire/mises-en-relation: the funnel, and the list of introductions.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { toFirstRow } from '#kit/lists/first-row.ts';
import type { BulkAction, DataColumn, List, Panel } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { companySettingsPath } from '#register/community/companies/settings.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { submissionWords } from '../submissions/messages.ts';
import { answerWords, invitationWords } from '../survey/messages.ts';
import { introductionExportNames } from './export-names.rules.ts';
import { funnelByYear, type YearFunnel } from './funnel.queries.ts';
import { funnelSteps } from './funnel.rules.ts';
import { senderText } from './mail.messages.ts';
import { introductionStates, introductionWords } from './messages.ts';
import { readIntroductions } from './queries.ts';
import { outcomeNames, stageNames } from './request.messages.ts';
import {
  countedOutcome,
  type FindMissions,
  followUpPath,
  hasSender,
  type Introduction,
  type MissionChoice,
  type Outcome,
  queuePath,
  stageOf,
} from './rules.ts';
import { stageMeanings } from './status.component.tsx';
import { isAnswerable } from './team.actions.ts';
import { funnelNames, teamWords } from './team.messages.ts';

export type IntroductionList = List<Introduction> & { readonly rows: readonly Introduction[] };

/** The actions of `followUpPath`, by their `act`. */
export const followUps = {
  reponse: { label: teamWords.recordAnswer, applies: isAnswerable },
  suite: { label: teamWords.recordOutcome, applies: (row: Introduction) => row.answer === 'accepted' },
  mission: { label: teamWords.tie, applies: () => true },
  effacement: { label: teamWords.erase, applies: hasSender },
} as const;

function actionsFor(lang: Lang, missions: readonly MissionChoice[], row?: Introduction): BulkAction[] {
  return Object.entries(followUps)
    .filter(([act]) => act !== 'mission' || missions.length > 0 || row?.mission)
    .filter(([, { applies }]) => !row || applies(row))
    .map(([act, { label }]) => ({ path: followUpPath, act, label: label[lang] }));
}

function missionName(missions: readonly MissionChoice[], slug: string | null, lang: Lang): string | null {
  return missions.find((one) => one.slug === slug)?.name[lang] ?? slug;
}

function requestColumns({ lang, site }: Visit): DataColumn<Introduction>[] {
  const w = inLang(introductionWords, lang);
  const unsent = { label: w.acceptedNotSent, exportLabel: introductionExportNames.etat.values.unsent[lang] };
  const text = (
    id: string,
    head: string,
    key: 'name' | 'organisation' | 'email' | 'message',
  ): DataColumn<Introduction> => ({ id, head, type: 'text', value: (row) => row.sender?.[key] ?? null });
  return [
    { id: 'organisation', head: contactWords.organisation[lang], type: 'text', value: (row) => row.company },
    {
      ...text('demandeur', submissionWords.author[lang], 'name'),
      cell: (row) => row.sender?.name ?? <span class="muted">{teamWords.erased[lang]}</span>,
    },
    text('structure', w.authorOrganisation, 'organisation'),
    { ...text('courriel', contactWords.email[lang], 'email'), exportOnly: true },
    { ...text('message', w.message, 'message'), exportOnly: true },
    { id: 'date', head: answerWords.date[lang], type: 'date', value: (row) => civilDay(row.at) },
    {
      id: 'etat',
      head: invitationWords.state[lang],
      type: 'choice',
      exportOnly: true,
      choices: stateChoices(inLang(introductionStates, lang), {
        waiting: 'waiting',
        forwarded: site.mail === 'none' ? 'waiting' : 'good',
        declined: 'failed',
        withdrawn: 'neutral',
      }).map((one) => (one.value === 'forwarded' && site.mail === 'none' ? { ...one, ...unsent } : one)),
      value: (row) => row.state,
    },
  ];
}

const outcomeMeanings = {
  nothing: 'neutral',
  meeting: 'good',
  contract: 'good',
  investment: 'good',
} as const;

function resultColumns(lang: Lang, missions: readonly MissionChoice[]): DataColumn<Introduction>[] {
  const w = inLang(teamWords, lang);
  return [
    {
      id: 'etape',
      head: w.stage,
      type: 'choice',
      filter: true,
      choices: stateChoices(inLang(stageNames, lang), stageMeanings).filter(
        (one) => one.value !== 'unconfirmed',
      ),
      value: stageOf,
    },
    {
      id: 'suite',
      head: w.outcome,
      type: 'choice',
      filter: true,
      choices: [
        ...stateChoices(inLang(outcomeNames, lang), outcomeMeanings),
        { value: 'unknown', label: w.unknown, plain: true },
      ],
      value: (row) => (row.answer === 'accepted' ? (countedOutcome(row) ?? 'unknown') : null),
    },
    {
      id: 'mission',
      head: w.mission,
      type: 'text',
      exportOnly: missions.length === 0,
      value: (row) => missionName(missions, row.mission, lang),
      exported: (row) => row.mission,
    },
    {
      id: 'origine',
      head: w.origin,
      type: 'choice',
      exportOnly: true,
      choices: choicesOf({ visitor: w.byVisitor, team: w.byTeam }),
      value: (row) => (row.isFromTeam ? 'team' : 'visitor'),
    },
  ];
}

function panelOf(visit: Visit, missions: readonly MissionChoice[], row: Introduction): Panel {
  const { lang } = visit;
  const w = inLang(teamWords, lang);
  const { sender } = row;
  const said = (outcome: Outcome | null): string | false =>
    row.answer === 'accepted' && (outcome ? outcomeNames[outcome][lang] : w.unknown);
  const facts = [
    [submissionWords.author[lang], sender ? `${senderText(sender)}, ${sender.email}` : w.erased],
    [answerWords.date[lang], formatDay(row.at, lang)],
    [introductionWords.message[lang], sender && <TypedText key="message" text={sender.message} />],
    [w.stage, stageNames[stageOf(row)][lang]],
    [introductionWords.recipient[lang], row.contactEmail],
    [w.visitorSays, said(row.visitorOutcome)],
    [w.companySays, said(row.companyOutcome)],
    [w.teamSays, row.teamOutcome && said(row.teamOutcome)],
    [w.mission, missionName(missions, row.mission, lang)],
  ] as const;
  return {
    title: row.company,
    ...(row.isListed && { path: `/acteurs/${row.slug}` }),
    body: (
      <div class="stack">
        <dl class="facts">
          {facts.map(
            ([term, value]) =>
              value && (
                <Fact key={term} term={term}>
                  {value}
                </Fact>
              ),
          )}
        </dl>
        <ul>
          {actionsFor(lang, missions, row).map(({ path, act, label }) => (
            <li key={act}>
              <a href={visit.href(`${path}?act=${act}&ligne=${row.id}`)}>{label}</a>
            </li>
          ))}
        </ul>
      </div>
    ),
  };
}

export async function introductionList(
  visit: Visit,
  missions: readonly MissionChoice[],
): Promise<IntroductionList> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const rows = await readIntroductions(ctx);
  return {
    path: queuePath,
    title: introductionWords.title[lang],
    fileName: 'mises-en-relation',
    exportNames: introductionExportNames,
    count: teamWords.count[lang],
    rows,
    key: (row) => row.id,
    name: (row) => `${row.company}, ${row.sender?.name ?? teamWords.erased[lang]}`,
    columns: [...requestColumns(visit), ...resultColumns(lang, missions)],
    panel: async (key) => {
      const row = rows.find((one) => one.id === key);
      return row ? panelOf(visit, missions, row) : null;
    },
    actions: actionsFor(lang, missions),
    empty: { title: submissionWords.empty[lang], text: introductionWords.empty[lang] },
  };
}

/** The released exports have a name and an address on every row, so they leave out erased requests. */
export async function exportedIntroductions(visit: Visit): Promise<IntroductionList> {
  const list = await introductionList(visit, []);
  return { ...list, rows: list.rows.filter(hasSender) };
}

function Funnel({ lang, years }: { lang: Lang; years: readonly YearFunnel[] }): VNode {
  const w = inLang(teamWords, lang);
  return (
    <div class="introduction-funnel">
      <DataTable
        caption={w.funnel}
        rows={years}
        dense
        scroll
        columns={[
          { head: w.year, cell: (row) => row.year },
          ...funnelSteps.map((step) => ({
            head: funnelNames[step][lang],
            num: true,
            cell: (row: YearFunnel) => formatNumber(row[step], lang),
          })),
        ]}
      />
      <details>
        <summary>{w.howCounted}</summary>
        <p>{w.funnelNote}</p>
      </details>
    </div>
  );
}

export function showIntroductions(findMissions: FindMissions): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const w = inLang(teamWords, lang);
    actingOf(visit);
    const list = await introductionList(visit, await findMissions(ctx));
    const opened = await toFirstRow(visit, list);
    if (opened) return opened;
    const years = await funnelByYear(ctx);
    const isWaiting = list.rows.some((row) => stageOf(row) === 'team');
    return page(visit, {
      title: list.title,
      heading: { lead: w.lead },
      actions: [
        ...(isWaiting
          ? [{ path: '/territoire/a-traiter?origine=mises-en-relation', label: w.toApprove, main: true }]
          : []),
        { path: companySettingsPath, label: w.settings },
      ],
      body: (
        <>
          {years.length > 0 && <Funnel lang={lang} years={years} />}
          {await listView(visit, list)}
        </>
      ),
    });
  };
}
