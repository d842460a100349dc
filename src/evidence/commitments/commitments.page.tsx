import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { NamedSubject, Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import {
  type Commitment,
  type CommitmentEvent,
  pledgedAmount,
  type Sum,
  sumByBook,
} from '../core/commitment.rules.ts';
import { commitmentPageWords } from '../core/messages.ts';
import { Corrections } from '../corrections/list.component.tsx';
import { correctionsOf } from '../corrections/queries.ts';
import { Mark, MarksKey, SourceLine } from '../sources/citation.component.tsx';
import { CommitmentCard, commitmentRow, meansFirst, Worded } from './commitment.component.tsx';
import { openPledges, withPayment } from './payments.rules.ts';
import { findCommitment, listCommitments } from './queries.ts';

interface Group {
  readonly subject: NamedSubject | undefined;
  readonly commitments: readonly Commitment[];
}

/** Only among those of public applications, whose pages show the votes. */
async function rejectedAmong({ ctx, site }: Visit, commitments: readonly Commitment[]): Promise<string[]> {
  const named = await site.namedSubjects?.(ctx);
  const ids: string[] = [];
  for (const subject of new Set(commitments.map((one) => one.subject)))
    if (named?.has(subject)) ids.push(...((await site.rejectedPledges?.(ctx, subject)) ?? []));
  return ids;
}

function Rejection({ visit }: { visit: Visit }): VNode {
  return (
    <p>
      <strong>{commitmentPageWords.rejected[visit.lang]}</strong>
    </p>
  );
}

/** By application: this site's first, then real ones before rehearsals, and last what belongs to none. */
async function groupsOf({ ctx, site, lang }: Visit): Promise<Group[]> {
  const named = await site.namedSubjects?.(ctx);
  const stored = await listCommitments(ctx);
  const paid = await site.paidPledges?.(ctx, openPledges(stored));
  const all = stored.map((one) => withPayment(one, paid));
  const bySubject = Map.groupBy(all, (one) => named?.get(one.subject));
  const rank = ({ subject }: Group): number =>
    subject ? (subject.territoryId === ctx.territory?.id ? 0 : 2) + Number(subject.isRehearsal) : 4;
  const name = ({ subject }: Group): string => subject?.title[lang] ?? '';
  return [...bySubject]
    .map(([subject, commitments]) => ({ subject, commitments }))
    .sort((a, b) => rank(a) - rank(b) || name(a).localeCompare(name(b), lang));
}

/** GET /engagements: the commitments of each application, and two sums that are never one. */
export const showPublicCommitments: Screen = async (visit) => {
  const w = inLang(commitmentPageWords, visit.lang);
  const groups = await groupsOf(visit);
  const rejected = await rejectedAmong(
    visit,
    groups.flatMap((one) => one.commitments),
  );
  const real = groups.filter((one) => !one.subject?.isRehearsal);
  const rehearsals = groups.filter((one) => one.subject?.isRehearsal);
  return page(visit, {
    title: w.title,
    description: w.lead,
    heading: { kicker: w.title, text: w.headline, lead: w.lead },
    body:
      groups.length === 0 ? (
        <div class="empty">
          <p>{w.none}</p>
          <p>{w.noneHint}</p>
        </div>
      ) : (
        <>
          <div class="commitment-groups">
            {groups.map((group) => (
              <GroupCard key={group.commitments[0]?.id} visit={visit} group={group} rejected={rejected} />
            ))}
          </div>
          <section aria-labelledby="sommes">
            <h2 id="sommes">{w.sums}</h2>
            <p>{w.sumsLead}</p>
            {real.length > 0 && <Sums visit={visit} groups={real} />}
            {rehearsals.length > 0 && (
              <>
                <h3>{w.rehearsals}</h3>
                <Sums visit={visit} groups={rehearsals} />
              </>
            )}
          </section>
          <p class="muted">{w.methodText}</p>
        </>
      ),
  });
};

interface GroupProps {
  readonly visit: Visit;
  readonly group: Group;
  readonly rejected: readonly string[];
}

function GroupCard({ visit, group, rejected }: GroupProps): VNode {
  const w = inLang(commitmentPageWords, visit.lang);
  const { subject, commitments } = group;
  const kept = commitments.filter((one) => one.now.state === 'fulfilled').length;
  const rows = commitments
    .toSorted(meansFirst)
    .map((one) => commitmentRow(visit, one, rejected.includes(one.id) ? w.rejected : null));
  return (
    <Card title={subject?.title[visit.lang] ?? w.others}>
      <ProgressBar done={kept} total={commitments.length} text={w.keptCount(kept, commitments.length)} />
      <CardRows rows={rows} />
    </Card>
  );
}

function Sums({ visit, groups }: { visit: Visit; groups: readonly Group[] }): VNode {
  const commitments = groups.flatMap((one) => one.commitments);
  const w = inLang(commitmentPageWords, visit.lang);
  const sums = sumByBook(commitments.map((one) => ({ kind: one.kind, amountCents: pledgedAmount(one) })));
  return (
    <ul class="figures">
      <SumCard visit={visit} label={w.cashTotal} sum={sums.cash} />
      <SumCard visit={visit} label={w.inKindTotal} sum={sums.inKind} />
    </ul>
  );
}

/** A total with what it leaves out: « non connu » as soon as one part is, the known part apart (GRE-13). */
function SumCard({ visit, label, sum }: { visit: Visit; label: string; sum: Sum }) {
  const w = inLang(commitmentPageWords, visit.lang);
  return (
    <li class="figure">
      <p class="figure-label">{label}</p>
      <p class="figure-value">
        <span class={sum.total === null ? 'figure-number unknown' : 'figure-number'}>
          {formatAmount(sum.total, visit.lang)}
        </span>
      </p>
      <p class="figure-perimeter">{w.counted(sum.knownCount, sum.unknownCount)}</p>
      {sum.total === null && sum.knownCount > 0 && (
        <p class="unknown-reason">{w.knownPart(formatAmount(sum.known, visit.lang))}</p>
      )}
    </li>
  );
}

/** GET /engagements/:id: the first words, and everything added since. */
export const showPublicCommitment: Screen = async (visit) => {
  const w = inLang(commitmentPageWords, visit.lang);
  const stored = found(await findCommitment(visit.ctx, visit.params['id'] ?? ''));
  const commitment = withPayment(stored, await visit.site.paidPledges?.(visit.ctx, openPledges([stored])));
  // A draft's commitment is its authors' business: nothing here tells that it exists.
  const { wording, note, events, publishedAt } = commitment;
  if (publishedAt === null) throw new Stop('NOT_FOUND');
  // The corrections made before it was published stay private.
  const corrections = (await correctionsOf(visit.ctx, 'evidence/commitment', commitment.id)).filter(
    (one) => one.at > publishedAt,
  );
  const isRejected = (await rejectedAmong(visit, [commitment])).includes(commitment.id);
  const title = visit.lang === 'en' && wording.en !== null ? wording.en : wording.fr;
  return page(visit, {
    title,
    crumbs: [{ path: '/engagements', label: w.title }],
    body: (
      <>
        <header class="page-head">
          <p class="page-kicker">{w.kicker}</p>
          <h1>
            <Worded wording={wording} lang={visit.lang} />
          </h1>
          {note && <p class="lead">{note[visit.lang]}</p>}
        </header>
        <CommitmentCard visit={visit} commitment={commitment} level={2} heading={w.whereItStands}>
          {isRejected && <Rejection visit={visit} />}
          {[commitment, ...events].some((one) => one.resolutionId) && (
            <p>
              <a href={visit.href(`/sujets/${commitment.subject}/suivi#engagement-${commitment.id}`)}>
                {w.resolution}
              </a>
            </p>
          )}
        </CommitmentCard>
        <section class="stack" aria-labelledby="suites">
          <h2 id="suites">{w.events}</h2>
          {events.length === 0 ? (
            <p>{w.noEvents}</p>
          ) : (
            <ol class="timeline" data-wide="yes">
              {events.map((event) => (
                <Moment key={event.id} visit={visit} event={event} />
              ))}
            </ol>
          )}
        </section>
        <Corrections visit={visit} corrections={corrections} mayEdit={false} />
        <p class="muted">{w.slippageHow}</p>
        <MarksKey visit={visit} />
      </>
    ),
  });
};

function Moment({ visit, event }: { visit: Visit; event: CommitmentEvent }) {
  const w = inLang(commitmentPageWords, visit.lang);
  return (
    <li class="moment" data-certainty={event.at === null ? 'unknown' : 'exact'}>
      <p class="moment-date">
        {event.at === null ? (
          <span class="unknown">{formatPartialDate(null, visit.lang)}</span>
        ) : (
          <time datetime={event.at}>{formatPartialDate(event.at, visit.lang)}</time>
        )}
      </p>
      {event.kind !== 'note' && <h3>{w[event.kind]}</h3>}
      {event.amountCents !== null && <p>{formatAmount(event.amountCents, visit.lang)}</p>}
      {event.due !== null && <p>{formatPartialDate(event.due, visit.lang)}</p>}
      <p>
        <Worded wording={event.words} lang={visit.lang} /> <Mark visit={visit} mark={event.mark} />
      </p>
      {event.source && (
        <p class="moment-note">
          <SourceLine visit={visit} source={event.source} />
        </p>
      )}
    </li>
  );
}
