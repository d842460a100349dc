import type { JournalEvent } from '#journal/record.ts';
import { found } from '#kit/http/stop.ts';
import type { FigureOrigin } from '#register/actors/company-facts/headcounts.actions.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { storeFigures } from '#register/actors/figures/figures.actions.ts';
import { storeBuiltIn } from '#register/actors/figures/indicators.actions.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { jobYears, localJobsCode } from '#register/actors/figures/measured-figures.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { withdrawFigures } from '#register/actors/publishing/copies.actions.ts';
import type { Writer } from '../table/change.actions.ts';
import { teamOrigin } from '../table/headcount.actions.ts';

const localJobs: Indicator = {
  id: localJobsCode,
  code: localJobsCode,
  name: { fr: 'Emplois locaux', en: 'Local jobs' },
  definition: {
    fr: 'Salariés qui travaillent dans le territoire.',
    en: 'Employees who work in the territory.',
  },
  counted: {
    fr: 'Les établissements situés dans le territoire, et non le groupe entier.',
    en: 'The sites located in the territory, not the whole group.',
  },
  unit: { fr: 'emplois', en: 'jobs' },
  measure: 'number',
  kind: 'on_date',
  topic: 'staff',
  beside: null,
  source: null,
};

/** Stores it on first use. */
async function localJobsIndicator(writer: Writer, origin: FigureOrigin): Promise<Indicator> {
  const indicators = await readIndicators(writer.db, writer.territory);
  const known = indicators.find((one) => one.code === localJobsCode && one.measure === 'number');
  return known ?? storeBuiltIn(writer.db, localJobs, { ...origin, territoryId: found(writer.territory).id });
}

export interface LocalJobsChange {
  readonly actor: { readonly id: string; readonly slug: string };
  readonly year: number;
  /** Null removes that year's figure. */
  readonly number: string | null;
}

/** A figure corrects the one of the same year. */
export async function writeLocalJobs(
  writer: Writer,
  changes: readonly LocalJobsChange[],
): Promise<JournalEvent[]> {
  if (changes.length === 0) return [];
  const origin = await teamOrigin(writer);
  const indicator = await localJobsIndicator(writer, origin);
  const held = await readFigures(
    writer,
    'team',
    changes.map((one) => one.actor.id),
  );
  const events: JournalEvent[] = [];
  for (const { actor, year, number } of changes) {
    const own = jobYears(held.get(actor.id)?.years ?? [], 'local').find((one) => one.year === year);
    const before = own ? [...own.shown, ...own.competing] : [];
    const withdrawn = before.slice(number === null ? 0 : 1).map((one) => one.id);
    await withdrawFigures(writer.db, withdrawn, origin);
    for (const id of withdrawn)
      events.push({
        event: 'figure.withdrawn',
        subject: `register/figure/${id}`,
        data: { actor: actor.slug },
      });
    if (number === null) continue;
    const { id: replaces = null, period = String(year) } = before[0] ?? {};
    const figure = {
      actorId: actor.id,
      indicator,
      period,
      content: { is: 'number', number },
      note: null,
      replaces,
      line: null,
    } as const;
    const [id] = await storeFigures(writer.db, [figure], { ...origin, importId: null });
    events.push({
      event: replaces === null ? 'figure.entered' : 'figure.corrected',
      subject: `register/figure/${id}`,
      data: { actor: actor.slug, indicator: indicator.code, period, replaces },
    });
  }
  return events;
}
