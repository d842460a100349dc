import type { VNode } from 'preact';
import { CommitmentCard, Corrections, MarksKey } from '#evidence/parts.tsx';
import { type Commitment, correctionsOn, type Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { Card, CardColumns } from '#kit/ui/record/card.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { insideReader } from '../assemblies/closed-doors.rules.ts';
import { findConvocation } from '../convocations/queries.ts';
import { deliberationPermissions, recordPermissions } from '../core/permissions.ts';
import { assemblyAndDate, OutcomeBadge } from '../deliberations/card.component.tsx';
import {
  DeliberationAct,
  DeliberationAmendments,
  DeliberationAttendance,
  DeliberationDebate,
  DeliberationResult,
  DeliberationThread,
  DeliberationVersions,
  GroupPositions,
} from '../deliberations/detail.component.tsx';
import { amendmentsOf, promisesOf } from '../deliberations/detail.queries.ts';
import { unknownOf } from '../deliberations/figures.rules.ts';
import { deliberationWords, standingWords, unknownWords } from '../deliberations/messages.ts';
import { findDeliberation, readDeliberations } from '../deliberations/queries.ts';
import { deliberationScdl } from '../deliberations/scdl/mapping.rules.ts';
import { DeliberationData } from '../exports/files.component.tsx';
import { exportWords } from '../exports/messages.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { CorrectionsNotice } from '../minutes/corrections.component.tsx';
import { minutesPhrases } from '../minutes/phrases.rules.ts';
import { type Deliberation, hasSides } from '../model/deliberation.rules.ts';
import { type ItemNow, itemAt, type SittingNow } from '../model/sitting.rules.ts';
import { SourceTitle } from '../model/source.component.tsx';
import { seatVotes } from '../model/vote-count.rules.ts';
import { withdrawalWords } from '../past-votes/messages.ts';
import { outsideVoteId, showOutsideVote } from '../past-votes/outside.page.tsx';
import { PositionsLink, timedSpeeches } from '../positions/speeches.component.tsx';
import { deadlineWords } from '../publication/messages.ts';
import type { ActPublicity } from '../publication/publicity.rules.ts';
import { findPublicity, readPublishedExtract } from '../publication/queries.ts';
import { PublicityStamp, PublishedFile } from '../publication/stamp.component.tsx';
import { correctionsPath } from '../sittings/corrections.rules.ts';
import { withPublicNames } from '../sittings/names.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { PublicBallot } from '../votes/result.component.tsx';
import { ElectionRounds } from '../votes/round-result.component.tsx';

/** Whether this reader may open the dossier that a deliberation is about. */
export type MayOpenSubject = (visit: Visit, subject: string) => Promise<boolean>;

interface HeldItem {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
  readonly annexes: readonly { readonly id: string; readonly filename: string }[];
}

/** The item of a public sitting that made this deliberation, with its names and attachments. */
async function heldItemOf(visit: Visit, { sitting: held, assembly }: Deliberation): Promise<HeldItem | null> {
  if (!held || assembly.openTo !== 'everybody') return null;
  const sitting = await withPublicNames(visit, found(await findSitting(visit.ctx, held.slug)));
  const item = found(itemAt(sitting, held.rank));
  const convocation = await findConvocation(visit.ctx, sitting.id);
  return { sitting, item, annexes: convocation?.items.get(item.id)?.pieces ?? [] };
}

function Annexes({ visit, sitting, item, annexes }: HeldItem & { readonly visit: Visit }): VNode | null {
  if (annexes.length === 0) return null;
  return (
    <Card id="annexes" title={minutesPhrases.annexes[visit.lang](annexes.length)}>
      <ul class="stack" data-gap="small">
        {annexes.map(({ id, filename }) => (
          <li key={id}>
            <a
              data-turbo="false"
              href={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/pieces/${id}`)}
            >
              {filename}
            </a>
          </li>
        ))}
      </ul>
    </Card>
  );
}

/** Null unless it was a public ballot whose count still stands as it was cast. */
function publicBallotOf({ visit, deliberation }: Props, held: HeldItem | null): VNode | null {
  const vote = held?.item.votes.find((one) => one.deliberationSlug === deliberation.slug);
  if (!held || vote?.mode !== 'public' || !vote.count) return null;
  if (!hasSides(deliberation) || deliberation.corrections) return null;
  const votes = seatVotes(held.sitting, vote, vote.count);
  return <PublicBallot visit={visit} sitting={held.sitting} votes={votes} id="groups" />;
}

function Pledges({
  visit,
  deliberation,
  promises,
}: Props & { promises: readonly Commitment[] }): VNode | null {
  if (promises.length === 0) return null;
  const isVoted = ({ resolutionId, now }: Commitment): boolean =>
    deliberation.outcome === 'adopted' && resolutionId === deliberation.id && now.state === 'pledged';
  const voted = (
    <span class="badge" data-tone="info">
      {deliberationWords.votedPledge[visit.lang]}
    </span>
  );
  return (
    <Card id="promises" title={deliberationWords.commitments[visit.lang]}>
      {promises.map((one) => (
        <CommitmentCard
          key={one.id}
          visit={visit}
          commitment={one}
          badge={isVoted(one) ? voted : undefined}
          brief
        />
      ))}
      {deliberation.subject?.startsWith('label/candidature/') && (
        <p>
          <a href={visit.href(`/sujets/${deliberation.subject}/suivi`)}>
            {deliberationWords.mission[visit.lang]}
          </a>
        </p>
      )}
    </Card>
  );
}

/** GET /conseil/deliberations/:slug: the vote, who said what and the pledges, then the procedure. */
export const showDeliberation =
  (mayOpen: MayOpenSubject): Screen =>
  async (visit) => {
    const outside = outsideVoteId(visit);
    if (outside !== null) return showOutsideVote(visit, outside, mayOpen);
    const deliberation = found(
      await findDeliberation(visit.ctx, visit.params['slug'] ?? '', insideReader(visit.viewer)),
    );
    const held = await heldItemOf(visit, deliberation);
    const amendments = (await amendmentsOf(visit.ctx, deliberation.id)).map((one) => ({
      ...one,
      title: held?.item.amendments.find(({ amends }) => amends?.number === one.number)?.title ?? one.title,
    }));
    const promises = await promisesOf(visit.ctx, deliberation);
    const publicity = await findPublicity(visit.ctx, deliberation.id);
    const file = await readPublishedExtract(visit.ctx, deliberation.id, visit.lang);
    const withdrawals =
      deliberation.standing === 'historical'
        ? await correctionsOn(visit.ctx, `/conseil/deliberations/${deliberation.slug}`)
        : [];
    const w = inLang(deliberationWords, visit.lang);
    // A council may vote on a dossier that is not public yet: no link to it then.
    const linked = deliberation.subject !== null && (await mayOpen(visit, deliberation.subject));
    const hasPositions = deliberation.positions.length > 0;
    const shared = { visit, deliberation: linked ? deliberation : { ...deliberation, subject: null } };
    const ballot = publicBallotOf(shared, held);
    const pledges = promises.filter((one) => one.resolutionId === deliberation.id).length;
    const result = (
      <DeliberationResult {...shared} pledges={pledges}>
        {ballot}
      </DeliberationResult>
    );
    const debate = <DeliberationDebate {...shared} />;
    return page(visit, {
      title: deliberation.title[visit.lang],
      ...headOf(shared),
      stages: stagesOf(shared, publicity),
      crumbs: [
        { path: '/conseil', label: w.council },
        { path: '/conseil/deliberations', label: w.deliberations },
      ],
      body: (
        <>
          <CorrectionsNotice
            visit={visit}
            sittingSlug={deliberation.sitting?.slug ?? ''}
            corrections={deliberation.corrections}
          />
          {ballot ? (
            result
          ) : (
            <CardColumns>
              {result}
              {debate}
            </CardColumns>
          )}
          {held && deliberation.outcome === 'appointed' && (
            <ElectionRounds visit={visit} sitting={held.sitting} item={held.item} />
          )}
          <DeliberationAmendments visit={visit} amendments={amendments} />
          {ballot && debate}
          {hasPositions && <GroupPositions {...shared} hasPledges={promises.length > 0} />}
          {held && (await timedSpeeches(visit, held.sitting, held.item))}
          {held && <PositionsLink visit={visit} {...held} slug={deliberation.slug} />}
        </>
      ),
      side: (
        <>
          <Pledges {...shared} promises={promises} />
          <DeliberationAct {...shared} />
          {held && <Annexes visit={visit} {...held} />}
          <Publicity {...shared} publicity={publicity} file={file} />
        </>
      ),
      below: <Procedure {...shared} promises={promises} withdrawals={withdrawals} />,
    });
  };

/** GET /sujets/council/deliberation/:id: where the opaque reference of a deliberation leads. */
export const redirectDeliberation: Screen = async (visit) => {
  const id = visit.params['id'] ?? '';
  const reader = insideReader(visit.viewer);
  const [one] = isId(id) ? await readDeliberations(visit.ctx, { column: 'id', value: id }, reader) : [];
  return redirect(visit, `/conseil/deliberations/${found(one).slug}`);
};

interface Props {
  readonly visit: Visit;
  readonly deliberation: Deliberation;
}

interface ProcedureProps extends Props {
  readonly promises: readonly Commitment[];
  readonly withdrawals: Awaited<ReturnType<typeof correctionsOn>>;
}

function Procedure({ promises, withdrawals, ...shared }: ProcedureProps): VNode {
  const { visit, deliberation } = shared;
  return (
    <>
      <DeliberationThread {...shared} promises={promises} />
      <CardColumns>
        <div class="stack">
          <DeliberationAttendance {...shared} />
          <Sources {...shared} />
        </div>
        <Unknowns {...shared} />
      </CardColumns>
      {!deliberation.corrections && <DeliberationVersions {...shared} />}
      <Corrections visit={visit} corrections={withdrawals} mayEdit={false} />
      <DeliberationData {...shared} scdl={deliberationScdl(deliberation, visit.site.publicUrl)} />
      <MarksKey visit={visit} />
    </>
  );
}

/** Only what was decided here, in public, is numbered, published and sent. The last two come in either order. */
function stagesOf({ visit: { lang }, deliberation }: Props, { publishedAt, sentOn }: ActPublicity): Stage[] {
  const { standing, assembly, date, number } = deliberation;
  if (standing === 'historical' || assembly.openTo === 'members') return [];
  const labels = deliberationWords.stages[lang];
  const stage = (label: string, detail: string | null | undefined, isDue: boolean): Stage => ({
    label,
    detail,
    state: detail ? 'done' : isDue ? 'current' : 'to-come',
  });
  return [
    { label: labels.decided, detail: date && formatPartialDate(date, lang), state: 'done' },
    stage(labels.numbered, number?.text, true),
    stage(labels.published, publishedAt && formatDay(publishedAt, lang), number !== null),
    stage(labels.sent, sentOn && formatPartialDate(sentOn, lang), number !== null),
  ];
}

function headOf({ visit, deliberation }: Props): Pick<PageOptions, 'heading' | 'actions'> {
  const w = inLang(deliberationWords, visit.lang);
  const { slug, assembly, subject, number, matter } = deliberation;
  const { viewer } = visit;
  // What was decided behind closed doors is neither numbered, nor published, nor sent to the préfet.
  const open = assembly.openTo === 'everybody';
  const mayNumber =
    open && mayWithAny(viewer, deliberationPermissions, 'deliberation.number', assembly.organisationId);
  const mayComplete =
    deliberation.standing === 'historical' &&
    mayWithAny(viewer, deliberationPermissions, 'deliberation.complete', assembly.organisationId);
  const mayTransmit =
    open && mayWithAny(viewer, deliberationPermissions, 'deliberation.transmit', assembly.organisationId);
  const base = `/conseil/deliberations/${slug}`;
  return {
    heading: {
      kicker: standingWords[deliberation.standing][visit.lang],
      state: <OutcomeBadge lang={visit.lang} outcome={deliberation.outcome} />,
      lead: assemblyAndDate(deliberation, visit.lang),
    },
    actions: [
      mayNumber && { path: `${base}/numero`, label: w.numberIt, main: !(number && matter) },
      mayTransmit && { path: `${base}/actes`, label: exportWords.actes[visit.lang] },
      mayNumber &&
        deliberation.sitting !== null && {
          path: correctionsPath(deliberation.sitting.slug),
          label: mentionWords.link[visit.lang],
        },
      mayComplete && { path: `${base}/complement`, label: w.complete },
      subject !== null && { path: `/sujets/${subject}`, label: w.subject },
      { path: `${base}/extrait`, label: w.extract, icon: 'document' },
      mayComplete && { path: `${base}/retrait`, label: withdrawalWords.link[visit.lang], destroys: true },
    ],
  };
}

/** Publication and transmission of an act proclaimed here; of what was voted elsewhere, nothing is recorded. */
function Publicity({
  visit,
  deliberation,
  publicity,
  file,
}: Props & { publicity: ActPublicity; file: Piece | null }) {
  if (deliberation.standing === 'historical' || deliberation.assembly.openTo === 'members') return null;
  const w = inLang(deadlineWords, visit.lang);
  const { slug, assembly, standing } = deliberation;
  return (
    <Card id="publicity" title={w.publicity}>
      {standing === 'rehearsal' && <p>{w.rehearsal}</p>}
      <PublicityStamp visit={visit} publicity={publicity} />
      {file !== null && <PublishedFile visit={visit} slug={slug} file={file} />}
      {mayWithAny(visit.viewer, recordPermissions, 'act.transmit', assembly.organisationId) && (
        <p>
          <a href={visit.href(`/conseil/deliberations/${slug}/publicite`)}>{w.manage}</a>
        </p>
      )}
    </Card>
  );
}

function Unknowns({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  // An item of a meeting held here may have had no presentation.
  const unknown = unknownOf(deliberation).filter(
    (code) => code !== 'PRESENTATION' || deliberation.sitting === null,
  );
  const note = deliberation.note?.[visit.lang].split('\n') ?? [];
  const { counts, standing, positions } = deliberation;
  const isUnguessed = counts.for.value === null && counts.present.value === null;
  const remarks = [
    isUnguessed && w.noGuess,
    standing === 'historical' && hasSides(deliberation) && w.noNames,
    positions.length === 0 && w.positionsNone,
    ...note,
  ].filter((line) => line !== false);
  if (unknown.length === 0 && remarks.length === 0) return null;
  return (
    <Card id="unknown" title={w.unknownTitle}>
      {unknown.length > 0 && <p>{w.notKnown(unknown.map((code) => unknownWords[code][visit.lang]))}</p>}
      {remarks.map((line) => (
        <p key={line} class="muted">
          {line}
        </p>
      ))}
    </Card>
  );
}

function Sources({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  return (
    <Card id="sources" title={w.sources}>
      <ul class="stack" data-gap="small">
        {deliberation.sources.map(({ title, url }) => (
          <li key={title}>
            <SourceTitle source={{ title, url }} />
          </li>
        ))}
        <li>
          <a href={visit.href(`/journal?sujet=council/deliberation/${deliberation.id}`)}>{w.journal}</a>
        </li>
      </ul>
    </Card>
  );
}
