import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Visit } from '#kit/http/visit.ts';
import { candidatureHistory } from '../../candidature/candidatures/history.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { ActLink, DecisionNotified, notified } from './decision.component.tsx';
import { readDecisions } from './queries.ts';
import { teamDecisionWords } from './team.messages.ts';

/** What closed a renewal request: the decision is taken on its label. Null for any other application, and while the request is open. */
export async function renewalOutcome(visit: Visit, request: Candidature): Promise<VNode | null> {
  if (request.renews === null || request.state !== 'closed') return null;
  const { ctx, lang } = visit;
  const w = inLang(teamDecisionWords, lang);
  const label = present(await findCandidature(ctx, request.renews), 'a renewal request has its label');
  const closing = (await candidatureHistory(ctx, request.id))
    .flatMap((item) => (item.kind === 'known' ? [item.step] : []))
    .findLast((step) => step.event === 'closed');
  const isGranted = request.label.isGrantedRenewal;
  const decisions = isGranted ? notified(await readDecisions(ctx, [label.id])) : [];
  const decision = decisions.find((one) => one.act.at.getTime() === closing?.at?.getTime());
  return (
    <section aria-labelledby="renewal">
      <h2 id="renewal">{isGranted ? w.renewalGranted : w.renewalClosed}</h2>
      {decision ? (
        <>
          <DecisionNotified visit={visit} candidature={label} decision={decision} />
          <ActLink visit={visit} slug={label.slug} decision={decision} />
        </>
      ) : (
        <p>{closing?.basis[lang]}</p>
      )}
      <p>
        <a href={visit.href(`/candidatures/${label.slug}`)}>{label.title[lang]}</a>
      </p>
    </section>
  );
}
