import { letterRefusals } from '#intake/parts.tsx';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { may } from '#kit/context/viewer.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import type { List } from '#kit/lists/list.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { candidatureConflicts, sessionConflicts } from '../candidature/candidatures/membership.queries.ts';
import { type Candidature, findCandidature } from '../candidature/candidatures/queries.ts';
import { isOfficeStep, sessionListPrefix } from '../candidature/candidatures/selection.component.ts';
import { instructionRefusals } from '../core/office.messages.ts';
import { officePermissions, onlyOffice } from '../core/office.permissions.ts';
import { outsideAdviceRefusals } from '../core/outside-advice.messages.ts';
import { type SelectionStep, selectionStepNames } from '../core/selection.messages.ts';
import { writeDecisionRefusals } from '../examination/decisions/messages.ts';
import { juryRefusals } from '../examination/jury/messages.ts';
import { findJury } from '../examination/jury/sessions.queries.ts';
import { sessionRanking } from '../examination/scoring/ranking.component.tsx';
import { readRanking } from '../examination/scoring/ranking.queries.ts';
import { takeEach } from '../examination/selection/actions.ts';
import { decisionStep, signatureStep } from '../examination/selection/decisions.page.tsx';
import { adviceStep, proposalStep } from '../examination/selection/examination.page.tsx';
import { selectionRefusals } from '../examination/selection/messages.ts';
import type { Step } from '../examination/selection/step.page.ts';
import { filesList } from './files-list.page.tsx';

const steps: Readonly<
  Record<SelectionStep, (visit: Visit, selected: readonly Candidature[]) => Promise<Step>>
> = {
  presentation: proposalStep,
  avis: adviceStep,
  decision: decisionStep,
  signature: signatureStep,
};

function stepName({ params, viewer }: Visit): SelectionStep {
  const name = found((Object.keys(steps) as SelectionStep[]).find((one) => one === params['step']));
  if (isOfficeStep(name) && !may(viewer, officePermissions, 'instruction.keep')) throw new Stop('NOT_FOUND');
  return name;
}

function stepForm<Row extends Pick<Candidature, 'slug'>>(
  listOf: (visit: Visit) => Promise<List<Row>>,
): ActScreens {
  return bulkForm<Row>({
    load: async (visit) => {
      const { ctx, viewer, lang } = visit;
      const [name, list] = [stepName(visit), await listOf(visit)];
      // The routes' guard finds a conflict of interest by the slug in the address, and this one has none.
      const conflicts = await candidatureConflicts(ctx, viewer);
      const selected: Candidature[] = [];
      for (const { slug } of await selectedRows(visit, list))
        if (!conflicts.has(slug)) selected.push(found(await findCandidature(ctx, slug)));
      const step = await steps[name](visit, selected);
      return {
        list,
        applies: ({ slug }) => step.ready.has(slug),
        versionOf: ({ slug }) => ` ${step.ready.get(slug)?.version}`,
        page: { title: selectionStepNames[name][lang], ...step.page },
        act: (_posted, rows, sent) =>
          takeEach(step.visit.ctx, rows, sent.once, (joined, slug, once) =>
            found(step.ready.get(slug)).take({ ...step.visit, ctx: joined }, { ...sent, once }),
          ),
      };
    },
    refusals: {
      ...{ ...juryRefusals, ...outsideAdviceRefusals, ...instructionRefusals },
      ...{ ...writeDecisionRefusals, ...letterRefusals, ...selectionRefusals },
    },
    faultFields: {
      SESSION_REQUIRED: 'session',
      ADVICE_REASONS_REQUIRED: 'synthesis',
      OUTCOME_REQUIRED: 'outcome',
      RECOMMENDATION_REQUIRED: 'recommendations',
      COMMENT_REQUIRED: 'comment',
    },
  });
}

const fromFiles = stepForm(filesList);

const fromRanking = stepForm(async (visit) => {
  const { ctx, viewer, params } = visit;
  onlyOffice(viewer);
  const list = params['list'] ?? '';
  const slug = list.startsWith(sessionListPrefix) ? list.slice(sessionListPrefix.length) : '';
  const conflict = (await sessionConflicts(ctx, viewer)).get(slug);
  if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
  const jury = found(await findJury(ctx, 'slug', slug));
  return sessionRanking({ visit, jury, results: await readRanking(ctx, jury) });
});

const formOf = ({ params }: Visit): ActScreens => (params['list'] === 'dossiers' ? fromFiles : fromRanking);

/** /instruction/selection/etapes/:list/:step */
export const bulkStepForm: ActScreens = {
  upload: false,
  show: (visit) => formOf(visit).show(visit),
  post: (visit) => formOf(visit).post(visit),
};
