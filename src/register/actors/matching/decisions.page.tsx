import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { csvChunks } from '#kit/formats/csv-stream.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { download } from '#kit/http/answers.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { ActorLink } from '../core/actor-link.component.tsx';
import { whoText } from '../core/author.component.ts';
import { type WhoDecided, whoDecided } from '../core/author.queries.ts';
import { LinkReasons, reasonText, scoreText } from './candidates.component.tsx';
import { undoDecision } from './decisions.actions.ts';
import { countDecisions, type Decision, decisionBatches, listDecisions } from './decisions.queries.ts';
import { matchingCrumbs, matchingPath } from './layout.page.tsx';
import { matchingRefusals, matchingWords, methodWords } from './messages.ts';
import { decisionText } from './notices.component.tsx';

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
  decisions: readonly Decision[];
  who: ReadonlyMap<string, WhoDecided>;
};

/** Decisions, the last first: what, how, by whom, and the way back. */
export function DecisionTable({ visit, decisions, who }: Props) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  return (
    <DataTable
      id="decisions"
      caption={w.decisions}
      dense
      rows={decisions}
      columns={[
        { head: w.colActor, cell: (one) => <ActorLink visit={visit} actor={one} /> },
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
              <undoForm.Form visit={visit} thing={one} about={one.name} />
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

/** Undoes a decision, which opens its question again. */
const undoForm = declareForm({
  load: ({ params }) => ({ id: params['id'] ?? '' }),
  form: ({ lang }, { id }) => ({
    path: `${path}/${id}/annulation`,
    button: { label: matchingWords.undo[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { id }, { once }) => undoDecision(ctx, viewer, { id, once }),
  refusals: matchingRefusals,
  statuses: { ALREADY_UNDONE: 409 },
  back: () => `${path}?annulee=oui`,
});

export const postDecisionUndo: Screen = undoForm.postOn(showDecisions);

/** What the answer before this page decided, with the button that undoes it. */
export async function afterAnswer(visit: Visit): Promise<VNode | null> {
  const slug = visit.url.searchParams.get('apres');
  if (slug === null) return null;
  const [last] = await listDecisions(visit.ctx, { by: 'all', slug, limit: 1, offset: 0 });
  if (last === undefined || last.undoneAt !== null) return null;
  return (
    <Notice kind="success">
      <p>
        <ActorLink visit={visit} actor={last} />
        {visit.lang === 'fr' ? ' : ' : ': '}
        {decisionText(last, visit.lang)}.
      </p>
      <undoForm.Form visit={visit} thing={last} about={last.name} />
    </Notice>
  );
}

/** GET …/decisions.csv: every decision ever taken, undone or not, for whoever audits the register. */
export const downloadDecisions: Screen = async (visit) => {
  const { lang, ctx } = visit;
  const organisationId = visit.viewer.acting?.organisationId ?? '';
  async function* batches(): AsyncGenerator<ReturnType<typeof decisionRow>[]> {
    for await (const some of decisionBatches(ctx)) {
      const who = await whoDecided(ctx, mandatesOf(some), organisationId);
      yield some.map((one) => decisionRow(one, who, lang));
    }
  }
  const body = streamOf(csvChunks(decisionColumns, batches(), (cells) => cells));
  return download(body, 'rapprochements-decisions.csv', 'text/csv; charset=utf-8');
};

function mandatesOf(
  all: readonly { readonly mandateId: string; readonly undoneBy: string | null }[],
): string[] {
  return all.flatMap((one) => [one.mandateId, ...(one.undoneBy === null ? [] : [one.undoneBy])]);
}

/** GET /acteurs/rapprochements/decisions?par=&page=: the last decisions, each with its reasons. */
export async function showDecisions(visit: Visit): Promise<Response> {
  const { lang, ctx, url } = visit;
  const w = inLang(matchingWords, lang);
  const by = url.searchParams.get('par') === 'equipe' ? 'team' : 'all';
  const total = await countDecisions(ctx, by);
  const pages = Math.max(1, Math.ceil(total / pageSize));
  const number = Math.min(askedPage(visit), pages);
  const shown = await listDecisions(ctx, {
    by,
    slug: null,
    limit: pageSize,
    offset: (number - 1) * pageSize,
  });
  const who = await whoDecided(ctx, mandatesOf(shown), visit.viewer.acting?.organisationId ?? '');
  const list = by === 'team' ? 'equipe' : 'toutes';
  return page(visit, {
    title: w.decisions,
    heading: { lead: w.decisionsLead },
    crumbs: matchingCrumbs(visit),
    notice: url.searchParams.get('annulee') === 'oui' && { kind: 'success', text: w.undoneNotice },
    body: (
      <>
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
            <DecisionTable visit={visit} decisions={shown} who={who} />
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
