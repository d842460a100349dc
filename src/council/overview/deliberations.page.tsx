import type { VNode } from 'preact';
import { CommitmentCard, Corrections, MarksKey } from '#evidence/parts.tsx';
import { type Commitment, correctionsOn, type Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { insideReader } from '../assemblies/closed-doors.rules.ts';
import { findConvocation } from '../convocations/queries.ts';
import { deliberationPermissions, recordPermissions } from '../core/permissions.ts';
import { assemblyAndDate, DeliberationCard } from '../deliberations/card.component.tsx';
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
import { findDeliberation, listDeliberations, readDeliberations } from '../deliberations/queries.ts';
import { deliberationScdl } from '../deliberations/scdl/mapping.rules.ts';
import { DeliberationData, ScdlRefusals } from '../exports/files.component.tsx';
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
import { withdrawnDeliberations } from '../past-votes/withdrawal.queries.ts';
import { PositionsLink, timedSpeeches } from '../positions/speeches.component.tsx';
import { deadlineWords } from '../publication/messages.ts';
import type { ActPublicity } from '../publication/publicity.rules.ts';
import { findPublicity, readPublishedExtract } from '../publication/queries.ts';
import { PublicityStamp, PublishedFile } from '../publication/stamp.component.tsx';
import { correctionsPath } from '../sittings/corrections.rules.ts';
import { withPublicNames } from '../sittings/names.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { Names } from '../votes/result.component.tsx';
import { ElectionRounds } from '../votes/round-result.component.tsx';
import { overviewWords } from './messages.ts';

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
    <section aria-labelledby="annexes">
      <h2 id="annexes">{minutesPhrases.annexes[visit.lang](annexes.length)}</h2>
      <ul>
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
    </section>
  );
}

function WhoVoted({ visit, deliberation, held }: Props & { readonly held: HeldItem | null }): VNode | null {
  const w = inLang(deliberationWords, visit.lang);
  if (!hasSides(deliberation)) return null;
  if (deliberation.standing === 'historical')
    return (
      <p data-names="unknown">
        {w.noNames} {deliberation.note && <a href="#unknown">{w.seeNote}</a>}
      </p>
    );
  const vote = held?.item.votes.find((one) => one.deliberationSlug === deliberation.slug);
  if (!held || vote?.mode !== 'public' || !vote.count || deliberation.corrections) return null;
  return <Names visit={visit} sitting={held.sitting} votes={seatVotes(held.sitting, vote, vote.count)} />;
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
    <section aria-labelledby="promises">
      <h2 id="promises">{deliberationWords.commitments[visit.lang]}</h2>
      <div class="columns">
        {promises.map((one) => (
          <CommitmentCard
            key={one.id}
            visit={visit}
            commitment={one}
            badge={isVoted(one) ? voted : undefined}
            brief
          />
        ))}
      </div>
      {deliberation.subject?.startsWith('label/candidature/') && (
        <p>
          <a href={visit.href(`/sujets/${deliberation.subject}/suivi`)}>
            {deliberationWords.mission[visit.lang]}
          </a>
        </p>
      )}
    </section>
  );
}

/** GET /conseil/deliberations/:slug: the vote, its pledges and who said what, then the procedure, folded. */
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
    return page(visit, {
      title: deliberation.title[visit.lang],
      ...headOf(shared),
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
          <DeliberationResult {...shared} />
          <WhoVoted {...shared} held={held} />
          {held && deliberation.outcome === 'appointed' && (
            <ElectionRounds visit={visit} sitting={held.sitting} item={held.item} />
          )}
          <Pledges {...shared} promises={promises} />
          <DeliberationAmendments visit={visit} amendments={amendments} />
          {hasPositions && <GroupPositions {...shared} hasPledges={promises.length > 0} />}
          {held && <PositionsLink visit={visit} {...held} slug={deliberation.slug} />}
          <DeliberationDebate {...shared} />
          {held && (await timedSpeeches(visit, held.sitting, held.item))}
          {held && <Annexes visit={visit} {...held} />}
          <Publicity {...shared} publicity={publicity} file={file} />
          <Fold title={overviewWords.procedure[visit.lang]} open={Boolean(visit.site.menu)}>
            <DeliberationAct {...shared} />
            <DeliberationAttendance {...shared} />
            {!hasPositions && <GroupPositions {...shared} />}
            <DeliberationThread {...shared} promises={promises} />
            <Unknowns {...shared} />
            {!deliberation.corrections && <DeliberationVersions {...shared} />}
            <Corrections visit={visit} corrections={withdrawals} mayEdit={false} />
          </Fold>
          <Fold title={overviewWords.sources[visit.lang]}>
            <Sources {...shared} />
            <DeliberationData {...shared} scdl={deliberationScdl(deliberation, visit.site.publicUrl)} />
          </Fold>
          <MarksKey visit={visit} />
        </>
      ),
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

function headOf({ visit, deliberation }: Props): Pick<PageOptions, 'heading' | 'actions'> {
  const w = inLang(deliberationWords, visit.lang);
  const { slug, assembly, subject } = deliberation;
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
      lead: assemblyAndDate(deliberation, visit.lang),
    },
    actions: [
      mayNumber && { path: `${base}/numero`, label: w.numberIt, main: true },
      mayTransmit && { path: `${base}/actes`, label: exportWords.actes[visit.lang] },
      mayNumber &&
        deliberation.sitting !== null && {
          path: correctionsPath(deliberation.sitting.slug),
          label: mentionWords.link[visit.lang],
        },
      mayComplete && { path: `${base}/complement`, label: w.complete },
      subject !== null && { path: `/sujets/${subject}`, label: w.subject },
      { path: `${base}/extrait`, label: w.extract },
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
    <section aria-labelledby="publicity">
      <h2 id="publicity">{w.publicity}</h2>
      {standing === 'rehearsal' && <p>{w.rehearsal}</p>}
      <PublicityStamp visit={visit} publicity={publicity} />
      {file !== null && <PublishedFile visit={visit} slug={slug} file={file} />}
      {mayWithAny(visit.viewer, recordPermissions, 'act.transmit', assembly.organisationId) && (
        <p>
          <a href={visit.href(`/conseil/deliberations/${slug}/publicite`)}>{w.manage}</a>
        </p>
      )}
    </section>
  );
}

function Unknowns({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  // An item of a meeting held here may have had no presentation.
  const unknown = unknownOf(deliberation).filter(
    (code) => code !== 'PRESENTATION' || deliberation.sitting === null,
  );
  const note = deliberation.note?.[visit.lang].split('\n') ?? [];
  if (unknown.length === 0 && note.length === 0) return null;
  return (
    <section aria-labelledby="unknown">
      <h2 id="unknown">{w.unknownTitle}</h2>
      <ul>
        {unknown.map((code) => (
          <li key={code}>{unknownWords[code][visit.lang]}</li>
        ))}
      </ul>
      {note.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </section>
  );
}

function Sources({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  return (
    <section aria-labelledby="sources">
      <h2 id="sources">{w.sources}</h2>
      <ul>
        {deliberation.sources.map(({ title, url }) => (
          <li key={title}>
            <SourceTitle source={{ title, url }} />
          </li>
        ))}
        <li>
          <a href={visit.href(`/journal?sujet=council/deliberation/${deliberation.id}`)}>{w.journal}</a>
        </li>
      </ul>
    </section>
  );
}

/** GET /conseil/deliberations: everything decided, and for each what keeps it out of the SCDL file. */
export const showDeliberations: Screen = async (visit) => {
  const w = inLang(deliberationWords, visit.lang);
  const all = await listDeliberations(visit.ctx);
  const { council } = visit.ctx;
  const withdrawn = council ? await withdrawnDeliberations(visit.ctx, 'organisation', council.id) : [];
  const listed = all.map((deliberation) => ({
    deliberation,
    scdl: deliberationScdl(deliberation, visit.site.publicUrl),
  }));
  const exported = listed.some(
    ({ deliberation, scdl }) => scdl.row !== null && deliberation.standing !== 'rehearsal',
  );
  return page(visit, {
    title: w.deliberations,
    description: w.listLead,
    crumbs: [{ path: '/conseil', label: w.council }],
    heading: { lead: w.listLead },
    body: (
      <>
        {all.length === 0 && (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
          </div>
        )}
        <ul class="columns">
          {listed.map(({ deliberation, scdl }) => (
            <li key={deliberation.id} class="stack" data-gap="small">
              <DeliberationCard visit={visit} deliberation={deliberation} level={2} />
              {scdl.row === null && (
                <details>
                  <summary>{w.whyNoRow(scdl.refusals.length)}</summary>
                  <ScdlRefusals visit={visit} scdl={scdl} />
                </details>
              )}
            </li>
          ))}
        </ul>
        <Corrections
          visit={visit}
          corrections={withdrawn.map((one) => one.withdrawal)}
          mayEdit={mayWithAny(visit.viewer, deliberationPermissions, 'deliberation.complete', council?.id)}
          caption="withdrawals"
        />
        <section aria-labelledby="data">
          <h2 id="data">{w.data}</h2>
          {!exported && <p>{w.csvEmpty}</p>}
          <ul>
            <li>
              <a href={visit.href('/conseil/deliberations.csv')}>{w.csvFile}</a>
            </li>
            <li>
              <a href={visit.href('/conseil/deliberations-repetition.csv')}>{w.csvRehearsal}</a>
            </li>
            <li>
              <a href={visit.href('/conseil/deliberations.json')}>{w.jsonHasAll}</a>
            </li>
          </ul>
        </section>
      </>
    ),
  });
};
