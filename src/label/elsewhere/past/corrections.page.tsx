import type { VNode } from 'preact';
import { CorrectionLink, Corrections, correctionScreens } from '#evidence/parts.tsx';
import { type Commitment, commitmentsOf, correctionsOn, findCommitment } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { Shown } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { findAim, pastSources } from '../../candidature/candidatures/queries.ts';
import { eventNames } from '../../core/messages.ts';
import { pastRefusals, pastWords } from '../../core/past.messages.ts';
import { pastCandidature } from './actions.ts';
import type { StepAnswers } from './answers.rules.ts';
import { correctPastCommitment, correctPastLabel, correctPastStep } from './corrections.actions.ts';
import { commitmentFields, identityFields, stepFields } from './fields.component.ts';
import { pastPath } from './paths.rules.ts';
import { departmentsOf, readSteps, type StepRow, stepId } from './queries.ts';
import { identityChoices } from './record.page.tsx';

/** /labels/anterieurs/:slug/correction */
export const pastLabelCorrection = correctionScreens({
  load: async ({ ctx, viewer, params }) => {
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '', { withdrawn: true });
    const { city, country } = await findAim(ctx, past.id);
    return {
      past,
      abroad: city && country ? { city, country } : null,
      choices: await identityChoices(ctx),
      departments: await departmentsOf(ctx, past.id),
      steps: await readSteps(ctx, past.id),
      commitments: (await commitmentsOf(ctx, `label/candidature/${past.id}`)).filter((one) => one.source),
      ofParts: (await correctionsOn(ctx, `/candidatures/${past.slug}`)).filter((one) => one.id !== past.id),
    };
  },
  fields: ({ viewer }, { choices }) => ask.group(identityFields(viewer, choices)),
  page: (visit, { past, choices, departments, abroad, steps, commitments, ofParts }) => ({
    record: {
      kind: 'label/candidature',
      id: past.id,
      title: past.title,
      listedOn: `/candidatures/${past.slug}`,
    },
    crumbs: publicCrumbs(visit.lang, past.slug, past.title),
    ownsPage: true,
    lead: pastWords.correctLead[visit.lang],
    saved: {
      title: past.title,
      call: choices.calls.find((one) => one.slug === past.call.slug),
      territory: choices.territories.find((one) => one.id === past.organisationId),
      carrier: past.carrier,
      departments,
      place: { departments: [], abroad },
      about: past.about,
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

function savedStep(step: StepRow): Shown<StepAnswers> {
  const { details, date_fr: fr, date_en: en } = step;
  return {
    ...details,
    knownDate: step.known_date,
    basis: { fr: step.basis_fr, en: step.basis_en },
    sources: step.sources,
    dateWords: fr === null ? null : { fr, en: en ?? fr },
    participants: details.participants?.map((role) => ({ role })),
    notes: details.notes?.map(({ said }) => ({ text: said })),
  };
}

/** /labels/anterieurs/:slug/etapes/:number */
export const pastStepCorrection = correctionScreens({
  load: async ({ ctx, viewer, params }) => {
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '');
    const steps = await readSteps(ctx, past.id, { withdrawn: true });
    return { past, step: found(steps.find((one) => `${one.number}` === params['number'])) };
  },
  fields: stepFields(),
  page: ({ lang }, { past, step }) => ({
    record: {
      kind: 'label/step',
      id: stepId(step),
      title: eventNames[step.event],
      listedOn: `/candidatures/${past.slug}`,
    },
    crumbs: publicCrumbs(lang, past.slug, past.title),
    saved: savedStep(step),
  }),
  act: ({ ctx }, { step }, request) => correctPastStep(ctx, step, request),
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug/engagements/:id */
export const pastCommitmentCorrection = correctionScreens({
  load: async ({ ctx, viewer, params }) => {
    const past = await pastCandidature(ctx, viewer, params['slug'] ?? '');
    const commitment = await findCommitment(ctx, params['id'] ?? '', { withdrawn: true });
    // One without a source is its team's own.
    const made = found(
      commitment?.source && commitment.subject === `label/candidature/${past.id}` ? commitment : null,
    );
    return { past, made, sources: await pastSources(ctx, past) };
  },
  fields: (_, { sources }) => commitmentFields(sources),
  page: ({ lang }, { past, made }) => {
    const wording = { fr: made.wording.fr, en: made.wording.en ?? made.wording.fr };
    return {
      record: {
        kind: 'evidence/commitment',
        id: made.id,
        title: wording,
        listedOn: `/candidatures/${past.slug}`,
      },
      crumbs: publicCrumbs(lang, past.slug, past.title),
      saved: { ...made, wording, sourceId: made.source?.id },
    };
  },
  act: ({ ctx }, { past }, request) => correctPastCommitment(ctx, past, request),
  refusals: pastRefusals,
});
