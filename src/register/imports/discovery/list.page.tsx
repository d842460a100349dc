// The export of the proposals, and how the search stands.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { sizes } from './criteria.rules.ts';
import { findingExportNames } from './export-names.rules.ts';
import { findingKinds, findingsPath, kindOf, type Proposal, sourceOfFinding } from './finding.rules.ts';
import {
  describeProposal,
  discoveryWords,
  fileWords,
  kindWords,
  searchWords,
  sizeWords,
} from './messages.ts';
import { ActivityNotice, SearchProgress } from './progress.component.tsx';
import { countMissing, readProposals, readSettings, readSteps } from './queries.ts';

function stateShown({ url }: Visit): 'waiting' | 'dismissed' {
  return url.searchParams.has('ecartees') ? 'dismissed' : 'waiting';
}

export function listOfFindings(visit: Visit, rows: readonly Proposal[]): List<Proposal> {
  const { lang } = visit;
  const w = inLang(discoveryWords, lang);
  return {
    path: findingsPath,
    title: w.title,
    fileName: 'propositions',
    exportNames: findingExportNames,
    count: w.count,
    rows,
    keptParameters: ['ecartees'],
    key: (row) => row.id,
    name: (row) => `${row.name}, ${describeProposal(row, lang)}`,
    columns: [
      {
        id: 'entreprise',
        head: w.company,
        type: 'text',
        value: (row) => row.name,
      },
      { id: 'siren', head: 'SIREN', type: 'text', exportOnly: true, value: (row) => row.finding.siren },
      {
        id: 'type',
        head: w.kind,
        type: 'choice',
        filter: true,
        choices: choicesOf(inLang(kindWords, lang), findingKinds),
        value: (row) => kindOf(row.finding),
      },
      { id: 'detail', head: w.detail, type: 'text', value: (row) => describeProposal(row, lang) },
      { id: 'date', head: w.date, type: 'date', filter: true, value: (row) => row.finding.date },
      {
        id: 'effectif',
        head: w.size,
        type: 'choice',
        exportOnly: true,
        filter: true,
        choices: choicesOf(inLang(sizeWords, lang), sizes),
        value: ({ finding }) => (finding.kind === 'company' ? finding.size : null),
      },
      {
        id: 'source',
        head: w.source,
        type: 'text',
        value: (row) => sourceOfFinding(row.finding, row.readOn).title,
      },
      { id: 'consultation', head: w.readOn, type: 'date', exportOnly: true, value: (row) => row.readOn },
      {
        id: 'etat',
        head: w.state,
        type: 'text',
        exportOnly: true,
        value: (row) =>
          findingExportNames.etat.values[row.state === 'waiting' ? 'waiting' : 'dismissed'][lang],
      },
    ],
    empty: { title: w.empty, text: stateShown(visit) === 'waiting' ? w.emptyHint : w.emptyDismissed },
  };
}

export async function findingList(visit: Visit): Promise<List<Proposal>> {
  actingOf(visit);
  const rows = (await readProposals(visit.ctx)).filter((row) => row.state === stateShown(visit));
  return listOfFindings(visit, rows);
}

function noticeOf({ url: { searchParams: query }, lang }: Visit): NoticeProps | null {
  if (query.has('enregistre')) return { kind: 'success', text: searchWords.saved[lang] };
  const counts = /^(\d{1,9})-(\d{1,9})-(\d{1,9})$/.exec(query.get('import') ?? '');
  if (!counts) return null;
  const [, records = 0, added = 0, unreadable = 0] = counts.map(Number);
  return {
    kind: unreadable > 0 ? 'warning' : 'success',
    text: fileWords.done[lang](records, added, unreadable),
  };
}

/** What was just saved or imported, and where the search stands. */
export async function searchStatus(visit: Visit, online: OnlineRegister | null): Promise<VNode> {
  const { ctx } = visit;
  const notice = noticeOf(visit);
  return (
    <>
      {notice && <Notice {...notice} />}
      <SearchProgress
        visit={visit}
        online={online}
        steps={await readSteps(ctx)}
        missing={await countMissing(ctx)}
      />
      <ActivityNotice visit={visit} criteria={(await readSettings(ctx)).criteria} />
    </>
  );
}
