import type { VNode } from 'preact';
import { CommitmentCard, CorrectionLink, Corrections, Mark, MarksKey, SourceLine } from '#evidence/parts.tsx';
import {
  type Commitment,
  type CommitmentEvent,
  pledgedAmount,
  type Sum,
  sumByBook,
} from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { candidatureFor } from '../../core/permissions.ts';
import type { FundingLine } from '../../model/plan.rules.ts';
import { mayAddCommitment, mayAmendCommitment, mayStillChange } from '../../model/support-window.rules.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { type Candidature, findCandidature, pastSources } from '../candidatures/queries.ts';
import { withValidity } from '../candidatures/shown-state.rules.ts';
import { commitmentCorrections } from '../commitments/correction.queries.ts';
import { mayCorrectCommitment } from '../commitments/correction.rules.ts';
import { commitmentsPath, newAmendment, newCommitment } from '../commitments/forms.page.ts';
import { LineBadge, LineFacts } from '../commitments/line.component.tsx';
import { commitmentWords } from '../commitments/messages.ts';
import {
  isVoted,
  ReservationBadge,
  ReservationLine,
  ResolutionLine,
  VotedBadge,
} from '../commitments/resolution.component.tsx';
import { adoptedVotes, citedResolutions, type Resolutions } from '../commitments/resolutions.queries.ts';
import { type DossierCommitment, dossierCommitments, isCounted } from '../commitments/status.queries.ts';
import { LetterPromiseFacts } from '../letters/letter.component.tsx';
import { lineRequestPath } from '../letters/paths.rules.ts';
import { pledgesForm } from '../letters/pledge.page.ts';
import { uncountedPledges } from '../letters/pledge.queries.ts';
import type { SignedLetter } from '../letters/queries.ts';
import { readPlan } from '../plan/queries.ts';
import { lowTargetWarnings } from './low-targets.component.tsx';

/** The plan's funding lines, which only its team reads. */
interface Funding {
  readonly candidature: Candidature;
  readonly lines: readonly FundingLine[];
}

interface CardProps {
  readonly visit: Visit;
  readonly commitment: DossierCommitment;
  readonly resolutions: Resolutions | undefined;
  readonly funding?: Funding | undefined;
  readonly level?: 2;
}

function CardWithResolution({ resolutions, funding, ...card }: CardProps): VNode {
  const { visit, commitment } = card;
  const resolution = resolutions?.get(commitment.id);
  const { reservation } = commitment;
  const showsVoted = isVoted(resolution) && commitment.now.state === 'pledged';
  const line = funding?.lines.find(({ id }) => id === commitment.id);
  const ofPlan =
    line && commitment.now.state === 'pledged' ? <LineBadge lang={visit.lang} line={line} /> : undefined;
  const voted = ofPlan ?? (showsVoted ? <VotedBadge lang={visit.lang} /> : undefined);
  const mayAsk = funding && mayStillChange(funding.candidature.state);
  return (
    <CommitmentCard
      {...card}
      linked={false}
      badge={
        reservation && commitment.now.state === 'pledged' ? (
          <ReservationBadge lang={visit.lang} reservation={reservation} />
        ) : (
          voted
        )
      }
    >
      {line && (
        <LineFacts
          visit={visit}
          line={line}
          requestPath={mayAsk ? lineRequestPath(funding.candidature.slug, line.id) : null}
        />
      )}
      <ResolutionLine visit={visit} resolution={resolution} />
      <ReservationLine lang={visit.lang} commitment={commitment} />
    </CommitmentCard>
  );
}

/** The commitments of a candidature, each with what is unknown of it. `path`: where its team follows one; null elsewhere. */
export function CommitmentList({
  visit,
  commitments,
  path,
  mayCorrect,
  resolutions,
  funding,
}: {
  visit: Visit;
  commitments: readonly DossierCommitment[];
  path: string | null;
  mayCorrect?: (commitment: Commitment) => boolean;
  resolutions?: Resolutions;
  funding?: Funding;
}) {
  const w = inLang(commitmentWords, visit.lang);
  return (
    <div class="columns">
      {commitments.map((commitment) => (
        <div class="stack" data-gap="small" key={commitment.id}>
          <CardWithResolution
            visit={visit}
            commitment={commitment}
            resolutions={resolutions}
            funding={funding}
          />
          {path !== null && (
            <p class="row">
              <a href={visit.href(`${path}/${commitment.id}`)}>
                {w.open}
                <span class="visually-hidden">{w.named(commitment.wording.fr)}</span>
              </a>
              {mayCorrect?.(commitment) && (
                <CorrectionLink
                  visit={visit}
                  path={`${path}/${commitment.id}/correction`}
                  about={commitment.wording.fr}
                />
              )}
            </p>
          )}
        </div>
      ))}
    </div>
  );
}

/** Two totals, never one: money and what is given in kind; « non connu » as soon as one amount is (GRE-13, GRE-15). */
export function CommitmentTotals({
  visit,
  commitments,
}: {
  visit: Visit;
  commitments: readonly Commitment[];
}) {
  const w = inLang(commitmentWords, visit.lang);
  const books = sumByBook(commitments.map((one) => ({ kind: one.kind, amountCents: pledgedAmount(one) })));
  return (
    <section class="panel" aria-labelledby="totals-title">
      <h2 class="panel-title" id="totals-title">
        {w.totals}
      </h2>
      <dl class="facts">
        <Fact term={w.totalCash}>
          <Total visit={visit} sum={books.cash} />
        </Fact>
        <Fact term={w.totalInKind}>
          <Total visit={visit} sum={books.inKind} />
        </Fact>
      </dl>
      <p class="muted">{w.totalsHint}</p>
    </section>
  );
}

function Total({ visit, sum }: { visit: Visit; sum: Sum }) {
  const w = inLang(commitmentWords, visit.lang);
  if (sum.total !== null) return <strong>{formatAmount(sum.total, visit.lang)}</strong>;
  if (sum.unknownCount === 0) return <span class="muted">{w.noneOfKind}</span>;
  return (
    <>
      <span class="unknown">{formatAmount(null, visit.lang)}</span>{' '}
      <small class="unknown-reason">
        {sum.knownCount > 0
          ? w.knownPart(formatAmount(sum.known, visit.lang), sum.knownCount, sum.unknownCount)
          : w.allUnknown(sum.unknownCount)}
      </small>
    </>
  );
}

export const postCommitment: Screen = byField('act', {
  pledges: pledgesForm.postOn(showTeamCommitments),
  '': newCommitment.postOn(showTeamCommitments),
});
export const postAmendment: Screen = newAmendment.postOn(showTeamCommitment);

/** GET /candidatures/:slug/dossier/engagements: what is promised, totals that say « non connu », a form to add one. */
export async function showTeamCommitments(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(commitmentWords, lang);
  const slug = visit.params['slug'] ?? '';
  const own = await candidatureFor(ctx, visit.viewer, 'commitment.manage', slug);
  const candidature = found(await findCandidature(ctx, slug));
  const commitments = await dossierCommitments(ctx, own.id);
  const funding = { candidature, lines: (await readPlan(ctx, own.id)).funding };
  const promising = await uncountedPledges(ctx, own.id);
  const path = commitmentsPath(slug);
  const mayCorrect = (one: Commitment): boolean => mayCorrectCommitment(candidature, one);
  const mayAdd = mayAddCommitment(withValidity(candidature, ctx.now()));
  const mayRestore = candidature.standing === 'historical' ? mayAdd : mayAmendCommitment(candidature);
  const corrections = await commitmentCorrections(ctx, slug, ['draft', 'filed', 'published']);
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[lang], lead: w.lead },
    body: (
      <>
        {commitments.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <>
            {await lowTargetWarnings(visit, candidature, commitments)}
            <CommitmentTotals visit={visit} commitments={commitments.filter(isCounted)} />
            <CommitmentList
              visit={visit}
              commitments={commitments}
              path={path}
              mayCorrect={mayCorrect}
              funding={funding}
              resolutions={await citedResolutions(ctx, candidature, commitments)}
            />
            <MarksKey visit={visit} />
          </>
        )}
        <Promises visit={visit} letters={promising} />
        {promising.length > 0 && mayAddCommitment(candidature) && (
          <pledgesForm.Form visit={visit} thing={{ id: own.id, slug, letters: promising }} />
        )}
        {mayAdd ? (
          <section aria-labelledby="add-title">
            <h2 id="add-title">{w.addTitle}</h2>
            <newCommitment.Form visit={visit} thing={candidature} />
          </section>
        ) : (
          <Notice kind="info" text={w.closed} />
        )}
        <Corrections visit={visit} corrections={corrections} mayEdit={mayRestore} />
      </>
    ),
  });
}

function Promises({ visit, letters }: { visit: Visit; letters: readonly SignedLetter[] }) {
  if (letters.length === 0) return null;
  const w = inLang(commitmentWords, visit.lang);
  return (
    <section aria-labelledby="promises-title">
      <h2 id="promises-title">{w.inLetters}</h2>
      <p class="muted">{w.inLettersHint}</p>
      {letters.map((letter) => (
        <article class="panel" key={letter.id}>
          <h3>{letter.structureName}</h3>
          <LetterPromiseFacts visit={visit} promise={letter.promise} />
        </article>
      ))}
    </section>
  );
}

/** GET /candidatures/:slug/dossier/engagements/:id: one commitment, its first words, what happened since, what to add. */
export async function showTeamCommitment(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(commitmentWords, lang);
  const slug = visit.params['slug'] ?? '';
  const own = await candidatureFor(ctx, visit.viewer, 'commitment.manage', slug);
  const commitment = found(
    (await dossierCommitments(ctx, own.id)).find(({ id }) => id === visit.params['id']),
  );
  const candidature = found(await findCandidature(ctx, slug));
  const resolutions = await citedResolutions(ctx, candidature, [commitment]);
  const funding = { candidature, lines: (await readPlan(ctx, own.id)).funding };
  const list = commitmentsPath(slug);
  return page(visit, {
    title: commitment.wording.fr,
    crumbs: [...dossierFrame(lang, candidature).crumbs, { path: list, label: w.title }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: w.title, text: w.followTitle },
    body: (
      <>
        <CardWithResolution
          visit={visit}
          commitment={commitment}
          level={2}
          resolutions={resolutions}
          funding={funding}
        />
        {mayCorrectCommitment(candidature, commitment) && (
          <p>
            <CorrectionLink
              visit={visit}
              path={`${list}/${commitment.id}/correction`}
              about={commitment.wording.fr}
            />
          </p>
        )}
        <History resolutions={resolutions} visit={visit} commitment={commitment} />
        <MarksKey visit={visit} />
        {mayAmendCommitment(candidature) && (
          <section aria-labelledby="amend-title">
            <h2 id="amend-title">{w.amendTitle}</h2>
            <newAmendment.Form
              visit={visit}
              thing={{
                slug,
                id: commitment.id,
                sources: await pastSources(ctx, candidature),
                votes: await adoptedVotes(ctx, candidature),
              }}
            />
          </section>
        )}
      </>
    ),
  });
}

function History({ visit, commitment, resolutions }: CardProps) {
  const w = inLang(commitmentWords, visit.lang);
  return (
    <section aria-labelledby="history-title">
      <h2 id="history-title">{w.history}</h2>
      {commitment.events.length === 0 ? (
        <p>{w.historyNone}</p>
      ) : (
        <ol class="stack" data-gap="small">
          {commitment.events.map((event) => (
            <li key={event.id}>
              <Happened visit={visit} event={event} />
              <ResolutionLine visit={visit} resolution={resolutions?.get(event.id)} />
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

function Happened({ visit, event }: { visit: Visit; event: CommitmentEvent }) {
  const { lang } = visit;
  const w = inLang(commitmentWords, lang);
  const said = lang === 'en' ? event.words.en : event.words.fr;
  return (
    <p>
      <strong>{formatPartialDate(event.at, lang)}</strong>, {w[event.kind]}
      {event.amountCents !== null && ` (${formatAmount(event.amountCents, lang)})`}
      {event.due !== null && ` (${formatPartialDate(event.due, lang)})`}
      {lang === 'fr' ? '\u00a0: ' : ': '}
      {said ?? <span lang="fr">{event.words.fr}</span>} <Mark visit={visit} mark={event.mark} />{' '}
      {event.source && <SourceLine visit={visit} source={event.source} />}
    </p>
  );
}
