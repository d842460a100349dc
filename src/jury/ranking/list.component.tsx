import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { rankingPath, reviewsPath } from '../model/call.rules.ts';
import { criteriaOf, type Jury, jurorName } from '../model/jury.rules.ts';
import { juryWords } from '../panels/messages.ts';
import { wholeKey } from '../reviews/review-form.rules.ts';
import { ChangedLink } from './changed.component.tsx';
import { abstentionsColumn, criterionColumns, numberColumn, scoreColumns } from './columns.component.tsx';
import { rankingExportNames } from './export-names.rules.ts';
import { rankingWords } from './messages.ts';
import { passMarkColumn } from './pass-mark.component.tsx';
import { passMarksOf } from './pass-mark.rules.ts';
import { type Calibrated, calibrated, type RankedApplication, rank } from './ranking.rules.ts';
import { ApplicationReviews } from './reviews.component.tsx';

export const isCalibrated = ({ url }: Visit): boolean => url.searchParams.get('calage') === 'oui';

function commentsOf({ jurors, panel }: Jury): (row: RankedApplication) => string | null {
  const names = new Map(jurors.map((one) => [one.id, jurorName(one)]));
  const about = new Map([
    [wholeKey, ''],
    ...criteriaOf(panel).map(({ key, name }) => [key, `, ${name}`] as const),
  ]);
  return ({ reviews }) =>
    reviews
      .flatMap(({ assignment: { jurorId, lines } }) =>
        lines
          .filter((line) => line.reason.trim() !== '' && about.has(line.criterion))
          .map((line) => `[${names.get(jurorId)}${about.get(line.criterion)}] ${line.reason.trim()}`),
      )
      .join('\n') || null;
}

export function listOf(
  visit: Visit,
  jury: Jury,
): { list: List<RankedApplication>; rows: RankedApplication[]; corrected: Calibrated | null } {
  const { lang } = visit;
  const [w, names] = [inLang(rankingWords, lang), inLang(juryWords, lang)];
  const rows = rank(jury);
  const corrected = isCalibrated(visit) ? calibrated(rows, jury.panel.grid.scale) : null;
  const list: List<RankedApplication> = {
    path: rankingPath(jury.call),
    title: jury.call.firstRound ? names.secondRanking : names.ranking,
    fileName: `classement-${jury.call.slug}`,
    exportNames: rankingExportNames,
    count: w.count,
    rows,
    key: (row) => row.application.id,
    name: (row) => row.application.title,
    keptParameters: ['calage'],
    empty: { title: w.none, text: w.noneText },
    columns: [
      {
        id: 'dossier',
        head: names.application,
        type: 'text',
        value: (row) => row.application.title,
        cell: ({ application, isChanged }) => (
          <>
            <a href={visit.href(reviewsPath(jury.call, application.id))}>{application.title}</a>
            {isChanged && <ChangedLink visit={visit} application={application} />}
          </>
        ),
      },
      ...scoreColumns(lang),
      passMarkColumn(lang, passMarksOf(jury)),
      corrected !== null &&
        numberColumn<RankedApplication>(
          'corrigee',
          w.calibrated,
          (row) => corrected.scores.get(row.application.id) ?? null,
        ),
      corrected !== null &&
        numberColumn<RankedApplication>(
          'rang_corrige',
          w.calibratedRank,
          (row) => corrected.ranks.get(row.application.id)?.rank ?? null,
        ),
      ...criterionColumns(lang, criteriaOf(jury.panel), jury.call.readyCriteria),
      { id: 'candidat', head: names.applicant, type: 'text', value: (row) => row.application.applicant },
      { id: 'commentaires', head: w.comments, type: 'text', value: commentsOf(jury), exportOnly: true },
      abstentionsColumn(lang),
    ],
    panel: async (id) => {
      const application = jury.applications.find((one) => one.id === id);
      if (!application) return null;
      const body = <ApplicationReviews visit={visit} jury={jury} applicationId={id} />;
      return { title: application.title, path: reviewsPath(jury.call, id), body };
    },
  };
  return { list, rows, corrected };
}
