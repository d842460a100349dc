import type { VNode } from 'preact';
import { resultsJson, resultsTable } from '#jury/public.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { csvDownload, download, jsonText } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { exportList } from '#kit/lists/export.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { matchingRows } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { MailNotice } from '#people/parts.tsx';
import { mayKeepJury } from '../../core/office.permissions.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { officeJury } from '../jury/access.page.ts';
import { atField } from '../jury/reason-form.page.ts';
import type { JuryDossier, ReviewedJurySession } from '../jury/sessions.queries.ts';
import { JuryFigures, JuryWatch, sessionRanking, showsScores } from './ranking.component.tsx';
import { type Ranking, readRanking } from './ranking.queries.ts';
import type { CriterionReasons } from './reasons-per-criterion.rules.ts';
import { remindExpert } from './reminder.actions.ts';
import { juryResultsWords, reminderMail, reopeningMail, resultsRefusals } from './results.messages.ts';
import { reasonsAmong, remindersOf } from './results.queries.ts';
import { reopenReview } from './review.actions.ts';
import { ExpertReview } from './review.component.tsx';
import { everyLine, type Review } from './reviews.queries.ts';

type JuryOpinionsProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly results: Ranking;
  /** By candidature: what is drawn from the record for the candidate. */
  readonly reasons: ReadonlyMap<string, readonly CriterionReasons[]>;
};

/** The opinions that count, dossier by dossier, with what the candidate will read of them. */
export function JuryOpinions({ visit, jury, results, reasons }: JuryOpinionsProps) {
  const w = inLang(juryResultsWords, visit.lang);
  const given = results.reviews.filter((one) => one.state === 'given');
  if (given.length === 0) return null;
  return (
    <section aria-labelledby="opinions">
      <h2 id="opinions">{w.opinions}</h2>
      {jury.dossiers.map((dossier) => {
        const own = given.filter((one) => one.candidatureId === dossier.id);
        if (own.length === 0) return null;
        return (
          <details key={dossier.id} class="panel">
            <summary>{dossier.title[visit.lang]}</summary>
            <div class="stack">
              <h3>{w.told}</h3>
              <p class="muted">{w.toldHint}</p>
              <ReasonList visit={visit} reasons={reasons.get(dossier.id) ?? []} />
            </div>
            {own.map((review) => (
              <Opinion key={review.assignmentId} {...{ visit, jury, results, review, dossier }} />
            ))}
          </details>
        );
      })}
    </section>
  );
}

/** The reasons per criterion, then the remarks as they were written. */
function ReasonList({
  visit,
  reasons,
}: {
  readonly visit: Visit;
  readonly reasons: readonly CriterionReasons[];
}) {
  return (
    <ul class="prose">
      {reasons.map((one) => (
        <li key={one.criterion}>
          {one.said[visit.lang]}
          {one.remarks.length > 0 && (
            <ul>
              {one.remarks.map((remark) => (
                <li key={remark}>{remark}</li>
              ))}
            </ul>
          )}
        </li>
      ))}
    </ul>
  );
}

type OpinionProps = Omit<JuryOpinionsProps, 'reasons'> & {
  readonly review: Review;
  readonly dossier: JuryDossier;
};

function Opinion({ visit, jury, results, review, dossier }: OpinionProps) {
  const w = inLang(juryResultsWords, visit.lang);
  const name = results.names.get(review.expertId) ?? w.erased;
  return (
    <article class="stack">
      <h3>{w.by(name, review.step ? formatInstant(review.step.at, visit.lang) : '')}</h3>
      <ExpertReview lang={visit.lang} call={jury.content} lines={everyLine(review)} />
      {takesReviews(dossier.state) && <reopening.Form visit={visit} thing={review.assignmentId} />}
    </article>
  );
}

/** What withdrawn experts had written: kept, shown apart, counted nowhere. */
export function WithdrawnOpinions({ visit, jury, results }: Omit<JuryOpinionsProps, 'reasons'>) {
  const w = inLang(juryResultsWords, visit.lang);
  const apart = results.reviews.filter((one) => one.state === 'withdrawn' && one.lines.length > 0);
  if (apart.length === 0) return null;
  return (
    <section aria-labelledby="withdrawn">
      <h2 id="withdrawn">{w.withdrawn}</h2>
      <p class="muted">{w.withdrawnHint}</p>
      {apart.map((review) => (
        <details key={review.assignmentId} class="panel">
          <summary>
            {results.names.get(review.expertId)},{' '}
            {jury.dossiers.find((one) => one.id === review.candidatureId)?.title[visit.lang]} (
            {w[review.withdrawnWhy ?? 'removed']})
          </summary>
          <ExpertReview lang={visit.lang} call={jury.content} lines={everyLine(review)} />
        </details>
      ))}
    </section>
  );
}

type JuryProgressProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly results: Ranking;
  readonly reminders: ReadonlyMap<string, Date>;
};

const tones = { to_write: 'todo', writing: 'info', given: 'success', reopened: 'warning' } as const;

/** Who has given what, and a reminder for those who have not. */
export function JuryProgress({ visit, jury, results, reminders }: JuryProgressProps) {
  const w = inLang(juryResultsWords, visit.lang);
  const live = results.reviews.filter((one) => one.state !== 'withdrawn');
  const given = live.filter((one) => one.state === 'given').length;
  if (live.length === 0) return <EmptyState title={w.nobody} text={w.nobodyHint} />;
  const experts = [...Map.groupBy(live, (one) => one.expertId)];
  return (
    <section aria-labelledby="progress">
      <h2 id="progress">{w.progress}</h2>
      <ProgressBar text={w.givenOf(given, live.length)} done={given} total={live.length} />
      <DataTable
        caption={w.entrusted}
        hideCaption
        rows={experts}
        columns={[
          { head: w.expert, cell: ([id]) => results.names.get(id) },
          {
            head: w.entrusted,
            cell: ([, own]) => (
              <ul class="stack" data-gap="small">
                {own.map((one) => (
                  <li key={one.assignmentId}>
                    {jury.dossiers.find((dossier) => dossier.id === one.candidatureId)?.title[visit.lang]}{' '}
                    <State visit={visit} review={one} />
                  </li>
                ))}
              </ul>
            ),
          },
          {
            head: w.reminder,
            cell: ([id, own]) => (
              <>
                {reminders.has(id) && (
                  <p class="muted">
                    {ifMailed(visit, w.reminded(formatInstant(reminders.get(id) as Date, visit.lang)))}
                  </p>
                )}
                {own.some((one) => one.state !== 'given') && (
                  <reminder.Form visit={visit} thing={id} about={results.names.get(id)} />
                )}
              </>
            ),
          },
        ]}
      />
    </section>
  );
}

function State({ visit, review }: { readonly visit: Visit; readonly review: Review }) {
  if (review.state === 'withdrawn') return null;
  return (
    <span class="badge" data-tone={tones[review.state]}>
      {juryResultsWords[review.state][visit.lang]}
    </span>
  );
}

/** The session at this address. For the authority, it does not exist until one of its dossiers has left the committee. */
async function scoredJury(visit: Visit): Promise<ReviewedJurySession> {
  const jury = await officeJury(visit);
  if (mayKeepJury(visit.viewer) || jury.dossiers.some((one) => showsScores(visit, one))) return jury;
  throw new Stop('NOT_FOUND');
}

/** For the authority: the ranking and the reasons by criterion. Nothing tells who the experts are, or who gave which score. */
async function anonymousResults({ visit, jury, results, reasons }: JuryOpinionsProps): Promise<Response> {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const shown = { visit, jury, results };
  const scored = jury.dossiers.filter(
    (dossier) => showsScores(visit, dossier) && results.counted.some((one) => one.dossier === dossier.slug),
  );
  const reasonsOf = ({ id, title }: JuryDossier): VNode => (
    <details key={id} class="panel">
      <summary>{title[lang]}</summary>
      <ReasonList visit={visit} reasons={reasons.get(id) ?? []} />
    </details>
  );
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/decisions', label: w.decisions }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: jury.title[lang], lead: w.anonymousLead },
    body:
      scored.length === 0 ? (
        <EmptyState title={w.noFigure} text={w.nobodyHint} />
      ) : (
        <>
          <JuryFigures {...shown} list={await listView(visit, sessionRanking(shown), { isSection: true })} />
          <section aria-labelledby="opinions">
            <h2 id="opinions">{w.opinions}</h2>
            <p class="muted">{w.toldHint}</p>
            {scored.map(reasonsOf)}
          </section>
        </>
      ),
  });
}

/** GET /jury/:session/resultats: who has given what, raw scores beside calibrated ones, what to look at. */
export async function showJuryResults(visit: Visit): Promise<Response> {
  const jury = await scoredJury(visit);
  const { ctx, lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const results = await readRanking(ctx, jury);
  const known = { jury, reviews: results.reviews, names: [...results.names.values()] };
  const reasons = new Map(jury.dossiers.map(({ id }) => [id, reasonsAmong(known, id)]));
  if (!mayKeepJury(visit.viewer)) return anonymousResults({ visit, jury, results, reasons });
  const reminders = await remindersOf(ctx, jury.id);
  const base = `/jury/${jury.slug}`;
  const shown = { visit, jury, results };
  return page(visit, {
    title: w.title,

    crumbs: [{ path: `/jury/${jury.slug}`, label: jury.title[lang] }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: jury.title[lang], lead: w.lead },
    actions: [
      { path: `${base}/hypotheses`, label: w.whatIf, main: true },
      ...(['csv', 'json'] as const).map((format) => (
        <a
          key={format}
          class="button"
          data-kind="secondary"
          href={visit.href(`${base}/resultats.${format}`)}
          data-turbo="false"
        >
          {w[format]}
        </a>
      )),
    ],
    body: (
      <>
        {visit.site.mail === 'none' && <MailNotice visit={visit} />}
        <JuryFigures {...shown} list={await listView(visit, sessionRanking(shown), { isSection: true })} />
        <JuryWatch {...shown} />
        <JuryProgress {...shown} reminders={reminders} />
        <JuryOpinions {...shown} reasons={reasons} />
        <WithdrawnOpinions {...shown} />
      </>
    ),
  });
}

function resultsPath({ params }: Visit): string {
  return `/jury/${params['session']}/resultats`;
}

/** Writes to one expert about the reviews that they still owe. */
export const reminder = declareForm({
  load: async (visit) => (await visit.form()).text('expert'),
  form: (visit, expert) => ({
    path: `${resultsPath(visit)}/rappels`,
    hidden: { expert },
    button: { label: juryResultsWords.remind[visit.lang], kind: 'secondary' },
  }),
  mails: toOne,
  act: async (visit, expertId) => {
    const jury = await officeJury(visit);
    const { publicUrl } = visit.site;
    const lineOf = (review: Review) => {
      const dossier = jury.dossiers.find((one) => one.id === review.candidatureId);
      const line = (lang: Lang) =>
        `${dossier?.title[lang]} : ${publicUrl}${addressIn(lang, `/expertise/${review.assignmentId}`)}`;
      return { fr: line('fr'), en: line('en') };
    };
    return remindExpert(visit.ctx, visit.viewer, jury, {
      expertId,
      mail: (awaited) => reminderMail(jury.title, awaited.map(lineOf)),
    });
  },
  refusals: resultsRefusals,
  back: resultsPath,
});

export const reopening = declareForm<string, string, unknown>({
  load: async (visit) => (await visit.form()).text('assignment'),
  form: (visit, assignment) => {
    const w = inLang(juryResultsWords, visit.lang);
    return {
      path: `${resultsPath(visit)}/reouvertures`,
      hidden: { assignment },
      folded: w.reopen,
      questions: [
        { kind: 'long', name: `why-${assignment}`, label: w.reopenWhy, hint: w.reopenHint, maxlength: 2000 },
      ],
      button: { label: w.reopen, kind: 'secondary' },
    };
  },
  mails: toOne,
  act: async (visit, assignmentId, { form }) => {
    const jury = await officeJury(visit);
    const reason = form.text(`why-${assignmentId}`);
    const address = (lang: Lang) => `${visit.site.publicUrl}${addressIn(lang, `/expertise/${assignmentId}`)}`;
    const done = await reopenReview(visit.ctx, visit.viewer, jury, {
      assignmentId,
      reason,
      mail: ({ title }) =>
        reopeningMail({ fr: `${title.fr} : ${address('fr')}`, en: `${title.en}: ${address('en')}` }, reason),
    });
    return atField(`why-${assignmentId}`, done, /^REASON_/);
  },
  refusals: resultsRefusals,
  back: resultsPath,
});

/** GET /jury/:session/resultats.xlsx: the ranking as its list shows it. */
export const downloadRanking: Screen = async (visit) => {
  const jury = await scoredJury(visit);
  const results = await readRanking(visit.ctx, jury);
  return exportList(visit, sessionRanking({ visit, jury, results }), 'xlsx');
};

function labelFields(
  { rows }: Ranking,
  slug: string,
): { labelRank: number | null; labelAsked: string | null } {
  const row = rows.find((one) => one.slug === slug);
  return { labelRank: row?.labelRank ?? null, labelAsked: row?.label?.key ?? null };
}

/** GET /jury/:session/resultats.csv: fixed columns for programs, one row for each dossier that the list's filters keep. */
export const downloadResultsCsv: Screen = async (visit) => {
  const jury = await scoredJury(visit);
  const results = await readRanking(visit.ctx, jury);
  const kept = new Set(
    (await matchingRows(visit, sessionRanking({ visit, jury, results }))).map((one) => one.slug),
  );
  const dossiers = results.dossiers.filter((one) => kept.has(one.id));
  const { head, rows } = resultsTable({ ...results, dossiers });
  const lines = dossiers.map(({ id }, index) => {
    const { labelRank, labelAsked } = labelFields(results, id);
    return [...(rows[index] ?? []), labelRank, labelAsked];
  });
  return csvDownload(toCsv([...head, 'rang_label', 'label_demande'], lines), `${jury.slug}-resultats.csv`);
};

/** GET /jury/:session/resultats.json: the same, with the scores that count. */
export const downloadResultsJson: Screen = async (visit) => {
  const jury = await officeJury(visit);
  const results = await readRanking(visit.ctx, jury);
  const json = resultsJson(jury.slug, results);
  const dossiers = json.dossiers.map((one) => ({ ...one, ...labelFields(results, one.id) }));
  const body = jsonText({ ...json, dossiers });
  return download(body, `${jury.slug}-resultats.json`, 'application/json; charset=utf-8');
};
