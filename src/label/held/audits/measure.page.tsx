// The form on an audit's page that measures one of its figures again, or declares it comparable.
import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { Source } from '#kit/fields/source-field.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { type Audit, readAudit } from '../../examination/decisions/audit.queries.ts';
import type { AuditFigure } from '../../model/audit-copy.rules.ts';
import { measureRefusals, figureWords as w } from './figures.messages.ts';
import { auditIndicators } from './figures.queries.ts';
import { type ComparedFigure, compareFigures } from './figures.rules.ts';
import { recordMeasure } from './measure.actions.ts';
import { auditRefusals } from './messages.ts';

interface Asked {
  readonly candidature: Candidature;
  readonly row: ComparedFigure;
  readonly unit: Said;
  readonly typed: AuditFigure | null;
}

interface Typed {
  readonly value: number | null;
  readonly asOf: string;
  readonly perimeter: string;
  readonly source: Source;
}

async function askedFigure(visit: Visit, candidature: Candidature, audit: Audit): Promise<Asked | null> {
  const key = await hiddenField(visit, 'indicator', 'chiffre');
  const indicators = auditIndicators(candidature.call.content);
  const row = compareFigures(audit.before, audit.after, indicators, audit.measures).find(
    (one) => one.indicator === key,
  );
  if (!row) return null;
  const unit = (row.before ?? indicators.find((one) => one.key === key))?.unit ?? { fr: '', en: '' };
  return {
    candidature,
    row,
    unit,
    typed: audit.measures.findLast((one) => one.indicator === key)?.figure ?? null,
  };
}

function shownValues({ typed, row }: Asked, lang: Lang): Typed {
  return {
    value: typed?.value ?? null,
    asOf: typed?.asOf ?? '',
    perimeter: (typed ?? row.before)?.perimeter[lang] ?? '',
    source: typed?.source ?? { name: '', url: null },
  };
}

function figureOf({ ctx, lang }: Visit, { row: { before }, unit }: Asked, typed: Typed): AuditFigure {
  const text = typed.perimeter;
  const perimeter = before?.perimeter[lang] === text ? before.perimeter : { fr: text, en: text };
  return { ...typed, id: newId(ctx.now()), precision: 'exact', text: null, unit, perimeter, mark: 'S' };
}

export const measureForm = fieldForm({
  load: async (visit: Visit): Promise<Asked> => {
    const candidature = await knownCandidature(visit);
    return found(await askedFigure(visit, candidature, found(await readAudit(visit.ctx, candidature.id))));
  },
  fields: ({ lang }: Visit, { unit, row }: Asked) => ({
    ...ask.section(
      w.measure,
      {
        typed: ask
          .group<Typed>({
            value: ask.number(w.value, { hint: unit[lang] || undefined }).optional(),
            asOf: ask.date(w.asOf, { past: true }),
            perimeter: ask.text(w.perimeter, { max: 2000 }),
            source: ask.source('source', { hint: w.sourceHint }),
          })
          .onlyIf((answers) => answers('value') !== ''),
      },
      row.change.kind === 'apart' ? { folded: 'always' } : {},
    ),
    reason: ask.long(w.reason, { hint: w.reasonHint, max: 1000 }).optional(),
  }),
  form: ({ lang }, asked) => ({
    path: `/instruction/${asked.candidature.slug}/audit/chiffres`,
    intro: w.hint[lang],
    hidden: { indicator: asked.row.indicator },
    saved: { typed: shownValues(asked, lang), reason: asked.row.reason },
    button: { label: w.save[lang], kind: 'secondary' },
  }),
  act: (visit, asked, { values: { typed, reason }, key }) =>
    recordMeasure(visit.ctx, visit.viewer, asked.candidature, {
      indicator: asked.row.indicator,
      figure: typed && figureOf(visit, asked, typed),
      reason,
      once: key,
    }),
  refusals: { ...auditRefusals, ...measureRefusals } as Readonly<Record<string, Said>>,
  faultFields: { NOTHING_TO_COMPARE: 'reason', DEFINITIONS_DIFFER: 'reason', MEASURED_EARLIER: 'asOf' },
  back: (_, { candidature }) => `/instruction/${candidature.slug}/audit#chiffres`,
});

/** Null unless the address names a figure. */
export async function measureSection(
  visit: Visit,
  candidature: Candidature,
  audit: Audit,
): Promise<VNode | null> {
  const asked = await askedFigure(visit, candidature, audit);
  if (!asked) return null;
  return (
    <section class="panel stack" aria-labelledby="mesure">
      <h3 id="mesure">{asked.row.name[visit.lang]}</h3>
      <measureForm.Form visit={visit} thing={asked} />
    </section>
  );
}
