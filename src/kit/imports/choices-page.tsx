import type { ComponentChildren } from 'preact';
import { inLang } from '../base/i18n.ts';
import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import { type Crumb, page } from '../ui/page.tsx';
import type { ChoiceFault } from './answers.ts';
import { ChoicesForm, type ChoiceView, type FieldState, ReadingForm } from './choices-form.tsx';
import { choiceWords } from './messages.ts';
import type { ImportTarget } from './target.ts';

interface ChoicesPage {
  readonly kicker: string;
  readonly crumbs: readonly Crumb[];
  readonly view: ChoiceView;
  readonly sheets: readonly SheetHead[];
  readonly faults: readonly ChoiceFault[];
  /** The form, when it comes back refused. */
  readonly sent?: Form | undefined;
  /** What the file may hold, when there is a choice. */
  readonly targets?: readonly ImportTarget[];
  /** Kept when the sheet or the header is changed. */
  readonly hidden?: Readonly<Record<string, string>>;
  /** About the file. */
  readonly notes?: ComponentChildren;
  /** Where the suggested columns come from. */
  readonly origin?: string;
  /** The target's own questions, and the names of their text fields. */
  readonly questions?: (field: FieldState) => ComponentChildren;
  readonly textFields?: readonly string[];
}

/** The page on which the sheet, the header, the columns, their units and their unknown values are chosen. */
export function choicesPage(visit: Visit, shown: ChoicesPage): Response {
  const { view, sent, targets = [view.target], textFields = [] } = shown;
  const w = inLang(choiceWords, visit.lang);
  const common = { visit, view, path: visit.path };
  const typed = ['filterColumn', 'filterValues', ...textFields].map((name) => [name, sent?.text(name)]);
  return page(visit, {
    title: w.title,
    heading: { kicker: shown.kicker, lead: w.lead },
    status: sent ? 422 : 200,
    crumbs: shown.crumbs,
    body: (
      <>
        <section class="stack" aria-labelledby="reading">
          <h2 id="reading">{w.howRead}</h2>
          {shown.notes}
          <ReadingForm {...common} hidden={shown.hidden} targets={targets} sheets={shown.sheets} />
        </section>
        {!sent && <p>{shown.origin ?? w.guessed}</p>}
        <ChoicesForm
          {...common}
          faults={shown.faults}
          typed={sent && Object.fromEntries(typed)}
          questions={shown.questions ?? (() => null)}
        />
      </>
    ),
  });
}
