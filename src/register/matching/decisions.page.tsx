import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { ErrorSummary } from '#kit/forms/fields.tsx';
import { csvDownload, redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { whoText } from '../core/author.component.ts';
import { type WhoDecided, whoDecided } from '../core/author.queries.ts';
import { onceOf } from '../core/layout.page.tsx';
import { LinkReasons, reasonText, scoreText } from './candidates.component.tsx';
import { undoDecision } from './decisions.actions.ts';
import { countDecisions, type Decision, listDecisions } from './decisions.queries.ts';
import { matchingPage, matchingPath } from './layout.page.tsx';
import { matchingWords, methodWords } from './messages.ts';
import { DecisionUndo, decisionText } from './notices.component.tsx';

/** The columns of the file of decisions: codes as they are kept, moments in UTC. */
export const decisionColumns = [
  'decision',
  'actor',
  'actor_name',
  'answer',
  'siren',
  'legal_name',
  'method',
  'score',
  'reasons',
  'candidates_seen',
  'reference',
  'reference_date',
  'from',
  'until',
  'decided_at',
  'decided_under_mandate',
  'decided_by',
  'undone_at',
  'undone_under_mandate',
  'undone_by',
  'undone_with_import',
] as const;

export function decisionRow(
  one: Decision,
  who: ReadonlyMap<string, WhoDecided>,
  lang: Lang,
): (string | number | null)[] {
  return [
    one.id,
    one.slug,
    one.name,
    one.answer,
    one.siren,
    one.unitName,
    one.method,
    one.score,
    one.reasons.map((reason) => reasonText(reason, lang)).join(' ; '),
    one.seen.join(' | '),
    one.edition,
    one.editionDay,
    one.from,
    one.until,
    one.at.toISOString(),
    one.mandateId,
    whoText(who.get(one.mandateId), lang),
    one.undoneAt?.toISOString() ?? null,
    one.undoneBy,
    one.undoneBy === null ? null : whoText(who.get(one.undoneBy), lang),
    one.undoneWith,
  ];
}

type Props = {
  visit: Visit;
  path: string;
  decisions: readonly Decision[];
  who: ReadonlyMap<string, WhoDecided>;
};

/** Decisions, the last first: what, how, by whom, and the way back. */
export function DecisionTable({ visit, path, decisions, who }: Props) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  return (
    <DataTable
      id="decisions"
      caption={w.decisions}
      dense
      rows={decisions}
      columns={[
        {
          head: w.colActor,
          cell: (one) => (
            <a href={visit.href(`/acteurs/${one.slug}`)}>
              <bdi>{one.name}</bdi>
            </a>
          ),
        },
        {
          head: w.colDecision,
          cell: (one) => (
            <>
              {decisionText(one, lang)}
              {one.unitName !== null && (
                <>
                  <br />
                  <small class="muted">
                    <bdi>{one.unitName}</bdi>
                  </small>
                </>
              )}
            </>
          ),
        },
        {
          head: w.colMethod,
          cell: (one) => (
            <>
              {methodWords[one.method][lang]}
              {one.score !== null && `, ${w.score(scoreText(one.score, lang))}`}
              {one.reasons.length > 0 && <LinkReasons reasons={one.reasons} lang={lang} />}
            </>
          ),
        },
        {
          head: w.colWhen,
          cell: (one) => {
            const person = whoText(who.get(one.mandateId), lang);
            const byRule = one.method === 'identifier' || one.method === 'rule';
            return (
              <>
                {formatInstant(one.at, lang)}
                <br />
                <small class="muted">{byRule ? w.launched(person) : person}</small>
              </>
            );
          },
        },
        {
          head: w.colUndo,
          cell: (one) =>
            one.undoneAt === null ? (
              <DecisionUndo visit={visit} path={`${path}/${one.id}/annulation`} name={one.name} />
            ) : (
              <>
                {w.undone(formatDay(one.undoneAt, lang))}
                {one.undoneWith !== null && w.undoneWith(one.undoneWith)}
              </>
            ),
        },
      ]}
    />
  );
}

const path = `${matchingPath}/decisions`;
const pageSize = 50;

/** GET /acteurs/rapprochements/decisions?par=&page=: the last decisions, each with what it rests on and the way back. */
export const showDecisions: Screen = (visit) => draw(visit, untouched);

/** POST …/decisions/:id/annulation: takes it back, and goes to the question, open again. */
export const postDecisionUndo: Screen = async (visit) => {
  const form = await visit.form();
  const id = visit.params['id'] ?? '';
  const done = await undoDecision(visit.ctx, visit.viewer, { id, once: onceOf(visit, form) });
  if (done.ok || done.refusals.includes('ALREADY_DONE')) return redirect(visit, `${path}?annulee=oui`);
  return draw(visit, { values: {}, faults: done.refusals.map((code) => ({ field: null, code })) });
};

/** GET …/decisions.csv: every decision ever taken, undone or not, for whoever audits the register. */
export const downloadDecisions: Screen = async (visit) => {
  const { lang, ctx } = visit;
  const all = await listDecisions(ctx, { by: 'all', slug: null, limit: null, offset: 0 });
  const who = await whoDecided(ctx, mandatesOf(all), visit.viewer.acting?.organisationId ?? '');
  const rows = all.map((one) => decisionRow(one, who, lang));
  return csvDownload(toCsv([...decisionColumns], rows), 'rapprochements-decisions.csv');
};

function mandatesOf(
  all: readonly { readonly mandateId: string; readonly undoneBy: string | null }[],
): string[] {
  return all.flatMap((one) => [one.mandateId, ...(one.undoneBy === null ? [] : [one.undoneBy])]);
}

async function draw(visit: Visit, state: FormState): Promise<Response> {
  const { lang, ctx, url } = visit;
  const w = inLang(matchingWords, lang);
  const by = url.searchParams.get('par') === 'equipe' ? 'team' : 'all';
  const total = await countDecisions(ctx, by);
  const pages = Math.max(1, Math.ceil(total / pageSize));
  const number = Math.min(Math.max(1, Number(url.searchParams.get('page')) || 1), pages);
  const shown = await listDecisions(ctx, {
    by,
    slug: null,
    limit: pageSize,
    offset: (number - 1) * pageSize,
  });
  const who = await whoDecided(ctx, mandatesOf(shown), visit.viewer.acting?.organisationId ?? '');
  const list = by === 'team' ? 'equipe' : 'toutes';
  return matchingPage(visit, {
    title: w.decisions,
    lead: w.decisionsLead,
    status: state.faults.length > 0 ? 409 : 200,
    body: (
      <>
        <ErrorSummary lang={lang} state={state} sentences={w} />
        {url.searchParams.get('annulee') === 'oui' && (
          <div class="notice" data-kind="success" role="status">
            <p>{w.undoneNotice}</p>
          </div>
        )}
        <p class="row">
          {by === 'all' ? (
            <a href={visit.href(`${path}?par=equipe`)}>{w.onlyTeam}</a>
          ) : (
            <a href={visit.href(path)}>{w.allDecisions}</a>
          )}
          <a href={visit.href(`${path}.csv`)} data-turbo="false">
            {w.decisionsCsv}
          </a>
        </p>
        <div id="lignes" class="stack">
          {shown.length === 0 ? (
            <div class="empty">
              <h2>{w.noDecision}</h2>
              <p>{w.noDecisionWhy}</p>
            </div>
          ) : (
            <DecisionTable visit={visit} path={path} decisions={shown} who={who} />
          )}
          <PageLinks
            visit={visit}
            label={w.title}
            address={(to) => `${path}?par=${list}&page=${to}#lignes`}
            page={number}
            pages={pages}
          />
        </div>
      </>
    ),
  });
}
