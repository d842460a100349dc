import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { type Company, isActiveOn, selectableCompanies, type TableSelection } from '#register/public.ts';
import { ownerOf } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { publicationPath } from '../core/paths.rules.ts';
import { startFromPicks } from './actions.ts';
import { startWords } from './messages.ts';

export type SelectionReader = (visit: Visit) => Promise<TableSelection>;

const picksMax = 200;

interface Loaded {
  readonly companies: readonly Company[];
  /** The names of the ticked organisations that no selection examines. */
  readonly leftOut: readonly string[];
  readonly back: string;
  readonly list: string;
}

async function load(request: Visit, readSelection: SelectionReader): Promise<Loaded> {
  const visit = await withSelection(request);
  const { rows, back } = await readSelection(visit);
  const ticked = new Map(rows.length > picksMax ? [] : rows.map(({ id, name }) => [id, name]));
  const today = civilDay(visit.ctx.now());
  const companies = (await selectableCompanies(visit.ctx)).filter(
    (one) =>
      ticked.has(one.id) && isActiveOn({ foundedOn: one.activeFrom, closedOn: one.activeUntil }, today),
  );
  for (const { id } of companies) ticked.delete(id);
  return { companies, leftOut: [...ticked.values()], back, list: visit.url.search };
}

/** /territoire/acteurs/selection/champions */
export function pickForm(readSelection: SelectionReader): ActScreens {
  return fieldScreens({
    load: (visit: Visit) => load(visit, readSelection),
    fields: (_, { companies }) => ({
      companies: ask.several(startWords.companies, companies, (one) => ({
        value: one.slug,
        label: one.name,
      })),
      reason: ask.text(startWords.reason, { hint: startWords.reasonHint, max: 500 }).optional(),
    }),
    page: ({ lang }, { companies, leftOut, back, list }) => {
      const w = inLang(startWords, lang);
      return {
        title: w.pickTitle,
        lead: w.pickLead,
        crumbs: [{ path: back, label: w.table }],
        notice: leftOut.length > 0 && { kind: 'info', text: w.leftOut(leftOut.join(', ')) },
        closed: companies.length === 0 ? w.tickSome(picksMax) : null,
        values: { companies },
        hidden: { list },
        button: w.next,
      };
    },
    act: (visit, _, sent) => startFromPicks(visit.ctx, ownerOf(visit), sent),
    next: publicationPath,
    refusals,
  });
}
