import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { candidatureConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { OfficeLink } from '../../candidature/candidatures/navigation.component.tsx';
import { stepPathFor } from '../../candidature/candidatures/selection.component.ts';
import { StandingBadge, StateBadge } from '../../candidature/candidatures/status.component.tsx';
import { selectionStepNames } from '../../core/selection.messages.ts';
import { mandateFor } from '../../model/approval-chain.rules.ts';
import { silenceDay } from './appeal-clock.rules.ts';
import { decisionWords } from './messages.ts';
import { Awaited } from './next-step.page.tsx';
import { type DecisionLine, listDecisionFiles } from './record.queries.ts';
import { announcementLinks } from './winners/announce.page.tsx';

/** GET /decisions: what waits for a decision, for an answer to an appeal, and for whom; the labels in force. */
export const showDecisions: Screen = async (visit) => {
  const w = inLang(decisionWords, visit.lang);
  const conflicts = await candidatureConflicts(visit.ctx, visit.viewer);
  const all = await listDecisionFiles(visit.ctx);
  const lines = all.filter((one) => !conflicts.has(one.candidature.slug));
  const toDecide = lines.filter((one) => one.waits !== null);
  const appeals = lines.filter((one) => one.appeals.length > 0);
  const labels = lines.filter((one) => one.waits === null && one.appeals.length === 0);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [...selectionActions(visit, toDecide), { path: '/decisions/circuit', label: w.chainLink }],
    body: (
      <>
        {all
          .filter((one) => conflicts.has(one.candidature.slug))
          .map(({ candidature: { slug, title } }) => (
            <Notice key={slug} kind="info">
              <OfficeLink
                visit={visit}
                path={`/decisions/${slug}`}
                title={title}
                conflict={conflicts.get(slug)}
              />
            </Notice>
          ))}
        <section aria-labelledby="to-decide">
          <h2 id="to-decide">{w.toDecide}</h2>
          {toDecide.length === 0 && <p>{w.toDecideNone}</p>}
          <Cards visit={visit} lines={toDecide} />
        </section>
        <Others visit={visit} id="appeals" title={w.appealsAwaited} lines={appeals} />
        {await announcementLinks(visit)}
        <Others visit={visit} id="labels" title={w.labels} lines={labels} />
      </>
    ),
  });
};

/** The forms for all the drafts to write, or to answer, where several wait for the reader. */
function selectionActions(
  { viewer, lang }: Visit,
  lines: readonly DecisionLine[],
): { path: string; label: string }[] {
  const own = lines.filter(({ waits }) => waits && 'step' in waits && mandateFor(waits.step, viewer));
  const byStep = Map.groupBy(own, ({ waits }) => (waits?.kind === 'writer' ? 'decision' : 'signature'));
  return [...byStep]
    .filter(([, waiting]) => waiting.length > 1)
    .map(([step, waiting]) => ({
      path: stepPathFor(
        step,
        waiting.map((one) => one.candidature.slug),
      ),
      label: selectionStepNames[step][lang],
    }));
}

type CardsProps = { readonly visit: Visit; readonly lines: readonly DecisionLine[] };

function Others({ visit, id, title, lines }: CardsProps & { readonly id: string; readonly title: string }) {
  if (lines.length === 0) return null;
  return (
    <section aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <Cards visit={visit} lines={lines} />
    </section>
  );
}

function Cards({ visit, lines }: CardsProps) {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  return (
    <ul class="cards">
      {lines.map(({ candidature, waits, appeals }) => (
        <li key={candidature.id} class="card">
          <h3 class="card-title">
            <a href={visit.href(`/decisions/${candidature.slug}`)}>{candidature.title[lang]}</a>
          </h3>
          <p class="row">
            <StateBadge visit={visit} candidature={candidature} />{' '}
            <StandingBadge visit={visit} candidature={candidature} />
          </p>
          {waits && <Awaited lang={lang} waits={waits} />}
          {appeals.map((one) => (
            <p key={one.id}>{w.appealDue(formatPartialDate(silenceDay(one.at), lang))}</p>
          ))}
        </li>
      ))}
    </ul>
  );
}
