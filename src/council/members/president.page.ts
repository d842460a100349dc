import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { workspaceWords } from '../assemblies/messages.ts';
import { ownPublicAssembly } from '../assemblies/scope.page.ts';
import { memberFormWords, memberWords } from './messages.ts';
import { namePresident } from './president.actions.ts';
import { membersPath, ownMembersOf } from './request.page.ts';
/** /conseil/president: picks the president among the members in office. */
export const presidentForm: ActScreens = actScreens({
  load: async (visit) => {
    await ownPublicAssembly(visit);
    const { today, people } = await ownMembersOf(visit);
    return today.sitting.flatMap(({ personId }) => {
      const label = people.get(personId)?.name;
      return label ? [{ value: personId, label }] : [];
    });
  },
  page: ({ lang }, choices) => ({
    title: workspaceWords.namePresident[lang],
    lead: memberFormWords.presidentLead[lang],
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
    questions: [{ kind: 'picker', name: 'member', label: memberFormWords.member[lang], choices }],
  }),
  act: (visit, choices, sent) =>
    namePresident(
      visit.ctx,
      visit.viewer,
      choices.map((one) => one.value),
      sent,
    ),
  refusals: { PRESIDENT_EXISTS: memberFormWords.PRESIDENT_EXISTS },
});
