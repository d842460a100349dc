import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import {
  type Doubts,
  historyPath,
  type LastingTerritory,
  predecessorsOf,
  readTerritories,
  territoryDoubts,
  unclaimedTerritories,
} from '#label/public.ts';
import { memberPath } from '../members/list.page.tsx';
import { memberWords } from '../members/messages.ts';
import { cachedMembers } from '../members/queries.ts';
import { territoryOfMember } from '../members/sources.rules.ts';
import { yearWords } from '../members/years.messages.ts';
import { yearsToPublishAgain } from '../members/years.queries.ts';
import { yearsPath } from '../members/years.rules.ts';
import { membersPath } from '../model/member.rules.ts';
import { networkWords } from '../model/messages.ts';
import { importPath } from '../spreadsheet/import.page.ts';
import {
  mergeForm,
  namesForm,
  type OpenedTerritory,
  openTerritory,
  separationForm,
  successorRemovalForm,
  successorsForm,
  territoryPath,
  unrelatedForm,
} from './forms.page.ts';
import { historyWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly thing: OpenedTerritory;
}

const namesOf = (all: readonly LastingTerritory[]): string => all.map((one) => one.name).join(', ');

function doubtsText(doubts: Doubts | undefined, lang: Lang): string {
  return [
    doubts?.duplicates.length && historyWords.mayBeSame[lang](namesOf(doubts.duplicates)),
    doubts?.succession && historyWords.mayBeSucceeded[lang](namesOf(doubts.succession.successors)),
  ]
    .filter(Boolean)
    .join(' ');
}

async function correctionNotice({ ctx, lang, href }: Visit): Promise<VNode | null> {
  const years = await yearsToPublishAgain(ctx);
  if (years.length === 0) return null;
  return (
    <Notice kind="warning" text={historyWords.finalYears[lang]}>
      <p>
        <a href={href(yearsPath)}>{yearWords.toPublish[lang](years.join(', '))}</a>
      </p>
    </Notice>
  );
}

/** GET /reseau/territoires/historique: those to check come first. */
export const showHistories: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(historyWords, lang);
  const territories = await readTerritories(visit.ctx);
  const doubts = territoryDoubts(territories);
  return page(visit, {
    title: memberWords.history[lang],
    heading: { lead: w.lead },
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
    actions: [{ path: importPath, label: memberWords.import[lang] }],
    body: (
      <PagedTable
        visit={visit}
        id="liste"
        caption={memberWords.history[lang]}
        hideCaption
        empty={w.none}
        rows={territories.all.toSorted((a, b) => Number(doubts.has(b.id)) - Number(doubts.has(a.id)))}
        columns={[
          {
            head: networkWords.territory[lang],
            cell: (one) => <a href={visit.href(territoryPath(one))}>{one.name}</a>,
          },
          { head: w.otherNames, text: true, cell: (one) => one.names.slice(1).join(', ') },
          {
            head: w.successors,
            text: true,
            cell: (one) => namesOf(one.successors.flatMap(({ id }) => territories.byId.get(id) ?? [])),
          },
          doubts.size > 0 && {
            head: w.toCheck,
            text: true,
            cell: (one) => doubtsText(doubts.get(one.id), lang),
          },
        ]}
      />
    ),
  });
};

function TerritoryFacts({
  visit,
  thing: { territory, territories },
  hasTeam,
}: Props & { readonly hasTeam: boolean }): VNode {
  const w = inLang(historyWords, visit.lang);
  const { names, labels } = territory;
  const predecessors = predecessorsOf(territories, territory.id);
  return (
    <dl class="facts">
      <Fact term={w.name}>{territory.name}</Fact>
      {names.length > 1 && <Fact term={w.otherNames}>{names.slice(1).join(', ')}</Fact>}
      {labels.length > 0 && (
        <Fact term={w.labels}>
          {labels.map(({ slug, title, since }) => (
            <p key={slug}>
              <a href={visit.href(`/candidatures/${slug}`)}>{title}</a>,{' '}
              {formatPartialDate(since, visit.lang)}
            </p>
          ))}
        </Fact>
      )}
      {predecessors.length > 0 && <Fact term={w.predecessors}>{namesOf(predecessors)}</Fact>}
      {!hasTeam && territory.successors.length === 0 && <Fact term={w.team}>{w.noTeam}</Fact>}
    </dl>
  );
}

function LinkTables({ visit, thing }: Props): VNode {
  const w = inLang(historyWords, visit.lang);
  const nameOf = (id: string): string => thing.territories.byId.get(id)?.name ?? '';
  return (
    <>
      <DataTable
        caption={w.successors}
        rows={thing.territory.successors}
        columns={[
          { head: w.successor, cell: ({ id }) => nameOf(id) },
          { head: w.since, cell: ({ since }) => formatPartialDate(since, visit.lang) },
          {
            head: w.action,
            cell: ({ id }) => (
              <successorRemovalForm.Form visit={visit} thing={{ ...thing, otherId: id }} about={nameOf(id)} />
            ),
          },
        ]}
      />
      <DataTable
        caption={w.merged}
        rows={thing.territory.merged}
        columns={[
          { head: networkWords.territory[visit.lang], cell: ({ name }) => name },
          {
            head: w.action,
            cell: ({ id, name }) => (
              <separationForm.Form visit={visit} thing={{ ...thing, otherId: id }} about={name} />
            ),
          },
        ]}
      />
    </>
  );
}

/** GET /reseau/territoires/historique/:slug */
export const showHistory: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const thing = await openTerritory(visit);
  const { territory, territories, doubts } = thing;
  const props = { visit, thing };
  const member = (await cachedMembers(ctx)).find(
    (one) => territoryOfMember(one, territories)?.id === territory.id,
  );
  const hasTeam = !(await unclaimedTerritories(ctx, territory.name)).some(({ id }) => id === territory.id);
  return page(visit, {
    title: territory.name,
    heading: {},
    crumbs: [
      { path: membersPath, label: memberWords.title[lang] },
      { path: historyPath, label: memberWords.history[lang] },
    ],
    actions: [member && { path: memberPath(member.id), label: historyWords.figures[lang] }],
    body: (
      <>
        {await correctionNotice(visit)}
        {doubts && (
          <Notice kind="info" text={doubtsText(doubts, lang)}>
            <unrelatedForm.Form {...props} />
          </Notice>
        )}
        <TerritoryFacts {...props} hasTeam={hasTeam} />
        <LinkTables {...props} />
        <namesForm.Form {...props} />
        {territories.all.length > 1 && (
          <>
            <mergeForm.Form {...props} />
            <successorsForm.Form {...props} />
          </>
        )}
      </>
    ),
  });
};

export const postHistory: Screen = byField('act', {
  names: namesForm.postOn(showHistory),
  merge: mergeForm.postOn(showHistory),
  separate: separationForm.postOn(showHistory),
  succeed: successorsForm.postOn(showHistory),
  remove: successorRemovalForm.postOn(showHistory),
  unrelated: unrelatedForm.postOn(showHistory),
});
