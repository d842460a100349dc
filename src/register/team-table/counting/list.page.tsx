import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { countingPath } from '#register/actors/core/counting.rules.ts';
import { placeText } from '#register/actors/core/country.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { headcountText } from '#register/actors/figures/data/headcount-choice.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { countedWords } from '#register/observatory/dashboards/counted.messages.ts';
import { actingOf } from '../table/change.actions.ts';
import { changeNotice } from '../table/history.page.tsx';
import { countDoubts } from './doubts.queries.ts';
import { countingExportNames } from './export-names.rules.ts';
import { countingWords } from './messages.ts';
import { type CountingRow, countingRows } from './queries.ts';

export const countingFormPath = `${countingPath}/selection/choix`;
export const doubtsPath = `${countingPath}?verifier=size&verifier=town`;

function jobsColumn(
  id: string,
  head: string,
  key: 'headcount' | 'localJobs',
  lang: Lang,
): DataColumn<CountingRow> {
  return {
    id,
    head,
    type: 'number',
    value: ({ [key]: jobs }) => (jobs && jobs.value === jobs.high ? jobs.value : null),
    range: ({ [key]: jobs }) =>
      jobs && jobs.value !== jobs.high
        ? { text: headcountText(jobs, lang), ends: { low: jobs.value, high: jobs.high ?? Infinity } }
        : null,
  };
}

function nameCell({ href, lang }: Visit, { actor, hidesStaff }: CountingRow): VNode {
  return (
    <>
      <a href={href(`/acteurs/${actor.slug}`)}>{actor.name}</a>
      {hidesStaff && <span class="muted"> ({countingWords.hidesStaff[lang]})</span>}
    </>
  );
}

export async function countingList(visit: Visit): Promise<List<CountingRow>> {
  const { ctx, lang, href } = visit;
  actingOf(visit);
  const w = inLang(countingWords, lang);
  const { verifier, compte } = countingExportNames;
  return {
    path: countingPath,
    title: w.title,
    fileName: 'decompte',
    exportNames: countingExportNames,
    count: countedWords.companyCount[lang],
    rows: await countingRows(ctx, civilDay(ctx.now())),
    key: ({ actor }) => String(actor.rank),
    name: ({ actor }) => actor.name,
    columns: [
      {
        id: 'nom',
        head: w.name,
        type: 'text',
        value: ({ actor }) => actor.name,
        cell: (row) => nameCell(visit, row),
      },
      {
        id: 'verifier',
        head: w.doubt,
        type: 'choice',
        filter: true,
        value: (row) => row.doubt,
        choices: stateChoices(inLang(verifier.values, lang), { size: 'waiting', town: 'waiting' }),
      },
      {
        id: 'compte',
        head: w.standing,
        type: 'choice',
        filter: true,
        value: (row) => row.standing,
        choices: stateChoices(inLang(compte.values, lang), {
          whole: 'good',
          large: 'good',
          local_site: 'good',
          outside: 'neutral',
          unknown_town: 'neutral',
          excluded: 'neutral',
        }),
      },
      { id: 'commune', head: w.town, type: 'text', value: ({ actor }) => placeText(actor, lang) },
      jobsColumn('effectif', w.headcount, 'headcount', lang),
      jobsColumn('emplois', territoryWords.localJobs[lang], 'localJobs', lang),
      {
        type: 'links',
        head: w.actions,
        cell: ({ actor }) => (
          <a href={href(`${countingFormPath}?selection=lignes&ligne=${actor.rank}`)}>
            {w.edit}
            <span class="visually-hidden">, {actor.name}</span>
          </a>
        ),
      },
    ],
    empty: { title: w.empty, text: w.emptyHint },
    actions: [{ path: countingFormPath, label: w.edit }],
  };
}

export async function showCounting(visit: Visit): Promise<Response> {
  const { ctx, lang, url } = visit;
  const w = inLang(countingWords, lang);
  const list = await countingList(visit);
  const isAllChecked =
    url.searchParams.has('verifier') && (await countDoubts(ctx, civilDay(ctx.now()))) === 0;
  return page(visit, {
    title: w.title,
    heading: { lead: isAllChecked ? w.allChecked : w.lead },
    body: (
      <>
        {await changeNotice(visit)}
        {(await countedPerimeter(ctx)).codes.length === 0 && (
          <p>
            {w.noPerimeter}{' '}
            {mayWithAny(visit.viewer, registerPermissions, 'register.configure', ctx.territory?.id) && (
              <a href={visit.href('/territoire/perimetre/modifier')}>{w.setPerimeter}</a>
            )}
          </p>
        )}
        {await listView(visit, list)}
      </>
    ),
  });
}
