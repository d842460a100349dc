// /territoire/personnes/import

import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { quoteAddressLines } from '#kit/imports/address-lines.ts';
import { joinAddressLists } from '#kit/imports/mail-refusals/lists.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { sentFormat } from '#kit/tables/text-format.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { type PeopleImport, readPeopleImports } from '#register/community/subscribers/queries.ts';
import { importPeople, storePeopleImport } from './actions.ts';
import { undoPeopleForm } from './list.page.tsx';
import { personWords } from './messages.ts';
import { peopleImportWords as w } from './people-import.messages.ts';
import { peopleTarget, statusOfList } from './people-import.rules.ts';
import { type PeopleItem, planPeople } from './people-plan.page.ts';
import { personPaths } from './rules.ts';

interface Place {
  readonly territoryId: string;
  readonly earlier: readonly PeopleImport[];
}

function EarlierImports({ visit, imports }: { visit: Visit; imports: readonly PeopleImport[] }): VNode {
  const { lang } = visit;
  return (
    <section class="stack" aria-labelledby="earlier">
      <h2 id="earlier">{w.earlier[lang]}</h2>
      {imports.map(({ id, at, count }) => {
        const line = w.earlierLine[lang](formatInstant(at, lang), count);
        return (
          <div key={id}>
            <p>{line}</p>
            <undoPeopleForm.Form visit={visit} thing={id} about={line} />
          </div>
        );
      })}
    </section>
  );
}

function buttonLabel(lang: Lang, items: readonly PeopleItem[]): string {
  const people = items.flatMap((one) => ('person' in one ? one : []));
  const changed = people.filter((one) => one.stored !== null).length;
  if (changed > 0) return w.apply[lang](changed);
  const hasRefusals = items.some((one) => 'refusal' in one && one.isNew);
  return hasRefusals ? refusalWords.record[lang] : w.apply[lang](people.length);
}

export const peopleImport: UnstoredImportSpec<Place, PeopleItem, never> = {
  names: { file: 'files', post: 'apercu' },
  takesPaste: true,
  refusals: {},
  words: {
    apply: { fr: (_, items) => buttonLabel('fr', items), en: (_, items) => buttonLabel('en', items) },
  },
  load: async (visit) => ({
    territoryId: found(isTeam(visit) ? visit.ctx.territory : null).id,
    earlier: visit.request.method === 'GET' ? await readPeopleImports(visit.ctx) : [],
  }),
  path: () => personPaths.import,
  page: (visit, { earlier }) => ({
    title: w.title[visit.lang],
    lead: w.lead[visit.lang],
    crumbs: [{ path: personsPath, label: personWords.title[visit.lang] }],
    after: earlier.length > 0 && <EarlierImports visit={visit} imports={earlier} />,
  }),
  owner: (_, { territoryId }) => territoryId,
  target: () => peopleTarget,
  reduce: async (_visit, _place, whole, sent) => {
    const bytes = await quoteAddressLines(whole, sentFormat(sent));
    return ok(
      await joinAddressLists(peopleTarget, bytes, bytes === whole ? sentFormat(sent) : {}, statusOfList),
    );
  },
  plan: ({ ctx }, _, file) => planPeople(ctx, file),
  write: ({ ctx }, write) => importPeople(ctx, write),
  apply: async (tx, { ctx }, { id }, items) => {
    const people = items.flatMap((one) => ('person' in one ? one.person : []));
    const refusals = items.flatMap((one) => ('refusal' in one ? one.refusal : []));
    await storePeopleImport(tx, ctx, id, { people, refusals });
    return ok({ added: [], events: [] });
  },
  next: ({ id }) => `${personsPath}?import=${id}&personnes`,
};
