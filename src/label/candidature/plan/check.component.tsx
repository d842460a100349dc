import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { valueText } from '#kit/blocks/value.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card } from '#kit/ui/record/card.tsx';
import { type Finding, sentenceOf } from '#register/public.ts';
import { supportPermissions } from '../../core/permissions.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { lineRequestPath } from '../letters/paths.rules.ts';
import { type PlanRemark, planRemarks } from './check.rules.ts';
import { planFindings } from './findings.queries.ts';
import { remarkWords } from './page.messages.ts';
import { planForms, planPath } from './paths.rules.ts';
import { readPlan } from './queries.ts';

const namesMax = 5;

interface Props {
  readonly visit: Visit;
  readonly slug: string;
}

function Remark({ visit, slug, remark }: Props & { readonly remark: PlanRemark }): VNode {
  const w = inLang(remarkWords, visit.lang);
  const link = (path: string, label: string): VNode => <a href={visit.href(path)}>{label}</a>;
  if ('amount' in remark) {
    const remedy = remark.kind === 'gap' ? planPath(slug, planForms.funding) : `${planPath(slug)}#actions`;
    return (
      <li>
        {w[remark.kind](valueText(remark.amount, visit.lang), remark.year)}{' '}
        {link(remedy, remark.kind === 'gap' ? w.addFunder : w.checkCosts)}
      </li>
    );
  }
  if ('weakness' in remark)
    return (
      <li>
        {w.noAnswer} {sentenceOf(remark.weakness, visit.lang)}. {w.answer}{' '}
        {[...remark.free, { id: planForms.action, name: w.newAction }].map(({ id, name }, rank) => [
          rank > 0 && ', ',
          link(`${planPath(slug, id)}?constat=${encodeURIComponent(remark.weakness.key)}`, name),
        ])}
        .
      </li>
    );
  if (!('records' in remark)) {
    const isEmpty = remark.kind === 'noAction';
    return (
      <li>
        {w[remark.kind]}{' '}
        {link(
          planPath(slug, isEmpty ? planForms.action : planForms.head),
          isEmpty ? w.begin : w.writeAmbition,
        )}
      </li>
    );
  }
  const { kind, records } = remark;
  const only = records.length === 1 ? records[0] : undefined;
  return (
    <li>
      {w[kind]}{' '}
      {records
        .slice(0, namesMax)
        .map(({ id, name }, rank) => [rank > 0 && ', ', link(planPath(slug, id), name)])}
      {records.length > namesMax && ` ${w.others(records.length - namesMax)}`}.{' '}
      {kind === 'noLetter' &&
        link(only ? lineRequestPath(slug, only.id) : `${planPath(slug)}#financeurs`, w.askLetter)}
      {kind === 'noVote' && link(`/candidatures/${slug}/dossier/notes`, w.prepareNote)}
    </li>
  );
}

interface PlanProps extends Props {
  readonly plan: Plan;
  readonly findings: readonly Finding[];
}

export function PlanRemarks({ visit, slug, plan, findings }: PlanProps): VNode {
  const w = inLang(remarkWords, visit.lang);
  const remarks = planRemarks(plan, findings);
  return (
    <Card id="plan-remarks" title={w.title}>
      {remarks.length === 0 ? (
        <p>{w.none}</p>
      ) : (
        <ul class="plan-remarks">
          {remarks.map((remark, rank) => (
            <Remark key={rank} visit={visit} slug={slug} remark={remark} />
          ))}
        </ul>
      )}
    </Card>
  );
}

/** For the dossier's check. Null for a reader who cannot change the plan. */
export async function planCheck(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  const { id, slug, organisationId, state } = candidature;
  if (!mayStillChange(state) || !may(visit.viewer, supportPermissions, 'commitment.manage', organisationId))
    return null;
  const plan = await readPlan(visit.ctx, id);
  const findings = await planFindings(visit.ctx, id);
  return <PlanRemarks visit={visit} slug={slug} plan={plan} findings={findings} />;
}
