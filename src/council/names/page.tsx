import { CorrectionLink, correctionScreens } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { refusalsIn } from '../core/form.rules.ts';
import { groupNameFault } from '../members/faults.rules.ts';
import { memberFormWords, memberWords } from '../members/messages.ts';
import { membersPath, ownMembersOf } from '../members/request.page.ts';
import { correctName } from './actions.ts';

const namesPath = '/conseil/noms';

const words = {
  caption: { fr: 'L’assemblée et ses groupes', en: 'The assembly and its groups' },
  name: { fr: 'Nom', en: 'Name' },
  actions: { fr: 'Actions', en: 'Actions' },
  lead: {
    fr: 'Pour corriger une faute de saisie. Le nom change aussi sur les pages des séances passées, mais pas dans les procès-verbaux arrêtés ni dans les extraits publiés.',
    en: 'Use this to correct a typing mistake. The name also changes on the pages of past meetings, but not in finalised minutes or published extracts.',
  },
} as const;

export const showNames: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(words, lang);
  const { assembly } = await ownMembersOf(visit);
  return page(visit, {
    title: memberWords.correctNames[lang],
    heading: { lead: w.lead },
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
    body: (
      <DataTable<{ id: string; name: string }>
        caption={w.caption}
        rows={[assembly, ...assembly.groups]}
        columns={[
          { head: w.name, cell: (one) => one.name },
          {
            head: w.actions,
            cell: ({ id, name }) => <CorrectionLink visit={visit} path={`${namesPath}/${id}`} about={name} />,
          },
        ]}
      />
    ),
  });
};

export const nameCorrection = correctionScreens({
  load: async (visit) => {
    const { assembly } = await ownMembersOf(visit);
    const { id, name } = found([assembly, ...assembly.groups].find((one) => one.id === visit.params['id']));
    return { assembly, id, name };
  },
  fields: (_, { assembly, id }) => ({
    name: ask
      .text(words.name, { max: 200 })
      .map((name) => name.replace(/\s+/g, ' '), String)
      .check((name) => id !== assembly.id && groupNameFault(name, assembly.standing)),
  }),
  page: ({ lang, path }, { assembly, id, name }) => ({
    record: {
      kind: id === assembly.id ? 'council/assembly' : 'council/group',
      id,
      title: { fr: name, en: name },
      listedOn: path,
    },
    crumbs: [{ path: namesPath, label: memberWords.correctNames[lang] }],
    lead: words.lead[lang],
    saved: { name },
    withdrawable: false,
    isPrivate: true,
  }),
  act: ({ ctx, viewer }, { assembly }, request) => correctName(ctx, viewer, assembly, request),
  refusals: refusalsIn(memberFormWords),
});
