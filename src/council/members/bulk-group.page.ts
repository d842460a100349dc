import { may } from '#kit/context/viewer.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import { hiddenFromDemo } from '#people/public.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { memberPermissions } from '../core/permissions.ts';
import type { HoldingNow } from '../model/assembly.rules.ts';
import { openHolding } from '../model/holding.rules.ts';
import { changeEachGroup } from './bulk-group.actions.ts';
import { membersList } from './members-list.page.tsx';
import { memberFormWords, memberWords } from './messages.ts';
import { membersOf } from './request.page.ts';
import { groupChangeQuestions } from './seat-forms.page.tsx';

/** /conseil/membres/selection/groupe */
export const bulkGroupForm: ActScreens = bulkForm<HoldingNow>({
  load: async (visit) => {
    const { lang, viewer } = visit;
    const members = found(await membersOf(visit));
    if (!may(viewer, memberPermissions, 'members.keep', members.assembly.organisationId))
      throw new Stop('NOT_FOUND');
    const hidden = await hiddenFromDemo(visit);
    // After a scheduled change of group, the member's last holding is the one to change.
    const lastHolding = (row: HoldingNow): HoldingNow | null => {
      const open = openHolding(members.assembly.holdings, row.number);
      return open?.personId === row.personId ? open : null;
    };
    return {
      list: membersList(visit, members),
      applies: (row) => lastHolding(row) !== null && !hidden.has(row.personId),
      isDone: (row, { form }) => lastHolding(row)?.groupId === form.text('group'),
      page: {
        title: memberWords.changeGroup[lang],
        lead: memberFormWords.bulkGroupLead[lang],
        questions: groupChangeQuestions(lang, members),
        values: { day: members.day },
      },
      act: ({ ctx }, rows, { form, once }) =>
        changeEachGroup(
          ctx,
          viewer,
          rows.flatMap((row) => lastHolding(row) ?? []),
          { groupId: form.text('group'), day: form.text('day'), once },
        ),
    };
  },
  refusals: refusalsIn(memberFormWords),
});
