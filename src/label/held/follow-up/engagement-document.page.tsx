import { Mark, MarksKey, SourceLine, Worded } from '#evidence/parts.tsx';
import { type Commitment, pledgedAmount, targetText } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { candidatureHistory } from '../../candidature/candidatures/history.queries.ts';
import { publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { withValidity } from '../../candidature/candidatures/shown-state.rules.ts';
import { StandingNotice } from '../../candidature/candidatures/status.component.tsx';
import { commitmentsWithRenewals } from '../../candidature/commitments/label-commitments.queries.ts';
import { commitmentLabel, ReservationLine } from '../../candidature/commitments/resolution.component.tsx';
import { pledgeNotice } from '../../candidature/letters/pledge.component.tsx';
import { pledgeWords } from '../../candidature/letters/pledge.messages.ts';
import { sectionButtonWords } from '../../core/messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { publishEngagements } from './actions.ts';
import { isFollowed } from './follow-up-form.rules.ts';
import { engagementRefusals, engagementWords } from './messages.ts';
import { type Withheld, withheldByDefault } from './withheld.component.ts';

type Props = {
  readonly visit: Visit;
  readonly commitments: readonly Commitment[];
  readonly caption: string;
};

/** Commitments as they were made: first words, who, how much and by when, unknown said as such. */
export function EngagementTable({ visit, commitments, caption }: Props) {
  const { lang } = visit;
  const w = inLang(engagementWords, lang);
  return (
    <DataTable
      caption={caption}
      hideCaption
      rows={commitments}
      columns={[
        {
          head: w.what,
          cell: (one) => (
            <>
              <Worded wording={one.wording} lang={lang} />
              {one.target && <p>{targetText(one.target, lang)}</p>}
              <ReservationLine lang={lang} commitment={one} />
              {one.source !== null && (
                <p class="muted">
                  <small>
                    <SourceLine visit={visit} source={one.source} /> <Mark visit={visit} mark={one.mark} />
                  </small>
                </p>
              )}
            </>
          ),
        },
        {
          head: w.who,
          cell: (one) => (one.owner.trim() === '' ? <span class="unknown">{w.noOwner}</span> : one.owner),
        },
        { head: w.amount, cell: (one) => <Amount visit={visit} commitment={one} /> },
        { head: w.due, cell: (one) => <Due visit={visit} commitment={one} /> },
      ]}
    />
  );
}

function Amount({ visit, commitment }: { visit: Visit; commitment: Commitment }) {
  const money = commitment.kind === 'cash' || commitment.kind === 'in_kind';
  if (!money) return <>{engagementWords.noAmount[visit.lang]}</>;
  const isKnown = pledgedAmount(commitment) !== null;
  return (
    <span class={isKnown ? undefined : 'unknown'}>{formatAmount(pledgedAmount(commitment), visit.lang)}</span>
  );
}

function Due({ visit, commitment }: { visit: Visit; commitment: Commitment }) {
  const { due, dueWords, dueMark } = commitment;
  if (due === null && dueWords === null)
    return <span class="unknown">{formatPartialDate(null, visit.lang)}</span>;
  return (
    <>
      {dueWords?.[visit.lang] ?? formatPartialDate(due, visit.lang)}
      {dueMark !== null && (
        <>
          {' '}
          <Mark visit={visit} mark={dueMark} />
        </>
      )}
    </>
  );
}

const refusals: typeof engagementRefusals = { ...engagementRefusals, ALL_WITHHELD: pledgeWords.allWithheld };

interface Publication extends Withheld {
  readonly slug: string;
  readonly all: readonly Commitment[];
}

async function publicationOf({ ctx, viewer }: Visit, candidature: Candidature): Promise<Publication> {
  const { id, slug, organisationId } = candidature;
  const all = await commitmentsWithRenewals(ctx, id);
  const isLead = may(viewer, labelPermissions, 'candidature.file', organisationId);
  const waiting = all.filter((one) => isLead && one.publishedAt === null);
  return { slug, all, ...(await withheldByDefault(ctx, waiting)) };
}

function withheldField(
  lang: Visit['lang'],
  among: readonly Commitment[],
  hint: string,
): FormField<readonly Commitment[]> {
  return ask.several(
    pledgeWords.withheld,
    among,
    (one) => ({ value: one.id, label: commitmentLabel(one, lang) }),
    { hint },
  );
}

export const publication: DeclaredForm<Publication> = fieldForm({
  load: async (visit) => publicationOf(visit, await knownCandidature(visit)),
  fields: ({ lang }: Visit, { all, withheld, reason }: Publication) => ({
    withheld: withheldField(lang, all, reason[lang])
      .askedAs(withheldField(lang, withheld, reason[lang]))
      .or<readonly Commitment[]>([])
      .askedIf(withheld.length > 0),
  }),
  form: ({ lang }, { slug, withheld }) => ({
    path: `/candidatures/${slug}/engagements`,
    values: { withheld },
    button: engagementWords.publish[lang],
  }),
  act: async ({ ctx, viewer }, { slug, all }, { values, once }) => {
    if (values.withheld.length > 0 && all.every((one) => values.withheld.includes(one)))
      return refuse('ALL_WITHHELD');
    const done = await publishEngagements(ctx, viewer, {
      slug,
      once,
      withheld: values.withheld.map((one) => one.id),
    });
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map((one) => ('wording' in one ? { code: one.code, text: one.wording } : one)),
    );
  },
  refusals,
  back: (_, { slug }) => `/candidatures/${slug}/engagements`,
});

/** GET /candidatures/:slug/engagements: the « document d'engagement », made from the commitments themselves. */
export async function showEngagementDocument(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(engagementWords, lang);
  const candidature = await knownCandidature(visit);
  if (candidature.renews && candidature.label.isGrantedRenewal)
    return redirect(visit, `/candidatures/${candidature.renews}/engagements`);
  const proposed = await publicationOf(visit, candidature);
  const published = proposed.all.filter((one) => one.publishedAt !== null);
  return page(visit, {
    title: w.title,
    description: w.lead,
    crumbs: publicCrumbs(lang, candidature.slug, candidature.title),
    heading: { kicker: candidature.title[lang], lead: w.lead },
    body: (
      <>
        <StandingNotice visit={visit} candidature={candidature} />
        <Preview visit={visit} candidature={candidature} proposed={proposed} />
        {published.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <section>
            <h2 id="engagements">{w.list}</h2>
            <p>
              {candidature.standing === 'historical'
                ? pastLabelNote(published, lang)
                : w.publishedOn(await daysOf(visit, candidature))}
            </p>
            <EngagementTable visit={visit} commitments={published} caption={w.list} />
            <MarksKey visit={visit} />
            <p class="no-print">
              <a href={visit.href(`/candidatures/${candidature.slug}/suivi`)}>{w.follow}</a>
            </p>
          </section>
        )}
        {await pledgeNotice(visit, candidature)}
      </>
    ),
  });
}

function pastLabelNote(published: readonly Commitment[], lang: Visit['lang']): string {
  const w = inLang(engagementWords, lang);
  const days = published.flatMap(({ source, publishedAt }) =>
    source === null && publishedAt ? formatDay(publishedAt, lang) : [],
  );
  return days.length === 0 ? w.past : w.publishedOn([...new Set(days)]);
}

async function daysOf({ ctx, lang }: Visit, candidature: Candidature): Promise<string[]> {
  const history = await candidatureHistory(ctx, candidature.id);
  const days = history.flatMap((item) =>
    item.kind === 'known' && item.step.event === 'commitments_published' && item.step.at !== null
      ? [formatDay(item.step.at, lang)]
      : [],
  );
  return [...new Set(days)];
}

/** What the team sees besides: the commitments that wait, and the button of whoever may publish them. */
function Preview({
  visit,
  candidature,
  proposed,
}: {
  visit: Visit;
  candidature: Candidature;
  proposed: Publication;
}) {
  const w = inLang(engagementWords, visit.lang);
  const waiting = proposed.all.filter((one) => one.publishedAt === null);
  const own = candidature.organisationId;
  if (!may(visit.viewer, labelPermissions, 'candidature.edit', own)) return null;
  const write = (
    <p class="no-print">
      <a href={visit.href(`/candidatures/${candidature.slug}/dossier/engagements`)}>{w.write}</a>
    </p>
  );
  if (waiting.length === 0) return isFollowed(withValidity(candidature, visit.ctx.now())) ? write : null;
  const isLead = may(visit.viewer, labelPermissions, 'candidature.file', own);
  return (
    <section class="stack no-print">
      <h2 id="apercu">{w.preview}</h2>
      <p>{w.previewHint}</p>
      {isLead && waiting.length > 1 && (
        <SectionButton to="publication" label={sectionButtonWords.publish[visit.lang]} />
      )}
      <EngagementTable visit={visit} commitments={waiting} caption={w.preview} />
      {write}
      {isLead ? (
        <div id="publication">
          <publication.Form visit={visit} thing={proposed} />
        </div>
      ) : (
        <p class="muted">{w.leadOnly}</p>
      )}
    </section>
  );
}
