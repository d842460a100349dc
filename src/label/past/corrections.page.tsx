import type { VNode } from 'preact';
import { CorrectionLink, Corrections, untypedCorrectionScreens } from '#evidence/parts.tsx';
import {
  type Commitment,
  commitmentsOf,
  correctionsOn,
  findCommitment,
  saidFields,
} from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import { pastSources } from '../candidatures/queries.ts';
import { eventNames } from '../core/messages.ts';
import { pastRefusals, pastWords } from '../core/past.messages.ts';
import type { SourceRef } from '../model/call-content.rules.ts';
import { noCallSlug } from '../model/no-call.rules.ts';
import { pastCandidature } from './actions.ts';
import { correctPastCommitment, correctPastLabel, correctPastStep } from './corrections.actions.ts';
import { pastPath } from './paths.rules.ts';
import { departmentsOf, readSteps, type StepRow, stepId } from './queries.ts';
import { commitmentQuestions, identityQuestions, offeredChoices, stepQuestions } from './record.page.tsx';

/** /labels/anterieurs/:slug/correction */
export const pastLabelCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const { ctx, viewer, params } = visit;
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '', { withdrawn: true });
    return {
      past,
      choices: await offeredChoices(visit),
      departments: await departmentsOf(ctx, past.id),
      steps: await readSteps(ctx, past.id),
      commitments: await commitmentsOf(ctx, `label/candidature/${past.id}`),
      ofParts: (await correctionsOn(ctx, `/candidatures/${past.slug}`)).filter((one) => one.id !== past.id),
    };
  },
  page: (visit, { past, choices, departments, steps, commitments, ofParts }) => ({
    record: {
      kind: 'label/candidature',
      id: past.id,
      title: past.title,
      listedOn: `/candidatures/${past.slug}`,
    },
    crumbs: publicCrumbs(visit.lang, past.slug, past.title),
    ownsPage: true,
    lead: pastWords.correctLead[visit.lang],
    questions: identityQuestions(visit.lang, choices),
    saved: {
      ...saidFields('title', past.title),
      ...saidFields('about', past.about),
      call: past.call.slug === noCallSlug ? '' : past.call.slug,
      territory: choices.territories.find((one) => one.id === past.organisationId)?.id,
      carrier: past.carrier,
      departments: departments.join(', '),
    },
    after: (
      <>
        <Parts visit={visit} slug={past.slug} steps={steps} commitments={commitments} />
        <Corrections
          visit={visit}
          corrections={ofParts.filter((one) => one.action === 'withdrawn')}
          caption="withdrawals"
          mayEdit
        />
      </>
    ),
  }),
  act: ({ ctx, viewer }, { past }, request) => correctPastLabel(ctx, viewer, past, request),
  refusals: pastRefusals,
});

interface PartsProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly steps: readonly StepRow[];
  readonly commitments: readonly Commitment[];
}

function Parts({ visit, slug, steps, commitments }: PartsProps): VNode {
  const { lang } = visit;
  const w = inLang(pastWords, lang);
  const link = (path: string, about: string): VNode => (
    <CorrectionLink visit={visit} path={`${pastPath}/${slug}/${path}`} about={about} />
  );
  return (
    <>
      <DataTable
        caption={w.steps}
        rows={steps}
        columns={[
          { head: w.event, cell: (one) => eventNames[one.event][lang] },
          { head: w.date, cell: (one) => formatPartialDate(one.known_date, lang) },
          { head: w.actions, cell: (one) => link(`etapes/${one.number}`, eventNames[one.event][lang]) },
        ]}
      />
      <DataTable
        caption={w.commitments}
        rows={commitments}
        columns={[
          { head: w.text, text: true, cell: ({ wording }) => wording[lang] ?? wording.fr },
          { head: w.actions, cell: (one) => link(`engagements/${one.id}`, one.wording.fr) },
        ]}
      />
    </>
  );
}

/** The fields of a `rows` question. */
function rowFields<Row>(
  name: string,
  rows: readonly Row[] | undefined,
  fields: (row: Row) => FormValues,
): FormValues {
  return Object.fromEntries(
    (rows ?? []).flatMap((row, index) =>
      Object.entries(fields(row)).map(([field, value]) => [`${name}-${index + 1}-${field}`, value]),
    ),
  );
}

function stepFields(step: StepRow): FormValues {
  const { details, date_fr: fr, date_en: en } = step;
  const source = ({ name, url, mark }: SourceRef): FormValues => ({ name, url, mark });
  return {
    date: step.known_date,
    until: details.until,
    outsideCall: details.outsideCall ? 'yes' : '',
    thematic: details.thematic ? 'yes' : '',
    ...saidFields('basis', { fr: step.basis_fr, en: step.basis_en }),
    ...saidFields('dateWords', fr === null ? null : { fr, en: en ?? fr }),
    ...saidFields('by', details.by),
    ...rowFields('source', step.sources, source),
    ...rowFields('participant', details.participants, (role) => saidFields('role', role)),
    ...rowFields('note', details.notes, ({ said }) => saidFields('text', said)),
    ...rowFields('quote', details.quotes, (one) => ({
      text: one.text,
      ...saidFields('by', one.by),
      ...source(one.source),
    })),
    ...rowFields('rival', details.rivalDates, (one) => ({ date: one.date, ...source(one.source) })),
  };
}

/** /labels/anterieurs/:slug/etapes/:number */
export const pastStepCorrection = untypedCorrectionScreens({
  load: async ({ ctx, viewer, params }) => {
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '');
    const steps = await readSteps(ctx, past.id, { withdrawn: true });
    return { past, step: found(steps.find((one) => `${one.number}` === params['number'])) };
  },
  page: ({ lang }, { past, step }) => ({
    record: {
      kind: 'label/step',
      id: stepId(step),
      title: eventNames[step.event],
      listedOn: `/candidatures/${past.slug}`,
    },
    crumbs: publicCrumbs(lang, past.slug, past.title),
    questions: stepQuestions(lang, null).filter(({ name }) => name !== 'event'),
    saved: stepFields(step),
  }),
  act: ({ ctx }, { step }, request) => correctPastStep(ctx, step, request),
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug/engagements/:id */
export const pastCommitmentCorrection = untypedCorrectionScreens({
  load: async ({ ctx, viewer, params }) => {
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '');
    const commitment = await findCommitment(ctx, params['id'] ?? '', { withdrawn: true });
    const made = found(commitment?.subject === `label/candidature/${past.id}` ? commitment : null);
    return { past, made, sources: await pastSources(ctx, past) };
  },
  page: ({ lang }, { past, made, sources }) => {
    const wording = { fr: made.wording.fr, en: made.wording.en ?? made.wording.fr };
    return {
      record: {
        kind: 'evidence/commitment',
        id: made.id,
        title: wording,
        listedOn: `/candidatures/${past.slug}`,
      },
      crumbs: publicCrumbs(lang, past.slug, past.title),
      questions: commitmentQuestions(lang, sources),
      saved: {
        ...saidFields('wording', wording),
        ...saidFields('amountReason', made.amountReason),
        ...saidFields('dueWords', made.dueWords),
        ...saidFields('note', made.note),
        owner: made.owner,
        kind: made.kind,
        date: made.asOf,
        amount: made.amountCents === null ? '' : formatAmount(made.amountCents, lang),
        due: made.due,
        source: made.source?.id,
        mark: made.mark,
      },
    };
  },
  act: ({ ctx }, { past }, request) => correctPastCommitment(ctx, past, request),
  refusals: pastRefusals,
});
