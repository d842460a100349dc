import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { allCallsCrumb } from './head.component.tsx';
import type { CallKindPages, CallStarts } from './kind.rules.ts';
import { callPageWords } from './messages.ts';

/** The kinds that one of this person's mandates may open. */
export function kindsToOpen({ ctx, viewer }: Visit, kinds: readonly CallKindPages[]): CallKindPages[] {
  return kinds.filter((kind) => isOffered(ctx, kind) && eachMandate(viewer).some((one) => kind.mayOpen(one)));
}

interface Choice extends CallStarts {
  readonly kind: CallKindPages;
}

function KindCard({ visit, kind, links, note }: Choice & { readonly visit: Visit }): VNode {
  const only = links.length === 1 ? links[0] : undefined;
  const prize = kind.prize[visit.lang];
  return (
    <li class="card">
      <h3 class="card-title">{only ? <a href={visit.href(only.path)}>{prize}</a> : prize}</h3>
      <p>{kind.about[visit.lang]}</p>
      {note && <p class="muted">{note}</p>}
      {links.length > 1 && (
        <ul class="call-starts">
          {links.map(({ path, label }) => (
            <li key={path}>
              <a href={visit.href(path)}>{label}</a>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}

/** GET /nouvel-appel: each answer leads to the form of its kind. */
export function showNewCall(kinds: readonly CallKindPages[]): Screen {
  return async (visit) => {
    const w = inLang(callPageWords, visit.lang);
    const choices: Choice[] = [];
    for (const kind of kindsToOpen(visit, kinds)) choices.push({ kind, ...(await kind.starts(visit)) });
    if (choices.length === 0) throw new Stop('FORBIDDEN');
    return page(visit, {
      title: w.newCall,
      heading: { lead: w.newLead },
      crumbs: [allCallsCrumb(visit.lang)],
      body: (
        <section class="call-group" aria-labelledby="kinds">
          <h2 id="kinds">{w.question}</h2>
          <ul class="cards">
            {choices.map((choice) => (
              <KindCard key={choice.kind.key} visit={visit} {...choice} />
            ))}
          </ul>
        </section>
      ),
    });
  };
}
