import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Caller, reportOutcome } from './answer.actions.ts';
import { outcomeNames, requestRefusals, requestWords } from './request.messages.ts';
import { mayHaveMet, outcomes, type Side, type WithSender } from './rules.ts';
import type { ShowOf } from './shows.queries.ts';

/** What one side may see, through a link or an account. */
export interface SidePage extends Caller {
  /** Where its forms are sent. */
  readonly path: string;
  readonly rows: readonly WithSender[];
  readonly showOf: ShowOf;
  /** Of the introduction that a button is about. */
  readonly id: string;
}

/** An answer that was given can always be changed. */
export function asksOutcome({ ctx, showOf }: SidePage, row: WithSender, side: Side): boolean {
  return (
    row.answer === 'accepted' &&
    (row[`${side}Outcome`] !== null || mayHaveMet(showOf(row), civilDay(ctx.now())))
  );
}

/** One button for each outcome. Once a side has answered, they are folded. */
export function outcomeForm<Page extends SidePage>(
  side: Side,
  load: (visit: Visit) => Promise<Page>,
): DeclaredForm<Page> {
  return fieldForm({
    load,
    fields: {
      outcome: ask
        .choice(requestWords.whatCame, { ...outcomeNames, unknown: requestWords.notKnownYet })
        .askedIf(false),
    },
    form: ({ lang }: Visit, { path, rows, id }: Page) => {
      const given = rows.find((row) => row.id === id)?.[`${side}Outcome`];
      const buttons = outcomes.map(
        (value): Button => ({ label: outcomeNames[value][lang], name: 'outcome', value, kind: 'secondary' }),
      );
      const unknown: Button = {
        label: requestWords.notKnownYet[lang],
        name: 'outcome',
        value: 'unknown',
        kind: 'quiet',
      };
      return {
        path,
        hidden: { act: 'outcome', introduction: id },
        data: { outcomes: '' },
        folded: given ? requestWords.changeOutcome[lang] : undefined,
        button: given ? [...buttons, unknown] : buttons,
      };
    },
    act: (_: Visit, page: Page, { values: { outcome } }) => {
      const { id } = found(page.rows.find((row) => row.id === page.id));
      return reportOutcome(page, side, [id], outcome === 'unknown' ? null : outcome);
    },
    refusals: requestRefusals,
    back: (_: Visit, { path }: Page) => path,
  });
}
