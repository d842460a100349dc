import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { MailStatusNote } from '#people/parts.tsx';
import { mailStatusesOf } from '#people/public.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { personPath, personsPath } from '#register/community/contacts/paths.rules.ts';
import { personWords } from './messages.ts';
import { type Registrants, searchPersons } from './queries.ts';
import type { FoundPerson } from './rules.ts';

async function personsTable(visit: Visit, persons: readonly FoundPerson[], caption: string): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(personWords, lang);
  const statuses = await mailStatusesOf(
    ctx,
    persons.map((one) => one.email),
  );
  return (
    <DataTable
      caption={caption}
      hideCaption
      empty={w.none}
      rows={persons}
      columns={[
        {
          head: w.name,
          cell: (one) => <a href={visit.href(personPath(one.id))}>{one.name ?? one.email ?? w.unnamed}</a>,
        },
        { head: w.email, cell: (one) => one.email },
        { head: w.organisation, cell: (one) => one.organisation },
        { head: w.knownAs, cell: (one) => one.kinds.map((kind) => w[kind]).join(', ') },
        statuses.size > 0 && {
          head: w.mailings,
          cell: (one) => <MailStatusNote lang={lang} status={statuses.get(one.email ?? '')} />,
        },
      ]}
    />
  );
}

const resultsShown = 5;
const suggestionsShown = 3;

export function readsPersons({ ctx, viewer }: Visit): boolean {
  return !!ctx.territory && mayWithAny(viewer, registerPermissions, 'actor.edit', ctx.territory.id);
}

/** The first people found, for the search box of the territory's team. */
export async function personSuggestions(
  visit: Visit,
  registrants: Registrants,
  query: string,
): Promise<{ href: string; name: string; kind: string; place: string | null }[]> {
  if (!readsPersons(visit)) return [];
  const w = inLang(personWords, visit.lang);
  const { persons } = await searchPersons(visit.ctx, registrants, { query, limit: suggestionsShown });
  return persons.map(({ id, name, email, organisation }) => ({
    href: visit.href(personPath(id)),
    name: name ?? email ?? w.unnamed,
    kind: w.person,
    place: organisation ?? (name && email),
  }));
}

/** The first people found, for the territory's team. Null for anybody else, and when there is none. */
export async function personResults(
  visit: Visit,
  registrants: Registrants,
  query: string,
  othersOnly = false,
): Promise<VNode | null> {
  const { ctx, lang } = visit;
  if (!readsPersons(visit)) return null;
  const { total, persons } = await searchPersons(ctx, registrants, {
    query,
    othersOnly,
    limit: resultsShown,
  });
  if (total === 0) return null;
  const title = personWords[othersOnly ? 'others' : 'title'][lang];
  const all = new URLSearchParams({ q: query, ...(othersOnly && { contacts: 'non' }) });
  return (
    <section>
      <h2>{title}</h2>
      {await personsTable(visit, persons, title)}
      {total > resultsShown && (
        <p>
          <a href={visit.href(`${personsPath}?${all}`)}>{personWords.all[lang](formatNumber(total, lang))}</a>
        </p>
      )}
    </section>
  );
}
