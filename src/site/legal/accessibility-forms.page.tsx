import { refuse } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { plainSaid, plainText } from '../core/fields.component.ts';
import { type Audit, auditExpiry, fullRate, type Statement } from '../core/legal.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { auditRefusals, statementWords, auditWords as w } from './accessibility.messages.ts';
import { removeAudit, saveLegalSetting } from './actions.ts';
import { MissingFacts } from './contact.component.tsx';
import { formFrame } from './form-frame.component.tsx';
import { readLegal } from './queries.ts';
import { legalPaths } from './rules.ts';

const link = { hint: w.linkHint, max: 1000 };
const longText = { markdown: true, lines: 4, max: 10_000 };

const statementFields: FormField<Statement> = ask.group<Statement>({
  multiYearPlan: ask.link(statementWords.multiYearPlan, link).optional(),
  yearlyPlan: ask.link(statementWords.yearlyPlan, link).optional(),
  establishedOn: ask.day(w.establishedOn, { past: true, hint: w.establishedHint }).optional(),
  ...ask.section(
    statementWords.content,
    {
      knownFaults: plainSaid(w.knownFaults, longText).optional(),
      derogations: plainSaid(statementWords.derogations, {
        ...longText,
        hint: w.derogationsHint,
      }).optional(),
      exemptions: plainSaid(statementWords.exemptions, longText).optional(),
    },
    { folded: true },
  ),
});

export const statementForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readLegal(ctx),
  fields: statementFields,
  page: (visit, legal) => ({
    ...formFrame(visit, 'statement'),
    lead: w.statementLead[visit.lang],
    before: <MissingFacts visit={visit} legal={legal} page="contact" />,
    saved: legal.statement ?? {},
  }),
  act: ({ ctx }, _, { values }) => saveLegalSetting(ctx, 'statement', values),
  refusals: siteRefusals,
  next: () => legalPaths.statement,
});

const auditFields: FormField<Audit> = ask
  .group<Audit>({
    auditor: plainText(w.auditor, { hint: w.auditorHint }),
    auditedOn: ask.day(w.auditedOn, { past: true }),
    rgaaVersion: plainText(w.rgaaVersion, { hint: w.rgaaVersionHint, max: 20, width: 'short' }),
    rate: ask.share(w.rate),
    report: ask.link(statementWords.report, link).optional(),
    faults: ask.long(statementWords.faults, { hint: w.faultsHint, max: 30_000 }).ifBlank(null),
    environment: ask.long(statementWords.environment, { hint: w.environmentHint, lines: 3 }),
    tools: ask.long(statementWords.tools, { hint: w.linesHint, lines: 3 }),
    pages: ask.long(statementWords.pages, { hint: w.linesHint, lines: 3 }),
    supersededOn: ask.day(w.supersededOn, { past: true, hint: w.supersededHint }).optional(),
  })
  .check(
    ({ rate, faults }) => rate < fullRate && faults === null && { field: 'faults', code: 'FAULTS_MISSING' },
  )
  .check(
    ({ rate, faults }) =>
      rate === fullRate && faults !== null && { field: 'faults', code: 'FAULTS_AT_FULL_RATE' },
  );

export const auditForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readLegal(ctx),
  fields: auditFields,
  page: (visit, { audit }) => ({
    ...formFrame(visit, 'audit'),
    lead: w.lead[visit.lang],
    before: audit && (
      <p>
        {w.expiry[visit.lang](formatPartialDate(auditExpiry(audit), visit.lang))}{' '}
        <a href={visit.href(legalPaths.auditRemoval)}>{w.remove[visit.lang]}</a>
      </p>
    ),
    saved: audit ?? {},
  }),
  act: ({ ctx }, _, { values }) => saveLegalSetting(ctx, 'audit', values),
  refusals: { ...siteRefusals, ...auditRefusals },
  next: () => legalPaths.audit,
});

export const auditRemovalForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readLegal(ctx),
  page: ({ lang }, { audit }) => ({
    title: w.remove[lang],
    lead: w.removeLead[lang],
    crumbs: [{ path: legalPaths.audit, label: w.title[lang] }],
    closed: audit ? null : w.none[lang],
  }),
  act: async ({ ctx }, { audit }) => (audit ? removeAudit(ctx) : refuse('ALREADY_DONE' as const)),
  refusals: siteRefusals,
});
