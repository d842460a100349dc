import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Link } from '#kit/http/workspace.ts';
import { organisationNameIn, roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { peopleWords } from '../core/messages.ts';
import { roleDeeds, roleTitle } from '../core/roles.messages.ts';

/** The viewer's mandates in force, their guides, and the optional choice of a preferred mandate. */
export function Roles({ visit, guides }: { readonly visit: Visit; readonly guides: readonly Link[] }): VNode {
  const { lang } = visit;
  const w = inLang(peopleWords, lang);
  const { mandates, acting } = visit.viewer;
  const rows = mandates.map(({ role, organisationName }) => ({
    text: (
      <>
        <b>{roleTitle(role, lang)}</b> · {organisationNameIn(organisationName, lang)}
      </>
    ),
    detail: roleDeeds[role][lang],
  }));
  return (
    <Card id="mandates" title={w.mandatesTitle}>
      {mandates.length === 0 && (
        <div class="empty">
          <h3>{w.noMandate}</h3>
          <p>{w.noMandateHint}</p>
        </div>
      )}
      <CardRows rows={rows} />
      {guides.length > 0 && (
        <ul class="tool-links">
          {guides.map(({ path, label }) => (
            <li key={path}>
              <a href={visit.href(path)}>{label[lang]}</a>
            </li>
          ))}
        </ul>
      )}
      {mandates.length > 1 && (
        <details class="question-more">
          <summary>{w.preference}</summary>
          <div class="stack" data-gap="small">
            <p>{w.automatic}</p>
            {mandates
              .filter((mandate) => mandate.id !== acting?.id)
              .map((mandate) => (
                <form class="row" method="post" action={visit.href('/mandat')} key={mandate.id}>
                  <input type="hidden" name="mandate" value={mandate.id} />
                  <button
                    type="submit"
                    class="button"
                    data-kind="secondary"
                    aria-describedby={`m-${mandate.id}`}
                  >
                    {w.actAs}
                  </button>
                  <span id={`m-${mandate.id}`}>
                    {roleWithOrganisation(roleTitle(mandate.role, visit.lang), mandate.organisationName)}
                  </span>
                </form>
              ))}
          </div>
        </details>
      )}
    </Card>
  );
}
