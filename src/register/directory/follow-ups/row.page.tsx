import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Colleague, type FollowUp, timingOf } from '#register/community/contacts/follow-up.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import type { FollowUpForms } from './forms.page.ts';
import { followUpWords } from './messages.ts';
import { excerpt } from './rules.ts';

const tones = { overdue: 'warning', today: 'info', later: 'todo' } as const;

interface Props {
  readonly visit: Visit;
  readonly followUp: FollowUp;
  readonly team: readonly Colleague[];
  readonly forms: FollowUpForms;
}

/** One open follow-up with its buttons, in a list of class `follow-ups`. */
export function FollowUpRow({ visit, followUp, team, forms }: Props): VNode {
  const { lang, viewer, ctx } = visit;
  const w = inLang(followUpWords, lang);
  const { dueOn, owner, body, actorName } = followUp;
  const timing = timingOf(dueOn, civilDay(ctx.now()));
  const day = formatPartialDate(dueOn, lang);
  const form = { visit, thing: { ...followUp, team }, about: `${actorName}, ${excerpt(body, 40)}` };
  return (
    <li>
      <p class="follow-up-head">
        <time class="badge" data-tone={tones[timing]} datetime={dueOn}>
          {{ overdue: w.overdue(day), today: w.today, later: w.plannedOn(day) }[timing]}
        </time>{' '}
        {owner?.id !== viewer.personId && (
          <span class="muted">{owner?.name ?? contactWords.wholeTeam[lang]}</span>
        )}
      </p>
      <p>{excerpt(body, 240)}</p>
      <div class="follow-up-actions">
        <forms.step.Form {...form} />
        <forms.day.Form {...form} />
        <forms.log.Form {...form} />
      </div>
    </li>
  );
}
